package replica

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/backoff"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// This file handles rollback: members have seen more from this replica than its disk holds, typically after a
// backup was restored (docs/protocol/entries.md#set-back). Anything written since the restore may fork the replica's
// chain. So the device takes a new instance id and fetches the room again from the members. Entries that only
// the old copy has are then reposted under the new instance, with their authors' original signatures. The old
// copy is kept until that is done (storage.SetAside).

// Retry delays for reposting entries from the old copy.
const (
	salvageMinDelay = 5 * time.Second // initial delay after an error or while entries are tentative
	salvageMaxDelay = 10 * time.Minute
)

// handleRollback handles a detected rollback. In one commit, it sets the room's data aside, resets the room to be
// fetched again and, if needed, stores a new instance id, to which the other rooms switch too.
func (r *Room) handleRollback() {
	leaving := r.leftOnCopy()
	if s := r.meta.State; s != string(chat.Joined) && s != string(chat.Joining) && !leaving {
		return // this device no longer writes to the room
	}
	r.Host.Renewing.Lock()
	defer r.Host.Renewing.Unlock()
	instance := *r.Host.Instance.Load()
	put := make(map[string][]byte)
	// An instance id that was already used in this room cannot be used again.
	needsNewInstance := r.self.Instance == instance || r.Host.HasDeleted(r.ctx, r.ID)
	if needsNewInstance {
		rand.Read(instance[:])
		put[host.SettingInstance] = instance[:]
		r.Siblings.KeepAlone(put)
	}
	put[host.SettingKept+r.ID.String()] = nil
	put[host.SettingAttestations+r.ID.String()] = nil // they may be of the order that is being given up
	m := r.meta
	m.State = string(chat.Joining)
	m.Reason = string(chat.WaitRestored)
	m.Via = ordering.DeviceKey{}
	m.Target = nil
	m.Invite = r.refetchLink()
	if r.Host.Mailbox { // a mailbox does not join; members introduce themselves to it
		m = r.meta
	}
	var entries []storage.Entry
	if run, ok := r.genesis(); ok {
		entries = []storage.Entry{{Entry: run.First(), Run: 1, Sig: run.Sig}}
	}
	if err := r.setAside(&storage.Write{Room: r.ID, Meta: &m, Entries: entries, Put: put}, leaving); err != nil {
		r.markBroken(err)
		return
	}
	r.Log.Info("downloading the room again from its members, as is normal after a backup is restored or a room is recovered",
		"was", r.self.Tag(), "is", ordering.Origin{Device: r.self.Device, Instance: instance}.Tag())
	r.meta = m
	r.joining.StallAt = time.Time{}
	r.keys.RekeyAt = time.Time{}
	r.lines.changedFrom = chat.BeforeAll
	r.separation.Forget()
	r.presence.forgetOrder()
	if needsNewInstance {
		r.Host.Instance.Store(&instance)
		r.Siblings.RenewOthers(r)
	}
	if err := r.load(r.ctx); err != nil {
		r.markBroken(err)
		return
	}
	r.sharing.reconcile()
	r.views.publish()
	r.Siblings.MembersChanged()
	r.Host.Go(r.joining.AskToJoin)
	r.orphans.salvage()
	r.joining.emitState()
}

// setAside replaces the room's data with w. If undoesLeave is set, the leave becomes pending in the same commit.
func (r *Room) setAside(w *storage.Write, undoesLeave bool) error {
	ctx := context.WithoutCancel(r.ctx)
	if undoesLeave {
		return r.leaving.commit(ctx, leaveHidden, w, r.Host.Store.SetAside)
	}
	return r.Host.Store.SetAside(ctx, w)
}

// awaitMember makes the core wait for a member if the data directory was copied and this room kept its old
// instance id. The wait survives restarts. It ends permanently with the first election, which changes the
// term.
func (r *Room) awaitMember() {
	term, err := r.Host.Store.Get(r.ctx, host.SettingCopied+r.ID.String())
	if err != nil && r.ctx.Err() == nil {
		r.markBroken(err)
	} else if string(term) == fmt.Sprint(r.core.Order().Term) {
		r.core.AwaitMember()
		if r.Host.Mailbox {
			r.Log.Warn("this mailbox is a copy: it settles the order again when every member has been online")
		}
	}
}

// IsHeir reports whether the room is from a data directory that was copied or restored (P14).
// It also returns true if the disk cannot be read.
func (r *Room) IsHeir(ctx context.Context) bool {
	predecessor, err := r.Host.PredecessorIn(ctx, r.ID)
	return err != nil || predecessor != ordering.Origin{}
}

// renew reloads the room if the instance id stored for it has changed.
func (r *Room) renew() {
	self, err := r.Host.OriginIn(r.ctx, r.ID)
	if r.broken || err == nil && self == r.self {
		return // a broken room picks up the id when it is reloaded
	}
	if err == nil {
		r.outbox.answer(errRenewed) // fail the writes that the old core accepted
		err = r.load(r.ctx)
	}
	if err != nil {
		r.markBroken(err)
		return
	}
	r.sharing.reconcile()
}

var errRenewed = errors.New("node: the room goes on under another instance")

// genesis returns the room's genesis run, if it is stored locally.
func (r *Room) genesis() (run ordering.Run, ok bool) {
	for run, err := range r.Host.Store.Runs(r.ctx, r.ID, []ordering.Want{{Origin: r.core.Graph().Creator()}}, 1) {
		return run, err == nil && len(run.Entries) == 1 && run.First().Kind == ordering.KindGenesis
	}
	return run, false
}

// MembersLink returns a link with the members' addresses, by which a device that is a member can fetch the room.
func (r *Room) MembersLink(ctx context.Context) (string, error) {
	return ask(ctx, r.calls, r.refetchLink)
}

// refetchLink returns an invite link with members' addresses, which this device uses to fetch the room again. The
// secret is random and grants nothing; the device is already a member.
func (r *Room) refetchLink() string {
	l := invite.Link{Room: r.ID, Name: r.meta.Name}
	rand.Read(l.Secret[:])
	ask := r.core.Connected()
	for _, m := range r.core.Graph().Members() {
		ask = append(ask, m.Device)
	}
	for _, d := range ask {
		known := d == r.self.Device || slices.ContainsFunc(l.Peers, func(p invite.Peer) bool { return p.Device == d })
		addrs := host.InviteAddrs(r.Host.Net.AddrsOf(d))
		if !known && len(addrs) > 0 && len(l.Peers) < invite.MaxPeers {
			l.Peers = append(l.Peers, invite.Peer{Device: d, Addrs: addrs})
		}
	}
	if len(l.Peers) == 0 {
		old, _ := invite.Parse(r.meta.Invite, time.Time{})
		l.Peers = old.Peers
	}
	return l.String()
}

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

	busy bool // recovery is running
}

// salvage starts reposting the set-aside entries in the background, retrying with backoff. It does nothing
// until the room is joined.
func (l *orphans) salvage() {
	if l.busy || l.state.meta.State != string(chat.Joined) {
		return
	}
	l.busy = true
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
		l.calls.post(ctx, func() { l.busy = false }) //nolint:errcheck // stopping
	})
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
		final := true
		for run, err := range l.Host.Store.Runs(ctx, a.ID, wants, 0) {
			if err != nil {
				return false, err
			}
			if run.Origin().Device == l.Host.Device {
				said, err := l.Repost(ctx, a.ID, run)
				if err != nil {
					return false, err
				}
				final = final && said == 0
			} else if err := l.offer(ctx, run); err != nil {
				return false, err
			}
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
	return done, nil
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
			l.attachOpening(says[len(says)-1], e)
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
		if err != nil || found && row.Final.Index > 0 {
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

// offer adds another device's set-aside run to the room and waits until it is durable. It skips a run that
// the room already has or whose dependencies are missing.
func (l *orphans) offer(ctx context.Context, run ordering.Run) error {
	v, err := l.transfers.verify(run)
	if err != nil {
		l.transfers.refused(err)
		return nil
	}
	answer := make(chan error, 1)
	err = l.calls.post(ctx, func() {
		switch {
		case l.state.broken:
			answer <- l.Host.DiskError()
		case l.state.core.Graph().Holds(run.Last().ID()) || !holdsDeps(l.state.core.Graph(), run):
			answer <- nil
		default:
			l.transfers.refused(l.state.core.Receive(l.Host.Now(), l.state.self.Device, v))
			l.outbox.waits = append(l.outbox.waits, func(err error) { answer <- err })
		}
	})
	if err != nil {
		return err
	}
	failed, err := await(ctx, l.calls, answer)
	return cmp.Or(err, failed)
}

// holdsDeps reports whether g holds the predecessor and all dependencies of run.
func holdsDeps(g *dag.Graph, run ordering.Run) bool {
	if first := run.First(); first.Seq > 1 && !g.Holds(ordering.EntryID{Origin: first.Origin, Seq: first.Seq - 1}) {
		return false
	}
	for _, e := range run.Entries {
		for _, d := range e.Deps {
			if h, ok := g.HashOf(d.EntryID); !ok || h != d.Hash {
				return false
			}
		}
	}
	return true
}
