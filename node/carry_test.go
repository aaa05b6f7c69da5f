package node

import (
	"testing"
	"time"

	"tertulia/chat"
)

// Ana has the only vote. Ben carries the proof of what became final with her, also across a restart, to a newcomer who
// never meets her. The newcomer passes it on in turn.
func TestNewcomerGetsFinalPositionsFromInviterWithoutASeat(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "ana", "ben")
		ana, ben := all[0], all[1]
		ana.say("decided")
		ben.untilRead("decided", isFinal)
		time.Sleep(3 * time.Second)
		ben.stop()
		ana.stop()

		inviter := ben.again()
		for _, name := range []string{"cai", "dan"} {
			newcomer := start(t, loopback(t, name))
			newcomer.join(inviter.invite(chat.InviteOptions{}))
			newcomer.untilRead("decided", isFinal)
			inviter.stop()
			newcomer.stop()
			inviter = newcomer.again()
		}
	})
}
