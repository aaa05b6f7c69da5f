package writeback

import (
	"errors"
	"testing"
	"testing/synctest"
)

func TestWritingGoesOnDuringOneSyncButNotDuringTwo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		disk := make(chan error)
		s := New(func() error { return <-disk })
		for _, bytes := range []int{interval - 1, 1, interval - 1} {
			if err := s.Wrote(bytes); err != nil {
				t.Fatal(err)
			}
		}
		wrote := make(chan error, 1)
		go func() { wrote <- s.Wrote(1) }()
		if synctest.Wait(); len(wrote) > 0 {
			t.Error("a second sync began during the first")
		}
		disk <- nil
		if err := <-wrote; err != nil {
			t.Error(err)
		}
		disk <- nil
		s.Wait()
	})
}

func TestTheFailureOfABackgroundSyncIsNotForgotten(t *testing.T) {
	lost, syncs := errors.New("lost"), 0
	s := New(func() error {
		if syncs++; syncs == 1 {
			return lost
		}
		return nil
	})
	_ = s.Wrote(interval) // starts the sync that fails
	s.Wait()
	for _, err := range []error{s.Wrote(interval), s.Sync(), s.Sync()} {
		if !errors.Is(err, lost) {
			t.Errorf("error %v", err)
		}
	}
}
