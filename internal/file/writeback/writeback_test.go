package writeback

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
)

func TestWriterBlocksOnlyWhenSecondFlushIsDueDuringFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		disk := make(chan error)
		s := New(func() error { return <-disk }, nil)
		for _, bytes := range []int{interval - 1, 1, interval - 1} {
			if err := s.Wrote(bytes); err != nil {
				t.Fatal(err)
			}
		}
		wrote := make(chan error, 1)
		go func() { wrote <- s.Wrote(1) }()
		if synctest.Wait(); len(wrote) > 0 {
			t.Error("a second flush began during the first")
		}
		disk <- nil
		if err := <-wrote; err != nil {
			t.Error(err)
		}
		disk <- nil
		s.Wait()
	})
}

func TestTheFailureOfABackgroundFlushIsNotForgotten(t *testing.T) {
	lost, flushes := errors.New("lost"), 0
	s := New(func() error {
		if flushes++; flushes == 1 {
			return lost
		}
		return nil
	}, func() error { return nil })
	_ = s.Wrote(interval) // starts the flush that fails
	s.Wait()
	for _, err := range []error{s.Wrote(interval), s.Sync(), s.Sync()} {
		if !errors.Is(err, lost) {
			t.Errorf("error %v", err)
		}
	}
}

func TestAFlushDoesNotReplaceTheFinalSync(t *testing.T) {
	syncs := 0
	s := New(func() error { return nil }, func() error { syncs++; return nil })
	if err := errors.Join(s.Wrote(interval), s.Sync()); err != nil || syncs != 1 {
		t.Errorf("%d syncs, error %v", syncs, err)
	}
}

func TestFlushWorksOnAnOpenFileAndReportsAClosedOne(t *testing.T) {
	f, err := os.Create(filepath.Join(t.TempDir(), "film"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := f.WriteString("frames"); errors.Join(err, Flush(f), f.Close()) != nil {
		t.Error("an open file could not be written and flushed")
	}
	if Flush(f) == nil {
		t.Error("a closed file was flushed")
	}
}
