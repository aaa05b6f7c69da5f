package node

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

// newcomer joins the lobby of host under a name, and says something there.
func newcomer(host *rig, node, name string) (r *rig, said string) {
	host.t.Helper()
	r = start(host.t, loopback(host.t, node))
	called(map[*rig]string{r: name})
	r.join(host.invite(chat.InviteOptions{}))
	return r, r.say("it is me").ID
}

// warned lists the lines at which r warns of a name.
func (r *rig) namesakes() (list []string) {
	r.t.Helper()
	for _, m := range r.lines() {
		if m.Namesake != "" {
			list = append(list, m.Sender+" "+string(m.Kind)+" "+string(m.Namesake))
		}
	}
	return list
}

func (r *rig) expectWarned(what string, want ...string) {
	r.t.Helper()
	if got := r.namesakes(); !slices.Equal(got, want) {
		r.t.Errorf("%s: %s is warned %q, want %q", what, r.NodeID(), got, want)
	}
}

func TestKnownNameWithNewKeyRaisesOneNamesakeWarning(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		ana, bob := nodes[0], nodes[1]
		called(map[*rig]string{ana: "Ana", bob: "Bob"})
		introduced(nodes...)
		known := bob.person("Ana")

		const cyrillic = "\u0410na"
		other, said := newcomer(bob, "n3", cyrillic)
		for _, r := range nodes {
			r.untilShown(said)
		}
		bob.expectWarned("a name that looks the same", cyrillic+" joined known")
		ana.expectWarned("a person's own name", cyrillic+" joined own")
		other.expectWarned("two that were there before") // one of them himself
		if p := bob.person(cyrillic); p.Namesake != chat.NamesakeKnown {
			t.Errorf("among the members he is %+v", p)
		}
		key := other.person(cyrillic).ID
		for r, kind := range map[*rig]chat.WarningKind{bob: chat.WarnName, ana: chat.WarnOwnName} {
			s := must(r.Status(t.Context()))(t)
			var names []string
			for _, w := range s.Warnings {
				if w.Kind == chat.WarnName || w.Kind == chat.WarnOwnName {
					names = append(names, string(w.Kind)+" "+strings.Join(w.Members, ", "))
				}
			}
			called := cyrillic + " (" + key[:4] + " " + key[4:8] + ")"
			if want := []string{string(kind) + " " + called}; !slices.Equal(names, want) {
				t.Errorf("at %s status warns of %q, want %q", r.NodeID(), names, want)
			}
			if !slices.ContainsFunc(s.Peers, func(p chat.Peer) bool { return p.PeerID == other.PeerID() && p.Title == called }) {
				t.Errorf("at %s status lists %+v", r.NodeID(), s.Peers)
			}
		}

		bob.stop()
		bob = bob.again()
		bob.expectWarned("after a restart", cyrillic+" joined known")
		verify := func(id string, verified bool) {
			t.Helper()
			if err := bob.SetVerified(t.Context(), lobby, id, verified); err != nil {
				t.Fatal(err)
			}
		}
		verify(known.ID, true)
		bob.expectWarned("the known one was verified", cyrillic+" joined verified")
		verify(bob.person(cyrillic).ID, true)
		bob.expectWarned("it is her new computer")
		if w := must(bob.Status(t.Context()))(t).Warnings; slices.ContainsFunc(w, func(w chat.Warning) bool { return w.Kind == chat.WarnName }) {
			t.Errorf("status still warns: %+v", w)
		}
	})
}

func TestNamesakeIsTaggedInMessagesReadersAndSearch(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		ana, bob := nodes[0], nodes[1]
		called(map[*rig]string{ana: "Ana", bob: "Bob"})
		introduced(nodes...)
		ana.say("hello")
		other, _ := newcomer(bob, "n3", "ana")
		other.say("one")
		key := other.person("ana").ID
		tagged := " (" + key[:4] + " " + key[4:8] + ")"
		other.markRead(other.untilFinal(other.say("and read").ID))
		bob.until("both can be told apart among those who read", func() bool {
			readers := must(bob.Readers(t.Context(), lobby))(t)
			return slices.ContainsFunc(readers, func(r chat.Reader) bool { return r.Called() == "ana"+tagged })
		})
		if a, b := bob.person("Ana"), bob.person("ana"); a.Called() != "Ana" || b.Called() != "ana"+tagged {
			t.Errorf("the members are %s and %s", a.Called(), b.Called())
		}
		called(map[*rig]string{other: "Cid"})
		last := other.say("two").ID
		late, _ := newcomer(bob, "n4", "Dora") // she knew neither of them
		want := []string{"Ana", "ana" + tagged, "ana" + tagged, "ana" + tagged, "Cid"}
		for _, r := range []*rig{ana, bob, late} {
			r.untilShown(last)
			var got []string
			for _, m := range r.history()[:len(want)] {
				got = append(got, m.Author())
			}
			if !slices.Equal(got, want) {
				t.Errorf("%s reads messages of %q, want %q", r.NodeID(), got, want)
			}
		}
		found := must(bob.Search(t.Context(), chat.SearchQuery{Text: "one"}))(t)
		if len(found) != 1 || found[0].Author() != "ana"+tagged {
			t.Errorf("a search finds %+v", found)
		}
	})
}

func TestRenameToKnownNameRaisesNamesakeWarning(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		called(map[*rig]string{a: "Ana", b: "Bob", c: "Cid"})
		introduced(nodes...)
		called(map[*rig]string{c: "ana"})
		b.untilTotal(4)
		b.until("the new name is known", func() bool { return len(b.namesakes()) > 0 }) // the line is on the disk before
		b.expectWarned("after a change of names", "ana renamed known")
		c.say("as I said")
		b.untilTotal(5)
		b.expectWarned("a second line", "ana renamed known")
		called(map[*rig]string{c: "Cid"})
		b.untilTotal(6)
		b.until("his own name is known again", func() bool {
			return slices.ContainsFunc(must(b.Members(t.Context(), lobby))(t), func(m chat.Member) bool {
				return slices.ContainsFunc(m.People, func(p chat.Person) bool { return p.Name == "Cid" })
			})
		})
		b.expectWarned("he has his own name again", "ana renamed known")
		if p := b.person("Cid"); p.Namesake != "" {
			t.Errorf("among the members he still is %+v", p)
		}
		b.stop()
		b.again().expectWarned("after a restart", "ana renamed known")
	})
}

func TestNewcomerGetsNoWarningForPreexistingDuplicateNames(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := start(t, loopback(t, "n1"))
		called(map[*rig]string{ana: "Ana"})
		ana.create(lobby)
		other, said := newcomer(ana, "n2", "Ana")
		ana.untilShown(said)
		ana.expectWarned("who was here first", "Ana joined own")
		other.expectWarned("who came later")
		bob, said := newcomer(ana, "n3", "Bob")
		other.untilShown(said)
		bob.expectWarned("two of one name from the beginning")
	})
}

func TestNodeIsNotFlaggedAsNamesakeOfItsOwnBot(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "carla")
		said := must(nodes[1].Send(t.Context(), chat.Draft{Room: lobby, Username: "Carla", Text: "beep", Bot: true}))(t)
		nodes[0].untilShown(said.ID)
		nodes[0].until("it has its own name", func() bool {
			return slices.ContainsFunc(must(nodes[0].Members(t.Context(), lobby))(t), func(m chat.Member) bool {
				return len(m.People) == 1 && m.People[0].Bot && m.Title == "carla" && m.Namesake() == ""
			})
		})
	})
}

func TestLinkedDeviceWarnsOfTheSameNamesakeWhicheverRoomItGetsFirst(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		club := bob.create("club")
		imitator := start(t, loopback(t, "imitator"))
		called(map[*rig]string{imitator: "Ana"})
		must(imitator.JoinRoom(t.Context(), bob.invite(chat.InviteOptions{Room: club.ID})))(t)
		bob.untilWarned(chat.WarnName)
		time.Sleep(meetingTime)
		switchOff(ana, imitator)

		for i := range 4 {
			laptop := bob.linkNew(fmt.Sprint("laptop", i))
			time.Sleep(meetingTime)
			laptop.expectWarned("the original")
			if w := laptop.untilWarned(chat.WarnName); w.RoomID != club.ID {
				t.Errorf("the warning is %+v", w)
			}
			switchOff(laptop)
		}
	})
}
