package storage

import (
	"bytes"
	"context"
	"fmt"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/linear"
	"tertulia/storage/internal/query"
)

const cutLog = `DELETE FROM control_log WHERE room = ? AND idx >= ?`

// storeControl applies d to the stored control log, like control.Saved.Apply, and replaces the mark (the saved
// linearizer state). A nil d or mark leaves that part unchanged. runs must be stored in the same transaction.
func (t *writer) storeControl(room int64, d *control.Save, mark []byte, runs storedRuns) {
	if d == nil {
		d = &control.Save{}
	}
	if d.CompactTo > 0 {
		t.Exec(`DELETE FROM control_log WHERE room = ? AND idx <= ?`, room, query.Number(d.CompactTo))
	}
	if len(d.Append) > 0 {
		t.Exec(cutLog, room, query.Number(d.Append[0].Index))
	}
	for _, r := range d.Append {
		data, brief := runs.shorten(&r)
		t.Exec(`INSERT INTO control_log (room, idx, term, kind, data, brief) VALUES (?, ?, ?, ?, ?, ?)`,
			room, query.Number(r.Index), int64(r.Term), int(r.Kind), data, brief)
	}
	if s := d.Snapshot; s != nil {
		t.Exec(`INSERT OR REPLACE INTO control_snapshots (room, idx, term, conf, state) VALUES (?, ?, ?, ?, ?)`,
			room, query.Number(s.Index), int64(s.Term), s.Conf, s.State)
	}
	var term, vote, committed, applied any // nil leaves the column unchanged
	if h := d.Hard; h != nil {
		term = int64(h.Term)
		vote = int64(h.Vote)
		committed = int64(h.Commit)
	}
	if d.RaftApplied > 0 {
		applied = int64(d.RaftApplied)
	}
	raftChanged := term != nil || applied != nil || d.Conf != nil
	if raftChanged || mark != nil {
		t.Exec(`INSERT INTO control (room, term, vote, committed, raft_applied, conf, mark) VALUES (?, ?, ?, ?, ?, ?, ?)
			ON CONFLICT DO UPDATE SET term = coalesce(excluded.term, term), vote = coalesce(excluded.vote, vote),
			committed = coalesce(excluded.committed, committed),
			raft_applied = coalesce(excluded.raft_applied, raft_applied),
			conf = coalesce(excluded.conf, conf), mark = coalesce(excluded.mark, mark)`,
			room, term, vote, committed, applied, d.Conf, mark)
	}
}

// Control returns the room's control log and its mark (the saved linearizer state), or zero values if there
// are none. saved.LinApplied comes from the mark. It is raised to the snapshot's index if the mark is at
// least as recent as the snapshot.
func (s *Store) Control(ctx context.Context, room ordering.RoomID) (saved control.Saved, mark []byte, err error) {
	if err := s.catchUp(ctx); err != nil { // a replica must not restart from stale Raft state
		return saved, nil, err
	}
	now, end, err := s.stmts.Snapshot(ctx) // read all parts consistently
	if err != nil {
		return saved, nil, err
	}
	defer end()
	type row struct {
		control.Saved
		mark []byte
	}
	const selectState = `SELECT term, vote, committed, raft_applied, conf, mark FROM control WHERE room = ` + roomNum
	stateColumns := func(r *row) []any {
		return []any{
			(*query.Unsigned)(&r.Hard.Term),
			(*query.Unsigned)(&r.Hard.Vote),
			(*query.Unsigned)(&r.Hard.Commit),
			(*query.Unsigned)(&r.RaftApplied),
			&r.Conf,
			&r.mark,
		}
	}
	state, err := query.First(ctx, now, "control log", selectState, args{room[:]}, stateColumns)
	if err != nil {
		return saved, nil, err
	}
	saved, mark = state.Saved, state.mark
	const selectSnapshot = `SELECT idx, term, conf, state FROM control_snapshots WHERE room = ` + roomNum
	snapshotColumns := func(s *control.Snapshot) []any {
		return []any{&s.Index, (*query.Unsigned)(&s.Term), &s.Conf, &s.State}
	}
	saved.Snapshot, err = query.First(ctx, now, "control snapshot", selectSnapshot, args{room[:]}, snapshotColumns)
	if err != nil {
		return saved, nil, err
	}
	saved.Log, err = readLog(ctx, now, room)
	if err == nil && mark != nil {
		saved.LinApplied, err = linApplied(mark, &saved.Snapshot)
	}
	return saved, mark, err
}

// readLog returns the records of a room's control log.
func readLog(ctx context.Context, q query.Reader, room ordering.RoomID) (log []control.Record, _ error) {
	type row struct {
		control.Record
		brief bool
	}
	const text = `SELECT idx, term, kind, data, brief FROM control_log WHERE room = ` + roomNum + ` ORDER BY idx`
	columns := func(r *row) []any {
		return []any{&r.Index, (*query.Unsigned)(&r.Term), &r.Kind, &r.Data, &r.brief}
	}
	rows, err := query.All(ctx, q, "control records", text, args{room[:]}, columns)
	batches := batchReader{q, room, make(map[uint64]signedRow)}
	for _, r := range rows {
		if r.brief {
			r.Data, err = batches.expand(ctx, r.Data)
			if err != nil {
				return nil, err
			}
		}
		log = append(log, r.Record)
	}
	return log, err
}

// linApplied returns how far the linearizer has applied the control log.
func linApplied(mark []byte, at *control.Snapshot) (uint64, error) {
	list, err := linear.ParseState(append(bytes.Clone(mark), 0, 0)) // a mark is an encoded state minus the chains
	if err != nil {
		return 0, fmt.Errorf("storage: read mark: %w", err)
	}
	if of, err := linear.ParseState(at.State); err == nil && of.Applied <= list.Applied {
		return max(list.Applied, at.Index), nil
	}
	return list.Applied, nil
}

// Seen returns the last known progress of the other replicas, sorted by origin.
func (s *Store) Seen(ctx context.Context, room ordering.RoomID) ([]ordering.Seen, error) {
	const text = `SELECT o.origin, s.seq, s.pledge FROM seen s JOIN origins o ON o.num = s.origin
		WHERE s.room = ` + roomNum + ` ORDER BY o.origin LIMIT ?2`
	columns := func(x *ordering.Seen) []any {
		return []any{query.Origin(&x.Origin), (*query.Unsigned)(&x.Seq), query.Blob(func(b []byte) (err error) {
			x.Pledge, err = ordering.DecodePledge(b)
			return err
		})}
	}
	return query.All(ctx, s.stmts, "what was seen", text, args{room[:], ordering.MaxOrigins}, columns)
}
