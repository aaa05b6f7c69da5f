package node

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
)

// does sends a change of a message.
func (r *rig) does(kind chat.Kind, id, text string) {
	r.t.Helper()
	must(r.Send(r.t.Context(), chat.Draft{Room: lobby, Kind: kind, ReplyTo: id, Text: text}))(r.t)
}

// shown returns a message as it reads now.
func (r *rig) shown(id string) chat.Message {
	r.t.Helper()
	return must(r.Info(r.t.Context(), lobby, id))(r.t).Message
}

func TestOnlyAuthorCanEditMessage(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		sent := a.say("see you at eihgt")
		b.untilShown(sent.ID)
		before := b.state(lobby)
		_, err := b.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: sent.ID, Text: "see you at nine"})
		wantCode(t, err, chat.CodeForbidden)
		a.does(chat.KindEdited, sent.ID, "see you at seven")
		a.does(chat.KindEdited, sent.ID, "see you at eight")
		for _, r := range nodes {
			r.until("it reads otherwise", func() bool { m := r.shown(sent.ID); return m.Edited && m.Text == "see you at eight" })
			info := must(r.Info(t.Context(), lobby, sent.ID))(t)
			if len(info.Earlier) != 2 || info.Earlier[0].Text != "see you at eihgt" || info.Earlier[1].Text != "see you at seven" {
				t.Errorf("%s: earlier versions %+v", r.NodeID(), info.Earlier)
			}
			for words, hits := range map[string]int{"eihgt": 0, "seven": 0, "eight": 1} {
				if found := must(r.Search(t.Context(), chat.SearchQuery{Room: lobby, Text: words}))(t); len(found) != hits || hits > 0 && found[0].ID != sent.ID {
					t.Errorf("%s finds %q in %+v", r.NodeID(), words, found)
				}
			}
		}
		if now := b.state(lobby); now.Total != before.Total || now.Unread != before.Unread || now.Last.Text != "see you at eight" {
			t.Errorf("before %+v, now %+v", before, now)
		}
		page := must(b.Page(t.Context(), chat.PageQuery{Room: lobby}))(t)
		if slices.ContainsFunc(page.Messages, func(m chat.Message) bool { return m.Kind.Changes() }) {
			t.Errorf("a page has a correction as a message of its own: %+v", page.Messages)
		}
	})
}

func TestADeletedMessageIsGoneFromEveryDisk(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		own, others := a.say("my secret"), b.say("their secret")
		a.does(chat.KindEdited, own.ID, "my other secret")
		c.untilShown(own.ID)
		c.untilShown(others.ID)
		_, err := c.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: others.ID})
		wantCode(t, err, chat.CodeForbidden)
		a.does(chat.KindDeleted, own.ID, "")
		a.untilShown(others.ID)
		a.does(chat.KindDeleted, others.ID, "") // n1 made the room
		for _, r := range nodes {
			for _, id := range []string{own.ID, others.ID} {
				r.until("it is deleted", func() bool { m := r.shown(id); return m.DeletedBy.Name == "n1" && m.Text == "" && !m.Forgotten() }, nodes...)
			}
			r.until("no text is left", func() bool {
				for _, row := range must(r.host.Store.Finals(t.Context(), r.inner().ID, 0, chat.MaxPage))(t) {
					if row.Line.Text == "my secret" || row.Line.Text == "my other secret" || row.Line.Text == "their secret" {
						return false
					}
				}
				return r.state(lobby).FinalIndex >= 6
			}, nodes...)
			if found := must(r.Search(t.Context(), chat.SearchQuery{Text: "secret"}))(t); len(found) > 0 {
				t.Errorf("%s still finds %+v", r.NodeID(), found)
			}
		}
		_, err = a.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: own.ID, Text: "again"})
		wantCode(t, err, chat.CodeNotFound)
	})
}

// What three members change while they are apart reads the same everywhere once they meet.
func TestEditsDeletionsAndReactionsMadeOfflineConverge(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		var ids []string
		for i := range 6 {
			ids = append(ids, nodes[i%3].say(fmt.Sprint("message ", i)).ID)
		}
		sameLists(6, nodes...)
		for _, r := range nodes {
			r.stop()
		}
		chance := rand.New(rand.NewPCG(1, 2))
		for i := range nodes {
			r := nodes[i].again()
			for n := range 34 {
				id := ids[chance.IntN(len(ids))]
				d := chat.Draft{Room: lobby, ReplyTo: id, Kind: chat.KindReacted, Text: []string{"👍", "🎉"}[chance.IntN(2)]}
				switch mine := r.shown(id).Mine; {
				case mine && n%9 == 8:
					d.Kind = chat.KindDeleted
				case mine:
					d.Kind, d.Text = chat.KindEdited, fmt.Sprint(r.NodeID(), " says ", n)
				case n%3 == 0:
					d.Kind = chat.KindUnreacted
				}
				if _, err := r.Send(t.Context(), d); err != nil {
					wantCode(t, err, chat.CodeNotFound) // deleted already
				}
			}
			r.stop()
			nodes[i] = r
		}
		for i := range nodes {
			nodes[i] = nodes[i].again()
		}
		a := nodes[0]
		a.until("all is final everywhere", func() bool {
			return !slices.ContainsFunc(nodes, func(r *rig) bool {
				s := must(r.Status(t.Context()))(t).Rooms[0]
				return s.Tentative > 0 || s.OrderHash != must(a.Status(t.Context()))(t).Rooms[0].OrderHash || s.FinalIndex < 70
			})
		}, nodes...)
		reactions := func(m chat.Message) (list []string) {
			for _, r := range m.Reactions {
				list = append(list, fmt.Sprint(r.Emoji, chat.NamesOf(r.By)))
			}
			return list
		}
		for _, id := range ids {
			want := a.shown(id)
			for _, r := range nodes[1:] {
				if m := r.shown(id); m.Text != want.Text || m.Edited != want.Edited || m.DeletedBy != want.DeletedBy || !slices.Equal(reactions(m), reactions(want)) {
					t.Errorf("%s: %s shows %+v, n1 %+v", id, r.NodeID(), m, want)
				}
			}
		}
	})
}

func TestADeletionMayBeRepeatedUnderItsClientID(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		for _, by := range []string{"", "an administrator"} {
			d := chat.Draft{Room: lobby, Username: by, Kind: chat.KindDeleted, ReplyTo: a.say("oops").ID, ClientID: "once"}
			first := must(a.Send(t.Context(), d))(t)
			if again := must(a.Send(t.Context(), d))(t); !again.Duplicate || again.ID != first.ID {
				t.Errorf("first %+v, then %+v", first, again)
			}
			d.ClientID = "twice"
			_, err := a.Send(t.Context(), d)
			wantCode(t, err, chat.CodeNotFound)
		}
	})
}

func TestReactionCountsAsOwnUntilLastLocalUserWithdrawsIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		id := b.say("lunch?").ID
		b.does(chat.KindReacted, id, "👍")
		a.untilShown(b.say("anybody?").ID)
		for _, step := range []struct {
			who  string
			kind chat.Kind
			mine bool
		}{
			{"Ana", chat.KindReacted, true},
			{"Cid", chat.KindReacted, true},
			{"Ana", chat.KindUnreacted, true},
			{"Cid", chat.KindUnreacted, false},
		} {
			must(a.Send(t.Context(), chat.Draft{Room: lobby, Username: step.who, Kind: step.kind, ReplyTo: id, Text: "👍"}))(t)
			if got := a.shown(id).Reactions; len(got) != 1 || got[0].Mine != step.mine {
				t.Errorf("after %s %s: %+v", step.who, step.kind, got)
			}
		}
	})
}
