package replica

import (
	"context"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/partition"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// separation notices when parts of the room come together that had talked separately.
type separation struct {
	*shared
	partition.Tracker
}

// save keeps them on disk, where nothing is lost by it that people said.
func (s *separation) save() {
	maps.DeleteFunc(s.Away, func(d ordering.DeviceKey, _ time.Time) bool { return !s.core.Graph().IsMember(d) })
	if err := s.Host.Store.Put(context.WithoutCancel(s.ctx), host.SettingSeams+s.ID.String(), s.Encode()); err != nil {
		s.Log.Debug("could not keep who was away", "err", err)
	}
}

// settle ends a merge to which nothing more comes.
func (s *separation) settle(now time.Time) {
	due := s.Due()
	if due.IsZero() || now.Before(due) {
		return
	}
	if s.core.Fetching() {
		s.Open.Last = now
		return
	}
	s.tell()
}

// tell ends the merge, and tells of it if those on this side had talked meanwhile too.
func (s *separation) tell() {
	done := s.Close()
	if done == nil {
		return
	}
	writers, err := s.Host.Store.Writers(context.WithoutCancel(s.ctx), s.ID, done.From)
	if err != nil {
		s.Log.Warn("could not tell of a merge", "err", err)
		return
	}
	if slices.ContainsFunc(writers, func(o ordering.Origin) bool { return !done.By[o.Device] }) {
		s.Keep(done)
		s.save()
	}
}

// look looks for merges in what came; pulled is when a fetch brought something last.
func (s *separation) look(accepted []dag.Accepted, pulled time.Time) {
	var entries []*ordering.Entry
	for _, a := range accepted {
		entries = append(entries, a.Entries()...)
	}
	if len(entries) == 0 {
		return
	}
	if s.meta.State != string(chat.Joined) {
		for _, e := range entries {
			s.Has(e)
		}
		return
	}
	now := time.Now()
	s.Learn(now, s.Host.Device, entries, s.core.Fetching() || now.Sub(pulled) < partition.MergeQuiet)
}

// part notes that all are out of reach from here on: the node ends.
func (s *separation) part() {
	if s.Open != nil {
		s.tell()
	}
	now := time.Now()
	for d := range s.peers {
		s.Gone(now, d)
	}
	if len(s.peers) > 0 {
		s.save()
	}
}
