package node

import (
	"testing"
	"time"
)

func TestALeaveIsConfirmedWhateverTheConnectionsAge(t *testing.T) {
	t.Parallel()
	for _, age := range []time.Duration{time.Second, time.Minute, 2 * time.Minute, 5 * time.Minute, time.Hour} {
		t.Run(age.String(), func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				bob := acquainted(t, "Ana", "Bob")[1]
				time.Sleep(age)
				noError(t, bob.LeaveRoom(t.Context(), lobby))
				bob.until("the member needs this device no more", func() bool { return !bob.inner().View().StillNeeded() })
			})
		})
	}
}
