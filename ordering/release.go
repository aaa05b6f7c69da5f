package ordering

import (
	"crypto/ed25519"
	"slices"
)

// Release is the signature by which an entry may be kept and passed on without its body
// (docs/protocol.md#erasure). It is over the stamp, so it holds for repeats, too.
type Release [ed25519.SignatureSize]byte

// Limits of the releases in a deletion: one is for the message, the others are for its corrections.
const (
	MaxReleases        = 32
	MaxDecidedReleases = 10 // in a Decision, which is short
)

// SignRelease releases what a person has stamped in a room. payload is Stamp.Hash.
func SignRelease(key ed25519.PrivateKey, room RoomID, person PersonKey, payload Hash) Release {
	return Release(ed25519.Sign(key, released(room, person, payload)))
}

func released(room RoomID, person PersonKey, payload Hash) []byte {
	return slices.Concat([]byte("tertulia release v1\x00"), room[:], person[:], payload[:])
}

// Release returns the entry with r in place of its body. As with Erase, its hash stays.
func (e *Entry) Release(r Release) *Entry {
	erased := *e
	erased.raw, erased.Body, erased.Erased = slices.Concat(e.Head(), r[:]), nil, true
	return &erased
}

// HasRelease reports whether e is a message or a correction that has a release, valid or not, in place of its body.
func (e *Entry) HasRelease() bool {
	return e.Erased && len(e.raw) > e.head && e.Version > 1 && e.Client != nil && (e.Kind == LineMessage || e.Kind == LineEdited)
}

// ReleasedBy reports whether e has a release that the key of a person or device has signed.
func (e *Entry) ReleasedBy(key [ed25519.PublicKeySize]byte) bool {
	return e.HasRelease() && ed25519.Verify(key[:], released(e.Room, e.Client.Key, e.Client.Hash), e.raw[e.head:])
}

// Stripped reports whether e has neither a body nor a release. Only exports have such entries.
func (e *Entry) Stripped() bool { return e.Erased && !e.HasRelease() }

// Released has entries with a release in place of their bodies, by their hashes.
type Released map[Hash]*Entry

// Of returns the released form of e if that is shorter, else e. So no run grows beyond its limit.
func (r Released) Of(e *Entry) *Entry {
	if erased := r[e.hash]; erased != nil && len(erased.raw) < len(e.raw) {
		return erased
	}
	return e
}

// In returns the encoding of a command with these entries in the place of the whole ones; false if it has none of them.
func (r Released) In(data []byte) (_ []byte, changed bool) {
	command, _ := DecodeCommand(data)
	if batch, ok := command.(*Batch); ok {
		for _, run := range batch.Runs {
			for i, e := range run.Entries {
				if erased := r.Of(e); erased != e {
					run.Entries[i], changed = erased, true
				}
			}
		}
	}
	if !changed {
		return nil, false
	}
	return EncodeCommand(command), true
}

func (e *Encoder) releases(list []Release) {
	e.U16(uint16(len(list)))
	for _, r := range list {
		e.Raw(r[:])
	}
}

func (d *Decoder) releases() (list []Release) {
	for range d.Count(0, MaxReleases) {
		var r Release
		d.Fill(r[:])
		list = append(list, r)
	}
	return list
}
