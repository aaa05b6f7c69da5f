package replica

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/backoff"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
)

// Retry delays for reposting entries from the old copy.
const (
	salvageMinDelay = 5 * time.Second // initial delay after an error or while entries are tentative
	salvageMaxDelay = 10 * time.Minute
)

// orphans recovers the entries that exist only in a copy of the room that was set aside after a rollback.
type orphans struct {
	ID        ordering.RoomID
	Host      *host.Host
	Log       *slog.Logger
	state     *shared
	calls     *callQueue
	keys      *keys
	pending   *pendingChanges
	outbox    *outbox
	transfers *transfers
	leaving   *pendingLeave
	expel     func(ctx context.Context, device ordering.DeviceKey, title string) error

	busy  bool // recovery is running
	again bool // more has arrived while it was running
	// branch is the forked chain that is being reposted. Only the goroutine of salvage uses it.
	branch branch
	// decisions has the client ids of the decisions that were reposted. The room stores a decision without effect as a blank
	// line, which no lookup by client id finds. Only the goroutine of salvage uses the map.
	decisions map[string]bool
}

// salvage starts reposting the set-aside entries in the background, retrying with backoff. It does nothing
// until the room is joined.
func (l *orphans) salvage() {
	l.again = l.busy
	if l.busy || l.state.meta.State != string(chat.Joined) {
		return
	}
	l.busy = true
	l.decisions = make(map[string]bool)
	l.Host.Go(func(ctx context.Context) {
		for pause := salvageMinDelay; ; pause = backoff.Double(pause, salvageMaxDelay) {
			done, err := l.repostAll(ctx)
			if err == nil && l.leaving.exists() {
				l.leaving.isDue.Store(true)
				break
			}
			if done || ctx.Err() != nil {
				break
			}
			if err != nil {
				l.Log.Warn("could not say again all that was set aside", "err", err)
			}
			select {
			case <-time.After(pause):
			case <-ctx.Done():
			}
		}
		l.calls.post(ctx, l.finish) //nolint:errcheck // stopping
	})
}

// finish ends a salvage. The reposted messages have the name under which they were written, which may be outdated.
func (l *orphans) finish() {
	l.busy = false
	l.outbox.AnnounceSelf()
	if l.again && !l.leaving.exists() {
		l.salvage()
	}
}

// repostAll reposts the entries of each set-aside copy. It drops a copy only once this device's messages from it
// are final, because until then they could still lose to another branch of a fork. It is idempotent: our
// messages keep their client ids, and other devices' runs are unchanged.
func (l *orphans) repostAll(ctx context.Context) (done bool, err error) {
	asides, err := l.Host.Store.Asides(ctx, l.ID)
	if err != nil {
		return false, err
	}
	done = true
	for _, a := range asides {
		wants := make([]ordering.Want, len(a.Origins))
		for i, o := range a.Origins {
			wants[i].Origin = o
		}
		needed, err := l.ownEntriesToKeep(ctx, a.ID, a.Origins)
		if err != nil {
			return false, err
		}
		final := true
		var expelled []ordering.DeviceKey
		for run, err := range l.Host.Store.Runs(ctx, a.ID, wants, 0) {
			if err != nil {
				return false, err
			}
			isOwn := run.Origin().Device == l.Host.Device
			if !isOwn || run.First().Seq <= needed[run.Origin()] {
				if err := l.offer(ctx, run); err != nil {
					return false, err
				}
			}
			if isOwn {
				said, err := l.Repost(ctx, a.ID, run)
				if err != nil {
					return false, err
				}
				final = final && said == 0
				expelled = append(expelled, expelledIn(run)...)
			}
		}
		if err := l.expelUnseenDevices(ctx, a.ID, expelled); err != nil {
			return false, err
		}
		if !final {
			done = false
			continue
		}
		if err := l.Host.Store.Drop(ctx, a.ID); err != nil {
			return false, err
		}
		l.Log.Debug("resent the messages that only the old copy of the room had")
	}
	areBranchesDone, err := l.repostLostBranches(ctx)
	return done && areBranchesDone, err
}

// Repost reposts, from one of this device's old runs, the messages that are not final and the
// administrative entries that the room still lacks. It waits until they are durable and returns their number.
func (l *orphans) Repost(ctx context.Context, aside ordering.RoomID, run ordering.Run) (int, error) {
	var says []*PendingEntry
	var reposted []*ordering.Entry // the messages that get a new id
	total := 0
	for _, e := range run.Entries {
		s, isNew, err := l.copyOf(ctx, e)
		if err != nil {
			return 0, err
		}
		if s == nil {
			continue
		}
		outdated, err := l.isOutdated(ctx, aside, e)
		if err != nil {
			return 0, err
		}
		if outdated {
			continue
		}
		if isNew && e.Kind.Said() {
			reposted = append(reposted, e)
		}
		id, refers := l.ownTarget(e)
		if !isNew || !refers {
			says = append(says, s)
			continue
		}
		if len(says) > 0 {
			if err := l.attachOpening(ctx, says[len(says)-1], e); err != nil {
				return 0, err
			}
		}
		written, err := l.write(ctx, says) // the target may be among them
		if err != nil {
			return 0, err
		}
		total += written
		says = nil
		target, moved, err := l.locate(ctx, aside, id)
		if err == nil && moved {
			s, err = l.retargeted(ctx, e, s, target)
		}
		if err != nil {
			return 0, err
		}
		if s != nil {
			says = append(says, s)
		}
	}
	written, err := l.write(ctx, says)
	if err != nil {
		return 0, err
	}
	return total + written, l.moveDismissals(ctx, reposted)
}

// copyOf returns an unchanged copy of an old entry, or nil if it is final in the room or cannot be reposted. isNew
// means that it is a line that the room lacks in this form.
func (l *orphans) copyOf(ctx context.Context, e *ordering.Entry) (s *PendingEntry, isNew bool, err error) {
	if e.Client != nil {
		row, found, err := l.Host.Store.Client(ctx, l.ID, e.Client.Key, e.Client.ID)
		isFinal := found && row.Final.Index > 0
		hadNoEffect := !found && l.decisions[e.Client.ID]
		if err != nil || isFinal || hadNoEffect {
			return nil, false, err
		}
		isNew = !found || row.ClientHash != e.Client.Hash
	}
	s = &PendingEntry{Draft: core.Draft{Kind: e.Kind, Client: e.Client, WallMS: e.WallMS}}
	switch {
	case !e.Kind.Encrypted():
		s.Body = e.Body
	case e.Client == nil, e.Erased:
		return nil, false, nil
	case e.Kind == ordering.LineLeft && l.leaving.exists(): // leaving again writes a new one
		return nil, false, nil
	default:
		s.Payload, err = l.keys.Ring.Decrypt(e)
		if err != nil {
			l.Log.Warn("cannot say again what cannot be opened", "entry", e.ID().String(), "err", err)
			return nil, false, nil
		}
	}
	return s, isNew, nil
}

// write writes those of says that are still needed, waits until they are durable, and returns their number.
func (l *orphans) write(ctx context.Context, says []*PendingEntry) (int, error) {
	answers := make(chan error, len(says))
	for _, s := range says {
		s.Reply = func(_ ordering.Ref, _ bool, err error) { answers <- err }
	}
	said, err := ask(ctx, l.calls, func() int {
		says = slices.DeleteFunc(says, func(s *PendingEntry) bool { return s.Client == nil && !l.stillNeeded(s) })
		l.outbox.Enqueue(says...)
		if len(says) == 1 && says[0].Kind == ordering.KindRemove { // versions up to 0.4.0 wrote that kind, which has no line
			if m, err := ordering.DecodeRemove(says[0].Body); err == nil {
				line := ordering.Removed{Device: m.Device, Name: l.outbox.View().TitleOf(m.Device)}
				l.outbox.Enqueue(PlainEntry(ordering.LineRemoved, line.Encode(), nil))
			}
		}
		return len(says)
	})
	if err != nil {
		return 0, err
	}
	waits := 0
	for range said {
		failed, err := await(ctx, l.calls, answers)
		switch err = cmp.Or(err, failed); {
		case err == nil:
			waits++
		case chat.CodeOf(err) != chat.CodeConflict: // a conflict means that another message now has the client id
			return 0, err
		}
	}
	for _, s := range says {
		if s.Kind == ordering.LineDecision && s.Client != nil {
			l.decisions[s.Client.ID] = true
		}
	}
	return waits, nil
}

// stillNeeded reports whether the room still lacks the effect of s, an old administrative entry without a client id.
func (l *orphans) stillNeeded(s *PendingEntry) bool {
	g := l.state.core.Graph()
	switch s.Kind {
	case ordering.KindInvite:
		i, err := ordering.DecodeInvite(s.Body)
		return err == nil && g.CheckInvite(i.Key, l.state.self.Device, ordering.DeviceKey{}, 0) == dag.UnknownInvite
	case ordering.KindRevoke:
		v, err := ordering.DecodeRevoke(s.Body)
		problem := g.CheckInvite(v.Key, l.state.self.Device, ordering.DeviceKey{}, 0)
		return err == nil && problem != dag.Revoked && problem != dag.UnknownInvite
	case ordering.KindRemove:
		v, err := ordering.DecodeRemove(s.Body)
		return err == nil && g.IsMember(v.Device)
	case ordering.LineSwitch:
		v, err := ordering.DecodeSwitch(s.Body)
		return err == nil && !l.pending.hasOrder(v.Mode)
	case ordering.LineTitle:
		v, err := ordering.DecodeTitle(s.Body)
		return err == nil && !l.pending.hasRename(naming.OfRoom(v.Name, l.ID), s.WallMS)
	case ordering.KindGenesis, ordering.KindAdmit, ordering.KindKey, ordering.KindLeave, ordering.KindNull:
	}
	return false
}
