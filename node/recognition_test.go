package node

import (
	"bytes"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/recognition"
	"tertulia/p2p/wire"
)

// unacquainted returns two members of one room who do not know of each other, while all other members are off.
func unacquainted(t *testing.T) (cai, dee *rig) {
	all := party(t, "ana", "ben")
	ana, ben := all[0], all[1]
	ben.stop()
	dee = start(t, loopback(t, "dee"))
	dee.join(ana.invite(chat.InviteOptions{}))
	ana.stop()
	dee.stop()
	ben = ben.again()
	cai = start(t, loopback(t, "cai"))
	cai.join(ben.invite(chat.InviteOptions{}))
	ben.stop()
	return cai, dee.again()
}

func TestNewcomersWhoDoNotKnowOfEachOtherExchangeMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cai, dee := unacquainted(t)
		fromCai, fromDee := cai.say("from Cai"), dee.say("from Dee")
		cai.host.Net.Meet(dee.host.Net.Addrs()) // as if they were on one network
		dee.untilRead("from Cai", func(m chat.Message) bool { return m.ID == fromCai.ID })
		cai.untilRead("from Dee", func(m chat.Message) bool { return m.ID == fromDee.ID })
	})
}

func TestOutsiderWithWrongProofsIsNotRecognized(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cai, _ := unacquainted(t)
		outsider := start(t, loopback(t, "eve"))
		outsider.create(lobby)
		outsider.host.Net.Meet(cai.host.Net.Addrs())
		time.Sleep(10 * time.Second)
		for _, size := range []int{0, 5, 16, 1024, 100_000} {
			request := wire.MailRequest{Call: recognition.Call, Data: bytes.Repeat([]byte{0}, size)}
			must(outsider.host.Net.Mail(t.Context(), cai.device(), request))(t)
		}
		time.Sleep(time.Second)
		if cai.host.Connections.IsRecognized(outsider.device(), cai.inner().ID) {
			t.Error("the outsider is recognized")
		}
		if refused := must(outsider.Status(t.Context()))(t).Refused; len(refused) > 0 {
			t.Errorf("the outsider was sent messages of the room: %v", refused)
		}
	})
}
