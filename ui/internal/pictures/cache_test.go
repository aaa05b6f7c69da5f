package pictures_test

import (
	"context"
	"image"
	"slices"
	"testing"

	"tertulia/chat/picture"
	"tertulia/internal/locale"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/sheetstest"
)

func TestCacheEvictsOldestPictureAndCachesDecodeFailures(t *testing.T) {
	s := sheetstest.New(t, locale.English)
	var read []string
	a := &pictures.Cache[string]{Calls: s.Host.Calls, Most: 2, OnRead: func(key string) { read = append(read, key) }}
	a.Read = func(_ context.Context, key string) (image.Image, error) {
		if key == "broken" {
			return nil, picture.ErrBroken
		}
		return image.White, nil
	}
	for _, key := range []string{"a", "broken", "a", "broken", "b", "a"} {
		s.Until(key, func() bool {
			p, broken := a.Get(key)
			return p != nil && key != "broken" || broken && key == "broken"
		})
	}
	if want := []string{"a", "broken", "b", "a"}; !slices.Equal(read, want) {
		t.Errorf("read %q, want %q", read, want)
	}
}
