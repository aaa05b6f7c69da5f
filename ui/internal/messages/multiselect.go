package messages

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
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// MaxSelected is the maximum number of selected messages. It fits within present.MaxDrafts.
const MaxSelected = 50

// MultiSelect manages the selection of whole messages, and the action bar that replaces the header during it.
type MultiSelect struct {
	OnForward, OnDelete, OnSave func([]chat.Message)
	OnTurn                      func() // called when selection mode starts or ends
	OnFull                      func()

	Root                           *fyne.Container
	Count                          *kit.Paint
	saver, copier, forward, Remove *kit.Button

	list          *List
	on, MayDelete bool
	loaded        []chat.Message // the messages loaded in the list
	Messages      []chat.Message // the selection, oldest first; kept even if the list unloads them
	last          string         // ID of the last clicked message
	// byKeys keeps selection mode on even with an empty selection, so that no key reaches the composer.
	byKeys bool
	took   bool // the last click was consumed by selection
}

// NewMultiSelect returns an empty selection of the messages of list.
func NewMultiSelect(list *List) *MultiSelect {
	s := &MultiSelect{list: list}
	s.Count = &kit.Paint{Place: func(size fyne.Size) []fyne.CanvasObject {
		k := &kit.Sketch{}
		bold := kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText, Bold: true}
		count := kit.Tr(phrase.Selected, locale.Args{"Count": len(s.Messages)})
		k.Label(count, bold, 0, (size.Height-bold.Height())/2, size.Width)
		return k.Objects
	}}
	s.Count.ExtendBaseWidget(s.Count)
	s.copier = kit.NewIconButton(kit.Tr(phrase.Copy), theme.ContentCopyIcon(), func() {
		list.Copy(fyne.CurrentApp().Clipboard())
		s.Clear()
	})
	s.saver = kit.NewIconButton(kit.Tr(phrase.FileSave), theme.DownloadIcon(), func() {
		s.OnSave(s.Messages)
		s.Clear()
	})
	s.forward = kit.NewButton(kit.Tr(phrase.Forward), nil, func() { s.OnForward(s.Messages) })
	s.Remove = kit.NewButton(kit.Tr(phrase.Delete), nil, func() { s.OnDelete(s.Messages) })
	s.Root = container.NewStack(kit.Padded(0, 0, 8, kit.PadEdge, container.NewBorder(nil, nil,
		container.NewCenter(kit.NewIconButton(kit.Tr(phrase.Cancel), theme.CancelIcon(), s.Clear)),
		container.NewCenter(container.NewHBox(s.saver, s.copier, s.forward, s.Remove)), s.Count)))
	s.Root.Hide()
	return s
}

// Active reports whether selection mode is on. s may be nil.
func (s *MultiSelect) Active() bool { return s != nil && s.on }

// Has reports whether a message is selected.
func (s *MultiSelect) Has(id string) bool { return present.IndexOf(s.Messages, id) >= 0 }

// Clear ends the selection.
func (s *MultiSelect) Clear() {
	s.byKeys = false
	s.set(nil)
}

func (s *MultiSelect) set(messages []chat.Message) {
	was := s.Active()
	if !was && len(messages) == 0 {
		return
	}
	slices.SortStableFunc(messages, func(a, b chat.Message) int { return strings.Compare(a.Position, b.Position) })
	s.Messages, s.on = messages, len(messages) > 0 || s.byKeys
	kit.SetEnabled(s.copier, slices.ContainsFunc(messages, rowview.HasContent))
	kit.SetEnabled(s.saver, slices.ContainsFunc(messages, rowview.HasFile))
	kit.SetEnabled(s.forward, !s.copier.Disabled())
	s.Count.Refresh()
	s.list.Unselect() // clears the text selection and redraws the checkboxes
	if was != s.Active() {
		s.list.Lit = ""
		s.list.relayout()
		s.OnTurn()
	}
	kit.SetEnabled(s.Remove, s.MayDelete && len(messages) > 0)
}

// SetLoaded records the currently loaded messages and refreshes the selected messages from them.
func (s *MultiSelect) SetLoaded(held []chat.Message) {
	s.loaded = held
	now := slices.Clone(s.Messages)
	for i := range now {
		if j := present.IndexOf(held, now[i].ID); j >= 0 {
			now[i] = held[j]
		}
	}
	s.set(now)
}

// toggle selects or deselects a message.
func (s *MultiSelect) toggle(id string) {
	s.last = id
	if s.Has(id) {
		s.set(slices.DeleteFunc(slices.Clone(s.Messages), func(m chat.Message) bool { return m.ID == id }))
	} else {
		s.add(id, id)
	}
}

// toggleLit handles the space bar by toggling the highlighted message.
func (s *MultiSelect) toggleLit() {
	s.byKeys = true
	s.toggle(cmp.Or(s.list.Lit, s.last))
}

// add selects two messages and all between them.
func (s *MultiSelect) add(from, to string) {
	i, j := present.IndexOf(s.loaded, from), present.IndexOf(s.loaded, to)
	if j < 0 {
		return
	}
	if i < 0 {
		i = j
	}
	all := slices.Clone(s.Messages)
	for _, m := range s.loaded[min(i, j) : max(i, j)+1] {
		if rowview.IsChatMessage(&m) && !s.Has(m.ID) {
			all = append(all, m)
		}
	}
	if len(all) > MaxSelected {
		s.OnFull()
		return
	}
	s.last = to
	s.set(all)
}

// click applies a click to the message selection and reports whether it consumed the click. A click beside an
// album's pictures applies to the whole album.
func (s *MultiSelect) click(at fyne.Position, with fyne.KeyModifier) bool {
	if s == nil {
		return false
	}
	s.took = s.Active() || with&kit.Ctrl != 0
	i, _ := s.list.rowAt(at.Y)
	if !s.took || i < 0 || !s.list.Rows[i].IsMessage() {
		return s.took
	}
	ids := stopsOf(&s.list.Rows[i])
	if what, id, _, _ := s.list.SpotAt(at); what == SpotFile {
		ids = []string{id}
	}
	first, last := ids[0], ids[len(ids)-1]
	switch {
	case with&kit.Shift != 0 && s.Active() && present.IndexOf(s.loaded, last) < present.IndexOf(s.loaded, s.last):
		s.add(s.last, first)
	case with&kit.Shift != 0 && s.Active():
		s.add(s.last, last)
	case s.hasAll(ids):
		s.last = last
		s.set(slices.DeleteFunc(slices.Clone(s.Messages), func(m chat.Message) bool {
			return slices.Contains(ids, m.ID)
		}))
	default:
		s.add(first, last)
	}
	return true
}

func (s *MultiSelect) hasAll(ids []string) bool {
	return !slices.ContainsFunc(ids, func(id string) bool { return !s.Has(id) })
}

// step highlights the next or previous message, skipping system notices, and returns its ID. At either end
// the highlight does not move.
func (s *MultiSelect) step(by int) string {
	l := s.list
	if l.Lit == "" && s.Active() {
		l.Lit = s.last
	}
	was := l.Lit
	for from := was; l.Step(by) != "" && l.Lit != from; from = l.Lit {
		if i := present.IndexOf(s.loaded, l.Lit); i >= 0 && rowview.IsChatMessage(&s.loaded[i]) {
			return l.Lit
		}
	}
	l.Lit = was
	l.relayout()
	return was
}

// Extend moves the highlight by one message and extends the selection to it.
func (s *MultiSelect) Extend(by int) {
	from := s.list.Lit
	s.add(from, s.step(by))
}

// key handles a key in selection mode and reports whether it was consumed.
func (s *MultiSelect) key(name fyne.KeyName) bool {
	switch {
	case !s.Active():
		return false
	case name == fyne.KeyUp:
		s.step(-1)
	case name == fyne.KeyDown:
		s.step(1)
	case name == fyne.KeyReturn || name == fyne.KeyEnter:
		s.OnForward(s.Messages)
	case (name == fyne.KeyDelete || name == fyne.KeyBackspace) && !s.Remove.Disabled():
		s.OnDelete(s.Messages)
	default:
		return false
	}
	return true
}

// text returns the text to copy. If several messages are selected, each includes its author and time.
func (s *MultiSelect) text() string {
	var said []string
	for _, m := range s.Messages {
		switch r := rowview.RowOf(kit.Lang(), &m); {
		case !rowview.HasContent(m):
		case len(s.Messages) == 1:
			return markup.Visible(r.Body)
		default:
			said = append(said, r.WithByline(markup.Visible(r.Body)))
		}
	}
	return strings.Join(said, "\n\n")
}

// marks returns the checkboxes for the visible messages and album pictures.
func (s *MultiSelect) marks() []fyne.CanvasObject {
	if !s.Active() {
		return nil
	}
	l := s.list
	k := &kit.Sketch{}
	for i, y := l.Anchor, l.Offset; i < min(l.Last, len(l.Rows)); i++ {
		r := &l.Rows[i]
		y += l.Height(i)
		if r.Kind != rowview.RowMessage {
			continue
		}
		at := fyne.NewPos(kit.PadEdge, y-kit.SizeAvatar)
		if !r.Mine { // the checkbox replaces the avatar
			cover := canvas.NewCircle(theme.Color(theme.ColorNameBackground))
			k.Add(cover, at.X-1, at.Y-1, kit.SizeAvatar+2, kit.SizeAvatar+2)
		}
		all := s.hasAll(stopsOf(r))
		if all {
			tint := color.NRGBAModel.Convert(selectionInk()).(color.NRGBA)
			tint.A /= 3
			k.Add(canvas.NewRectangle(tint), 0, y-l.Height(i)+kit.PadRow/2, l.Size().Width, l.Height(i))
		}
		k.Check(at.AddXY((kit.SizeAvatar-kit.SizeCheck)/2, kit.SizeAvatar-kit.SizeCheck-6), all)
		if shape := l.Shape(i); !r.Album.Empty() {
			for _, t := range shape.tiles {
				corner := shape.FileCorner(l.Metrics)
				at := corner.AddXY(t.X+t.Width-kit.SizeCheck-pillInset, y-shape.Height+t.Y+pillInset)
				k.Add(canvas.NewCircle(pillInk), at.X-1, at.Y-1, kit.SizeCheck+2, kit.SizeCheck+2)
				k.Check(at, s.Has(t.ID))
			}
		}
	}
	return k.Objects
}

// Items returns the forward, delete and select items of m's menu. If m is selected, they act on the whole
// selection.
func (s *MultiSelect) Items(m *chat.Message, room *chat.Room) (items []*fyne.MenuItem) {
	messages := []chat.Message{*m}
	if s.Has(m.ID) {
		messages = s.Messages
	}
	if slices.ContainsFunc(messages, rowview.HasContent) {
		items = append(items, kit.Item(kit.Tr(phrase.Forward)+"…", theme.MailForwardIcon(), func() {
			s.OnForward(messages)
		}))
	}
	if room.State == chat.Joined {
		items = append(items, kit.DangerItem(kit.Tr(phrase.Delete)+"…", theme.DeleteIcon(), func() {
			s.OnDelete(messages)
		}))
	}
	if rowview.IsChatMessage(m) && !s.Has(m.ID) {
		items = append(items, kit.Item(kit.Tr(phrase.Select), theme.ConfirmIcon(), func() { s.toggle(m.ID) }))
	}
	return items
}
