package replica

import (
	"testing"
	"testing/synctest"
	"time"

	"tertulia/node/internal/host"
)

func TestAwaitRecordReturnsOnNextInputTimeoutOrDeadline(t *testing.T) {
	const never = time.Hour
	for _, c := range []struct{ input, deadline, want time.Duration }{
		{recordWait / 2, never, recordWait / 2},
		{never, never, recordWait},
		{never, recordWait / 4, recordWait / 4},
	} {
		synctest.Test(t, func(t *testing.T) {
			r := &Room{Env: &Env{Host: &host.Host{}}, calls: &callQueue{inbox: make(chan func(), 1)}}
			began, handled := time.Now(), false
			time.AfterFunc(c.input, func() { r.calls.tryPost(func() { handled = true }) })
			r.awaitRecord(time.NewTimer(never), began.Add(c.deadline))
			if waited := time.Since(began); waited != c.want || handled != (c.input < never) {
				t.Errorf("%+v: waited for %v; the input was handled: %t", c, waited, handled)
			}
		})
	}
}

func TestCommitIsDelayedOnlyWhenManySendersAwaitFinality(t *testing.T) {
	for _, c := range []struct {
		waiting, others int
		lastFinal, want time.Duration
	}{
		{1, 0, 0, 0},
		{crowdSize - 1, maxTimed - crowdSize, 0, 0},
		{crowdSize, 0, 0, crowdSize * gatherEach},
		{maxTimed, 0, 0, maxGatherTime},
		{maxTimed, 0, 2 * crowdStuck, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			o := outbox{
				Host:    &host.Host{},
				Timed:   make([]inFlightMessage, c.waiting+c.others),
				finalAt: time.Now().Add(-c.lastFinal),
			}
			for i := range c.waiting {
				o.Timed[i].final = make(chan uint64)
			}
			if got := o.gatherTime(); got != c.want {
				t.Errorf("%+v: the delay is %v", c, got)
			}
		})
	}
}
