package upkeep

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client/terminal"
	"tertulia/node"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

func patientConfig(dir, passphrase string) node.Config {
	return node.Config{Dir: dir, Access: datakey.Access{Passphrase: passphrase}, Listen: []string{"/ip4/127.0.0.1/tcp/0"}, NoMDNS: true, NoDHT: true}
}

// patient runs a node that has a room with messages, until stop is called or the test ends.
func patient(t *testing.T, passphrase string) (dir string, stop func()) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), "data")
	n, err := node.Open(patientConfig(dir, passphrase))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- n.Run(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(stop)
	<-n.Ready()
	room, err := n.CreateRoom(ctx, "garden", chat.Lamport)
	for i := 0; i < 5 && err == nil; i++ {
		_, err = n.Send(ctx, chat.Draft{Room: room.ID, Username: "Ana", Text: fmt.Sprint("bed ", i)})
	}
	if err != nil {
		t.Fatal(err)
	}
	return dir, stop
}

// contents returns the files at the top of a directory.
func contents(t *testing.T, dir string) map[string]string {
	t.Helper()
	files, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	all := make(map[string]string)
	for _, f := range files {
		b, _ := os.ReadFile(filepath.Join(dir, f.Name())) // a folder has none
		all[f.Name()] = string(b)
	}
	return all
}

// scratch writes noise over a part of a file.
func scratch(path string, at, size int64) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	noise := make([]byte, size)
	rand.Read(noise)
	_, err = f.WriteAt(noise, at)
	return errors.Join(err, f.Close())
}

func TestDoctorReportsSameDataErrorAsNodeOpen(t *testing.T) {
	sound, stop := patient(t, "")
	stop()
	other, stop := patient(t, "")
	stop()
	replace := func(path string) error {
		return os.WriteFile(path, []byte(contents(t, other)[filepath.Base(path)]), 0o600)
	}
	garble := func(path string) error { return scratch(path, 10, 16) }
	for _, c := range []struct {
		name, file, check string
		harm              func(path string) error
	}{
		{"a garbled database", storage.DatabaseFile, "data", garble},
		{"garbled tables", storage.DatabaseFile, "data", func(path string) error { return scratch(path, 2*4096, 20*4096) }},
		{"a database that is cut short", storage.DatabaseFile, "data", func(path string) error { return os.Truncate(path, 3*4096) }},
		{"an empty database", storage.DatabaseFile, "data", func(path string) error { return os.Truncate(path, 0) }},
		{"no database", storage.DatabaseFile, "data", os.Remove},
		{"another database", storage.DatabaseFile, "data", replace},
		{"no key", datakey.FileName, "key", os.Remove},
		{"a garbled key", datakey.FileName, "key", garble},
		{"another key", datakey.FileName, "key", replace},
		{"no device key", storage.DeviceKeyFile, "key", os.Remove},
		{"a garbled device key", storage.DeviceKeyFile, "key", garble},
		{"another device key", storage.DeviceKeyFile, "key", replace},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "data")
			if err := errors.Join(os.CopyFS(dir, os.DirFS(sound)), os.Chmod(dir, 0o700), c.harm(filepath.Join(dir, c.file))); err != nil {
				t.Fatal(err)
			}
			before := contents(t, dir)
			status, out, _ := commands.Run(t, "doctor", "--data", dir)
			if !maps.Equal(before, contents(t, dir)) {
				t.Error("the doctor has changed the data")
			}
			_, err := node.Open(patientConfig(dir, ""))
			if err == nil {
				t.Fatal("the node opens it")
			}
			message, _ := terminal.Words(err)
			if want := fmt.Sprintf("WRONG  %-9s %s", c.check, message); status != command.ExitFailed || !strings.Contains(out, want) || strings.Contains(out, "ok     data") {
				t.Errorf("status %d, want %q in\n%s", status, want, out)
			}
		})
	}
}

func TestDoctorDetectsDatabaseCorruptionWhileNodeRuns(t *testing.T) {
	dir, _ := patient(t, "")
	if _, out, _ := commands.Run(t, "doctor", "--data", dir); !strings.Contains(out, "and not damaged") {
		t.Errorf("sound data:\n%s", out)
	}
	log := filepath.Join(dir, storage.DatabaseFile+"-wal") // it has all pages so far
	if err := scratch(log, 4096, int64(len(contents(t, dir)[filepath.Base(log)]))-4096); err != nil {
		t.Fatal(err)
	}
	if status, out, _ := commands.Run(t, "doctor", "--data", dir); status != command.ExitFailed || !strings.Contains(out, "WRONG  data      The database") {
		t.Errorf("damaged data, status %d:\n%s", status, out)
	}
}

func TestTheDoctorSaysWhenItLacksThePassphrase(t *testing.T) {
	dir, stop := patient(t, "seven blue kettles")
	stop()
	file := filepath.Join(t.TempDir(), "passphrase")
	examine := func(dir, passphrase string) string {
		if err := os.WriteFile(file, []byte(passphrase), 0o600); err != nil {
			t.Fatal(err)
		}
		before := contents(t, dir)
		_, out, _ := commands.Run(t, "doctor", "--data", dir, "--passphrase-file", file)
		if !maps.Equal(before, contents(t, dir)) {
			t.Error("the doctor has changed the data")
		}
		return out
	}
	if _, out, _ := commands.Run(t, "doctor", "--data", dir); !strings.Contains(out, "?      data      The data was not checked") {
		t.Errorf("without it:\n%s", out)
	}
	if _, out, _ := commands.Run(t, "doctor", "--data", dir); !strings.Contains(out, "?      node      not running") {
		t.Errorf("without a node:\n%s", out)
	}
	if out := examine(dir, "seven blue kettles"); !strings.Contains(out, "and not damaged") {
		t.Errorf("with it:\n%s", out)
	}
	if out := examine(dir, "six red kettles"); !strings.Contains(out, "WRONG  key       The passphrase is wrong") {
		t.Errorf("with another one:\n%s", out)
	}
	open, stop := patient(t, "")
	stop()
	if out := examine(open, "not needed"); !strings.Contains(out, "and not damaged") {
		t.Errorf("data that has none:\n%s", out)
	}
}
