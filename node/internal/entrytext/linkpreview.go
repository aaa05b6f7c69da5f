package entrytext

import (
	"slices"
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/chat/weblink"
	"tertulia/ordering"
)

// LinkPreviewIn returns the valid link preview in p, or nil. p may be nil.
func LinkPreviewIn(p *ordering.Payload) *chat.LinkPreview {
	if p == nil || p.File != nil {
		return nil
	}
	preview := (*chat.LinkPreview)(ordering.LinkPreviewIn(p.Later))
	if preview != nil && IsLinkPreview(preview) && slices.Contains(weblink.In(p.Text), preview.URL) {
		return preview
	}
	return nil
}

// IsLinkPreview reports whether p is within the limits of a link preview.
func IsLinkPreview(p *chat.LinkPreview) bool {
	fits := func(s string, limit int) bool { return len(s) <= limit && utf8.ValidString(s) }
	textsFit := fits(p.URL, chat.MaxPreviewURL) &&
		fits(p.Title, chat.MaxPreviewTitle) &&
		fits(p.Description, chat.MaxPreviewDescription)
	if p.Title == "" || !textsFit {
		return false
	}
	return len(p.Picture) == 0 || picture.IsPortrait(p.Picture)
}
