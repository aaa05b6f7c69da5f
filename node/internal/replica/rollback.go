package replica

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/invite"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// This file handles rollback: members have seen more from this replica than its disk holds, typically after a
// backup was restored (docs/protocol/entries.md#set-back). Anything written since the restore may fork the replica's
// chain. So the device takes a new instance id and fetches the room again from the members. Entries that only
// the old copy has are then reposted under the new instance, with their authors' original signatures. The old
// copy is kept until that is done (storage.SetAside).

// handleRollback handles a detected rollback. In one commit, it sets the room's data aside, resets the room to be
// fetched again and, if needed, stores a new instance id, to which the other rooms switch too. If the disk has lost nothing,
// the replica's entries can return as they are.
func (r *Room) handleRollback(cause core.Event) {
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
	if cause.Intact {
		put[r.orphans.intactSetting(r.self)] = []byte{1}
	}
	if cause.ByRecovery {
		put[host.SettingReordered+r.ID.String()] = strconv.AppendInt(nil, r.Host.Now().UnixMilli(), 10)
		if reads, err := r.presence.encodeReads(); err == nil { // otherwise the readers' next marks restore the receipts
			put[r.presence.earlierReadsSetting()] = reads
		}
	}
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

// loadReorderedAt reads when a recovery last replaced this replica's order.
func (r *Room) loadReorderedAt(ctx context.Context) error {
	stored, err := r.Host.Store.Get(ctx, host.SettingReordered+r.ID.String())
	if ms, invalid := strconv.ParseInt(string(stored), 10, 64); invalid == nil {
		r.reorderedAt = time.UnixMilli(ms)
	}
	return err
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

// succeedOriginal makes a restored device the heir (P14) in a room that it had joined after the backup, as soon as an entry
// of the original shows that.
func (r *Room) succeedOriginal() {
	if r.original == (ordering.Origin{}) || r.core.Graph().Have()[r.original] == 0 {
		return
	}
	if err := r.Host.Store.Put(r.ctx, host.SettingHeirOf+r.ID.String(), r.original.Instance[:]); err != nil {
		r.Log.Warn("could not note that this device was in the room before its restore", "err", err)
	}
	r.core.SetPredecessor(r.original)
	r.original = ordering.Origin{}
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
