package history

import (
	"context"
	"maps"
	"slices"
	"sync"

	"tertulia/chat"
	"tertulia/internal/text/markup"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// Limits of the scan for unread mentions.
const (
	mentionsKept = 32 // mentions cached per reader and room
	// mentionsAhead is how many entries that arrived before the first unread message are scanned too, because
	// they may be ordered after it.
	mentionsAhead = 100
	// mentionsAmong limits the scan to the newest entries once the unread count has reached chat.MaxUnread.
	mentionsAmong = 10_000
)

// mentions caches which messages mention or reply to local users, so that each line is scanned only once.
type mentions struct {
	byName sync.Map // maps mentionKey to mentionList
}

type mentionKey struct {
	room *replica.Room
	name string
}

type mentionList struct {
	upTo uint64   // arrival number of the last line scanned
	ids  []string // message IDs, oldest first
}

// unread returns the IDs of the newest unread messages that mention or reply to a person, oldest first. c is
// the room's current state.
func (ms *mentions) unread(ctx context.Context, h *History, r *replica.Room, c *chat.Room, name string) []string {
	if name == "" || c.FirstUnread == "" || c.Last == nil {
		return nil
	}
	first, err := h.Row(ctx, r, c.FirstUnread)
	if err != nil {
		return nil
	}
	kept, _ := ms.byName.Load(mentionKey{r, name})
	list, _ := kept.(mentionList)
	list.upTo = max(list.upTo, first.Arrival-min(first.Arrival, mentionsAhead))
	if c.Unread >= chat.MaxUnread {
		list.upTo = max(list.upTo, c.Last.Arrival-min(c.Last.Arrival, mentionsAmong))
	}
	to := addressee{h, r, name}
	list.catchUp(ctx, to)
	list.ids = slices.DeleteFunc(list.ids, func(id string) bool {
		row, err := h.Row(ctx, r, id)
		if err != nil || row.Hidden || slices.Compare(row.Place(), first.Place()) < 0 {
			return true
		}
		m := h.MessageOf(ctx, r, row)
		return !isFindable(&m) || !to.isAddressedBy(ctx, &row, m.Text)
	})
	if ctx.Err() == nil {
		ms.byName.Store(mentionKey{r, name}, list)
	}
	return append([]string(nil), list.ids...)
}

// catchUp scans the lines that arrived since the last scan.
func (l *mentionList) catchUp(ctx context.Context, to addressee) {
	l.ids = slices.Clone(l.ids) // concurrent calls may share the slice
	for more := true; more; {
		rows, _ := to.history.host.Store.Since(ctx, to.room.ID, l.upTo, chat.MaxPage) // after an error, the next call resumes here
		for i := range rows {
			row := &rows[i]
			if l.upTo = row.Arrival; row.Kind.Said() && to.isAddressedBy(ctx, row, row.Line.Text) {
				l.ids = append(l.ids[max(len(l.ids)+1-mentionsKept, 0):], row.ID.String())
			}
		}
		more = len(rows) == chat.MaxPage
	}
}

// addressee is the local user whose mentions in a room are being searched for.
type addressee struct {
	history *History
	room    *replica.Room
	name    string
}

// isAddressedBy reports whether another person's line mentions or replies to a. text is the line's current text.
func (a addressee) isAddressedBy(ctx context.Context, row *storage.Row, text string) bool {
	switch {
	case a.wrote(row), a.history.people.Blocks.Hides(ctx, row.ClientKey):
		return false
	case markup.Mentioned(text, a.name, a.people):
		return true
	case row.Line.ReplyTo == nil:
		return false
	}
	answered, err := a.history.Row(ctx, a.room, row.Line.ReplyTo.String())
	return err == nil && a.wrote(&answered)
}

// people yields the names of all who write in the room.
func (a addressee) people(yield func(string) bool) {
	everybody := func(ordering.DeviceKey, storage.Author) bool { return true }
	maps.Values(a.room.View().Writers(everybody))(yield)
}

func (a addressee) wrote(row *storage.Row) bool {
	_, here := a.history.people.KeyOf(row.ClientKey)
	return here && row.Line.Sender == a.name
}

// ForgetRoom drops the cached mentions of a removed room.
func (h *History) ForgetRoom(r *replica.Room) {
	for key := range h.mentions.byName.Range {
		if key.(mentionKey).room == r {
			h.mentions.byName.Delete(key)
		}
	}
}
