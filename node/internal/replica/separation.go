package replica

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/partition"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
)

// separation detects when a network partition heals after both sides wrote messages.
type separation struct {
	ID    ordering.RoomID
	Host  *host.Host
	Log   *slog.Logger
	state *shared
	peers peerSessions

	partition.Tracker
	saveAt time.Time // when to persist the tracker's state; zero if no save is scheduled
}

// saveAwayAfter is the delay before a new connection is persisted, or the loss of a peer in a large room. It keeps that
// commit out of the election that may follow.
const saveAwayAfter = 2 * time.Second

// saveSoon saves now in a small room, and schedules a save in a large one.
func (s *separation) saveSoon(now time.Time) {
	if s.state.core.Graph().MemberCount() <= core.SmallRoom {
		s.save()
	} else {
		s.saveLater(now)
	}
}

// saveLater schedules a save, unless one is scheduled.
func (s *separation) saveLater(now time.Time) {
	if s.saveAt.IsZero() {
		s.saveAt = now.Add(saveAwayAfter)
	}
}

// saveIfDue makes the scheduled save once its time has come.
func (s *separation) saveIfDue(now time.Time) {
	if !s.saveAt.IsZero() && !now.Before(s.saveAt) {
		s.save()
	}
}

// save persists the tracker's state. A failure is only logged, because it loses no messages.
func (s *separation) save() {
	s.saveAt = time.Time{}
	maps.DeleteFunc(s.Away, func(d ordering.DeviceKey, _ time.Time) bool { return !s.state.core.Graph().IsMember(d) })
	setting := host.SettingSeams + s.ID.String()
	if err := s.Host.Store.Put(context.WithoutCancel(s.state.ctx), setting, s.Encode()); err != nil {
		s.Log.Debug("could not keep who was away", "err", err)
	}
}

// settle closes the current merge once entries have stopped arriving.
func (s *separation) settle(now time.Time) {
	due := s.Due()
	if due.IsZero() || now.Before(due) {
		return
	}
	if s.state.core.Fetching() {
		s.Open.Last = now
		return
	}
	s.closeMerge()
}

// closeMerge closes the current merge, and records it for display if this side of the partition also wrote
// messages.
func (s *separation) closeMerge() {
	done := s.Close()
	if done == nil {
		return
	}
	writers, err := s.Host.Store.Writers(context.WithoutCancel(s.state.ctx), s.ID, done.From)
	if err != nil {
		s.Log.Warn("could not tell of a merge", "err", err)
		return
	}
	wroteMeanwhile := slices.ContainsFunc(writers, func(o ordering.Origin) bool { return !done.By[o.Device] })
	if wroteMeanwhile || done.CrossesOwn {
		s.Keep(done, s.placeOf)
		s.save()
	}
}

// placeOf returns the sort key of a stored line, or nil.
func (s *separation) placeOf(id ordering.EntryID) []byte {
	row, err := s.Host.Store.Find(context.WithoutCancel(s.state.ctx), s.ID, ordering.OriginTag(id.Origin), id.Seq)
	if err != nil {
		return nil
	}
	return row.Place()
}

// observe feeds accepted entries to the merge detection. pulled is when a fetch last delivered a run.
func (s *separation) observe(accepted []dag.Accepted, pulled time.Time) {
	var entries []*ordering.Entry
	for _, a := range accepted {
		entries = append(entries, a.Entries()...)
	}
	if len(entries) == 0 {
		return
	}
	if s.state.meta.State != string(chat.Joined) {
		for _, e := range entries {
			s.Record(e)
		}
		return
	}
	now := s.Host.Now()
	s.Learn(now, s.Host.Device, entries, s.state.core.Fetching() || now.Sub(pulled) < partition.MergeQuiet)
}

// shutdown records all peers as unreachable from now on. It is called at shutdown.
func (s *separation) shutdown() {
	if s.Open != nil {
		s.closeMerge()
	}
	now := s.Host.Now()
	for d := range s.peers {
		s.Disconnected(now, d)
	}
	if len(s.peers) > 0 || !s.saveAt.IsZero() {
		s.save()
	}
}
