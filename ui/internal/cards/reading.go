package cards

import (
	"bytes"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// pageBlocks is the number of blocks per page in the minutes dialog. It is limited because every block of a page
// is drawn.
const pageBlocks = 200

// read shows minutes in a dialog, with a button that submits move if the action has one.
func (d *Controller) read(v *cardview.View, a *cardview.Action, move chat.Draft) {
	var blocks []chat.MinutesBlock
	page := 0
	board := kit.NewBoard(func(k *kit.Sketch) {
		for _, b := range blocks[page*pageBlocks : min((page+1)*pageBlocks, len(blocks))] {
			drawBlock(k, &b)
		}
	})
	var s *kit.Sheet
	s = kit.NewSheet(d.Win, v.Kind, kit.Tr(phrase.Close), a.Submit, board, func() { d.submit(s, move, nil) })
	s.Widen(min(d.Win.Canvas().Size().Width-50, 680))
	back := kit.NewIconButton(kit.Tr(phrase.Back), theme.NavigateBackIcon(), nil)
	on := kit.NewIconButton(kit.Tr(phrase.More), theme.NavigateNextIcon(), nil)
	place := kit.ParagraphNoWrap("", theme.SizeNameText, kit.ColorMuted, false)
	turn := func(by int) {
		pages := (len(blocks) + pageBlocks - 1) / pageBlocks
		page = max(min(page+by, pages-1), 0)
		kit.SetParagraph(place, kit.Tr(phrase.MeetPage, locale.Args{"Some": page + 1, "All": pages}))
		board.Refresh()
		s.Fit()
		s.Reveal(board, 0, 0)
	}
	back.OnTapped = func() { turn(-1) }
	on.OnTapped = func() { turn(1) }
	s.First = s.Dismiss
	if s.Action != nil {
		s.Action.Disable() // no signing until the text has loaded
		s.Pin(kit.Small(kit.Tr(phrase.MeetSignFinal)))
	}
	s.Notice.Info(kit.Tr(phrase.TakesLong), "")
	s.Show()
	present.Fetch(d.Calls, func(ctx context.Context) ([]chat.MinutesBlock, error) {
		return d.fetchMinutes(ctx, move.Room, v.ID)
	}, func(got []chat.MinutesBlock, err error) {
		s.Notice.Hide()
		if err != nil {
			s.Fail(err)
			return
		}
		blocks = got
		if len(blocks) > pageBlocks {
			s.Buttons.Objects = slices.Insert(s.Buttons.Objects, 0, []fyne.CanvasObject{back, place, on}...)
		}
		if s.Action != nil {
			s.Action.Enable()
		}
		turn(0)
		kit.Relayout(s.Buttons)
	})
}

// fetchMinutes returns the blocks of minutes. If the node is of an earlier release, each line of their text is a block.
func (d *Controller) fetchMinutes(ctx context.Context, room, id string) (blocks []chat.MinutesBlock, err error) {
	var out bytes.Buffer
	err = d.cards.Minutes(ctx, room, id, chat.MinutesBlocks, &out)
	if err == nil && json.Unmarshal(out.Bytes(), &blocks) == nil {
		return blocks, nil
	}
	out.Reset()
	err = d.cards.Minutes(ctx, room, id, chat.MinutesText, &out)
	for line := range strings.SplitSeq(strings.TrimSpace(out.String()), "\n") {
		blocks = append(blocks, chat.MinutesBlock{Text: line})
	}
	return blocks, err
}

// drawBlock draws one block of minutes, in the layout of the printed page.
func drawBlock(k *kit.Sketch, b *chat.MinutesBlock) {
	const left, gap, countWidth = 8, 8, 64
	right := max(k.Width-left, 200)
	column := right * 0.3
	body := kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText}
	bold := kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText, Bold: true}
	muted := kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorMuted}
	small := kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorMuted}
	write := func(text string, ink kit.Ink, from, to float32) {
		for line := range strings.Lines(markup.Visible(text)) {
			k.Prose(strings.TrimSuffix(line, "\n"), ink, from, to-from)
		}
	}
	top := k.Y
	cell := func(text string, ink kit.Ink, from, to float32) {
		bottom := k.Y
		k.Y = top
		write(text, ink, from, to-gap)
		k.Y = max(k.Y, bottom)
	}
	rule := func(color fyne.ThemeColorName, y, width, height float32) {
		k.Add(canvas.NewRectangle(theme.Color(color)), left, y, width, height)
	}
	switch b.Shape {
	case "title", "section", "subject":
		if b.Shape != "subject" {
			bold.Size = kit.TextSizeHeading
		}
		k.Y += min(k.Y, 2*gap)
		write(b.Label, small, left, right)
		end := right
		if b.Note != "" {
			end -= k.RightAligned(b.Note, small, right, k.Y+bold.Height()-small.Height()) + gap
		}
		write(b.Text, bold, left, end)
		if b.Shape == "section" {
			rule(kit.ColorMuted, k.Y+1, right-left, 1)
			k.Y += gap / 2
		}
	case "fact", "group", "person":
		cell(b.Label, muted, left, column)
		cell(b.Text, body, column, right)
		write(b.Note, small, column, right)
	case "count":
		cell(b.Label, body, left, column)
		cell(b.Text, bold, column, column+countWidth+gap)
		cell(b.Note, small, column+countWidth+gap, right)
		rule(kit.ColorDay, k.Y+2, right-left, 1)
	case "verdict", "warning":
		k.Card(kit.ColorDay, left, right-left, func(x, width float32) { write(b.Text, bold, x, x+width) })
	case "remark":
		write(b.Text, bold, left, right)
	case "wording":
		write(b.Text, body, left+2*gap, right)
		rule(kit.ColorMuted, top, 2, k.Y-top)
	default:
		write(b.Label, small, left, right)
		write(b.Text, body, left, right)
		write(b.Note, small, left, right)
	}
	k.Y += gap / 2
}
