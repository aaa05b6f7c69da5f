package storage

import (
	"bytes"
	"context"
	"slices"
	"strings"

	"tertulia/storage/internal/query"
)

// Limits of [Store.PreloadSettings].
const (
	maxPreloadedKeys  = 1 << 16 // with more settings, none is preloaded
	maxPreloadedBytes = 1 << 10 // a longer value stays on disk
)

// setting is a row of the settings table.
type setting struct {
	key   string
	value []byte
}

// Get returns a setting, nil when there is none.
func (s *Store) Get(ctx context.Context, key string) ([]byte, error) {
	if value, known := s.currentPreload().get(key); known {
		return value, nil
	}
	const text = `SELECT value FROM settings WHERE key = ?`
	return query.First(ctx, s.noFlush, "setting "+key, text, args{key}, query.OneColumn[[]byte])
}

// Settings returns the settings whose key begins with prefix, at most MaxSettings of them.
func (s *Store) Settings(ctx context.Context, prefix string) (map[string][]byte, error) {
	return s.settings(ctx, prefix, MaxSettings)
}

func (s *Store) settings(ctx context.Context, prefix string, limit int) (map[string][]byte, error) {
	found := make(map[string][]byte)
	if s.currentPreload().lacksPrefix(prefix) {
		return found, nil
	}
	end := prefix + "\xff" // sorts after every key with the prefix, because UTF-8 has no such byte
	const text = `SELECT key, value FROM settings WHERE key >= ?1 AND key < ?2 ORDER BY key LIMIT ?3`
	columns := func(x *setting) []any { return []any{&x.key, &x.value} }
	list, err := query.All(ctx, s.noFlush, "settings", text, args{prefix, end, limit}, columns)
	for _, x := range list {
		found[x.key] = x.value
	}
	return found, err
}

// Put makes a setting durable; a nil value deletes it.
func (s *Store) Put(ctx context.Context, key string, value []byte) error {
	return s.Commit(ctx, &Write{Put: map[string][]byte{key: value}})
}

// PreloadSettings reads the settings with one query. Get and Settings then answer from memory where they can, until
// release is called or a commit may have changed a setting. That saves about a dozen queries for each room that is
// loaded, most of them for settings that do not exist.
func (s *Store) PreloadSettings(ctx context.Context) (release func(), err error) {
	edition := s.Edition() // read first, so that a commit during the query invalidates the result
	const text = `SELECT key, iif(length(value) <= ?1, value, NULL) FROM settings ORDER BY key LIMIT ?2`
	values := args{maxPreloadedBytes, maxPreloadedKeys + 1}
	columns := func(x *setting) []any { return []any{&x.key, &x.value} }
	rows, err := query.All(ctx, s.noFlush, "settings", text, values, columns)
	if err != nil {
		return nil, err
	}
	if len(rows) <= maxPreloadedKeys {
		s.preload.Store(&settingsPreload{edition: edition, rows: rows})
	}
	return func() { s.preload.Store(nil) }, nil
}

// currentPreload returns the preloaded settings, or nil if there are none or they may be outdated.
func (s *Store) currentPreload() *settingsPreload {
	p := s.preload.Load()
	if p == nil || p.edition != s.Edition() {
		return nil
	}
	return p
}

// settingsPreload is an immutable copy of the settings table. A nil copy answers no question.
type settingsPreload struct {
	edition uint64    // the store's edition when the copy was made; settings never go through the journal
	rows    []setting // all settings, sorted by key; the value is nil if it is long or empty
}

// get returns a setting, or nil if it does not exist. known is false if the database must be asked.
func (p *settingsPreload) get(key string) (value []byte, known bool) {
	if p == nil {
		return nil, false
	}
	i, exists := p.search(key)
	if !exists {
		return nil, true
	}
	value = bytes.Clone(p.rows[i].value)
	return value, value != nil
}

// lacksPrefix reports whether it is certain that no key begins with prefix.
func (p *settingsPreload) lacksPrefix(prefix string) bool {
	if p == nil {
		return false
	}
	i, _ := p.search(prefix)
	return i == len(p.rows) || !strings.HasPrefix(p.rows[i].key, prefix)
}

// search returns the position at which key is or would be, and whether it is there.
func (p *settingsPreload) search(key string) (int, bool) {
	return slices.BinarySearchFunc(p.rows, key, func(x setting, key string) int { return strings.Compare(x.key, key) })
}
