package portable

import (
	"context"

	"tertulia/node/archive"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// oldAtOnce is the maximum batch size, in lines, for reading an old archive. The first batches are smaller.
const oldAtOnce = 128

// oldArchive reads the archive of an earlier import, line by line.
type oldArchive struct {
	*replica.Room
	store *storage.Store

	signed  bool // imported from a signed Tertulia export
	misread bool // a non-message was found stored as a message, as 0.2.0 did

	read  uint64 // number of lines read
	ended bool
	ahead []oldLine
}

// oldLine is a line as it is stored, and the record that it came from.
type oldLine struct {
	archive.Line
	row storage.Row
}

// peek returns the next line, nil at the end and after an error.
func (a *oldArchive) peek(ctx context.Context) (*oldLine, error) {
	for len(a.ahead) == 0 {
		if a.ended {
			return nil, nil
		}
		if err := a.fill(ctx); err != nil {
			return nil, err
		}
	}
	return &a.ahead[0], nil
}

// pop consumes and returns the line that peek returned.
func (a *oldArchive) pop() *oldLine {
	l := &a.ahead[0]
	a.ahead = a.ahead[1:]
	return l
}

func (a *oldArchive) fill(ctx context.Context) error {
	limit := int(min(a.read+1, oldAtOnce))
	rows, err := a.store.Finals(ctx, a.ID, a.read, limit)
	if err != nil {
		return err
	}
	objects, err := a.store.Records(ctx, a.ID, a.read, limit)
	if err != nil {
		return err
	}
	a.ended = len(objects) < limit
	for i, object := range objects {
		l, err := archive.Decode(object)
		if err != nil {
			return err
		}
		a.read++
		if a.read == 1 {
			a.signed = isSigned(&l.Record)
		}
		if form := formOf(&l.Record); !a.signed && form != message {
			a.misread = a.misread || rows[i].Kind == ordering.LineMessage && !rows[i].IsNotice()
			if form == noLine {
				continue
			}
		}
		a.ahead = append(a.ahead, oldLine{l, rows[i]})
	}
	return nil
}
