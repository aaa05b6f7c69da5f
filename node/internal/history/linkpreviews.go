package history

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/chat/weblink"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// maxLinkPreviews is the number of cached link previews. Each has at most 19 kB.
const maxLinkPreviews = 256

// linkPreviewOf returns the preview that a message carries, if its current text still has the link. The preview is read
// from the encrypted entry, so it is also found in a line that an earlier version stored.
// Only its words have a column, so that its picture is stored once. The message is decrypted again when it is first
// shown.
func (h *History) linkPreviewOf(ctx context.Context, r *replica.Room, row *storage.Row, text string) *chat.LinkPreview {
	const leastBytes = 96 // a plain message has fewer bytes than this beside its name, text and reply; one with a preview has more
	extra := row.BodyBytes - len(row.Line.Sender) - len(row.Line.Text)
	if row.Line.ReplyTo != nil {
		extra -= ordering.IDSize
	}
	if extra < leastBytes || row.Line.File != nil {
		return nil
	}
	links := weblink.In(text)
	if links == nil {
		return nil
	}
	preview, known := h.linkPreviews.Get(row.Hash)
	if !known {
		e, _, err := h.host.Store.Entry(ctx, r.ID, row.ID)
		if err != nil {
			return nil
		}
		p, _ := r.Keyring().Read(e) // nil if the body is erased
		preview = entrytext.LinkPreviewIn(p)
		h.linkPreviews.Add(row.Hash, preview)
	}
	if preview == nil || !slices.Contains(links, preview.URL) {
		return nil
	}
	return preview
}
