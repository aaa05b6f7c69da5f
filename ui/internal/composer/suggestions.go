package composer

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"

	"tertulia/ui/internal/kit"
)

// Sizes of the list of suggestions.
const (
	suggestionsShown         = 5 // visible rows; a longer list scrolls
	SuggestionHeight float32 = 36
	suggestionWidth  float32 = 360
	suggestionPad    float32 = 4
)

// suggestion is a mention or an emoji that can replace the word being typed.
type suggestion struct {
	text        string // the text to insert
	title, note string
	who         string // id of the person; "" for an emoji
}

// suggestions is the autocompletion list above the composer. It never takes the focus, so the user can keep
// typing.
type suggestions struct {
	kit.Paint
	OnPick func(suggestion)

	root        *fyne.Container // overlays the messages
	Items       []suggestion
	chosen, top int
	wheel       kit.Notches
}

func newSuggestions() *suggestions {
	l := &suggestions{}
	l.Place = l.draw
	l.ExtendBaseWidget(l)
	l.root = container.NewVBox(layout.NewSpacer(), container.NewHBox(kit.Padded(0, 6, kit.PadEdge, 0, l)))
	l.Hide()
	return l
}

// set shows items, or hides the list if there are none.
func (l *suggestions) set(items []suggestion) {
	if len(items) == 0 && !l.Visible() {
		return
	}
	l.Items = items
	l.chosen = 0
	l.top = 0
	l.Min = fyne.NewSize(suggestionWidth, float32(min(len(items), suggestionsShown))*SuggestionHeight+2*suggestionPad)
	kit.SetVisible(l, len(items) > 0)
	l.root.Refresh()
}

// handleKey handles a key and reports whether the list consumed it.
func (l *suggestions) handleKey(key fyne.KeyName) bool {
	if !l.Visible() {
		return false
	}
	switch n := len(l.Items); key {
	case fyne.KeyUp:
		l.choose((l.chosen + n - 1) % n)
	case fyne.KeyDown:
		l.choose((l.chosen + 1) % n)
	case fyne.KeyTab, fyne.KeyReturn, fyne.KeyEnter:
		l.OnPick(l.Items[l.chosen])
	case fyne.KeyEscape:
		l.set(nil)
	default:
		return false
	}
	return true
}

func (l *suggestions) choose(i int) {
	i = max(min(i, len(l.Items)-1), 0)
	if i != l.chosen {
		l.chosen, l.top = i, max(min(l.top, i), i+1-suggestionsShown)
		l.Refresh()
	}
}

func (l *suggestions) point(at fyne.Position) {
	l.choose(l.top + min(int((at.Y-suggestionPad)/SuggestionHeight), suggestionsShown-1))
}

// Tapped implements fyne.Tappable.
func (l *suggestions) Tapped(e *fyne.PointEvent) {
	l.point(e.Position)
	l.handleKey(fyne.KeyReturn)
}

// Scrolled implements fyne.Scrollable.
func (l *suggestions) Scrolled(e *fyne.ScrollEvent) {
	l.choose(l.chosen + l.wheel.Rows(e, SuggestionHeight))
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
	s := &kit.Sketch{}
	title := kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText}
	note := kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorMuted}
	ground := canvas.NewRectangle(theme.Color(theme.ColorNameOverlayBackground))
	ground.CornerRadius = 10
	ground.StrokeWidth = 1
	ground.StrokeColor = theme.Color(theme.ColorNameInputBorder)
	s.Add(ground, 0, 0, size.Width, size.Height)
	for i := l.top; i < min(l.top+suggestionsShown, len(l.Items)); i++ {
		item, y := &l.Items[i], suggestionPad+float32(i-l.top)*SuggestionHeight
		if i == l.chosen {
			s.Add(kit.HighlightBackground(size), suggestionPad, y, size.Width-2*suggestionPad, SuggestionHeight)
		}
		if item.who != "" {
			s.Objects = append(s.Objects, kit.Avatar(item.who, item.title, edge, y+(SuggestionHeight-sign)/2, sign)...)
		} else {
			s.Emoji(item.text, 18, edge+sign/2, y+SuggestionHeight/2)
		}
		x := left + gap + s.Label(item.title, title, left, y+(SuggestionHeight-title.Height())/2, size.Width-left-edge)
		if rest := size.Width - x - edge; rest > left {
			s.Label(item.note, note, x, y+(SuggestionHeight-note.Height())/2, rest)
		}
	}
	return s.Objects
}
