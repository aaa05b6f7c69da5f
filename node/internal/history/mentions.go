package history

import (
	"cmp"
	"context"
	"encoding/hex"
	"maps"
	"slices"
	"strconv"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/internal/text/markup"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// Limits of the scan for unread mentions.
const (
	mentionsKept = 32 // mentions cached per reader and room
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
	upTo    uint64         // arrival number of the last line scanned
	ids     []string       // message IDs, oldest first
	renames markup.Renames // those among the scanned lines
	person  string         // the reader's person id, if one of the renames is the reader's
}

// unread returns the IDs of the newest unread messages that mention or reply to a person, oldest first. c is
// the room's current state.
func (ms *mentions) unread(ctx context.Context, h *History, r *replica.Room, c *chat.Room, name string) []string {
	if name == "" || c.FirstUnread == "" || c.Last == nil {
		return nil
	}
	earliest, err := h.host.Store.EarliestUnread(ctx, r.ID, chat.MaxUnread)
	if err != nil || earliest == 0 {
		return nil
	}
	kept, _ := ms.byName.Load(mentionKey{r, name})
	list, _ := kept.(mentionList)
	start := earliest - 1
	if c.Unread >= chat.MaxUnread {
		start = max(start, c.Last.Arrival-min(c.Last.Arrival, mentionsAmong))
	}
	list.upTo = max(list.upTo, start)
	to := addressee{h, r, name, &list}
	renamedBefore := list.noteLatestRename(ctx, to)
	if renamed := list.catchUp(ctx, to); renamed || renamedBefore { // earlier lines may mention the reader's former name
		list.upTo, list.ids = start, nil
		list.catchUp(ctx, to)
	}
	arrivals := make(map[string]uint64, len(list.ids))
	list.ids = slices.DeleteFunc(list.ids, func(id string) bool {
		row, err := h.Row(ctx, r, id)
		if err != nil || row.Hidden {
			return true
		}
		// Read and unread messages may alternate, because an older message can arrive after newer ones were read.
		if isRead, _ := h.host.Store.IsRead(ctx, r.ID, row.Arrival); isRead { // false after an error
			return true
		}
		m := h.MessageOf(ctx, r, row)
		arrivals[id] = row.Arrival
		return !isFindable(&m) || !to.isAddressedBy(ctx, &row, &m)
	})
	slices.SortFunc(list.ids, func(a, b string) int { return cmp.Compare(arrivals[a], arrivals[b]) }) // an edit may add an older message
	if ctx.Err() == nil {
		ms.byName.Store(mentionKey{r, name}, list)
	}
	return append([]string(nil), list.ids...)
}

// catchUp scans the lines that arrived since the last scan. It reports whether it found a new rename of the reader.
func (l *mentionList) catchUp(ctx context.Context, to addressee) (renamed bool) {
	l.ids = slices.Clone(l.ids) // concurrent calls may share the slice
	for more := true; more; {
		rows, _ := to.history.host.Store.Since(ctx, to.room.ID, l.upTo, chat.MaxPage) // after an error, the next call resumes here
		for i := range rows {
			row := &rows[i]
			l.upTo = row.Arrival
			text := chat.Message{Text: row.Line.Text, Arrival: row.Arrival, Time: time.UnixMilli(row.WallMS)}
			switch {
			case row.Kind == ordering.LineRenamed:
				renamed = l.noteRename(ctx, to, row) || renamed
			case row.Kind == ordering.LineEdited && row.Line.ReplyTo != nil && to.isMentionedIn(&text):
				l.add(row.Line.ReplyTo.String())
			case row.Kind.Said() && to.isAddressedBy(ctx, row, &text):
				l.add(row.ID.String())
			}
		}
		more = len(rows) == chat.MaxPage
	}
	return renamed
}

// noteRename records the rename in row, and reports whether it is a new rename of the reader.
func (l *mentionList) noteRename(ctx context.Context, to addressee, row *storage.Row) bool {
	m := to.history.MessageOf(ctx, to.room, *row)
	_, isLocal := to.history.people.KeyOf(row.ClientKey)
	if !l.renames.Note(&m) || !isLocal || m.Sender != to.name {
		return false
	}
	l.person = m.SenderID
	return true
}

// noteLatestRename is like noteRename for the latest rename of the node's person, which may precede the unread lines.
func (l *mentionList) noteLatestRename(ctx context.Context, to addressee) bool {
	own, _ := to.history.people.Profile()
	version := to.history.people.NameVersion()
	if version == 0 || own.Name != to.name {
		return false
	}
	id := clientid.Renamed.ID(strconv.FormatInt(version, 10))
	row, found, _ := to.history.host.Store.Client(ctx, to.room.ID, own.Person, id) // after an error, the next call tries again
	isNoted := func(r markup.Rename) bool { return r.Arrival == row.Arrival }
	return found && !slices.ContainsFunc(l.renames, isNoted) && l.noteRename(ctx, to, &row)
}

func (l *mentionList) add(id string) {
	if !slices.Contains(l.ids, id) {
		l.ids = append(l.ids[max(len(l.ids)+1-mentionsKept, 0):], id)
	}
}

// addressee is the local user whose mentions in a room are being searched for.
type addressee struct {
	history *History
	room    *replica.Room
	name    string
	list    *mentionList
}

// isAddressedBy reports whether another person's line mentions or replies to a. m has the line's current text.
func (a addressee) isAddressedBy(ctx context.Context, row *storage.Row, m *chat.Message) bool {
	switch {
	case a.wrote(row), a.history.people.Blocks.Hides(ctx, row.ClientKey):
		return false
	case a.isMentionedIn(m):
		return true
	case row.Line.ReplyTo == nil:
		return false
	}
	answered, err := a.history.Row(ctx, a.room, row.Line.ReplyTo.String())
	return err == nil && a.wrote(&answered)
}

func (a addressee) isMentionedIn(m *chat.Message) bool {
	return a.list.renames.Mentioned(m, &chat.Person{ID: a.list.person, Name: a.name}, a.people)
}

// people yields the names of all who write in the room.
func (a addressee) people(yield func(string) bool) {
	everybody := func(ordering.DeviceKey, storage.Author) bool { return true }
	maps.Values(a.room.View().Writers(everybody))(yield)
}

func (a addressee) wrote(row *storage.Row) bool {
	if _, isLocal := a.history.people.KeyOf(row.ClientKey); !isLocal {
		return false
	}
	if row.Line.Sender == a.name {
		return true
	}
	return a.list.person != "" && a.list.person == hex.EncodeToString(row.ClientKey[:8])
}

// ForgetRoom drops the cached mentions of a removed room.
func (h *History) ForgetRoom(r *replica.Room) {
	for key := range h.mentions.byName.Range {
		if key.(mentionKey).room == r {
			h.mentions.byName.Delete(key)
		}
	}
}
