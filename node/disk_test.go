package node

import (
	"bytes"
	"encoding/hex"
	"os"
	"path/filepath"
	"testing"

	"tertulia/chat"
	"tertulia/storage"
)

// unreadable looks for words in all files of a directory.
func unreadable(t *testing.T, dir string, words map[string][]byte) {
	t.Helper()
	files, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		text, err := os.ReadFile(filepath.Join(dir, f.Name()))
		if err != nil {
			t.Fatal(err)
		}
		for what, word := range words {
			if bytes.Contains(text, word) {
				t.Errorf("%s has %s", f.Name(), what)
			}
		}
		t.Logf("%s: %d bytes", f.Name(), len(text))
	}
}

func TestDataDirectoryContainsNoPlaintext(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cfg := loopback(t, "quixotic")
		device := filepath.Join(cfg.Dir, storage.DeviceKeyFile)
		r := start(t, cfg)
		r.create("zarzuela")
		if _, err := r.Send(t.Context(), chat.Draft{Room: "zarzuela", Username: "Wilhelmina", Text: "flibbertigibbet"}); err != nil {
			t.Fatal(err)
		}
		seed := r.host.Key.Seed()
		words := map[string][]byte{
			"what was said": []byte("flibbertigibbet"), "its beginning": []byte("flibb"), "a person's name": []byte("Wilhelmina"),
			"a member's name": []byte("quixotic"), "a room's name": []byte("zarzuela"),
			"the device key": seed, "the device key in hex": []byte(hex.EncodeToString(seed)),
			"the address": []byte("127.0.0.1"), "its schema": []byte("CREATE"),
		}
		unreadable(t, cfg.Dir, words)
		r.stop()
		unreadable(t, cfg.Dir, words)

		// A version before encryption wrote the device key in hex.
		if err := os.WriteFile(device, []byte(hex.EncodeToString(seed)+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		again := r.again()
		if !bytes.Equal(again.host.Key.Seed(), seed) {
			t.Error("the device is another")
		}
		unreadable(t, cfg.Dir, words)
	})
}
