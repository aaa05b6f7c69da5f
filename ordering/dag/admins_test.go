package dag

import (
	"testing"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// meet has all authors accept all entries.
func meet(all ...*author) {
	for range all {
		for _, a := range all {
			for _, b := range all {
				a.hear(b.log...)
			}
		}
	}
}

func (a *author) wantAdmins(t *testing.T, want ...*author) {
	t.Helper()
	is := make(map[ordering.DeviceKey]bool)
	for _, m := range a.g.Known() {
		if m.Admin > 0 {
			is[m.Device] = true
		}
	}
	for _, w := range want {
		if !is[w.origin.Device] {
			t.Errorf("node %x is no administrator", w.origin.Device[:2])
		}
		delete(is, w.origin.Device)
	}
	if len(is) > 0 {
		t.Errorf("%d administrators too many", len(is))
	}
}

func TestAdministratorCanAppointExpelReadmitAndRevokeInvites(t *testing.T) {
	s, ana, bob, eva := trio(t)
	joe := s.author(4)
	ana.admit(joe)
	ana.decide(ordering.Appoint, bob)
	meet(ana, bob, eva, joe)
	ana.wantAdmins(t, ana, bob)

	bob.decide(ordering.Appoint, eva)
	bob.decide(ordering.Expel, joe)
	ana.hear(bob.log...)
	ana.wantAdmins(t, ana, bob, eva)
	if _, removed := ana.g.Removal(joe.origin.Device); !removed || ana.g.IsMember(joe.origin.Device) {
		t.Fatal("joe is still a member")
	}
	if p := ana.g.CheckInvite(s.open, ana.origin.Device, joe.origin.Device, 0); p != Removed {
		t.Errorf("the removal did not end the invite: %q", p)
	}

	fresh := ordering.InviteKey{9}
	bob.act(ordering.KindInvite, ordering.Invite{Key: fresh}.Encode())
	bob.hear(bob.admitBy(fresh, joe))
	meet(ana, bob)
	if !ana.g.IsMember(joe.origin.Device) {
		t.Fatal("bob could not readmit joe")
	}
	bob.hear(bob.deciding(ordering.Decision{Deed: ordering.EndInvite, Invite: fresh}))
	bob.decide(ordering.Withdraw, eva)
	ana.hear(bob.log...)
	ana.wantAdmins(t, ana, bob)
	if p := ana.g.CheckInvite(fresh, ana.origin.Device, s.author(5).origin.Device, 0); p != Revoked {
		t.Errorf("the invite was not ended: %q", p)
	}
}

func TestAdministratorCanReadmitMemberRemovedByCreator(t *testing.T) {
	_, ana, bob, eva := trio(t)
	removal := ana.remove(eva)
	ana.decide(ordering.Appoint, bob)
	bob.hear(ana.log...)
	fresh := ordering.InviteKey{9}
	bob.act(ordering.KindInvite, ordering.Invite{Key: fresh}.Encode())
	back := bob.admitBy(fresh, eva)
	bob.hear(back)
	if !bob.g.IsMember(eva.origin.Device) || !bob.g.Decided(last(back).Ref()) || bob.g.Decided(last(removal).Ref()) {
		t.Error("eva is not readmitted")
	}
	eva.hear(bob.log...)
	ana.hear(bob.log...)
	ana.hear(eva.say(1))
}

func TestUnauthorizedAdminDecisionHasNoEffect(t *testing.T) {
	_, ana, bob, eva := trio(t)
	ana.decide(ordering.Appoint, bob)
	meet(ana, bob, eva)
	for _, v := range []ordering.Verified{
		bob.decide(ordering.Expel, ana), // an elder
		bob.decide(ordering.Withdraw, ana),
		eva.decide(ordering.Expel, bob), // eva is no administrator
		eva.decide(ordering.Appoint, eva),
		bob.deciding(ordering.Decision{Deed: 99}),
	} {
		ana.hear(bob.log...)
		ana.hear(eva.log...)
		ana.hear(v)
		if ana.g.Decided(last(v).Ref()) {
			t.Errorf("%s has an effect", last(v).ID())
		}
	}
	ana.wantAdmins(t, ana, bob)
	if ana.g.MemberCount() != 3 {
		t.Errorf("%d members, want 3", ana.g.MemberCount())
	}
}

// Bob and Eva become administrators at the same time, and each takes the other one for a member
// without rights.
func TestSeniorAdministratorWinsMutualRemoval(t *testing.T) {
	s, ana, bob, eva := trio(t)
	joe := s.author(4)
	ana.admit(joe)
	ana.decide(ordering.Appoint, joe)
	meet(ana, bob, eva, joe)
	ana.decide(ordering.Appoint, bob)
	joe.say(1)
	joe.decide(ordering.Appoint, eva)
	bob.hear(ana.log...)
	eva.hear(joe.log...)
	bob.decide(ordering.Expel, eva)
	eva.decide(ordering.Expel, bob)
	meet(ana, bob, eva, joe)
	for _, a := range []*author{ana, bob, eva, joe} {
		a.wantAdmins(t, ana, joe, bob)
		if a.g.IsMember(eva.origin.Device) || !a.g.IsMember(bob.origin.Device) {
			t.Error("not the elder is left")
		}
	}
}

func TestDecisionConcurrentWithWithdrawalOfRightsHasNoEffect(t *testing.T) {
	for _, m := range []mutant.Mutant{mutant.None, mutant.YoungerDecides} {
		s, ana, bob, eva := trio(t)
		joe := s.author(4)
		joe.g.members.mutant = m
		ana.admit(joe)
		ana.decide(ordering.Appoint, bob)
		meet(ana, bob, eva)
		bob.decide(ordering.Expel, joe)
		bob.decide(ordering.Appoint, eva)
		eva.hear(bob.log...)
		eva.decide(ordering.Appoint, joe) // no effect: joe is removed there
		ana.decide(ordering.Withdraw, bob)
		meet(ana, bob, eva)
		joe.hear(ana.log...)
		if m == mutant.None {
			joe.wantAdmins(t, ana)
		}
		if joe.g.IsMember(joe.origin.Device) != (m == mutant.None) {
			t.Errorf("%q: joe is a member: %t", m, m != mutant.None)
		}
	}
}

func TestAdministratorLosesRightsByLeavingOrResigning(t *testing.T) {
	_, ana, bob, eva := trio(t)
	ana.decide(ordering.Appoint, bob)
	ana.decide(ordering.Appoint, eva)
	meet(ana, bob, eva)
	ana.hear(bob.act(ordering.KindLeave, nil))
	ana.admit(bob)
	ana.wantAdmins(t, ana, eva)
	meet(ana, eva)
	ana.hear(eva.decide(ordering.Withdraw, eva))
	ana.wantAdmins(t, ana)
}

// A program of an earlier version must accept all that administrators do, and what it writes
// without knowledge of that must be accepted.
func TestEntriesFromVersionsThatIgnoreAdministratorsAreAccepted(t *testing.T) {
	s, ana, bob, old := trio(t)
	joe := s.author(4)
	old.g.members.mutant, joe.g.members.mutant = mutant.IgnoreDecisions, mutant.IgnoreDecisions
	ana.admit(joe)
	ana.decide(ordering.Appoint, bob)
	bob.hear(ana.log...)
	bob.decide(ordering.Expel, joe)
	meet(ana, bob, old)
	joe.hear(old.log...)
	said := joe.say(1) // an older program does not know that it was removed
	if ana.hear(said); ana.holds(said) {
		t.Error("a removed member is listened to")
	}
	old.hear(said)
	old.hear(old.admitBy(s.open, s.author(5))) // nor that the invite has ended
	old.say(1)
	ana.hear(old.log...)
	if !ana.holds(said) || ana.g.Parked() > 0 {
		t.Error("what an older program says is not accepted")
	}
	if ana.g.MemberCount() != 3 {
		t.Errorf("%d members, want 3", ana.g.MemberCount())
	}
}

// Bob has left, and then writes as if he had not.
func TestDecisionConcurrentWithAuthorsLeaveHasNoEffect(t *testing.T) {
	_, ana, bob, eva := trio(t)
	ana.decide(ordering.Appoint, bob)
	meet(ana, bob, eva)
	again := bob.instance(2, 2)
	again.hear(bob.log...)
	late := again.deciding(ordering.Decision{Deed: ordering.Appoint, Device: eva.origin.Device, Name: "eva"})
	bob.act(ordering.KindLeave, nil)
	eva.hear(late) // it does not know that he left
	eva.say(1)
	eva.hear(bob.log...)
	ana.hear(bob.log...)
	ana.hear(eva.log...)
	if !ana.holds(late) {
		t.Fatal("what eva answered is not accepted")
	}
	ana.wantAdmins(t, ana)
}

// Nobody can tell which of the two the thief has. Each removal has reached a member that answered it.
func TestLinkedDevicesThatRemoveEachOtherAreBothRemoved(t *testing.T) {
	s, desk, laptop, eva := trio(t)
	joe := s.author(4)
	desk.admit(joe)
	meet(desk, laptop, eva, joe)
	unlink := func(by, gone, witness *author) {
		consent := ordering.SignConsent(gone.key, by.origin.Device)
		witness.hear(by.deciding(ordering.Decision{Deed: ordering.Expel, Device: gone.origin.Device, Name: "x", Consent: consent}))
		witness.say(1)
	}
	unlink(desk, laptop, eva)
	unlink(laptop, desk, joe)
	meet(eva, joe)
	if eva.g.MemberCount() != 2 || joe.g.MemberCount() != 2 {
		t.Errorf("%d and %d members", eva.g.MemberCount(), joe.g.MemberCount())
	}
}

func TestRemovingOwnDeviceRevokesOnlyInvitesKnownToThatDevice(t *testing.T) {
	s, ana, desk, laptop := trio(t)
	fresh := ordering.InviteKey{9}
	ana.act(ordering.KindInvite, ordering.Invite{Key: fresh}.Encode())
	meet(ana, desk, laptop)
	consent := ordering.SignConsent(laptop.key, desk.origin.Device)
	ana.hear(desk.deciding(ordering.Decision{Deed: ordering.Expel, Device: laptop.origin.Device, Name: "x", Consent: consent}))
	for key, want := range map[ordering.InviteKey]InviteProblem{s.open: Revoked, fresh: ""} {
		if got := ana.g.CheckInvite(key, ana.origin.Device, s.author(5).origin.Device, 0); got != want {
			t.Errorf("invite %d: %q, want %q", key[0], got, want)
		}
	}
}

func TestEntryCountsAsAdministratorsOnlyBetweenAppointmentAndWithdrawal(t *testing.T) {
	_, ana, bob, eva := trio(t)
	write := func() ordering.Ref {
		bob.act(ordering.KindNull, nil)
		ana.hear(bob.log...)
		id := ordering.EntryID{Origin: bob.origin, Seq: bob.g.Have()[bob.origin]}
		hash, _ := bob.g.HashOf(id)
		return ordering.Ref{EntryID: id, Hash: hash}
	}
	before := write()
	ana.decide(ordering.Appoint, bob)
	meet(ana, bob, eva)
	during := write()
	ana.decide(ordering.Withdraw, bob)
	pretending := write()
	meet(ana, bob)
	after := write()
	for _, r := range []ordering.Ref{before, during, pretending, after, {}} {
		if got := ana.g.ByAdministrator(r); got != (r == during) {
			t.Errorf("entry %d: %t", r.Seq, got)
		}
	}
}
