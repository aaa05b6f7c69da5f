package replica

import (
	"context"
	"encoding/hex"
	"strings"

	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

func (ls *lines) mergePrefix() string { return host.SettingMerge + ls.ID.String() + "/" }

// loadMerges reads the room's merges from disk.
func (ls *lines) loadMerges(ctx context.Context) error {
	stored, err := ls.Host.Store.Settings(ctx, ls.mergePrefix())
	ls.MergedPeople = make(roomview.MergedPeople, len(stored))
	for name, into := range stored {
		person, _ := hex.DecodeString(strings.TrimPrefix(name, ls.mergePrefix()))
		if len(person) == ordering.PersonSize && len(into) == ordering.PersonSize {
			ls.MergedPeople[ordering.PersonKey(person)] = ordering.PersonKey(into)
		}
	}
	return err
}

// merged returns the room's merges with those that administrators have written in w. It adds them to the settings
// of w, and makes their lines readable.
func (ls *lines) merged(w *storage.Write) roomview.MergedPeople {
	merges := ls.MergedPeople
	for i, x := range w.Entries {
		m, ok := x.Entry.Merge()
		if !ok || ls.state.pair != (ordering.Pair{}) || !ls.state.core.Graph().ByAdministrator(x.Entry.Ref()) {
			continue
		}
		merges, ok = merges.With(m)
		if !ok {
			continue
		}
		if w.Put == nil {
			w.Put = make(map[string][]byte)
		}
		w.Put[ls.mergePrefix()+hex.EncodeToString(m.Person[:])] = m.Into[:]
		w.Entries[i].Line = entrytext.MergeLine(x.Entry, m)
	}
	return merges
}
