package storage

import (
	"bytes"
	"context"
	"errors"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// A batch in the control log duplicates runs that are also in the entries table. If one transaction stores
// both, the batch is stored in "brief" form: its epoch, its leader, and the first row number and length of
// each run.

// storedRuns indexes the runs in a set of journal records by signature.
type storedRuns map[[64]byte]storedRun

type storedRun struct {
	first   int64
	entries []Entry
}

func runsOf(records []*record) storedRuns {
	runs := make(storedRuns)
	for _, r := range records {
		for i := range r.Entries {
			if x := &r.Entries[i]; x.Run > 0 {
				from := i + 1 - x.Run // a routine write contains only complete runs
				runs[x.Sig] = storedRun{r.first + int64(from), r.Entries[from : i+1]}
			}
		}
	}
	return runs
}

// shorten returns the data to store for r, in brief form if r is a batch made up of these runs. The batch is
// still unverified, so it is compared with the runs byte by byte.
func (runs storedRuns) shorten(r *control.Record) (data []byte, brief bool) {
	if len(runs) == 0 || r.Kind != control.KindNormal {
		return r.Data, false
	}
	d := ordering.Decoder{B: r.Data} // DecodeCommand would hash the entries again
	d.U16()                          // version and kind
	batch := ordering.Batch{Epoch: d.U64(), Leader: d.Origin()}
	var w ordering.Encoder
	w.Uvarint(batch.Epoch)
	w.Origin(batch.Leader)
	for range d.U16() {
		var run ordering.Run
		encoded := d.Bytes(len(d.B))
		copy(run.Sig[:], encoded[max(0, len(encoded)-len(run.Sig)):])
		held, ok := runs[run.Sig]
		if !ok {
			return r.Data, false
		}
		for i := range held.entries {
			run.Entries = append(run.Entries, held.entries[i].Entry)
		}
		batch.Runs = append(batch.Runs, run)
		w.Uvarint(uint64(held.first))
		w.U8(uint8(len(held.entries)))
	}
	if !bytes.Equal(ordering.EncodeCommand(&batch), r.Data) {
		return r.Data, false
	}
	return w.B, true
}

// batchReader expands a room's batches that are stored in brief form. It caches rows, because consecutive
// batches usually refer to adjacent rows.
type batchReader struct {
	db   query.Reader
	room ordering.RoomID
	rows map[uint64]signedRow // recently read rows, by row number
}

type signedRow struct {
	num   uint64
	sig   [64]byte
	entry *ordering.Entry
}

// expand expands a brief batch to the original record data.
func (r *batchReader) expand(ctx context.Context, brief []byte) ([]byte, error) {
	d := ordering.Decoder{B: brief}
	batch := ordering.Batch{Epoch: d.Uvarint(), Leader: d.Origin()}
	for len(d.B) > 0 && d.Err == nil {
		var run ordering.Run
		first := d.Uvarint()
		for i := range uint64(d.U8()) {
			row, err := r.row(ctx, first+i)
			if err != nil {
				return nil, err
			}
			d.Check(row.entry != nil)
			run.Entries, run.Sig = append(run.Entries, row.entry), row.sig
		}
		batch.Runs = append(batch.Runs, run)
	}
	if d.Err != nil {
		return nil, errors.New("storage: read batch: entries are missing")
	}
	return ordering.EncodeCommand(&batch), nil
}

// row returns the row numbered num, or the zero value if the room has no such row. On a cache miss it also
// prefetches the following rows.
func (r *batchReader) row(ctx context.Context, num uint64) (signedRow, error) {
	if row, ok := r.rows[num]; ok {
		return row, nil
	}
	const text = `SELECT num, sig, ` + packed.Bytes + ` FROM entries e INDEXED BY entries_room
		WHERE room = ` + roomNum + ` AND num >= ?2 ORDER BY num LIMIT ?3`
	values := args{r.room[:], query.Number(num), ordering.MaxRunEntries}
	columns := func(x *signedRow) []any { return []any{&x.num, query.Array(x.sig[:]), query.Entry(&x.entry)} }
	rows, err := query.All(ctx, r.db, "batch", text, values, columns)
	if len(r.rows) > 4*ordering.MaxRunEntries {
		clear(r.rows)
	}
	for _, x := range rows {
		r.rows[x.num] = x
	}
	return r.rows[num], err
}
