// Package network draws the page about a room's connections and replicas, and the node's status line. The
// texts come from packages netview and present. It never calls the node.
package network

import (
	"image/color"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/netview"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// Page replaces a room's messages with its network status. It handles the scrolling keys.
type Page struct {
	widget.BaseWidget
	OnClose    func()
	OnShortcut func(fyne.Shortcut) bool // gets every shortcut

	root   *fyne.Container
	title  *widget.RichText
	board  *kit.Board
	Scroll *kit.Scroll
	Net    *netview.State // nil until the status has loaded

	delivery string      // delivery status of the user's last message, or ""
	Details  *kit.Button // toggles the technical details
	detailed bool
}

// NewPage returns an empty page.
func NewPage() *Page {
	p := &Page{}
	p.title = kit.Paragraph("", theme.SizeNameSubHeadingText, theme.ColorNameForeground, true)
	p.title.Wrapping = fyne.TextWrapOff
	p.title.Truncation = fyne.TextTruncateEllipsis
	back := kit.NewIconButton(kit.Tr(phrase.Close), theme.NavigateBackIcon(), func() { p.OnClose() })
	high := canvas.NewRectangle(color.Transparent)
	high.SetMinSize(fyne.NewSize(0, 52))
	title := container.NewVBox(layout.NewSpacer(), p.title, layout.NewSpacer())
	row := container.NewBorder(nil, nil, container.NewCenter(back), nil, title)
	padded := kit.Padded(5, 4, 8, 8, container.NewStack(high, row))
	underlined := container.NewBorder(nil, widget.NewSeparator(), nil, nil, padded)
	head := container.NewStack(kit.NewBackground(theme.ColorNameHeaderBackground, 0), underlined)
	p.Details = kit.NewButton(kit.Tr(phrase.Details), theme.MenuExpandIcon(), p.toggleDetails)
	p.Details.Importance = widget.LowImportance
	p.board = kit.NewBoard(func(s *kit.Sketch) { p.draw(s, time.Now()) })
	p.Scroll = kit.NewScroll(p.board)
	p.root = container.New(pageLayout{p.board}, kit.NewBackground(theme.ColorNameBackground, 0), head, p.Scroll)
	p.ExtendBaseWidget(p)
	return p
}

// Set shows n, or a loading text if n is nil.
func (p *Page) Set(room string, n *netview.State) {
	kit.SetParagraph(p.title, kit.Tr(phrase.Network)+" · "+markup.VisibleLine(room))
	p.Net = n
	p.redraw()
}

// SetDelivery sets the delivery status text for the user's last message.
func (p *Page) SetDelivery(text string) {
	if text == p.delivery {
		return
	}
	p.delivery = text
	if p.Visible() {
		p.redraw()
	}
}

// toggleDetails shows the details, or hides them.
func (p *Page) toggleDetails() {
	icon := theme.MenuExpandIcon()
	p.detailed = !p.detailed
	if p.detailed {
		icon = theme.MenuDropDownIcon()
	}
	p.Details.SetIcon(icon)
	p.redraw()
	if c := fyne.CurrentApp().Driver().CanvasForObject(p); c != nil {
		c.Focus(p) // the click took the keyboard focus away
	}
}

func (p *Page) redraw() {
	p.board.Refresh()
	p.Scroll.Refresh()
}

// CreateRenderer implements fyne.Widget.
func (p *Page) CreateRenderer() fyne.WidgetRenderer { return widget.NewSimpleRenderer(p.root) }

// FocusGained implements fyne.Focusable.
func (p *Page) FocusGained() {}

// FocusLost implements fyne.Focusable.
func (p *Page) FocusLost() {}

// TypedRune implements fyne.Focusable.
func (p *Page) TypedRune(rune) {}

// TypedKey implements fyne.Focusable.
func (p *Page) TypedKey(e *fyne.KeyEvent) {
	const step = 40
	page := p.Scroll.Size().Height - step
	by := func(dy float32) { p.Scroll.ScrollToOffset(p.Scroll.Offset.AddXY(0, dy)) }
	switch e.Name {
	case fyne.KeyEscape:
		p.OnClose()
	case fyne.KeyReturn, fyne.KeyEnter:
		p.toggleDetails()
	case fyne.KeyUp:
		by(-step)
	case fyne.KeyDown:
		by(step)
	case fyne.KeyPageUp:
		by(-page)
	case fyne.KeyPageDown, fyne.KeySpace:
		by(page)
	case fyne.KeyHome:
		p.Scroll.ScrollToTop()
	case fyne.KeyEnd:
		p.Scroll.ScrollToBottom()
	}
}

// TypedShortcut implements fyne.Shortcutable.
func (p *Page) TypedShortcut(s fyne.Shortcut) { p.OnShortcut(s) }

// pageLayout lays out a background, a header and a scroll area, in that order. It measures the board first,
// since its height depends on the width.
type pageLayout struct{ board *kit.Board }

// Layout implements fyne.Layout.
func (l pageLayout) Layout(o []fyne.CanvasObject, size fyne.Size) {
	top := o[1].MinSize().Height
	l.board.Sketch(size.Width)
	kit.Put(o[0], 0, 0, size.Width, size.Height)
	kit.Put(o[1], 0, 0, size.Width, top)
	kit.Put(o[2], 0, top, size.Width, max(size.Height-top, 0))
}

// MinSize implements fyne.Layout.
func (l pageLayout) MinSize(o []fyne.CanvasObject) fyne.Size {
	return o[1].MinSize().Add(fyne.NewSize(0, 100))
}

const (
	maxNetworkWidth  float32 = 1040
	wideNetworkWidth float32 = 720 // minimum width to show the facts beside the graph
	padNetwork       float32 = 20
)

// draw draws who is online and the delivery status, followed by the details if they are expanded.
func (p *Page) draw(s *kit.Sketch, now time.Time) {
	n := p.Net
	width := min(s.Width-2*padNetwork, maxNetworkWidth)
	x := (s.Width - width) / 2
	s.Y = padNetwork
	if n == nil {
		s.Prose(kit.Tr(phrase.NotKnownYet), kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorMuted}, x, width)
		return
	}
	how, means, tone := n.Summary()
	const mark = 12
	head := kit.Ink{Size: kit.TextSizeHeading + 3, Color: theme.ColorNameForeground, Bold: true}
	s.Add(kit.Dot(theme.Color(ColorOf(tone)), tone == roomtext.ToneGood), x, s.Y+(head.Height()-mark)/2+1, mark, mark)
	s.Prose(how, head, x+mark+12, width-mark-12)
	s.Y += 2
	if p.delivery != "" {
		s.Prose(p.delivery, kit.Ink{Size: kit.TextSizeBody, Color: theme.ColorNameForeground}, x+mark+12, width-mark-12)
	}
	s.Prose(means, kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorSecondary}, x+mark+12, width-mark-12)
	s.Y += 16
	if alarm := n.Alarm(); alarm != "" {
		s.Card(kit.ColorAlarm, x, width, func(x, width float32) {
			s.Prose(alarm, kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorAlarmText, Bold: true}, x, width)
			s.Prose(kit.Tr(phrase.Report), kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorAlarmText}, x, width)
		})
		s.Y += 12
	}
	if wrong := n.WrongPieces(); wrong != "" {
		s.Card(kit.ColorAlarm, x, width, func(x, width float32) {
			s.Prose(wrong, kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorAlarmText}, x, width)
		})
		s.Y += 12
	}
	if len(n.Members) == 0 { // the members are unknown until the node has joined
		return
	}
	s.Card(kit.ColorBubble, x, width, func(x, width float32) { drawPeople(s, n, x, width) })
	s.Y += 12
	button := p.Details.MinSize()
	s.Add(p.Details, x, s.Y, button.Width, button.Height)
	s.Y += button.Height
	if p.detailed {
		s.Y += 12
		drawDetails(s, n, now, x, width)
	}
	s.Y += padNetwork
}

// drawPeople draws the members, in as many columns as fit, and whether each is online.
func drawPeople(s *kit.Sketch, n *netview.State, x, width float32) {
	const mark, gap = 9, 10
	name := kit.Ink{Size: kit.TextSizeBody, Color: theme.ColorNameForeground}
	below := kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorMuted}
	columns := max(int(width/(14*kit.TextSizeBody)), 1)
	across := width / float32(columns)
	for row := range slices.Chunk(n.Members, columns) {
		for i := range row {
			m, left := &row[i], x+float32(i)*across
			s.Add(kit.Dot(theme.Color(presenceColor(m)), m.Online()), left, s.Y+(name.Height()-mark)/2, mark, mark)
			s.Label(markup.VisibleLine(m.Title), name, left+mark+gap, s.Y, across-mark-2*gap)
			s.Label(m.Presence(), below, left+mark+gap, s.Y+name.Height(), across-mark-2*gap)
		}
		s.Y += name.Height() + below.Height() + gap
	}
	s.Y -= gap
}

// drawDetails draws the connections, the order, the replicas and the elections.
func drawDetails(s *kit.Sketch, n *netview.State, now time.Time, x, width float32) {
	const gap = 12
	graph := func(x, width float32) { drawGraphCard(s, n, x, width) }
	facts := func(x, width float32) { drawOrderFacts(s, n, x, width) }
	switch left := (width - gap) * 0.58; {
	case width >= wideNetworkWidth && fits(n, left):
		drawBeside(s, x, left, gap, width-gap-left, graph, facts)
	case fits(n, width):
		s.Card(kit.ColorBubble, x, width, graph)
		s.Y += gap
		s.Card(kit.ColorBubble, x, width, facts)
	default:
		s.Card(kit.ColorBubble, x, width, facts)
	}
	s.Y += 12
	s.Card(kit.ColorBubble, x, width, func(x, width float32) {
		drawMemberTable(s, n, x, width)
		if apart := n.Apart(); apart != "" {
			s.Y += 12
			s.Prose(apart, kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorSecondary}, x, width)
		}
	})
	s.Y += 12
	s.Card(kit.ColorBubble, x, width, func(x, width float32) { drawTimeline(s, n, now, x, width) })
}

// drawBeside draws two cards side by side, equally high.
func drawBeside(s *kit.Sketch, x, left, gap, right float32, first, second func(x, width float32)) {
	top := s.Y
	one := len(s.Objects)
	s.Card(kit.ColorBubble, x, left, first)
	bottom := s.Y
	s.Y = top
	two := len(s.Objects)
	s.Card(kit.ColorBubble, x+left+gap, right, second)
	s.Y = max(s.Y, bottom)
	for i, width := range map[int]float32{one: left, two: right} {
		s.Objects[i].Resize(fyne.NewSize(width, s.Y-top))
	}
}

// drawGraphCard draws the connection graph and its legend.
func drawGraphCard(s *kit.Sketch, n *netview.State, x, width float32) {
	drawGraph(s, n, x, width)
	small := kit.Ink{Size: kit.TextSizeTiny, Color: kit.ColorMuted}
	if more := len(n.Members); more > maxGraph {
		s.Y += 4
		note := kit.Tr(phrase.MoreMembers, locale.Args{"Count": kit.Lang().Number(uint64(more))})
		s.Centred(note, small, x+width/2, s.Y, width)
		s.Y += small.Height()
	}
	var shown []legend
	for _, t := range edgesOf(n) {
		l := legend{t, phrase.Direct}
		if t.relayed {
			l.text = phrase.Relayed
		}
		if !slices.ContainsFunc(shown, func(o legend) bool { return o.text == l.text }) {
			shown = append(shown, l)
		}
	}
	if len(shown) == 0 {
		return
	}
	s.Y += 10
	for _, l := range shown {
		l.edge.steady, l.edge.faint = true, false
		drawEdge(s, &l.edge, fyne.NewPos(x, s.Y+small.Height()/2), fyne.NewPos(x+26, s.Y+small.Height()/2), 2)
		x += 32 + s.Label(kit.Tr(l.text), small, x+32, s.Y, width) + 18
	}
	s.Y += small.Height()
}

// legend is an entry of the graph's legend.
type legend struct {
	edge edge
	text string
}

// drawOrderFacts draws the facts about message ordering, with the first in bold.
func drawOrderFacts(s *kit.Sketch, n *netview.State, x, width float32) {
	for i, f := range n.Facts() {
		value := kit.Ink{Size: kit.TextSizeBody, Color: theme.ColorNameForeground, Bold: i == 0}
		if i == 0 && n.Alarm() != "" {
			value.Color = theme.ColorNameError
		}
		s.Prose(f.Label, kit.Ink{Size: kit.TextSizeTiny, Color: kit.ColorMuted}, x, width)
		s.Prose(f.Value, value, x, width)
		s.Y += 12
	}
	s.Y -= 12
}

func columnWidth(c *netview.Column) float32 {
	if c.Figures {
		return 8 * kit.TextSizeSmall
	}
	return 17 * kit.TextSizeSmall
}

// drawMemberTable draws each member's status as a table, or as a list if the columns do not fit.
func drawMemberTable(s *kit.Sketch, n *netview.State, x, width float32) {
	const gap = 12
	columns := n.Columns()
	name := width
	for i := range columns {
		name -= columnWidth(&columns[i])
	}
	if name < 11*kit.TextSizeSmall {
		drawMemberList(s, n, x, width)
		return
	}
	cells := func(text func(c *netview.Column) (string, kit.Ink), y float32) {
		at := x + name
		for i := range columns {
			c := &columns[i]
			words, k := text(c)
			room, shift := columnWidth(c)-gap, float32(0)
			words = typeset.FitLine(words, room, k.Size, k.Bold)
			if c.Figures {
				shift = room - typeset.TextWidth(words, k.Size, fyne.TextStyle{Bold: k.Bold})
			}
			s.Label(words, k, at+shift, y, room+1)
			at += columnWidth(c)
		}
	}
	title := kit.Ink{Size: kit.TextSizeTiny, Color: kit.ColorMuted}
	s.Label(kit.Tr(phrase.Member), title, x, s.Y, name-gap)
	cells(func(c *netview.Column) (string, kit.Ink) { return c.Title, title }, s.Y)
	s.Y += title.Height() + 4
	k := kit.Ink{Size: kit.TextSizeSmall, Color: theme.ColorNameForeground}
	high := k.Height() + 14
	for i := range n.Members {
		m := &n.Members[i]
		s.Add(canvas.NewRectangle(theme.Color(theme.ColorNameSeparator)), x, s.Y, width, 1)
		drawMemberName(s, m, x, s.Y+(high-k.Height())/2, name-gap)
		cells(func(c *netview.Column) (string, kit.Ink) {
			if c == &columns[len(columns)-1] && n.Differs(m) {
				return c.Text(m), kit.Ink{Size: kit.TextSizeSmall, Color: theme.ColorNameError, Bold: true}
			}
			return c.Text(m), k
		}, s.Y+(high-k.Height())/2)
		s.Y += high
	}
	s.Y -= 6
}

// drawMemberList is the narrow form of the member table, with the status below each name.
func drawMemberList(s *kit.Sketch, n *netview.State, x, width float32) {
	const indent, gap = 17, 10
	for i := range n.Members {
		m := &n.Members[i]
		if i > 0 {
			s.Add(canvas.NewRectangle(theme.Color(theme.ColorNameSeparator)), x, s.Y, width, 1)
			s.Y += gap
		}
		drawMemberName(s, m, x, s.Y, width)
		s.Y += kit.TextHeight(kit.TextSizeSmall)
		k := kit.Ink{Size: kit.TextSizeTiny, Color: kit.ColorMuted}
		if n.Differs(m) {
			k.Color = theme.ColorNameError
		}
		s.Prose(n.Row(m), k, x+indent, width-indent)
		s.Y += gap
	}
	s.Y -= gap
}

// drawMemberName draws a dot, the leader's crown and the name.
func drawMemberName(s *kit.Sketch, m *netview.Member, x, y, width float32) {
	const mark = 9
	k := kit.Ink{Size: kit.TextSizeSmall, Color: theme.ColorNameForeground, Bold: m.Self}
	s.Add(kit.Dot(theme.Color(presenceColor(m)), m.Online()), x, y+(k.Height()-mark)/2+0.5, mark, mark)
	left, room := x+mark+8, width-mark-8
	if m.Leader {
		s.Add(crown(), left, y+(k.Height()-10)/2, 14, 10)
		left, room = left+19, room-19
	}
	s.Label(markup.VisibleLine(m.Title), k, left, y, room)
}

// drawTimeline draws a timeline of leader and epoch changes, newest first.
func drawTimeline(s *kit.Sketch, n *netview.State, now time.Time, x, width float32) {
	turns := n.Status.Turns
	const mark, gap = 9, 10
	k := kit.Ink{Size: kit.TextSizeSmall, Color: theme.ColorNameForeground}
	muted := kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorMuted}
	clock := 9.8 * kit.TextSizeSmall
	above := width < 3*clock // there is no room for the time beside the words
	left := x + clock
	if above {
		left = x
	}
	s.Prose(kit.Tr(phrase.Since), kit.Ink{Size: kit.TextSizeTiny, Color: kit.ColorMuted}, x, width)
	s.Y += 6
	if len(turns) == 0 {
		s.Prose(kit.Tr(phrase.NoTurns), k, x, width)
		return
	}
	for i, t := range slices.Backward(turns[max(len(turns)-chat.MaxTurns, 0):]) {
		top, words := s.Y, left+mark+gap
		thread := canvas.NewRectangle(theme.Color(kit.ColorMuted))
		s.Objects = append(s.Objects, thread)
		bead := canvas.NewCircle(theme.Color(theme.ColorNamePrimary))
		if t.Type == chat.EventLeader && t.Leader == "" {
			bead.FillColor = theme.Color(kit.ColorOffline)
		}
		s.Add(bead, left, s.Y+(k.Height()-mark)/2, mark, mark)
		if above {
			s.Prose(netview.TurnTime(t.Time, now), muted, words, x+width-words)
		} else {
			s.Label(netview.TurnTime(t.Time, now), muted, x, s.Y, clock-gap)
		}
		s.Prose(n.TurnText(&t), k, words, x+width-words)
		s.Y += 8
		if i > 0 {
			kit.Put(thread, left+mark/2, top+k.Height()/2, 1, s.Y-top)
		}
	}
	s.Y -= 8
}
