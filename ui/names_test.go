package ui

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
)

func TestWhoHasAnotherNameHasItAboveOldMessagesToo(t *testing.T) {
	n := newFakeNode()
	furnish(n)
	n.members = threeMembers()
	n.members[1].People = []chat.Person{{ID: "id-Bob", Name: "Robert"}}
	old := message(0, "Bob")
	answer := message(1, "Carol")
	answer.ReplyTo = old.ID
	n.messages["a"] = []chat.Message{old, answer}
	s := newStage(t, n)
	s.until("the messages", func() bool { return len(s.win.shown.messages) == 2 })
	names := []string{s.win.shown.message(old.ID).Sender}
	for _, r := range s.win.shown.rows {
		if r.kind == rowMessage {
			names = append(names, r.name, r.quote.name)
		}
	}
	if want := []string{"Robert", "Robert", "", "Carol", "Robert"}; !slices.Equal(names, want) {
		t.Errorf("the names are %q, want %q", names, want)
	}
	s.win.onFound = func(hits []chat.Message) {
		if hits[0].Sender != "Robert" {
			t.Errorf("the search finds %q", hits[0].Sender)
		}
	}
	s.win.found(s.win.query, []chat.Message{old}, nil)
}

func TestAProgramHereIsNotTakenForOneself(t *testing.T) {
	ms := messages(2)
	for i := range ms {
		ms[i].Sender, ms[i].SenderID, ms[i].Mine = "Weather", "id-Weather", true
	}
	ms[0].Bot = true
	var got []string
	for _, r := range rowsOf(ms) {
		if r.kind == rowMessage {
			got = append(got, fmt.Sprintf("%s %s mine=%t first=%t", r.name, r.tag, r.mine, r.first))
		}
	}
	if want := []string{"Weather bot mine=false first=true", "Weather  mine=true first=true"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestInAClassTheMessagesOfAdminsHaveAMark(t *testing.T) {
	n := newFakeNode()
	furnish(n)
	n.members = threeMembers()
	n.members[1].Admin, n.members[1].People = 2, []chat.Person{{ID: "id-Bob", Name: "Bob", Owner: true}, {ID: "id-Carol", Name: "Carol"}}
	n.messages["a"] = []chat.Message{message(0, "Bob"), message(1, "Carol")}
	s := newStage(t, n)
	marks := func() (tags []string) {
		for _, r := range s.win.shown.rows {
			if r.kind == rowMessage {
				tags = append(tags, r.tag)
			}
		}
		return tags
	}
	s.until("the messages", func() bool { return slices.Equal(marks(), []string{"", ""}) })
	s.change(n, func(r *chat.Room) { r.Rules = []chat.Rule{chat.RuleClass} })
	s.until("the mark", func() bool { return slices.Equal(marks(), []string{textAdmin, ""}) })
}

func TestATakenNameStaysWhereItWasUsed(t *testing.T) {
	now := nameBook{"1": {Name: "Mallory"}}.of([]chat.Message{{Sender: "Ana", SenderID: "1", Namesake: chat.NamesakeKnown}, {Sender: "Mal", SenderID: "1", Kind: chat.KindText}})
	if now[0].Sender != "Ana" || now[1].Sender != "Mallory" {
		t.Errorf("they are shown as by %s and by %s", now[0].Sender, now[1].Sender)
	}
}

func TestAPieceOfTheKeyStandsAfterTheNameThatItBelongsTo(t *testing.T) {
	ms := messages(4)
	for i := range ms {
		ms[i].Sender, ms[i].Tag = "Helga", "44c1 2d13"
	}
	ms[0].Kind, ms[0].Change = chat.KindRemoved, chat.Change{Who: "root", By: "Helga"}
	ms[1].Kind, ms[1].Change = chat.KindJoined, chat.Change{Who: "Helga"}
	ms[2].Kind, ms[2].Change = chat.KindRenamed, chat.Change{Who: "Helga", Old: "Eva", New: "Helga"}
	var got []string
	for _, r := range rowsOf(ms) {
		if r.kind == rowSystem {
			got = append(got, r.text)
		}
	}
	if want := []string{"Helga (44c1 2d13) removed root", "Helga (44c1 2d13) joined", "Eva is now called Helga (44c1 2d13)"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestPeopleOfOneNameCanBeToldApartEverywhere(t *testing.T) {
	const tagged = "Clara (4b41 61c9)"
	one := message(0, "Clara")
	other := message(1, "Clara")
	other.Tag = "4b41 61c9"
	clara := chat.Person{Name: "Clara", ID: "00ff", Tag: other.Tag}

	who, _ := preview(&other)
	info := chat.Info{Message: other, Readers: []chat.Person{{Name: "Clara", ID: "1"}, clara}}
	mine := message(2, "Ana")
	mine.Mine = true
	finalize(&mine, 1)
	read := (stretch{messages: []chat.Message{mine}, now: start, room: chat.Room{Readers: []chat.Reader{{Person: clara, UpTo: 1}}}}).rows()
	for what, c := range map[string][2]string{
		"the list of conversations": {who, tagged + ": "},
		"a notification":            {newsText(&other), tagged + ": " + other.Text},
		"the answer":                {quoteOf(other.ID, &other).name, tagged},
		"who is writing":            {typingText([]chat.Person{clara}), tagged + " is typing…"},
		"who read it":               {factNamed(infoFacts(&info, start), "Read by"), "Clara, " + tagged},
		"who wrote it":              {factNamed(infoFacts(&info, start), "From"), tagged},
		"the ticks":                 {read[len(read)-1].readers, tagged},
	} {
		if c[0] != c[1] {
			t.Errorf("%s: %q, want %q", what, c[0], c[1])
		}
	}

	n := newFakeNode()
	furnish(n)
	s := newStage(t, n)
	titles := func(p *picker) (titles []string) {
		for _, i := range p.items {
			titles = append(titles, i.title)
		}
		return titles
	}
	hits := []chat.Message{one, other}
	s.win.searchRoom("a")
	s.win.onFound(hits)
	if got := titles(s.win.finder); !slices.Equal(got, []string{"Clara", tagged}) {
		t.Errorf("the search in the room finds %q", got)
	}
	s.win.rooms.search.OnType("xyz")
	s.win.onFound(hits)
	if got := titles(s.win.rooms.search); len(got) != 2 || !strings.HasPrefix(got[1], tagged+", ") {
		t.Errorf("the search in all rooms finds %q", got)
	}
}
