package p2p

import (
	"errors"
	"testing"
	"time"

	"tertulia/p2p/wire"
)

func TestPeerClockOffsetIsMeasuredFromHeartbeat(t *testing.T) {
	a := start(t, 1)
	fake, d, s := mute(t, a)
	defer fake.Close()
	ahead := func() time.Duration {
		for _, p := range a.Peers() {
			if p.Device == d {
				return p.Ahead
			}
		}
		return 0
	}
	if got := ahead(); got != 0 {
		t.Errorf("a peer that did not tell its clock is %s ahead", got)
	}
	w := wire.NewWriter(s)
	if err := errors.Join(w.Write(&wire.Heartbeat{Counter: 2, Clock: time.Now().Add(time.Hour).UnixMilli()}), w.Flush()); err != nil {
		t.Fatal(err)
	}
	for deadline := time.Now().Add(patience); (ahead() - time.Hour).Abs() > time.Minute; time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("it is %s ahead, want an hour", ahead())
		}
	}
}
