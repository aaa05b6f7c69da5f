package node

import (
	"context"
	"crypto/rand"
	"errors"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomkey"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// CreateRoom makes a room with this device as its only member.
func (n *Node) CreateRoom(ctx context.Context, name string, order chat.Order) (chat.Room, error) {
	n.rooms.Entering.Lock()
	defer n.rooms.Entering.Unlock()
	if err := n.mayEnter(); err != nil {
		return chat.Room{}, err
	}
	name, err := naming.Clean("The room's name", name)
	if err != nil {
		return chat.Room{}, err
	}
	mode, err := entrytext.ModeOf(order)
	if err != nil {
		return chat.Room{}, err
	}
	return n.createFromGenesis(ctx, ordering.Genesis{Name: name, Mode: mode}) // no initial invite, as it would never expire
}

// createFromGenesis creates a room with the genesis g. The caller must hold n.rooms.Entering.
func (n *Node) createFromGenesis(ctx context.Context, g ordering.Genesis) (chat.Room, error) {
	g.NodeName = n.host.NodeID
	rand.Read(g.Salt[:])
	n.host.Renewing.Lock()
	defer n.host.Renewing.Unlock()
	run := core.Found(n.host.Origin(), n.host.Key, g, n.host.Now())
	id := ordering.RoomID(run.Run().First().Hash())
	key := roomkey.New()
	meta := storage.Room{ID: id, Name: g.Name, State: string(chat.Joined), Mode: g.Mode}
	return n.open(ctx, &storage.Write{
		Room:    id,
		Meta:    &meta,
		Entries: []storage.Entry{{Entry: run.Run().First(), Run: 1, Sig: run.Run().Sig}},
		Keys:    []ordering.RoomKey{key},
	})
}

// open persists a new room, registers it and starts it.
func (n *Node) open(ctx context.Context, w *storage.Write) (chat.Room, error) {
	if len(n.rooms.All()) >= registry.MaxRooms && !n.host.Mailbox { // a mailbox has its own limit
		return chat.Room{}, chat.Errorf(chat.CodeBusy,
			"This node has reached its limit of %d rooms.", registry.MaxRooms).
			WithHint("To make space, leave one of your conversations and delete it.")
	}
	if err := n.afterDeletion(ctx, w); err != nil {
		return chat.Room{}, err
	}
	if err := n.host.Store.Commit(ctx, w); err != nil {
		return chat.Room{}, err
	}
	r := replica.New(n.env, *w.Meta)
	if err := r.Open(ctx); err != nil {
		return chat.Room{}, err
	}
	n.rooms.Register(r)
	n.startRoom(r)
	n.membersChanged()
	m := r.View().Meta
	n.host.Emit(chat.Event{
		Type:    chat.EventRoom,
		Room:    m.Name,
		RoomID:  r.ID.String(),
		State:   m.State,
		Waiting: r.View().Room.Waiting,
	})
	n.host.Notify(chat.Changes{Rooms: map[string]string{r.ID.String(): chat.BeforeAll}})
	return n.history.RoomOf(context.Background(), r)
}

// JoinRoom starts joining a room with an invite link. The room is listed at once as Joining, and the node
// retries until it is admitted or refused. If the device is already a member, JoinRoom returns the existing
// room.
func (n *Node) JoinRoom(ctx context.Context, link string) (chat.Room, error) {
	l, unusable := readInvite(link, n.host.Now())
	if r := n.rooms.Room(l.Room); r != nil && unusable == nil && !r.IsArchive() {
		if err := r.CheckReturn(ctx, l); err != nil {
			return chat.Room{}, err
		}
	}
	return n.joinRoom(ctx, link)
}

// joinRoom is like JoinRoom, but also takes an invite from before this device's removal. Config.Join repeats its invites at
// each start, and must not prevent that start.
func (n *Node) joinRoom(ctx context.Context, link string) (chat.Room, error) {
	switch old, offer := n.offerBehind(link); {
	case offer != nil:
		return n.follow(ctx, old, offer)
	case old != nil:
		return chat.Room{}, errNoOffer(old)
	}
	l, unusable := readInvite(link, n.host.Now())
	if r := n.rooms.Room(l.Room); r != nil { // the last steps of a departure would undo the return
		r.Departing.Lock()
		defer r.Departing.Unlock()
	}
	room, err := n.useInvite(ctx, link)
	if err != nil {
		return room, err
	}
	if err := n.host.Store.Put(ctx, host.SettingWithdrawn+room.ID, nil); err != nil {
		return room, err
	}
	id, _ := devicebook.ID(room.ID)
	r := n.rooms.Room(id)
	if r != nil && unusable == nil && room.State == chat.Joined {
		if err := r.SaveInvite(ctx, l); err != nil {
			return room, err
		}
	}
	return room, n.devices.Rejoined(ctx, id)
}

// useInvite implements JoinRoom, but tells the linked devices nothing. A device that follows them into a room calls it
// directly.
func (n *Node) useInvite(ctx context.Context, link string) (chat.Room, error) {
	n.rooms.Entering.Lock()
	defer n.rooms.Entering.Unlock()
	if err := n.mayEnter(); err != nil {
		return chat.Room{}, err
	}
	l, err := readInvite(link, n.host.Now())
	if r := n.rooms.Room(l.Room); r != nil && l.Name != "" {
		if err == nil {
			err = r.CancelPendingLeave(ctx)
		}
		v := r.View()
		isMember := v.Inside() && !v.Unaccepted()
		hasNewInvite := err == nil && v.Meta.Invite != l.String()
		isJoining := v.Meta.State == string(chat.Joining) && !hasNewInvite
		if (isMember || isJoining) && !v.Leaving {
			if err == nil {
				r.KeepInvite(l)
			}
			n.host.Net.Meet(host.AddrsOf(link)) // the link may have newer addresses of members
			return n.history.RoomOf(ctx, r)
		}
	}
	if err != nil {
		return chat.Room{}, err
	}
	if r := n.rooms.Room(l.Room); r != nil { // left, removed or failed before, or asking with another invite
		if err := r.JoinWith(ctx, l); err != nil {
			return chat.Room{}, err
		}
		return n.history.RoomOf(ctx, r)
	}
	meta := replica.Unjoined(l, ordering.Lamport)
	return n.open(ctx, &storage.Write{Room: l.Room, Meta: &meta})
}

// LeaveRoom leaves a room and removes it from the list. The history stays on disk until DeleteRoom. The
// members learn of it as soon as one of them is reachable. Leaving an imported archive deletes it.
func (n *Node) LeaveRoom(ctx context.Context, ref string) error {
	r, err := n.rooms.Find(ctx, ref)
	if err != nil {
		return err
	}
	if host.PhoneOf(ctx) != nil {
		return host.ErrPhone
	}
	if r.IsArchive() {
		return n.archives.DropArchive(ctx, r)
	}
	if err := n.leavePredecessors(ctx, r); err != nil {
		return err
	}
	return n.leave(r)
}

func (n *Node) leave(r *replica.Room) error {
	ctx := n.host.Ctx // leaving takes several steps, which must finish even if the caller does not wait
	r.Departing.Lock()
	defer r.Departing.Unlock()
	chosenAt := n.host.Now()
	inside := r.View().Inside()
	hasNoCopy := r.View().Entries == 0
	leaving := r.View().DevicesWith(n.host.Device)
	if inside {
		if err := n.usher.LowerHands(ctx, r, leaving, n.Send); err != nil {
			r.Log.Warn("could not take the leaving people off a list of speakers", "err", err)
		}
	}
	if inside {
		if err := n.devices.EndRequests(ctx, r); err != nil {
			r.Log.Warn("could not end the requests of linked devices", "err", err)
		}
	}
	n.endRules(ctx, r, leaving)
	if inside {
		n.cache.Deliveries.BeginHandOver(ctx, r)
	}
	err := r.Resign(ctx)
	n.membersChanged()
	if err == nil && inside {
		err = n.devices.Left(ctx, r.ID, chosenAt)
	}
	if err == nil && hasNoCopy && r.HasPendingLeave() { // the device may fetch the history, but only in order to leave
		err = errors.Join(
			r.PostponeDeletion(ctx, n.host.Now().Add(maxPostponement)),
			n.host.Store.Put(ctx, host.SettingWithdrawn+r.ID.String(), []byte{1}),
		)
	}
	return err
}
