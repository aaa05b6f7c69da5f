package ordering

import (
	"crypto/ed25519"
	"slices"
)

// Release is a signature that authorizes storing and forwarding an entry without its body
// (docs/protocol/entries.md#erasure). It signs the stamp's key and hash, so it also applies to duplicates of the
// message.
type Release [ed25519.SignatureSize]byte

// Limits on the number of releases in a deletion, which has one for the message and one for each edit.
const (
	MaxReleases        = 32
	MaxDecidedReleases = 10 // in a Decision, which has a lower size limit
)

// SignRelease authorizes erasing a message that person wrote in room. payload is the message's Stamp.Hash.
func SignRelease(key ed25519.PrivateKey, room RoomID, person PersonKey, payload Hash) Release {
	return Release(ed25519.Sign(key, released(room, person, payload)))
}

func released(room RoomID, person PersonKey, payload Hash) []byte {
	return slices.Concat([]byte("tertulia release v1\x00"), room[:], person[:], payload[:])
}

// Release returns a copy of e with r in place of its body. As with Erase, the hash is unchanged.
func (e *Entry) Release(r Release) *Entry {
	erased := *e
	erased.raw = slices.Concat(e.Head(), r[:])
	erased.Body = nil
	erased.Erased = true
	return &erased
}

// HasRelease reports whether e is a message or edit whose body was replaced by a [Release]. It does not
// verify the signature.
func (e *Entry) HasRelease() bool {
	bodyReplaced := e.Erased && len(e.raw) > e.head
	isMessageOrEdit := e.Kind == LineMessage || e.Kind == LineEdited
	releasable := e.Version > 1 && e.Client != nil && isMessageOrEdit
	return bodyReplaced && releasable
}

// ReleasedBy reports whether e has a [Release] signed by the given person or device key.
func (e *Entry) ReleasedBy(key [ed25519.PublicKeySize]byte) bool {
	return e.HasRelease() && ed25519.Verify(key[:], released(e.Room, e.Client.Key, e.Client.Hash), e.raw[e.head:])
}

// Stripped reports whether e has neither a body nor a release. Only exports have such entries.
func (e *Entry) Stripped() bool { return e.Erased && !e.HasRelease() }

// Released maps entry hashes to the erased forms of the entries, which have a [Release] in place of the body.
type Released map[Hash]*Entry

// Of returns the erased form of e if there is one and it is shorter, and otherwise e. Erasure therefore never
// pushes a run over its size limit.
func (r Released) Of(e *Entry) *Entry {
	if erased := r[e.hash]; erased != nil && len(erased.raw) < len(e.raw) {
		return erased
	}
	return e
}

// In re-encodes the command in data with its entries replaced by their erased forms. It returns false if no
// entry was replaced.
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
