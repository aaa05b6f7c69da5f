package dag

import (
	"testing"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

func TestOnlyAdministratorsAdmitNewcomersUnderApprovalRule(t *testing.T) {
	for _, m := range []mutant.Mutant{mutant.None, mutant.AnyoneAdmits} {
		s, ana, bob, eva := trio(t)
		joe, zoe := s.author(4), s.author(5)
		ana.g.members.mutant = m
		ana.restrict(ordering.Ask, true)
		ana.decide(ordering.Appoint, bob)
		meet(ana, bob, eva)
		if p := eva.g.CheckInvite(s.open, eva.origin.Device, joe.origin.Device, 0); p != NeedsCreator {
			t.Errorf("eva may admit joe: %q", p)
		}
		if p := eva.g.CheckInvite(s.open, bob.origin.Device, joe.origin.Device, 0); p != "" {
			t.Errorf("bob may not admit joe: %q", p)
		}
		eva.admit(joe)
		ana.hear(eva.log...)
		if ana.g.IsMember(joe.origin.Device) == (m == mutant.None) {
			t.Errorf("%q: joe is a member: %t", m, m == mutant.None)
		}
		bob.admit(zoe)
		ana.hear(bob.log...)
		if !ana.g.IsMember(zoe.origin.Device) {
			t.Error("bob could not let zoe in")
		}
		ana.hear(bob.admit(joe))
		if !ana.g.IsMember(joe.origin.Device) {
			t.Error("bob could not let joe in after eva had tried")
		}

		ana.restrict(ordering.Ask, false)
		eva.hear(ana.log...)
		kim := s.author(6)
		eva.admit(kim)
		ana.hear(eva.log...)
		if !ana.g.IsMember(kim.origin.Device) {
			t.Error("eva could not admit kim after the rule had ended")
		}
	}
}

// Bob goes on letting people in as if he did not know that he is no administrator any more.
func TestAdmitConcurrentWithWithdrawalHasNoEffectUnderAskRule(t *testing.T) {
	s, ana, bob, eva := trio(t)
	joe := s.author(4)
	ana.restrict(ordering.Ask, true)
	ana.decide(ordering.Appoint, bob)
	meet(ana, bob, eva)
	admit := bob.admit(joe)
	ana.decide(ordering.Withdraw, bob)
	meet(ana, eva)
	eva.hear(admit)
	if eva.g.IsMember(joe.origin.Device) || eva.g.Decided(last(admit).Ref()) {
		t.Error("joe is a member")
	}
}

// A program of an earlier version does not know the rule. It listens to the device that it admitted,
// and goes on listening when the creator removes the administrator that admitted another one.
func TestEntriesFromVersionsThatIgnoreAskRuleAreAccepted(t *testing.T) {
	s, ana, bob, old := trio(t)
	joe, zoe := s.author(4), s.author(5)
	for _, a := range []*author{old, joe, zoe} {
		a.g.members.mutant = mutant.IgnoreDecisions
	}
	ana.restrict(ordering.Ask, true)
	ana.decide(ordering.Appoint, bob)
	meet(ana, bob, old)
	old.admit(joe)
	bob.admit(zoe)
	ana.remove(bob)
	joe.hear(old.log...)
	old.hear(joe.say(1))
	zoe.hear(bob.log...)
	zoe.hear(ana.log...)
	old.hear(bob.log...)
	old.hear(ana.log...)
	old.hear(zoe.say(1))
	said := old.say(1)
	ana.hear(old.log...)
	if !ana.holds(said) || ana.g.Parked() > 0 {
		t.Error("what an older program says is not accepted")
	}
	if ana.g.MemberCount() != 2 {
		t.Errorf("%d members, want ana and the older program", ana.g.MemberCount())
	}
}
