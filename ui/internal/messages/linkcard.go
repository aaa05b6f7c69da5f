package messages

import (
	"image"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	lru "github.com/hashicorp/golang-lru/v2"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// A link preview is drawn below a message's text like a quote: the site, the title and the description, with a small
// picture on the right.

const (
	linkPad         float32 = 5
	linkWidth       float32 = 380
	linkPictureSide float32 = 56
	maxTitleLines           = 2
	maxSummaryLines         = 3
	maxLinkPictures         = 32 // cached, at 100 kB each
)

// linkPictures caches decoded pictures by their JPEG. The value is nil for a picture that cannot be decoded.
var linkPictures, _ = lru.New[string, image.Image](maxLinkPictures) // fails only if the size is not positive

// linkLine is a line of a link preview.
type linkLine struct {
	text string
	ink  kit.Ink
}

// layLink measures the link preview, if there is one, and returns its width.
func (s *Shape) layLink(room float32, m Metrics) (widest float32) {
	link := &s.row.Link
	if link.URL == "" || s.invite.Link != "" {
		return 0
	}
	around, least := quoteInset+linkPad+1, float32(0)
	if link.Picture != "" {
		around, least = around+linkPictureSide+linkPad, linkPictureSide
	}
	width := max(min(room, linkWidth)-around, linkPictureSide)
	add := func(text string, most int, ink kit.Ink) {
		if text == "" {
			return
		}
		wrapAt := width
		if ink.Bold {
			wrapAt *= 0.9 // Wrap measures the regular face, which is narrower
		}
		lines, _ := typeset.Wrap(text, wrapAt, ink.Size)
		if len(lines) > most {
			lines = append(lines[:most-1], strings.Join(lines[most-1:], " "))
		}
		for _, line := range lines {
			s.linkLines = append(s.linkLines, linkLine{line, ink})
			widest = max(widest, min(typeset.TextWidth(line, ink.Size, fyne.TextStyle{Bold: ink.Bold}), width))
		}
	}
	add(link.Site, maxTitleLines, kit.Ink{Size: kit.TextSizeSmall, Color: theme.ColorNameHyperlink, Bold: true})
	add(link.Title, maxTitleLines, kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorText, Bold: true})
	add(link.Description, maxSummaryLines, kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorText})
	s.card = 2*inviteGap + 2*linkPad + max(float32(len(s.linkLines))*m.small, least)
	return widest + around
}

func (v *rowView) bindLink(s *Shape, m Metrics) {
	if s.linkLines == nil {
		return
	}
	x, y := s.Top.X+kit.PadBubbleSide, s.ChipsTop(m)-s.card+inviteGap
	width, height := s.Bubble.Width-2*kit.PadBubbleSide, s.card-2*inviteGap
	v.show(v.patch(theme.ColorNameHover, kit.RadiusCorner), x, y, width, height)
	v.show(v.patch(theme.ColorNamePrimary, quoteBar/2), x, y, quoteBar, height)
	k := &kit.Sketch{}
	if p := linkPicture(s.row.Link.Picture); p != nil {
		width -= linkPictureSide + linkPad
		k.Add(kit.NewImage(p, kit.RadiusCorner), x+width, y+linkPad, linkPictureSide, linkPictureSide)
	}
	for i, line := range s.linkLines {
		k.Label(line.text, line.ink, x+quoteInset, y+linkPad+float32(i)*m.small, width-quoteInset-linkPad)
	}
	v.Root.Objects = append(v.Root.Objects, k.Objects...)
}

// linkPicture returns the decoded picture, or nil. A picture of this size decodes in under a millisecond.
func linkPicture(jpeg string) image.Image {
	p, known := linkPictures.Get(jpeg)
	if !known {
		if decoded, err := picture.Decode([]byte(jpeg), chat.MaxPortraitSide); err == nil {
			p = decoded
		}
		linkPictures.Add(jpeg, p)
	}
	return p
}
