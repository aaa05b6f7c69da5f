package node

import (
	"fmt"
	"testing"
	"time"

	"tertulia/chat"
)

func TestAMemberWhoMissedTheRuleOfApprovalAdmitsNobodyWithALaterInvite(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		switchOff(bob)
		noError(t, ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		link := ana.invite(chat.InviteOptions{})
		if again := ana.invite(chat.InviteOptions{}); again != link {
			t.Error("the invite that has the rule is not reused")
		}
		for _, i := range must(ana.Invites(t.Context(), lobby))(t)[:1] {
			if i.Link == link {
				t.Fatal("the invite from before the rule is handed out again")
			}
		}
		switchOff(ana)
		switchOn(bob)
		guest := start(t, loopback(t, "guest"))
		guest.host.Net.Meet(bob.Addrs())
		room := must(guest.JoinRoom(t.Context(), link))(t)
		time.Sleep(time.Minute)
		if state := guest.state(room.ID).State; state != chat.Joining {
			t.Errorf("the guest is %s", state)
		}
	})
}

func TestAReturnNeedsApprovalEvenIfTheAdministratorHasMissedTheLeaving(t *testing.T) {
	t.Parallel()
	for _, leaveArrives := range []bool{false, true} {
		t.Run(fmt.Sprint("the Leave arrives: ", leaveArrives), func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				all := acquainted(t, "Ana", "Bob", "Cid")
				ana, bob, cid := all[0], all[1], all[2]
				noError(t, ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
				link := ana.invite(chat.InviteOptions{})
				time.Sleep(meetingTime)
				switchOff(ana)
				noError(t, bob.LeaveRoom(t.Context(), lobby))
				time.Sleep(meetingTime)
				noError(t, bob.DeleteRoom(t.Context(), lobby, true))
				switchOff(cid)

				switchOn(ana)
				bob.host.Net.Meet(ana.Addrs())
				must(bob.JoinRoom(t.Context(), link))(t)
				time.Sleep(meetingTime)
				if leaveArrives {
					switchOn(cid)
					time.Sleep(meetingTime)
				}
				if state, asking := bob.state(lobby).State, ana.state(lobby).Newcomers; state != chat.Joining || len(asking) != 1 {
					t.Fatalf("the device is %s, and the requests are %+v", state, asking)
				}
				noError(t, ana.AcceptNewcomer(t.Context(), lobby, bob.PeerID()))
				bob.untilState(lobby, chat.Joined)
				if asking := ana.state(lobby).Newcomers; len(asking) > 0 {
					t.Errorf("the requests are still %+v", asking)
				}
			})
		})
	}
}
