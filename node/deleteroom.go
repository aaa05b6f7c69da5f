package node

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"maps"
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// reasonUntold is the storage.Room.Reason of a room that was left while no other member could be reached.
const reasonUntold = "untold"

// DeleteRoom takes a room that this device has left off the disk, with its files. Unless force is set, the error is
// of CodeConflict if the members may still need this copy.
func (n *Node) DeleteRoom(ctx context.Context, ref string, force bool) error {
	r, err := n.retire(ctx, ref, force)
	if err != nil {
		return err
	}
	defer n.notify(chat.Changes{All: true})
	return n.erase(n.ctx, r.id) // also if the caller does not wait
}

// stillNeeded reports whether the members of a room that was left may lack entries of this device, or its vote. They
// share the room with it for as long as it has a seat.
func (v *roomView) stillNeeded() bool {
	return v.meta.Reason == reasonUntold || len(v.connected) > 0 && slices.Contains(v.order.Voters, v.origin)
}

// retire ends the goroutine of a room that was left, and marks the room on the disk as dropped.
func (n *Node) retire(ctx context.Context, ref string, force bool) (*room, error) {
	n.entering.Lock()
	defer n.entering.Unlock()
	left := slices.DeleteFunc(slices.Clone(n.all()), func(r *room) bool { return r.view.Load().meta.State != stateLeft })
	r, err := findAmong(left, ref)
	if chat.CodeOf(err) == chat.CodeNotFound {
		err = chat.Errorf(chat.CodeNotFound, "This node has left no room %q.", ref).
			WithHint("Leave it first. `tertulia space` lists the rooms that can be deleted.")
	}
	if err != nil {
		return nil, err
	}
	if v := r.view.Load(); v.stillNeeded() && !force {
		return nil, chat.Errorf(chat.CodeConflict, "This node left %s before others had taken over. They may still need its last messages, or its vote.", v.meta.Name).
			WithHint("To delete it all the same: tertulia rooms delete %.12s --force", r.id.String())
	}
	ctx = context.WithoutCancel(ctx)
	if err := r.post(ctx, func() { r.stop() }); err != nil {
		return nil, err
	}
	<-r.done
	n.unregister(r) // if the commit fails, the next start lists it again
	n.membersChanged()
	return r, n.store.Commit(ctx, &storage.Write{
		Room: r.id, Meta: &storage.Room{ID: r.id, State: storage.StateDropped}, Put: map[string][]byte{settingDeleted + r.id.String(): {1}},
	})
}

// erase deletes all that the disk has of a room in storage.StateDropped. It goes on where it was interrupted.
func (n *Node) erase(ctx context.Context, id ordering.RoomID) error {
	var sent []files.ID
	for row, err := range n.store.AllFiles(ctx, id) {
		if err != nil {
			return err
		}
		sent = append(sent, files.ID(row.Line.File.ID))
	}
	asides, err := n.store.Asides(ctx, id)
	for _, a := range asides {
		err = errors.Join(err, n.store.Drop(ctx, a.ID))
	}
	if err != nil {
		return err
	}
	return cmp.Or(n.store.Drop(ctx, id), n.cabinet.drop(ctx, sent), n.store.Shrink(ctx))
}

// hasDeleted reports whether this device has ever deleted a room. If the disk does not tell, yes is the safe answer.
func (n *Node) hasDeleted(ctx context.Context, room ordering.RoomID) bool {
	deleted, err := n.store.Get(ctx, settingDeleted+room.String())
	return deleted != nil || err != nil
}

// afterDeletion adds to the first write of a room what it needs if it was deleted here before. The chain that this
// device had there is gone, and must not begin again. So the room gets an instance of its own.
func (n *Node) afterDeletion(ctx context.Context, w *storage.Write) error {
	if !n.hasDeleted(ctx, w.Room) {
		return nil
	}
	var instance ordering.Instance
	rand.Read(instance[:])
	put := map[string][]byte{settingKept + w.Room.String(): instance[:]}
	maps.Copy(put, w.Put)
	w.Put = put
	return n.store.Drop(ctx, w.Room) // some of it may still be there
}
