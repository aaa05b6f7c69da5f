package card

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
)

// anyAgendaMove returns a move, often an invalid one, by the chair or one of a number of members.
func anyAgendaMove(r *rand.Rand, points []chat.CardItem, members int) (by int, m Move) {
	actions := []chat.Action{chat.DoAdd, chat.DoAdd, chat.DoRevise, chat.DoNote, chat.DoAdmit, chat.DoAdmit, chat.DoDrop, chat.DoRaise, chat.DoBegin}
	m = Move{Do: actions[r.IntN(len(actions))], Text: fmt.Sprint("T", r.IntN(99)), Details: Details{ID: fmt.Sprint("p", r.IntN(999))}}
	if r.IntN(2) == 0 {
		m.Do = chat.DoPropose
	}
	if m.Do == chat.DoPropose || r.IntN(4) == 0 {
		by = 1 + r.IntN(members)
	}
	if len(points) > 0 && r.IntN(10) > 0 {
		m.Item = points[r.IntN(len(points))].ID
	}
	switch r.IntN(12) {
	case 0, 1, 2:
		m.Details.Seats = r.IntN(4) - 1
	case 3:
		m.Details.Mover, m.Details.Seconder = "Ana", "Bo"
	case 4:
		m.Text = strings.Repeat("x", chat.MaxNoteText+1)
	case 5:
		m.Details.Seats = 1
		for i := range chat.MaxCandidates {
			m.Text += fmt.Sprint("\nC", i)
		}
	}
	return by, Decode(m.Encode())
}

// faultOf returns the first limit or rule of nesting that the points of an agenda break, or "".
func faultOf(points []chat.CardItem) string {
	parents := map[chat.PointType]chat.PointType{
		chat.PointMotion: chat.PointItem, chat.PointElection: chat.PointItem, chat.PointAmendment: chat.PointMotion, chat.PointNomination: chat.PointElection,
	}
	seen, proposals, waiting := map[string]chat.CardItem{}, map[string]int{}, 0
	for _, p := range points {
		if p.Proposed {
			proposals[p.By.ID]++
			waiting++
		}
		switch parent, isElection := seen[p.Parent], p.Point == chat.PointElection; {
		case seen[p.ID].ID != "" || parent.Point != parents[p.Point] || parent.Proposed || p.Point == chat.PointNomination && !p.Proposed:
			return fmt.Sprintf("%+v below %+v", p, parent)
		case waiting > chat.MaxProposals || proposals[p.By.ID] > chat.MaxOwnProposals:
			return "too many proposals"
		case len(seen)-waiting >= chat.MaxAgendaItems:
			return "too many points"
		case len(p.Note) > chat.MaxNoteText, p.Note != "" && p.Parent != "", isElection != (p.Seats > 0), isElection && strings.Count(p.Text, "\n") > chat.MaxCandidates:
			return fmt.Sprintf("the fields %+v", p)
		}
		seen[p.ID] = p
	}
	return ""
}

func admitted(points []chat.CardItem) []chat.CardItem {
	return slices.DeleteFunc(slices.Clone(points), func(p chat.CardItem) bool { return p.Proposed })
}

// The referee of an agenda is a board that sees only the final moves.
func TestAnAgendaEqualsItsReplayAndKeepsItsLimitsWhateverWasSeenTentatively(t *testing.T) {
	for seed := range uint64(12) {
		r, items, members := rand.New(rand.NewPCG(seed, 47)), 2, 2
		if seed == 11 { // this seed reaches the limits of the whole agenda
			items, members = chat.MaxAgendaItems-chat.MaxProposals-20, 40
		}
		terms := Terms{Items: slices.Repeat([]string{"Item"}, items)}
		b, replay := board(t, chat.CardAgenda, terms), board(t, chat.CardAgenda, terms)
		before := b.shownTo(1).Items
		for index := range uint64(400) {
			for range r.IntN(3) {
				_ = b.by(anyAgendaMove(r, before, members))
			}
			b.Rewind()
			by, m := anyAgendaMove(r, before, members)
			played := Played{Move: m, By: person(by), Index: index + 2}
			refused := b.Play(played) != nil
			_ = replay.Play(played)
			after := b.shownTo(1).Items
			fault := faultOf(after)
			switch {
			case !reflect.DeepEqual(after, replay.shownTo(1).Items):
				fault = "other points"
			case refused && !reflect.DeepEqual(after, before):
				fault = "an effect of a refused move"
			case by != 0 && !reflect.DeepEqual(admitted(after), admitted(before)):
				fault = "a member's change to the admitted points"
			}
			if before = after; fault != "" {
				t.Fatalf("seed %d: P%d plays %s, and the referee finds %s", seed, by, m.Encode(), fault)
			}
		}
	}
}
