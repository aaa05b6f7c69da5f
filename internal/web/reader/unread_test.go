package reader

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/internal/view/present"
)

// Messages come in bursts, become final later, and are read now and then.
func TestUnreadCountMatchesMessagesAfterReadMark(t *testing.T) {
	for seed := range uint64(10) {
		dice, me := rand.New(rand.NewPCG(seed, 0)), chat.Person{ID: "me", Name: "Kim"}
		u, mark := unread{of: me, people: slices.Values([]string{"Kim Lee"})}, Mark{}
		var all []chat.Message
		final, read := 0, 0
		for step := range 60 {
			for range []int{0, 1, 2, 150, 700}[min(dice.IntN(4)+dice.IntN(12)/11, 4)] {
				all = append(all, chat.Message{
					ID: fmt.Sprint("a/", len(all)+1), Kind: chat.KindText, SenderID: []string{"me", "other", "other"}[dice.IntN(3)],
					Text: []string{"for Kim", "for Kim Lee"}[min(dice.IntN(100), 1)], Position: fmt.Sprintf("%s%016x", chat.BeforeTentative, len(all)),
				})
			}
			for ; final < len(all)-dice.IntN(4); final++ {
				all[final].State, all[final].Position = chat.Final, present.FinalPosition(uint64(final+1))
			}
			if read < len(all) && dice.IntN(5) == 0 {
				read = min(len(all), read+1+dice.IntN(900))
				mark = mark.after(&chat.Page{Messages: all}, read-1)
			}
			from := max(0, len(all)-newestMessages)
			count, first, mention := u.count(mark, &chat.Page{Messages: all[from:], Older: from > 0}, func(q chat.PageQuery) []chat.Message {
				after := slices.DeleteFunc(slices.Clone(all), func(m chat.Message) bool { return m.Position <= q.After })
				return after[:min(len(after), q.Limit)]
			})
			want := slices.DeleteFunc(slices.Clone(all[read:]), func(m chat.Message) bool { return m.SenderID == "me" })
			var meant []string
			for i := range want {
				if want[i].Text == "for Kim" {
					meant = append(meant, want[i].ID)
				}
			}
			meant = meant[max(len(meant)-maxMentions, 0):]
			if count != min(len(want), chat.MaxUnread) || len(want) > 0 && first != want[0].ID || count < chat.MaxUnread && !slices.Equal(mention, meant) {
				t.Fatalf("seed %d, step %d: %d unread from %q, mention %q; want %d after %d, %q", seed, step, count, first, mention, len(want), read, meant)
			}
		}
	}
}

func TestAMessageThatBecomesFinalBetweenTwoQueriesCountsOnce(t *testing.T) {
	var all []chat.Message
	for i := range uint64(3) {
		all = append(all, chat.Message{ID: fmt.Sprint(i), Kind: chat.KindText, SenderID: "other", State: chat.Final, Position: present.FinalPosition(i + 1)})
	}
	newest := chat.Page{Messages: slices.Clone(all[1:]), Older: true}
	newest.Messages[1].State, newest.Messages[1].Position = chat.Tentative, chat.BeforeTentative+"1"
	u := unread{of: chat.Person{ID: "me"}}
	if n, _, _ := u.count(Mark{}, &newest, func(chat.PageQuery) []chat.Message { return all }); n != len(all) {
		t.Errorf("%d of %d messages are unread", n, len(all))
	}
}

// finalMessages gives messages their IDs and final positions. Those without a kind become texts of somebody else.
func finalMessages(all ...chat.Message) []chat.Message {
	for i := range all {
		m := &all[i]
		m.ID, m.State, m.Index, m.Arrival, m.Position = fmt.Sprint(i), chat.Final, uint64(i+1), uint64(i+1), present.FinalPosition(uint64(i+1))
		if m.Kind == "" {
			m.Kind, m.SenderID = chat.KindText, "other"
		}
	}
	return all
}

func TestAnUnreadMentionStaysWithThePersonWhoWasRenamed(t *testing.T) {
	newest := chat.Page{Messages: finalMessages(
		chat.Message{Text: "@Ana is the hall booked?"},
		chat.Message{Text: "@Ana Maria?"},
		chat.Message{Kind: chat.KindRenamed, SenderID: "ana", Change: chat.Change{Old: "Ana"}},
		chat.Message{Kind: chat.KindRenamed, SenderID: "maria", Change: chat.Change{Old: "Ana Maria"}},
		chat.Message{Text: "@Ana again"},
	)}
	for who, want := range map[chat.Person][]string{{ID: "ana", Name: "Aninha"}: {"0"}, {ID: "maria", Name: "Ana"}: {"1", "4"}} {
		u := unread{of: who, people: slices.Values([]string{"Aninha", "Ana"})}
		if n, _, got := u.count(Mark{}, &newest, nil); n != 3 || !slices.Equal(got, want) {
			t.Errorf("%s has %d unread messages with the mentions %q, want %q", who.Name, n, got, want)
		}
	}
}

func TestAnEditAddsAndRemovesAnUnreadMention(t *testing.T) {
	all := finalMessages(chat.Message{Text: "old"}, chat.Message{Text: "@Kim"}, chat.Message{Text: "new"})
	newest, read := chat.Page{Messages: all[1:], Older: true}, func(chat.PageQuery) []chat.Message { return all }
	u := unread{of: chat.Person{ID: "me", Name: "Kim"}, people: slices.Values([]string{"Kim"})}
	u.count(Mark{}, &newest, read)
	for i, text := range []string{"old, @Kim", "nobody", "new, @Kim"} {
		all[i].Text, all[i].Edited = text, true
	}
	u.revise(1, &newest, func(uint32) (map[string]*chat.Message, error) { return map[string]*chat.Message{"0": &all[0]}, nil })
	if n, _, got := u.count(Mark{}, &newest, read); n != 3 || !slices.Equal(got, []string{"0", "2"}) {
		t.Errorf("%d messages are unread, with the mentions %q", n, got)
	}
}
