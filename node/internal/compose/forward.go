package compose

import (
	"cmp"
	"context"

	"tertulia/chat"
	"tertulia/internal/earlier"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/filecache"
	"tertulia/ordering"
	"tertulia/storage/files"
)

// forward copies the current content of a message into p. The copy refers to the same file, so the file is
// stored only once.
func (s *Sender) forward(ctx context.Context, from chat.Source, p *ordering.Payload) error {
	from.Room, from.ID = earlier.Locate(from.Room, from.ID)
	r, err := s.rooms.Find(ctx, from.Room)
	if err != nil {
		return err
	}
	row, err := s.history.Row(ctx, r, from.ID)
	if err != nil {
		return err
	}
	m := s.history.MessageOf(ctx, r, row)
	p.Text, p.From = m.Text, cmp.Or(m.Forwarded, m.Sender)
	if m.Result != nil { // the copy is not a reply to the card, so it needs the title
		p.Text = card.Report(m.Result, m.Result.Language)
	}
	addLinkPreview(p, m.LinkPreview)
	switch {
	case m.Deleted():
		return chat.ErrDeleted
	case !m.Kind.Said() || m.Text == "" && m.File == nil:
		return chat.Errorf(chat.CodeNotFound, "The message has no text or file that can be forwarded.")
	case len(p.Text)+len(p.From) > chat.MaxTextBytes:
		return chat.Errorf(chat.CodeInvalid, "The message is too long to be forwarded.").
			WithHint("Copy the text, and send it as several messages.")
	case m.File != nil && m.File.State != chat.FileHere: // the target room can fetch the file only from this node
		s.cache.Fetch(r, row.ID.Origin.Device, row.Line.File)
		return chat.Errorf(chat.CodeNotFound, "%s is not on this computer yet.", m.File.Name).
			WithHint("The file is downloaded as soon as a computer that has it is online. Forward it after that.")
	case m.File != nil:
		s.cache.Retain(files.ID(row.Line.File.ID))
		p.File = new(*s.history.FileOf(ctx, r, &row))
		// Forwarded pictures form a new album, separate from the original.
		filecache.SetAlbum(p.File, m.Album)
	}
	return nil
}
