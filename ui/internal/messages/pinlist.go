package messages

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/convert/transcript"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// Sizes of the dialog that lists all pinned messages.
const (
	pinsWidth float32 = 640
	pinPad    float32 = 12
	pinLines          = 60 // lines shown per message; the conversation and the printout have the full text
)

// ShowAll opens a dialog with all pinned messages, newest first. It updates live, and closes when no pins are
// left.
func (b *PinBar) ShowAll(win fyne.Window, now time.Time) {
	const around, edges = 60, 4 // margin around the dialog; padding of its body
	width := max(min(pinsWidth, win.Canvas().Size().Width-around), kit.SizeForm)
	list := kit.Column(8)
	ruler := typeset.NewRuler(kit.TextSizeBody)
	s := kit.NewSheet(win, kit.Tr(phrase.AllPins), kit.Tr(phrase.Close), "", list, nil)
	s.Widen(width)
	said := kit.Small("")
	said.Hide()
	s.Pin(said)
	do := func(deed func() (string, error)) func() {
		return func() {
			words, err := deed()
			kit.SetParagraph(said, words)
			kit.SetVisible(said, err == nil)
			s.Fail(err)
			s.Fit()
		}
	}
	s.Buttons.Objects = slices.Insert[[]fyne.CanvasObject, fyne.CanvasObject](s.Buttons.Objects, 0,
		kit.NewButton(kit.Tr(phrase.PinsCopy), theme.ContentCopyIcon(), do(b.copyAll)), kit.NewButton(kit.Tr(phrase.PhonesPrint), theme.DocumentPrintIcon(), do(b.print)))
	b.relist = func() {
		list.Objects = nil
		for i, p := range slices.Backward(b.Pins) {
			show := func() {
				s.Hide()
				b.OnGo(p.ID)
			}
			unpin := kit.NewIconButton(kit.Tr(phrase.Unpin), theme.CancelIcon(), func() { b.OnUnpin(p.Quote) })
			kit.SetVisible(unpin, b.Unpin.Visible())
			m := &b.whole[i]
			who := kit.CardWords{
				Who:   p.Who,
				Title: p.Name,
				Note:  kit.Lang().ShortTime(zone.Local(m.Time), now),
				Below: p.by(phrase.PinnedBy, phrase.PinnedByYou),
			}
			item := framedMessage(m, who, container.NewCenter(unpin), ruler, width-edges, show)
			list.Objects = append(list.Objects, item)
		}
		list.Refresh()
		s.Fit()
		if len(b.Pins) == 0 {
			s.Hide()
		}
	}
	s.OnHide = func() { b.relist = nil }
	b.relist()
	s.Show()
}

// framedMessage returns a message as an item of a dialog's list. button is drawn beside its author, and may be nil.
func framedMessage(
	m *chat.Message,
	who kit.CardWords,
	button fyne.CanvasObject,
	ruler *typeset.Ruler,
	width float32,
	tap func(),
) fyne.CanvasObject {
	text := &kit.Tappable{OnTap: tap}
	drawn := drawPin(m, ruler, width-2*pinPad)
	text.Min.Height = drawn.Y
	text.Place = func(fyne.Size) []fyne.CanvasObject { return drawn.Objects }
	text.ExtendBaseWidget(text)
	frame := &canvas.Rectangle{StrokeColor: theme.Color(theme.ColorNameSeparator), StrokeWidth: 1, CornerRadius: 8}
	head := container.NewBorder(nil, nil, nil, button, kit.NewCardButton(who, tap))
	content := kit.Column(0, kit.Padded(4, 0, 4, pinPad, head), kit.Padded(0, 8, pinPad, pinPad, text))
	return container.NewStack(frame, content)
}

// drawPin draws a message's attachment name and formatted text.
func drawPin(m *chat.Message, ruler *typeset.Ruler, width float32) *kit.Sketch {
	s := &kit.Sketch{}
	row := rowview.RowOf(kit.Lang(), m)
	ink := kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText}
	high := ink.Height()
	text := row.Body
	if row.Note != "" {
		text = row.Note
	} else if m.File != nil {
		s.Add(canvas.NewImageFromResource(theme.Icon(kit.FileIcon(m.File.Name))), 0, 0, high, high)
		s.Label(markup.VisibleLine(m.File.Name)+" · "+kit.Lang().FileSize(m.File.Size), ink, high+4, 0, width-high-4)
		s.Y = high + 4
		if m.Text == "" {
			return s
		}
	}
	lines, _ := ruler.Flow(markup.Cover(markup.Parse(markup.Fold(markup.Visible(text), foldBytes))), width)
	_, base := fyne.CurrentApp().Driver().RenderedTextSize("M", ink.Size, fyne.TextStyle{}, nil)
	for _, l := range lines[:min(len(lines), pinLines)] {
		var x, bar float32
		if l.Right {
			x, bar = width-l.Width, width-quoteBar
		}
		if l.Block {
			s.Add(canvas.NewRectangle(theme.Color(theme.ColorNameHover)), 0, s.Y, width, high)
		} else if l.Quoted {
			s.Add(canvas.NewRectangle(theme.Color(theme.ColorNamePrimary)), bar, s.Y, quoteBar, high)
		}
		for _, r := range l.Runs {
			t := ink.Text(r.Shown())
			t.TextStyle = r.Style()
			if r.Manner == markup.MannerLink {
				t.Color = theme.Color(theme.ColorNameHyperlink)
			}
			s.Add(t, x+r.X, s.Y+base-r.Base, r.Width, r.Height)
		}
		s.Y += high
	}
	if len(lines) > pinLines || len(text) > foldBytes {
		ink.Color = theme.ColorNameHyperlink
		s.Label(kit.Tr(phrase.PinsGo), ink, 0, s.Y, width)
		s.Y += high
	}
	return s
}

// copyAll copies the pinned messages to the clipboard, oldest first, and returns a status text.
func (b *PinBar) copyAll() (string, error) {
	text, err := rowview.PinsTranscript(kit.Lang(), b.whole, transcript.Text)
	if err == nil {
		fyne.CurrentApp().Clipboard().SetContent(string(text))
	}
	return kit.Tr(phrase.PinsCopied), err
}

// print opens the pinned messages as a page in the browser, and returns a status text.
func (b *PinBar) print() (string, error) {
	page, err := rowview.PinsTranscript(kit.Lang(), b.whole, transcript.Page)
	if err != nil {
		return "", err
	}
	path, err := b.Pages.Save(page)
	if err != nil {
		return "", err
	}
	words := kit.Tr(phrase.PhonesPrintFile) + " " + markup.VisibleLine(path) // always show the path: some systems do not report whether a browser opened
	if fyne.CurrentApp().OpenURL(kit.FileURL(path)) != nil {
		words = kit.Tr(phrase.PhonesPrintFailed) + " " + words
	}
	return words, nil
}
