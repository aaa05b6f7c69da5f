package node

import (
	"context"
	"errors"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// A person may choose for how long this node keeps the texts of a room
// (chat.RoomSettings.KeepDays). Other members keep theirs.

const (
	forgetEvery = 24 * time.Hour
	day         = 24 * time.Hour
)

// forgetTexts erases texts that are older than the time chosen, and those of messages that were deleted: when
// the node starts, once a day, and when there is a reason to.
func (n *Node) forgetTexts(ctx context.Context) error {
	select {
	case <-n.ready:
	case <-ctx.Done():
	}
	n.cabinet.resume(ctx)
	forgotten := make(map[ordering.RoomID]uint64) // the index up to which nothing is left to erase
	for ctx.Err() == nil {
		for _, r := range n.all() {
			if !r.started.Load() {
				continue
			}
			if err := errors.Join(n.forgetIn(ctx, r, forgotten), n.eraseDeleted(ctx, r), n.eraseRepeats(ctx, r)); err != nil && ctx.Err() == nil {
				r.log.Warn("could not erase old texts", "err", err)
			}
		}
		if err := n.store.FinishForgetting(ctx); err != nil && ctx.Err() == nil {
			n.log.Warn("could not remove the traces of erased texts", "err", err)
		}
		select {
		case <-n.forgetting:
		case <-time.After(forgetEvery):
		case <-ctx.Done():
		}
	}
	return nil
}

// lookAtTexts has the texts looked at that may have to be erased.
func (n *Node) lookAtTexts() {
	select {
	case n.forgetting <- struct{}{}:
	default: // they are looked at soon
	}
}

// forgetIn erases the old texts of one room, a page at a time.
func (n *Node) forgetIn(ctx context.Context, r *room, forgotten map[ordering.RoomID]uint64) error {
	keep, err := ask(ctx, r.shared, func() int { return r.settings.KeepDays })
	if err != nil || keep == 0 {
		return err
	}
	from := forgotten[r.id]
	if from > r.view.Load().order.FinalIndex {
		from = 0 // the room began anew
	}
	erased := false
	for more := true; more && err == nil; {
		var rows []storage.Row
		if rows, err = n.store.Finals(ctx, r.id, from, chat.MaxPage); err != nil { // with corrections
			break
		}
		old := oldRows(rows, time.Now(), time.Duration(keep)*day)
		more = len(old) == chat.MaxPage
		var texts []storage.Row
		for _, row := range old {
			from = row.Final.Index
			if (row.Kind.Said() || row.Kind == ordering.LineEdited) && (row.Line.Text != "" || row.Line.File != nil) {
				texts = append(texts, row)
			}
		}
		if len(texts) > 0 {
			err, erased = n.forget(ctx, texts), true
		}
	}
	if err == nil {
		forgotten[r.id] = from
	}
	if erased {
		return r.post(ctx, func() {
			r.lines.changedFrom = chat.BeforeAll
			r.views.show()
		})
	}
	return err
}

// eraseRepeats erases the other copies of erased messages that were handed to several nodes (L7).
func (n *Node) eraseRepeats(ctx context.Context, r *room) error {
	repeats, err := n.store.RepeatsOfErased(ctx, r.id, chat.MaxPage)
	return errors.Join(err, n.forget(ctx, repeats))
}

// forget erases the texts of lines, and the files that came with them.
func (n *Node) forget(ctx context.Context, lines []storage.Row) error {
	if len(lines) == 0 {
		return nil
	}
	texts := make([]uint64, len(lines))
	var sent []files.ID
	for i := range lines {
		texts[i] = lines[i].Arrival
		if f := lines[i].Line.File; f != nil {
			sent = append(sent, files.ID(f.ID))
		}
	}
	if err := n.store.Forget(ctx, texts); err != nil {
		return err
	}
	return n.cabinet.drop(ctx, sent)
}

// oldRows returns the final rows that come before the first one written within keep of
// now. A clock that is days ahead says nothing.
func oldRows(rows []storage.Row, now time.Time, keep time.Duration) []storage.Row {
	for i, row := range rows {
		written := writtenAt(row.WallMS)
		if row.Final.Index == 0 || written.After(now.Add(-keep)) && written.Before(now.Add(day)) {
			return rows[:i]
		}
	}
	return rows
}
