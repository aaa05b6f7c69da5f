package cardview

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// drawPaper adds the state of a vote that is counted on paper or by a show of hands, and the steps of its chair and its tellers. v must have
// its items.
func drawPaper(v *View, c *chat.Card, r Reader, open bool) {
	switch {
	case !c.ByHands:
		drawTellers(v, c, r, open)
	case c.Tally.Entered:
		v.Kind, v.Status = join(v.Kind, r.tr(phrase.HandsKind)), r.tr(phrase.HandsCounted)
	default:
		v.Kind, v.Status = join(v.Kind, r.tr(phrase.HandsKind)), r.tr(phrase.HandsRaise)
	}
	if c.Chair && open {
		v.Warning = DoubtAboutCount(c, r.Lang)
	}
	switch tally := (Action{Label: r.tr(phrase.PaperEnter), Needs: NeedsDialog, Path: []string{"tally"}}); {
	case !open || !r.chairs(c):
	case c.Tally.Entered:
		v.More = append(v.More, tally)
	default:
		v.Actions = append(v.Actions, tally)
	}
}

// drawTellers says which tellers of a paper ballot have confirmed the count, and offers that step to a teller.
func drawTellers(v *View, c *chat.Card, r Reader, open bool) {
	t := c.Tally
	var tellers []string
	confirmed := 0
	for i := range t.Tellers {
		name := nameOf(&t.Tellers[i].Person)
		if t.Tellers[i].Confirmed {
			name, confirmed = name+" ✓", confirmed+1
		}
		tellers = append(tellers, name)
	}
	v.Kind = join(v.Kind, r.tr(phrase.PaperKind))
	v.Notes = append(v.Notes, r.tr(phrase.PaperTellers, locale.Args{"Names": strings.Join(tellers, ", ")}))
	if t.Entered {
		v.Status = r.tr(phrase.PaperConfirmed, locale.Args{"Some": r.number(confirmed), "All": r.number(len(tellers))})
	} else if !c.Closed {
		v.Status = r.tr(phrase.PaperHandIn)
	}
	mustConfirm := func(p chat.Teller) bool { return p.Own && !p.Confirmed }
	if open && t.Entered && slices.ContainsFunc(t.Tellers, mustConfirm) {
		attest := Action{Label: r.tr(phrase.PaperConfirm), Do: chat.DoAttest, Cast: t.Cast, Primary: true}
		var totals []string
		for i := range c.Items {
			attest.Totals = append(attest.Totals, c.Items[i].Weight)
			totals = append(totals, v.Items[i].Text+": "+v.Items[i].Count)
		}
		totals = append(totals, r.tr(phrase.BallotCast, locale.Args{"Count": r.weight(t.Cast)}))
		attest.Sure = r.tr(phrase.PaperSure) + "\n" + strings.Join(totals, "\n")
		v.Actions, v.Due = append(v.Actions, attest), true
	}
}

// awaitsCount reports whether c is a paper ballot or a show of hands that cannot be closed yet.
func awaitsCount(c *chat.Card) bool {
	unconfirmed := func(t chat.Teller) bool { return !t.Confirmed }
	return c.IsEntered() && (!c.Tally.Entered || slices.ContainsFunc(c.Tally.Tellers, unconfirmed))
}
