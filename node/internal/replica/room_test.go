package replica

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestAPushedRunWaitsForTheNextInputButNotForLong(t *testing.T) {
	const never = time.Hour
	for _, c := range []struct{ input, deadline, want time.Duration }{
		{recordWait / 2, never, recordWait / 2},
		{never, never, recordWait},
		{never, recordWait / 4, recordWait / 4},
	} {
		synctest.Test(t, func(t *testing.T) {
			r := &Room{calls: &callQueue{inbox: make(chan func(), 1)}}
			began, handled := time.Now(), false
			time.AfterFunc(c.input, func() { r.calls.tryPost(func() { handled = true }) })
			r.awaitRecord(time.NewTimer(never), began.Add(c.deadline))
			if waited := time.Since(began); waited != c.want || handled != (c.input < never) {
				t.Errorf("%+v: waited for %v; the input was handled: %t", c, waited, handled)
			}
		})
	}
}
