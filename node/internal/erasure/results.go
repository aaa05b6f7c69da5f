package erasure

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/history"
	"tertulia/node/internal/replica"
	"tertulia/storage"
)

// eraseResults erases the posted results of erased cards, and the edits that earlier versions made to them. It starts
// from the erased moves and not from deletions, so it also finds a result that arrived after its card was erased, or
// that an earlier version left on the disk.
func (x *Eraser) eraseResults(ctx context.Context, r *replica.Room) error {
	var texts []storage.Row
	for after, more := uint64(0), true; more; {
		moves, err := x.host.Store.ErasedFramingMoves(ctx, r.ID, after, chat.MaxPage)
		if err != nil {
			return err
		}
		for i := range moves {
			found, err := x.resultsAfter(ctx, r, &moves[i])
			if err != nil {
				return err
			}
			texts, after = append(texts, found...), moves[i].Arrival
		}
		more = len(moves) == chat.MaxPage
	}
	return x.Forget(ctx, texts)
}

// resultsAfter returns the result that the device of a closing move has posted, with its edits, unless they are erased.
func (x *Eraser) resultsAfter(
	ctx context.Context,
	r *replica.Room,
	move *storage.Row,
) (texts []storage.Row, err error) {
	if move.Line.ReplyTo == nil {
		return nil, nil
	}
	opening, err := x.history.Row(ctx, r, move.Line.ReplyTo.String())
	if err != nil && chat.CodeOf(err) != chat.CodeNotFound {
		return nil, err
	}
	for _, person := range history.ResultAuthors(r.View(), &opening, move) {
		result, found, err := x.history.ResultBy(ctx, r, person, *move.Line.ReplyTo)
		var wordings []storage.Row
		if found {
			wordings, err = x.history.Revisions(ctx, r, &result, chat.MaxPage)
		}
		if err != nil {
			return nil, err
		}
		for _, row := range wordings {
			if !row.Line.Empty() {
				texts = append(texts, row)
			}
		}
	}
	return texts, nil
}
