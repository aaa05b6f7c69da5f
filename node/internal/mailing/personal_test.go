package mailing

import (
	"fmt"
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/parttest"
	"tertulia/node/invite"
	"tertulia/ordering"
)

func loadPersonal(t *testing.T, g *parttest.Fixture) *Personal {
	t.Helper()
	return parttest.Must(LoadPersonal(t.Context(), New(g.Host, g.People, g.Rooms), nil, func() {}))(t)
}

// boxLink returns the link of a mailbox that is named "box" and its number. No test connects to it.
func boxLink(n byte) invite.Mailbox {
	at := invite.Peer{Device: ordering.DeviceKey{n}, Addrs: []string{"/ip4/192.0.2.1/tcp/4001"}}
	return invite.Mailbox{Node: at, Secret: "secret", Username: fmt.Sprint("box", n)}
}

func TestRemovingMailboxFreesSlotInFullList(t *testing.T) {
	g := parttest.New(t)
	p := loadPersonal(t, g)
	add := func(n byte) error { return p.choose(t.Context(), choice{at: boxLink(n)}, true) }
	for n := range byte(chat.MaxMailboxes) {
		parttest.Check(t, add(n+1))
	}
	parttest.WantCode(t, add(99), chat.CodeInvalid)
	parttest.Check(t, add(1)) // replaces its entry
	parttest.Check(t, p.Remove(t.Context(), "box1"))
	parttest.WantCode(t, p.Remove(t.Context(), "box1"), chat.CodeNotFound)
	parttest.Check(t, add(99))
	if got := loadPersonal(t, g).List(); len(got) != chat.MaxMailboxes || got[0].Name != "box2" {
		t.Errorf("after a restart, the list is %+v", got)
	}
}

func TestMailboxSettingsSyncToLinkedDevice(t *testing.T) {
	desktop, laptop := loadPersonal(t, parttest.New(t)), loadPersonal(t, parttest.New(t))
	l := boxLink(1)
	for _, c := range []choice{{at: l}, {at: l, Settle: true}, {at: l, Settle: true, Force: true}, {at: l, Removed: true}} {
		parttest.Check(t, desktop.choose(t.Context(), c, true))
		parttest.Check(t, laptop.Follow(t.Context(), c.device(), desktop.Facts()[c.device()]))
		got, found := laptop.find("box1")
		if found == c.Removed || got.Settle != c.Settle || got.Force != c.Force || found && got.Link != l.String() {
			t.Errorf("the laptop has %+v, want %+v", got, c)
		}
	}
}

func TestAGroupLearnsTheNewestListOfMailboxesWithoutTheirSecrets(t *testing.T) {
	g := parttest.New(t)
	r := g.CreateRoom(ordering.Genesis{Name: "lobby"})
	ana, _ := g.People.Profile()
	for _, version := range []byte{1, 3, 2} {
		l := &list{Version: int64(version), Choices: []choice{{at: boxLink(version), Settle: true}, {at: boxLink(9), Removed: true}}}
		parttest.Check(t, announce(t.Context(), r, ana.Name, ana.Key, l))
	}
	got := parttest.Must(announcedIn(t.Context(), ana.Person, r))(t).choices()
	if len(got) != 1 || got[0].at.Username != "box3" || !got[0].Settle || got[0].at.Secret == boxLink(3).Secret {
		t.Errorf("the group has %+v", got)
	}
}
