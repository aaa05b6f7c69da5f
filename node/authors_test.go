package node

import (
	"maps"
	"strings"
	"testing"

	"tertulia/chat"
)

// untilTitled waits until r calls the nodes so, without the tags.
func (r *rig) untilTitled(want map[*rig]string) {
	r.t.Helper()
	var got map[*rig]string
	defer func() {
		if r.t.Failed() {
			r.t.Logf("%s has the titles %v", r.NodeID(), got)
		}
	}()
	r.until("the titles are right", func() bool {
		got = make(map[*rig]string)
		for _, m := range must(r.Members(r.t.Context(), lobby))(r.t) {
			for node := range want {
				if node.PeerID() == m.PeerID {
					got[node], _, _ = strings.Cut(m.Title, "~")
				}
			}
		}
		return maps.Equal(got, want)
	})
}

func TestMemberWithDuplicateNameGetsIDSuffix(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		marta, tim, eva := nodes[0], nodes[1], nodes[2]
		called(map[*rig]string{marta: "Marta Ruiz", tim: "Tim", eva: "Eva"})
		introduced(nodes...)

		fake := start(t, loopback(t, "Marta Ruiz"))
		fake.join(marta.invite(chat.InviteOptions{}))
		for _, r := range nodes {
			r.untilTitled(map[*rig]string{marta: "Marta Ruiz", tim: "Tim", eva: "Eva", fake: "Marta Ruiz ("})
		}
		for _, m := range must(tim.Members(t.Context(), lobby))(t) {
			if taken := m.PeerID == fake.PeerID(); taken != (m.Namesake() == chat.NamesakeKnown) {
				t.Errorf("%s is a namesake: %q", m.Title, m.Namesake())
			}
		}

		for _, p := range must(marta.Status(t.Context()))(t).Peers {
			if p.PeerID == fake.PeerID() && !strings.HasPrefix(p.Title, "Marta Ruiz (") {
				t.Errorf("status calls a stranger %q at Marta's node", p.Title)
			}
		}

		tagged := func(id string) string { return "Eva (" + id[:4] + " " + id[4:8] + ")" } // as in messages
		person, other := tim.person("Tim").ID, eva.person("Eva").ID
		called(map[*rig]string{tim: "Eva"}) // Tim joined before Eva did
		marta.untilTitled(map[*rig]string{tim: tagged(person), eva: "Eva"})
		tim.untilTitled(map[*rig]string{tim: "Eva", eva: tagged(other)}) // nobody has the name of the person here
		if err := marta.SetVerified(t.Context(), lobby, person, true); err != nil {
			t.Fatal(err)
		}
		marta.untilTitled(map[*rig]string{tim: "Eva", eva: tagged(other)})
	})
}

func TestMemberTitleIgnoresLaterUsernamesOnItsDevice(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		marta, tim := nodes[0], nodes[1]
		called(map[*rig]string{marta: "Marta", tim: "Tim"})
		introduced(nodes...)
		marta.untilShown(must(tim.Send(t.Context(), chat.Draft{Room: lobby, Username: "Helga", Text: "no homework"}))(t).ID)
		marta.untilTitled(map[*rig]string{tim: "Tim"})
		if err := marta.RemoveMember(t.Context(), lobby, tim.PeerID()); err != nil {
			t.Fatal(err)
		}
		marta.until("the room tells who was removed", func() bool {
			l := marta.lines()
			last := l[len(l)-1]
			if last.Kind == chat.KindRemoved && last.Change.Who != "Tim" {
				t.Fatalf("it was %q", last.Change.Who)
			}
			return last.Kind == chat.KindRemoved
		})
	})
}

func TestMemberKeepsChosenNameWhenItsBotUsesSameName(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "harbour", "late", "server")
		reader, harbour, late, server := nodes[0], nodes[1], nodes[2], nodes[3]
		called(map[*rig]string{harbour: "Lin"})
		for r, name := range map[*rig]string{harbour: "Lin", late: "Kim", server: "Cron"} {
			id := must(r.Send(t.Context(), chat.Draft{Room: lobby, Username: name, Text: "beep", Bot: true}))(t).ID
			if !reader.untilShown(id).Bot {
				t.Errorf("the message of %s is not marked as a bot's", name)
			}
		}
		reader.untilTitled(map[*rig]string{harbour: "Lin", late: "late", server: "server"})
		called(map[*rig]string{late: "Kim"})
		reader.untilTitled(map[*rig]string{harbour: "Lin", late: "Kim", server: "server"})
		for _, m := range must(reader.Members(t.Context(), lobby))(t) {
			for _, p := range m.People {
				if bot := p.Name == "Cron"; p.Bot != bot || p.Owner == bot {
					t.Errorf("the person is %+v", p)
				}
			}
		}
	})
}
