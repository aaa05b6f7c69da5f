package messages

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// Limits of the dialog that lists replies.
const (
	maxReplies           = 100
	repliesWidth float32 = 480
)

// ShowReplies opens a dialog with the replies to the row to, oldest first. A click on a reply goes to it. If reply is not
// nil, the dialog has a button that calls it.
func (d *Dialogs) ShowReplies(shown *present.Snapshot, to *rowview.Row, reply func()) {
	q := to.RepliesQuery(shown.Room)
	title := to.Replies
	quote := rowview.QuoteOf(kit.Lang(), to.Key, shown.Message(to.Key))
	q.Limit = maxReplies + 1
	find := func(ctx context.Context) ([]chat.Message, error) { return d.Node.Search(ctx, q) }
	present.Fetch(d.Calls, find, func(replies []chat.Message, err error) {
		if err != nil {
			d.Notice.Fail(err)
			return
		}
		const around, edges = 60, 4 // margin around the dialog; padding of its body
		width := max(min(repliesWidth, d.Win.Canvas().Size().Width-around), kit.SizeForm)
		ruler := typeset.NewRuler(kit.TextSizeBody)
		list := kit.Column(8, kit.Small(quote.Name+": "+quote.Text))
		act := ""
		if reply != nil {
			act = kit.Tr(phrase.Reply)
		}
		var s *kit.Sheet
		s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Close), act, list, func() {
			s.Hide()
			reply()
		})
		s.Widen(width)
		if len(replies) > maxReplies {
			replies = replies[:maxReplies]
			list.Add(kit.Small(kit.Tr(phrase.RepliesNewest, locale.Args{"Count": maxReplies})))
		}
		for _, m := range slices.Backward(shown.Names.Of(replies)) {
			who := kit.CardWords{
				Who:   m.SenderID,
				Title: markup.VisibleLine(m.Author()),
				Below: kit.Lang().ShortTime(zone.Local(m.Time), d.Calls.Now()),
			}
			list.Objects = append(list.Objects, framedMessage(&m, who, nil, ruler, width-edges, func() {
				s.Hide()
				d.OnMessage(m.ID)
			}))
		}
		s.Fit()
		s.Show()
	})
}
