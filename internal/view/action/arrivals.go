package action

import (
	"context"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

// maxArrivalsNamed is how many people the panel's line about arrivals names.
const maxArrivalsNamed = 5

// arrivals names the people who are online but have no ballot, because their entry on the roll is not marked as present
// or is not linked to them. It is offered once the chair has begun to record the attendance.
func (m rollActions) arrivals(roll *chat.Card) Action {
	entries := roll.Roll.Entries
	if roll.Roll.Attending == 0 {
		return Action{}
	}
	at := make(map[string]*chat.RollEntry, len(entries))
	vacant := false // an entry could still be linked to somebody
	for i := range entries {
		at[entries[i].Person.ID] = &entries[i]
		vacant = vacant || entries[i].Person.ID == ""
	}
	d := &Dialog{Title: m.tr(phrase.ChairArrivals), Text: m.tr(phrase.ChairArrivalsAbout)}
	var names []string
	for _, p := range chat.OnlinePeople(m.members) {
		a := Action{ID: p.ID, Label: markup.VisibleLine(p.Called())}
		e := at[p.ID]
		cannotLink := e == nil && !vacant
		isPresent := e != nil && e.Present
		switch {
		case p.Bot || cannotLink || isPresent:
			continue
		case e != nil:
			a.Run = m.plays(roll, chat.Move{Do: chat.DoPresent, Item: e.Name})
		default:
			a.Below = m.tr(phrase.ChairNoEntry)
			a.Load = func(context.Context) (*Dialog, error) { return m.entriesFor(roll, p), nil }
		}
		d.Items = append(d.Items, a)
		names = append(names, a.Label)
	}
	if len(names) > maxArrivalsNamed {
		names = append(names[:maxArrivalsNamed], "…")
	} else if len(names) == 0 {
		return Action{}
	}
	return Action{ID: "arrivals", Label: d.Title, Below: strings.Join(names, ", "), Icon: IconPeople, Dialog: d}
}

// entriesFor lists the entries without a device. Choosing one marks it as present, as the person p.
func (m rollActions) entriesFor(roll *chat.Card, p chat.Person) *Dialog {
	d := &Dialog{Title: m.tr(phrase.ChairWhichEntry, locale.Args{"Name": markup.VisibleLine(p.Called())})}
	for _, e := range roll.Roll.Entries {
		if e.Person.ID != "" {
			continue
		}
		d.Items = append(d.Items, Action{
			ID:    "as " + e.Name,
			Label: markup.VisibleLine(e.Name),
			Run:   m.plays(roll, chat.Move{Do: chat.DoPresent, Item: e.Name, Text: p.ID}),
		})
	}
	return d
}
