package cardview

import (
	"maps"
	"reflect"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// NameAwayVoters returns the views of the last Read, with the people whose phones are away added to each question
// before the close of a poll. A view that equals the one in previous keeps that pointer, so it is not drawn again.
func (s *Shelf) NameAwayVoters(members []chat.Member, previous map[string]*View, r Reader) map[string]*View {
	views := s.shown.ByID
	for i := range s.cards {
		c, v := &s.cards[i], views[s.cards[i].ID]
		if v == nil || c.Type != chat.CardPoll {
			continue
		}
		closing := slices.IndexFunc(v.Actions, func(a Action) bool { return a.Do == chat.DoClose })
		if closing < 0 {
			continue
		}
		away := slices.DeleteFunc(awayPhones(members), func(p chat.Person) bool { return !mayStillVote(c, p) })
		if len(away) == 0 {
			continue
		}
		named := new(*v)
		named.Actions = slices.Clone(v.Actions)
		named.Actions[closing].Sure = r.tr(phrase.MeetAway, locale.Args{"Names": r.names(away, len(away))}) + " " + v.Actions[closing].Sure
		if reflect.DeepEqual(named, previous[c.ID]) {
			named = previous[c.ID]
		}
		views = maps.Clone(views)
		views[c.ID] = named
	}
	return views
}

// awayPhones returns the people on phones who are known to be unreachable. A connected member of an earlier
// version does not report on its pages, so its people are left out.
func awayPhones(members []chat.Member) (away []chat.Person) {
	skip := map[string]bool{}
	for i := range members {
		for _, p := range members[i].People {
			if p.Here || p.Elsewhere || !p.Away && !members[i].Self && members[i].State == chat.PeerConnected {
				skip[p.ID] = true
			}
		}
	}
	for i := range members {
		for _, p := range members[i].People {
			if p.Phone && !skip[p.ID] {
				away, skip[p.ID] = append(away, p), true
			}
		}
	}
	return away
}

// mayStillVote is false if the card shows that a person has voted, or is not on the list of a decision.
func mayStillVote(c *chat.Card, p chat.Person) bool {
	same := func(other chat.Person) bool { return other.ID == p.ID }
	if c.Listed > 0 && len(c.Missing) == c.Listed-c.Voted {
		return slices.ContainsFunc(c.Missing, same)
	}
	return !slices.ContainsFunc(c.Items, func(option chat.CardItem) bool { return slices.ContainsFunc(option.People, same) })
}
