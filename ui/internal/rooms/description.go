package rooms

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat/weblink"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// describe draws a room's description into t, which is part of the dialog s. The name of a named link is plain text, followed by
// the address as the link. Spoilers are covered until one is clicked.
func (d *Dialogs) describe(s *kit.Sheet, t *widget.RichText, text string, revealed bool) {
	t.Segments = nil
	spans := markup.Flat(markup.Parse(markup.Visible(text)))
	for i, span := range spans {
		if i > 0 && spans[i-1].Named && !span.Named { // Flat puts the address here
			span.Link = spans[i-1].Link
		}
		style := kit.StyleFor(span.Text, fyne.TextStyle{
			Bold:          span.Emphasis&markup.Bold != 0,
			Italic:        span.Emphasis&markup.Italic != 0,
			Strikethrough: span.Emphasis&markup.Struck != 0,
			Monospace:     span.Manner == markup.MannerCode || span.Manner == markup.MannerBlock,
		})
		var segment widget.RichTextSegment
		switch {
		case span.Emphasis&markup.Spoiler != 0 && !revealed:
			segment = &widget.HyperlinkSegment{Text: markup.Covered, OnTapped: func() { d.describe(s, t, text, true) }}
		case span.Link != "" && !span.Named:
			segment = &widget.HyperlinkSegment{Text: span.Text, OnTapped: func() { d.openLink(s, span.Link) }}
		default:
			segment = &widget.TextSegment{
				Text: span.Text,
				Style: widget.RichTextStyle{
					Inline:    true,
					ColorName: kit.ColorText,
					SizeName:  theme.SizeNameText,
					TextStyle: style,
				},
			}
		}
		t.Segments = append(t.Segments, segment)
	}
	t.Refresh()
	s.Fit()
}

// openLink opens a link of the dialog s in the browser, or offers to join if it is an invite.
func (d *Dialogs) openLink(s *kit.Sheet, link string) {
	if rowview.IsInvite(link) {
		s.Hide()
		d.OnJoin(link)
		return
	}
	to, err := weblink.ToOpen(link)
	if err == nil {
		err = d.App.OpenURL(to)
	}
	if err != nil {
		s.Notice.Warn(kit.Tr(phrase.LinkFailed), link)
	}
}
