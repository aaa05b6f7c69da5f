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

// follow returns a function that reports the system's zone.
func follow() func() *time.Location { return followFile("/etc/localtime") }

// followFile returns a function that loads the zone from the named file. The function returns time.Local
// until the file changes, or always if TZ selects another zone.
func followFile(name string) func() *time.Location {
	zone := time.Local
	if tz, set := os.LookupEnv("TZ"); set && strings.TrimPrefix(tz, ":") != name {
		return func() *time.Location { return zone }
	}
	last, _ := os.ReadFile(name)
	_, _ = time.Now().Zone() // force time.Local to load now, before the zone can change
	return func() *time.Location {
		data, err := os.ReadFile(name)
		if bytes.Equal(data, last) {
			return zone
		}
		if errors.Is(err, fs.ErrNotExist) {
			zone = time.UTC
			last = nil
			return zone
		}
		next, err := time.LoadLocationFromTZData("Local", data)
		if err != nil { // the file may be half written
			return zone
		}
		zone = next
		last = data
		return zone
	}
}
