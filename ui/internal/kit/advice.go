package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
)

// Advice is the content of an AdviceBar: a suggestion and a button that acts on it.
type Advice struct {
	Text, Action string
	Do           func()
	Heard        func() // called when the person closes the bar
}

// AdviceBar is a slim bar with a suggestion. It takes up layout space rather than floating, and stays until
// it is closed.
type AdviceBar struct {
	OnSize func() // called when the bar's visibility or text changes

	Root          *fyne.Container
	Text          *widget.RichText
	Action, Close *Button
	advice        Advice
	note          Advice // shown while there is no other advice
}

// NewAdviceBar returns a bar that is hidden.
func NewAdviceBar() *AdviceBar {
	b := &AdviceBar{Text: Paragraph("", theme.SizeNameCaptionText, ColorText, false)}
	b.Action = NewButton("", nil, func() { b.advice.Do() })
	b.Action.Importance = widget.LowImportance
	b.Close = NewIconButton(Tr(phrase.Close), theme.CancelIcon(), func() {
		b.advice.Heard()
		b.Set(Advice{})
	})
	words := container.New(middle{}, b.Text)
	buttons := container.NewCenter(container.NewHBox(b.Action, b.Close))
	line := container.NewBorder(nil, nil, nil, buttons, Padded(-4, -4, 0, 0, words))
	content := Column(0, Padded(0, 0, PadEdge-8, PadEdge, line), widget.NewSeparator())
	b.Root = container.NewStack(NewBackground(theme.ColorNameHeaderBackground, 0), content)
	b.Root.Hide()
	return b
}

// Note shows text until the person closes the bar, which calls heard. An empty text removes the note. Advice that is
// passed to Set comes first.
func (b *AdviceBar) Note(text string, heard func()) {
	if b.advice.Text == b.note.Text {
		b.advice = Advice{}
	}
	b.note = Advice{Text: text, Heard: func() {
		b.note = Advice{}
		heard()
	}}
	b.Set(b.advice)
}

// Set shows advice. Advice without a text hides the bar, unless there is a note.
func (b *AdviceBar) Set(a Advice) {
	if a.Text == "" {
		a = b.note
	}
	b.advice = a
	if SetParagraph(b.Text, a.Text) {
		b.Action.SetText(a.Action)
		SetVisible(b.Action, a.Action != "")
		SetVisible(b.Root, a.Text != "")
		b.Root.Refresh()
		b.OnSize()
	}
}

// middle is a layout that gives wrapped text the full width and centres it vertically.
type middle struct{}

func (middle) MinSize(o []fyne.CanvasObject) fyne.Size { return o[0].MinSize() }

func (middle) Layout(o []fyne.CanvasObject, size fyne.Size) {
	o[0].Resize(size)
	o[0].Move(fyne.NewPos(0, max(size.Height-o[0].MinSize().Height, 0)/2))
}
