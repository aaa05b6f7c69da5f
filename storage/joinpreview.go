package storage

import (
	"context"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// A "join preview" is a line that is shown while its room is being joined, before its entry can be committed. The
// table previews holds these lines. They are unrelated to link previews, of which only Line.LinkWords is a column.

// MaxPreviews limits the join previews stored for a room. The earliest in the predicted order are dropped first.
const MaxPreviews = 1000

// Preview stores lines for display while the room is being joined and their causal past is still missing.
// Only Page and Find return them. Committing an entry replaces its preview. Entries without a line are
// ignored.
func (s *Store) Preview(ctx context.Context, room ordering.RoomID, entries []Entry) error {
	return s.do(ctx, "keep preview of room "+room.String(), func(t *writer) {
		num := t.room(room)
		for i := range entries {
			if l := entries[i].Line; l != nil && !l.Changes {
				t.storeJoinPreview(num, &entries[i])
			}
		}
		t.joinPreviews = nil
		t.Exec(`DELETE FROM previews WHERE room = ?1 AND place <
			(SELECT place FROM previews WHERE room = ?1 ORDER BY place DESC LIMIT 1 OFFSET ?2)`, num, MaxPreviews-1)
	})
}

// ClearPreview removes the room's join previews.
func (s *Store) ClearPreview(ctx context.Context, room ordering.RoomID) error {
	return s.do(ctx, "clear preview of room "+room.String(), func(t *writer) {
		t.joinPreviews = nil
		t.Exec(`DELETE FROM previews WHERE room = (SELECT num FROM rooms WHERE id = ?)`, room[:])
	})
}

// storeJoinPreview stores x's line as a join preview, unless the entry or a duplicate of it is already stored.
func (t *writer) storeJoinPreview(room int64, x *Entry) {
	e := x.Entry
	origin := t.origin(e.Origin)
	var n int
	t.Find(countRun, args{room, origin, int64(e.Seq), int64(e.Seq)}, &n)
	if n > 0 {
		return
	}
	place := tailPlace(e.Key())
	st := stampOf(e.Client, x.Line)
	if st.client != nil {
		if other, _ := t.shownDuplicate(room, 0, st); other != 0 {
			return
		}
		var earlier bool
		t.Find(`SELECT EXISTS (SELECT 1 FROM previews WHERE room = ? AND stamp = ? AND payload = ? AND place < ?)`,
			args{room, st.client, st.payload, place}, &earlier)
		if earlier {
			return
		}
		t.Exec(dropSameJoinPreview, room, st.client, st.payload)
	}
	values := args{room, origin, int64(e.Seq), place, st.client, st.payload, e.Bytes()}
	t.Exec(insertJoinPreview, appendLine(values, x.Line)...)
}

var insertJoinPreview = `INSERT OR REPLACE` +
	intoTable(`previews`, `room, origin, seq, place, stamp, payload, bytes, `+lineColumns)

const dropSameJoinPreview = `DELETE FROM previews WHERE room = ? AND stamp = ? AND payload = ?`

// joinPreviewKey is a map key that identifies a join preview by either its place or its stamp.
type joinPreviewKey struct {
	room  int64
	place string
	stamp stamp
}

// dropJoinPreviewsOf removes the join previews that a stored line replaces.
func (t *writer) dropJoinPreviewsOf(room int64, place []byte, st stamp) {
	if t.joinPreviews == nil {
		t.joinPreviews = map[joinPreviewKey]bool{}
		type preview struct {
			room  int64
			place []byte
			stamp stamp
		}
		columns := func(p *preview) []any { return []any{&p.room, &p.place, &p.stamp.client, &p.stamp.payload} }
		previews := query.FindAll(t.Writer, `SELECT room, place, stamp, payload FROM previews`, nil, columns)
		for _, p := range previews {
			t.joinPreviews[joinPreviewKey{room: p.room, place: string(p.place)}] = true
			t.joinPreviews[joinPreviewKey{room: p.room, stamp: p.stamp}] = true
		}
	}
	if t.joinPreviews[joinPreviewKey{room: room, place: string(place)}] {
		t.Exec(`DELETE FROM previews WHERE room = ? AND place = ?`, room, place)
	}
	if st.client != nil && t.joinPreviews[joinPreviewKey{room: room, stamp: st}] {
		t.Exec(dropSameJoinPreview, room, st.client, st.payload)
	}
}
