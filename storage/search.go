package storage

import (
	"cmp"
	"context"
	"math"
	"time"

	"tertulia/chat"
	"tertulia/internal/text/fold"
	"tertulia/ordering"
	"tertulia/storage/internal/dbfile"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
	"tertulia/storage/internal/wordindex"
)

// Hit is a row found by Search.
type Hit struct {
	Room ordering.RoomID
	Row
}

func (h *Hit) columns() []any { return append([]any{query.Array(h.Room[:])}, h.Row.columns()...) }

// PersonID is a prefix of a person's key.
type PersonID [8]byte

// Filter selects the lines for Search, like chat.SearchQuery. Zero fields do not restrict the search.
type Filter struct {
	Room         *ordering.RoomID
	Text         string     // matched as by search.HasWords
	Persons      []PersonID // written by any of these
	Since, Until time.Time
	Has          chat.Content
	Before       uint64 // only lines with a lower Row.Arrival
	// RepliesTo selects the replies to these lines of Room. Of the other conditions, only Before applies then.
	RepliesTo []ordering.EntryID
}

// The search queries take these parameters: the limit (?1), an upper bound on the arrival (?2), the room
// (?3), Filter.traits (?4 to ?9), and the MATCH expressions for words (?10) and old_words (?11).
const (
	hitColumns = `SELECT r.id, ` + rowColumns
	joinHit    = ` CROSS JOIN entries e ON e.num = t.num AND e.hidden = 0 AND NOT ` + isDismissed + `
		CROSS JOIN rooms r ON r.num = e.room
		WHERE (?4 IS NULL OR instr(?4, t.person)) AND (?3 = 0 OR t.room = ?3)
		AND CASE WHEN t.corrects THEN ?8 AND t.content & ?9 = ?9
			ELSE t.written_ms >= ?5 AND t.written_ms < ?6 AND (?7 = 0 OR t.content & ?7) END AND `
	byWords = ` w CROSS JOIN traits t ON t.num = w.rowid` + joinHit
	oldUpTo = `(SELECT old_up_to FROM searchable)`

	searchTraits = hitColumns + ` FROM traits t` + joinHit + `t.num < ?2 ORDER BY t.num DESC LIMIT ?1`
	// Query both indexes in one statement, because entries migrate between them in the background.
	inWords = `SELECT * FROM (` + hitColumns + ` FROM words` + byWords + `words MATCH ?10 AND w.rowid < ?2
		ORDER BY w.rowid DESC LIMIT ?1)
		UNION ALL SELECT * FROM (` + hitColumns
	searchWords = inWords + ` FROM old_words` + byWords + oldUpTo + ` > 0 AND old_words MATCH ?11
		AND w.rowid < min(?2, ` + oldUpTo + ` + 1) ORDER BY w.rowid DESC LIMIT ?1) LIMIT ?1`
	searchContent = inWords + ` FROM traits t` + joinHit + `t.num < min(?2, ` + oldUpTo + ` + 1)
		ORDER BY t.num DESC LIMIT ?1) LIMIT ?1`
)

// Search returns up to limit (at most chat.MaxPage) matching lines, most recently stored first. Edits are
// matched only on author, words and links; the caller must check the time and file of the edited message.
func (s *Store) Search(ctx context.Context, f Filter, limit int) ([]Hit, error) {
	before := cmp.Or(f.Before, math.MaxInt64)
	if f.RepliesTo != nil && f.Room != nil {
		return s.replies(ctx, *f.Room, f.RepliesTo, before, limit)
	}
	words := fold.ParseQuery(f.Text)
	hasPeriod := !f.Since.IsZero() || !f.Until.IsZero()
	hasTraits := f.Persons != nil || hasPeriod || f.Has != ""
	byTraitsOnly := f.Text == "" && hasTraits
	if words == nil && !byTraitsOnly {
		return nil, nil
	}
	now, err := s.indexed(ctx)
	if err != nil {
		return nil, err
	}
	type numbers struct{ num, inMatch int64 }
	// inMatch is 0 for a room that has most of the lines, because matching its token would slow the search.
	var room numbers
	if f.Room != nil {
		const selectRoom = `SELECT num, iif(2 * total > (SELECT sum(total) FROM rooms), 0, num) FROM rooms WHERE id = ?`
		columns := func(r *numbers) []any { return []any{&r.num, &r.inMatch} }
		room, err = query.First(ctx, now, "room", selectRoom, args{f.Room[:]}, columns)
		if room.num == 0 {
			return nil, err
		}
	}
	text := searchTraits
	values := append(args{clampLimit(limit), query.Number(before), room.num}, f.traits()...)
	match := wordindex.Match(words, room.inMatch, f.Has != "")
	switch {
	case words != nil:
		text = searchWords
		values = append(values, match, wordindex.MatchOld(words))
	case f.Has != "":
		text = searchContent
		values = append(values, match)
	}
	return query.All(ctx, now, "search", text, values, (*Hit).columns)
}

// Senders returns the Person and latest Name of everyone with a message in the room. It scans all messages.
// Use it for archives, where Authors lists devices.
func (s *Store) Senders(ctx context.Context, room ordering.RoomID) ([]Author, error) {
	now, err := s.indexed(ctx)
	if err != nil {
		return nil, err
	}
	const text = `SELECT ` + packed.SenderKey + `, sender FROM entries e
		WHERE num IN (SELECT max(num) FROM traits WHERE room = ` + roomNum + ` GROUP BY person)
		LIMIT ?2`
	columns := func(a *Author) []any { return []any{query.Array(a.Person[:]), &a.Name} }
	return query.All(ctx, now, "senders", text, args{room[:], MaxAuthors}, columns)
}

// indexed brings the search index up to date and returns a reader for it. On a full disk the newest lines
// stay unindexed.
func (s *Store) indexed(ctx context.Context) (query.Reader, error) {
	now := s.stmts.Current(ctx)
	if s.unindexed.Load() {
		if err := s.do(ctx, "index words", indexWords); err != nil && chat.CodeOf(err) != chat.CodeDisk {
			return now, err
		}
	}
	return now, nil
}

// indexWords is the job that adds all new lines to the search index.
func indexWords(t *writer) { t.words.CatchUp() }

var contentBits = map[chat.Content]int{
	chat.HasFile:     dbfile.ContentPicture | dbfile.ContentDocument,
	chat.HasPicture:  dbfile.ContentPicture,
	chat.HasDocument: dbfile.ContentDocument,
	chat.HasLink:     dbfile.ContentLink,
}

// traits returns the values ?4 to ?9 of joinHit.
func (f *Filter) traits() args {
	var persons []byte
	for _, p := range f.Persons {
		persons = append(persons, p[:]...)
	}
	since, until := int64(math.MinInt64), int64(math.MaxInt64)
	if !f.Since.IsZero() {
		since = f.Since.UnixMilli()
	}
	if !f.Until.IsZero() {
		until = f.Until.UnixMilli()
	}
	content, corrections := contentBits[f.Has], f.Text != "" || f.Has == chat.HasLink
	return args{persons, since, until, content, corrections, content & dbfile.ContentLink}
}
