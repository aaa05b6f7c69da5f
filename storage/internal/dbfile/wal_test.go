package dbfile

import (
	"testing"

	"github.com/ncruces/go-sqlite3/vfs"
)

// countedFile counts how often it is written and synced.
type countedFile struct {
	vfs.File
	writes, syncs int
}

func (f *countedFile) WriteAt(p []byte, _ int64) (int, error) {
	f.writes++
	return len(p), nil
}

func (f *countedFile) Sync(vfs.SyncFlag) error {
	f.syncs++
	return nil
}

func TestLazyCommitSkipsSyncForFramesButNotForWALHeaderOrCheckpoint(t *testing.T) {
	f := &countedFile{}
	w := &Log{File: f, Lazy: true}
	for _, step := range []struct {
		what          string
		at            int64
		size          int
		writes, syncs int
	}{
		{"the head of a new log", 0, walHead, 1, 1},
		{"the frames of a commit", walHead, walFrame, 2, 1},
		{"a checkpoint in the same commit", 0, 0, 2, 2},
	} {
		if step.size > 0 {
			if _, err := w.WriteAt(make([]byte, step.size), step.at); err != nil {
				t.Fatal(err)
			}
		}
		if err := w.Sync(0); err != nil {
			t.Fatal(err)
		}
		if f.writes != step.writes || f.syncs != step.syncs {
			t.Errorf("after %s: %d writes and %d syncs, want %d and %d", step.what, f.writes, f.syncs, step.writes, step.syncs)
		}
	}
}
