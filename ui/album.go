package ui

import (
	"context"
	"errors"
	"image"
	"log/slog"
	"slices"
	"time"

	"tertulia/chat/picture"
)

// readWait is how long the node may take to hand over a picture that it has.
const readWait = time.Minute

// album keeps the pictures that were asked for last. It reads one at a time, the last first: that one is in view.
// The toolkit's goroutine owns it.
type album[K comparable] struct {
	// OnRead is called when get has another answer for a key.
	OnRead func(K)

	calls *caller
	most  int // pictures that are kept
	read  func(context.Context, K) (image.Image, error)

	slots     []*slot[K] // the one asked for last at the end
	busyUntil time.Time
}

type slot[K comparable] struct {
	key     K
	picture image.Image // nil if it cannot be shown
	done    bool
}

// get returns a picture, or nil: then it is being read, or is broken.
func (a *album[K]) get(key K) (p image.Image, broken bool) {
	s := &slot[K]{key: key}
	if i := slices.IndexFunc(a.slots, func(s *slot[K]) bool { return s.key == key }); i >= 0 {
		s = a.slots[i]
		a.slots = slices.Delete(a.slots, i, i+1)
	} else if len(a.slots) >= a.most {
		a.slots = slices.Delete(a.slots, 0, 1)
	}
	a.slots = append(a.slots, s)
	a.readNext()
	return s.picture, s.done && s.picture == nil
}

// unread returns what is to be read next, or nil.
func (a *album[K]) unread() *slot[K] {
	for _, s := range slices.Backward(a.slots) {
		if !s.done {
			return s
		}
	}
	return nil
}

func (a *album[K]) readNext() {
	s := a.unread()
	if s == nil || time.Now().Before(a.busyUntil) {
		return
	}
	a.busyUntil = time.Now().Add(readWait)
	fetch(a.calls, func(ctx context.Context) (image.Image, error) {
		ctx, cancel := context.WithTimeout(ctx, readWait)
		defer cancel()
		return a.read(ctx, s.key)
	}, func(p image.Image, err error) {
		a.busyUntil = time.Time{}
		defer a.readNext()
		if err != nil && !isNoPicture(err) { // the next get tries again
			slog.Debug("picture not read", "err", err)
			a.slots = slices.DeleteFunc(a.slots, func(other *slot[K]) bool { return other == s })
			return
		}
		if s.done = true; err == nil {
			s.picture = p
		}
		a.OnRead(s.key)
	})
}

// isNoPicture reports whether err is about what a file has, so that another try would fail too.
func isNoPicture(err error) bool {
	return errors.Is(err, picture.ErrBroken) || errors.Is(err, picture.ErrTooLarge)
}
