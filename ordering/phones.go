package ordering

import (
	"crypto/ed25519"
	"unicode/utf8"
)

// This file defines the messages that members exchange about phone users, who take part through a member's
// web page (docs/protocol/phones.md#phones). They affect neither the graph nor the order.

// Dismiss is the action code of a Dismissal. DecodeDecision rejects it, as older versions do.
const Dismiss = 9

// Dismissal is the body of a LineDecision that removes a person on a phone.
type Dismissal struct {
	By     string // name of the person who decides
	Person PersonKey
	Name   string
}

// Encode returns the encoding.
func (d Dismissal) Encode() []byte {
	e := body()
	e.U8(Dismiss)
	e.Str(d.By)
	e.Raw(d.Person[:])
	e.Str(d.Name)
	return e.B
}

// Dismissal decodes e's body and reports whether it is a Dismissal. It ignores unknown trailing fields.
func (e *Entry) Dismissal() (d Dismissal, ok bool) {
	if e.Kind != LineDecision || len(e.Body) > maxDecision {
		return d, false
	}
	r := openBody(e.Body)
	r.Check(r.U8() == Dismiss)
	d.By = r.Name()
	d.Person = PersonKey(r.Hash())
	d.Name = r.Name()
	return d, r.Err == nil
}

// Limits of a Notice.
const (
	MaxNotice    = 256 << 10 // bytes of Notice.Data
	MaxPageURL   = 256       // bytes
	MaxAddresses = 64
	MaxAskers    = 512
	MaxAnswers   = 1024
	MaxPresent   = 8192
	MaxPush      = 128 << 10 // bytes of Serving.Push
)

// Notice is a device's signed announcement of how it serves a room to phone users. It is not an entry: each
// version replaces the previous one, and any member can forward it. A Notice with version 0 requests all the
// notices that the receiver has.
type Notice struct {
	Device  DeviceKey
	Version uint64
	Data    []byte // an encoded Serving
	Sig     [ed25519.SignatureSize]byte
}

func (*Notice) message() {}

// SignNotice returns a signed notice.
func SignNotice(key ed25519.PrivateKey, room RoomID, version uint64, data []byte) *Notice {
	n := &Notice{Device: DeviceKey(key.Public().(ed25519.PublicKey)), Version: version, Data: data}
	copy(n.Sig[:], ed25519.Sign(key, n.signed(room)))
	return n
}

// Verify reports whether the device has signed the notice for the room.
func (n *Notice) Verify(room RoomID) bool {
	return ed25519.Verify(n.Device[:], n.signed(room), n.Sig[:])
}

func (n *Notice) signed(room RoomID) []byte {
	e := Encoder{B: []byte("tertulia notice v1\x00")}
	e.Raw(room[:])
	e.U64(n.Version)
	e.Raw(n.Data)
	return e.B
}

// Serving is the decoded content of a Notice.
type Serving struct {
	Page      Page
	Addresses []Address // empty if the device does not serve the room
	Askers    []Asker
	Answers   []Answer

	HasPresent bool           // false in the notices of earlier versions, which do not report who is present
	Present    []PersonPrefix // the people whose pages are connected to the device

	Claims       []Claim
	ClaimAnswers []ClaimAnswer

	StandsIn bool   // the device sends the notifications of members that are offline
	Push     []byte // with StandsIn: what the others need to send this device's notifications
}

// PersonPrefix is the beginning of a PersonKey.
type PersonPrefix [8]byte

// Page describes where a device serves the web page for phones.
type Page struct {
	Key  [10]byte // prefix of the SHA-256 of the device's X25519 key
	Port uint16
	TLS  bool
	URL  string // if set, overrides the device's IP address, Port and TLS
}

// Address is an access link that lets phone users with its secret enter a room.
type Address struct {
	Hash      Hash   // hash of the room id and the secret
	ExpiresMS uint64 // Unix time; 0: never
}

// Asker is a phone user waiting for an administrator's approval to join.
type Asker struct {
	Person PersonKey
	Name   string
}

// Answer is an administrator's response to an Asker.
type Answer struct {
	Person   PersonKey
	Accepted bool
}

// Encode returns the encoding.
func (s *Serving) Encode() []byte {
	var e Encoder
	e.Raw(s.Page.Key[:])
	e.U16(s.Page.Port)
	e.Flag(s.Page.TLS)
	e.Str(s.Page.URL)
	e.U32(uint32(len(s.Addresses)))
	for _, a := range s.Addresses {
		e.Raw(a.Hash[:])
		e.U64(a.ExpiresMS)
	}
	e.U32(uint32(len(s.Askers)))
	for _, a := range s.Askers {
		e.Raw(a.Person[:])
		e.Str(a.Name)
	}
	e.U32(uint32(len(s.Answers)))
	for _, a := range s.Answers {
		e.Raw(a.Person[:])
		e.Flag(a.Accepted)
	}
	if s.HasPresent {
		e.U32(uint32(len(s.Present)))
		for _, p := range s.Present {
			e.Raw(p[:])
		}
		if s.StandsIn || len(s.Claims)+len(s.ClaimAnswers) > 0 {
			s.encodeClaims(&e)
		}
		if s.StandsIn {
			s.encodePush(&e)
		}
	}
	return e.B
}

// encodePush writes Push, unless the notice would be too long.
func (s *Serving) encodePush(e *Encoder) {
	const lengthBytes = 4
	if len(s.Push) <= MaxPush && len(e.B)+lengthBytes+len(s.Push) <= MaxNotice {
		e.Bytes(s.Push)
	}
}

// DecodeServing reads what Encode returns. It ignores fields that a later version has added.
func DecodeServing(b []byte) (s Serving, err error) {
	d := Decoder{B: b}
	d.Fill(s.Page.Key[:])
	s.Page.Port = d.U16()
	s.Page.TLS = d.Flag()
	s.Page.URL = d.Str(MaxPageURL)
	d.Check(utf8.ValidString(s.Page.URL))
	for range d.Items(MaxAddresses, HashSize+8) {
		s.Addresses = append(s.Addresses, Address{d.Hash(), d.U64()})
	}
	for range d.Items(MaxAskers, PersonSize+4) {
		s.Askers = append(s.Askers, Asker{PersonKey(d.Hash()), d.Name()})
	}
	for range d.Items(MaxAnswers, PersonSize+1) {
		s.Answers = append(s.Answers, Answer{PersonKey(d.Hash()), d.Flag()})
	}
	if d.Err != nil {
		return s, d.Err
	}
	// The remaining lists are optional. Earlier versions accept any bytes here, so an unreadable list counts as absent.
	for range d.Items(MaxPresent, len(PersonPrefix{})) {
		var p PersonPrefix
		d.Fill(p[:])
		s.Present = append(s.Present, p)
	}
	s.HasPresent = d.Err == nil
	s.decodeClaims(&d)
	if push := d.Bytes(MaxPush); d.Err == nil {
		s.StandsIn = true
		s.Push = push
	}
	return s, nil
}
