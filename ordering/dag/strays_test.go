package dag

import (
	"slices"
	"testing"

	"tertulia/ordering"
)

// Ana removes Bob while Eva, who does not know of it, lets in two devices: one by an invite that Bob
// knew, and one by an invite that the removal did not end.
func TestStraysListsDevicesAdmittedByOldInviteConcurrentlyWithRemoval(t *testing.T) {
	s, ana, bob, eva := trio(t)
	joe, zoe, kim := s.author(4), s.author(5), s.author(6)
	before := eva.admit(joe)
	ana.hear(before)
	remove := ana.remove(bob)
	old := eva.admit(zoe)
	fresh := eva.act(ordering.KindInvite, ordering.Invite{Key: ordering.InviteKey{7}}.Encode())
	beside := eva.admitBy(ordering.InviteKey{7}, kim)
	for _, a := range []*author{ana, eva} {
		if got := a.g.Strays(); len(got) > 0 {
			t.Errorf("before the two met: %v", got)
		}
	}
	ana.hear(old, fresh, beside)
	eva.hear(remove)
	for _, a := range []*author{ana, eva} {
		if got := a.g.Strays(); !slices.Equal(got, []ordering.DeviceKey{zoe.origin.Device}) {
			t.Errorf("got %v, want the device that came in by the old invite", got)
		}
	}
	ana.hear(eva.log...)
	ana.remove(zoe)
	if got := ana.g.Strays(); len(got) > 0 {
		t.Errorf("after its removal: %v", got)
	}
}

// Ana decides that only administrators admit newcomers. Eva does not know of it, or says so.
func TestStraysListsDevicesAdmittedConcurrentlyWithAskOrClassRule(t *testing.T) {
	for _, rule := range []ordering.Rule{ordering.Ask, ordering.Class} {
		strayBeside(t, rule)
	}
}

func strayBeside(t *testing.T, rule ordering.Rule) {
	s, ana, bob, eva := trio(t)
	joe, zoe, kim := s.author(4), s.author(5), s.author(6)
	ana.decide(ordering.Appoint, bob)
	bob.hear(ana.log...)
	eva.admit(joe)
	ana.hear(eva.log...)
	ana.restrict(rule, true)
	bob.admit(zoe)
	eva.admit(kim)
	meet(ana, bob, eva)
	for _, a := range []*author{ana, bob, eva} {
		if got := a.g.Strays(); !slices.Equal(got, []ordering.DeviceKey{kim.origin.Device}) {
			t.Errorf("got %v, want the device that eva admitted meanwhile", got)
		}
	}
}

func TestStraysListsDevicesBeyondTheUsesOfAnInvite(t *testing.T) {
	s, ana, bob, eva := trio(t)
	joe, zoe := s.author(4), s.author(5)
	once := ordering.InviteKey{7}
	ana.act(ordering.KindInvite, ordering.Invite{Key: once, Uses: 1}.Encode())
	meet(ana, bob, eva)
	ana.hear(ana.admitBy(once, joe))
	bob.hear(bob.admitBy(once, joe))
	meet(ana, bob)
	if got := ana.g.Strays(); len(got) > 0 {
		t.Errorf("one device that two members have admitted: %v", got)
	}
	eva.hear(eva.admitBy(once, zoe))
	meet(ana, bob, eva)
	for _, a := range []*author{ana, bob, eva} {
		if got := a.g.Strays(); len(got) != 1 || !slices.Equal(got, ana.g.Strays()) {
			t.Errorf("got %v, want the same one of the two newcomers everywhere", got)
		}
	}
}
