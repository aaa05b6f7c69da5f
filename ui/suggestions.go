package ui

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
)

// Sizes of the list of suggestions.
const (
	suggestionsShown         = 5 // more scroll
	suggestionHeight float32 = 36
	suggestionWidth  float32 = 360
	suggestionPad    float32 = 4
)

// suggestion is a person or an emoji that may take the place of the word being typed.
type suggestion struct {
	text        string // what is written
	title, note string
	who         string // id of the person; "" for an emoji
}

// suggestions is a list above the composer. It never has the focus, so typing goes on.
type suggestions struct {
	paint
	OnPick func(suggestion)

	root        *fyne.Container // lies over the messages
	items       []suggestion
	chosen, top int
	wheel       notches
}

func newSuggestions() *suggestions {
	l := &suggestions{}
	l.place = l.draw
	l.ExtendBaseWidget(l)
	l.root = container.NewVBox(layout.NewSpacer(), container.NewHBox(padded(0, 6, padEdge, 0, l)))
	l.Hide()
	return l
}

// set shows items; without any the list is gone.
func (l *suggestions) set(items []suggestion) {
	if len(items) == 0 && !l.Visible() {
		return
	}
	l.items, l.chosen, l.top = items, 0, 0
	l.min = fyne.NewSize(suggestionWidth, float32(min(len(items), suggestionsShown))*suggestionHeight+2*suggestionPad)
	show(l, len(items) > 0)
	l.root.Refresh()
}

// takes reports whether a key was meant for the list.
func (l *suggestions) takes(key fyne.KeyName) bool {
	if !l.Visible() {
		return false
	}
	switch n := len(l.items); key {
	case fyne.KeyUp:
		l.choose((l.chosen + n - 1) % n)
	case fyne.KeyDown:
		l.choose((l.chosen + 1) % n)
	case fyne.KeyTab, fyne.KeyReturn, fyne.KeyEnter:
		l.OnPick(l.items[l.chosen])
	case fyne.KeyEscape:
		l.set(nil)
	default:
		return false
	}
	return true
}

func (l *suggestions) choose(i int) {
	if i = max(min(i, len(l.items)-1), 0); i != l.chosen {
		l.chosen, l.top = i, max(min(l.top, i), i+1-suggestionsShown)
		l.Refresh()
	}
}

func (l *suggestions) point(at fyne.Position) {
	l.choose(l.top + min(int((at.Y-suggestionPad)/suggestionHeight), suggestionsShown-1))
}

// Tapped implements fyne.Tappable.
func (l *suggestions) Tapped(e *fyne.PointEvent) {
	l.point(e.Position)
	l.takes(fyne.KeyReturn)
}

// Scrolled implements fyne.Scrollable.
func (l *suggestions) Scrolled(e *fyne.ScrollEvent) {
	l.choose(l.chosen + l.wheel.rows(e, suggestionHeight))
}

// Cursor implements desktop.Cursorable.
func (l *suggestions) Cursor() desktop.Cursor { return desktop.PointerCursor }

// MouseIn implements desktop.Hoverable.
func (l *suggestions) MouseIn(*desktop.MouseEvent) {}

// MouseMoved implements desktop.Hoverable.
func (l *suggestions) MouseMoved(e *desktop.MouseEvent) { l.point(e.Position) }

// MouseOut implements desktop.Hoverable.
func (l *suggestions) MouseOut() {}

func (l *suggestions) draw(size fyne.Size) []fyne.CanvasObject {
	const edge, sign, left, gap = 12, 26, 48, 8
	s, title, note := &sketch{}, ink{size: textSizeBody, color: colorText}, ink{size: textSizeSmall, color: colorMuted}
	ground := canvas.NewRectangle(theme.Color(theme.ColorNameOverlayBackground))
	ground.CornerRadius, ground.StrokeWidth, ground.StrokeColor = 10, 1, theme.Color(theme.ColorNameInputBorder)
	s.add(ground, 0, 0, size.Width, size.Height)
	for i := l.top; i < min(l.top+suggestionsShown, len(l.items)); i++ {
		item, y := &l.items[i], suggestionPad+float32(i-l.top)*suggestionHeight
		if i == l.chosen {
			s.add(chosenGround(size), suggestionPad, y, size.Width-2*suggestionPad, suggestionHeight)
		}
		if item.who != "" {
			s.objects = append(s.objects, face(item.who, item.title, edge, y+(suggestionHeight-sign)/2, sign)...)
		} else {
			s.emoji(item.text, 18, edge+sign/2, y+suggestionHeight/2)
		}
		x := left + gap + s.word(item.title, title, left, y+(suggestionHeight-title.height())/2, size.Width-left-edge)
		if rest := size.Width - x - edge; rest > left {
			s.word(item.note, note, x, y+(suggestionHeight-note.height())/2, rest)
		}
	}
	return s.objects
}
