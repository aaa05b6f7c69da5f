package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
)

func TestMessagesAreFoundByPersonTimeAndContent(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		send := func(d chat.Draft) string {
			d.Room = lobby
			return must(a.Send(t.Context(), d))(t).ID
		}
		finds := func(q chat.SearchQuery, want ...string) {
			t.Helper()
			var got []string
			for q.Limit = 1; ; { // page by page
				page := must(a.Search(t.Context(), q))(t)
				if len(page) == 0 {
					break
				}
				got, q.Before = append(got, page[0].ID), page[0].Arrival
			}
			if !slices.Equal(got, want) {
				t.Errorf("%+v finds %q, want %q", q, got, want)
			}
		}
		yesterday := time.Now().AddDate(0, 0, -1)
		old := send(chat.Draft{Username: "José Maria", Text: "old soup", Written: yesterday.Add(-time.Hour)})
		linked := send(chat.Draft{Username: "Jo", Text: "soup at example.org"})
		plan := a.sends("garden_plan.pdf", []byte("%PDF-"), "look").ID
		finds(chat.SearchQuery{Text: "plan look"}, plan)
		picture := a.sends("cat.bmp", []byte("BM and dots"), "").ID
		finds(chat.SearchQuery{Text: "cat"}, picture)
		finds(chat.SearchQuery{})
		finds(chat.SearchQuery{From: "jo"}, linked)
		finds(chat.SearchQuery{From: "jose", Text: "soup", Room: lobby}, old)
		finds(chat.SearchQuery{Until: yesterday}, old)
		finds(chat.SearchQuery{Since: yesterday, Text: "soup"}, linked)
		finds(chat.SearchQuery{Has: chat.HasFile, Room: lobby}, picture, plan)
		finds(chat.SearchQuery{Has: chat.HasPicture}, picture)
		finds(chat.SearchQuery{Has: chat.HasLink}, linked)
		_, err := a.Search(t.Context(), chat.SearchQuery{From: "Zoe"})
		wantCode(t, err, chat.CodeNotFound)

		send(chat.Draft{Username: "José Maria", Kind: chat.KindEdited, ReplyTo: old, Text: "soup: https://example.org/stew"})
		send(chat.Draft{Username: "Jo", Kind: chat.KindEdited, ReplyTo: linked, Text: "soup"})
		send(chat.Draft{Kind: chat.KindEdited, ReplyTo: plan, Text: "stew"})
		finds(chat.SearchQuery{Has: chat.HasLink, Until: yesterday}, old)
		finds(chat.SearchQuery{Has: chat.HasLink, Since: yesterday})
		finds(chat.SearchQuery{Text: "soup"}, linked, old)
		finds(chat.SearchQuery{Text: "stew", Has: chat.HasDocument}, plan)
		finds(chat.SearchQuery{Text: "garden"}, plan)

		send(chat.Draft{Kind: chat.KindDeleted, ReplyTo: picture})
		finds(chat.SearchQuery{Text: "cat"})
		finds(chat.SearchQuery{Has: chat.HasFile}, plan)
	})
}

func TestMentionedFlagLastsUntilMessageIsReadOrDeleted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		const name = "Ana"
		if err := a.SetUsername(t.Context(), name); err != nil {
			t.Fatal(err)
		}
		bob := func(d chat.Draft, want bool) string {
			t.Helper()
			d.Room, d.Username, d.UntilFinal = lobby, "Robert", true
			id := must(a.Send(t.Context(), d))(t).ID
			if got := a.state(lobby).Mentioned; got != want {
				t.Errorf("after %+v, Mentioned is %t", d, got)
			}
			return id
		}
		bob(chat.Draft{Text: "hello"}, false)
		must(a.Send(t.Context(), chat.Draft{Room: lobby, Username: name + " Lima", Text: "hello", UntilFinal: true}))(t)
		bob(chat.Draft{Text: "@" + name + " Lima, look"}, false)
		own := a.say("I am " + name).ID
		id := bob(chat.Draft{Text: "@" + name + ", look"}, true)
		bob(chat.Draft{Kind: chat.KindDeleted, ReplyTo: id}, false)
		id = bob(chat.Draft{Text: "welcome", ReplyTo: own}, true)
		bob(chat.Draft{Text: "more"}, true)
		if err := a.MarkRead(t.Context(), lobby, a.untilShown(id).Position); err != nil {
			t.Fatal(err)
		}
		bob(chat.Draft{Text: "and more"}, false)
	})
}
