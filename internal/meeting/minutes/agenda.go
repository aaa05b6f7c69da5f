package minutes

import (
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// agenda lays out the agenda items with their speakers and cards. Its maps are keyed by the index of the item, or by -1
// for what belongs to no item.
type agenda struct {
	layout
	cards      map[int][]block // in the order of their opening, so an amendment precedes its motion
	turns      map[int][]chat.CardItem
	turnsLabel string
}

// agendaOf assigns the cards and the speakers' turns to the agenda items.
func agendaOf(l layout) *agenda {
	a := &agenda{layout: l, cards: map[int][]block{}, turns: map[int][]chat.CardItem{}}
	for _, s := range l.messages {
		if s.board == nil || isUnofficialVote(&l.Cards[s.card]) {
			continue
		}
		c := l.Cards[s.card]
		if _, hasTurns := card.Types[c.Type].Moves[chat.DoNext]; hasTurns && !c.Unofficial {
			c = a.takeTurns(&c)
			if len(c.Items) == 0 {
				continue
			}
		}
		i := l.itemOf(&c)
		a.cards[i] = append(a.cards[i], cardRecord{l, s, &c}.blocks()...)
	}
	return a
}

// takeTurns assigns the turns on a list of speakers to the items during which they were taken. It returns the list with
// the remaining turns.
func (a *agenda) takeTurns(speakers *chat.Card) chat.Card {
	rest := *speakers
	rest.Items = nil
	a.turnsLabel, _ = card.Types[rest.Type].Record(&rest, a.words.language, a.names.list)
	for _, turn := range speakers.Items {
		if i := a.itemAt(turn.Time); i >= 0 && (turn.Done || turn.Now) {
			a.turns[i] = append(a.turns[i], turn)
		} else {
			rest.Items = append(rest.Items, turn)
		}
	}
	if !a.servedOneItem(speakers) { // the remainder of a list for many items belongs to none
		rest.Topic = ""
	}
	return rest
}

// items returns the blocks of all agenda items.
func (a *agenda) items() (list []block) {
	x := a.meetingWords
	opened, _ := a.Held()
	for i, item := range a.Opening.Terms.Agenda {
		heading := block{shape: section, text: item.Topic}
		if item.BeganMS > 0 {
			heading.note = x.clockAfter(opened, a.local(item.BeganMS))
		} else if len(a.cards[i]) == 0 && item.Note == "" {
			heading.note = x.notReached
		}
		list = append(list, heading)
		if item.Note != "" {
			list = append(list, block{shape: account, text: item.Note})
		}
		if names := a.namesOfTurns(i); len(names) > 0 {
			list = append(list, block{shape: group, label: a.turnsLabel, text: joined(names)})
		}
		list = append(list, a.cards[i]...)
	}
	return list
}

// namesOfTurns returns the names of those who spoke during an item, in the order of their turns.
func (a *agenda) namesOfTurns(item int) (names []string) {
	turns := a.turns[item]
	slices.SortStableFunc(turns, func(p, q chat.CardItem) int { return p.Time.Compare(q.Time) })
	for _, turn := range turns {
		names = append(names, a.names.list(turn.By))
	}
	return names
}

// servedOneItem reports, from version 4 on, whether all who spoke from a list did so during the item at which it was opened.
func (a *agenda) servedOneItem(list *chat.Card) bool {
	spokeElsewhere := func(turn chat.CardItem) bool {
		return (turn.Done || turn.Now) && a.itemAt(turn.Time) != a.itemOf(list)
	}
	return a.version() >= 4 && !slices.ContainsFunc(list.Items, spokeElsewhere)
}

// itemAt returns the index of the agenda item that began last at or before a time, or -1.
func (l layout) itemAt(at time.Time) int {
	found, latest := -1, int64(1)
	for i, item := range l.Opening.Terms.Agenda {
		if item.BeganMS >= latest && item.BeganMS <= at.UnixMilli() {
			found, latest = i, item.BeganMS
		}
	}
	return found
}

// itemOf returns the index of a card's agenda item, or -1. The item may have been renumbered or reworded since the card
// was opened. In the latter case, the time of the opening decides.
func (l layout) itemOf(c *chat.Card) int {
	if c.Topic == "" {
		return -1
	}
	exact := func(topic string) string { return topic }
	withoutNumber := func(topic string) string { return strings.TrimLeft(topic, "0123456789") }
	for _, key := range []func(string) string{exact, withoutNumber} {
		matches := func(item card.AgendaItem) bool { return key(item.Topic) == key(c.Topic) }
		if i := slices.IndexFunc(l.Opening.Terms.Agenda, matches); i >= 0 {
			return i
		}
	}
	return l.itemAt(c.Time)
}
