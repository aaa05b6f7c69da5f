package node

import (
	"slices"
	"testing"

	"tertulia/chat"
)

func TestReplyCountMatchesReplySearchResults(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "ana", "bob")
		ana, bob, ctx := nodes[0], nodes[1], t.Context()
		question, other := ana.say("question").ID, ana.say("other").ID
		bob.say("hello")
		bob.untilRead("hello", isFinal)
		bob.untilRead("other", isFinal)
		bob.say("again")
		bob.untilRead("again", isFinal)
		reply := func(r *rig, to, text string) string {
			return must(r.Send(ctx, chat.Draft{Room: lobby, Text: text, ReplyTo: to}))(t).ID
		}
		lists := func(r *rig, want ...string) {
			t.Helper()
			r.until("the replies are counted and listed", func() bool {
				var texts []string
				for _, m := range must(r.Search(ctx, chat.SearchQuery{Room: lobby, ReplyTo: question}))(t) {
					texts = append(texts, m.Text)
				}
				return slices.Equal(texts, want) && r.untilShown(question).Replies == len(want)
			})
		}

		changes, from := bob.Changes(ctx), ""
		first := reply(bob, question, "first")
		for position := bob.untilShown(question).Position; from == "" || from > position; {
			c, ok := within(changes)
			if !ok {
				t.Fatal("readers are not told that the question has changed")
			}
			from = chat.FirstOf(from, c.Rooms[ana.state(lobby).ID])
		}
		second := reply(bob, question, "second")
		reply(bob, other, "elsewhere")
		bob.does(chat.KindReacted, question, "👍")
		bob.does(chat.KindEdited, first, "1st")
		lists(ana, "second", "1st")
		if hits := must(ana.Search(ctx, chat.SearchQuery{Room: lobby, ReplyTo: question + " " + other, Text: "second"}))(t); len(hits) != 1 {
			t.Errorf("%d replies have the word", len(hits))
		}
		bob.does(chat.KindDeleted, second, "")
		lists(ana, "1st")
		noError(t, bob.Hide(ctx, lobby, []string{first}))
		lists(bob)
		noError(t, ana.SetBlocked(ctx, lobby, ana.untilShown(first).SenderID, true))
		lists(ana)
		_, err := ana.Search(ctx, chat.SearchQuery{ReplyTo: question})
		wantCode(t, err, chat.CodeInvalid)
	})
}
