package composer

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// counter shows the remaining bytes below the composer when the text nears its limit.
type counter struct {
	Root *fyne.Container
	Text *canvas.Text
}

func newCounter() *counter {
	c := &counter{Text: kit.NewText(kit.TextSizeTiny)}
	c.Text.Alignment = fyne.TextAlignTrailing
	c.Root = container.NewStack(c.Text)
	c.Root.Hide()
	return c
}

// ReplyBar shows, above the composer, the message being replied to or edited, or a link preview.
type ReplyBar struct {
	OnCancel func()

	Root  *fyne.Container
	line  *kit.Paint
	To    rowview.Quote
	title string
}

// newReplyBar returns a hidden bar. cancelLabel is the phrase for its button.
func newReplyBar(cancelLabel string) *ReplyBar {
	b := &ReplyBar{}
	b.line = &kit.Paint{Min: fyne.NewSize(120, 36), Place: b.place}
	b.line.ExtendBaseWidget(b.line)
	cancel := kit.NewIconButton(kit.Tr(cancelLabel), theme.CancelIcon(), func() { b.OnCancel() })
	b.Root = container.NewBorder(nil, nil, nil, cancel, b.line)
	b.Root.Hide()
	return b
}

// set shows the quote below a title, and reports whether the bar's visibility changed.
func (b *ReplyBar) set(to rowview.Quote, title string) bool {
	if b.To == to {
		return false
	}
	b.To, b.title = to, title
	b.line.Refresh()
	was := b.Root.Visible()
	kit.SetVisible(b.Root, to.ID != "")
	return was != b.Root.Visible()
}

func (b *ReplyBar) place(size fyne.Size) []fyne.CanvasObject {
	ink := theme.Color(theme.ColorNamePrimary)
	if b.To.Who != "" {
		ink = kit.AuthorColor(b.To.Who)
	}
	bar := canvas.NewRectangle(ink)
	bar.CornerRadius = 1.5
	name := kit.NewText(kit.TextSizeSmall)
	name.TextStyle.Bold = true
	kit.SetText(name, typeset.FitLine(b.title, size.Width-16, kit.TextSizeSmall, true), ink)
	quoted := typeset.FitLine(b.To.Text, size.Width-16, kit.TextSizeSmall, false)
	text := kit.SetText(kit.NewText(kit.TextSizeSmall), quoted, theme.Color(kit.ColorMuted))
	h := name.MinSize().Height
	return []fyne.CanvasObject{
		kit.Put(bar, 0, 0, 3, size.Height),
		kit.Put(name, 12, size.Height/2-h, size.Width-16, h),
		kit.Put(text, 12, size.Height/2, size.Width-16, h),
	}
}

// set shows the remaining bytes, or hides the counter if bytes is negative. It reports whether the visibility
// changed.
func (c *counter) set(bytes int) bool {
	was := c.Root.Visible()
	if bytes < 0 {
		c.Root.Hide()
		return was
	}
	ink := kit.ColorMuted
	if bytes == 0 {
		ink = theme.ColorNameError
	}
	kit.SetText(c.Text, kit.Lang().BytesLeft(bytes), theme.Color(ink)).Refresh()
	c.Root.Show()
	return !was
}
