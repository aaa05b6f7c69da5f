package savefiletest

import (
	"os"
	"strings"
	"testing"

	"golang.org/x/sys/windows"
)

// WantMark fails the test if the file is not marked as downloaded, unless its file system does not support
// the mark.
func WantMark(t *testing.T, path string) {
	t.Helper()
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	var flags uint32
	err = windows.GetVolumeInformationByHandle(windows.Handle(f.Fd()), nil, 0, nil, nil, &flags, nil, 0)
	if err == nil && flags&windows.FILE_NAMED_STREAMS == 0 {
		t.Logf("the disk of %s keeps no marks", path)
		return
	}
	zone, err := os.ReadFile(path + ":Zone.Identifier")
	if err != nil || !strings.Contains(string(zone), "ZoneId=3") {
		t.Errorf("%s is not marked as a file from elsewhere: %v", path, err)
	}
}
