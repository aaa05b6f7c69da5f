package ordering

import (
	"crypto/sha256"
	"slices"
	"unicode/utf8"
)

// Sizes and limits of the fields of entry bodies.
const (
	MaxName        = 256 // bytes of the name of a person, a node or a room
	MaxMembers     = 512 // devices in a room
	RoomKeySize    = 32
	KeyIDSize      = 16
	KeyIDSizeV1    = 8                     // in entries of version 1
	SealedKeySize  = 32 + RoomKeySize + 16 // a room key encrypted in an anonymous NaCl box
	SaltSize       = 16
	MaxFileName    = 255 // bytes
	MaxFileType    = 100 // bytes
	MaxBlur        = 100 // bytes
	bodyVersion    = 1
	endsInvites    = 2 // encoding version of a Remove that revokes invites
	longKeyID      = 2 // version of a KeyGrant whose id has KeyIDSize bytes
	roomKeyWrapped = DeviceSize + SealedKeySize
)

// Mode selects how a room agrees on the final order: by acknowledgements or through a leader.
type Mode uint8

// The modes.
const (
	Lamport Mode = 1
	Leader  Mode = 2
)

// InviteKey is the public key of an invite. A joiner that knows the secret key may be admitted.
type InviteKey [32]byte

// Genesis is the body of the first entry of a room, which the creator writes.
type Genesis struct {
	Name     string // the room's name
	Mode     Mode
	NodeName string    // the creator's node id
	Invite   InviteKey // initial invite, which never expires; zero if none
	Salt     [SaltSize]byte
	Pair     Pair // zero, and not encoded, in a group room
}

// Pair identifies the two people in a direct conversation. In a notes-to-self room the keys are equal.
type Pair struct{ From, To PersonKey }

// Admit makes a device a member.
type Admit struct {
	Device DeviceKey
	Invite InviteKey
	Name   string // the device's node id
}

// Invite is the body of an entry that creates an invite. A zero ExpiresMS or Uses means no limit.
type Invite struct {
	Key       InviteKey
	ExpiresMS int64 // Unix time; checked against the admitting member's clock
	Uses      uint32
}

// Revoke ends an invite.
type Revoke struct{ Key InviteKey }

// Remove removes a device and ends invites (H6).
type Remove struct {
	Device DeviceKey
	// KeepsInvites is set in entries written by older versions. Those removals must not revoke invites,
	// because the invites may have admitted members since.
	KeepsInvites bool
}

// Switch changes the room's mode once the entry is final. Only the creator may write it.
type Switch struct{ Mode Mode }

// Title gives the room a new name. Only the creator may write it. The latest one counts
// (docs/protocol/changes.md#latest).
type Title struct{ Name string }

// Removed is the visible history line that reports a device's removal. Only the creator may write it.
type Removed struct {
	Device DeviceKey
	Name   string // name of the person who used the device
}

// RoomKey is a key that encrypts the messages of a room.
type RoomKey [RoomKeySize]byte

// KeyID is the beginning of the hash of a room key. In entries of version 1, it has
// KeyIDSizeV1 bytes, then zeros.
type KeyID [KeyIDSize]byte

// ID returns the id of the key.
func (k RoomKey) ID() KeyID {
	h := hashOf("tertulia room key v1\x00", k[:])
	return KeyID(h[:KeyIDSize])
}

// Short returns the truncated id that version 1 entries use.
func (id KeyID) Short() (short KeyID) {
	copy(short[:KeyIDSizeV1], id[:])
	return short
}

// Nonce derives the encryption nonce from the key, the entry's [BodyPlace] and the payload's hash. A nonce
// therefore repeats only for an identical ciphertext, and can be recomputed instead of stored. Readers accept
// any nonce, because older versions chose it at random.
func (k RoomKey) Nonce(place []byte, payload Hash) [24]byte {
	b := append(append(make([]byte, 0, 192), "tertulia nonce v1\x00"...), k[:]...)
	sum := sha256.Sum256(append(append(b, payload[:]...), place...)) // fixed-size input and truncation prevent length extension
	return [24]byte(sum[:])
}

// BodyPlace returns the additional data of an encrypted body, which binds it to its entry.
func BodyPlace(room RoomID, gen uint64, id EntryID, kind Kind) []byte {
	e := Encoder{B: make([]byte, 0, HashSize+8+IDSize+1)}
	e.Raw(room[:])
	e.U64(gen)
	e.ID(id)
	e.U8(uint8(kind))
	return e.B
}

// SealedKey is a room key that only one device can decrypt.
type SealedKey struct {
	Device DeviceKey
	Box    [SealedKeySize]byte
}

// KeyGrant gives a new room key to the members.
type KeyGrant struct {
	ID   KeyID
	Keys []SealedKey
}

// Payload is the plaintext of an encrypted body. The client signs the payload's hash; Salt prevents a node
// without the room key from guessing short texts from that hash.
type Payload struct {
	Salt     [SaltSize]byte
	Name     string   // the author's display name
	ReplyTo  *EntryID // nil unless this is a reply
	Text     string
	Bot      bool      // written by a program
	File     *File     // the attachment, or nil
	From     string    // the original author's name, if forwarded
	Releases []Release // in a deletion: signatures that authorize erasure
	// Later holds the remaining bytes, still encoded: the section of a link preview (see [LinkPreviewIn]), and any
	// fields that are malformed or unknown to this version. They are kept unchanged because they are signed.
	Later []byte
}

// File describes an attachment and holds the key that decrypts it.
type File struct {
	Name string // file name given by the author
	Type string // MIME type, such as "image/png"
	Size uint64 // bytes
	ID   Hash
	Key  [32]byte

	Picture Picture // zero, and not encoded, unless the file is a picture
	Voice   Voice   // zero, and not encoded, unless the file is a voice message
}

// Picture is author-supplied metadata that lets a picture be laid out before it is downloaded.
type Picture struct {
	Width, Height uint32  // in pixels, after rotating the picture upright
	Blur          string  // a BlurHash
	Album         [8]byte // shared by pictures sent together; zero for a single picture
}

// Encode returns the encoding.
func (f *File) Encode() []byte {
	e := body()
	e.file(f)
	e.picture(f.Picture)
	e.voice(f.Voice)
	return e.B
}

func (e *Encoder) file(f *File) {
	e.Str(f.Name)
	e.Str(f.Type)
	e.U64(f.Size)
	e.Raw(f.ID[:])
	e.Raw(f.Key[:])
}

func (e *Encoder) picture(p Picture) {
	if p != (Picture{}) {
		e.U32(p.Width)
		e.U32(p.Height)
		e.Str(p.Blur)
		e.Raw(p.Album[:])
	}
}

// picture decodes optional picture metadata. If that is absent or malformed, it consumes nothing and does not
// fail: older versions ignore these bytes, and all versions must agree on whether a message is readable.
func (d *Decoder) picture() Picture {
	ahead := *d
	p := Picture{Width: ahead.U32(), Height: ahead.U32(), Blur: ahead.Str(MaxBlur)}
	ahead.Fill(p.Album[:])
	if ahead.Err != nil || p == (Picture{}) {
		return Picture{}
	}
	*d = ahead
	return p
}

// DecodeFile reads what Encode returns.
func DecodeFile(b []byte) (*File, error) {
	d := openBody(b)
	f := d.file()
	f.Picture = d.picture()
	f.Voice = d.voice()
	return f, d.End()
}

func (d *Decoder) file() *File {
	f := &File{Name: d.Str(MaxFileName), Type: d.Str(MaxFileType), Size: d.U64(), ID: d.Hash(), Key: d.Hash()}
	d.Check(utf8.ValidString(f.Name) && utf8.ValidString(f.Type))
	return f
}

// Encode returns the encoding.
func (g Genesis) Encode() []byte {
	e := body()
	e.Str(g.Name)
	e.U8(uint8(g.Mode))
	e.Str(g.NodeName)
	e.Raw(g.Invite[:])
	e.Raw(g.Salt[:])
	if g.Pair != (Pair{}) {
		e.Raw(g.Pair.From[:])
		e.Raw(g.Pair.To[:])
	}
	return e.B
}

// DecodeGenesis reads what Encode returns.
func DecodeGenesis(b []byte) (g Genesis, err error) {
	d := openBody(b)
	g.Name = d.Name()
	g.Mode = d.mode()
	g.NodeName = d.Name()
	g.Invite = InviteKey(d.Hash())
	copy(g.Salt[:], d.Raw(SaltSize))
	if len(d.B) > 0 {
		d.Fill(g.Pair.From[:])
		d.Fill(g.Pair.To[:])
		d.Check(g.Pair.From != PersonKey{} && g.Pair.To != PersonKey{})
	}
	return g, d.End()
}

// Encode returns the encoding.
func (a Admit) Encode() []byte {
	e := body()
	e.Raw(a.Device[:])
	e.Raw(a.Invite[:])
	e.Str(a.Name)
	return e.B
}

// DecodeAdmit reads what Encode returns.
func DecodeAdmit(b []byte) (a Admit, err error) {
	d := openBody(b)
	a.Device = d.Device()
	a.Invite = InviteKey(d.Hash())
	a.Name = d.Name()
	return a, d.End()
}

// Encode returns the encoding.
func (i Invite) Encode() []byte {
	e := body()
	e.Raw(i.Key[:])
	e.U64(uint64(i.ExpiresMS))
	e.U32(i.Uses)
	return e.B
}

// DecodeInvite reads what Encode returns.
func DecodeInvite(b []byte) (i Invite, err error) {
	d := openBody(b)
	i.Key = InviteKey(d.Hash())
	i.ExpiresMS = int64(d.U64())
	i.Uses = d.U32()
	return i, d.End()
}

// Encode returns the encoding.
func (r Revoke) Encode() []byte {
	e := body()
	e.Raw(r.Key[:])
	return e.B
}

// DecodeRevoke reads what Encode returns.
func DecodeRevoke(b []byte) (r Revoke, err error) {
	d := openBody(b)
	r.Key = InviteKey(d.Hash())
	return r, d.End()
}

// Encode returns the encoding.
func (r Remove) Encode() []byte {
	e := &Encoder{B: []byte{endsInvites}}
	if r.KeepsInvites {
		e = body()
	}
	e.Raw(r.Device[:])
	return e.B
}

// DecodeRemove reads what Encode returns.
func DecodeRemove(b []byte) (r Remove, err error) {
	d := &Decoder{B: b}
	version := d.U8()
	d.Check(version == bodyVersion || version == endsInvites)
	r.Device, r.KeepsInvites = d.Device(), version == bodyVersion
	return r, d.End()
}

// Encode returns the encoding.
func (s Switch) Encode() []byte {
	e := body()
	e.U8(uint8(s.Mode))
	return e.B
}

// DecodeSwitch reads what Encode returns.
func DecodeSwitch(b []byte) (s Switch, err error) {
	d := openBody(b)
	s.Mode = d.mode()
	return s, d.End()
}

// Encode returns the encoding.
func (t Title) Encode() []byte {
	e := body()
	e.Str(t.Name)
	return e.B
}

// DecodeTitle reads what Encode returns.
func DecodeTitle(b []byte) (t Title, err error) {
	d := openBody(b)
	t.Name = d.Name()
	return t, d.End()
}

// Encode returns the encoding.
func (r Removed) Encode() []byte {
	e := body()
	e.Raw(r.Device[:])
	e.Str(r.Name)
	return e.B
}

// DecodeRemoved reads what Encode returns.
func DecodeRemoved(b []byte) (r Removed, err error) {
	d := openBody(b)
	r.Device = d.Device()
	r.Name = d.Name()
	return r, d.End()
}

// Encode returns the encoding.
func (g KeyGrant) Encode() []byte {
	e := &Encoder{B: []byte{longKeyID}}
	e.Raw(g.ID[:])
	e.U16(uint16(len(g.Keys)))
	for _, k := range g.Keys {
		e.Raw(k.Device[:])
		e.Raw(k.Box[:])
	}
	return e.B
}

// DecodeKeyGrant reads what Encode returns.
func DecodeKeyGrant(b []byte) (g KeyGrant, err error) {
	d := &Decoder{B: b}
	switch d.U8() {
	case longKeyID:
		copy(g.ID[:], d.Raw(KeyIDSize))
	case bodyVersion:
		copy(g.ID[:], d.Raw(KeyIDSizeV1))
	default:
		return g, ErrMalformed
	}
	n := int(d.U16())
	if n > MaxMembers || n*roomKeyWrapped != len(d.B) {
		return g, ErrMalformed
	}
	g.Keys = make([]SealedKey, n)
	for i := range g.Keys {
		g.Keys[i].Device = d.Device()
		copy(g.Keys[i].Box[:], d.Raw(SealedKeySize))
	}
	return g, d.End()
}

// Encode returns the encoding.
func (p Payload) Encode() []byte {
	e := body()
	e.B = slices.Grow(e.B, 2*SaltSize+len(p.Name)+len(p.Text))
	e.Raw(p.Salt[:])
	e.Str(p.Name)
	e.Flag(p.ReplyTo != nil)
	if p.ReplyTo != nil {
		e.Origin(p.ReplyTo.Origin)
		e.U64(p.ReplyTo.Seq)
	}
	e.Str(p.Text)
	var picture Picture
	var voice Voice
	if p.File != nil {
		picture, voice = p.File.Picture, p.File.Voice
	}
	// Omit unused optional fields, so that a resent message has the same bytes as in versions that lack them.
	// An unused field is still written if a later field is used.
	hasSections := picture != Picture{} || voice.DurationMS > 0 || len(p.Later) > 0
	writesReleases := len(p.Releases) > 0 || hasSections
	writesFrom := p.From != "" || writesReleases
	writesFileFlag := p.File != nil || writesFrom
	if p.Bot || writesFileFlag {
		e.Flag(p.Bot)
	}
	if writesFileFlag {
		e.Flag(p.File != nil)
	}
	if p.File != nil {
		e.file(p.File)
	}
	if writesFrom {
		e.Str(p.From)
	}
	if writesReleases {
		e.releases(p.Releases)
	}
	e.picture(picture) // cannot follow the file: older versions expect From there
	e.voice(voice)
	e.Raw(p.Later)
	return e.B
}

// DecodePayload reads what Encode returns. Name and Text are valid UTF-8.
func DecodePayload(b []byte) (p Payload, err error) {
	d := openBody(b)
	copy(p.Salt[:], d.Raw(SaltSize))
	p.Name = d.Name()
	if d.Flag() {
		p.ReplyTo = &EntryID{Origin: d.Origin(), Seq: d.U64()}
	}
	p.Text = d.Str(MaxText)
	d.Check(utf8.ValidString(p.Text))
	if len(d.B) > 0 {
		p.Bot = d.Flag()
	}
	if len(d.B) > 0 && d.Flag() {
		p.File = d.file()
	}
	if len(d.B) > 0 {
		p.From = d.Str(MaxName)
		d.Check(utf8.ValidString(p.From))
	}
	if len(d.B) > 0 {
		p.Releases = d.releases()
	}
	if p.File != nil {
		p.File.Picture = d.picture()
		p.File.Voice = d.voice()
	}
	if len(d.B) > 0 {
		p.Later = d.B
	}
	return p, d.Err
}

func body() *Encoder { return &Encoder{B: []byte{bodyVersion}} }

func openBody(b []byte) *Decoder {
	d := &Decoder{B: b}
	d.Check(d.U8() == bodyVersion)
	return d
}

// Name returns a string of 1 to MaxName bytes of UTF-8.
func (d *Decoder) Name() string {
	s := d.Str(MaxName)
	d.Check(utf8.ValidString(s) && s != "")
	return s
}

func (d *Decoder) mode() Mode {
	m := Mode(d.U8())
	d.Check(m == Lamport || m == Leader)
	return m
}
