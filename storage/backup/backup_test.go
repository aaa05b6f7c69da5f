package backup

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"filippo.io/age"

	"tertulia/chat"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

// use opens a data directory while do runs.
func use(t *testing.T, dir string, access datakey.Access, do func(*storage.Store)) {
	t.Helper()
	s, err := storage.Open(dir, access)
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- s.Run(ctx) }()
	do(s)
	stop()
	if err := errors.Join(<-done, s.Close()); err != nil {
		t.Error(err)
	}
}

// put changes settings of a data directory.
func put(t *testing.T, s *storage.Store, settings map[string][]byte) {
	t.Helper()
	if err := s.Commit(t.Context(), &storage.Write{Put: settings}); err != nil {
		t.Error(err)
	}
}

// backedUp returns a backup, and a secret key that opens it, of a data directory with a
// few settings.
func backedUp(t *testing.T, access datakey.Access) (sealed []byte, secret string) {
	t.Helper()
	key, err := age.GenerateHybridIdentity()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	var out bytes.Buffer
	use(t, dir, access, func(s *storage.Store) {
		if err := os.WriteFile(filepath.Join(dir, storage.DeviceKeyFile), s.Key.Seal([]byte("the device")), 0o600); err != nil {
			t.Fatal(err)
		}
		put(t, s, map[string][]byte{"kept": []byte("yes"), "left out": []byte("yes")})
		err := Lock{Recipients: []string{key.Recipient().String()}}.Encrypt(&out, func(w io.Writer) error {
			return Write(t.Context(), w, dir, s, "left out")
		})
		if err != nil {
			t.Fatal(err)
		}
	})
	if left, _ := filepath.Glob(filepath.Join(dir, "*.copy*")); len(left) > 0 {
		t.Errorf("%v is left", left)
	}
	return out.Bytes(), key.String()
}

func TestABackupOpensWithoutTheKeyOfTheOriginal(t *testing.T) {
	t.Parallel()
	for _, access := range []datakey.Access{{}, {Passphrase: "of the data"}} {
		sealed, secret := backedUp(t, access)
		dir := filepath.Join(t.TempDir(), "new")
		if err := Restore(t.Context(), dir, bytes.NewReader(sealed), "# a comment\n"+secret, datakey.Access{}); err != nil {
			t.Fatal(err)
		}
		if _, err := (datakey.Access{}).Open(dir, false); (err == nil) != (access.Passphrase == "") {
			t.Errorf("of data with the passphrase %q: without one, %v", access.Passphrase, err)
		}
		use(t, dir, access, func(s *storage.Store) {
			all, err := s.Settings(t.Context(), "")
			if err != nil || !slices.Equal(slices.Collect(maps.Keys(all)), []string{"kept"}) {
				t.Errorf("it has %v, %v", all, err)
			}
		})
		err := Restore(t.Context(), dir, bytes.NewReader(sealed), secret, access)
		if chat.CodeOf(err) != chat.CodeConflict {
			t.Errorf("over existing data: %v", err)
		}
	}
}

func TestADamagedBackupRestoresNothing(t *testing.T) {
	t.Parallel()
	sealed, secret := backedUp(t, datakey.Access{})
	for at := len(ageHead) + 1; at < len(sealed); at += len(sealed)/20 + 1 {
		changed := bytes.Clone(sealed)
		changed[at] ^= 1
		for what, b := range map[string][]byte{"changed": changed, "cut": sealed[:at]} {
			dir := filepath.Join(t.TempDir(), "data")
			err := Restore(t.Context(), dir, bytes.NewReader(b), secret, datakey.Access{})
			e, ok := errors.AsType[*chat.Error](err)
			if !ok || e.Code != chat.CodeForbidden && (e.Code != chat.CodeInvalid || e.Hint == "") {
				t.Errorf("%s at %d: %v", what, at, err)
			}
			if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("%s at %d: a directory is left, %v", what, at, err)
			}
		}
	}
}

func TestRestoreExplainsWrongSecretOrInvalidBackup(t *testing.T) {
	t.Parallel()
	byKey, secret := backedUp(t, datakey.Access{})
	var byPassphrase bytes.Buffer
	if err := (Lock{Passphrase: "São João", work: 10}).Encrypt(&byPassphrase, func(io.Writer) error { return nil }); err != nil {
		t.Fatal(err)
	}
	_, other := backedUp(t, datakey.Access{})
	for _, c := range []struct {
		sealed       []byte
		secret, told string
	}{
		{byKey, other, "secret key is wrong"},
		{byKey, "a passphrase", "--identity"},
		{byPassphrase.Bytes(), "sao joao", "passphrase is wrong"},
		{byPassphrase.Bytes(), secret, "needs a passphrase"},
		{byPassphrase.Bytes(), "Sa\u0303o Joa\u0303o\n", "incomplete"}, // it opens, and there is nothing in it
		{[]byte("a letter"), "", "not a Tertulia backup"},
		{nil, "", "not a Tertulia backup"},
	} {
		err := Restore(t.Context(), t.TempDir(), bytes.NewReader(c.sealed), c.secret, datakey.Access{})
		if e, ok := errors.AsType[*chat.Error](err); !ok || !strings.Contains(e.Message+e.Hint, c.told) {
			t.Errorf("told %v, want %q", err, c.told)
		}
	}
}

// A window unpacks a backup beside its fresh data, and the next start puts it in place.
func TestPlaceReplacesExistingDataEvenAfterInterruption(t *testing.T) {
	t.Parallel()
	sealed, secret := backedUp(t, datakey.Access{})
	for moved := range len(parts[1:]) + 1 {
		dir := t.TempDir()
		use(t, dir, datakey.Access{}, func(s *storage.Store) { put(t, s, map[string][]byte{"fresh": {1}}) })
		if err := os.WriteFile(filepath.Join(dir, "window.toml"), []byte("fresh"), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := Unpack(t.Context(), dir, bytes.NewReader(sealed), secret, datakey.Access{}); err != nil {
			t.Fatal(err)
		}
		// As if Place had been killed after some files.
		if moved > 0 {
			if err := empty(filepath.Join(dir, unpacked), dir); err != nil {
				t.Fatal(err)
			}
		}
		for _, name := range parts[1:][:moved] {
			if err := os.Rename(filepath.Join(dir, unpacked, name), filepath.Join(dir, name)); err != nil && !errors.Is(err, os.ErrNotExist) {
				t.Fatal(err)
			}
		}
		if err := Place(dir); err != nil {
			t.Fatal(err)
		}
		use(t, dir, datakey.Access{}, func(s *storage.Store) {
			if all, err := s.Settings(t.Context(), ""); err != nil || string(all["kept"]) != "yes" || len(all) != 1 {
				t.Errorf("after %d files it has %v, %v", moved, all, err)
			}
		})
		if _, err := os.Stat(filepath.Join(dir, "window.toml")); !errors.Is(err, os.ErrNotExist) {
			t.Errorf("after %d files: the fresh window.toml is there, %v", moved, err)
		}
	}
}

func TestSaveOverwritesExistingBackupOnlyWhenAsked(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	name, lock := filepath.Join(dir, "b.age"), Lock{Passphrase: "x", work: 10}
	says := func(text string) func(io.Writer) error {
		return func(w io.Writer) error { _, err := io.WriteString(w, text); return err }
	}
	if _, err := Save(name, false, lock, says("first")); err != nil {
		t.Fatal(err)
	}
	first, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	fails := errors.New("the node has gone")
	if _, err := Save(name, false, lock, says("second")); chat.CodeOf(err) != chat.CodeConflict {
		t.Errorf("replaced unasked: %v", err)
	}
	if _, err := Save(name, true, lock, func(io.Writer) error { return fails }); !errors.Is(err, fails) {
		t.Errorf("got %v", err)
	}
	if now, err := os.ReadFile(name); err != nil || !bytes.Equal(now, first) {
		t.Errorf("the file was changed, %v", err)
	}
	if _, err := Save(name, true, lock, says("second")); err != nil {
		t.Error(err)
	}
	if all, err := os.ReadDir(dir); err != nil || len(all) != 1 {
		t.Errorf("there is %v, %v", all, err)
	}
}
