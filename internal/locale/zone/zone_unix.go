//go:build !windows

package zone

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"strings"
	"time"
)

func follow() func() *time.Location { return followFile("/etc/localtime") }

// followFile returns a function that returns the zone in the file name, unless TZ names another.
// Until the file changes, that is time.Local.
func followFile(name string) func() *time.Location {
	zone := time.Local
	if tz, set := os.LookupEnv("TZ"); set && strings.TrimPrefix(tz, ":") != name {
		return func() *time.Location { return zone }
	}
	last, _ := os.ReadFile(name)
	_, _ = time.Now().Zone() // time.Local is read at its first use, which must not be after a change
	return func() *time.Location {
		data, err := os.ReadFile(name)
		if bytes.Equal(data, last) {
			return zone
		}
		if errors.Is(err, fs.ErrNotExist) {
			zone, last = time.UTC, nil
		} else if next, err := time.LoadLocationFromTZData("Local", data); err == nil { // else it is being written
			zone, last = next, data
		}
		return zone
	}
}
