package dag

import (
	"slices"
	"testing"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// turn writes a decision about a mailbox or a settling device.
func (a *author) turn(deed ordering.AdminAction, about *author, on bool, addrs ...string) {
	a.t.Helper()
	a.hear(a.deciding(ordering.Decision{Deed: deed, By: "somebody", Device: about.origin.Device, Name: "box", On: on, Addrs: addrs}))
}

func (a *author) wantMailbox(box *author, want bool) {
	a.t.Helper()
	if a.g.IsMailbox(box.origin.Device) != want {
		a.t.Errorf("it is a mailbox: %t", !want)
	}
}

func (a *author) wantSettlers(settlers ...*author) {
	a.t.Helper()
	var want []ordering.DeviceKey
	for _, s := range settlers {
		want = append(want, s.origin.Device)
	}
	if got := a.g.Settlers(); !slices.Equal(got, want) {
		a.t.Errorf("the settlers are %x, want %x", got, want)
	}
}

func TestOnlyAdministratorsAddRemoveOrConfigureMailboxes(t *testing.T) {
	for _, class := range []bool{false, true} {
		s, ana, bob, eva := trio(t)
		box := s.author(9)
		ana.restrict(ordering.Class, class)
		ana.decide(ordering.Appoint, bob)
		meet(ana, bob, eva)
		eva.turn(ordering.Mailbox, box, true)
		eva.wantMailbox(box, false)
		bob.turn(ordering.Mailbox, box, true)
		meet(ana, bob, eva)
		eva.turn(ordering.Settle, box, true)
		eva.turn(ordering.Mailbox, box, false)
		eva.wantMailbox(box, true)
		eva.wantSettlers()
		bob.turn(ordering.Settle, box, true)
		bob.wantSettlers(box)
	}
}

func TestEitherPersonInDirectRoomMayManageMailboxes(t *testing.T) {
	s := &scene{t: t, open: ordering.InviteKey{1}}
	ana, bob, box := s.author(1), s.author(2), s.author(9)
	genesis := ordering.Genesis{Name: "room", Mode: ordering.Lamport, NodeName: "node-1", Invite: s.open, Pair: ordering.Pair{From: ordering.PersonKey{1}, To: ordering.PersonKey{2}}}
	s.genesis = ana.sign(ordering.Entry{Origin: ana.origin, Seq: 1, TS: 1, Kind: ordering.KindGenesis, Body: genesis.Encode()})
	s.id = ordering.RoomID(last(s.genesis).Hash())
	ana.g, bob.g = New(s.id, mutant.None), New(s.id, mutant.None)
	ana.hear(s.genesis)
	ana.admit(bob)
	meet(ana, bob)
	bob.turn(ordering.Mailbox, box, true)
	bob.turn(ordering.Settle, box, true)
	meet(ana, bob)
	ana.wantSettlers(box)
	bob.turn(ordering.Mailbox, box, false)
	meet(ana, bob)
	ana.wantMailbox(box, false)
	if !ana.g.MayRecover(bob.origin.Device, []ordering.Origin{box.origin}) {
		t.Error("bob may not go on without the mailbox that he removed")
	}
}

func TestAMailboxCannotWrite(t *testing.T) {
	s, ana, _, _ := trio(t)
	box := s.author(9)
	ana.turn(ordering.Mailbox, box, true)
	box.hear(ana.log...)
	if v := box.draft(1); ana.take(box.origin.Device, v) == nil || ana.holds(v) {
		t.Error("its entry is taken")
	}
}

func TestMailboxesAndSettlersHaveLimits(t *testing.T) {
	s, ana, bob, _ := trio(t)
	ana.turn(ordering.Settle, s.author(8), true) // a stranger
	ana.turn(ordering.Mailbox, bob, true)        // a member
	ana.wantMailbox(bob, false)
	var boxes []*author
	for i := range byte(ordering.MaxMailboxes + 1) {
		box := s.author(10 + i)
		boxes = append(boxes, box)
		ana.turn(ordering.Mailbox, box, true)
		ana.turn(ordering.Settle, box, true)
		ana.wantMailbox(box, i < ordering.MaxMailboxes)
	}
	ana.wantSettlers(boxes[:ordering.MaxSettlers]...)

	ana.turn(ordering.Mailbox, boxes[0], true, "/dns/moved") // takes no new place
	if all := ana.g.Mailboxes(); len(all) != ordering.MaxMailboxes || !slices.Equal(all[len(all)-1].Addrs, []string{"/dns/moved"}) {
		t.Errorf("after a move: %v", all)
	}
	ana.wantSettlers(boxes[:ordering.MaxSettlers]...)
	ana.turn(ordering.Mailbox, boxes[0], false)
	ana.turn(ordering.Mailbox, boxes[ordering.MaxMailboxes], true)
	ana.wantMailbox(boxes[ordering.MaxMailboxes], true)
}

func TestSeniorAdministratorWinsConcurrentMailboxDecisions(t *testing.T) {
	for _, on := range []bool{true, false} {
		s, ana, bob, _ := trio(t)
		box := s.author(9)
		ana.decide(ordering.Appoint, bob)
		ana.turn(ordering.Mailbox, box, true)
		meet(ana, bob)
		ana.turn(ordering.Mailbox, box, on)
		bob.say(3) // so that his is the newer one
		bob.turn(ordering.Mailbox, box, !on)
		meet(ana, bob)
		ana.wantMailbox(box, on)
		bob.wantMailbox(box, on)
		bob.turn(ordering.Mailbox, box, !on) // now he knows of hers
		bob.wantMailbox(box, !on)
	}
}

func TestReaddedDeviceDoesNotRegainSettlerRole(t *testing.T) {
	s, ana, bob, _ := trio(t)
	box := s.author(9)
	ana.turn(ordering.Mailbox, box, true)
	ana.turn(ordering.Settle, box, true)
	ana.turn(ordering.Settle, bob, true)
	ana.wantSettlers(box, bob)
	ana.turn(ordering.Mailbox, box, false)
	ana.remove(bob)
	ana.turn(ordering.Mailbox, box, true)
	ana.hear(ana.admitBy(ana.invite(9), bob))
	if !ana.g.Keeps(box.origin.Device) || !ana.g.Keeps(bob.origin.Device) {
		t.Fatal("they have not returned")
	}
	ana.wantSettlers()
	ana.turn(ordering.Settle, box, true)
	ana.wantSettlers(box)
}

func TestAdmittingAMailboxAsMemberEndsItsMailboxRole(t *testing.T) {
	s, ana, _, _ := trio(t)
	box := s.author(9)
	ana.turn(ordering.Mailbox, box, true)
	ana.admit(box)
	if !ana.g.IsMember(box.origin.Device) || len(ana.g.Mailboxes()) > 0 {
		t.Fatalf("the mailboxes are %v", ana.g.Mailboxes())
	}
	removal := last(ana.remove(box)).Ref()
	if at, removed := ana.g.Removal(box.origin.Device); ana.g.Keeps(box.origin.Device) || !removed || at != removal {
		t.Error("the removed member is a mailbox again, and gets the room's entries")
	}
	ana.turn(ordering.Mailbox, box, true)
	ana.wantMailbox(box, true)
	if _, removed := ana.g.Removal(box.origin.Device); removed {
		t.Error("the mailbox would be shown its removal as a member")
	}
}

func TestOnlyAdministratorWhoRevokedLostMailboxVotesMayRecover(t *testing.T) {
	s, ana, bob, eva := trio(t)
	one, two := s.author(8), s.author(9)
	for _, box := range []*author{one, two} {
		ana.turn(ordering.Mailbox, box, true)
		ana.turn(ordering.Settle, box, true)
	}
	ana.decide(ordering.Appoint, bob)
	ana.decide(ordering.Appoint, eva)
	meet(ana, bob, eva)
	may := func(a *author, lost ...ordering.Origin) bool { return bob.g.MayRecover(a.origin.Device, lost) }
	bob.turn(ordering.Settle, one, false)
	if may(bob, one.origin, two.origin) {
		t.Error("bob may, although a lost voter still settles")
	}
	bob.turn(ordering.Mailbox, two, false)
	if !may(bob, one.origin, two.origin) || may(eva, one.origin, two.origin) || may(bob, one.origin, ana.origin) {
		t.Error("want that bob alone may, and only without the mailboxes")
	}
	ana.hear(bob.log...)
	ana.decide(ordering.Withdraw, bob)
	bob.hear(ana.log...)
	if may(bob, one.origin) || !bob.g.IsFounder(bob.origin.Device) {
		t.Error("want that bob may not any more, and that a recovery of his stays valid")
	}
}
