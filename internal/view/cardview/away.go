package cardview

import (
	"maps"
	"reflect"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roster"
)

// NameAwayVoters returns the views of the last Read, extending each poll's close confirmation with the names
// of the people who could still vote but whose devices are unreachable. A view that equals its counterpart in
// previous keeps that pointer, so it is not redrawn.
func (s *Cache) NameAwayVoters(members []chat.Member, previous map[string]*View, r Reader) map[string]*View {
	views := s.shown.ByID
	for i := range s.cards {
		c, v := &s.cards[i], views[s.cards[i].ID]
		if v == nil || !c.Type.IsVote() || c.IsEntered() {
			continue
		}
		closing := slices.IndexFunc(v.Actions, func(a Action) bool { return a.Do == chat.DoClose })
		if closing < 0 {
			continue
		}
		warning := AwayWarning(c, members, r)
		if warning == "" {
			continue
		}
		named := new(*v)
		named.Actions = slices.Clone(v.Actions)
		named.Actions[closing].Sure = warning + v.Actions[closing].Sure
		if reflect.DeepEqual(named, previous[c.ID]) {
			named = previous[c.ID]
		}
		views = maps.Clone(views)
		views[c.ID] = named
	}
	return views
}

// AwayWarning names the people who could still vote on c or change their vote, but whose devices are unreachable. If
// nobody is connected, the reader may also lack newcomers and changed votes. The warning ends with a space, or is empty.
func AwayWarning(c *chat.Card, members []chat.Member, r Reader) string {
	members = roster.Staying(members)
	away := awayPeople(members)
	isAlone := len(away) > 0 && !slices.ContainsFunc(members, hasCompany)
	away = slices.DeleteFunc(away, func(p chat.Person) bool {
		mayChangeVote := c.Type == chat.CardPoll && c.Listed == 0 && !p.Phone // a computer takes votes while it is alone
		return !mayChangeVote && !mayStillVote(c, p)
	})
	switch {
	case len(away) > 0:
		return r.tr(phrase.MeetAway, locale.Args{"Names": r.names(away, len(away))}) + " "
	case isAlone:
		return r.tr(phrase.MeetAlone) + " "
	}
	return ""
}

// hasCompany reports whether a member is another connected computer, or serves a phone that is present.
func hasCompany(m chat.Member) bool {
	isPresentPhone := func(p chat.Person) bool { return p.Phone && p.Here }
	return !m.Self && m.State == chat.PeerConnected || slices.ContainsFunc(m.People, isPresentPhone)
}

// awayPeople returns the people who are known to be unreachable. A connected member that runs an older
// version does not report the presence of its phone users, so those are omitted.
func awayPeople(members []chat.Member) (away []chat.Person) {
	skip := map[string]bool{}
	for i := range members {
		for _, p := range members[i].People {
			unreported := !p.Away && !members[i].Self && members[i].State == chat.PeerConnected
			isHere := p.Here || members[i].Self && !p.Phone
			if isHere || p.Elsewhere || unreported {
				skip[p.ID] = true
			}
		}
	}
	for i := range members {
		if m := &members[i]; isUnheardNewcomer(m) {
			away = append(away, chat.Person{ID: m.PeerID, Name: m.Title})
		}
		for _, p := range members[i].People {
			if !p.Bot && !skip[p.ID] {
				away, skip[p.ID] = append(away, p), true
			}
		}
	}
	return away
}

// isUnheardNewcomer reports whether m is an absent computer from which no line has arrived yet. Its user may have voted
// through another member.
func isUnheardNewcomer(m *chat.Member) bool {
	isAway := !m.Self && m.State != chat.PeerConnected
	return isAway && len(m.People) == 0 && m.LinkedTo == ""
}

// mayStillVote returns false if the card shows that p has already voted or is not an eligible voter of the
// decision.
func mayStillVote(c *chat.Card, p chat.Person) bool {
	same := func(other chat.Person) bool { return other.ID == p.ID }
	if c.Listed > 0 && len(c.Missing) == c.Listed-c.Voted {
		return slices.ContainsFunc(c.Missing, same)
	}
	return !slices.ContainsFunc(c.Items, func(option chat.CardItem) bool {
		return slices.ContainsFunc(option.People, same)
	})
}
