package rowview

import (
	"strings"

	"tertulia/chat"
	"tertulia/chat/weblink"
	"tertulia/internal/text/markup"
)

// LinkCard is a link preview as it is displayed. The zero value means no preview.
type LinkCard struct {
	URL string
	// Site is the host that a click opens. It is derived from the URL, so the sender cannot fake it.
	Site               string
	Title, Description string
	Picture            string // a JPEG, or ""
}

// LinkCardOf returns the card for p, which may be nil.
func LinkCardOf(p *chat.LinkPreview) LinkCard {
	if p == nil {
		return LinkCard{}
	}
	return LinkCard{p.URL, SiteOf(p.URL), markup.VisibleLine(p.Title), markup.VisibleLine(p.Description), string(p.Picture)}
}

// SiteOf returns the host of a web link without a leading "www.", or "" if link is none.
func SiteOf(link string) string {
	to, err := weblink.ForBrowser(link)
	if err != nil {
		return ""
	}
	return strings.TrimPrefix(markup.VisibleLine(to.Hostname()), "www.")
}

// LinkToPreview returns the first web link of text that is neither code nor inside a spoiler, or "". If only is not empty,
// other links are skipped.
func LinkToPreview(text, only string) string {
	if weblink.In(text) == nil {
		return ""
	}
	for _, p := range markup.Cover(markup.Parse(text)) {
		for _, s := range p.Spans {
			wanted := only == "" || s.Link == only
			if wanted && s.Link != "" && SiteOf(s.Link) != "" {
				return s.Link
			}
		}
	}
	return ""
}
