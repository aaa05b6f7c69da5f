package storage

import (
	"bytes"
	"cmp"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/storage/internal/query"
)

// storeBacklog writes the journal records in r to the database. It processes each room's records together, so
// a line that has since become final is written only once.
func (t *writer) storeBacklog(r *flushRound) {
	if r.upTo == t.journaled {
		return
	}
	t.Exec(`UPDATE journaled SET up_to = ?`, query.Number(r.upTo))
	byRoom := make(map[int64][]*record)
	for _, x := range r.records {
		room := t.room(x.Room)
		t.storeAuthors(room, x.Authors)
		byRoom[room] = append(byRoom[room], x)
	}
	for room, records := range byRoom {
		t.storeLog(room, records)
		for len(records) > 0 && t.Err == nil {
			x := t.emission(room)
			if bytes.Equal(x.readTail, tailBegins) && len(t.asidesOf(records[0].Room, room)) == 0 {
				x.storeRecords(records)
				break
			}
			// Apply the records one by one: which lines count as read depends on the intermediate states.
			t.storeRecord(room, records[0])
			records = records[1:]
		}
	}
}

// storeLog stores the control log changes and the Seen values of records.
func (t *writer) storeLog(room int64, records []*record) {
	var sum control.Save
	var appended control.Saved
	var mark []byte
	for _, r := range records {
		if r.Control != nil {
			d := *r.Control
			appended.Apply(d)
			if len(d.Append) > 0 && len(appended.Log) == len(d.Append) {
				t.Exec(cutLog, room, query.Number(d.Append[0].Index)) // truncate even if a later record drops the appended ones
			}
			d.Append = nil
			sum = sum.Then(d)
			sum.RaftApplied = cmp.Or(d.RaftApplied, sum.RaftApplied)
		}
		if r.Mark != nil {
			mark = r.Mark
		}
		t.storeSeen(room, r.Seen)
	}
	sum.Append = appended.Log
	t.storeControl(room, &sum, mark, runsOf(records))
}

// storeRecord stores the entries of a journal record, then its finals.
func (t *writer) storeRecord(room int64, r *record) {
	insert := func(x *emission, from, to int) {
		part := &Write{Room: r.Room, Entries: r.Entries[from:to]}
		x.storeRecords([]*record{{part, r.first + int64(from), r.arrivedMS}})
	}
	x := t.emission(room)
	late := slices.IndexFunc(r.Entries, func(e Entry) bool {
		return e.Line != nil && !e.Quiet && bytes.Compare(tailPlace(e.Entry.Key()), x.readTail) <= 0
	})
	if late >= 0 { // keepUnread clears the read position, so the remaining lines cannot be late
		insert(x, 0, late+1)
		t.keepUnread(room, r.first+int64(late), tailPlace(r.Entries[late].Entry.Key()))
		x = t.emission(room)
	}
	insert(x, late+1, len(r.Entries))
	t.reconcileWithAsides(r.Room, room, r.first, r.first+int64(len(r.Entries))-1)
	t.storeFinals(room, r.Finals)
}

// storeRecords applies the finals of records first, then inserts their entries in the resulting state.
func (x *emission) storeRecords(records []*record) {
	count := 0
	for _, r := range records {
		count += len(r.Entries)
	}
	rows := make([]newRow, 0, count)
	x.fresh = make(map[ordering.EntryID]*newRow, count)
	for _, r := range records {
		for i := range r.Entries {
			rows = append(rows, x.newRow(x.room, &r.Entries[i], r.first+int64(i), r.arrivedMS))
			x.fresh[r.Entries[i].Entry.ID()] = &rows[len(rows)-1]
		}
		x.emitAll(r.Finals)
	}
	x.insertAll(x.room, rows)
	for i := range rows {
		if l := rows[i].Line; l != nil {
			x.shown++
			x.words.Unindexed += l.indexedBytes()
		}
	}
	if slices.ContainsFunc(records, func(r *record) bool { return len(r.Finals) > 0 }) {
		x.end()
	} else {
		x.count(x.room, x.shown)
	}
}
