package replica

import (
	"context"
	"maps"
	"time"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// This file has the steps of disappearing messages that must happen in the commit that stores them. Package erasure
// has the others (docs/protocol/entries.md#disappearing).

// timerSetting caches a room's timer. Unlike the published view, it includes the entries that are being stored.
type timerSetting struct {
	graph   *dag.Graph
	version int  // the graph's MembersVersion
	on      bool // new messages disappear
	everSet bool
}

// timer returns the room's current timer setting.
func (ls *lines) timer() timerSetting {
	g := ls.state.core.Graph()
	if cached := ls.cachedTimer; cached.graph != g || cached.version != g.MembersVersion() {
		seconds, all := g.Timers()
		ls.cachedTimer = timerSetting{graph: g, version: g.MembersVersion(), on: seconds > 0, everSet: len(all) > 0}
	}
	return ls.cachedTimer
}

// IsOwnDevice reports whether d is this device or one that is linked with it.
func (r *Room) IsOwnDevice(d ordering.DeviceKey) bool { return r.lines.isOwnDevice(d) }

func (ls *lines) isOwnDevice(d ordering.DeviceKey) bool {
	return d == ls.Host.Device || ls.People.Linked.Has(d)
}

// addTimers gives each disappearing message in w its record.
func (ls *lines) addTimers(w *storage.Write) {
	if ls.Host.Mailbox || len(w.Entries) == 0 || !ls.timer().everSet {
		return
	}
	ls.Host.CompareClocks() // before any timer starts
	rolledBack := ls.restored && ls.state.meta.State == string(chat.Joining)
	refetching := rolledBack || ls.state.core.LacksOwnEntries()
	for i := range w.Entries {
		x := &w.Entries[i]
		isCard := i+1 < len(w.Entries) && opensCard(&w.Entries[i+1], x.Entry)
		if x.Entry.Kind.Said() && !isCard && !clientid.IsResult(x.Entry.Kind, x.Entry.Client.ID) {
			x.Expiry = ls.expiryOf(x, refetching)
		}
	}
}

// opensCard reports whether next is the move that makes a card of message. Until the room key arrives, only the client
// id shows that.
func opensCard(next *storage.Entry, message *ordering.Entry) bool {
	l, stamp := next.Line, next.Entry.Client
	if l == nil || stamp == nil || message.Client == nil {
		return false
	}
	if !l.Readable {
		isMove := next.Entry.Kind == ordering.LineMove
		return isMove && stamp.Key == message.Client.Key && stamp.ID == clientid.OfOpening(message.Client.ID)
	}
	if l.Move != storage.FramingMove || l.ReplyTo == nil {
		return false
	}
	return *l.ReplyTo == message.ID() && l.SenderKey == message.Client.Key
}

// expiryOf returns the record of a message that is about to be stored, or nil if it has no timer. refetching means that
// this device may have had the message before it was restored from a backup.
func (ls *lines) expiryOf(message *storage.Entry, refetching bool) *storage.Expiry {
	g, e := ls.state.core.Graph(), message.Entry
	seconds := g.TimerOf(e.Ref()).Seconds
	if seconds == 0 {
		return nil
	}
	now := ls.Host.TimerClock.Read()
	x := &storage.Expiry{ID: e.ID(), SinceMS: now.Time, Seconds: seconds, Drop: now.After(chat.DeliveryLimit)}
	written := entrytext.WrittenAt(e.WallMS)
	looksExpired := ls.Host.Since(written) >= time.Duration(seconds)*time.Second
	joins := ls.state.meta.State == string(chat.Joining) || g.EverWent(ls.Host.Device)
	isFromEarlierMembership := joins && e.TS < g.AdmittedAt(ls.Host.Device)
	isFromThisDevice := e.Origin.Device == ls.Host.Device
	isOlder := joins && g.Predates(e.ID(), ls.Host.Device) || g.SeemsOlder(e.ID(), e.WallMS, ls.Host.Device)
	switch {
	case e.Origin == ls.state.self:
		x.Stage = storage.StageWaiting
	case isOlder && !ls.isCutOff():
		x.Stage = storage.StageWithheld
		x.Predates = true
		x.SinceMS = now.TimeOf(written)
	case e.Erased, refetching, isFromEarlierMembership, isFromThisDevice, ls.Host.Moved && looksExpired:
		x.Stage = storage.StageWithheld
	case !message.Line.Readable, message.Line.File != nil, ls.isOwnDevice(e.Origin.Device):
		x.Stage = storage.StageWaiting
	default:
		ls.Host.StartTimer(ls.state.ctx, x)
	}
	return x
}

// isCutOff reports whether this device is removed, and has followed the room to a successor. It gets entries only if a finder has
// removed it, and is then no newcomer to them.
func (ls *lines) isCutOff() bool { return len(ls.followed) > 0 && ls.state.isRemoved() }

// predates reports whether a message may be from before this device's admission. The causal order cannot tell if the
// admitting member had been away, so the clocks decide then.
func (ls *lines) predates(id ordering.EntryID, wallMS int64) bool {
	g, self := ls.state.core.Graph(), ls.Host.Device
	return g.Predates(id, self) || g.SeemsOlder(id, wallMS, self)
}

// Predates reports whether a stored message may be from before this device's admission.
func (r *Room) Predates(ctx context.Context, message *storage.Row) (bool, error) {
	return ask(ctx, r.calls, func() bool { return r.lines.predates(message.ID, message.WallMS) })
}

// reportIn returns the delivery report that e carries, or nil. Only a device's own key can report for it.
func (ls *lines) reportIn(e *ordering.Entry, p *ordering.Payload) *storage.DeliveryReport {
	if p == nil || !clientid.Received.Marks(e.Kind, e.Client.ID) || e.Client.Key != e.Origin.Device {
		return nil
	}
	said, ok := entrytext.DecodeReport(p.Text)
	if !ok {
		return nil
	}
	g, now := ls.state.core.Graph(), ls.Host.TimerClock.Read()
	maps.DeleteFunc(said.UpTo, func(o ordering.Origin, seq uint64) bool {
		return !g.Holds(ordering.EntryID{Origin: o, Seq: seq})
	})
	report := &storage.DeliveryReport{UpTo: said.UpTo, SinceMS: now.TimeOf(said.Since), Awaited: said.Awaited}
	switch {
	case e.Origin == ls.state.self:
		report.By = storage.ThisInstance
	case e.Origin.Device == ls.Host.Device:
		report.By = storage.FormerInstance
		if now.IsFuture(report.SinceMS) { // one of the two dates is wrong, so the timers may have ended
			report.SinceMS = 0
		}
	}
	for _, id := range said.Missed {
		if g.Holds(id) && ls.isOwnDevice(id.Origin.Device) && !ls.isOwnDevice(e.Origin.Device) {
			missed := storage.Undelivered{Message: id, Device: e.Origin.Device, NotedMS: now.Time}
			report.Missed = append(report.Missed, missed)
		}
	}
	report.Missed = append(report.Missed, ls.unreadOnPhones(&said, e.Origin.Device, now.Time)...)
	return report
}

// unreadOnPhones returns the local person's messages that phone users of a device have missed, by its report. The key
// of a phone user takes the place of a device.
func (ls *lines) unreadOnPhones(
	said *entrytext.Report,
	by ordering.DeviceKey,
	nowMS int64,
) (list []storage.Undelivered) {
	for _, key := range said.Phones {
		if phone := ls.Phones.Find(key); phone == nil || !phone.At(by) {
			continue
		}
		for _, id := range said.Unread {
			if ls.state.core.Graph().Holds(id) && ls.isOwnDevice(id.Origin.Device) {
				list = append(list, storage.Undelivered{Message: id, Device: ordering.DeviceKey(key), NotedMS: nowMS})
			}
		}
	}
	return list
}

// suggestsTimer reports whether an entry, whose causal past may be missing, shows that its room has had a timer.
func suggestsTimer(e *ordering.Entry) bool {
	if d, ok := entrytext.DecisionIn(e); ok {
		return d.Deed == ordering.SetTimer
	}
	if e.Client == nil {
		return false
	}
	purpose, _ := clientid.Parse(e.Kind, e.Client.ID)
	return purpose == clientid.Release || purpose == clientid.Received || purpose == clientid.Expired
}

// withReleases puts an advance release before each disappearing message or edit in says that has none yet. It stops at
// the first unencrypted entry, which may change the timer.
func (o *outbox) withReleases(says []*PendingEntry) []*PendingEntry {
	if !o.lines.timer().everSet {
		return says
	}
	var all []*PendingEntry
	for i, s := range says {
		if !s.Kind.Encrypted() {
			return append(all, says[i:]...)
		}
		if s.author != nil && o.willDisappear(s) {
			release := ordering.SignRelease(s.author, o.ID, s.Client.Key, s.Client.Hash)
			p := ordering.Payload{Name: s.Plain.Name, Releases: []ordering.Release{release}}
			if s.Kind == ordering.LineEdited { // an erased edit does not say which message it changed
				p.Text = s.Plain.ReplyTo.String()
			}
			line := o.StampedEntry(s.author, ordering.LinePortrait, entrytext.ReleaseID(s.Client.Hash), p)
			line.WallMS = s.WallMS
			line.Reply = func(ordering.Ref, bool, error) {} // the message's outcome covers the release too
			all = append(all, line)
		}
		s.author = nil
		all = append(all, s)
	}
	return all
}

// willDisappear reports whether s is a message that gets a timer, or an edit of such a message.
func (o *outbox) willDisappear(s *PendingEntry) bool {
	if s.Kind == ordering.LineEdited && s.Plain.ReplyTo != nil {
		// After an error, the author's deletion still releases the edit.
		_, timed, _ := o.Host.Store.ExpiryOf(o.state.ctx, o.ID, *s.Plain.ReplyTo)
		return timed
	}
	isCard := s.Then != nil || clientid.IsResult(s.Kind, s.Client.ID)
	return s.Kind.Said() && !isCard && o.lines.timer().on
}

// Reveal shows withheld messages. ids lists them and their changes. A message in fresh counts as unread, unless it is
// from the local person or a blocked one, or was read on another device.
func (r *Room) Reveal(ctx context.Context, ids []ordering.EntryID, fresh map[ordering.EntryID]bool) error {
	if len(ids) == 0 {
		return nil
	}
	return r.calls.do(ctx, func() error {
		w := &storage.Write{Room: r.ID}
		var unread []ordering.EntryID
		for _, id := range ids {
			e, _, err := r.Host.Store.Entry(ctx, r.ID, id)
			if err != nil {
				return err
			}
			w.Opened = append(w.Opened, storage.Opened{ID: id, Line: *r.lines.Line(e, nil)})
			if !fresh[id] || r.lines.quiet(e) {
				continue
			}
			row, err := r.Host.Store.Find(ctx, r.ID, ordering.OriginTag(id.Origin), id.Seq)
			if err != nil {
				return err
			}
			if !r.presence.wasReadRemotely(&row) {
				unread = append(unread, id)
			}
		}
		if err := r.Host.Store.Reveal(ctx, r.ID, w.Opened, unread); err != nil {
			return err
		}
		r.committed(w)
		r.lines.changedFrom = chat.BeforeAll
		r.views.publish()
		return nil
	})
}
