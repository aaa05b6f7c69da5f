package messages

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"tertulia/chat/weblink"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roster"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// barWidth is the width of the scroll bar's draggable area.
const barWidth = 16

// MouseDown implements desktop.Mouseable. It detects double clicks itself, because Fyne's detection would
// delay every single click.
func (l *List) MouseDown(e *desktop.MouseEvent) {
	l.scrub = nil
	if e.Button != desktop.MouseButtonPrimary {
		return
	}
	onScrollBar := e.Position.X >= l.Size().Width-barWidth && !l.hoverBar.has(e.Position)
	if onScrollBar {
		return
	}
	l.focus()
	if l.Several.click(e.Position, e.Modifier) {
		return
	}
	s := &l.Selection
	s.click(e.Position, time.Now())
	what, _, i, y := l.SpotAt(e.Position)
	if s.unit == unitCharacter {
		s.blank = false
		if what == SpotNone && i >= 0 && l.Rows[i].Kind == rowview.RowMessage {
			shape := l.Shape(i)
			s.blank = shape.runAt(e.Position.SubtractXY(0, y), l.Metrics) == nil
		}
	}
	if what == SpotFile && l.grabVoice(i, e.Position.SubtractXY(0, y)) {
		return
	}
	repeatedOnBlank := s.blank && s.unit != unitCharacter
	if what == SpotQuickReaction || what == SpotCard || repeatedOnBlank {
		return
	}
	l.press(e.Position, e.Modifier&fyne.KeyModifierShift != 0)
}

// MouseUp implements desktop.Mouseable.
func (l *List) MouseUp(*desktop.MouseEvent) { l.release() }

func (l *List) focus() {
	if l.OnFocus != nil {
		l.OnFocus()
	}
}

// Dragged implements fyne.Draggable. A drag seeks in a voice message, selects text, or moves the scroll bar, which
// spans the room's whole history.
func (l *List) Dragged(e *fyne.DragEvent) {
	if l.scrub != nil {
		l.scrub(e.Position.X)
		return
	}
	if l.Selection.dragging {
		l.hoverBar.hide()
		l.extendSelection(e.Position)
		return
	}
	if len(l.Rows) == 0 || !l.barDrag && e.Position.X < l.Size().Width-barWidth {
		return
	}
	l.barDrag = true
	share := min(max(float64(e.Position.Y/max(l.Size().Height, 1)), 0), 1)
	if share == 1 && !l.newer {
		l.seek = 0
		l.PinToEnd()
		return
	}
	all := max(l.All, l.Before+uint64(l.messages))
	n := min(uint64(share*float64(all)), max(all, 1)-1)
	if n >= l.Before && n < l.Before+uint64(l.messages) {
		l.seek = 0
		l.Jump(int(float64(n-l.Before) / float64(l.messages) * float64(len(l.Rows))))
		return
	}
	l.seek = n + 1
	l.drawBar(l.Anchor, l.Last)
	if !l.askedSeek && l.OnSeek != nil {
		l.askedSeek = true
		l.OnSeek(n)
	}
}

// DragEnd implements fyne.Draggable.
func (l *List) DragEnd() {
	l.Player.Drop()
	if !l.barDrag {
		l.focus() // releasing the button outside the list drops the focus
	}
	l.release()
	l.barDrag = false
	if l.seek > 0 && l.OnSeek != nil {
		l.OnSeek(l.seek - 1)
	}
	l.seek = 0
}

// Tapped implements fyne.Tappable.
func (l *List) Tapped(e *fyne.PointEvent) {
	l.focus()
	if l.Several != nil && l.Several.took {
		return // already handled by MouseDown
	}
	tell := func(to func(string), what string) {
		if to != nil {
			to(what)
		}
	}
	what, link, i, y := l.SpotAt(e.Position)
	if what == SpotFile && l.tapVoice(i, e.Position.SubtractXY(0, y)) {
		return
	}
	if s := &l.Selection; s.unit != unitCharacter {
		doubleClickOnBlank := s.unit == unitWord && s.blank && i >= 0
		if doubleClickOnBlank && l.MayAnswer != nil && l.MayAnswer(l.Rows[i].Key) {
			l.OnReply(l.Rows[i].Key)
		}
		return // other actions happened on the first click
	}
	l.Tip.Hide()
	l.hoverBar.hide()
	switch what {
	case SpotLink:
		tell(l.OnLink, link)
	case SpotNamedLink:
		tell(l.OnNamedLink, link)
	case SpotQuote:
		tell(l.OnQuote, l.Rows[i].Quote.ID)
	case SpotReplies:
		tell(l.OnReplies, l.Rows[i].Key)
	case SpotFile:
		tell(l.OnFile, link)
	case SpotDay:
		tell(l.OnDay, l.Rows[i].Day)
	case SpotAvatar, SpotName:
		if l.OnPerson != nil {
			l.OnPerson(l.Rows[i].Who, l.Rows[i].Name)
		}
	case SpotReaction, SpotQuickReaction:
		if link == "" {
			l.OnAllReactions(l.Rows[i].Key, e.AbsolutePosition)
		} else if l.OnReact != nil {
			l.OnReact(l.Rows[i].ReactionTo(link), link)
		}
	case SpotCopy:
		s := l.Shape(i)
		tell(l.OnCode, s.code(s.copyAt(e.Position.SubtractXY(0, y), l.Metrics)))
	case SpotCard:
		s := l.Shape(i)
		l.Cards.Press(s.row.Card, s.cardSpotAt(e.Position.SubtractXY(0, y), l.Metrics), e.AbsolutePosition)
	case SpotFold:
		l.unfold(i, y)
	case SpotSpoiler:
		l.uncovered[l.Rows[i].Key] = true
		l.relayout()
	case SpotNone:
	}
}

// TappedSecondary implements fyne.SecondaryTappable.
func (l *List) TappedSecondary(e *fyne.PointEvent) {
	l.MouseOut()
	what, link, _, _ := l.SpotAt(e.Position)
	i, _ := l.rowAt(e.Position.Y)
	if i < 0 || !l.Rows[i].IsMessage() || l.OnMenu == nil {
		return
	}
	id := l.Rows[i].Key
	if what == SpotFile {
		id = link
	}
	if what != SpotLink && what != SpotNamedLink {
		link = ""
	}
	l.OnMenu(id, link, e.AbsolutePosition)
}

// Cursor implements desktop.Cursorable.
func (l *List) Cursor() desktop.Cursor { return l.cursor }

// MouseIn implements desktop.Hoverable.
func (l *List) MouseIn(e *desktop.MouseEvent) {
	l.Animate() // a picker may have closed without a callback
	l.MouseMoved(e)
}

// MouseMoved implements desktop.Hoverable. It sets the cursor and shows tooltips, such as the delivery status
// over a message's time, the author over an avatar, the meaning of the verified mark, and the URL of a named
// link.
func (l *List) MouseMoved(e *desktop.MouseEvent) {
	l.updateHoverBar(e.Position)
	what, link, i, y := l.SpotAt(e.Position)
	switch {
	case what != SpotNone:
		l.cursor = desktop.PointerCursor
	case i >= 0 && l.Shape(i).hasText(e.Position.SubtractXY(0, y), l.Metrics):
		l.cursor = desktop.TextCursor
	default:
		l.cursor = desktop.DefaultCursor
	}
	if i < 0 || l.Rows[i].Kind != rowview.RowMessage || what == SpotQuickReaction {
		l.Tip.Hide()
		return
	}
	s := l.Shape(i)
	tip := ""
	switch {
	case what == SpotName && s.row.Verified:
		tip = kit.Tr(phrase.VerifiedTip)
	case what == SpotAvatar:
		tip = roster.WithTag(s.row.Name, s.row.Tag)
	case what == SpotReaction:
		tip = s.chipAt(e.Position.SubtractXY(0, y), l.Metrics).names
	case what == SpotCopy:
		tip = kit.Tr(phrase.Copy)
	case what == SpotNamedLink:
		_, tip = Address(link)
	}
	if tip != "" { // to the right of the pointer
		tip = typeset.FitLine(tip, l.Size().Width-24, kit.TextSizeSmall, false)
		width := typeset.TextWidth(tip, kit.TextSizeSmall, fyne.TextStyle{})
		l.Tip.Show(tip, e.Position.AddXY(width, l.Metrics.small), l)
		return
	}
	right, foot := s.Top.X+s.Bubble.Width, y+s.Height
	left := right - kit.PadBubbleSide - typeset.TextWidth(s.row.Footer, kit.TextSizeTiny, fyne.TextStyle{}) - tickWidth
	if e.Position.X < left || e.Position.X > right || e.Position.Y < foot-l.Metrics.tiny-kit.PadBubbleTop {
		l.Tip.Hide()
		return
	}
	status := typeset.FitLine(rowview.TipOf(kit.Lang(), &s.row), l.Size().Width-24, kit.TextSizeSmall, false)
	l.Tip.Show(status, fyne.NewPos(right, foot), l)
}

// Address returns a link's host, and the full URL as passed to the browser. Non-ASCII characters are escaped
// in the URL, to expose lookalike letters.
func Address(link string) (host, whole string) {
	to, err := weblink.ToOpen(link)
	if err != nil {
		return "", markup.VisibleLine(link)
	}
	return markup.VisibleLine(to.Hostname()), to.String()
}

// MouseOut implements desktop.Hoverable.
func (l *List) MouseOut() {
	l.Tip.Hide()
	l.hoverBar.hide()
}
