package ui

import (
	"image/color"
	"slices"
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// What is typed into, pressed and chosen in sheets. The toolkit gives a key to
// what has the focus and to nothing else; these hand on to the window what they
// have no use for, so that Enter and Escape do the same wherever the cursor is.

func passOn(from fyne.CanvasObject, e *fyne.KeyEvent) {
	c := fyne.CurrentApp().Driver().CanvasForObject(from)
	if c == nil {
		return
	}
	if typed := c.OnTypedKey(); typed != nil {
		typed(e)
	}
}

// entry is a line to type in.
type entry struct{ widget.Entry }

func newEntry(hint string) *entry {
	e := &entry{}
	e.ExtendBaseWidget(e)
	e.SetPlaceHolder(hint)
	return e
}

// TypedKey implements fyne.Focusable.
func (e *entry) TypedKey(k *fyne.KeyEvent) {
	if k.Name == fyne.KeyEscape {
		passOn(e, k)
		return
	}
	e.Entry.TypedKey(k)
}

// remark is a line below a field: what is wrong with what was typed there, or what it
// means. Without words it takes no place.
type remark struct {
	OnSize func() // called when it comes, goes or has other words; may be nil

	text *widget.RichText
}

func newRemark() *remark {
	r := &remark{text: small("")}
	r.text.Hide()
	return r
}

func (r *remark) say(words string, wrong bool) {
	segment := r.text.Segments[0].(*widget.TextSegment)
	if segment.Text == words {
		return
	}
	segment.Text, segment.Style.ColorName = words, colorMuted
	if wrong {
		segment.Style.ColorName = theme.ColorNameError
	}
	r.text.Refresh()
	show(r.text, words != "")
	if r.OnSize != nil {
		r.OnSize()
	}
}

// nameField asks for a name, of a person or a room.
type nameField struct {
	OnSubmit func(name string) // gets a good name, without space around it
	OnInvite func(text string) // gets what was pasted with an invite in it; nil where none is expected

	root   fyne.CanvasObject
	entry  *entry
	remark *remark
}

func newNameField(label, hint string) *nameField {
	f := &nameField{entry: newEntry(hint), remark: newRemark()}
	f.entry.OnChanged = func(text string) {
		f.remark.say("", false)
		if f.OnInvite != nil && strings.Contains(text, inviteScheme) {
			f.entry.SetText("")
			f.OnInvite(text)
		}
	}
	f.entry.OnSubmitted = func(string) { f.submit() }
	f.root = asking(label, f.entry, nil, f.remark)
	return f
}

// submit hands the name over, or says what is wrong with it.
func (f *nameField) submit() {
	name := strings.TrimSpace(f.entry.Text)
	var wrong string
	switch {
	case name == "":
		wrong = tr(textNameNeeded)
	case utf8.RuneCountInString(name) > chat.MaxNameRunes:
		wrong = tr(textNameLong, args{"Max": chat.MaxNameRunes})
	case strings.ContainsFunc(name, isHidden):
		wrong = tr(textNameOdd)
	default:
		f.OnSubmit(name)
		return
	}
	f.remark.say(wrong, true)
	focus(f.entry) // a click on the button took it away
}

// focus puts the cursor into e.
func focus(e *entry) {
	if c := fyne.CurrentApp().Driver().CanvasForObject(e); c != nil {
		c.Focus(e)
	}
}

// button is pressed by Enter as well as by the space bar, and then keeps the focus,
// which a ring shows: the toolkit's shade is not seen on every ground.
type button struct {
	widget.Button
	ring  *canvas.Rectangle
	label string // under the pointer a tip says it
	tip   *tip   // where it is said
}

func newButton(text string, icon fyne.Resource, tap func()) *button {
	b := &button{}
	b.ExtendBaseWidget(b)
	b.Text, b.Icon, b.OnTapped = text, icon, tap
	return b
}

// newIconButton is a button of a picture alone, without a ground.
func newIconButton(label string, icon fyne.Resource, tap func()) *button {
	b := newButton("", icon, tap)
	b.label = label
	b.Importance = widget.LowImportance
	return b
}

// CreateRenderer implements fyne.Widget.
func (b *button) CreateRenderer() fyne.WidgetRenderer {
	b.ring = canvas.NewRectangle(color.Transparent)
	b.ring.StrokeWidth = 2
	b.ring.Hide()
	return &ringed{b.Button.CreateRenderer(), b}
}

// FocusGained implements fyne.Focusable.
func (b *button) FocusGained() {
	b.mark(true)
	b.Button.FocusGained()
}

// FocusLost implements fyne.Focusable.
func (b *button) FocusLost() {
	b.mark(false)
	b.Button.FocusLost()
}

func (b *button) mark(focused bool) {
	if b.ring == nil {
		return
	}
	b.ring.StrokeColor = theme.Color(theme.ColorNamePrimary)
	if b.Importance == widget.HighImportance || b.Importance == widget.DangerImportance {
		b.ring.StrokeColor = theme.Color(theme.ColorNameForegroundOnPrimary)
	}
	b.ring.CornerRadius = theme.Size(theme.SizeNameButtonRadius) - ringInset
	b.ring.Hidden = !focused
}

const ringInset = 2

// ringed draws a button and, when it has the focus, a ring in it.
type ringed struct {
	fyne.WidgetRenderer
	button *button
}

// Layout implements fyne.WidgetRenderer.
func (r *ringed) Layout(size fyne.Size) {
	r.WidgetRenderer.Layout(size)
	put(r.button.ring, ringInset, ringInset, size.Width-2*ringInset, size.Height-2*ringInset)
}

// Objects implements fyne.WidgetRenderer.
func (r *ringed) Objects() []fyne.CanvasObject {
	return append(slices.Clone(r.WidgetRenderer.Objects()), r.button.ring)
}

// TypedKey implements fyne.Focusable.
func (b *button) TypedKey(k *fyne.KeyEvent) {
	switch k.Name {
	case fyne.KeyReturn, fyne.KeyEnter, fyne.KeySpace:
		if !b.Disabled() {
			b.untip()
			b.OnTapped() // Tapped takes the focus away, and with it the place among the fields
		}
	case fyne.KeyEscape:
		passOn(b, k)
	default:
		b.Button.TypedKey(k)
	}
}

// MouseIn implements desktop.Hoverable.
func (b *button) MouseIn(e *desktop.MouseEvent) {
	b.Button.MouseIn(e)
	driver := fyne.CurrentApp().Driver()
	c := driver.CanvasForObject(b)
	if b.label == "" || c == nil {
		return
	}
	if root := wholeOf(c); root != nil {
		b.tip = root.tip
		b.tip.show(b.label, driver.AbsolutePositionForObject(b).AddXY(b.Size().Width, b.Size().Height), c.Content())
	}
}

// MouseOut implements desktop.Hoverable.
func (b *button) MouseOut() {
	b.Button.MouseOut()
	b.untip()
}

// Tapped implements fyne.Tappable.
func (b *button) Tapped(e *fyne.PointEvent) {
	b.untip()
	b.Button.Tapped(e)
}

func (b *button) untip() {
	if b.tip != nil {
		b.tip.hide()
	}
}

// toggle is something that is on or off.
type toggle struct{ widget.Check }

func newToggle(text string, on bool) *toggle {
	t := &toggle{}
	t.ExtendBaseWidget(t)
	t.Text, t.Checked = text, on
	return t
}

// TypedKey implements fyne.Focusable.
func (t *toggle) TypedKey(k *fyne.KeyEvent) {
	if k.Name == fyne.KeySpace {
		t.Check.TypedKey(k)
		return
	}
	passOn(t, k)
}

// dropdown offers texts to choose one of.
type dropdown struct{ widget.Select }

func newDropdown(options []string, chosen int) *dropdown {
	d := &dropdown{}
	d.ExtendBaseWidget(d)
	d.Options = options
	d.SetSelectedIndex(chosen)
	return d
}

// TypedKey implements fyne.Focusable.
func (d *dropdown) TypedKey(k *fyne.KeyEvent) {
	switch k.Name {
	case fyne.KeyEscape:
		passOn(d, k)
	case fyne.KeyReturn, fyne.KeyEnter:
		d.Select.TypedKey(&fyne.KeyEvent{Name: fyne.KeySpace})
	default:
		d.Select.TypedKey(k)
	}
}

// fold is a part of a form that few people need: a click opens it.
type fold struct {
	OnSize func() // called when it was opened or closed

	root *fyne.Container
	head *button
	body fyne.CanvasObject
}

func newFold(title string, body fyne.CanvasObject) *fold {
	f := &fold{body: body}
	f.head = newButton(title, theme.MenuExpandIcon(), f.turn)
	f.head.Importance, f.head.Alignment = widget.LowImportance, widget.ButtonAlignLeading
	f.root = column(4, container.NewHBox(f.head), body)
	body.Hide()
	return f
}

func (f *fold) turn() {
	open := !f.body.Visible()
	show(f.body, open)
	if open {
		f.head.SetIcon(theme.MenuDropDownIcon())
	} else {
		f.head.SetIcon(theme.MenuExpandIcon())
	}
	f.OnSize()
}

// cardWords are what a card says.
type cardWords struct {
	icon     fyne.ThemeIconName // in place of the face, "" = none
	who      string             // what the face's colour derives from
	title    string
	verified bool   // there is a mark after the title
	note     string // muted, after that
	below    string
	dot      fyne.ThemeColorName // at the face, "" = none
}

// card is a face, a line of words beside it and a smaller one below.
type card struct {
	paint
	cardWords
}

func newCard(words cardWords) *card {
	c := &card{cardWords: words}
	c.min = fyne.NewSize(160, cardHeight())
	c.place = c.draw
	c.ExtendBaseWidget(c)
	return c
}

func (c *card) set(words cardWords) {
	if c.cardWords != words {
		c.cardWords = words
		c.Refresh()
	}
}

func cardHeight() float32 {
	return max(sizeAvatar, textHeight(textSizeBody)+textHeight(textSizeSmall)) + 6
}

func (c *card) draw(size fyne.Size) []fyne.CanvasObject {
	const left = sizeAvatar + 12
	title, muted := ink{textSizeBody, colorText, true}, ink{size: textSizeSmall, color: colorMuted}
	high := title.height()
	top := (size.Height - high - muted.height()) / 2
	s := &sketch{}
	if y := (size.Height - sizeAvatar) / 2; c.icon == "" {
		s.objects = face(c.who, c.title, 0, y, sizeAvatar)
	} else {
		s.add(canvas.NewImageFromResource(theme.Icon(c.icon)), 4, y+4, sizeAvatar-8, sizeAvatar-8)
	}
	if c.dot != "" {
		s.objects = append(s.objects, presence(c.dot, theme.ColorNameOverlayBackground, sizeAvatar, (size.Height+sizeAvatar)/2)...)
	}
	room := size.Width - left
	const markGap = 5
	marked := float32(0)
	if c.verified {
		marked = markGap + sizeMark
	}
	wide := s.word(c.title, title, left, top, room-marked)
	if c.verified {
		s.add(verifiedMark(), left+wide+markGap, top+(high-sizeMark)/2+1, sizeMark, sizeMark)
		wide += marked
	}
	if rest := room - wide - 8; c.note != "" && rest > 30 {
		s.word(c.note, muted, left+wide+8, top+high-muted.height()-1, rest)
	}
	s.word(c.below, muted, left, top+high, room)
	return s.objects
}

// cardButton is a card that can be pressed, also by Enter and the space bar.
type cardButton struct {
	card
	OnTap func()

	lit bool // the pointer is on it, or the focus
}

func newCardButton(words cardWords, tap func()) *cardButton {
	b := &cardButton{card: card{cardWords: words}, OnTap: tap}
	b.min = fyne.NewSize(160, cardHeight()+4)
	b.place = func(size fyne.Size) []fyne.CanvasObject {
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
		return append([]fyne.CanvasObject{put(ground, 0, 0, size.Width, size.Height)}, words...)
	}
	b.ExtendBaseWidget(b)
	return b
}

func (b *cardButton) set(words cardWords, tap func()) {
	b.OnTap = tap
	b.card.set(words)
}

func (b *cardButton) light(on bool) {
	b.lit = on
	b.Refresh()
}

// Tapped implements fyne.Tappable.
func (b *cardButton) Tapped(*fyne.PointEvent) { b.OnTap() }

// Cursor implements desktop.Cursorable.
func (b *cardButton) Cursor() desktop.Cursor { return desktop.PointerCursor }

// MouseIn implements desktop.Hoverable.
func (b *cardButton) MouseIn(*desktop.MouseEvent) { b.light(true) }

// MouseMoved implements desktop.Hoverable.
func (b *cardButton) MouseMoved(*desktop.MouseEvent) {}

// MouseOut implements desktop.Hoverable.
func (b *cardButton) MouseOut() { b.light(false) }

// FocusGained implements fyne.Focusable.
func (b *cardButton) FocusGained() { b.light(true) }

// FocusLost implements fyne.Focusable.
func (b *cardButton) FocusLost() { b.light(false) }

// TypedRune implements fyne.Focusable.
func (b *cardButton) TypedRune(rune) {}

// TypedKey implements fyne.Focusable.
func (b *cardButton) TypedKey(k *fyne.KeyEvent) {
	switch k.Name {
	case fyne.KeyReturn, fyne.KeyEnter, fyne.KeySpace:
		b.OnTap()
	default:
		passOn(b, k)
	}
}

// face is an avatar: a profile picture, or a disc with the first letter of a name.
func face(who, name string, x, y, size float32) []fyne.CanvasObject {
	if p := portraitOf(who, size); p != nil {
		return []fyne.CanvasObject{put(p, x, y, size, size)}
	}
	letter := write(newText(size*0.39), initials(name), onAvatar)
	letter.TextStyle.Bold = true
	m := letter.MinSize()
	return []fyne.CanvasObject{
		put(canvas.NewCircle(avatarColor(who)), x, y, size, size),
		put(letter, x+(size-m.Width)/2, y+(size-m.Height)/2, m.Width, m.Height),
	}
}

// presence is a dot at the lower right corner of a face, in a ring of the ground
// it lies on.
func presence(dot, ground fyne.ThemeColorName, right, bottom float32) []fyne.CanvasObject {
	const ring, core = 14, 9
	x, y := right-ring+2, bottom-ring+2
	return []fyne.CanvasObject{
		put(canvas.NewCircle(theme.Color(ground)), x, y, ring, ring),
		put(canvas.NewCircle(theme.Color(dot)), x+(ring-core)/2, y+(ring-core)/2, core, core),
	}
}

// portraitOf returns the picture of a face as a disc, or nil. Like the theme, it is the same for every widget.
var portraitOf = func(who string, size float32) *canvas.Image { return nil }
