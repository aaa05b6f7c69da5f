package rendezvous

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"slices"

	"golang.org/x/crypto/nacl/box"

	"tertulia/internal/x25519"
	"tertulia/p2p/internal/mainline"
)

// A note is a message for the holders of a key, from a device that shares no secret with them. Anybody who knows the public key
// can write one, so a note has no addresses and no inbox, and its reader must verify the contents.

const (
	// MaxNote is the size of the largest note in bytes.
	MaxNote = mainline.MaxValue - lengthSize - box.AnonymousOverhead

	queuedNotes = 16
)

// Notes returns the notes that are found in Addressee channels. A note may be delivered more than once.
func (f *Finder) Notes() <-chan []byte { return f.notes }

// writeNote writes the note of a Writer channel, followed by as many of the item's other notes as fit.
func writeNote(ctx context.Context, c *channel, item mainline.Item) error {
	notes := unpack(item.Value)
	if c.ours == nil {
		addressee, err := x25519.Public(c.Device)
		if err != nil {
			return err
		}
		c.ours, err = box.SealAnonymous(nil, []byte(c.Note), addressee, rand.Reader)
		if err != nil {
			return err
		}
	}
	isOurs := func(sealed []byte) bool { return slices.Equal(sealed, c.ours) }
	return c.write(ctx, slices.DeleteFunc(notes, isOurs))
}

// handleNotes delivers the new notes of an Addressee channel, and returns the sealed notes that are handled.
func (f *Finder) handleNotes(c *channel, item mainline.Item) (handled [][]byte) {
	key := ed25519.NewKeyFromSeed(c.Secret[:])
	public, _ := x25519.Public(deviceOf(key)) // cannot fail for the public half of a private key
	for _, sealed := range unpack(item.Value) {
		note, ok := box.OpenAnonymous(nil, sealed, public, x25519.Private(key))
		if ok && (containsRecord(c.theirs, sealed) || f.queueNote(note)) {
			handled = append(handled, sealed)
		}
	}
	if len(handled) > 0 {
		c.theirs = handled
	}
	return handled
}

// queueNote reports whether the note fits the queue. If not, the next visit tries again.
func (f *Finder) queueNote(note []byte) bool {
	select {
	case f.notes <- note:
		return true
	default:
		return false
	}
}
