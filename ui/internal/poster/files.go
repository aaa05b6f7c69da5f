package poster

import (
	"errors"
	"fmt"
	"os"
	"sync"
	"time"
)

// fileLife is how long a browser may take to open a page.
const fileLife = 2 * time.Minute

// Files keeps pages on the disk for a short time, because they have a secret. The zero value is ready, and any
// goroutine may use it.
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
