package node

import (
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
)

// A member that erased old texts still has a newcomer get all of them from it.
func TestLocallyForgottenTextsStillSyncToNewcomer(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		for _, text := range []string{"old secret", "older words"} {
			a.untilFinal(a.say(text).ID)
		}
		r := a.inner()
		rows, _, _, err := a.host.Store.Page(t.Context(), r.ID, storage.Query{Limit: chat.MaxPage})
		if err != nil {
			t.Fatal(err)
		}
		var texts []uint64
		for _, row := range rows {
			if row.Kind == ordering.LineMessage {
				texts = append(texts, row.Arrival)
			}
		}
		for range 2 { // once more does no harm
			if err := a.host.Store.Forget(t.Context(), texts); err != nil {
				t.Fatal(err)
			}
		}
		forgotten := func(r *rig) int {
			return len(slices.DeleteFunc(r.history(), func(m chat.Message) bool { return !m.Forgotten() }))
		}
		if n := forgotten(a); n != 2 {
			t.Errorf("%d texts are forgotten", n)
		}
		if hits := must(a.Search(t.Context(), chat.SearchQuery{Text: "secret"}))(t); len(hits) > 0 {
			t.Errorf("a search still finds %q", hits[0].Text)
		}
		b := start(t, loopback(t, "n2"))
		b.join(a.invite(chat.InviteOptions{}))
		b.until("it has the texts", func() bool { return len(b.history()) == 2 })
		if forgotten(b) > 0 {
			t.Errorf("the newcomer has %q", b.list())
		}
		a.untilFinal(b.say("and goes on").ID)
	})
}
