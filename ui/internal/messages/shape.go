package messages

import (
	"fyne.io/fyne/v2"

	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/cards"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// Shape is the computed layout of a row at one list width.
type Shape struct {
	row         rowview.Row
	open        bool           // a long message is expanded
	words       []string       // text lines of a non-message row, such as a date
	Whole       string         // the message's displayed text, before wrapping
	Lines       []typeset.Line // the message's wrapped text
	Size        float32        // font size
	line        float32        // height of one text line
	text        float32        // total height of Lines
	blocks      []area         // vertical ranges of code blocks, relative to the text
	quoted      []area         // likewise for quoted lines
	Fold        string         // the expand or collapse label; "" for a short message
	Height      float32
	Bubble      fyne.Size     // size of the bubble, or of a notice's background
	Top         fyne.Position // top left corner of the bubble
	inline      bool          // the time shares the last line of text
	quote       float32       // height of the quote above the text, 0 = none
	file        fyne.Size     // size of the attachment or pictures above the text
	lift        float32       // gap above the attachment
	fileHeight  float32       // attachment height including gaps; 0 = none
	Chips       []Chip        // the reactions
	chipsHeight float32       // height of the reactions

	tiles    []tile  // the pictures
	rim      float32 // bubble border around the pictures
	bare     bool    // no bubble: the message is only pictures or a few emoji
	overlaid bool    // the time is drawn on top of the pictures

	invite rowview.Invite
	card   float32 // height of the invite, link preview or meeting card, including gaps; 0 = none

	linkLines []linkLine // nil unless a link preview is drawn

	cardWidth float32 // width of the meeting card; 0 = none
	cardSpots []cards.Spot

	forwarded float32 // height of the "forwarded from" line; 0 = none
}

// area is a vertical range.
type area struct{ top, bottom float32 }

// Metrics holds the line height for each text size, and the baseline of message text.
type Metrics struct {
	body, small, tiny, code float32
	base                    float32 // baseline of message text
	rule                    *typeset.Ruler
}

// measureMetrics measures the current text sizes.
func measureMetrics() Metrics {
	h := func(size float32) float32 { return fyne.MeasureText("Ég", size, fyne.TextStyle{}).Height }
	m := Metrics{
		body:  h(kit.TextSizeBody),
		small: h(kit.TextSizeSmall),
		tiny:  h(kit.TextSizeTiny),
		rule:  typeset.NewRuler(kit.TextSizeBody),
	}
	_, m.base = fyne.CurrentApp().Driver().RenderedTextSize("Ég", kit.TextSizeBody, fyne.TextStyle{}, nil)
	m.code = max(fyne.MeasureText("Ég", kit.TextSizeBody, fyne.TextStyle{Monospace: true}).Height, m.body-2)
	return m
}

// Sizes within a row.
const (
	clockGap   float32 = 10 // between the text and the time
	tickWidth  float32 = 20 // width reserved for delivery ticks
	quoteInset float32 = 10 // from the quote's bar to its text
	quoteBar   float32 = 3
	systemPad  float32 = 3  // above and below the words of a system line
	mergeInset float32 = 14 // side padding of a merge notice
	BubbleLeft         = kit.PadEdge + kit.SizeAvatar + 8
)

// shapeOf lays out r for a list of the given width. open expands a long message.
func shapeOf(r rowview.Row, width float32, m Metrics, open bool) Shape {
	s := Shape{row: r}
	switch r.Kind {
	case rowview.RowDay, rowview.RowUnread:
		s.words = []string{r.Text}
		s.Height = m.tiny + 8 + kit.PadGroup + kit.PadRow
	case rowview.RowSystem:
		var widest float32
		s.words, widest = typeset.Wrap(r.Text, max(width-4*kit.PadEdge, 40), kit.TextSizeSmall)
		s.Bubble = fyne.NewSize(widest+2*kit.PadBubbleSide, float32(len(s.words))*m.small+2*systemPad)
		s.Top = fyne.NewPos((width-s.Bubble.Width)/2, kit.PadGroup-2*systemPad)
		s.Height = s.Top.Y + s.Bubble.Height
	case rowview.RowMerge, rowview.RowNamesake:
		room := min(width-2*kit.PadEdge, kit.MaxBubbleWidth) - 2*mergeInset
		var widest float32
		s.words, widest = typeset.Wrap(r.Text, max(room, 40), kit.TextSizeSmall)
		s.Bubble = fyne.NewSize(widest+2*mergeInset, float32(len(s.words))*m.small+12)
		s.Top = fyne.NewPos((width-s.Bubble.Width)/2, kit.PadGroup)
		s.Height = s.Top.Y + s.Bubble.Height + kit.PadRow
	case rowview.RowMessage:
		s.measureMessage(width, m, open)
	}
	return s
}

// bubbleRight is the margin to the right of all bubbles. The jump buttons float there, and so cover no text.
const bubbleRight = kit.PadEdge + 48

// measureMessage measures a message, whose bubble is as wide as the widest of its parts.
func (s *Shape) measureMessage(width float32, m Metrics, open bool) {
	r := &s.row
	room := min(width-BubbleLeft-bubbleRight, kit.MaxBubbleWidth) - 2*kit.PadBubbleSide
	room = max(room, 60)
	var widest float32
	if rowview.IsPicture(&r.File.File) {
		room = s.layPictures(room)
		widest = s.picturesWidth()
	} else {
		widest = s.layFile(room, m)
	}
	widest = max(widest, s.layText(room, m, open))
	widest = max(widest, s.layInvite(room, m), s.layLink(room, m))
	clock := clockGap + typeset.TextWidth(r.Footer, kit.TextSizeTiny, fyne.TextStyle{})
	if r.Delivery != rowview.DeliveryNone {
		clock += tickWidth + 4
	}
	last := &s.Lines[len(s.Lines)-1]
	end := last.Width + clock
	if s.Fold != "" {
		end = typeset.TextWidth(s.Fold, kit.TextSizeSmall, fyne.TextStyle{}) + clock
	}
	reactions, lastOnes := s.layChips(room, m)
	if s.Chips != nil {
		end = lastOnes + clock
	}
	widest = max(widest, reactions)
	// The clock may share a line with the reactions, the fold link or left-aligned text.
	endsInPlainText := !last.Block && !last.Right && !r.File.Alone
	mayFollowText := s.card == 0 && (s.Fold != "" || endsInPlainText)
	s.inline = end <= room && (s.Chips != nil || mayFollowText)
	if s.inline {
		widest = max(widest, end)
	}
	widest = max(widest, clock)
	s.Bubble.Height = 2*kit.PadBubbleTop + s.fileHeight + s.text + s.card + s.chipsHeight
	if s.Fold != "" {
		s.Bubble.Height += m.body
	}
	if !s.inline && !s.overlaid {
		s.Bubble.Height += m.tiny
	}
	if s.named() {
		s.Bubble.Height += m.small + 2
		name := s.nameWidth()
		if r.Tag != "" {
			name += tagGap + typeset.TextWidth(r.Tag, kit.TextSizeTiny, fyne.TextStyle{})
		}
		widest = max(widest, min(name, room))
	}
	widest = max(widest, s.layForwarded(room, m))
	if r.Quote.ID != "" {
		s.quote = 2*m.small + 8
		nameWidth := typeset.TextWidth(r.Quote.Name, kit.TextSizeSmall, fyne.TextStyle{Bold: true})
		textWidth := typeset.TextWidth(r.Quote.Text, kit.TextSizeSmall, fyne.TextStyle{})
		quoteWidth := max(nameWidth, textWidth) + quoteInset + 8
		widest = max(widest, min(quoteWidth, room))
		s.Bubble.Height += s.quote + 4
	}
	s.Bubble.Width = widest + 2*kit.PadBubbleSide
	s.alignRight(widest)
	s.Top.Y = kit.PadRow
	if r.First {
		s.Top.Y = kit.PadGroup
	}
	s.Top.X = BubbleLeft
	if r.Mine {
		s.Top.X = width - bubbleRight - s.Bubble.Width
	}
	s.Height = s.Top.Y + s.Bubble.Height
}

const (
	tagGap       float32 = 6  // between the name and its tag
	nameMarkGap  float32 = 4  // between the name and the verified mark
	sizeNameMark float32 = 12 // size of the verified mark
)

// named reports whether the author's name is shown above the message. Direct chats show it only if it has a
// tag.
func (s *Shape) named() bool {
	needsName := !s.row.Private || s.row.Tag != ""
	return s.row.First && !s.row.Mine && needsName
}

// hasHead reports whether the bubble begins with a name, a "forwarded from" line or a quote.
func (s *Shape) hasHead() bool {
	return s.named() || s.row.Forwarded != "" || s.row.Quote.ID != ""
}

// QuoteTop returns the y of the quote within the row.
func (s *Shape) QuoteTop(m Metrics) float32 {
	y := s.Top.Y + kit.PadBubbleTop + s.forwarded
	if s.named() {
		y += m.small + 2
	}
	return y
}

// textTop returns the y of the message's text within the row.
func (s *Shape) textTop(m Metrics) float32 {
	y := s.QuoteTop(m)
	if s.quote > 0 {
		y += s.quote + 4
	}
	return y + s.fileHeight
}

// onName reports whether a point in the row is on the author's name or verified mark.
func (s *Shape) onName(at fyne.Position, m Metrics) bool {
	top := s.Top.Y + kit.PadBubbleTop
	hasName := s.row.Kind == rowview.RowMessage && s.named()
	if !hasName || at.Y < top || at.Y >= top+m.small {
		return false
	}
	x := at.X - s.Top.X - kit.PadBubbleSide
	return x >= 0 && x < min(s.nameWidth(), s.Bubble.Width-2*kit.PadBubbleSide)
}

// nameWidth returns the width of the author's name, including any verified mark.
func (s *Shape) nameWidth() float32 {
	name := typeset.TextWidth(s.row.Name, kit.TextSizeSmall, fyne.TextStyle{Bold: true})
	if s.row.Verified {
		name += nameMarkGap + sizeNameMark
	}
	return name
}
