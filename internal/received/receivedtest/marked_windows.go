package receivedtest

import (
	"os"
	"strings"
	"testing"
)

// WantMark fails the test unless the file is marked as one from elsewhere.
func WantMark(t *testing.T, path string) {
	t.Helper()
	if zone, err := os.ReadFile(path + ":Zone.Identifier"); err != nil || !strings.Contains(string(zone), "ZoneId=3") {
		t.Errorf("%s is not marked as a file from elsewhere: %v", path, err)
	}
}
