package cardview

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/markup"
)

func init() {
	TypeSpecs[chat.CardAgenda] = TypeSpec{
		draw: drawAgenda, Noun: "agenda", How: "/begin [NUMBER], /add TEXT, /draft NUMBER TITLE | TEXT, /put NUMBER",
		Icon: "M4 5h3v3H4z M9 5.5h11v2H9z M4 10.5h3v3H4z M9 11h11v2H9z M4 16h3v3H4z M9 16.5h11v2H9z",
	}
}

func drawAgenda(v *View, c *chat.Card, r Reader, open bool) {
	v.Kind, v.Status, v.Docked = r.tr(phrase.CardAgenda), r.tr(phrase.AgendaNotBegun), !c.Closed && !c.Unofficial
	var next *Item
	depths := map[string]int{"": -1}
	for i := range c.Items {
		point := &c.Items[i]
		depths[point.ID] = depths[point.Parent] + 1
		item := Item{ID: point.ID, Indent: depths[point.ID], Strong: point.Now, Faint: point.Done}
		if point.Parent != "" {
			title, wording := card.SplitMotion(point.Text)
			item.Text, item.Detail = markup.VisibleLine(title), draftState(point, item.Indent > 1, r)
			v.Items = append(v.Items, item)
			if wording != "" && r.allNames {
				v.Items = append(v.Items, Item{ID: point.ID + " wording", Indent: item.Indent, Text: markup.Visible(wording)})
			} else if wording != "" {
				v.Read = &Action{Label: r.tr(phrase.AgendaRead), Needs: NeedsNames}
			}
			continue
		}
		item.Text = markup.VisibleLine(card.TopicOf(point))
		if point.Now {
			v.Current, v.Status, next = item.Text, r.tr(phrase.AgendaNow, locale.Args{"Title": item.Text}), nil
		} else if next == nil {
			next = &item
		}
		v.Items = append(v.Items, item)
	}
	drawUnofficial(v, c, r)
	if open && c.Chair && next != nil {
		v.Actions = []Action{{Label: r.tr(phrase.AgendaNext), Do: chat.DoBegin, Item: next.ID, Sure: r.tr(phrase.AgendaNextSure, locale.Args{"Title": next.Text}), Primary: true}}
	}
	if open && r.chairs(c) {
		v.Actions = append(v.Actions, Action{Label: r.tr(phrase.Edit), Needs: NeedsDialog})
	}
}

// draftState names the kind of a draft, and the state of its vote if it has one.
func draftState(point *chat.CardItem, amendment bool, r Reader) string {
	kind := r.tr(phrase.CardMotion)
	if amendment {
		kind = r.tr(phrase.CardAmendment)
	}
	switch {
	case point.Verdict != "":
		return join(kind, r.tr(verdicts[point.Verdict]))
	case point.Card != "":
		return join(kind, r.tr(phrase.AgendaVoting))
	}
	return kind
}

// OfPoint returns the view of one point of an agenda: an item with its motions, or the whole wording of a draft with its
// amendments. It returns nil if the agenda has no such point.
func OfPoint(agenda *chat.Card, id string, r Reader) *View {
	v := WithAllNames(agenda, r)
	at := slices.IndexFunc(v.Items, func(item Item) bool { return item.ID == id })
	if at < 0 {
		return nil
	}
	point := v.Items[at]
	shown := &View{ID: id, Type: agenda.Type, Kind: point.Detail, Title: point.Text}
	for _, item := range v.Items[at+1:] {
		switch wording := item.Detail == "" && item.Indent > 0; {
		case item.ID == id+" wording":
			shown.Text = item.Text
		case item.Indent <= point.Indent:
			return shown
		case !wording:
			item.Indent -= point.Indent + 1
			shown.Items = append(shown.Items, item)
		}
	}
	return shown
}
