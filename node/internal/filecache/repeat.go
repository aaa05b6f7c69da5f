package filecache

import (
	"context"
	"io"

	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// Repeats reports whether the stored file f is a second upload of earlier. Each upload has its own key and
// therefore its own ID, so the contents are compared.
func (c *Cache) Repeats(f, earlier *ordering.File) (bool, error) {
	if earlier == nil || *f == *earlier {
		return false, nil
	}
	if f.Name != earlier.Name || f.Size != earlier.Size {
		return false, nil
	}
	same, err := c.Store.Same(files.ID(f.ID), f.Key, files.ID(earlier.ID), earlier.Key)
	if err != nil {
		return false, storage.FileError(c.host.Dir, err)
	}
	return same, nil
}

// Recover stores the file earlier from its second upload f, if this node has only the message. The node that took the first
// upload may never return. The caller must have checked f with [Cache.Repeats].
func (c *Cache) Recover(ctx context.Context, r *replica.Room, f, earlier *ordering.File) error {
	id := files.ID(earlier.ID)
	if c.Store.Has(id) {
		return nil
	}
	if x := c.pendingFetch(id); x != nil {
		x.cancel()
		<-x.ended
	}
	upload, err := c.Store.Read(files.ID(f.ID))
	if err != nil {
		return storage.FileError(c.host.Dir, err)
	}
	defer upload.Close()
	plain, err := upload.Plain(f.Key)
	if err != nil {
		return storage.FileError(c.host.Dir, err)
	}
	if err := c.Restore(ctx, earlier, io.NewSectionReader(plain, 0, upload.Size())); err != nil {
		return err
	}
	c.ended(id, true, r)
	return nil
}
