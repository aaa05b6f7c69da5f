package minutes

import (
	"context"
	"slices"
	"time"

	"tertulia/storage"
)

const (
	// finalWait is how long new minutes wait for the last entries to become final.
	finalWait = 3 * time.Second
	// finalPoll is the interval at which they check.
	finalPoll = 25 * time.Millisecond
)

// awaitFinal waits up to finalWait for the message id to become final or, if id is empty, for all entries that are
// tentative now. It fails if a move is then still tentative, because minutes would leave it out.
func (c *Builder) awaitFinal(ctx context.Context, id string) error {
	tentative := func() ([]storage.Row, error) {
		tail, err := c.Store.LinesAfter(ctx, c.Room.ID, storage.FinalPlace(c.Room.View().Order.FinalIndex))
		return slices.DeleteFunc(tail, func(row storage.Row) bool { return row.Index > 0 }), err
	}
	rows, err := tentative()
	awaited := map[string]bool{}
	for i := range rows {
		awaited[rows[i].ID.String()] = id == "" || id == rows[i].ID.String()
	}
	poll := time.NewTicker(finalPoll)
	defer poll.Stop()
	for deadline := time.Now().Add(finalWait); err == nil; rows, err = tentative() {
		rows = slices.DeleteFunc(rows, func(row storage.Row) bool { return !awaited[row.ID.String()] })
		if len(rows) == 0 || time.Now().After(deadline) {
			break
		}
		select {
		case <-poll.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	if err == nil && slices.ContainsFunc(rows, func(row storage.Row) bool { return moveOf(&row).Do != "" }) {
		return c.notFinal()
	}
	return err
}
