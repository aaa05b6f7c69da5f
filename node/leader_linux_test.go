package node

import (
	"context"
	"path/filepath"
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/replica"
	core "tertulia/ordering/room"
)

func TestLeaderWithFullDiskStepsDownUntilSpaceIsFreed(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		disk, free := smallDisk(t, 32, 27) // catching up needs several MiB
		full := hurried(t, "n3")
		full.Dir = filepath.Join(disk, "data")
		nodes, leader := courtOf(t, hurried(t, "n1"), hurried(t, "n2"), full)
		a, b := nodes[0], nodes[1]

		// The others stand still, so that the most is left to catch up with.
		filling, filled := context.WithCancel(t.Context())
		for _, r := range []*rig{a, b} {
			go replica.Inspect(t.Context(), r.inner(), func(*core.Core) any { return <-filling.Done() })
		}
		sent := leader.fillDisk()
		filled()
		for _, r := range []*rig{a, b} {
			r.until("n2 leads", func() bool { return r.inner().View().Order.Leader == b.host.Opened }, nodes...)
		}
		if m := a.untilFinal(a.say("can it be final?").ID); m.Leader != "n2" {
			t.Errorf("%+v", m)
		}
		sameFinals(sent+1, a, b)
		_, err := leader.Send(t.Context(), chat.Draft{Room: lobby, Text: large})
		wantCode(t, err, chat.CodeDisk)

		// When there is space again it catches up and leads once more.
		free()
		leader.until("the disk takes writes", func() bool { return must(leader.View(t.Context()))(t).Healthy })
		leader.say("yes")
		untilLed(nodes...)
		sameFinals(sent+2, nodes...)
	})
}
