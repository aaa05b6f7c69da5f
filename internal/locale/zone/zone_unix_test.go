//go:build !windows

package zone

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// file returns the file of a zone that is so many hours east, and is called XYZ.
func file(hours int) string {
	s := hours * 3600
	return "TZif" + strings.Repeat("\x00", 32) + "\x00\x00\x00\x01\x00\x00\x00\x04" + string([]byte{0, 0, byte(s >> 8), byte(s)}) + "\x00\x00XYZ\x00"
}

func TestTheZoneFollowsTheSystemUnlessTZNamesOne(t *testing.T) {
	name := filepath.Join(t.TempDir(), "localtime")
	write := func(data string) {
		if err := os.WriteFile(name, []byte(data), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(file(1))
	t.Setenv("TZ", "UTC")
	named := followFile(name)
	os.Unsetenv("TZ")
	c, now := cache{ask: followFile(name)}, time.Unix(0, 0)
	if c.at(now) != time.Local {
		t.Error("the zone of the start is not time.Local")
	}
	for _, step := range []struct {
		data  string
		after time.Duration
		want  string
	}{{file(9), maxAge, "09"}, {file(2), maxAge / 2, "09"}, {file(2), maxAge / 2, "02"}, {"TZ", maxAge, "02"}, {file(1), maxAge, "01"}} {
		write(step.data)
		now = now.Add(step.after)
		if got := now.In(c.at(now)).Format("15"); got != step.want || named() != time.Local {
			t.Errorf("the hour is %s, want %s; with TZ the zone is %p, want %p", got, step.want, named(), time.Local)
		}
	}
	if os.Remove(name); c.at(now.Add(maxAge)) != time.UTC {
		t.Error("without the file, the zone is not UTC")
	}
}
