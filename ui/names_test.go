package ui

import (
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

func TestRenamedPersonHasNewNameInOldMessagesAndSearch(t *testing.T) {
	n := fakenode.New()
	fakenode.Populate(n)
	n.People = fakenode.ThreeMembers()
	n.People[1].People = []chat.Person{{ID: "id-Bob", Name: "Robert"}}
	old := fakenode.Message(0, "Bob")
	answer := fakenode.Message(1, "Carol")
	answer.ReplyTo = old.ID
	n.Messages["a"] = []chat.Message{old, answer}
	s := newStage(t, n)
	s.Until("the messages", func() bool { return len(s.win.shown.Messages) == 2 })
	names := []string{s.win.shown.Message(old.ID).Sender}
	for _, r := range s.win.shown.Rows {
		if r.Kind == rowview.RowMessage {
			names = append(names, r.Name, r.Quote.Name)
		}
	}
	if want := []string{"Robert", "Robert", "", "Carol", "Robert"}; !slices.Equal(names, want) {
		t.Errorf("the names are %q, want %q", names, want)
	}
	s.win.room.Search.InRoom.Entry.SetText("words")
	s.Until("the new name in the search", func() bool {
		hits := s.win.room.Search.InRoom.Items
		return len(hits) == 2 && hits[1].Title == "Robert"
	})
}

func TestAdminMessagesAreTaggedUnderClassRule(t *testing.T) {
	n := fakenode.New()
	fakenode.Populate(n)
	n.People = fakenode.ThreeMembers()
	n.People[1].Admin, n.People[1].People = 2, []chat.Person{{ID: "id-Bob", Name: "Bob", Owner: true}, {ID: "id-Carol", Name: "Carol"}}
	n.Messages["a"] = []chat.Message{fakenode.Message(0, "Bob"), fakenode.Message(1, "Carol")}
	s := newStage(t, n)
	marks := func() (tags []string) {
		for _, r := range s.win.shown.Rows {
			if r.Kind == rowview.RowMessage {
				tags = append(tags, r.Tag)
			}
		}
		return tags
	}
	s.Until("the messages", func() bool { return slices.Equal(marks(), []string{"", ""}) })
	s.change(n, func(r *chat.Room) { r.Rules = []chat.Rule{chat.RuleClass} })
	s.Until("the mark", func() bool { return slices.Equal(marks(), []string{phrase.Admin, ""}) })
}

func TestPeopleOfOneNameCanBeToldApartEverywhere(t *testing.T) {
	const tagged = "Clara (4b41 61c9)"
	one := fakenode.Message(0, "Clara")
	other := fakenode.Message(1, "Clara")
	other.Tag, other.SenderID = "4b41 61c9", "4b4161c9"
	one.Text, other.Text = "xyz", "xyz"

	n := fakenode.New()
	fakenode.Populate(n)
	n.Messages["a"] = []chat.Message{one, other}
	s := newStage(t, n)
	s.Until("the messages", func() bool { return len(s.win.shown.Messages) == 2 })
	titles := func(p *kit.Picker) (titles []string) {
		for _, i := range p.Items {
			titles = append(titles, strings.TrimSuffix(i.Title, ", "))
		}
		return titles
	}
	for _, p := range []*kit.Picker{s.win.room.Search.InRoom.Picker, s.win.rooms.Search} {
		p.Entry.SetText("xyz")
		s.Until("both", func() bool { return slices.Equal(titles(p), []string{tagged, "Clara"}) })
	}
}
