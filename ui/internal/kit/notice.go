package kit

import (
	"log/slog"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
)

// Notice is a rounded banner with a message and a hint on what to do. Only failures use a warning colour. The
// window's notice floats over the content and does not affect the layout.
type Notice struct {
	OnSize func() // called when the visibility or height changes; may be nil
	// Over is the object that the window's notice floats over, while that object is visible.
	Over fyne.CanvasObject
	// Advice is the window's bar for long-lived suggestions.
	Advice *AdviceBar

	Root    *fyne.Container
	Text    *widget.RichText
	ground  *Tappable
	dismiss *Button
	fill    fyne.ThemeColorName
	wide    float32 // width of the unwrapped text
}

const (
	infoTimeout            = 5 * time.Second // how long [Notice.InfoBriefly] shows a message
	errorTimeout           = 8 * time.Second // how long FailBriefly shows an error
	maxNoticeWidth float32 = 560
)

// NewNotice returns a notice that is hidden.
func NewNotice() *Notice {
	n := &Notice{Text: widget.NewRichText(), fill: ColorDay}
	n.Text.Wrapping = fyne.TextWrapWord
	n.dismiss = NewIconButton(Tr(phrase.Close), theme.CancelIcon(), n.Dismiss)
	n.ground = &Tappable{OnTap: n.Dismiss} // also keeps clicks from reaching the content below
	n.ground.Place = func(size fyne.Size) []fyne.CanvasObject {
		r := &canvas.Rectangle{FillColor: theme.Color(n.fill), CornerRadius: 12}
		if n.Over != nil {
			r.Shadow = canvas.Shadow{
				Color:      theme.Color(theme.ColorNameShadow),
				BlurRadius: 6,
				Offset:     fyne.NewPos(0, 2),
			}
		}
		return []fyne.CanvasObject{Put(r, 0, 0, size.Width, size.Height)}
	}
	n.ground.ExtendBaseWidget(n.ground)
	n.Root = container.New(noticeLayout{layout.NewStackLayout(), n}, n.ground,
		Padded(2, 2, 6, 4, container.NewBorder(nil, nil, nil, container.NewCenter(n.dismiss), n.Text)))
	n.Root.Hide()
	return n
}

// noticeLayout stacks the parts of a notice, and lets [RootLayout] position the notice.
type noticeLayout struct {
	stack  fyne.Layout
	notice *Notice
}

func (l noticeLayout) Layout(o []fyne.CanvasObject, size fyne.Size) { l.stack.Layout(o, size) }
func (l noticeLayout) MinSize(o []fyne.CanvasObject) fyne.Size      { return l.stack.MinSize(o) }

// float positions the notice at the bottom of Over if that is visible, and otherwise at the bottom of area.
func (l noticeLayout) float(area fyne.Size) {
	const gap = 10
	n, corner := l.notice, fyne.Position{}
	if n.Over != nil {
		corner = fyne.CurrentApp().Driver().AbsolutePositionForObject(n.Over)
		if !corner.IsZero() { // Over is visible
			area = n.Over.Size()
		}
	}
	width := min(n.wide+n.dismiss.MinSize().Width+4*theme.InnerPadding()+4, maxNoticeWidth, area.Width-2*gap)
	n.Root.Resize(fyne.NewSize(width, n.Root.MinSize().Height)) // set the width first, since the height depends on it
	height := n.Root.MinSize().Height
	y := area.Height - height - gap
	Put(n.Root, corner.X+(area.Width-width)/2, max(corner.Y+y, 0), width, height)
}

// Reposition repositions the notice. Call it after Over has moved or been resized.
func (n *Notice) Reposition() {
	if n.Root.Visible() {
		n.sized()
	}
}

// Fail shows a localized explanation of err and logs the full error. It does nothing if err is nil.
func (n *Notice) Fail(err error) {
	if err == nil {
		return
	}
	slog.Warn("a person was told that something failed", "err", err)
	n.Warn(Lang().Explain(err))
}

// FailBriefly is like Fail, but hides the notice after a timeout. later must run a function on the toolkit's
// goroutine after a delay.
func (n *Notice) FailBriefly(err error, later func(time.Duration, func())) {
	n.Fail(err)
	later(errorTimeout, n.expiry())
}

// Info shows a bold message followed by a hint, until the notice is closed or replaced.
func (n *Notice) Info(message, hint string) {
	if n.Over != nil {
		n.show(message, hint, ColorToast, ColorToastText)
	} else {
		n.show(message, hint, ColorDay, ColorText)
	}
}

// Warn is like [Notice.Info], but uses the warning colours.
func (n *Notice) Warn(message, hint string) { n.show(message, hint, ColorNotice, ColorNoticeText) }

// InfoBriefly is like [Notice.Info], but hides the notice after a timeout. Use it to report success. post must run a
// function on the toolkit's goroutine.
func (n *Notice) InfoBriefly(message, hint string, post func(func())) {
	n.Info(message, hint)
	expire := n.expiry()
	time.AfterFunc(infoTimeout, func() { post(expire) })
}

// expiry returns a function that hides the notice only if it still shows the current message.
func (n *Notice) expiry() func() {
	said := n.Text.Segments[0]
	return func() {
		if n.Text.Segments[0] == said {
			n.Hide()
		}
	}
}

func (n *Notice) show(message, hint string, fill, ink fyne.ThemeColorName) {
	n.fill, n.wide = fill, 0
	part := func(text string, bold bool) widget.RichTextSegment {
		style := fyne.TextStyle{Bold: bold}
		n.wide += fyne.MeasureText(text, TextSizeBody, style).Width
		return &widget.TextSegment{
			Text:  text,
			Style: widget.RichTextStyle{Inline: true, ColorName: ink, SizeName: theme.SizeNameText, TextStyle: style},
		}
	}
	n.Text.Segments = []widget.RichTextSegment{part(message+" ", true), part(hint, false)}
	n.Text.Refresh()
	n.dismiss.SetIcon(theme.NewColoredResource(theme.CancelIcon(), ink))
	n.ground.Refresh()
	n.Root.Show()
	n.sized()
}

// Dismiss hides the notice at the user's request.
func (n *Notice) Dismiss() { n.Hide() }

// Hide hides the notice.
func (n *Notice) Hide() {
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
