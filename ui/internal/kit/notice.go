package kit

import (
	"log/slog"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
)

// Notice is a bar that says what could not be done and what to do about it. It
// stays until it is closed or another one takes its place.
type Notice struct {
	OnSize func() // called when the bar comes, goes or changes height; may be nil

	Root   *fyne.Container
	Text   *widget.RichText
	advice string // the advice that the bar shows; "" if it shows something else
	heard  func() // called when the person closes the advice
}

// NewNotice returns a bar that is hidden.
func NewNotice() *Notice {
	n := &Notice{Text: widget.NewRichText()}
	n.Text.Wrapping = fyne.TextWrapWord
	dismiss := NewIconButton(Tr(phrase.Close), theme.CancelIcon(), n.Dismiss)
	n.Root = container.NewStack(NewGround(ColorNotice, 0),
		Padded(0, 0, PadEdge-8, 4, container.NewBorder(nil, nil, nil, container.NewCenter(dismiss), n.Text)))
	n.Root.Hide()
	return n
}

// Fail says in the person's language what could not be done, if there is an error; the log
// has the rest.
func (n *Notice) Fail(err error) {
	if err == nil {
		return
	}
	slog.Warn("a person was told that something failed", "err", err)
	message, hint := Lang().Explain(err)
	n.Say(message, hint)
}

// Advise shows advice until the person closes it, or another one is given; "" is none. Anything else
// that the bar says comes first.
func (n *Notice) Advise(message, hint string, heard func()) {
	if message == n.advice {
		return
	}
	if n.advice != "" {
		n.Hide()
	}
	if message != "" && !n.Root.Visible() {
		n.Say(message, hint)
		n.advice, n.heard = message, heard
	}
}

// Say shows a message in bold letters, and a hint after it.
func (n *Notice) Say(message, hint string) {
	n.advice = ""
	part := func(text string, bold bool) widget.RichTextSegment {
		return &widget.TextSegment{Text: text, Style: widget.RichTextStyle{
			Inline: true, ColorName: ColorNoticeText, SizeName: theme.SizeNameText, TextStyle: fyne.TextStyle{Bold: bold},
		}}
	}
	n.Text.Segments = []widget.RichTextSegment{part(message+" ", true), part(hint, false)}
	n.Text.Refresh()
	n.Root.Show()
	n.sized()
}

// Dismiss is the person's click.
func (n *Notice) Dismiss() {
	if n.advice != "" {
		n.heard()
	}
	n.Hide()
}

// Hide takes the bar away.
func (n *Notice) Hide() {
	n.advice = ""
	if n.Root.Visible() {
		n.Root.Hide()
		n.sized()
	}
}

func (n *Notice) sized() {
	if n.OnSize != nil {
		n.OnSize()
	}
}

// Explain returns what went wrong and what to do, in one line.
func Explain(err error) string {
	message, hint := Lang().Explain(err)
	return strings.TrimSpace(message + " " + hint)
}
