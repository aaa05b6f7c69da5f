package dag

import (
	"fmt"
	"slices"
	"testing"

	"tertulia/internal/testing/testenv"
	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// Each case returns a run and the graph that refuses it.
func TestInvalidRunsAreRefusedWithReasonAndLeaveGraphUnchanged(t *testing.T) {
	line := ordering.LineJoined
	hash := ordering.Hash{9}
	type giver func(s *scene, ana, bob, eva *author) (*author, ordering.Verified)
	mutant := func(change func(*ordering.Entry)) giver {
		return func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			eva.hear(bob.say(1))
			ana.hear(bob.log...)
			e := bob.next()
			e.Deps = []ordering.Ref{last(ana.say(1)).Ref()}
			e.TS++
			change(&e)
			return ana, bob.sign(e)
		}
	}
	for _, c := range []struct {
		when string
		want ordering.Reason
		give giver
	}{
		{"the graph has it", ordering.Duplicate, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			v := bob.say(2)
			ana.hear(v)
			return ana, v
		}},
		{"it is parked", ordering.Duplicate, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			bob.say(1)
			v := bob.say(1)
			ana.hear(v)
			return ana, v
		}},
		{"its author has forked too often", ordering.Fork, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			e := bob.next()
			ana.hear(bob.say(1))
			for range maxSideEntriesPerOrigin {
				e.WallMS++
				ana.hear(bob.sign(e))
			}
			e.WallMS++
			return ana, bob.sign(e)
		}},
		{"the first entry of its chain has a previous one", ordering.BadChain, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			e := bob.next()
			e.Prev = hash
			return ana, bob.sign(e)
		}},
		{"its ts is one too small", ordering.WrongTime, mutant(func(e *ordering.Entry) { e.TS-- })},
		{"its ts is one too large", ordering.WrongTime, mutant(func(e *ordering.Entry) { e.TS++ })},
		{"its ts is far ahead", ordering.WrongTime, mutant(func(e *ordering.Entry) { e.TS = 1 << 62 })},
		{"its ts is the highest number", ordering.WrongTime, mutant(func(e *ordering.Entry) { e.TS = 1<<64 - 1 })},
		{"it is of another room", ordering.WrongRoom, mutant(func(e *ordering.Entry) { e.Room[0]++ })},
		{"it is of another generation", ordering.WrongRoom, mutant(func(e *ordering.Entry) { e.Gen = 1 })},
		{"it is another genesis", ordering.WrongRoom, mutant(func(e *ordering.Entry) { e.Kind = ordering.KindGenesis })},
		{"its plain kind is unknown", ordering.BadKind, mutant(func(e *ordering.Entry) { e.Kind = 9 })},
		{"its kind is 0", ordering.BadKind, mutant(func(e *ordering.Entry) { e.Kind = 0 })},
		{"a message has no stamp", ordering.Malformed, mutant(func(e *ordering.Entry) { e.Kind = ordering.LineMessage })},
		{"an empty entry has a body", ordering.Malformed, mutant(func(e *ordering.Entry) { e.Kind, e.Body = ordering.KindNull, []byte{1} })},
		{"a key grant cannot be decoded", ordering.Malformed, mutant(func(e *ordering.Entry) { e.Kind, e.Body = ordering.KindKey, []byte{1} })},
		{"an Admit cannot be decoded", ordering.Malformed, mutant(func(e *ordering.Entry) { e.Kind, e.Body = ordering.KindAdmit, []byte{1} })},
		{"a change of rights is not alone in its run", ordering.Malformed, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			leave := bob.next()
			leave.Kind = ordering.KindLeave
			return ana, bob.sign(leave, ordering.Entry{Kind: line})
		}},
		{"its author is a stranger", ordering.NotMember, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			joe := s.author(4)
			joe.g = ana.g
			return ana, joe.draft(1)
		}},
		{"the Admit of its author is not in its causal past", ordering.NotMember, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			joe := s.author(4)
			ana.admit(joe)
			genesis := s.genesis.Run().Last()
			return ana, joe.sign(ordering.Entry{Room: s.id, Origin: joe.origin, Seq: 1, TS: 2, Deps: []ordering.Ref{genesis.Ref()}, Kind: line})
		}},
		{"its author has left", ordering.NotMember, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			ana.hear(bob.act(ordering.KindLeave, nil))
			return ana, bob.draft(1)
		}},
		{"its author was removed before", ordering.NotMember, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			bob.hear(ana.remove(bob))
			return ana, bob.draft(1)
		}},
		{"a member that is not the creator removes another", ordering.NotAllowed, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			return ana, bob.acting(ordering.KindRemove, ordering.Remove{Device: eva.origin.Device}.Encode())
		}},
		{"the creator removes a stranger", ordering.NotAllowed, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			return bob, ana.acting(ordering.KindRemove, ordering.Remove{Device: s.author(4).origin.Device}.Encode())
		}},
		{"nobody made the invite", ordering.NotAllowed, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			return ana, bob.admitBy(ordering.InviteKey{77}, s.author(4))
		}},
		{"the invite is used up", ordering.NotAllowed, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			once := ordering.InviteKey{5}
			bob.act(ordering.KindInvite, ordering.Invite{Key: once, Uses: 1}.Encode())
			bob.hear(bob.admitBy(once, s.author(4)))
			ana.hear(bob.log...)
			return ana, bob.admitBy(once, s.author(5))
		}},
		{"the invite was revoked", ordering.NotAllowed, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			bob.hear(ana.act(ordering.KindRevoke, ordering.Revoke{Key: s.open}.Encode()))
			return ana, bob.admitBy(s.open, s.author(4))
		}},
		{"a member revokes an invite of another", ordering.NotAllowed, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			return ana, bob.acting(ordering.KindRevoke, ordering.Revoke{Key: s.open}.Encode())
		}},
		{"another invite has the same key", ordering.NotAllowed, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			return ana, bob.acting(ordering.KindInvite, ordering.Invite{Key: s.open}.Encode())
		}},
		{"the device it admits was removed", ordering.NotAllowed, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			bob.hear(ana.remove(eva))
			return ana, bob.admitBy(s.open, eva)
		}},
		{"the member that sent it has too much parked", ordering.TooMany, func(s *scene, ana, bob, eva *author) (*author, ordering.Verified) {
			ana.g.loadOf[bob.origin.Device] = load{bytes: maxParkedBytesOfMember}
			bob.say(1)
			return ana, bob.draft(1)
		}},
	} {
		t.Run(c.when, func(t *testing.T) {
			s, ana, bob, eva := trio(t)
			at, v := c.give(s, ana, bob, eva)
			clock, have := at.g.Clock(), at.g.Have().Hash()
			before := at.g.Refused()[c.want]
			parked := at.g.Parked()
			if err := at.take(v.Run().Origin().Device, v); reason(err) != c.want {
				t.Errorf("%v, want %s", err, c.want)
			}
			if at.g.Refused()[c.want] != before+1 {
				t.Error("Refused does not count it")
			}
			if at.g.Clock() != clock || at.g.Have().Hash() != have || at.g.Parked() != parked {
				t.Error("the refusal changed the graph")
			}
		})
	}
}

func TestARunWithoutItsBodiesIsRefused(t *testing.T) {
	_, ana, bob, _ := trio(t)
	bob.say(1)
	e := bob.next()
	e.Body = []byte("sealed")
	whole := bob.sign(e)
	stripped := whole.Run()
	stripped.Entries = []*ordering.Entry{stripped.Last().Erase()}
	v, err := ordering.VerifyRun(stripped)
	if err != nil {
		t.Fatal(err)
	}
	for _, past := range [][]ordering.Verified{nil, bob.log} { // without its causal past, then with it
		ana.hear(past...)
		if err := ana.take(bob.origin.Device, v); reason(err) != ordering.NoBody {
			t.Errorf("without its body: %v", err)
		}
	}
	ana.hear(whole)
	if !ana.holds(whole) {
		t.Error("the whole run is not accepted")
	}
}

func TestARunBehindAGapIsParkedUntilTheGapIsFilled(t *testing.T) {
	_, ana, bob, _ := trio(t)
	one, two, three := bob.say(1), bob.say(2), bob.say(1)
	ana.hear(three)
	ana.hear(two)
	if ana.holds(two) || ana.holds(three) || ana.g.Parked() != 2 {
		t.Fatalf("accepted behind a gap; %d parked", ana.g.Parked())
	}
	if want := ana.g.Missing(two); len(want) != 1 || want[bob.origin] != 1 {
		t.Errorf("Missing returned %v", want)
	}
	accepted, err := ana.g.Accept(bob.origin.Device, one)
	if err != nil || len(accepted) != 3 {
		t.Fatalf("accepted %d, %v", len(accepted), err)
	}
	for i, want := range []ordering.Verified{one, two, three} {
		if last(accepted[i].Run) != last(want) {
			t.Errorf("in place %d: %s", i, last(accepted[i].Run).ID())
		}
	}
	if ana.g.Parked() != 0 || len(ana.g.Missing(two)) != 0 {
		t.Error("a run is still parked")
	}
}

func TestOnlyNewEntriesOfOverlappingRunAreAccepted(t *testing.T) {
	_, ana, bob, _ := trio(t)
	e := bob.next()
	one := bob.sign(e)
	bob.hear(one)
	two := bob.say(1)
	three := bob.say(1)
	ana.hear(bob.sign(e), two)
	both := ordering.SignRun(bob.key, last(two), last(three))
	accepted, err := ana.g.Accept(bob.origin.Device, both)
	if err != nil || len(accepted) != 1 || accepted[0].Skip != 1 || len(accepted[0].Entries()) != 1 || accepted[0].Entries()[0] != last(three) {
		t.Fatalf("%v %v", accepted, err)
	}
}

func TestInviteExpiryIsCheckedOnlyByAdmittingMember(t *testing.T) {
	s, ana, bob, _ := trio(t)
	old := ordering.InviteKey{5}
	bob.act(ordering.KindInvite, ordering.Invite{Key: old, ExpiresMS: 1}.Encode())
	joe := s.author(4)
	if p := bob.g.CheckInvite(old, bob.origin.Device, joe.origin.Device, 2); p != Expired {
		t.Errorf("after its end: %q", p)
	}
	if p := bob.g.CheckInvite(old, bob.origin.Device, joe.origin.Device, 0); p != "" {
		t.Errorf("before its end: %q", p)
	}
	bob.hear(bob.admitBy(old, joe))
	ana.hear(bob.log...)
	if !ana.g.IsMember(joe.origin.Device) {
		t.Error("another member has checked the time")
	}
}

func TestConcurrentAdmissionsMayExceedInviteUseLimit(t *testing.T) {
	s, ana, bob, eva := trio(t)
	once := ordering.InviteKey{5}
	invite := ana.act(ordering.KindInvite, ordering.Invite{Key: once, Uses: 1}.Encode())
	bob.hear(invite)
	eva.hear(invite)
	joe, kim := s.author(4), s.author(5)
	for _, v := range []ordering.Verified{bob.admitBy(once, joe), eva.admitBy(once, kim)} {
		ana.hear(v)
	}
	if !ana.g.IsMember(joe.origin.Device) || !ana.g.IsMember(kim.origin.Device) {
		t.Error("an Admit is refused because of an entry that its author did not know")
	}
	if p := ana.g.CheckInvite(once, ana.origin.Device, s.author(6).origin.Device, 0); p != UsedUp {
		t.Errorf("CheckInvite: %q", p)
	}
}

func TestInvitesWithDuplicateKeyResolveSameInAnyArrivalOrder(t *testing.T) {
	s, ana, bob, eva := trio(t)
	invite := ordering.InviteKey{5}
	one := bob.act(ordering.KindInvite, ordering.Invite{Key: invite, Uses: 1}.Encode())
	two := eva.act(ordering.KindInvite, ordering.Invite{Key: invite, Uses: 2}.Encode())
	ana.hear(one, two)
	first := ana.admitBy(invite, s.author(4))
	ana.hear(first)
	e := ana.next() // with one use in its causal past
	e.Kind, e.Body = ordering.KindAdmit, ordering.Admit{Device: s.author(5).origin.Device, Invite: invite, Name: "node"}.Encode()
	second := ana.sign(e)
	bob.hear(two, first)
	eva.hear(one, first)
	a, b := bob.take(ana.origin.Device, second), eva.take(ana.origin.Device, second)
	if (a == nil) != (b == nil) {
		t.Errorf("one order of arrival: %v; the other: %v", a, b)
	}
}

func TestTheListOfMembersDoesNotDependOnTheOrderOfArrival(t *testing.T) {
	s, _, bob, eva := trio(t)
	joe, kim := s.author(4), s.author(5)
	one, two := bob.admit(joe), eva.admit(kim)
	e := eva.next()
	e.Kind, e.Body = ordering.KindAdmit, ordering.Admit{Device: joe.origin.Device, Invite: s.open, Name: "another name"}.Encode()
	three := eva.sign(e)
	eva.hear(three)
	bob.hear(two, three)
	eva.hear(one)
	if a, b := fmt.Sprint(bob.g.Members()), fmt.Sprint(eva.g.Members()); a != b {
		t.Errorf("%s\n%s", a, b)
	}
	if n := bob.g.MemberCount(); n != 5 {
		t.Errorf("%d members", n)
	}
}

func TestARunOfARemovedMemberIsParkedUntilAMemberDependsOnIt(t *testing.T) {
	_, ana, bob, eva := trio(t)
	one, two := bob.say(1), bob.say(2)
	ana.remove(bob)
	ana.hear(two, one)
	if ana.holds(one) || ana.g.Parked() != 2 {
		t.Fatal("a run of a removed member was accepted at once")
	}
	if reach := ana.g.Reach()[bob.origin]; reach != 3 {
		t.Errorf("Reach is %d, so the run would be asked for again", reach)
	}
	eva.hear(one, two) // eva knows of no removal
	ana.hear(eva.say(1))
	if !ana.holds(one) || !ana.holds(two) || ana.g.Parked() != 0 {
		t.Error("a run on which a member depends was not accepted")
	}
	ana.check()
}

func TestTransitiveDependenciesOnRemovedMembersAreAccepted(t *testing.T) {
	s, ana, bob, eva := trio(t)
	joe := s.author(4)
	admit := ana.admit(joe)
	bob.hear(admit)
	eva.hear(admit)
	joe.hear(ana.log...)
	one := bob.say(1)
	joe.hear(one)
	two := joe.say(1)
	eva.hear(one, two)
	three := eva.say(1)
	for _, order := range [][]ordering.Verified{{one, two, three}, {three, two, one}, {two, three, one}, {one, three, two}, {three, one, two}, {two, one, three}} {
		at := s.author(9)
		at.hear(ana.log...)
		creator := *ana
		creator.g, creator.held, creator.log = at.g, at.held, at.log
		creator.remove(bob)
		creator.remove(joe)
		at.log = creator.log
		at.hear(order...)
		if !at.holds(three) || !at.holds(two) || !at.holds(one) {
			t.Errorf("not all runs were accepted; %d parked", at.g.Parked())
		}
		at.check()
	}
}

func TestParkedRunNeededByMemberIsAcceptedAfterItsAuthorIsRemoved(t *testing.T) {
	_, ana, bob, eva := trio(t)
	one, two := bob.say(1), bob.say(1)
	eva.hear(one, two)
	needs := eva.say(1)
	ana.hear(two, needs) // wait for one
	ana.remove(bob)
	ana.hear(one)
	if !ana.holds(needs) {
		t.Error("a member's entry waits for good")
	}
	ana.check()
}

func TestParkedRunOfNotYetAdmittedMemberUnblocksRemovedAuthorsEntry(t *testing.T) {
	s, ana, bob, eva := trio(t)
	joe := s.author(4)
	one := bob.say(1)
	admit := eva.admit(joe)
	eva.hear(one)
	joe.hear(ana.log...)
	joe.hear(eva.log...)
	needs := joe.say(1)
	ana.remove(bob)
	ana.hear(one, needs)
	ana.hear(admit)
	if !ana.holds(needs) {
		t.Error("a member's entry waits for good")
	}
	ana.check()
}

func TestDeviceThatLeftCanBeReadmitted(t *testing.T) {
	s, ana, bob, eva := trio(t)
	again := s.instance(2, 2) // bob's device with a fresh data directory
	again.hear(ana.log...)
	beside := again.say(1) // at the same time as the Leave
	leave := bob.act(ordering.KindLeave, nil)
	ana.hear(leave)
	if ana.g.IsMember(bob.origin.Device) {
		t.Fatal("still a member")
	}
	ana.hear(beside)
	if ana.holds(beside) {
		t.Fatal("accepted although its author has left")
	}
	eva.hear(leave)
	back := eva.admit(bob)
	ana.hear(back)
	bob.hear(back)
	if !ana.g.IsMember(bob.origin.Device) || !ana.holds(beside) {
		t.Error("its earlier entries are not accepted")
	}
	ana.hear(bob.say(1))
	ana.check()
}

func TestAdmissionsReturnsChainOfAdmitsFromCreator(t *testing.T) {
	s, ana, bob, eva := trio(t)
	dan := s.author(4)
	first := ana.log[len(ana.log)-1].Run().First().Ref() // of eva, by ana
	leave := bob.act(ordering.KindLeave, nil)
	eva.hear(leave)
	second := eva.admit(dan).Run().First().Ref()
	dan.hear(eva.log...)
	third := dan.admit(bob).Run().First().Ref() // bob returns by another member
	eva.hear(dan.log...)
	for _, c := range []struct {
		who   *author
		limit int
		want  []ordering.Ref
	}{
		{ana, 9, nil}, {eva, 9, []ordering.Ref{first}}, {dan, 9, []ordering.Ref{first, second}},
		{bob, 9, []ordering.Ref{first, second, third}}, {bob, 2, []ordering.Ref{second, third}}, {s.author(5), 9, nil},
	} {
		if got := eva.g.Admissions(c.who.origin.Device, c.limit); !slices.Equal(got, c.want) {
			t.Errorf("%d of %s: %v, not %v", c.limit, c.who.origin.Tag(), got, c.want)
		}
	}
}

func TestRemovalWinsOverConcurrentAdmit(t *testing.T) {
	s, ana, bob, eva := trio(t)
	leave := bob.act(ordering.KindLeave, nil)
	eva.hear(leave)
	back := eva.admit(bob)
	ana.remove(bob)
	ana.hear(leave, back)
	if ana.g.IsMember(bob.origin.Device) {
		t.Error("an Admit that does not know of the removal has readmitted the device")
	}
	if p := ana.g.CheckInvite(s.open, ana.origin.Device, bob.origin.Device, 0); p != Removed {
		t.Errorf("CheckInvite: %q", p)
	}
}

func TestRemovalRevokesInvitesInItsCausalPast(t *testing.T) {
	s, ana, bob, eva := trio(t)
	of := func(a *author, key byte) ordering.InviteKey {
		k := ordering.InviteKey{key}
		a.act(ordering.KindInvite, ordering.Invite{Key: k}.Encode())
		return k
	}
	known := of(eva, 5)
	ana.hear(eva.log...)
	remove := ana.remove(bob)
	beside, his := of(eva, 6), of(bob, 7)
	eva.hear(bob.log...)
	eva.hear(remove)
	ana.hear(eva.log...)
	fresh := of(eva, 8)
	ana.hear(eva.log...)
	joe := s.author(4)
	for _, c := range []struct {
		what string
		key  ordering.InviteKey
		want InviteProblem
	}{
		{"the genesis invite", s.open, Revoked}, {"one of a member", known, Revoked}, {"one of the removed member", his, Revoked},
		{"one that the removal does not know of", beside, ""}, {"one made after the removal", fresh, ""}, {"the zero key", ordering.InviteKey{}, UnknownInvite},
	} {
		for _, a := range []*author{ana, eva} {
			if p := a.g.CheckInvite(c.key, a.origin.Device, joe.origin.Device, 0); p != c.want {
				t.Errorf("%s: %q, want %q", c.what, p, c.want)
			}
		}
		// If a member admits by it in spite of that, the others refuse the Admit.
		if err := ana.take(eva.origin.Device, eva.admitBy(c.key, s.author(9))); (err == nil) != (c.want == "") {
			t.Errorf("%s, used by a member: %v", c.what, err)
		}
	}
	if got := ana.g.Invites(); len(got) != 2 || got[0].Key != beside || got[1].Key != fresh || got[1].By != eva.origin.Device || got[1].Used != 1 {
		t.Errorf("Invites returned %+v", got)
	}
}

// In earlier versions, a removal did not end invites, and members were admitted by them.
func TestARemovalOfAnEarlierVersionKeepsInvites(t *testing.T) {
	s, ana, bob, _ := trio(t)
	ana.act(ordering.KindRemove, ordering.Remove{Device: bob.origin.Device, KeepsInvites: true}.Encode())
	ana.admit(s.author(4))
	if p := ana.g.CheckInvite(s.open, ana.origin.Device, bob.origin.Device, 0); p != Removed {
		t.Errorf("for the removed device: %q", p)
	}
}

func TestOnlyTheCreatorReadmitsByAnInviteMadeAfterTheRemoval(t *testing.T) {
	s, ana, bob, eva := trio(t)
	ana.remove(bob)
	invite := func(a *author, key byte) ordering.InviteKey {
		a.act(ordering.KindInvite, ordering.Invite{Key: ordering.InviteKey{key}}.Encode())
		return ordering.InviteKey{key}
	}
	eva.hear(ana.log...)
	evas := invite(eva, 5)
	ana.hear(eva.log...)
	fresh := invite(ana, 6)
	eva.hear(ana.log...)
	for _, c := range []struct {
		by   *author
		key  ordering.InviteKey
		want InviteProblem
	}{{ana, s.open, Removed}, {ana, evas, Removed}, {eva, evas, Removed}, {eva, fresh, NeedsCreator}, {ana, fresh, ""}} {
		if p := c.by.g.CheckInvite(c.key, c.by.origin.Device, bob.origin.Device, 0); p != c.want {
			t.Errorf("invite %d by %s: %q, want %q", c.key[0], c.by.origin.Tag(), p, c.want)
		}
		if c.want == "" {
			continue
		}
		if err := ana.take(c.by.origin.Device, c.by.admitBy(c.key, bob)); reason(err) != ordering.NotAllowed {
			t.Errorf("invite %d by %s: %v", c.key[0], c.by.origin.Tag(), err)
		}
	}
	meanwhile := bob.say(1) // bob does not know of his removal
	ana.hear(meanwhile)
	if ana.holds(meanwhile) || !ana.g.Known()[1].Removed {
		t.Fatal("bob is not removed")
	}
	back := ana.admitBy(fresh, bob)
	ana.hear(back)
	eva.hear(meanwhile, back)
	for _, a := range []*author{ana, eva} {
		if !a.g.IsMember(bob.origin.Device) || !a.holds(meanwhile) || a.g.Known()[1].Removed {
			t.Errorf("%s does not have bob as a member, or not his entries", a.origin.Tag())
		}
	}
	bob.hear(ana.log...)
	eva.hear(bob.say(1))

	// Now bob is a member like any other, and can be removed again.
	leave := bob.act(ordering.KindLeave, nil)
	eva.hear(leave)
	eva.hear(eva.admitBy(evas, bob))
	ana.hear(eva.log...)
	again := ana.remove(bob)
	eva.hear(again)
	if eva.g.IsMember(bob.origin.Device) {
		t.Error("the second removal has no effect")
	}
	if p := ana.g.CheckInvite(fresh, ana.origin.Device, bob.origin.Device, 0); p != Removed {
		t.Errorf("the invite of the first return: %q", p)
	}
	ana.check()
	eva.check()
}

func TestRemovalSystemLineIsAcceptedOnlyFromCreatorAfterRemoval(t *testing.T) {
	_, ana, bob, eva := trio(t)
	line := ordering.Removed{Device: bob.origin.Device, Name: "Bob"}.Encode()
	if err := ana.take(ana.origin.Device, ana.acting(ordering.LineRemoved, line)); reason(err) != ordering.NotAllowed {
		t.Errorf("before the removal: %v", err)
	}
	ana.remove(bob)
	eva.hear(ana.log...)
	if err := ana.take(eva.origin.Device, eva.acting(ordering.LineRemoved, line)); reason(err) != ordering.NotAllowed {
		t.Errorf("by another member: %v", err)
	}
	eva.hear(ana.act(ordering.LineRemoved, line))
	if err := ana.take(ana.origin.Device, ana.acting(ordering.LineRemoved, []byte("?"))); reason(err) != ordering.Malformed {
		t.Errorf("without a name: %v", err)
	}
}

func TestAParkedRunThatIsRefusedIsDropped(t *testing.T) {
	_, ana, bob, _ := trio(t)
	one := bob.say(1)
	e := bob.next()
	e.TS += 5
	ana.hear(bob.sign(e))
	ana.hear(one)
	if ana.g.Parked() != 0 || ana.g.Refused()[ordering.WrongTime] != 1 {
		t.Errorf("%d parked, refused %v", ana.g.Parked(), ana.g.Refused())
	}
	ana.check()
	ana.hear(bob.say(1)) // the correct entry
}

func TestOneMemberCannotExhaustParkedRunQuota(t *testing.T) {
	s, ana, bob, eva := trio(t)
	for _, size := range []int{0, 32 << 10} {
		at := s.author(9)
		at.hear(ana.log...)
		next := bob.next()
		next.Body = make([]byte, size)
		var err error
		n := 0
		for ; err == nil && n <= MaxParkedRuns; n++ {
			e := next
			e.Seq, e.Prev, e.TS = uint64(n)*2+3, ordering.Hash{1}, uint64(n)+100
			err = at.take(bob.origin.Device, bob.sign(e))
		}
		if reason(err) != ordering.TooMany {
			t.Fatalf("after %d runs: %v", n, err)
		}
		at.checkParked()
		eva.say(1)
		two := eva.say(1)
		if err := at.take(eva.origin.Device, two); err != nil {
			t.Errorf("with %d parked runs of one member, a run of another: %v", at.g.Parked(), err)
		}
		at.hear(eva.log...)
		if !at.holds(two) {
			t.Error("not accepted when its past is here")
		}
	}
}

func TestParkedRunsHaveLimits(t *testing.T) {
	testenv.Slow(t)
	s, ana, bob, _ := trio(t)
	for _, size := range []int{0, 32 << 10} {
		at := s.author(9)
		at.hear(ana.log...)
		next := bob.next()
		next.Body = make([]byte, size)
		refused := 0
		for n := range MaxParkedRuns + 100 {
			e := next
			e.Seq, e.Prev, e.TS = uint64(n)*2+3, ordering.Hash{1}, uint64(n)+100
			if err := at.take(ordering.DeviceKey{byte(n % 8)}, bob.sign(e)); err != nil {
				refused++
			}
			if size > 0 && refused > 10 {
				break
			}
		}
		if refused < 11 {
			t.Errorf("%d refused", refused)
		}
		at.checkParked()
	}
}

func TestADeviceMakesALimitedNumberOfInvites(t *testing.T) {
	_, ana, bob, _ := trio(t)
	for n := range MaxInvitesOfDevice {
		k := ordering.InviteKey{9, byte(n), byte(n >> 8)}
		v := bob.acting(ordering.KindInvite, ordering.Invite{Key: k}.Encode())
		if err := bob.take(bob.origin.Device, v); err != nil {
			t.Fatalf("invite %d: %v", n, err)
		}
	}
	v := bob.acting(ordering.KindInvite, ordering.Invite{Key: ordering.InviteKey{8}}.Encode())
	if err := bob.take(bob.origin.Device, v); reason(err) != ordering.TooMany {
		t.Errorf("one more: %v", err)
	}
	bob.say(1) // other entries are still allowed
	if err := bob.take(bob.origin.Device, bob.admitBy(bob.open, bob.author(7))); err != nil {
		t.Errorf("admit: %v", err)
	}
	if err := bob.take(bob.origin.Device, bob.acting(ordering.KindLeave, nil)); err != nil {
		t.Errorf("leave: %v", err)
	}
	ana.admit(bob)
}

func TestDeviceCanRejoinAtMostMaxReturnsTimes(t *testing.T) {
	_, ana := newScene(t)
	bob := ana.author(2)
	for n := range MaxReturns + 1 {
		ana.admit(bob)
		bob.hear(ana.log[len(bob.log):]...)
		leave := bob.acting(ordering.KindLeave, nil)
		if err := bob.take(bob.origin.Device, leave); err != nil {
			t.Fatalf("leave %d: %v", n, err)
		}
		ana.hear(leave)
	}
	if err := ana.take(ana.origin.Device, ana.admitBy(ana.open, bob)); reason(err) != ordering.NotAllowed {
		t.Errorf("got %v", err)
	}
	if p := ana.g.CheckInvite(ana.open, ana.origin.Device, bob.origin.Device, 0); p != TooOften {
		t.Errorf("the joiner is told %q", p)
	}
}

func TestAnInviteIsRevokedOnlyOnce(t *testing.T) {
	_, ana := newScene(t)
	revoke := ordering.Revoke{Key: ana.open}.Encode()
	ana.act(ordering.KindRevoke, revoke)
	if err := ana.take(ana.origin.Device, ana.acting(ordering.KindRevoke, revoke)); reason(err) != ordering.NotAllowed {
		t.Errorf("got %v", err)
	}
}

func TestARoomHasALimitedNumberOfMembers(t *testing.T) {
	s, ana := newScene(t)
	var d *author
	for n := range ordering.MaxMembers - 1 {
		d = &author{scene: s}
		d.origin.Device = ordering.DeviceKey{byte(n), byte(n >> 8), 1}
		ana.admit(d)
	}
	if n := ana.g.MemberCount(); n != ordering.MaxMembers || len(ana.g.Members()) != n {
		t.Errorf("%d members", n)
	}
	if p := ana.g.CheckInvite(s.open, ana.origin.Device, ordering.DeviceKey{0, 0, 2}, 0); p != Full {
		t.Errorf("one more: %q", p)
	}
	if p := ana.g.CheckInvite(s.open, ana.origin.Device, d.origin.Device, 0); p != "" {
		t.Errorf("for a member: %q", p)
	}
}

func TestRemovedDevicesDoNotCountTowardMemberLimit(t *testing.T) {
	s, ana := newScene(t)
	var d *author
	for n := range ordering.MaxMembers - 1 {
		d = &author{scene: s}
		d.origin.Device = ordering.DeviceKey{byte(n), byte(n >> 8), 1}
		ana.admit(d)
	}
	ana.act(ordering.KindRemove, ordering.Remove{Device: d.origin.Device}.Encode())
	fresh := ordering.InviteKey{9}
	ana.act(ordering.KindInvite, ordering.Invite{Key: fresh}.Encode())
	if p := ana.g.CheckInvite(fresh, ana.origin.Device, ordering.DeviceKey{0, 0, 2}, 0); p != "" {
		t.Errorf("the next one: %q", p)
	}
}

func TestNonCreatorAdmitsAtMostMaxGuests(t *testing.T) {
	s, ana, bob, _ := trio(t)
	own := ordering.InviteKey{9}
	bob.act(ordering.KindInvite, ordering.Invite{Key: own}.Encode())
	guest := func(n int) ordering.DeviceKey { return ordering.DeviceKey{byte(n), 0, 1} }
	for n := range maxGuests {
		key := s.open // the creator's, but it is bob who admits
		if n%2 == 0 {
			key = own
		}
		if p := bob.g.CheckInvite(key, bob.origin.Device, guest(n), 0); p != "" {
			t.Fatalf("guest %d: %q", n, p)
		}
		bob.act(ordering.KindAdmit, ordering.Admit{Device: guest(n), Invite: key, Name: "guest"}.Encode())
	}
	for _, key := range []ordering.InviteKey{own, s.open} {
		if p := bob.g.CheckInvite(key, bob.origin.Device, guest(200), 0); p != GuestLimit {
			t.Errorf("one more: %q", p)
		}
		v := bob.acting(ordering.KindAdmit, ordering.Admit{Device: guest(200), Invite: key, Name: "guest"}.Encode())
		if err := bob.take(bob.origin.Device, v); reason(err) != ordering.NotAllowed {
			t.Errorf("others take one more: %v", err)
		}
	}
	// Only rooms from version 1 have Admits from then, which knew no limit.
	dated := bob.next()
	dated.Version, dated.Kind, dated.Body = 1, ordering.KindAdmit, ordering.Admit{Device: guest(200), Invite: own, Name: "guest"}.Encode()
	for _, old := range []bool{false, true} {
		bob.g.members.old = old
		if got := bob.g.members.check(bob.g.members.all, &dated); (got == "") != old {
			t.Errorf("an entry of version 1 in a room from version 1, %t: %q", old, got)
		}
	}
	ana.hear(bob.log...)
	if p := ana.g.CheckInvite(s.open, ana.origin.Device, guest(200), 0); p != "" {
		t.Errorf("the creator has no limit: %q", p)
	}
}

// A quadratic cost would make the time for each device 8 times as high in the larger room.
func BenchmarkCheckAnAdmission(b *testing.B) {
	for _, devices := range []int{500, 4000} {
		b.Run(fmt.Sprint(devices), func(b *testing.B) {
			_, ana, bob, _ := trio(b)
			for n := range devices {
				guest := &author{scene: ana.scene}
				guest.origin = ordering.Origin{Device: ordering.DeviceKey{byte(n), byte(n >> 8), 1}}
				ana.g.Restore(last(ana.admitBy(ana.open, guest)), false)
				e := ana.g.Next(guest.origin)
				e.Kind = ordering.KindLeave
				ana.g.Restore(ordering.Seal(e), false)
			}
			for n := 0; b.Loop(); n++ {
				b.StopTimer()
				e := ana.g.Next(ana.origin)
				e.Kind, e.Body = ordering.KindInvite, ordering.Invite{Key: ordering.InviteKey{9, byte(n), byte(n >> 8)}}.Encode()
				ana.g.Restore(ordering.Seal(e), false) // so that no result of the last check is of use
				b.StartTimer()
				if p := ana.g.CheckInvite(ana.open, bob.origin.Device, ordering.DeviceKey{0, 0, 2}, 0); p != "" {
					b.Fatal(p)
				}
				ana.g.Known()
			}
			b.ReportMetric(float64(b.Elapsed())/float64(b.N*devices), "ns/device")
		})
	}
}

func TestChainQuotaLimitsEachDeviceAndReservesSomeForNewcomers(t *testing.T) {
	g := New(ordering.RoomID{}, mutant.None)
	open := func(d byte, upTo int) (taken int) {
		for i := range upTo {
			o := ordering.Origin{Device: ordering.DeviceKey{d}, Instance: ordering.Instance{byte(i >> 8), byte(i)}}
			if g.hasPlaceFor(o) {
				g.chains[o], taken = []vertex{{}}, taken+1
			}
		}
		return taken
	}
	if n := open(1, ordering.MaxOrigins); n != halfChains {
		t.Errorf("one device has %d chains", n)
	}
	for d := byte(2); d < 60; d++ {
		open(d, manyChains)
	}
	if n := open(60, manyChains); n != fewChains {
		t.Errorf("a newcomer has %d chains in a full room", n)
	}
}

func TestNextEntryDependsOnHighestHeadsUpToMaxDeps(t *testing.T) {
	s, ana := newScene(t)
	const n = ordering.MaxDeps + 20
	var others []*author
	for i := range n {
		others = append(others, s.author(byte(10+i)))
		ana.admit(others[i])
	}
	ana.log = ana.log[:len(ana.log):len(ana.log)]
	for i, o := range others {
		o.hear(ana.log...)
		for range i%3 + 1 {
			o.say(1)
		}
	}
	at := s.author(1) // the creator on an empty graph
	at.hear(ana.log...)
	for _, o := range others {
		at.hear(o.log...)
	}
	at.check()
	e := at.next()
	if len(e.Deps) != ordering.MaxDeps || e.TS != at.g.Clock()+1 {
		t.Fatalf("%d deps, ts %d", len(e.Deps), e.TS)
	}
	lowest := e.TS
	for i, d := range e.Deps {
		lowest = min(lowest, at.g.ClockOf(d.Origin))
		if i > 0 && e.Deps[i-1].Origin.Compare(d.Origin) >= 0 {
			t.Fatal("deps are not ascending")
		}
		delete(at.g.heads, d.Hash)
	}
	for _, v := range at.g.heads {
		if v.Origin != at.origin && v.ts > lowest {
			t.Errorf("it does not link to a head with ts %d, but to one with %d", v.ts, lowest)
		}
	}
	at = s.author(1)
	at.hear(ana.log...)
	for _, o := range others {
		at.hear(o.log...)
	}
	first, second := at.say(1), at.say(1)
	if k := len(last(second).Deps); k != n-ordering.MaxDeps {
		t.Errorf("the next entry links to %d", k)
	}
	if e := at.next(); len(e.Deps) != 0 {
		t.Errorf("%d links, but there are no heads", len(e.Deps))
	}
	reader := s.author(9)
	reader.hear(second, first)
	for i := range at.log {
		reader.hear(at.log[len(at.log)-1-i])
	}
	if reader.g.Have().Hash() != at.g.Have().Hash() {
		t.Error("another graph has not accepted everything")
	}
	if _, err := ordering.DecodeRun(first.Run().Bytes()); err != nil {
		t.Error(err)
	}
}

func TestGraphRestoredFromEntriesEqualsOriginal(t *testing.T) {
	_, ana, bob, _ := trio(t)
	ana.hear(bob.say(3))
	ana.say(2)
	again := New(ana.id, mutant.None)
	for _, v := range ana.log {
		for _, e := range v.Run().Entries {
			again.Restore(e, false)
		}
	}
	if portrait(again) != portrait(ana.g) {
		t.Error("it differs")
	}
}

func TestErasureSignedByAdminAppointedAfterMessageIsNotAccepted(t *testing.T) {
	_, ana, bob, eva := trio(t)
	meet(ana, bob, eva)
	said := bob.next()
	said.Kind, said.Client = ordering.LineMessage, ordering.SignClient(bob.key, said.Room, 0, bob.origin.Device, "id", nil)
	run := bob.sign(said).Run()
	ana.decide(ordering.Appoint, eva)
	e := run.Last()
	for _, by := range []*author{eva, ana} {
		run.Entries = []*ordering.Entry{e.Release(ordering.SignRelease(by.key, e.Room, e.Client.Key, e.Client.Hash))}
		sent, err := ordering.DecodeRun(run.Bytes())
		if err != nil {
			t.Fatal(err)
		}
		v, err := ordering.VerifyRun(sent)
		if err != nil {
			t.Fatal(err)
		}
		if err := ana.take(eva.origin.Device, v); ana.holds(v) != (by == ana) {
			t.Errorf("released by the creator: %t; %v", by == ana, err)
		}
	}
}
