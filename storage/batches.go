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

// A batch of the control log repeats runs that are rows of entries. If one transaction stores both, the batch is kept
// in brief: its epoch, its leader, and for each run the number of its first row and its length.

// storedRuns has the runs of some records, by their signatures.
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
				from := i + 1 - x.Run // the runs of a routine write are whole
				runs[x.Sig] = storedRun{r.first + int64(from), r.Entries[from : i+1]}
			}
		}
	}
	return runs
}

// shorten returns the data of a record, in brief if it is a batch of these runs. Nobody has verified a batch yet, so
// every byte is compared.
func (runs storedRuns) shorten(r *control.Record) (data []byte, brief bool) {
	if len(runs) == 0 || r.Kind != control.KindNormal {
		return r.Data, false
	}
	d := ordering.Decoder{B: r.Data} // decoding the entries would hash them once more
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

// batchReader reads the batches of a room that are kept in brief. One after the other, they mostly name neighbouring rows.
type batchReader struct {
	db   query.Reader
	room ordering.RoomID
	rows map[uint64]signedRow // those that were read last, by their numbers
}

type signedRow struct {
	num   uint64
	sig   [64]byte
	entry *ordering.Entry
}

// whole returns the data of a record.
func (r *batchReader) whole(ctx context.Context, brief []byte) ([]byte, error) {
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

// row returns zero if the room has no such row. It reads the following ones along.
func (r *batchReader) row(ctx context.Context, num uint64) (signedRow, error) {
	if row, ok := r.rows[num]; ok {
		return row, nil
	}
	rows, err := query.All(ctx, r.db, "batch", `SELECT num, sig, `+packed.Bytes+` FROM entries e INDEXED BY entries_room
		WHERE room = `+roomNum+` AND num >= ?2 ORDER BY num LIMIT ?3`, args{r.room[:], query.Number(num), ordering.MaxRunEntries},
		func(x *signedRow) []any { return []any{&x.num, query.Array(x.sig[:]), query.Entry(&x.entry)} })
	if len(r.rows) > 4*ordering.MaxRunEntries {
		clear(r.rows)
	}
	for _, x := range rows {
		r.rows[x.num] = x
	}
	return r.rows[num], err
}
