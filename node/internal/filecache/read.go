package filecache

import (
	"context"
	"io"
	"sync"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/storage"
	"tertulia/storage/files"
)

// Read writes a line's attachment to w, downloading it first if necessary. A [chat.TempWriter] receives the verified
// pieces during the download.
func (c *Cache) Read(ctx context.Context, r *replica.Room, row *storage.Row, w io.Writer) (err error) {
	written := 0
	if x := c.Fetch(r, row.ID.Origin.Device, row.Line.File); x != nil {
		written, err = c.await(ctx, x, row.Line.File.Key, w)
		if err != nil {
			return err
		}
	}
	f, err := c.Store.Read(files.ID(row.Line.File.ID))
	if err != nil {
		return chat.Errorf(chat.CodeBusy, "Too many files are being downloaded.").WithHint("Try again in a moment.")
	}
	defer f.Close()
	if err = f.WriteRest(w, row.Line.File.Key, written); err == nil {
		c.Deliveries.noteRead(ctx, r, row)
	}
	return err
}

// await waits for a download to end. Meanwhile it writes the file's prefix to w, if that is a [chat.TempWriter], and
// returns the number of pieces written.
func (c *Cache) await(ctx context.Context, x *Fetch, key files.Key, w io.Writer) (written int, err error) {
	_, early := w.(chat.TempWriter)
	var part *files.File
	defer func() {
		if part != nil {
			part.Close()
		}
	}()
	for {
		var stored int
		var grown <-chan struct{}
		if early {
			stored, grown = x.prefix.get()
		}
		if stored > 0 && part == nil {
			part, _ = c.Store.Read(x.id) // on failure, the pieces are written later
		}
		if part != nil {
			if err := part.WritePieces(w, key, written, stored); err != nil {
				return 0, err
			}
			written = stored
		}
		select {
		case <-grown:
		case <-x.ended:
			return written, x.err
		case <-ctx.Done():
			return 0, ctx.Err()
		case <-c.host.Ctx.Done():
			return 0, host.ErrStopping
		}
	}
}

// prefix counts the pieces at the start of a download that are verified and stored. It never includes the last piece,
// whose length can change with the claim, so a reader has the whole file only after the download has succeeded.
type prefix struct {
	mu     sync.Mutex
	pieces int
	grown  chan struct{} // closed when pieces grows; nil if nobody waits
}

// get returns the count, and a channel that is closed when the count grows.
func (p *prefix) get() (pieces int, grown <-chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.grown == nil {
		p.grown = make(chan struct{})
	}
	return p.pieces, p.grown
}

// advance updates the count from the partial file.
func (p *prefix) advance(f *files.File) {
	p.mu.Lock()
	defer p.mu.Unlock()
	before := p.pieces
	for p.pieces < f.Pieces()-1 && !f.Lacks(p.pieces) {
		p.pieces++
	}
	if p.pieces > before && p.grown != nil {
		close(p.grown)
		p.grown = nil
	}
}
