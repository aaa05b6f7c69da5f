package mailing

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/node/internal/mailbox"
)

func TestOnlyAnUnansweredCallIsRepeated(t *testing.T) {
	for name, c := range map[string]struct {
		err   error
		calls int
	}{
		"success":     {nil, 1},
		"refusal":     {mailbox.UnknownLink, 1},
		"failed dial": {errors.New("all dials failed"), 2},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				calls := 0
				err := retryOnce(func() error {
					calls++
					time.Sleep(5 * time.Second) // an older dial waits this long for a dead address
					return c.err
				})
				if calls != c.calls || !errors.Is(err, c.err) {
					t.Errorf("got %v after %d calls, want %v after %d", err, calls, c.err, c.calls)
				}
			})
		})
	}
}
