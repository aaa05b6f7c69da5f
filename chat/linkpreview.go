package chat

// LinkPreview summarizes a web page that a message links to. The sender makes the preview and the message carries it, so
// readers fetch nothing. Only the sender vouches for its contents.
type LinkPreview struct {
	URL         string // a link in the message's text
	Title       string // not empty
	Description string
	Picture     []byte // a JPEG within the limits of a profile picture, or empty
}

// Words returns the text of p that a search finds, or "" if p is nil.
func (p *LinkPreview) Words() string {
	if p == nil {
		return ""
	}
	return p.Title + " " + p.Description
}

// Limits of a link preview, in bytes.
const (
	MaxPreviewURL         = 2048
	MaxPreviewTitle       = 256
	MaxPreviewDescription = 512
)
