package storage

import (
	"context"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// MaxPreviews limits the preview lines stored for a room that is being joined. The earliest in the predicted
// order are dropped first.
const MaxPreviews = 1000

// Preview stores lines for display while the room is being joined and their causal past is still missing.
// Only Page and Find return them. Committing an entry replaces its preview. Entries without a line are
// ignored.
func (s *Store) Preview(ctx context.Context, room ordering.RoomID, entries []Entry) error {
	return s.do(ctx, "keep preview of room "+room.String(), func(t *writer) {
		num := t.room(room)
		for i := range entries {
			if l := entries[i].Line; l != nil && !l.Changes {
				t.preview(num, &entries[i])
			}
		}
		t.previewed = nil
		t.Exec(`DELETE FROM previews WHERE room = ?1 AND place <
			(SELECT place FROM previews WHERE room = ?1 ORDER BY place DESC LIMIT 1 OFFSET ?2)`, num, MaxPreviews-1)
	})
}

// ClearPreview removes the room's previews.
func (s *Store) ClearPreview(ctx context.Context, room ordering.RoomID) error {
	return s.do(ctx, "clear preview of room "+room.String(), func(t *writer) {
		t.previewed = nil
		t.Exec(`DELETE FROM previews WHERE room = (SELECT num FROM rooms WHERE id = ?)`, room[:])
	})
}

// preview stores x's line as a preview, unless the entry or a duplicate of it is already stored.
func (t *writer) preview(room int64, x *Entry) {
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
		t.Exec(dropSamePreview, room, st.client, st.payload)
	}
	values := args{room, origin, int64(e.Seq), place, st.client, st.payload, e.Bytes()}
	t.Exec(insertPreview, appendLine(values, x.Line)...)
}

var insertPreview = `INSERT OR REPLACE` +
	intoTable(`previews`, `room, origin, seq, place, stamp, payload, bytes, `+lineColumns)

const dropSamePreview = `DELETE FROM previews WHERE room = ? AND stamp = ? AND payload = ?`

// previewKey is a map key that identifies a preview by either its place or its stamp.
type previewKey struct {
	room  int64
	place string
	stamp stamp
}

// dropPreviewsOf removes the previews that a stored line replaces.
func (t *writer) dropPreviewsOf(room int64, place []byte, st stamp) {
	if t.previewed == nil {
		t.previewed = map[previewKey]bool{}
		type preview struct {
			room  int64
			place []byte
			stamp stamp
		}
		columns := func(p *preview) []any { return []any{&p.room, &p.place, &p.stamp.client, &p.stamp.payload} }
		previews := query.FindAll(t.Writer, `SELECT room, place, stamp, payload FROM previews`, nil, columns)
		for _, p := range previews {
			t.previewed[previewKey{room: p.room, place: string(p.place)}] = true
			t.previewed[previewKey{room: p.room, stamp: p.stamp}] = true
		}
	}
	if t.previewed[previewKey{room: room, place: string(place)}] {
		t.Exec(`DELETE FROM previews WHERE room = ? AND place = ?`, room, place)
	}
	if st.client != nil && t.previewed[previewKey{room: room, stamp: st}] {
		t.Exec(dropSamePreview, room, st.client, st.payload)
	}
}
