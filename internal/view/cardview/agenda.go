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
		draw: drawAgenda,
		Noun: "agenda",
		How: "/propose NUMBER TEXT proposes a motion; the chair can use /begin, /add, /draft and /put, " +
			"and ends the meeting with /close and the #number of this card",
		Icon: "M4 5h3v3H4z M9 5.5h11v2H9z M4 10.5h3v3H4z M9 11h11v2H9z M4 16h3v3H4z M9 16.5h11v2H9z",
	}
}

func drawAgenda(v *View, c *chat.Card, r Reader, open bool) {
	v.Kind = r.tr(phrase.CardAgenda)
	v.Status = r.tr(phrase.AgendaNotBegun)
	v.Docked = !c.Closed && !c.Unofficial
	var next *Item
	inCurrentItem := false
	depths := map[string]int{"": -1}
	for i := range c.Items {
		point := &c.Items[i]
		depths[point.ID] = depths[point.Parent] + 1
		item := Item{
			ID:     point.ID,
			Indent: depths[point.ID],
			Strong: point.Now,
			Faint:  point.Done && point.Parent == "" || point.Proposed,
		}
		if point.Parent == "" {
			inCurrentItem = point.Now
		}
		if propose := proposeBelow(point, inCurrentItem, r); open && !c.Chair && propose != nil {
			item.More = []Action{*propose}
		}
		if point.Parent != "" {
			if !point.Proposed || point.Own || c.Chair { // the chair has not let a proposal into the meeting yet
				drawDraft(v, item, point, r)
			}
			continue
		}
		item.Text = markup.VisibleLine(card.TopicOf(point))
		if point.Now && item.More != nil { // in the menu alone, members would not find it
			v.Actions = item.More
		}
		if point.Now {
			v.Current = item.Text
			v.Status = r.tr(phrase.AgendaNow, locale.Args{"Title": item.Text})
			next = nil
		} else if next == nil {
			next = &item
		}
		v.Items = append(v.Items, item)
		drawWording(v, item, point.Note, r)
	}
	drawUnofficial(v, c, r)
	label := r.tr(phrase.AgendaNext)
	if !card.HasBegun(c) && v.Current == "" {
		label = r.tr(phrase.ChairFirstItem)
	}
	switch {
	case !open || !c.Chair:
	case r.Owner:
		v.Actions = []Action{{Label: r.tr(phrase.Edit), Needs: NeedsDialog}}
		if next != nil {
			begin := Action{Label: label, Needs: NeedsDialog, Path: []string{"next"}, Primary: true}
			v.Actions = append([]Action{begin}, v.Actions...)
		}
		if !c.Unofficial && card.HasBegun(c) {
			v.More = []Action{{Label: r.tr(phrase.ChairEnd), Needs: NeedsDialog, Path: []string{"end"}}}
		}
	case next != nil:
		v.Actions = []Action{{
			Label:   label,
			Do:      chat.DoBegin,
			Item:    next.ID,
			Sure:    r.tr(phrase.AgendaNextSure, locale.Args{"Title": next.Text}),
			Primary: true,
		}}
	}
}

// drawDraft adds the row of a point that is not an item.
func drawDraft(v *View, item Item, point *chat.CardItem, r Reader) {
	title, wording := card.SplitMotion(point.Text)
	item.Text, item.Detail = markup.VisibleLine(title), DraftState(point, r.Lang)
	if r.allNames {
		item.Detail = join(item.Detail, Movers(point.Mover, point.Seconder, r.Lang))
	}
	if point.Own && r.Plays {
		item.Detail = r.tr(phrase.AgendaAwaitsChair)
		item.More = []Action{{Label: r.tr(phrase.ProposeWithdraw), Do: chat.DoDrop, Item: point.ID}}
	}
	v.Items = append(v.Items, item)
	drawWording(v, item, wording, r)
}

// drawWording adds a row with the long text of a point. A short view offers a button for reading instead.
func drawWording(v *View, point Item, text string, r Reader) {
	switch {
	case text == "":
	case r.allNames:
		v.Items = append(v.Items, Item{
			ID:     point.ID + wordingSuffix,
			Indent: max(point.Indent, 1),
			Text:   markup.Visible(text),
		})
	default:
		v.Read = &Action{Label: r.tr(phrase.AgendaRead), Needs: NeedsNames}
	}
}

// wordingSuffix follows the id of a point in the id of the row with its long text.
const wordingSuffix = " wording"

// proposeBelow returns the action with which a member proposes something below a point, or nil if it is too late for that.
func proposeBelow(point *chat.CardItem, inCurrentItem bool, r Reader) *Action {
	label, about := "", phrase.ProposeAbout
	switch point.Point {
	case chat.PointItem:
		label = phrase.ProposeMotion
	case chat.PointMotion:
		label = phrase.ProposeAmendment
	case chat.PointElection:
		label, about = phrase.ProposeCandidate, phrase.ProposeCandidateAbout
	case chat.PointAmendment, chat.PointNomination:
	}
	if label == "" || point.Done || point.Card != "" || point.Proposed {
		return nil
	}
	a := &Action{Label: r.tr(label), Do: chat.DoPropose, Item: point.ID, Needs: NeedsText, Sure: r.tr(about)}
	if point.Point == chat.PointMotion && inCurrentItem { // quoting all motions would make the view too large for a phone
		a.Sure = "“" + Excerpt(markup.Visible(point.Text)) + "”\n\n" + a.Sure
	}
	return a
}

var pointNames = map[chat.PointType]string{
	chat.PointMotion:     phrase.CardMotion,
	chat.PointAmendment:  phrase.CardAmendment,
	chat.PointElection:   phrase.CardElection,
	chat.PointNomination: phrase.CardNomination,
}

// DraftState names the type of a point below an item, and who proposed it or how its vote stands.
func DraftState(point *chat.CardItem, lang locale.Language) string {
	r := Reader{Lang: lang}
	kind := r.tr(pointNames[point.Point])
	if point.Seats > 0 {
		kind = join(kind, r.count(phrase.PluralSeats, point.Seats))
	}
	if point.Majority != "" && point.Majority != chat.MajoritySimple {
		kind = join(kind, r.tr(MotionMajorities[point.Majority]))
	}
	if point.Provisional {
		kind = join(kind, r.tr(phrase.CardProvisional))
	}
	switch {
	case point.Proposed:
		return join(kind, r.tr(phrase.ProposedBy, locale.Args{"Name": nameOf(&point.By)}))
	case point.Verdict == chat.NoQuorum: // the draft does not tell how its quorum was measured
		return join(kind, r.tr(phrase.NoQuorumAnyRule))
	case point.Verdict != "":
		return join(kind, r.tr(verdicts[point.Verdict]))
	case point.Done:
		return join(kind, r.tr(phrase.CardClosed))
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
		case item.ID == id+wordingSuffix:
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
