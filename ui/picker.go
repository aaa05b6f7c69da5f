package ui

import (
	"cmp"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/chat/search"
)

// pickItem is one thing to choose: a room, or a message that was found.
type pickItem struct {
	title string
	when  string
	by    string // who said text, and a colon; may be ""
	text  string
	query string // the words that were searched for
	who   string // what the mark's colour derives from

	icon             fyne.ThemeIconName // in place of the mark, "" = none
	tickable, ticked bool               // what can be ticked has an icon or a face, and a circle for the tick
}

// picker is a field and, below it, what matches what is typed there. Up, Down
// and Enter choose without leaving the field.
type picker struct {
	OnType     func(text string) // without space around it
	OnPick     func(i int)
	OnClose    func()
	OnShortcut func(fyne.Shortcut) bool // as composer.OnShortcut; may be nil
	OnSize     func()                   // called when it wants another height; may be nil
	OnDown     func()                   // called for Down while there is nothing to choose; may be nil

	root   *fyne.Container // of the parts below, which the user of the picker arranges
	entry  *pickEntry
	shut   *button
	list   *choices
	box    *fyne.Container // around list
	none   *widget.RichText
	limit  string // why there may be more than items; none says it
	items  []pickItem
	chosen int
	most   int  // items in sight at once
	stale  bool // what matches is not known yet
	eager  bool // Enter was pressed meanwhile: the first that comes is picked
}

const pickHeight float32 = 50

func newPicker(hint string, most int) *picker {
	p := &picker{most: most}
	p.entry = &pickEntry{picker: p}
	p.entry.ExtendBaseWidget(p.entry)
	p.entry.SetPlaceHolder(hint)
	p.entry.OnChanged = func(text string) {
		p.stale, p.eager = true, false
		p.OnType(strings.TrimSpace(text))
	}
	p.list = newChoices(
		func() int { return len(p.items) },
		func() fyne.CanvasObject { return newPickCell() },
		func(i widget.ListItemID, o fyne.CanvasObject) { o.(*pickCell).set(p.items[i], i == p.chosen) },
	)
	p.list.OnChoose = func(i int) {
		p.choose(i)
		p.pick()
	}
	p.none = paragraph(tr(textNothing), theme.SizeNameCaptionText, colorMuted, false)
	p.box = container.New(&tall{}, p.list, newWheel(&p.list.List))
	p.shut = newIconButton(tr(textClose), theme.CancelIcon(), func() { p.OnClose() })
	p.box.Hide()
	p.none.Hide()
	return p
}

// newFinder makes a picker that lies across a room.
func newFinder(filters fyne.CanvasObject) *picker {
	p := newPicker(tr(textSearchHint), 4)
	p.root = container.NewStack(newGround(theme.ColorNameOverlayBackground, 0),
		padded(6, 6, padEdge-4, 8, column(4, container.NewBorder(nil, nil, nil, p.shut, p.entry), filters, p.box, p.none)))
	p.root.Hide()
	return p
}

// set shows what there is to choose; asked says that nothing means nothing found.
func (p *picker) set(items []pickItem, asked bool) {
	p.items, p.chosen = items, 0
	p.box.Layout.(*tall).height = float32(min(len(items), p.most)) * (pickHeight + theme.Padding())
	p.box.Hidden = len(items) == 0
	setParagraph(p.none, cmp.Or(p.limit, tr(textNothing)))
	p.none.Hidden = len(items) > 0 && p.limit == "" || !asked
	p.list.Refresh()
	p.list.ScrollToTop()
	p.root.Refresh()
	if p.OnSize != nil {
		p.OnSize()
	}
	p.stale = len(items) == 0 && !asked
	if p.eager && !p.stale {
		p.pick()
	}
}

func (p *picker) clear() {
	p.entry.SetText("")
	p.set(nil, false)
}

func (p *picker) choose(i int) {
	if i < 0 || i >= len(p.items) || i == p.chosen {
		return
	}
	was := p.chosen
	p.chosen = i
	p.list.RefreshItem(was)
	p.list.RefreshItem(i)
	p.list.ScrollTo(i)
}

// pick chooses what is marked, once it is known.
func (p *picker) pick() {
	p.eager = p.stale
	if !p.stale && p.chosen < len(p.items) {
		p.OnPick(p.chosen)
	}
}

// tall gives its content a height.
type tall struct{ height float32 }

// Layout implements fyne.Layout.
func (t *tall) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	for _, o := range objects {
		put(o, 0, 0, size.Width, size.Height)
	}
}

// MinSize implements fyne.Layout.
func (t *tall) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.NewSize(120, t.height) }

// pickEntry is the field of a picker.
type pickEntry struct {
	widget.Entry
	picker *picker
}

// TypedKey implements fyne.Focusable.
func (e *pickEntry) TypedKey(k *fyne.KeyEvent) {
	p := e.picker
	switch k.Name {
	case fyne.KeyUp:
		p.choose(p.chosen - 1)
	case fyne.KeyDown:
		if len(p.items) == 0 && p.OnDown != nil {
			p.OnDown()
			return
		}
		p.choose(p.chosen + 1)
	case fyne.KeyPageUp:
		p.choose(max(p.chosen-p.most, 0))
	case fyne.KeyPageDown:
		p.choose(min(p.chosen+p.most, len(p.items)-1))
	case fyne.KeyReturn, fyne.KeyEnter:
		p.pick()
	case fyne.KeyEscape:
		p.OnClose()
	default:
		e.Entry.TypedKey(k)
	}
}

// TypedShortcut implements fyne.Shortcutable.
func (e *pickEntry) TypedShortcut(s fyne.Shortcut) {
	if e.picker.OnShortcut == nil || !e.picker.OnShortcut(s) {
		e.Entry.TypedShortcut(s)
	}
}

// chosenGround is what a chosen cell of so much is drawn on.
func chosenGround(size fyne.Size) fyne.CanvasObject {
	back := canvas.NewRectangle(theme.Color(theme.ColorNameSelection))
	back.CornerRadius = 8
	return put(back, 0, 0, size.Width, size.Height)
}

// pickCell draws one item.
type pickCell struct {
	paint
	item   pickItem
	chosen bool
}

func newPickCell() *pickCell {
	c := &pickCell{}
	c.min = fyne.NewSize(120, pickHeight)
	c.place = c.draw
	c.ExtendBaseWidget(c)
	return c
}

func (c *pickCell) set(item pickItem, chosen bool) {
	c.item, c.chosen = item, chosen
	c.Refresh()
}

func (c *pickCell) draw(size fyne.Size) []fyne.CanvasObject {
	const mark = 8
	var left, right float32 = 26, 8
	s := &sketch{}
	if c.chosen {
		s.objects = append(s.objects, chosenGround(size))
	}
	if c.item.tickable {
		right = sizeCheck + 24
		s.check(fyne.NewPos(size.Width-right+8, (size.Height-sizeCheck)/2), c.item.ticked)
	}
	switch y := (size.Height - sizeAvatar) / 2; {
	case c.item.icon != "":
		left = sizeAvatar + 16
		s.add(canvas.NewImageFromResource(theme.Icon(c.item.icon)), 10, y+4, sizeAvatar-8, sizeAvatar-8)
	case c.item.tickable:
		left = sizeAvatar + 16
		s.objects = append(s.objects, face(c.item.who, c.item.title, 6, y, sizeAvatar)...)
	default:
		s.add(canvas.NewCircle(avatarColor(c.item.who)), 9, (size.Height-mark)/2, mark, mark)
	}
	room := size.Width - left - right
	clock := s.ending(c.item.when, ink{size: textSizeTiny, color: colorMuted}, size.Width-right, 7)
	s.word(c.item.title, ink{textSizeSmall, colorText, true}, left, 6, room-clock-8)
	s.said(c.item.by, c.item.text, c.item.query, ink{size: textSizeSmall, color: colorMuted}, left, 26, room-12)
	return s.objects
}

func roomItem(r *chat.Room) pickItem {
	who, text, _ := roomPreview(r)
	item := pickItem{title: visibleLine(r.Name), by: who, text: text, who: r.ID}
	if r.Unread > 0 {
		item.when = textOfNew(r.Unread)
	}
	return item
}

// hitItem shows a message that was found by a text, in the words around the
// first of it.
func hitItem(m *chat.Message, text, title string, now time.Time) pickItem {
	const lead = 24  // characters before what was found
	const most = 400 // bytes
	whole := visibleLine(m.Text)
	if m.File != nil {
		whole = "📎 " + visibleLine(m.File.Name) + "  " + whole
	}
	if hits := search.Hits(whole, text); len(hits) > 0 {
		if before := []rune(whole[:hits[0].From]); len(before) > lead {
			whole = "…" + string(before[len(before)-lead:]) + whole[hits[0].From:]
		}
	}
	return pickItem{title: title, who: m.SenderID, when: textOfMoment(m.Time.Local(), now), text: cut(whole, most), query: text}
}

// matches says whether every word of text is in name, regardless of case.
func matches(name, text string) bool {
	name = strings.ToLower(name)
	for word := range strings.FieldsSeq(strings.ToLower(text)) {
		if !strings.Contains(name, word) {
			return false
		}
	}
	return true
}
