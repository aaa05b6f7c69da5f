package entrytext

import (
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/chat/picture"
)

// IsLinkPreview reports whether p is within the limits of a link preview.
func IsLinkPreview(p *chat.LinkPreview) bool {
	fits := func(s string, limit int) bool { return len(s) <= limit && utf8.ValidString(s) }
	return p.Title != "" && fits(p.URL, chat.MaxPreviewURL) && fits(p.Title, chat.MaxPreviewTitle) && fits(p.Description, chat.MaxPreviewDescription) &&
		(len(p.Picture) == 0 || picture.IsPortrait(p.Picture))
}
