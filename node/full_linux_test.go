package node

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
)

// large is a text that finds no place on a full disk.
var large = strings.Repeat("full ", 12_000)

// smallDisk returns a directory on a file system of its own, and what frees the
// ballast in it. Sizes are in MiB.
func smallDisk(t *testing.T, size, ballast int) (dir string, free func()) {
	t.Helper()
	dir = testenv.SmallDisk(t, size<<20)
	file := filepath.Join(dir, "ballast")
	if err := os.WriteFile(file, make([]byte, ballast<<20), 0o600); err != nil {
		t.Fatal(err)
	}
	return dir, func() {
		if err := os.Remove(file); err != nil {
			t.Error(err)
		}
	}
}

// fillDisk says large texts until the disk is full, and returns how many were
// taken.
func (r *rig) fillDisk() int {
	r.t.Helper()
	for sent := range 200 {
		if _, err := r.Send(r.t.Context(), chat.Draft{Room: lobby, Text: fmt.Sprint(sent, large)}); err != nil {
			wantCode(r.t, err, chat.CodeDisk)
			return sent
		}
	}
	r.t.Fatal("the disk never fills")
	return 0
}

func TestFullDiskFailsWritesButAllowsReadsAndRecovers(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		disk, free := smallDisk(t, 32, 28)
		cfg := loopback(t, "n1")
		cfg.Dir = filepath.Join(disk, "data")
		nodes := gather(t, cfg, loopback(t, "n2"))
		a, b := nodes[0], nodes[1]

		sent := a.fillDisk()
		if n := len(a.history()); n != sent {
			t.Errorf("%d messages can be read, want %d", n, sent)
		}
		v := must(a.View(t.Context()))(t)
		s := must(a.Status(t.Context()))(t)
		if v.Healthy || !strings.HasPrefix(s.Disk, "The disk is full") {
			t.Errorf("healthy %t, disk %q", v.Healthy, s.Disk)
		}
		// The others go on, and it catches up when there is space.
		b.untilTotal(uint64(sent))
		b.say("can you hear me?")
		_, err := a.Send(t.Context(), chat.Draft{Room: lobby, Text: large})
		wantCode(t, err, chat.CodeDisk)
		free()
		a.until("the disk takes writes", func() bool { return must(a.View(t.Context()))(t).Healthy })
		a.say("yes")
		b.say("good") // comes to one who lacks what was said before it, and so asks
		sameLists(sent+3, a, b)
		if refused := must(b.Status(t.Context()))(t).Refused; refused["fork"] > 0 {
			t.Errorf("what was not kept was spoken: %v", refused)
		}
	})
}

func TestAFileThatDoesNotFitFailsAndLeavesSpaceForMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		disk, free := smallDisk(t, 64, 56)
		cfg := loopback(t, "n2")
		cfg.Dir = filepath.Join(disk, "data")
		nodes := gather(t, loopback(t, "n1"), cfg)
		a, b := nodes[0], nodes[1]
		data := randomBytes(9 << 20)
		id := a.sends("film.mkv", data, "").ID
		b.untilShown(id)
		wantCode(t, b.ReadFile(t.Context(), lobby, id, io.Discard), chat.CodeDisk)
		if f := b.shown(id).File; f.State != chat.FileFailed || f.Failure != chat.FileDiskFull {
			t.Errorf("it is %+v", f)
		}
		a.untilShown(b.say("it does not fit").ID)
		_, err := b.AddFile(t.Context(), "mine.mkv", bytes.NewReader(data), chat.FileOptions{})
		wantCode(t, err, chat.CodeDisk)
		free()
		b.receives(id, data)
	})
}

func TestANodeStartsOnADiskWithoutAnySpace(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		disk, _ := smallDisk(t, 32, 0)
		cfg := loopback(t, "n1")
		cfg.Dir = filepath.Join(disk, "data")
		a := gather(t, cfg)[0]
		id := a.say("the door code is 4711").ID
		a.stop()
		if os.WriteFile(filepath.Join(disk, "ballast"), make([]byte, 32<<20), 0o600) == nil {
			t.Fatal("the disk is not full")
		}
		for range 2 {
			a = a.again()
			a.untilShown(id)
			a.stop()
		}
	})
}
