package storage

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"tertulia/internal/testing/testenv"
	"tertulia/storage/datakey"
)

func TestSmallDiskIsFilledByMessagesNotByWAL(t *testing.T) {
	s, err := Open(filepath.Join(testenv.SmallDisk(t, 4<<20), "data"), datakey.Access{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	defer run(t, s)()
	if n := fillUp(t, s, testRoom(1), nil); n < 500 {
		t.Errorf("4 MiB took %d messages of 1,000 bytes", n)
	}
}

func TestAFullDiskFailsVisiblyAndRecovers(t *testing.T) {
	dir := testenv.SmallDisk(t, 4<<20)
	ballast := filepath.Join(dir, "ballast")
	if err := os.WriteFile(ballast, make([]byte, 1<<20), 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := Open(filepath.Join(dir, "data"), datakey.Access{})
	if err != nil {
		t.Fatal(err)
	}
	stop := run(t, s)
	room := testRoom(1)
	acked := fillUp(t, s, room, nil)
	if err := os.Remove(ballast); err != nil {
		t.Fatal(err)
	}
	a := newAuthor(9, room)
	commit(t, s, room, a.say(100_000, "there is space"))
	stop()
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	s, err = Open(filepath.Join(dir, "data"), datakey.Access{})
	if err != nil {
		t.Fatal(err)
	}
	if got := len(restored(t, s, room)); got != acked+1 {
		t.Errorf("%d entries, want %d", got, acked+1)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestOpenReportsFullDisk(t *testing.T) {
	dir := testenv.SmallDisk(t, 4<<20)
	data := filepath.Join(dir, "data")
	s, err := Open(data, datakey.Access{})
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "ballast"), make([]byte, 4<<20), 0o600); !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("the disk is not full: %v", err)
	}
	if _, err = Open(data, datakey.Access{}); err == nil || !strings.HasPrefix(err.Error(), "The disk is full.") {
		t.Errorf("it says %v", err)
	}
}
