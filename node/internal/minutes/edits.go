package minutes

import (
	"context"

	"tertulia/ordering"
	"tertulia/storage"
)

// Minutes apply edits in the final order, and their evidence does not show which edit was made with knowledge of which.
// So the members mark the edits that would replace a later one (docs/protocol/changes.md#latest).

// outdatedAmong returns those edits of one message, given in the final order, that follow the latest of them.
func (c *Builder) outdatedAmong(ctx context.Context, edits []storage.Row) ([]storage.Row, error) {
	latest, err := c.Store.Latest(ctx, c.Room.ID, edits)
	if latest == nil {
		return nil, err
	}
	for edits[0].Index != latest.Index {
		edits = edits[1:]
	}
	return edits[1:], nil
}

// hasOutdatedEdit reports whether the final lines rows have a message with an outdated edit.
func (c *Builder) hasOutdatedEdit(ctx context.Context, rows []storage.Row) (bool, error) {
	authors := make(map[ordering.EntryID][32]byte)
	edits := make(map[ordering.EntryID][]storage.Row)
	for _, row := range rows {
		switch of := row.Line.ReplyTo; {
		case row.Kind.Said():
			authors[row.ID] = row.ClientKey
		case row.Kind == ordering.LineEdited && of != nil && authors[*of] == row.ClientKey:
			edits[*of] = append(edits[*of], row)
		}
	}
	for _, ofMessage := range edits {
		outdated, err := c.outdatedAmong(ctx, ofMessage)
		if err != nil || len(outdated) > 0 {
			return err == nil, err
		}
	}
	return false, nil
}

// markOutdatedEdits sets Outdated in the exhibits of the range. It uses only heads and About, so deleting a message
// later does not change the result.
func (f *evidenceCollector) markOutdatedEdits(ctx context.Context) error {
	edits := make(map[uint64][]storage.Row) // by the index of the message
	for i := range f.places {
		if about := f.places[i].About; about > 0 {
			edits[about] = append(edits[about], f.rows[i])
		}
	}
	for _, ofMessage := range edits {
		outdated, err := f.outdatedAmong(ctx, ofMessage)
		if err != nil {
			return err
		}
		for _, edit := range outdated {
			f.places[edit.Index-f.stretch.First].Outdated = true
		}
	}
	return nil
}
