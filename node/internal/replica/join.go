package replica

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"log/slog"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/backoff"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// Timeouts and retry delays for joining.
const (
	JoinTimeout  = 30 * time.Second // for one attempt at all of an invite's addresses, also on the slowest link
	joinMinDelay = 500 * time.Millisecond
	// unknownInviteTimeout is how long to retry while members have not received the invite.
	unknownInviteTimeout = 2 * time.Minute
	joinMaxDelay         = 15 * time.Second // upper limit of the backoff
	// approvalPollInterval is the retry delay while approval is pending. Members do not serve requests much more
	// often.
	approvalPollInterval = 4 * time.Second
	// approvalPatience is how long a newcomer retries at approvalPollInterval once it reaches a member. After that it
	// backs off, because an approval may take days.
	approvalPatience = 3 * time.Minute
	// storedRequestInterval is the retry delay while no connection changes, for a request that the members have stored or that
	// has reached only devices which admit nobody.
	storedRequestInterval = time.Minute
)

// Unjoined returns the metadata of a room that this device is about to join with the invite l.
func Unjoined(l invite.Link, mode ordering.Mode) storage.Room {
	return storage.Room{
		ID:     l.Room,
		Name:   naming.OfRoom(l.Name, l.Room),
		State:  string(chat.Joining),
		Invite: l.String(),
		Mode:   mode,
	}
}

// joining requests admission to a room and tracks the download of its history.
type joining struct {
	ID             ordering.RoomID
	Host           *host.Host
	People         *people.People
	Siblings       siblings
	Log            *slog.Logger
	state          *shared
	calls          *callQueue
	peers          peerSessions
	View           func() *roomview.View
	Knows          func(ed25519.PrivateKey) bool
	saveMeta       func() error
	dropIfReplaced func(context.Context) bool // see directRooms.DropIfReplaced
	lines          *lines
	pending        *pendingChanges
	outbox         *outbox
	transfers      *transfers
	orphans        *orphans
	sharing        *sharing
	strangers      *strangers
	views          *views
	leaving        *pendingLeave

	StallAt time.Time // when the join counts as stalled
	spare   spareInvite
	entered atomic.Pointer[invite.Link] // see Room.EnteredInvite
	Looks   RetrySchedule               // retry schedule after a refusal (refused.go)
	// stalls counts the admissions that came to nothing since the connections had the version stalledAmong. A member that
	// does not accept this device's removal answers every request with an admission.
	stalls       int
	stalledAmong uint64
	// previewed has the newest line of each chain in the preview. Such a line would vanish for a while if the join ended
	// before it is in the graph.
	previewed ordering.Vector
	// wasDropped is the result of isDropped when StallAt was last checked.
	wasDropped bool
	// replayRemoval, if set, handles a removal of this device again that a member pushed during the join. Only the history
	// shows whether the device was readmitted since, and the member pushes the removal once per connection.
	replayRemoval func()
	// asker is the local person who requested to join, if known. The room's goroutine sets it.
	asker atomic.Pointer[people.Profile]
	// found has the members that the link does not name, and that have proved to know its invite. It is never nil once the room
	// is loaded.
	found atomic.Pointer[[]ordering.DeviceKey]
	// interrupt ends the current attempt or pause of AskToJoin, so that a new invite is tried at once.
	interrupt atomic.Pointer[context.CancelFunc]
}

// joinWith restarts joining an existing room with the invite l. A device that was admitted in the meantime only
// stores l, and asks with it if that admission comes to nothing.
func (j *joining) joinWith(l invite.Link) error {
	asking := j.state.asking()
	if !asking && j.state.meta.State == string(chat.Joining) {
		j.state.meta.Invite = l.String()
		return j.saveMeta()
	}
	if !asking {
		j.setKept(false)
	}
	if j.View().Entries > 0 { // the link may be older than the history's name
		l.Name = j.state.meta.Name
	}
	j.state.meta = Unjoined(l, j.state.meta.Mode)
	err := j.saveMeta()
	j.views.publish()
	if err == nil && !asking {
		j.Host.Go(j.AskToJoin)
	}
	if interrupt := j.interrupt.Load(); asking && interrupt != nil {
		(*interrupt)()
	}
	return err
}

// asking reports whether this device still waits to be admitted. The room's
// goroutine alone calls it.
func (r *shared) asking() bool {
	return r.meta.State == string(chat.Joining) && r.meta.Via == (ordering.DeviceKey{})
}

// AskToJoin sends join requests, with backoff, to the members that it can find until one admits or refuses
// this device, or the room is left.
func (j *joining) AskToJoin(ctx context.Context) {
	for again := true; again && ctx.Err() == nil; {
		current, interrupt := context.WithCancel(ctx)
		j.interrupt.Store(&interrupt)
		again = j.askWithInvite(ctx, current)
		interrupt()
	}
}

// askWithInvite is AskToJoin for one invite. It reports whether it was interrupted by the end of current, which is
// derived from ctx.
func (j *joining) askWithInvite(ctx, current context.Context) (interrupted bool) {
	pause, unknown := joinMinDelay, time.Time{}
	unreachableAt := j.Host.Now() // when an attempt last reached no member
	unnamed := unnamedMembers{host: j.Host, calls: make(map[ordering.DeviceKey]inviteCall)}
	for {
		m := j.View().Meta
		if m.State != string(chat.Joining) || m.Via != (ordering.DeviceKey{}) {
			return false
		}
		// An expired invite gets one more try, because this device may already be admitted.
		l, expired := invite.Parse(m.Invite, j.Host.Now())
		isPending := isKnown(j.View()) && (expired == nil || j.Host.Since(l.Expires) < RequestGrace)
		news := j.Host.Net.News()
		connections := j.Host.Connections.Version.Load()
		withdraws := j.View().Leaving
		reply, via, err := j.askAnyMember(current, l, &unnamed)
		if err == nil || errors.Is(err, p2p.ErrNewer) || errors.Is(err, p2p.ErrOlder) {
			news = nil // a member is reachable, so network changes must not skip the backoff
		}
		if err != nil {
			unreachableAt = j.Host.Now()
		}
		isUnaware := reply.Refused == wire.RefusedExpired || reply.Refused == wire.RefusedUnknownInvite
		isAdminOnline := !reply.Away && len(reply.Admins) > 0
		switch {
		case current.Err() != nil:
			return true
		case reply.Refused == wire.RefusedDeclined && withdraws:
			return !j.endWithdrawal(ctx)
		case reply.Refused == wire.RefusedMerged && j.People.Linked.Has(via):
			j.calls.post(ctx, j.dropMerged) //nolint:errcheck // stopping
			return false
		case reply.Refused == wire.RefusedDeclined:
			j.GiveUp(ctx, chat.WaitDeclined, nil)
			return false
		case expired != nil && !isPending && !reply.Kept && (err != nil || reply.Refused != ""):
			j.GiveUp(ctx, chat.WaitExpired, expired)
			return false
		case isPending && isUnaware && expired != nil: // this member has not received the request
			j.wait(ctx, chat.WaitInvite)
		case errors.Is(err, p2p.ErrNewer):
			j.wait(ctx, chat.WaitNewer)
		case errors.Is(err, p2p.ErrOlder):
			j.wait(ctx, chat.WaitOlder)
		case err != nil:
			j.Log.Debug("nobody to ask", "err", err)
			if j.View().Removed {
				j.wait(ctx, chat.WaitCreator)
			} else {
				j.wait(ctx, chat.WaitInviters)
			}
		case reply.Refused == wire.RefusedNeedsCreator && j.View().Removed && !isAdminOnline:
			j.wait(ctx, chat.WaitCreator)
		case reply.Refused == wire.RefusedNeedsCreator:
			j.waitForApproval(ctx, reply)
			if j.Host.Since(unreachableAt) < approvalPatience {
				pause = min(pause, approvalPollInterval)
			}
		case reply.Kept:
			if m.Reason != string(chat.WaitMailbox) { // a member that is online gets the request within seconds
				pause = min(pause, approvalPollInterval)
			}
			j.wait(ctx, chat.WaitMailbox)
		case reply.Refused == wire.RefusedNotMember && reply.Away: // from a mailbox that cannot store the request
			j.wait(ctx, chat.WaitInviters)
		case reply.Refused == wire.RefusedNotMember:
			j.noMember(ctx)
		case reply.Refused == wire.RefusedUnknownInvite: // the invite may not have replicated yet
			if unknown.IsZero() {
				unknown = j.Host.Now().Add(unknownInviteTimeout)
			} else if j.Host.Now().After(unknown) {
				j.GiveUp(ctx, chat.WaitUnknown, nil)
				return false
			}
			j.wait(ctx, chat.WaitInvite)
		case reply.Refused != "":
			j.GiveUp(ctx, chat.WaitReason(reply.Refused), nil) // refusals and wait reasons use the same strings
			return false
		default:
			if why, err := j.admitted(ctx, reply, via); why != "" && ctx.Err() == nil {
				j.GiveUp(ctx, why, err)
			}
			return false
		}
		select {
		case <-current.Done():
			return true
		case <-time.After(pause):
		case <-news:
		}
		isLasting := reply.Kept || reply.Refused == wire.RefusedNotMember
		if isLasting && pause == joinMaxDelay && !j.waitWhileUnchanged(current, connections) {
			return true
		}
		pause = backoff.Double(pause, joinMaxDelay)
	}
}

// waitWhileUnchanged extends a pause of joinMaxDelay to storedRequestInterval, as long as the connections have the given
// version. An admission ends the wait, because the members then share the room. It returns false if ctx has ended.
func (j *joining) waitWhileUnchanged(ctx context.Context, version uint64) bool {
	for paused := joinMaxDelay; paused < storedRequestInterval; paused += joinMaxDelay {
		if j.Host.Connections.Version.Load() != version {
			break
		}
		select {
		case <-ctx.Done():
			return false
		case <-time.After(joinMaxDelay):
		}
	}
	return true
}

// askOnce makes one join attempt, using the invite's addresses, the peers that already share the room, and the connected
// devices in known. If look is set, it only checks whether this device has been admitted.
func (j *joining) askOnce(
	ctx context.Context,
	l invite.Link,
	look bool,
	known ...ordering.DeviceKey,
) (wire.JoinReply, ordering.DeviceKey, error) {
	ctx, cancel := context.WithTimeout(ctx, JoinTimeout)
	defer cancel()
	var addrs []string
	v := j.View()
	for _, p := range l.Peers {
		if j.acceptsOldAdmission(v, p.Device) {
			continue
		}
		if len(p.Addrs) == 0 { // its addresses are known from other rooms
			known = append(known, p.Device)
		}
		for _, a := range p.Addrs {
			addrs = append(addrs, a+"/p2p/"+p2p.PeerIDOf(p.Device))
		}
	}
	switch {
	case v.Removed: // the other members may not know of the removal, and would welcome this device in vain
		for _, m := range v.Members {
			if m.Admin > 0 {
				addrs = append(addrs, j.Host.Net.AddrsOf(m.Device)...)
			}
		}
	case v.SeeksNewAdmission(): // the members that accept the old admission would welcome this device without a new one
	default:
		for d := range j.Host.Connections.Sharing(j.ID) { // these peers consider this device a member
			addrs = append(addrs, j.Host.Net.AddrsOf(d)...)
		}
	}
	original, unknown := j.Host.Original(ctx)
	mayBeCopy := original != ordering.Origin{} || unknown != nil
	requestFor := func(admitter ordering.DeviceKey) wire.JoinRequest {
		req := wire.JoinRequest{
			Room:   l.Room,
			Invite: l.PublicKey(),
			Origin: j.Host.Origin(),
			Name:   j.Host.NodeID,
			TimeMS: j.Host.Now().UnixMilli(),
			Person: j.askerName(),
			Look:   look || v.Leaving,
			Waits:  true,

			Withdrawn: v.Leaving,
			Ended:     j.endedMembership(ctx).admit,
			Copy:      mayBeCopy,
		}
		copy(req.Proof[:], ed25519.Sign(l.Key(), JoinProof(req, admitter)))
		return req
	}
	reply, via, err := j.Host.Net.JoinObserved(ctx, addrs, known, requestFor, j.noteKept)
	isWelcome := err == nil && reply.Refused == ""
	if isWelcome && v.IsMailbox(via) && j.followsRemovedDevice(l) {
		reply = wire.JoinReply{Refused: wire.RefusedRevoked}
	}
	if isWelcome && j.lacksRemoval(ctx, reply.Heads) {
		reply = wire.JoinReply{Refused: wire.RefusedNeedsCreator}
	}
	return reply, via, err
}

// acceptsOldAdmission reports whether d is a mailbox that shares the room with this device, while the device needs a new
// admission. That mailbox would welcome the device before any member has written an Admit entry.
func (j *joining) acceptsOldAdmission(v *roomview.View, d ordering.DeviceKey) bool {
	_, shares := j.Host.Connections.Sharing(j.ID)[d]
	return shares && v.IsMailbox(d) && v.SeeksNewAdmission()
}

// lacksRemoval reports whether this device knows of its removal, and a member with the given entries does not. That member
// welcomes the device without writing an Admit entry.
func (j *joining) lacksRemoval(ctx context.Context, heads ordering.Vector) bool {
	lacks, _ := ask(ctx, j.calls, func() bool { // false if the room is stopping
		j.strangers.forgetRemovalIfReadmitted()
		removal, isRemoved := j.state.knownRemoval()
		return isRemoved && heads[removal.Origin] < removal.Seq
	})
	return lacks
}

// dropMerged hides a private room that a linked device has abandoned before this device could join it.
func (j *joining) dropMerged() {
	if !j.state.asking() {
		return
	}
	j.state.meta.State = roomview.StateLeft
	j.state.meta.Reason = ""
	if err := j.saveMeta(); err != nil {
		j.Log.Warn("could not store that a merged room is dropped", "err", err)
	}
}

// followsRemovedDevice reports whether l comes from a linked device that was removed before any member accepted this one. A
// mailbox may still hold that device's Admit entry.
func (j *joining) followsRemovedDevice(l invite.Link) bool {
	v := j.View()
	wasAccepted := v.Member[j.Host.Device] || v.Former(j.Host.Device)
	if wasAccepted || len(l.Peers) == 0 {
		return false
	}
	inviter := l.Peers[0].Device
	return j.People.Linked.Has(inviter) && v.Expelled(inviter)
}

// wait records why the join is still pending.
func (j *joining) wait(ctx context.Context, why chat.WaitReason) {
	j.calls.post(ctx, func() { //nolint:errcheck // stopping
		if !j.state.asking() {
			return
		}
		news := (why == chat.WaitApproval || why == chat.WaitMailbox) && j.state.meta.Reason != string(why)
		j.state.meta.Reason = string(why)
		if news { // notify the user, who can remind an administrator
			j.emitState()
		}
	})
}

// noMember handles a reply from a device that is not a member of the room.
func (j *joining) noMember(ctx context.Context) {
	if !j.dropIfReplaced(ctx) {
		j.wait(ctx, chat.WaitMember)
	}
}

// waitForApproval records that the join awaits approval, and which administrators can give it.
func (j *joining) waitForApproval(ctx context.Context, reply wire.JoinReply) {
	w := chat.Waiting{Reason: chat.WaitApproval, Away: reply.Away}
	for _, name := range reply.Admins {
		name = naming.Shown(name, "")
		if name != "" {
			w.Members = append(w.Members, name)
		}
	}
	j.calls.post(ctx, func() { j.views.approval = w }) //nolint:errcheck // stopping
	j.wait(ctx, chat.WaitApproval)
}

// GiveUp marks the join as failed for the reason why. err is only logged and may be nil.
func (j *joining) GiveUp(ctx context.Context, why chat.WaitReason, err error) {
	j.Log.Info("could not join", "reason", string(why), "err", err)
	j.calls.post(ctx, func() { j.fail(why) }) //nolint:errcheck // stopping
}

// fail is the part of GiveUp that runs on the room's goroutine.
func (j *joining) fail(why chat.WaitReason) {
	if !j.state.asking() {
		return
	}
	j.state.meta.State, j.state.meta.Reason = string(chat.Failed), string(why)
	save := j.saveMeta
	if j.state.mayBeAdmittedLater() {
		save = func() error { return j.saveRefusal(j.Host.Now()) }
	}
	if err := save(); err != nil {
		j.Log.Warn("could not store that joining failed", "err", err)
	}
	j.emitState()
}

// emitState emits an event with the room's join state.
func (j *joining) emitState() {
	if j.leaving.isHidden() {
		return
	}
	m := &j.state.meta
	j.Host.Emit(chat.Event{
		Type:    chat.EventRoom,
		Room:    m.Name,
		RoomID:  j.ID.String(),
		State:   m.State,
		Waiting: chat.Waiting{Reason: chat.WaitReason(m.Reason)},
	})
}

// admitted handles a successful join reply. It stores the genesis and keys, starts syncing the history, and
// fetches the newest page as a preview. It returns the reason for a failure, or "".
func (j *joining) admitted(ctx context.Context, reply wire.JoinReply, via ordering.DeviceKey) (chat.WaitReason, error) {
	genesis, err := ordering.VerifyRun(reply.Genesis)
	if err != nil || ordering.RoomID(genesis.Run().First().Hash()) != j.ID {
		return chat.WaitWrong, err
	}
	g, err := ordering.DecodeGenesis(genesis.Run().First().Body)
	if err != nil {
		return chat.WaitNewer, err
	}
	if g.Pair != (ordering.Pair{}) && !j.mayBePrivate() {
		return chat.WaitWrong, errors.New("node: the invite is to a room that poses as a private one")
	}
	err = j.calls.do(ctx, func() error {
		if !j.state.asking() && !j.state.mayBeAdmittedLater() {
			return nil
		}
		if j.state.core.Graph().Holds(genesis.Run().First().ID()) { // this device is admitted again
			if err := j.Host.Store.ForgetSeen(ctx, j.ID); err != nil {
				return err
			}
		}
		name, err := j.pending.name(ctx)
		if err != nil {
			return err
		}
		m := j.state.meta
		m.State = string(chat.Joining)
		m.Name = cmp.Or(name, naming.OfRoom(g.Name, j.ID))
		m.Mode = g.Mode
		m.Via = via
		m.Target = reply.Heads
		m.Reason = ""
		if err := j.Host.Store.Commit(ctx, &storage.Write{Room: j.ID, Meta: &m, Keys: reply.Keys}); err != nil {
			return err
		}
		j.state.meta = m
		j.state.pair = g.Pair
		for _, k := range reply.Keys {
			j.lines.AddKey(k)
		}
		if !j.state.core.Graph().Holds(genesis.Run().First().ID()) {
			j.transfers.refused(j.state.core.Receive(j.Host.Now(), via, genesis))
		}
		j.state.core.Admitted(j.Host.Now(), m.Target)
		j.views.publish()
		j.Siblings.MembersChanged()
		j.sharing.reconnect(via)
		return nil
	})
	if err != nil {
		return chat.WaitDisk, err
	}
	if !j.View().Bars(via) { // the user may have blocked the person who sent this request
		j.preview(ctx, via)
	}
	return "", nil
}

// JoinWith requests admission with the invite l. If an admission is under way, l is used only after that one fails.
func (r *Room) JoinWith(ctx context.Context, l invite.Link) error {
	if err := r.cancelDeletion(ctx); err != nil {
		return err
	}
	return r.calls.do(ctx, func() error { return r.joining.joinWith(l) })
}
