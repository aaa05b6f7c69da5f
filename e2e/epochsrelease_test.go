//go:build e2e

package e2e

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

// Ben and Cai are in the views of different epochs, and meet without the only voter. Two nodes up to 0.4.0 then adopt each
// other's empty entries without end. Upgrading one of them stops that.
func TestTheNodeOfAReleaseComesToRestWithANewOneInAnotherEpoch(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		ana, ben, cai := newMember(t, "ana").with(release), newMember(t, "ben").with(release), newMember(t, "cai").with(release)
		invite := ana.up("--bootstrap", "--ordering", "lamport").Invite
		for _, guest := range []*member{ben, cai} {
			guest.up("--join", invite)
			guest.joined()
			until(t, "the guest is in the view", patience, []*member{guest}, func(s standing) bool {
				return slices.Contains(s.View, guest.name)
			})
			guest.stop()
		}
		ana.stop()
		ben.up()
		cai.up()
		cai.attach("Cai").order(map[string]string{"text": "hello Ben"})
		ben.has("lobby", "hello Ben")
		time.Sleep(3 * time.Second) // a release fills the room meanwhile

		ben.stop()
		ben = ben.with("")
		ben.up()
		eventually(t, "they connect", func() bool { return ben.connected() == 1 })
		clocks := func() string {
			return strings.Join(regexp.MustCompile(`clock of .*: \d+`).FindAllString(ben.command("status"), -1), ", ")
		}
		eventually(t, "the clocks stand still", func() bool {
			before := clocks()
			time.Sleep(3 * time.Second) // statuses report a clock once a second
			return before != "" && clocks() == before
		})

		ana.up()
		for _, m := range []*member{ana, ben, cai} {
			m.settles("lobby", "hello Ben")
		}
		sameHistory(t, "lobby", ana, ben, cai)
		ben.refusedNothing()
	})
}
