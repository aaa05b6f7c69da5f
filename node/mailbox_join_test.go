package node

import (
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/replica"
	core "tertulia/ordering/room"
)

// untilKept waits until a mailbox has all that r has of a room.
func (r *rig) untilKept(box *rig, ref string) {
	r.t.Helper()
	own := must(r.rooms.Find(r.t.Context(), ref))(r.t)
	r.until("the mailbox has all entries", func() bool {
		kept := box.rooms.Room(own.ID)
		return kept != nil && kept.View().Entries >= own.View().Entries
	})
}

// atSameAddress starts a stopped node where it listened before.
func (r *rig) atSameAddress() *rig {
	return r.again(func(c *Config) { c.Listen = []string{r.addr} })
}

// leavesRequest has a new node ask by an invite while no member runs, and stops it.
func leavesRequest(t *testing.T, link string) *rig {
	t.Helper()
	cid := start(t, loopback(t, "n3"))
	must(cid.JoinRoom(t.Context(), link))(t)
	cid.until("its request waits", func() bool { return cid.state(lobby).Waiting.Reason == chat.WaitMailbox })
	cid.stop()
	return cid
}

func (r *rig) untilWaiting(count int) {
	r.t.Helper()
	r.until("so many newcomers wait", func() bool { return must(r.Status(r.t.Context()))(r.t).Mailbox.Rooms[0].Requests == count })
}

func TestNewcomerJoinsThroughMailboxWithoutBeingOnlineWithAnyMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		box, link := postOffice(t, "box")
		ana.uses(link, false)
		invite := ana.invite(chat.InviteOptions{Uses: 1})
		ana.say("before you came")
		ana.untilRead("before you came", isMailed)
		ana.stop()

		cid := leavesRequest(t, invite)
		box.stop()
		box = box.atSameAddress()
		box.untilWaiting(1)
		ana = ana.again()
		box.until("the newcomer's key waits", func() bool { return box.grantsTo(box.kept(), cid) })
		box.untilWaiting(0)
		ana.stop()

		cid = cid.again()
		cid.untilInside(lobby)
		cid.untilRead("before you came", func(chat.Message) bool { return true })
		cid.say("here I am")
		cid.untilRead("here I am", isMailed)
		cid.stop()
		ana.again().untilRead("here I am", func(chat.Message) bool { return true })
	})
}

func TestOfflineNewcomerIsTitledWithNameFromJoinRequest(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		ana, bob := all[0], all[1]
		must(0, bob.SetUsername(t.Context(), "Bob"))(t)
		box, link := postOffice(t, "box")
		ana.uses(link, false, bob)
		invite := ana.invite(chat.InviteOptions{})
		ana.until("it knows Bob", func() bool { return ana.inner().View().TitleOf(bob.device()) == "Bob" })
		ana.untilKept(box, lobby)
		ana.stop()
		bob.stop()

		titles := map[*rig]string{}
		for name, title := range map[string]string{"Cleo": "Cleo", "Bob": "Bob (host-Bob)"} {
			newcomer := start(t, loopback(t, "host-"+name))
			must(0, newcomer.SetUsername(t.Context(), name))(t)
			must(newcomer.JoinRoom(t.Context(), invite))(t)
			newcomer.until("its request waits", func() bool { return newcomer.state(lobby).Waiting.Reason == chat.WaitMailbox })
			newcomer.stop()
			titles[newcomer] = title
		}
		for _, member := range []*rig{ana, bob, bob} { // the one that admits, another, and that one after a restart
			member = member.again()
			for newcomer, title := range titles {
				member.until("the newcomer is "+title, func() bool { return member.inner().View().TitleOf(newcomer.device()) == title })
				listed := chat.MembersCalled(must(member.Members(t.Context(), lobby))(t), newcomer.PeerID())[0]
				if doubted := listed.Namesake() != ""; doubted != (title != "Cleo") {
					t.Errorf("%s is taken for a namesake: %t", title, doubted)
				}
			}
			member.untilKept(box, lobby)
			member.stop()
		}
	})
}

func TestAMailboxRemembersThatANewcomerWasRefused(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := strict(t)
		box, link := postOffice(t, "box")
		ana.uses(link, false, bob)
		invite := ana.invite(chat.InviteOptions{})
		ana.untilKept(box, lobby)
		ana.stop()
		bob.stop()

		cid := leavesRequest(t, invite)
		ana = ana.again()
		ana.untilNewcomers(1)
		ana.succeeds(ana.RefuseNewcomer(t.Context(), lobby, "n3"))
		box.untilWaiting(0)
		ana.stop()
		cid = cid.again()
		if room := cid.untilState(lobby, chat.Failed); room.Waiting.Reason != chat.WaitDeclined {
			t.Errorf("the newcomer is told %q", room.Waiting.Reason)
		}
	})
}

func TestJoinRequestAtMailboxFailsWhenInviteIsRevoked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, _ := strict(t)
		box, link := postOffice(t, "box")
		ana.uses(link, false)
		l := ana.linkTo(chat.InviteOptions{})
		ana.untilKept(box, lobby)
		l.Peers = l.Peers[1:2] // the mailbox comes right after the inviter
		cid := leavesRequest(t, l.String())
		ana.succeeds(ana.RevokeInvite(t.Context(), lobby, invites.ID(l.PublicKey())))
		box.untilWaiting(0)
		ana.stop()
		if room := cid.again().untilState(lobby, chat.Failed); room.Waiting.Reason != chat.WaitRevoked {
			t.Errorf("the newcomer is told %q", room.Waiting.Reason)
		}
	})
}

// grantsTo reports whether a room here has a key that is sealed for a device.
func (r *rig) grantsTo(room *replica.Room, to *rig) bool {
	if room == nil {
		return false
	}
	return must(replica.Inspect(r.t.Context(), room, func(*core.Core) bool {
		return slices.ContainsFunc(room.Probe().Keys.Grants, func(g replica.KeyGrant) bool { return slices.Contains(g.To, to.device()) })
	}))(r.t)
}
