package cardview

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

func init() {
	TypeSpecs[chat.CardRoll] = TypeSpec{
		draw: drawRoll,
		Noun: "roll",
		How:  "the chair can use /present [NAME], /absent NAME, /proxy GIVER | HOLDER and /quorum 50%",
		Icon: "M12 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8z M4 20c0-8 16-8 16 0z",
	}
}

// maxRollShown is the longest roll whose entries are in its view. Those of a longer roll are shown on request, because
// each arrival sends the view to every phone.
const maxRollShown = 20

func drawRoll(v *View, c *chat.Card, r Reader, open bool) {
	roll, status := c.Roll, phrase.RollAttending
	if roll.Weighted {
		status = phrase.RollAttendingVotes
	}
	v.Kind = r.tr(phrase.CardRoll)
	v.Status = r.tr(status, locale.Args{"Some": r.weight(roll.Attending), "All": r.weight(roll.Total)})
	v.Docked = false
	v.Verdict, v.Carried = r.quorum(roll, roll.Attending), roll.Attending >= roll.Quorum
	if c.Listed > maxRollShown && !r.allNames {
		v.Read = &Action{Label: r.tr(phrase.MeetShowAll, locale.Args{"Count": r.number(c.Listed)}), Needs: NeedsNames}
	} else {
		for i := range roll.Entries {
			v.Items = append(v.Items, rollEntry(roll, &roll.Entries[i], r))
		}
	}
	drawUnofficial(v, c, r)
	hasNoVote := c.Barred || roll.Holder != ""
	if open && hasNoVote && !c.Unofficial {
		v.Notes = append(v.Notes, r.voteless(roll, phrase.BallotGuest))
	}
	if open && r.chairs(c) {
		v.Actions = []Action{{Label: r.tr(phrase.Edit), Needs: NeedsDialog}}
	}
	v.More = []Action{{Label: r.tr(phrase.PollCSV), Needs: NeedsCSV}}
}

func rollEntry(roll *chat.Roll, e *chat.RollEntry, r Reader) Item {
	item := Item{ID: e.Name, Text: markup.VisibleLine(e.Name), Detail: r.tr(phrase.RollHere)}
	switch {
	case e.Proxy != "":
		item.Detail = r.tr(phrase.RollRepresented, locale.Args{"Name": markup.VisibleLine(e.Proxy)})
		isPresentHolder := func(holder chat.RollEntry) bool { return holder.Name == e.Proxy && holder.Present }
		if !slices.ContainsFunc(roll.Entries, isPresentHolder) {
			item.Detail, item.Faint = join(r.tr(phrase.RollNotHere), item.Detail), true
		}
	case !e.Present:
		item.Detail, item.Faint = r.tr(phrase.RollNotHere), true
	}
	if roll.Weighted {
		item.Count = r.weight(e.Weight)
	}
	return item
}

// RollNote returns the sentence that a form for a decision shows in place of the list of voters. It returns "" if the room
// has no roll, or if the node cannot say.
func RollNote(ctx context.Context, node Node, room string, lang locale.Language) string {
	found, _ := node.Cards(ctx, chat.CardQuery{Room: room, Roll: true})
	at := slices.IndexFunc(found, func(c chat.Card) bool { return c.Type == chat.CardRoll })
	if at < 0 {
		return ""
	}
	return lang.Tr(phrase.RollDecides, locale.Args{"Title": markup.VisibleLine(found[at].Title)})
}
