package web

import (
	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/web/reader"
	"tertulia/internal/web/view"
)

// maxSums limits the checksums in a "copy" call. Separators add rows to those of the messages.
const maxSums = 2 * reader.CopyMessages

// sendCopy sends the newest messages of a room, which the page stores for reading without a connection.
func (l *lookups) sendCopy(shown *present.Snapshot, c *call) error {
	if !l.Mine && !l.caches.MayCopy(l.copyClock()) {
		return &refusal{Code: chat.CodeBusy, Text: l.lang.Tr(phrase.TryAgain)}
	}
	room, ok := roomtext.FindRoom(shown.View.Rooms, c.Room)
	if !ok {
		return &refusal{Code: chat.CodeNotFound, Text: l.lang.Tr(phrase.WebUnknown)}
	}
	l.screen.WatchCopy(c.Room)
	s, err := reader.Newest(l.ctx, l.reader, shown.View, room, l.lang, l.now)
	if err == nil {
		l.send(frame{View: &view.Update{Copy: l.screen.CopyOf(s, c.Keys[:min(len(c.Keys), maxSums)])}})
	}
	return err
}
