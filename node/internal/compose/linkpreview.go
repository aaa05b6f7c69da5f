package compose

import (
	"slices"

	"tertulia/chat"
	"tertulia/chat/weblink"
	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
)

// checkLinkPreview returns an error unless d has no link preview or a valid one.
func checkLinkPreview(d *chat.Draft) error {
	switch p := d.LinkPreview; {
	case p == nil:
	case d.Kind.Changes() || d.File != "" || !slices.Contains(weblink.In(d.Text), p.URL):
		return chat.Errorf(chat.CodeInvalid,
			"A link preview can only be added to a new message that contains the link and has no file.")
	case !entrytext.IsLinkPreview(p):
		return chat.Errorf(chat.CodeInvalid,
			"A link preview must have a title of 1 to %d bytes and a description of at most %d bytes. "+
				"Its picture has the same limits as a profile picture.",
			chat.MaxPreviewTitle, chat.MaxPreviewDescription)
	}
	return nil
}

// addLinkPreview adds preview, which may be nil, to p. A text that leaves no space for the preview is sent without it.
func addLinkPreview(p *ordering.Payload, preview *chat.LinkPreview) {
	if preview == nil {
		return
	}
	if section := (*ordering.LinkPreview)(preview).Section(); len(p.Text)+len(p.From)+len(section) <= ordering.MaxText {
		p.Later = section
	}
}
