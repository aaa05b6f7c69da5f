package storage

import (
	"bytes"
	"maps"
	"testing"
)

func put(t *testing.T, s *Store, settings map[string][]byte) {
	t.Helper()
	if err := s.Commit(t.Context(), &Write{Put: settings}); err != nil {
		t.Fatal(err)
	}
}

func preload(t *testing.T, s *Store) {
	t.Helper()
	release, err := s.PreloadSettings(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(release)
}

func wantSettings(t *testing.T, s *Store, want map[string][]byte) {
	t.Helper()
	for key, value := range want {
		got, err := s.Get(t.Context(), key)
		if err != nil || !bytes.Equal(got, value) {
			t.Errorf("%s is %.20q, %v; want %.20q", key, got, err, value)
		}
	}
}

func TestPreloadedSettingsEqualThoseOnDisk(t *testing.T) {
	s := open(t, t.TempDir())
	inRoom := map[string][]byte{
		"room/long":  bytes.Repeat([]byte{7}, maxPreloadedBytes+1),
		"room/short": {0, 1},
		"room/ünder": {2},
	}
	put(t, s, inRoom)
	preload(t, s)

	wantSettings(t, s, inRoom)
	wantSettings(t, s, map[string][]byte{"a": nil, "room/": nil, "room/shorter": nil, "z": nil})
	for prefix, want := range map[string]map[string][]byte{"room/": inRoom, "a": nil, "room/m": nil, "z": nil} {
		got, err := s.Settings(t.Context(), prefix)
		if err != nil || !maps.EqualFunc(got, want, bytes.Equal) {
			t.Errorf("the prefix %q has %d settings, %v; want %d", prefix, len(got), err, len(want))
		}
	}
}

func TestACommitReplacesPreloadedSettings(t *testing.T) {
	s := open(t, t.TempDir())
	put(t, s, map[string][]byte{"changed": {1}, "deleted": {1}})
	preload(t, s)

	changes := map[string][]byte{"added": {2}, "changed": {2}, "deleted": nil}
	put(t, s, changes)
	wantSettings(t, s, changes)
}

func TestPreloadedSettingsNeedNoQuery(t *testing.T) {
	s := open(t, t.TempDir())
	put(t, s, map[string][]byte{"stored": {1}})
	preload(t, s)
	if err := s.read.Close(); err != nil {
		t.Fatal(err)
	}

	wantSettings(t, s, map[string][]byte{"stored": {1}, "missing": nil})
	if _, err := s.Settings(t.Context(), "missing/"); err != nil {
		t.Error(err)
	}
}
