// Package pictures loads thumbnails and profile pictures in the background, caches the most recently used,
// and plays GIFs. Drawing them is up to the caller.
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

// readWait is the timeout for reading a stored picture from the node.
const readWait = time.Minute

// Cache is an LRU cache of pictures. It loads one picture at a time, starting with the most recently
// requested, which is the one in view. It must be used only on the toolkit's goroutine.
type Cache[K comparable] struct {
	// OnRead is called when a picture has loaded or turned out to be broken.
	OnRead func(K)

	Calls *present.Calls
	Most  int // capacity, in pictures
	Read  func(context.Context, K) (image.Image, error)

	Slots     []*Slot[K] // most recently requested last
	busyUntil time.Time
}

// Slot is an entry of the cache.
type Slot[K comparable] struct {
	key     K
	picture image.Image // nil while loading or if broken
	err     error       // why the picture is broken
	done    bool
}

// Get returns a cached picture, or starts loading it. It returns nil if the picture is loading or broken.
func (a *Cache[K]) Get(key K) (p image.Image, broken bool) {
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

// Err returns why a picture is broken, or nil if no failure is cached.
func (a *Cache[K]) Err(key K) error {
	if i := slices.IndexFunc(a.Slots, func(s *Slot[K]) bool { return s.key == key }); i >= 0 {
		return a.Slots[i].err
	}
	return nil
}

// Trim evicts the pictures that are not in view, except for the spare most recently requested ones.
func (a *Cache[K]) Trim(spare int, inView func(K) bool) {
	for i, v := range slices.Backward(a.Slots) {
		if inView(v.key) {
			continue
		}
		spare--
		if spare < 0 {
			a.Slots = slices.Delete(a.Slots, i, i+1)
		}
	}
}

// NextPending returns the next slot to load, or nil.
func (a *Cache[K]) NextPending() *Slot[K] {
	for _, s := range slices.Backward(a.Slots) {
		if !s.done {
			return s
		}
	}
	return nil
}

func (a *Cache[K]) readNext() {
	s := a.NextPending()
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
		s.done, s.err = true, err
		if err == nil {
			s.picture = p
		}
		a.OnRead(s.key)
	})
}

// IsNoPicture reports whether err is caused by the file's content, so that a retry would fail too.
func IsNoPicture(err error) bool {
	return errors.Is(err, picture.ErrBroken) || errors.Is(err, picture.ErrTooLarge)
}
