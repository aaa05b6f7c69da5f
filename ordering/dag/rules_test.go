package dag

import (
	"testing"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// restrict has an administrator turn a rule on or off.
func (a *author) restrict(r ordering.Rule, on bool) ordering.Verified {
	a.t.Helper()
	v := a.deciding(ordering.Decision{Deed: ordering.Restrict, Rule: r, On: on})
	a.hear(v)
	return v
}

func wantRule(t *testing.T, r ordering.Rule, on bool, all ...*author) {
	t.Helper()
	for _, a := range all {
		if a.g.HasRule(r) != on {
			t.Errorf("node %x has rule %d: %t", a.origin.Device[:2], r, !on)
		}
	}
}

func TestAnAdministratorTurnsARuleOnAndOff(t *testing.T) {
	_, ana, bob, eva := trio(t)
	eva.restrict(ordering.Class, true) // she is no administrator
	meet(ana, bob, eva)
	wantRule(t, ordering.Class, false, ana, bob, eva)

	ana.decide(ordering.Appoint, bob)
	ana.restrict(ordering.Class, true)
	meet(ana, bob, eva)
	wantRule(t, ordering.Class, true, ana, bob, eva)
	wantRule(t, ordering.Ask, false, ana, bob, eva)

	bob.restrict(ordering.Ask, true)
	bob.restrict(ordering.Class, false) // he knows what the creator decided, and decides anew
	meet(ana, bob, eva)
	wantRule(t, ordering.Class, false, ana, bob, eva)
	wantRule(t, ordering.Ask, true, ana, bob, eva)
}

func TestSeniorAdministratorWinsConcurrentRuleDecisions(t *testing.T) {
	for _, on := range []bool{true, false} {
		_, ana, bob, eva := trio(t)
		ana.decide(ordering.Appoint, bob)
		ana.restrict(ordering.Ask, !on)
		meet(ana, bob, eva)
		bob.say(5) // his decision sorts behind hers
		bob.restrict(ordering.Ask, !on)
		ana.restrict(ordering.Ask, on)
		eva.hear(bob.log...)
		wantRule(t, ordering.Ask, !on, eva)
		meet(ana, bob, eva)
		wantRule(t, ordering.Ask, on, ana, bob, eva)
	}
}

func TestRuleConcurrentWithWithdrawalOfRightsHasNoEffect(t *testing.T) {
	for _, m := range []mutant.Mutant{mutant.None, mutant.YoungerDecides} {
		_, ana, bob, eva := trio(t)
		eva.g.members.mutant = m
		ana.decide(ordering.Appoint, bob)
		meet(ana, bob, eva)
		ana.decide(ordering.Withdraw, bob)
		bob.restrict(ordering.Class, true)
		meet(ana, bob, eva)
		wantRule(t, ordering.Class, false, ana, bob)
		wantRule(t, ordering.Class, m == mutant.YoungerDecides, eva)
	}
}

func (a *author) invite(key byte) ordering.InviteKey {
	a.t.Helper()
	a.act(ordering.KindInvite, ordering.Invite{Key: ordering.InviteKey{key}}.Encode())
	return ordering.InviteKey{key}
}

func TestInAClassOnlyAdministratorsInvite(t *testing.T) {
	s, ana, bob, eva := trio(t)
	joe, kim := s.author(4), s.author(5)
	before := eva.invite(10)
	ana.hear(eva.log...)
	ana.decide(ordering.Appoint, bob)
	ana.restrict(ordering.Class, true)
	meet(ana, bob, eva)
	during, good := eva.invite(11), bob.invite(12)
	meet(ana, bob, eva)
	for _, key := range []ordering.InviteKey{before, during} {
		if p := ana.g.CheckInvite(key, ana.origin.Device, joe.origin.Device, 0); p != Revoked {
			t.Errorf("the invite of a member is open: %q", p)
		}
	}
	if p := eva.g.CheckInvite(good, eva.origin.Device, joe.origin.Device, 0); p != NeedsCreator {
		t.Errorf("eva may admit joe: %q", p)
	}
	eva.hear(eva.admitBy(good, joe)) // as an earlier version does
	bob.hear(bob.admitBy(good, kim))
	meet(ana, bob, eva)
	if ana.g.IsMember(joe.origin.Device) || !ana.g.IsMember(kim.origin.Device) {
		t.Error("not exactly the one that an administrator admitted is a member")
	}

	ana.restrict(ordering.Class, false)
	if p := ana.g.CheckInvite(before, ana.origin.Device, joe.origin.Device, 0); p != Revoked {
		t.Errorf("an invite that had ended is open again: %q", p)
	}
	meet(ana, eva)
	eva.hear(eva.admitBy(eva.invite(13), joe))
	ana.hear(eva.log...)
	if !ana.g.IsMember(joe.origin.Device) {
		t.Error("eva may invite nobody after the class")
	}
}

func TestARoomWithoutAdministratorsHasNoRules(t *testing.T) {
	s, ana, bob, _ := trio(t)
	ana.restrict(ordering.Class, true)
	bob.hear(ana.log...)
	bob.hear(ana.act(ordering.KindLeave, nil))
	wantRule(t, ordering.Class, false, bob)
	joe := s.author(4)
	bob.hear(bob.admitBy(bob.invite(10), joe))
	if !bob.g.IsMember(joe.origin.Device) {
		t.Error("nobody can invite any more")
	}
}
