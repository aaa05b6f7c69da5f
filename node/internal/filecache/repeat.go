package filecache

import (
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
