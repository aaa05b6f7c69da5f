package upkeep

import (
	"strings"
	"syscall"
	"testing"

	"tertulia/internal/testenv"
)

func TestTheDoctorFindsAFullDiskWithoutANode(t *testing.T) {
	dir := t.TempDir()
	if err := syscall.Mount("tmpfs", dir, "tmpfs", 0, "size=512k"); err != nil {
		testenv.Lacks(t, "a small file system cannot be mounted: %v", err)
	}
	defer syscall.Unmount(dir, 0)
	var x examination
	x.machine.durableWrite = durableWrite
	x.examineDisk(dir)
	if f := x.findings[0]; f.OK || !strings.Contains(f.Message, "nearly full") {
		t.Errorf("%+v", f)
	}
}
