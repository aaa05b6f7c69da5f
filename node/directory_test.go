package node

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/storage"
)

func TestDataDirectoryWithMismatchedKeysOrDatabaseIsRefusedUnmodified(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		used := func(name string) Config {
			cfg := loopback(t, name)
			r := start(t, cfg)
			r.create(lobby)
			r.say("hello")
			r.stop()
			return cfg
		}
		cfg := used("n1")
		const key, device, database = "key.json", storage.DeviceKeyFile, "tertulia.db"
		whole := make(map[string][]byte)
		for _, name := range []string{key, device, database} {
			whole[name] = must(os.ReadFile(filepath.Join(cfg.Dir, name)))(t)
		}
		other := used("n2").Dir
		otherKey, otherDevice := must(os.ReadFile(filepath.Join(other, key)))(t), must(os.ReadFile(filepath.Join(other, device)))(t)
		broken := bytes.Clone(whole[database])
		clear(broken[len(broken)/4:])

		for _, c := range []struct {
			name    string
			changed map[string][]byte // nil: missing
			told    string
		}{
			{"another key", map[string][]byte{key: otherKey}, "key.json does not match the data in its directory."},
			{"no device key", map[string][]byte{device: nil}, "identity.key is missing."},
			{"the device key of another directory", map[string][]byte{device: otherDevice}, "identity.key is damaged, or belongs to another data directory."},
			{"an old device key of another directory", map[string][]byte{device: []byte(strings.Repeat("0a", 32))}, "identity.key belongs to another data directory."},
			{"no database", map[string][]byte{database: nil}, "tertulia.db is missing or empty."},
			{"an empty database", map[string][]byte{database: {}}, "tertulia.db is missing or empty."},
			{"the device key alone", map[string][]byte{database: nil, key: nil}, "tertulia.db is missing or empty."},
			{"a database damaged in the middle", map[string][]byte{database: broken}, "tertulia.db is damaged."},
		} {
			for name, text := range whole {
				if changed, ok := c.changed[name]; ok {
					text = changed
				}
				path := filepath.Join(cfg.Dir, name)
				if text == nil {
					if err := os.Remove(path); err != nil {
						t.Fatal(err)
					}
				} else if err := os.WriteFile(path, text, 0o600); err != nil {
					t.Fatal(err)
				}
			}
			n, err := Open(cfg)
			if err == nil {
				t.Errorf("%s: it opened", c.name)
				if err := n.closeDisk(); err != nil {
					t.Error(err)
				}
				continue
			}
			e, ok := errors.AsType[*chat.Error](err)
			if !ok || !strings.HasSuffix(e.Message, c.told) || !strings.Contains(e.Hint, "Restore") || strings.Contains(e.Hint, "elsewhere") {
				t.Errorf("%s: %v", c.name, err)
			}
			for name, text := range c.changed {
				if now, err := os.ReadFile(filepath.Join(cfg.Dir, name)); text == nil && !errors.Is(err, fs.ErrNotExist) || !bytes.Equal(now, text) {
					t.Errorf("%s: %s was changed, %v", c.name, name, err)
				}
			}
		}
	})
}

func TestVerifyingADamagedDatabaseNamesTheDamage(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cfg := loopback(t, "n1")
		r := start(t, cfg)
		r.create(lobby)
		r.stop()
		path := filepath.Join(cfg.Dir, storage.DatabaseFile)
		database := must(os.ReadFile(path))(t)
		database[9000] ^= 1 // in the table of rooms
		if err := os.WriteFile(path, database, 0o600); err != nil {
			t.Fatal(err)
		}
		_, _, err := OpenSaved(t.Context(), cfg.Dir, cfg.Access)
		if err == nil || !strings.Contains(err.Error(), "tertulia.db is damaged.") {
			t.Errorf("the error is %v", err)
		}
	})
}

func TestNodeStartsAfterInterruptedFirstStart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		for _, hadKey := range []bool{false, true} {
			cfg := loopback(t, "n1")
			s := must(storage.Open(cfg.Dir, cfg.Access))(t)
			if hadKey {
				must(host.LoadKey(filepath.Join(cfg.Dir, storage.DeviceKeyFile), s.Key, nil, true))(t)
			}
			if err := s.Close(); err != nil {
				t.Fatal(err)
			}
			start(t, cfg)
		}
	})
}

func TestRunWithCancelledContextReturnsNoError(t *testing.T) {
	t.Parallel()
	n := must(Open(loopback(t, "n1")))(t)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := n.Run(ctx); err != nil {
		t.Error(err)
	}
}
