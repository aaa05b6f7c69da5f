package kit

import (
	"cmp"
	"image"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/fold"
)

// PickItem is an item of a Picker, such as a room, a person or a search hit.
type PickItem struct {
	Key   string // identifies the item in a [MultiPicker]
	Title string
	When  string
	By    string // the author of the text, and a colon; may be ""
	Text  string
	Query string // the words that were searched for
	Who   string // the ID that determines the colour of the dot or avatar

	Heading string // section heading drawn above this item

	Icon             fyne.ThemeIconName // replaces the coloured dot; "" = none
	Face             bool               // draw an avatar instead of the dot
	Tickable, Ticked bool               // a tickable item has a checkbox, and an icon or avatar
}

// Picker is a search field with a list of matches below it. Up, Down and Enter operate the list while the
// field keeps the focus.
type Picker struct {
	OnType     func(text string) // receives the trimmed text
	OnPick     func(i int)
	OnClose    func()
	OnShortcut func(fyne.Shortcut) bool  // gets every shortcut first, and reports whether it took it; may be nil
	OnSize     func()                    // called when the height may have changed; may be nil
	OnDown     func()                    // called for Down while there is nothing to choose; may be nil
	OnKey      func(*fyne.KeyEvent) bool // gets every key first, and reports whether it took it; may be nil
	OnMore     func()                    // called when the list nears its end; may be nil
	Later      func(func())              // runs a function after the current event; needed with OnMore
	Thumbnail  func(i int) image.Image   // returns the picture that replaces the icon of a visible item, or nil; may be nil

	Root        *fyne.Container // set by the caller, who arranges the parts below
	Entry       *PickerEntry
	Shut        *Button
	List        *Choices
	Box         *fyne.Container // contains List
	None        *widget.RichText
	Limit       string // why Items may be incomplete; shown in None
	Items       []PickItem
	chosen      int
	noHighlight bool      // no item is highlighted, because Enter picks none
	First       int       // the item that Rewind highlights
	Most        int       // items visible without scrolling
	stale       bool      // the matches are not known yet
	more        bool      // a call of OnMore is scheduled
	pickPending bool      // Enter was pressed while stale; pick once results arrive
	pickedAt    time.Time // when that Enter was pressed
	ahead       Typeahead // what was typed after that Enter
}

// PickHeight is the height of an item of a Picker.
const PickHeight float32 = 50

// NewPicker returns a picker that shows up to the given number of items without scrolling.
func NewPicker(hint string, most int) *Picker {
	p := &Picker{Most: most}
	p.Entry = &PickerEntry{Picker: p}
	p.Entry.ExtendBaseWidget(p.Entry)
	p.Entry.SetPlaceHolder(Hint(hint))
	p.Entry.OnChanged = func(text string) {
		p.stale, p.pickPending = true, false
		p.OnType(strings.TrimSpace(text))
	}
	p.List = NewChoices(
		func() int { return len(p.Items) },
		func() fyne.CanvasObject { return NewPickCell() },
		func(i widget.ListItemID, o fyne.CanvasObject) {
			if p.Thumbnail != nil {
				o.(*PickCell).Thumbnail = p.Thumbnail(i)
			}
			o.(*PickCell).set(p.Items[i], i == p.chosen && !p.noHighlight)
			p.reached(i)
		},
	)
	p.List.OnChoose = func(i int) {
		p.Choose(i)
		p.pick()
	}
	p.None = Paragraph(Tr(phrase.Nothing), theme.SizeNameCaptionText, ColorMuted, false)
	p.Box = container.New(&FixedHeight{}, p.List, NewWheel(&p.List.List))
	p.Shut = NewIconButton(Tr(phrase.Close), theme.CancelIcon(), func() { p.OnClose() })
	p.Box.Hide()
	p.None.Hide()
	return p
}

// reached schedules OnMore if item i is near the end. The call is deferred because reached runs during
// layout.
func (p *Picker) reached(i int) {
	const ahead = 10 // items
	if p.OnMore == nil || p.more || i < len(p.Items)-ahead {
		return
	}
	p.more = true
	p.Later(func() {
		p.more = false
		p.OnMore()
	})
}

// Set replaces the items and scrolls to the top. asked means that a search has finished, so an empty list
// shows "nothing found".
func (p *Picker) Set(items []PickItem, asked bool) {
	p.Rewind()
	p.Update(items, asked)
}

// Rewind highlights the item First and scrolls to the top.
func (p *Picker) Rewind() {
	p.chosen = p.First
	p.List.ScrollToTop()
}

// Update is like Set, but keeps the highlight and the scroll position.
func (p *Picker) Update(items []PickItem, asked bool) {
	p.makeRoomForHeadings(items)
	p.Items, p.chosen = items, max(min(p.chosen, len(items)-1), 0)
	p.Box.Layout.(*FixedHeight).Height = float32(min(len(items), p.Most)) * (PickHeight + theme.Padding())
	p.Box.Hidden = len(items) == 0
	SetParagraph(p.None, cmp.Or(p.Limit, Tr(phrase.Nothing)))
	p.None.Hidden = len(items) > 0 && p.Limit == "" || !asked
	p.List.Refresh()
	p.Root.Refresh()
	if p.OnSize != nil {
		p.OnSize()
	}
	p.stale = len(items) == 0 && !asked
	if p.pickPending && !p.stale {
		p.pick()
		p.ahead.Replay(p.Entry.focused())
	}
}

// makeRoomForHeadings changes the height of the rows that get a heading, or lose it.
func (p *Picker) makeRoomForHeadings(items []PickItem) {
	was := p.Items
	p.Items = items // SetItemHeight redraws from p.Items
	headed := func(in []PickItem, i int) bool { return i < len(in) && in[i].Heading != "" }
	for i := range max(len(was), len(items)) {
		if headed(items, i) {
			p.List.SetItemHeight(i, PickHeight+headingHeight())
		} else if headed(was, i) {
			p.List.SetItemHeight(i, PickHeight)
		}
	}
}

func headingHeight() float32 { return TextHeight(TextSizeSmall) + 10 }

// Clear empties the field and the list.
func (p *Picker) Clear() {
	p.Entry.SetText("")
	p.Set(nil, false)
}

// Chosen returns the index of the highlighted item.
func (p *Picker) Chosen() int { return p.chosen }

// Choose highlights an item and scrolls to it.
func (p *Picker) Choose(i int) {
	if i < 0 || i >= len(p.Items) || i == p.chosen {
		return
	}
	was := p.chosen
	p.chosen = i
	p.List.RefreshItem(was)
	p.List.RefreshItem(i)
	p.List.ScrollTo(i)
}

// pick calls OnPick for the highlighted item, or defers that until the results arrive.
func (p *Picker) pick() {
	p.pickPending, p.pickedAt = p.stale, time.Now()
	if !p.stale && p.chosen < len(p.Items) {
		p.OnPick(p.chosen)
	}
}

// FixedHeight is a layout with a fixed minimum height.
type FixedHeight struct{ Height float32 }

// Layout implements fyne.Layout.
func (t *FixedHeight) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	for _, o := range objects {
		Put(o, 0, 0, size.Width, size.Height)
	}
}

// MinSize implements fyne.Layout.
func (t *FixedHeight) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.NewSize(120, t.Height) }

// PickerEntry is the field of a picker.
type PickerEntry struct {
	widget.Entry
	Picker *Picker
	window fyne.Canvas // nil until the field gets the focus
}

// TypedKey implements fyne.Focusable.
func (e *PickerEntry) TypedKey(k *fyne.KeyEvent) {
	p := e.Picker
	cancels := k.Name == fyne.KeyEscape && (len(p.ahead) == 0 || time.Since(p.pickedAt) > escapeAfter)
	if p.pickPending && !cancels {
		p.ahead.AddKey(k)
		return
	}
	if p.OnKey != nil && p.OnKey(k) {
		return
	}
	switch k.Name {
	case fyne.KeyUp:
		p.Choose(p.chosen - 1)
	case fyne.KeyDown:
		if len(p.Items) == 0 && p.OnDown != nil {
			p.OnDown()
			return
		}
		p.Choose(p.chosen + 1)
	case fyne.KeyPageUp:
		p.Choose(max(p.chosen-p.Most, 0))
	case fyne.KeyPageDown:
		p.Choose(min(p.chosen+p.Most, len(p.Items)-1))
	case fyne.KeyReturn, fyne.KeyEnter:
		p.pick()
	case fyne.KeyEscape:
		p.ahead = nil
		p.OnClose()
	default:
		TypeKey(&e.Entry, k)
	}
}

// TypedRune implements fyne.Focusable.
func (e *PickerEntry) TypedRune(r rune) {
	if e.Picker.pickPending {
		e.Picker.ahead.AddRune(r)
		return
	}
	e.Entry.TypedRune(r)
}

// FocusLost implements fyne.Focusable. If the user turns to something else, a pending pick must not undo that later.
// The text that was typed after Enter then stays in the field.
func (e *PickerEntry) FocusLost() {
	e.Entry.FocusLost()
	if p := e.Picker; p.pickPending {
		p.pickPending = false
		e.Append(p.ahead.TakeText())
	}
}

// focused returns a function that returns the focused widget of the field's window, or nil.
func (e *PickerEntry) focused() func() fyne.Focusable {
	if e.window == nil {
		return func() fyne.Focusable { return e }
	}
	return e.window.Focused
}

// FocusGained implements fyne.Focusable.
func (e *PickerEntry) FocusGained() {
	e.window = keyCanvasOf(e)
	e.Entry.FocusGained()
}

// TypedShortcut implements fyne.Shortcutable.
func (e *PickerEntry) TypedShortcut(s fyne.Shortcut) {
	if e.Picker.pickPending {
		e.Picker.ahead.AddShortcut(s)
		return
	}
	if e.Picker.OnShortcut == nil || !e.Picker.OnShortcut(s) {
		e.Entry.TypedShortcut(s)
	}
}

// HighlightBackground returns the background for a highlighted cell of the given size.
func HighlightBackground(size fyne.Size) fyne.CanvasObject {
	back := canvas.NewRectangle(theme.Color(theme.ColorNameSelection))
	back.CornerRadius = 8
	return Put(back, 0, 0, size.Width, size.Height)
}

// PickCell draws one item.
type PickCell struct {
	Paint
	Item      PickItem
	Thumbnail image.Image // replaces the icon; may be nil
	chosen    bool
}

// NewPickCell returns a cell without an item.
func NewPickCell() *PickCell {
	c := &PickCell{}
	c.Min = fyne.NewSize(120, PickHeight)
	c.Place = c.Draw
	c.ExtendBaseWidget(c)
	return c
}

func (c *PickCell) set(item PickItem, chosen bool) {
	c.Item, c.chosen = item, chosen
	c.Refresh()
}

// Draw returns the objects of the cell at a size.
func (c *PickCell) Draw(size fyne.Size) []fyne.CanvasObject {
	if c.Item.Heading == "" {
		return c.drawItem(size)
	}
	s := &Sketch{Objects: c.drawItem(size.SubtractWidthHeight(0, headingHeight()))}
	for _, o := range s.Objects {
		o.Move(o.Position().AddXY(0, headingHeight()))
	}
	s.Label(c.Item.Heading, Ink{TextSizeSmall, ColorMuted, true}, 8, 5, size.Width-16)
	return s.Objects
}

func (c *PickCell) drawItem(size fyne.Size) []fyne.CanvasObject {
	const mark = 8
	var left, right float32 = 26, 8
	s := &Sketch{}
	if c.chosen {
		s.Objects = append(s.Objects, HighlightBackground(size))
	}
	if c.Item.Tickable {
		right = SizeCheck + 24
		s.Check(fyne.NewPos(size.Width-right+8, (size.Height-SizeCheck)/2), c.Item.Ticked)
	}
	switch y := (size.Height - SizeAvatar) / 2; {
	case c.Thumbnail != nil:
		left = SizeAvatar + 16
		width, height := float32(c.Thumbnail.Bounds().Dx()), float32(c.Thumbnail.Bounds().Dy())
		scale := SizeAvatar / max(width, height)
		thumbnail := NewImage(c.Thumbnail, 4)
		s.Add(thumbnail, 6+(SizeAvatar-width*scale)/2, (size.Height-height*scale)/2, width*scale, height*scale)
	case c.Item.Icon != "":
		left = SizeAvatar + 16
		s.Add(canvas.NewImageFromResource(theme.Icon(c.Item.Icon)), 10, y+4, SizeAvatar-8, SizeAvatar-8)
	case c.Item.Tickable, c.Item.Face:
		left = SizeAvatar + 16
		s.Objects = append(s.Objects, Avatar(c.Item.Who, c.Item.Title, 6, y, SizeAvatar)...)
	default:
		s.Add(canvas.NewCircle(AvatarColor(c.Item.Who)), 9, (size.Height-mark)/2, mark, mark)
	}
	room := size.Width - left - right
	clock := s.RightAligned(c.Item.When, Ink{Size: TextSizeTiny, Color: ColorMuted}, size.Width-right, 7)
	s.Label(c.Item.Title, Ink{TextSizeSmall, ColorText, true}, left, 6, room-clock-8)
	s.Excerpt(c.Item.By, c.Item.Text, c.Item.Query, Ink{Size: TextSizeSmall, Color: ColorMuted}, left, 26, room-12)
	return s.Objects
}

// Matches reports whether name contains every word of text, ignoring case and accents.
func Matches(name, text string) bool {
	name = fold.String(name)
	for word := range strings.FieldsSeq(fold.String(text)) {
		if !strings.Contains(name, word) {
			return false
		}
	}
	return true
}
