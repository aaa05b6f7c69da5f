package ui

import (
	"cmp"
	"image/color"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
)

// maxSeveral is how many messages can be selected. They fit among maxDrafts.
const maxSeveral = 50

// several has the whole messages that are selected, and the bar that takes the place of the header meanwhile.
type several struct {
	OnForward, OnDelete, OnSave func([]chat.Message)
	OnTurn                      func() // selecting began or ended
	OnFull                      func()

	root                           *fyne.Container
	count                          *paint
	saver, copier, forward, remove *button

	list          *messageList
	on, mayDelete bool
	held          []chat.Message // by the list
	messages      []chat.Message // the selected ones, oldest first; they stay when the list lets go of them
	last          string         // id of the one that was clicked last
	byKeys        bool           // selecting lasts even while nothing is selected, so that no key reaches the composer
	took          bool           // the last click
}

func newSeveral(list *messageList) *several {
	s := &several{list: list}
	s.count = &paint{place: func(size fyne.Size) []fyne.CanvasObject {
		k, bold := &sketch{}, ink{textSizeBody, colorText, true}
		k.word(tr(textSelected, args{"Count": len(s.messages)}), bold, 0, (size.Height-bold.height())/2, size.Width)
		return k.objects
	}}
	s.count.ExtendBaseWidget(s.count)
	s.copier = newIconButton(tr(textCopy), theme.ContentCopyIcon(), func() {
		list.copy(fyne.CurrentApp().Clipboard())
		s.clear()
	})
	s.saver = newIconButton(tr(textFileSave), theme.DownloadIcon(), func() {
		s.OnSave(s.messages)
		s.clear()
	})
	s.forward = newButton(tr(textForward), nil, func() { s.OnForward(s.messages) })
	s.remove = newButton(tr(textDelete), nil, func() { s.OnDelete(s.messages) })
	s.root = container.NewStack(padded(0, 0, 8, padEdge, container.NewBorder(nil, nil,
		container.NewCenter(newIconButton(tr(textCancel), theme.CancelIcon(), s.clear)),
		container.NewCenter(container.NewHBox(s.saver, s.copier, s.forward, s.remove)), s.count)))
	s.root.Hide()
	return s
}

// active reports whether messages are being selected. A list by itself has a nil s.
func (s *several) active() bool { return s != nil && s.on }

func (s *several) has(id string) bool { return indexIn(s.messages, id) >= 0 }

func (s *several) clear() {
	s.byKeys = false
	s.set(nil)
}

func (s *several) set(messages []chat.Message) {
	was := s.active()
	if !was && len(messages) == 0 {
		return
	}
	slices.SortStableFunc(messages, func(a, b chat.Message) int { return strings.Compare(a.Position, b.Position) })
	s.messages, s.on = messages, len(messages) > 0 || s.byKeys
	enable(s.copier, slices.ContainsFunc(messages, hasContent))
	enable(s.saver, slices.ContainsFunc(messages, hasFile))
	enable(s.forward, !s.copier.Disabled())
	s.count.Refresh()
	s.list.unselect() // text; this also draws the marks
	if was != s.active() {
		s.list.unlight()
		s.OnTurn()
	}
	enable(s.remove, s.mayDelete && len(messages) > 0)
}

// hold takes the messages that the list has now. The selected ones may read otherwise.
func (s *several) hold(held []chat.Message) {
	s.held = held
	now := slices.Clone(s.messages)
	for i := range now {
		if j := indexIn(held, now[i].ID); j >= 0 {
			now[i] = held[j]
		}
	}
	s.set(now)
}

// toggle selects a message, or lets it go.
func (s *several) toggle(id string) {
	if s.last = id; s.has(id) {
		s.set(slices.DeleteFunc(slices.Clone(s.messages), func(m chat.Message) bool { return m.ID == id }))
	} else {
		s.add(id, id)
	}
}

// toggleLit is toggle for the space bar.
func (s *several) toggleLit() {
	s.byKeys = true
	s.toggle(cmp.Or(s.list.lit, s.last))
}

// add selects two messages and all between them.
func (s *several) add(from, to string) {
	i, j := indexIn(s.held, from), indexIn(s.held, to)
	if j < 0 {
		return
	}
	if i < 0 {
		i = j
	}
	all := slices.Clone(s.messages)
	for _, m := range s.held[min(i, j) : max(i, j)+1] {
		if spoken(&m) && !s.has(m.ID) {
			all = append(all, m)
		}
	}
	if len(all) > maxSeveral {
		s.OnFull()
		return
	}
	s.last = to
	s.set(all)
}

// click reports whether a click at a height of the list is about whole messages.
func (s *several) click(y float32, with fyne.KeyModifier) bool {
	if s == nil {
		return false
	}
	s.took = s.active() || with&ctrl != 0
	switch i, _ := s.list.rowAt(y); {
	case !s.took || i < 0:
	case with&shift != 0 && s.active():
		s.add(s.last, s.list.rows[i].key)
	default:
		s.toggle(s.list.rows[i].key)
	}
	return s.took
}

// step lights up the next message, or the one before, and returns its id. At the end, the light stays.
func (s *several) step(by int) string {
	l := s.list
	if l.lit == "" && s.active() {
		l.lit = s.last
	}
	if was := l.lit; l.step(by) == "" {
		l.lit = was
		l.settle()
	}
	return l.lit
}

// extend steps, and selects on the way.
func (s *several) extend(by int) {
	from := s.list.lit
	s.add(from, s.step(by))
}

// key reports whether a key is about the selected messages.
func (s *several) key(name fyne.KeyName) bool {
	switch {
	case !s.active():
		return false
	case name == fyne.KeyUp:
		s.step(-1)
	case name == fyne.KeyDown:
		s.step(1)
	case name == fyne.KeyReturn || name == fyne.KeyEnter:
		s.OnForward(s.messages)
	case (name == fyne.KeyDelete || name == fyne.KeyBackspace) && !s.remove.Disabled():
		s.OnDelete(s.messages)
	default:
		return false
	}
	return true
}

// text is what to copy: of several messages also who wrote each, and when.
func (s *several) text() string {
	var said []string
	for _, m := range s.messages {
		switch r := rowOf(&m); {
		case !hasContent(m):
		case len(s.messages) == 1:
			return visible(r.body)
		default:
			said = append(said, r.signed(visible(r.body)))
		}
	}
	return strings.Join(said, "\n\n")
}

// marks returns a circle beside each message in view, with a tick if it is selected.
func (s *several) marks() []fyne.CanvasObject {
	if !s.active() {
		return nil
	}
	l, k := s.list, &sketch{}
	for i, y := l.anchor, l.offset; i < min(l.last, len(l.rows)); i++ {
		r := &l.rows[i]
		if y += l.height(i); r.kind != rowMessage {
			continue
		}
		at := fyne.NewPos(padEdge, y-sizeAvatar)
		if !r.mine { // the circle takes the place of the face
			k.add(canvas.NewCircle(theme.Color(theme.ColorNameBackground)), at.X-1, at.Y-1, sizeAvatar+2, sizeAvatar+2)
		}
		if s.has(r.key) {
			tint := color.NRGBAModel.Convert(selectionInk()).(color.NRGBA)
			tint.A /= 3
			k.add(canvas.NewRectangle(tint), 0, y-l.height(i)+padRow/2, l.Size().Width, l.height(i))
		}
		k.check(at.AddXY((sizeAvatar-sizeCheck)/2, sizeAvatar-sizeCheck-6), s.has(r.key))
	}
	return k.objects
}

const sizeCheck = 20 // points across

// check draws a circle, with a tick if it is on.
func (s *sketch) check(at fyne.Position, on bool) {
	if !on {
		s.add(dot(theme.Color(colorMuted), false), at.X, at.Y, sizeCheck, sizeCheck)
		return
	}
	s.add(dot(theme.Color(theme.ColorNamePrimary), true), at.X, at.Y, sizeCheck, sizeCheck)
	for _, end := range []fyne.Position{at.AddXY(5, 10), at.AddXY(15, 6)} {
		s.objects = append(s.objects, &canvas.Line{Position1: at.AddXY(8.5, 14), Position2: end, StrokeWidth: 2, StrokeColor: theme.Color(theme.ColorNameForegroundOnPrimary)})
	}
}

// buildSeveral says what is done with the selected messages.
func (c *conversation) buildSeveral() {
	s := c.list.several
	s.OnSave = func(messages []chat.Message) { c.saveFiles(c.shown.room, messages) }
	s.OnFull = func() { c.notice.say(tr(textSelectFull, args{"Count": maxSeveral}), "") }
	s.OnForward = func(messages []chat.Message) {
		c.dialogs.askForward(c.shown.room, c.shown.view.Username, messages, s.clear)
	}
	s.OnDelete = func(messages []chat.Message) {
		room, _ := c.shown.openRoom()
		c.dialogs.askDelete(room, c.shown.view.Username, messages, func() {
			if s.clear(); indexIn(messages, c.reply.to.id) >= 0 {
				c.answer(quote{})
			}
		})
	}
	s.OnTurn = func() {
		room, _ := c.shown.openRoom()
		s.mayDelete = room.State == chat.Joined
		s.count.min.Height = c.titled.MinSize().Height // nothing moves
		show(s.root, s.active())
		show(c.titled, !s.active())
		c.head.Refresh()
		relayout(c.chat)
		c.OnDone()
	}
}

// items are what the menu of a message offers for it, or for all that are selected if it is among them.
func (s *several) items(m *chat.Message, room *chat.Room) (items []*fyne.MenuItem) {
	messages := []chat.Message{*m}
	if s.has(m.ID) {
		messages = s.messages
	}
	if slices.ContainsFunc(messages, hasContent) {
		items = append(items, fyne.NewMenuItem(tr(textForward)+"…", func() { s.OnForward(messages) }))
	}
	if room.State == chat.Joined {
		items = append(items, fyne.NewMenuItem(tr(textDelete)+"…", func() { s.OnDelete(messages) }))
	}
	if spoken(m) && !s.has(m.ID) {
		items = append(items, fyne.NewMenuItem(tr(textSelect), func() { s.toggle(m.ID) }))
	}
	return items
}
