package poster

import (
	"errors"
	"fmt"
	"os"
	"sync"
	"time"
)

// fileLife is how long a page's file is kept for the browser to open it.
const fileLife = 2 * time.Minute

// Files stores pages in temporary files and deletes them soon, because they contain a secret. The zero value
// is ready to use, and it is safe for concurrent use.
type Files struct {
	paths sync.Map
}

// Save writes a page to a file that only this user can read, and returns its path.
func (f *Files) Save(page []byte) (string, error) {
	file, err := os.CreateTemp("", "tertulia-*.html")
	if err != nil {
		return "", fmt.Errorf("poster: %w", err)
	}
	path := file.Name()
	f.paths.Store(path, nil)
	time.AfterFunc(fileLife, func() { f.remove(path) })
	_, err = file.Write(page)
	return path, errors.Join(err, file.Close())
}

// RemoveAll removes the files that are still there.
func (f *Files) RemoveAll() {
	for path := range f.paths.Range {
		f.remove(path.(string))
	}
}

func (f *Files) remove(path string) {
	if os.Remove(path) == nil {
		f.paths.Delete(path)
	}
}
