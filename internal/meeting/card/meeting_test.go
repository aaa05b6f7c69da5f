package card

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

// entry returns the roll's entry of person i, who has a device.
func entry(i int, votes chat.Weight) Entry {
	return Entry{Name: person(i).Name, Weight: votes * chat.OneVote, Key: Key(person(i).Key)}
}

func board(t testing.TB, of chat.CardType, terms Terms) *Board {
	t.Helper()
	return opened(t, Opening{Type: of, Terms: terms})
}

// must plays a move of person i, as it is stored.
func (b *Board) must(t testing.TB, i int, m Move) {
	t.Helper()
	if err := b.Play(Played{Move: Decode(m.Encode()), By: person(i), Time: time.Unix(1, 0)}); err != nil {
		t.Fatalf("%s by P%d: %v", m.Encode(), i, err)
	}
}

func (b *Board) refuses(t testing.TB, i int, m Move) {
	t.Helper()
	before := b.shownTo(1)
	if b.by(i, Decode(m.Encode())) == nil || !reflect.DeepEqual(b.shownTo(1), before) {
		t.Errorf("%s by P%d has an effect", m.Encode(), i)
	}
}

func TestAQuorumIsTheLeastWeightThatSatisfiesItsRule(t *testing.T) {
	for rule, want := range map[string]string{"": "0", "7": "7", ">7": "8", "50%": "6", ">50%": "7", "2/3": "8", ">2/3": "9", "1/5": "3", "100%": "12", "6.5": "7"} {
		if got, err := ParseQuorum(rule, 12*chat.OneVote, true); err != nil || got.String() != want {
			t.Errorf("%q of 12 is %s, want %s: %v", rule, got, want, err)
		}
	}
	if got, _ := ParseQuorum(">50%", 100*chat.OneVote, false); got.String() != "50.000001" {
		t.Errorf("more than half of 100 in shares is %s", got)
	}
	for _, rule := range []string{"half", "-1", "3/2", "1/0", ">100%", "101%", "%", "1e3", " 7"} {
		if _, err := ParseQuorum(rule, 12*chat.OneVote, true); err == nil {
			t.Errorf("%q is accepted", rule)
		}
	}
}

func TestRollAttendanceIncludesProxiesAndInvalidEntriesAreRefused(t *testing.T) {
	enrol := func(entries ...Entry) Move { return Move{Do: chat.DoEnrol, Details: Details{Roll: entries}} }
	holder, absent := entry(1, 2), Entry{Name: "Absent", Weight: 3 * chat.OneVote, Proxy: "P1"}
	b := board(t, chat.CardRoll, Terms{Roll: []Entry{holder, entry(2, 1), absent}, Quorum: ">50%"})
	holder.Present = true
	b.refuses(t, 1, enrol(holder))
	b.must(t, 0, enrol(holder))
	if r := b.shownTo(1).Roll; r.Attending != 5*chat.OneVote || r.Total != 6*chat.OneVote || r.Quorum != 4*chat.OneVote || !r.Weighted {
		t.Errorf("the roll is %+v", r)
	}
	for _, e := range []Entry{
		{Name: "Twin", Weight: 1, Key: holder.Key}, {Name: "Chain", Weight: 1, Proxy: "Absent"}, {Name: "Self", Weight: 1, Proxy: "Self"},
		{Name: "Lost", Weight: 1, Proxy: "Nobody"}, {Name: "Weightless"}, {Name: "Two\nlines", Weight: 1}, {Name: "Heavy", Weight: chat.MaxWeight + 1},
	} {
		b.refuses(t, 0, enrol(e))
	}
	b.refuses(t, 0, enrol(Entry{Name: "New", Weight: 1}, Entry{Name: "New", Weight: 1}))
	b.must(t, 0, Move{Do: chat.DoStrike, Item: "P1"})
	if r := b.shownTo(1).Roll; len(r.Entries) != 2 || r.Entries[1].Proxy != "" || r.Attending != 0 || !b.shownTo(1).Barred {
		t.Errorf("without the holder, the roll is %+v", r)
	}
}

func TestAnAgendaKeepsMotionsUnderTheirItemsAndAmendmentsUnderTheirMotions(t *testing.T) {
	add := func(id, parent string) Move {
		return Move{Do: chat.DoAdd, Item: parent, Text: id, Details: Details{ID: id}}
	}
	b := board(t, chat.CardAgenda, Terms{Items: []string{"first", "second"}})
	reads := func(want string) {
		t.Helper()
		if got := strings.ReplaceAll(b.list(), "0", ""); got != want {
			t.Errorf("the agenda is %q, want %q", got, want)
		}
	}
	for _, m := range []Move{add("roof", "1"), add("third", ""), add("tiles", "roof"), add("fees", "1"), {Do: chat.DoRaise, Item: "fees"}, {Do: chat.DoBegin}} {
		b.refuses(t, 1, m)
		b.must(t, 0, m)
	}
	reads("first! fees roof tiles second third")
	for _, m := range []Move{add("roof", "2"), add("deeper", "tiles"), add("x", "none"), {Do: chat.DoBegin, Item: "roof"}, {Do: chat.DoRevise, Item: "roof", Text: "\nno title"}} {
		b.refuses(t, 0, m)
	}
	for _, m := range []Move{{Do: chat.DoRaise, Item: "third"}, {Do: chat.DoBegin}, {Do: chat.DoDrop, Item: "roof"}, {Do: chat.DoRevise, Item: "fees", Text: "dues"}} {
		b.must(t, 0, m)
	}
	reads("first. dues third! second")
	b.must(t, 0, Move{Do: chat.DoBegin})
	b.refuses(t, 0, Move{Do: chat.DoBegin})
}

func TestAnElectionNamesWhoIsElectedAndWhoTies(t *testing.T) {
	for _, c := range []struct {
		votes         []chat.Weight
		seats         int
		elected, tied []int
	}{
		{[]chat.Weight{3, 2, 2}, 2, []int{1}, []int{2, 3}},
		{[]chat.Weight{2, 2, 1}, 2, []int{1, 2}, nil},
		{[]chat.Weight{1, 1, 1}, 2, nil, []int{1, 2, 3}},
		{[]chat.Weight{0, 4, 0}, 2, []int{2}, nil},
		{[]chat.Weight{5, 1, 1}, 1, []int{1}, nil},
	} {
		if elected, tied := elect(c.votes, c.seats); !slices.Equal(elected, c.elected) || !slices.Equal(tied, c.tied) {
			t.Errorf("%v for %d seats elects %v and ties %v", c.votes, c.seats, elected, tied)
		}
	}
	b := board(t, chat.CardElection, Terms{Items: []string{"Ana", "Bo", "Cy"}, Seats: 2, Roll: []Entry{entry(1, 1), entry(2, 1), entry(3, 1)}})
	b.refuses(t, 1, vote(1, 1, 2, 3))
	b.refuses(t, 1, vote(1, 4))
	b.must(t, 1, vote(1, 1, 2))
	b.must(t, 2, vote(1, 1, 3))
	b.must(t, 3, Move{Do: chat.DoVote, Details: Details{Abstain: true}})
	b.must(t, 0, Move{Do: chat.DoClose})
	c := b.shownTo(3)
	if want := "🗳️ Result\nAna: 2\nBo: 1\nCy: 1\nAbstain: 1\nElected: Ana\nTie for the last seat: Bo, Cy"; Result(&c) != want || !c.Tally.Ballots[0].Abstained {
		t.Errorf("the result is %q, and the ballot %+v", Result(&c), c.Tally.Ballots)
	}
}

func TestPaperTallyInconsistentWithRollIsRefused(t *testing.T) {
	tally := func(cast chat.Weight, totals ...chat.Weight) Move {
		for i := range totals {
			totals[i] *= chat.OneVote
		}
		return Move{Do: chat.DoTally, Details: Details{Totals: totals, Cast: cast * chat.OneVote}}
	}
	b := board(t, chat.CardElection, Terms{Items: []string{"a", "b", "c"}, Seats: 2, Roll: []Entry{entry(1, 5)}, Tellers: []Voter{person(1)}})
	for _, m := range []Move{tally(0, 1, 1, 1, 0), tally(6, 1, 1, 1, 0), tally(5, 4, 4, 3, 0), tally(3, 3, 0, 0, 1), tally(5, 1, 1, 1), vote(1, 1), {Do: chat.DoClose}} {
		b.refuses(t, 0, m)
	}
	b.must(t, 0, tally(5, 4, 3, 1, 1))
}

func TestPlainPollIgnoresMalformedMeetingFields(t *testing.T) {
	b := New("id", person(0).Key)
	if err := b.by(0, Decode(`{"do":"open","card":{"type":"poll","title":"T","options":["a","b"],"terms":{"seats":"x"}},"details":7}`)); err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{`{"do":"vote","n":5,"choices":[1],"details":{"for":3}}`, `{"do":"vote","n":4,"choices":[2],"details":{"for":"P2"}}`, `{"do":"close","details":{"void":true}}`} {
		_ = b.by(min(1, strings.Count(text, "vote")), Decode(text))
	}
	if c := b.shownTo(1); b.list() != "a1 b0" || !c.Closed || c.Verdict != "" {
		t.Errorf("the poll is %+v", c)
	}
	m := board(t, chat.CardMotion, Terms{Majority: chat.MajoritySimple, Roll: []Entry{entry(1, 1)}})
	if m.by(1, Decode(`{"do":"vote","choices":[1],"details":{"for":3}}`)) == nil {
		t.Error("a malformed proxy vote counts as the holder's own")
	}
}

func TestAFullRollFitsIntoTheOpeningOfAnElection(t *testing.T) {
	o := Opening{Type: chat.CardElection, Title: "Board", Terms: Terms{Items: []string{"a", "b"}, Seats: 1}}
	for i := range chat.MaxRoll {
		e := entry(i, 1)
		e.Name, e.Present = e.Name+strings.Repeat("n", 24), true
		o.Terms.Roll = append(o.Terms.Roll, e)
	}
	m, err := o.Move()
	if err != nil || !strings.HasPrefix(m.Encode(), OpeningPrefix(chat.CardElection)) {
		t.Errorf("%d bytes: %v", len(m.Encode()), err)
	}
}

func TestTheMessageOfAMotionListsTheAmendmentsThatItsWordingLacks(t *testing.T) {
	o := OpeningOf(&chat.CardSpec{Type: chat.CardMotion, Title: "Pump", Text: "Spend 500."})
	o.Terms.Amended = []string{"Cheaper: Spend 300."}
	if got := o.Message(); !strings.Contains(got, "Spend 500.\nWith the carried amendments: Cheaper: Spend 300.\n1. For") {
		t.Errorf("the message is %q", got)
	}
	o.Terms.Original, o.Terms.Text = o.Terms.Text, "Spend 300."
	if got := o.Message(); got != o.Text() {
		t.Errorf("after rewording, the message is %q", got)
	}
}
