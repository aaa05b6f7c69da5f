package kit

import (
	"image/color"
	"slices"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/view/monogram"
	"tertulia/ui/internal/textedit"
)

// This file has the fields and buttons used in dialogs. Fyne delivers a key only to the focused widget, so
// these widgets forward unused keys to the window. That makes Enter and Escape work wherever the focus is.

// ForwardKey forwards a key event to the window that contains from.
func ForwardKey(from fyne.CanvasObject, e *fyne.KeyEvent) {
	c := keyCanvasOf(from)
	if c == nil {
		return
	}
	if typed := c.OnTypedKey(); typed != nil {
		typed(e)
	}
}

// keyCanvasOf returns the canvas of a widget that has got a key, or nil. The toolkit knows a widget's canvas only once it
// has drawn the widget, and a fast typist reaches a new dialog before that.
func keyCanvasOf(o fyne.CanvasObject) fyne.Canvas {
	driver := fyne.CurrentApp().Driver()
	if c := driver.CanvasForObject(o); c != nil {
		return c
	}
	for _, win := range driver.AllWindows() {
		if focused, _ := win.Canvas().Focused().(fyne.CanvasObject); focused == o {
			return win.Canvas()
		}
	}
	return nil
}

// Entry is a single-line text field.
type Entry struct {
	widget.Entry
	OnShortcut func(fyne.Shortcut) bool // gets every shortcut first, and reports whether it took it; may be nil
}

// NewEntry returns an empty field with hint as its placeholder.
func NewEntry(hint string) *Entry {
	e := &Entry{}
	e.ExtendBaseWidget(e)
	e.SetPlaceHolder(Hint(hint))
	return e
}

// FocusGained implements fyne.Focusable.
func (e *Entry) FocusGained() {
	e.Entry.FocusGained()
	followFocus(e, labelHeight())
}

// Hint formats text as the placeholder of a Fyne entry, with a leading space to keep it clear of the caret.
func Hint(text string) string {
	if text == "" {
		return ""
	}
	return " " + text
}

// TypedKey implements fyne.Focusable.
func (e *Entry) TypedKey(k *fyne.KeyEvent) {
	switch k.Name {
	case fyne.KeyEscape:
		ForwardKey(e, k)
		return
	case fyne.KeyUp, fyne.KeyDown, fyne.KeyPageUp, fyne.KeyPageDown:
		if !e.MultiLine {
			scrollSheet(e, k)
		}
	}
	TypeKey(&e.Entry, k)
}

// TypedShortcut implements fyne.Shortcutable.
func (e *Entry) TypedShortcut(s fyne.Shortcut) {
	if e.OnShortcut == nil || !e.OnShortcut(s) {
		e.Entry.TypedShortcut(s)
	}
}

// TypeKey sends a key to a Fyne entry. Fyne moves and deletes by code point, so TypeKey repeats the key to
// cover a whole grapheme cluster.
func TypeKey(e *widget.Entry, k *fyne.KeyEvent) {
	erases := k.Name == fyne.KeyBackspace || k.Name == fyne.KeyDelete
	moves := k.Name == fyne.KeyLeft || k.Name == fyne.KeyRight
	times := 1
	selected := e.SelectedText() != ""
	erasesCharacter := erases && !selected
	movesByCharacter := moves && (!selected || CurrentModifiers()&Shift != 0)
	if erasesCharacter || movesByCharacter {
		letters := []rune(e.Text)
		at := len(string(letters[:min(e.CursorTextOffset(), len(letters))]))
		text := textedit.New(len(e.Text))
		text.Reset(e.Text)
		from, to := at, text.Next(at)
		if k.Name == fyne.KeyBackspace || k.Name == fyne.KeyLeft {
			from, to = text.Previous(at), at
		}
		times = max(utf8.RuneCountInString(e.Text[from:max(from, to)]), 1)
	}
	for range times {
		e.TypedKey(k)
	}
}

// Remark is a line of help or error text below a field. An empty remark takes no space.
type Remark struct {
	OnSize func() // called when the text changes; may be nil

	Text *widget.RichText
}

// NewRemark returns an empty remark.
func NewRemark() *Remark {
	r := &Remark{Text: Small("")}
	r.Text.Hide()
	return r
}

// Set sets the text, in the error colour if wrong is set.
func (r *Remark) Set(words string, wrong bool) {
	segment := r.Text.Segments[0].(*widget.TextSegment)
	if segment.Text == words {
		return
	}
	segment.Text, segment.Style.ColorName = words, ColorMuted
	if wrong {
		segment.Style.ColorName = theme.ColorNameError
	}
	r.Text.Refresh()
	SetVisible(r.Text, words != "")
	if r.OnSize != nil {
		r.OnSize()
	}
}

// Focus gives e the keyboard focus.
func Focus(e *Entry) {
	if c := fyne.CurrentApp().Driver().CanvasForObject(e); c != nil {
		c.Focus(e)
	}
}

// Button is a button that Enter as well as Space activates, without losing the focus. It draws a focus ring,
// because Fyne's focus tint is not visible on every background.
type Button struct {
	widget.Button
	ring  *canvas.Rectangle
	Label string // tooltip text
	Tip   *Tip   // the tooltip that displays Label

	modest bool // shows its focus only by a thin grey ring, so that it does not outshine the main action
	red    bool // draws its text in red
}

// NewButton returns a button. icon may be nil.
func NewButton(text string, icon fyne.Resource, tap func()) *Button {
	b := &Button{}
	b.ExtendBaseWidget(b)
	b.Text = text
	b.Icon = icon
	b.OnTapped = tap
	return b
}

// NewDangerButton returns a button with red text and no background, for a destructive action beside a row or a primary action.
func NewDangerButton(text string, tap func()) *Button {
	b := NewButton(text, nil, tap)
	b.Importance, b.red = widget.LowImportance, true
	return b
}

// NewIconButton returns an icon-only button without a background.
func NewIconButton(label string, icon fyne.Resource, tap func()) *Button {
	b := NewButton("", quiet(icon), tap)
	b.Label = label
	b.Importance = widget.LowImportance
	return b
}

// CreateRenderer implements fyne.Widget.
func (b *Button) CreateRenderer() fyne.WidgetRenderer {
	b.ring = canvas.NewRectangle(color.Transparent)
	b.ring.StrokeWidth = 2
	b.ring.Hide()
	r := &ringed{WidgetRenderer: b.Button.CreateRenderer(), ring: b.ring, inset: ringInset}
	r.restyle = func() {
		for _, o := range r.WidgetRenderer.Objects() {
			if label, ok := o.(*widget.RichText); ok && b.red && !b.Disabled() {
				label.Segments[0].(*widget.TextSegment).Style.ColorName = theme.ColorNameError
				label.Refresh()
			}
		}
	}
	r.restyle()
	return r
}

// FocusGained implements fyne.Focusable.
func (b *Button) FocusGained() {
	b.mark(true)
	if b.modest {
		b.Refresh()
	} else {
		b.Button.FocusGained()
	}
	followFocus(b, 0)
}

// FocusLost implements fyne.Focusable.
func (b *Button) FocusLost() {
	b.mark(false)
	b.Button.FocusLost()
}

func (b *Button) mark(focused bool) {
	if b.ring == nil {
		return
	}
	b.ring.StrokeColor = theme.Color(theme.ColorNamePrimary)
	if b.Importance == widget.HighImportance || b.Importance == widget.DangerImportance {
		b.ring.StrokeColor = theme.Color(theme.ColorNameForegroundOnPrimary)
	}
	if b.modest {
		b.ring.StrokeColor, b.ring.StrokeWidth = theme.Color(theme.ColorNameInputBorder), 1
	}
	b.ring.CornerRadius = theme.Size(theme.SizeNameButtonRadius) - ringInset
	b.ring.Hidden = !focused
}

const ringInset = 2

// ringed adds an outline to a renderer of the toolkit.
type ringed struct {
	fyne.WidgetRenderer
	ring    *canvas.Rectangle
	inset   float32
	restyle func() // sets the colours that differ from the toolkit's
}

// Layout implements fyne.WidgetRenderer.
func (r *ringed) Layout(size fyne.Size) {
	r.WidgetRenderer.Layout(size)
	Put(r.ring, r.inset, r.inset, size.Width-2*r.inset, size.Height-2*r.inset)
}

// Refresh implements fyne.WidgetRenderer.
func (r *ringed) Refresh() {
	r.WidgetRenderer.Refresh()
	r.restyle()
}

// Objects implements fyne.WidgetRenderer.
func (r *ringed) Objects() []fyne.CanvasObject {
	return append(slices.Clone(r.WidgetRenderer.Objects()), r.ring)
}

// TypedRune implements fyne.Focusable.
func (b *Button) TypedRune(r rune) {
	if r == ' ' {
		b.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	}
}

// TypedKey implements fyne.Focusable.
func (b *Button) TypedKey(k *fyne.KeyEvent) {
	switch k.Name {
	case fyne.KeySpace: // handled in TypedRune, or the character would reach the next focused widget
	case fyne.KeyReturn, fyne.KeyEnter:
		if !b.Disabled() {
			b.untip()
			b.OnTapped() // not Tapped, which drops the focus and so the tab position
		}
	case fyne.KeyEscape:
		ForwardKey(b, k)
	default:
		scrollSheet(b, k)
	}
}

// MouseIn implements desktop.Hoverable.
func (b *Button) MouseIn(e *desktop.MouseEvent) {
	b.Button.MouseIn(e)
	driver := fyne.CurrentApp().Driver()
	c := driver.CanvasForObject(b)
	if b.Label == "" || c == nil {
		return
	}
	if root := rootLayoutOf(c); root != nil {
		b.Tip = root.Tip
		b.Tip.Show(b.Label, driver.AbsolutePositionForObject(b).AddXY(b.Size().Width, b.Size().Height), c.Content())
	}
}

// MouseOut implements desktop.Hoverable.
func (b *Button) MouseOut() {
	b.Button.MouseOut()
	b.untip()
}

// Tapped implements fyne.Tappable.
func (b *Button) Tapped(e *fyne.PointEvent) {
	b.untip()
	b.Button.Tapped(e)
}

func (b *Button) untip() {
	if b.Tip != nil {
		b.Tip.Hide()
	}
}

// Toggle is a checkbox.
type Toggle struct{ widget.Check }

// NewToggle returns a check box.
func NewToggle(text string, on bool) *Toggle {
	t := &Toggle{}
	t.ExtendBaseWidget(t)
	t.Text, t.Checked = text, on
	return t
}

// TypedKey implements fyne.Focusable.
func (t *Toggle) TypedKey(k *fyne.KeyEvent) {
	if k.Name == fyne.KeySpace {
		t.Check.TypedKey(k)
		return
	}
	ForwardKey(t, k)
}

// FocusGained implements fyne.Focusable.
func (t *Toggle) FocusGained() {
	t.Check.FocusGained()
	followFocus(t, 0)
}

// Dropdown is a drop-down list of options.
type Dropdown struct{ widget.Select }

func newDropdown(options []string, chosen int) *Dropdown {
	d := &Dropdown{}
	d.ExtendBaseWidget(d)
	d.Options = options
	d.SetSelectedIndex(chosen)
	return d
}

// CreateRenderer implements fyne.Widget. It adds the outline that text fields have.
func (d *Dropdown) CreateRenderer() fyne.WidgetRenderer {
	ring := &canvas.Rectangle{
		FillColor:    color.Transparent,
		StrokeWidth:  1,
		CornerRadius: theme.Size(theme.SizeNameInputRadius),
	}
	restyle := func() { ring.StrokeColor = theme.Color(theme.ColorNameInputBorder) }
	restyle()
	return &ringed{WidgetRenderer: d.Select.CreateRenderer(), ring: ring, restyle: restyle}
}

// TypedKey implements fyne.Focusable.
func (d *Dropdown) TypedKey(k *fyne.KeyEvent) {
	switch k.Name {
	case fyne.KeyEscape:
		ForwardKey(d, k)
	case fyne.KeyReturn, fyne.KeyEnter:
		d.Select.TypedKey(&fyne.KeyEvent{Name: fyne.KeySpace})
	case fyne.KeyPageUp, fyne.KeyPageDown, fyne.KeyHome, fyne.KeyEnd:
		scrollSheet(d, k)
	default:
		d.Select.TypedKey(k)
	}
}

// FocusGained implements fyne.Focusable.
func (d *Dropdown) FocusGained() {
	d.Select.FocusGained()
	followFocus(d, 0)
}

// Fold is a collapsible section of a form, for rarely needed parts.
type Fold struct {
	OnSize func() // called when it was opened or closed

	Root *fyne.Container
	head *Row
	body fyne.CanvasObject
}

// foldIndent is how far the body of a fold is indented.
const foldIndent = 16

// NewFold returns a fold that is closed.
func NewFold(title string, body fyne.CanvasObject) *Fold {
	body = Padded(0, 0, foldIndent, 0, body)
	f := &Fold{body: body}
	f.head = NewRow(RowWords{Icon: theme.MenuExpandIcon(), Title: title}, f.turn)
	f.Root = Column(0, f.head, body)
	body.Hide()
	return f
}

func (f *Fold) turn() {
	open := !f.body.Visible()
	SetVisible(f.body, open)
	f.head.Words.Icon = theme.MenuExpandIcon()
	if open {
		f.head.Words.Icon = theme.MenuDropDownIcon()
	}
	f.head.Set(f.head.Words)
	f.OnSize()
	if open {
		f.reveal()
	}
}

// reveal scrolls the fold into view if it is part of a dialog. Of a body that is too tall, it shows the top.
func (f *Fold) reveal() {
	s := sheetOf(f.head)
	if s == nil {
		return
	}
	// Fyne has no position for the fold's body until the body is drawn, so scroll relative to the fold's header row.
	s.Reveal(f.head, f.head.Size().Height, min(f.body.Size().Height, s.scroll.Size().Height))
}

// CardWords is the content of a Card.
type CardWords struct {
	Icon     fyne.ThemeIconName // replaces the avatar; "" = none
	Who      string             // the ID that determines the avatar
	Title    string
	Verified bool   // show the verified mark after the title
	Note     string // muted text after the title
	Below    string
	Dot      fyne.ThemeColorName // colour of the presence dot; "" = none
}

// Card is a list row with an avatar, a title and a smaller second line. It is unrelated to the meeting cards
// of package cards.
type Card struct {
	Paint
	CardWords
	OnDark bool // drawn on ColorViewer
}

// NewCard returns a card with the given content.
func NewCard(words CardWords) *Card {
	c := &Card{CardWords: words}
	c.Min = fyne.NewSize(160, cardHeight())
	c.Place = c.draw
	c.ExtendBaseWidget(c)
	return c
}

// Set changes the card's content.
func (c *Card) Set(words CardWords) {
	if c.CardWords != words {
		c.CardWords = words
		c.Refresh()
	}
}

func cardHeight() float32 {
	return max(SizeAvatar, TextHeight(TextSizeBody)+TextHeight(TextSizeSmall)) + 6
}

func (c *Card) draw(size fyne.Size) []fyne.CanvasObject {
	const left = SizeAvatar + 12
	title, muted := Ink{TextSizeBody, ColorText, true}, Ink{Size: TextSizeSmall, Color: ColorMuted}
	if c.OnDark {
		title.Color, muted.Color = ColorToastText, ColorViewerMuted
	}
	high := title.Height()
	top := (size.Height - high - muted.Height()) / 2
	s := &Sketch{}
	if y := (size.Height - SizeAvatar) / 2; c.Icon == "" {
		s.Objects = Avatar(c.Who, c.Title, 0, y, SizeAvatar)
	} else {
		s.Add(canvas.NewImageFromResource(theme.Icon(c.Icon)), 4, y+4, SizeAvatar-8, SizeAvatar-8)
	}
	if c.Dot != "" {
		dot := Presence(c.Dot, theme.ColorNameOverlayBackground, SizeAvatar, (size.Height+SizeAvatar)/2)
		s.Objects = append(s.Objects, dot...)
	}
	room := size.Width - left
	const markGap = 5
	marked := float32(0)
	if c.Verified {
		marked = markGap + SizeMark
	}
	wide := s.Label(c.Title, title, left, top, room-marked)
	if c.Verified {
		s.Add(VerifiedMark(), left+wide+markGap, top+(high-SizeMark)/2+1, SizeMark, SizeMark)
		wide += marked
	}
	if rest := room - wide - 8; c.Note != "" && rest > 30 {
		s.Label(c.Note, muted, left+wide+8, top+high-muted.Height()-1, rest)
	}
	s.Label(c.Below, muted, left, top+high, room)
	return s.Objects
}

// CardButton is a Card that is activated by click, Enter or Space.
type CardButton struct {
	Card
	OnTap func()

	lit bool // hovered or focused
}

// NewCardButton returns a card that calls tap when it is pressed.
func NewCardButton(words CardWords, tap func()) *CardButton {
	b := &CardButton{Card: Card{CardWords: words}, OnTap: tap}
	b.Min = fyne.NewSize(160, cardHeight()+4)
	b.Place = func(size fyne.Size) []fyne.CanvasObject {
		ground := canvas.NewRectangle(color.Transparent)
		ground.CornerRadius = 10
		if b.lit {
			ground.FillColor = theme.Color(theme.ColorNameHover)
		}
		const pad = 6
		words := b.draw(size.SubtractWidthHeight(2*pad, 0))
		for _, o := range words {
			o.Move(o.Position().AddXY(pad, 0))
		}
		return append([]fyne.CanvasObject{Put(ground, 0, 0, size.Width, size.Height)}, words...)
	}
	b.ExtendBaseWidget(b)
	return b
}

// Set changes the content and the action.
func (b *CardButton) Set(words CardWords, tap func()) {
	b.OnTap = tap
	b.Card.Set(words)
}

func (b *CardButton) light(on bool) {
	b.lit = on
	b.Refresh()
}

// Tapped implements fyne.Tappable.
func (b *CardButton) Tapped(*fyne.PointEvent) { b.OnTap() }

// Cursor implements desktop.Cursorable.
func (b *CardButton) Cursor() desktop.Cursor { return desktop.PointerCursor }

// MouseIn implements desktop.Hoverable.
func (b *CardButton) MouseIn(*desktop.MouseEvent) { b.light(true) }

// MouseMoved implements desktop.Hoverable.
func (b *CardButton) MouseMoved(*desktop.MouseEvent) {}

// MouseOut implements desktop.Hoverable.
func (b *CardButton) MouseOut() { b.light(false) }

// FocusGained implements fyne.Focusable.
func (b *CardButton) FocusGained() {
	b.light(true)
	followFocus(b, 0)
}

// FocusLost implements fyne.Focusable.
func (b *CardButton) FocusLost() { b.light(false) }

// TypedRune implements fyne.Focusable.
func (b *CardButton) TypedRune(r rune) {
	if r == ' ' {
		b.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	}
}

// TypedKey implements fyne.Focusable.
func (b *CardButton) TypedKey(k *fyne.KeyEvent) {
	switch k.Name {
	case fyne.KeySpace: // handled in TypedRune, or the character would reach the next focused widget
	case fyne.KeyReturn, fyne.KeyEnter:
		b.OnTap()
	default:
		ForwardKey(b, k)
	}
}

// Avatar draws an avatar: a profile picture, or a disc with the initials of name.
func Avatar(who, name string, x, y, size float32) []fyne.CanvasObject {
	return avatarIn(AvatarColor(who), who, name, x, y, size)
}

// RoomAvatar is like [Avatar], but its colour does not depend on the open room.
func RoomAvatar(who, name string, x, y, size float32) []fyne.CanvasObject {
	return avatarIn(AvatarColors[monogram.Color(who)], who, name, x, y, size)
}

func avatarIn(ground color.Color, who, name string, x, y, size float32) []fyne.CanvasObject {
	if who == monogram.Notes {
		mark := canvas.NewImageFromResource(theme.NewColoredResource(NotesIcon, theme.ColorNameForegroundOnPrimary))
		circle := canvas.NewCircle(theme.Color(theme.ColorNamePrimary))
		return []fyne.CanvasObject{Put(circle, x, y, size, size), Put(mark, x+size/4, y+size/4, size/2, size/2)}
	}
	if p := PortraitOf(who, size); p != nil {
		return []fyne.CanvasObject{Put(p, x, y, size, size)}
	}
	letter := SetText(NewText(size*0.39), Initials(name), OnAvatar)
	letter.TextStyle.Bold = true
	m := letter.MinSize()
	return []fyne.CanvasObject{
		Put(canvas.NewCircle(ground), x, y, size, size),
		Put(letter, x+(size-m.Width)/2, y+(size-m.Height)/2, m.Width, m.Height),
	}
}

// Presence draws a status dot at the lower right corner of an avatar, outlined in the background colour.
func Presence(dot, ground fyne.ThemeColorName, right, bottom float32) []fyne.CanvasObject {
	const ring, core = 14, 9
	x, y := right-ring+2, bottom-ring+2
	return []fyne.CanvasObject{
		Put(canvas.NewCircle(theme.Color(ground)), x, y, ring, ring),
		Put(canvas.NewCircle(theme.Color(dot)), x+(ring-core)/2, y+(ring-core)/2, core, core),
	}
}

// PortraitOf returns the round profile picture for an ID, or nil. Like the theme, it is global to all
// widgets.
var PortraitOf = func(who string, size float32) *canvas.Image { return nil }

// NewMenuButton returns a button that opens a menu below itself.
func NewMenuButton(items func() []*fyne.MenuItem) *Button {
	b := NewButton("", theme.MenuDropDownIcon(), nil)
	b.IconPlacement = widget.ButtonIconTrailingText
	b.OnTapped = func() {
		driver := fyne.CurrentApp().Driver()
		PopMenu(driver.CanvasForObject(b), driver.AbsolutePositionForObject(b).AddXY(0, b.Size().Height), items()...)
	}
	return b
}

// FormField lays out a form field: the label, the entry e with an optional button at its end, and the remark
// below.
func FormField(label string, e, end fyne.CanvasObject, r *Remark) fyne.CanvasObject {
	return Column(-4, Labelled(label, container.NewBorder(nil, nil, nil, end, e)), r.Text)
}

// Labelled lays out an entry below its label.
func Labelled(label string, entry fyne.CanvasObject) fyne.CanvasObject {
	t := Paragraph(label, theme.SizeNameCaptionText, theme.ColorNameForeground, true)
	return Column(-6, t, entry)
}

// Selection returns a dropdown of the values in all, with now selected. It calls chosen when the selection
// changes.
func Selection[T comparable](all []T, now T, name func(T) string, chosen func(T)) *Dropdown {
	names := make([]string, len(all))
	for i, v := range all {
		names[i] = name(v)
	}
	list := newDropdown(names, slices.Index(all, now))
	list.OnChanged = func(string) {
		if i := list.SelectedIndex(); all[i] != now {
			now = all[i]
			chosen(now)
		}
	}
	return list
}
