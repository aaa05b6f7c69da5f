package node

import (
	"fmt"
	"testing"
	"time"

	"tertulia/chat"
)

func TestGroupsWithNobodyOnCostLittleInTheDHT(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		const groups, maxBytesPerMinute = 5, 4_000
		var cfgs []Config
		for _, name := range []string{"n1", "n2", "n3"} {
			cfg := loopback(t, name)
			cfg.NoDHT = false
			cfgs = append(cfgs, cfg)
		}
		nodes := gather(t, cfgs...)
		a, absent := nodes[0], nodes[2]
		for i := range groups {
			room := a.create(fmt.Sprint("group ", i))
			absent.join(a.invite(chat.InviteOptions{Room: room.ID}))
			absent.untilState(room.ID, chat.Joined)
		}
		absent.stop()
		time.Sleep(15 * time.Minute)
		if perMinute := a.sentPerMinute(20 * time.Minute); perMinute > maxBytesPerMinute {
			t.Errorf("the node sends %d bytes a minute, want at most %d", perMinute, maxBytesPerMinute)
		}
	})
}
