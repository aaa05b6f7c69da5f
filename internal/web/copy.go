package web

import (
	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/internal/web/reader"
	"tertulia/internal/web/view"
)

// maxSums limits the checksums in a "copy" call. Separators add rows to those of the messages.
const maxSums = 2 * reader.CopyMessages

// sendCopy sends the newest messages of a room, which the page stores for reading without a connection.
func (v *pageSession) sendCopy(shown *present.Snapshot, c *call) error {
	if !v.Mine && !v.roomCaches.MayCopy() {
		return &refusal{Code: chat.CodeBusy, Text: v.screen.Lang.Tr(phrase.TryAgain)}
	}
	room, ok := present.FindRoom(shown.View.Rooms, c.Room)
	if !ok {
		return &refusal{Code: chat.CodeNotFound, Text: v.screen.Lang.Tr(phrase.WebUnknown)}
	}
	v.screen.WatchCopy(c.Room)
	s, err := reader.Newest(v.ctx, v.reader, shown.View, room, v.screen.Lang, v.screen.Now)
	if err == nil {
		v.send(frame{View: &view.Update{Copy: v.screen.CopyOf(s, c.Keys[:min(len(c.Keys), maxSums)])}})
	}
	return err
}
