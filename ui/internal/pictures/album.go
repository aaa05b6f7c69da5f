// Package pictures reads thumbnails and profile pictures in the background, keeps the last ones used, and moves GIFs.
// It does not know where they are drawn.
package pictures

import (
	"context"
	"errors"
	"image"
	"log/slog"
	"slices"
	"time"

	"tertulia/chat/picture"
	"tertulia/internal/view/present"
)

// readWait is how long the node may take to hand over a picture that it has.
const readWait = time.Minute

// Album keeps the pictures that were asked for last. It reads one at a time, the last first: that one is in view.
// The toolkit's goroutine owns it.
type Album[K comparable] struct {
	// OnRead is called when Get has another answer for a key.
	OnRead func(K)

	Calls *present.Calls
	Most  int // pictures that are kept
	Read  func(context.Context, K) (image.Image, error)

	Slots     []*Slot[K] // the one asked for last at the end
	busyUntil time.Time
}

// Slot is the place of one picture in an Album.
type Slot[K comparable] struct {
	key     K
	picture image.Image // nil if it cannot be shown
	err     error       // why it cannot be shown
	done    bool
}

// Get returns a picture, or nil: then it is being read, or is broken.
func (a *Album[K]) Get(key K) (p image.Image, broken bool) {
	s := &Slot[K]{key: key}
	if i := slices.IndexFunc(a.Slots, func(s *Slot[K]) bool { return s.key == key }); i >= 0 {
		s = a.Slots[i]
		a.Slots = slices.Delete(a.Slots, i, i+1)
	} else if len(a.Slots) >= a.Most {
		a.Slots = slices.Delete(a.Slots, 0, 1)
	}
	a.Slots = append(a.Slots, s)
	a.readNext()
	return s.picture, s.done && s.picture == nil
}

// Err returns why a picture is broken, or nil if the album does not know.
func (a *Album[K]) Err(key K) error {
	if i := slices.IndexFunc(a.Slots, func(s *Slot[K]) bool { return s.key == key }); i >= 0 {
		return a.Slots[i].err
	}
	return nil
}

// Trim drops the pictures that are out of view, except for so many that were asked for last.
func (a *Album[K]) Trim(spare int, inView func(K) bool) {
	for i := len(a.Slots) - 1; i >= 0; i-- {
		if inView(a.Slots[i].key) {
			continue
		}
		if spare--; spare < 0 {
			a.Slots = slices.Delete(a.Slots, i, i+1)
		}
	}
}

// Unread returns what is to be read next, or nil.
func (a *Album[K]) Unread() *Slot[K] {
	for _, s := range slices.Backward(a.Slots) {
		if !s.done {
			return s
		}
	}
	return nil
}

func (a *Album[K]) readNext() {
	s := a.Unread()
	if s == nil || time.Now().Before(a.busyUntil) {
		return
	}
	a.busyUntil = time.Now().Add(readWait)
	present.Fetch(a.Calls, func(ctx context.Context) (image.Image, error) {
		ctx, cancel := context.WithTimeout(ctx, readWait)
		defer cancel()
		return a.Read(ctx, s.key)
	}, func(p image.Image, err error) {
		a.busyUntil = time.Time{}
		defer a.readNext()
		if err != nil && !IsNoPicture(err) { // the next Get tries again
			slog.Debug("picture not read", "err", err)
			a.Slots = slices.DeleteFunc(a.Slots, func(other *Slot[K]) bool { return other == s })
			return
		}
		if s.done, s.err = true, err; err == nil {
			s.picture = p
		}
		a.OnRead(s.key)
	})
}

// IsNoPicture reports whether err is about what a file has, so that another try would fail too.
func IsNoPicture(err error) bool {
	return errors.Is(err, picture.ErrBroken) || errors.Is(err, picture.ErrTooLarge)
}
