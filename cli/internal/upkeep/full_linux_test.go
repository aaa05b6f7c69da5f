package upkeep

import (
	"strings"
	"testing"

	"tertulia/internal/testing/testenv"
)

func TestDoctorReportsNearlyFullDisk(t *testing.T) {
	dir := testenv.SmallDisk(t, 400<<20)
	var x examination
	x.machine.durableWrite = durableWrite
	x.examineDisk(dir)
	if f := x.findings[0]; f.OK || !strings.Contains(f.Message, "nearly full") {
		t.Errorf("%+v", f)
	}
}
