package node

import (
	"fmt"
	"path/filepath"
	"syscall"
	"testing"

	"tertulia/internal/testing/testenv"
)

// leaveFree resizes a disk of testenv.SmallDisk, so that it has the given bytes free.
func leaveFree(t *testing.T, disk string, bytes uint64) {
	t.Helper()
	var s syscall.Statfs_t
	noError(t, syscall.Statfs(disk, &s))
	used := (s.Blocks - s.Bfree) * uint64(s.Bsize)
	noError(t, syscall.Mount("", disk, "", syscall.MS_REMOUNT, fmt.Sprint("size=", used+bytes)))
}

func TestCarriedFilesLeaveTheDiskFreeAndGiveWayToARequest(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		disk := testenv.SmallDisk(t, 512<<20)
		cfg := loopback(t, "ben")
		cfg.Dir = filepath.Join(disk, "data")
		nodes := gather(t, loopback(t, "ana"), cfg, loopback(t, "cai"))
		ana, ben := nodes[0], nodes[1]
		nodes[2].stop()
		ids := []string{ana.sendsVideo()}
		ben.wantStored(ids, false)

		leaveFree(t, disk, 1<<30+videoSize*3/2)
		ids = append(ids, ana.sendsVideo(), ana.sendsVideo())
		ben.wantStored(ids, false, false, true)

		leaveFree(t, disk, 32<<20+videoSize/2)
		ben.receives(ids[0], video)
		ben.wantStored(ids, true, false, false)
	})
}
