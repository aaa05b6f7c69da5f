//go:build unix

package systemd

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"tertulia/internal/testing/testenv"
)

func TestHandBackChownsServiceDirectoryWithoutFollowingLinks(t *testing.T) {
	if os.Geteuid() != 0 {
		testenv.Lacks(t, "chown needs root")
	}
	const service = 4711
	dir, outside := t.TempDir(), t.TempDir()
	os.Chown(dir, service, service)
	os.Mkdir(dir+"/files", 0o700)
	for _, name := range []string{dir + "/key.json", dir + "/files/one", outside + "/by symlink", outside + "/by hard link"} {
		os.WriteFile(name, nil, 0o600)
	}
	os.Symlink(outside, dir+"/folder")
	os.Symlink(outside+"/by symlink", dir+"/symlink")
	os.Link(outside+"/by hard link", dir+"/link")
	if err := HandBack(dir); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]uint32{
		dir + "/key.json": service, dir + "/files": service, dir + "/files/one": service,
		outside: 0, outside + "/by symlink": 0, outside + "/by hard link": 0,
	} {
		var s syscall.Stat_t
		if err := syscall.Stat(name, &s); err != nil || s.Uid != want {
			t.Errorf("%s belongs to %d: %v", filepath.Base(name), s.Uid, err)
		}
	}
}
