package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
)

func TestRecoveryKeepsAMessageThatOnlyItsReaderCarries(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		switchOn(bob, cid)
		cid.host.Net.Meet(bob.Addrs())
		cid.untilShown(bob.tell("Faro?"))
		bob.untilFinal(cid.tell("yes, Faro"))
		switchOff(bob, cid)
		ana.workAlone(func() {
			ana.tell("Porto")
			time.Sleep(time.Minute)
			ana.succeeds(ana.RecoverRoom(t.Context(), lobby))
			time.Sleep(time.Minute)
		})
		switchOn(ana, bob)
		time.Sleep(2 * time.Minute)
		for _, r := range []*rig{ana, bob} {
			var texts []string
			for _, m := range must(r.Page(t.Context(), chat.PageQuery{Room: lobby}))(t).Messages {
				if m.Kind == chat.KindText {
					texts = append(texts, m.Text)
				}
			}
			if want := []string{"Porto", "Faro?", "yes, Faro"}; !slices.Equal(texts, want) {
				t.Errorf("%s has %q, want %q", r.NodeID(), texts, want)
			}
		}
	})
}

func TestRoomAdvisesNoRecoveryWhileAnAbsentMemberMayHaveTheRemovedVote(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dan", "Eva")
		ana, bob := nodes[0], nodes[1]
		switchOn(ana)
		for _, name := range []string{"Cid", "Dan", "Eva"} {
			ana.succeeds(ana.RemoveMember(t.Context(), lobby, name))
		}
		time.Sleep(time.Minute)
		v := ana.inner().View()
		away, enough := v.VotersAway([]ordering.DeviceKey{bob.host.Device}) // as if Bob had no vote to give
		got := v.WaitingForVoters(away, enough)
		if got.Removed || !slices.Equal(got.Members, []string{"Bob"}) || len(got.Former) == 0 {
			t.Errorf("before Bob is back, the room waits for %+v", got)
		}
		switchOn(bob)
		time.Sleep(time.Minute)
		if got := ana.state(lobby).Waiting; !got.Removed {
			t.Errorf("after Bob is back, the room waits for %+v", got)
		}
	})
}

func TestInfoListsAnotherAuthorWithTwoDevicesOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, laptop, bob := anaWithTwoComputers(t)
		switchOn(laptop, bob)
		id := laptop.tell("from the laptop")
		bob.untilShown(id)
		if info := must(bob.Info(t.Context(), lobby, id))(t); len(info.Missing) > 0 || len(info.Holders) != 2 {
			t.Errorf("the message is at %v, and missing at %v", info.Holders, info.Missing)
		}
	})
}

func TestCountOfRecipientsSurvivesARestart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana := nodes[0]
		var id string
		ana.workAlone(func() { id = ana.tell("hello") })
		meetBriefly(ana, nodes[1])
		meetBriefly(ana, nodes[2])
		ana.workAlone(func() {
			if got := must(ana.Info(t.Context(), lobby, id))(t).Message.Received; got != 3 {
				t.Errorf("%d members have the message", got)
			}
		})
	})
}
