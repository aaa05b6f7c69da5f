package node

import (
	"context"
	"crypto/rand"
	"maps"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// maxPostponement is how long the deletion of a room waits for the members.
const maxPostponement = 90 * host.Day

// DeleteRoom deletes a room that this device has left, including its files. If the members may still need this copy
// and force is not set, it fails with chat.CodeConflict. The node then deletes the room by itself, as soon as they no
// longer need it. The rooms that it continues are deleted in the same way.
func (n *Node) DeleteRoom(ctx context.Context, ref string, force bool) error {
	r, err := n.findLeft(ref)
	if err != nil {
		return err
	}
	if old := n.rooms.Predecessor(r.ID); old != nil && old.View().IsLeft() {
		if err := old.SetFollowed(ctx, r.ID, false); err != nil {
			return err
		}
		if err := n.DeleteRoom(ctx, old.ID.String(), force); err != nil && chat.CodeOf(err) != chat.CodeConflict {
			return err
		}
	}
	r, err = n.retire(ctx, r.ID.String(), force)
	if err != nil {
		return err
	}
	defer n.host.Notify(chat.Changes{All: true})
	return n.eraser.Erase(n.host.Ctx, r.ID) // finish even if the caller cancels
}

// findLeft returns a room that this device has left. A name means the successor of a room that has been continued.
func (n *Node) findLeft(ref string) (*replica.Room, error) {
	left := slices.DeleteFunc(slices.Clone(n.rooms.All()), func(r *replica.Room) bool {
		v := r.View()
		return !v.IsLeft() || v.IsContinued() && v.Meta.Name == ref
	})
	r, err := registry.FindAmong(left, ref)
	if chat.CodeOf(err) == chat.CodeNotFound {
		err = chat.Errorf(chat.CodeNotFound, "%q is not a room that this node has left.", ref).
			WithHint("Leave the room first. `tertulia space` lists the rooms that can be deleted.")
	}
	return r, err
}

// retire finds a room that was left, stops it and marks it as dropped on disk.
func (n *Node) retire(ctx context.Context, ref string, force bool) (*replica.Room, error) {
	n.rooms.Entering.Lock()
	defer n.rooms.Entering.Unlock()
	r, err := n.findLeft(ref)
	if err != nil {
		return nil, err
	}
	if v := r.View(); n.isStillNeeded(r) && !force {
		if err := r.PostponeDeletion(ctx, n.host.Now().Add(maxPostponement)); err != nil {
			return nil, err
		}
		return nil, whyPostponed(v).WithHint("To delete the room anyway: tertulia rooms delete %.12s --force", r.ID.String())
	}
	return r, n.endRoom(ctx, r)
}

// isStillNeeded reports whether deleting a room that was left could lose something that others have yet to receive.
func (n *Node) isStillNeeded(r *replica.Room) bool {
	v := r.View()
	// The members tell a removed device nothing, so it cannot learn that they have such a file.
	mayHaveLastCopy := v.Removed && !v.Private() && n.cache.Deliveries.HasFileOfLeaver(n.host.Ctx, r)
	return v.StillNeeded() || n.directs.NeedsGroup(v) || mayHaveLastCopy
}

// whyPostponed returns the error that explains why a room is not deleted yet.
func whyPostponed(v *roomview.View) *chat.Error {
	if v.Entries == 0 {
		return chat.Errorf(chat.CodeConflict,
			"Your request to join “%s” will be deleted once a member has learnt that you withdrew it.", v.Meta.Name)
	}
	if v.Removed && !v.StillNeeded() {
		return chat.Errorf(chat.CodeConflict,
			"“%s” will be deleted within 30 days. This computer may have the last copy of a file whose sender has left.", v.Meta.Name)
	}
	if !v.StillNeeded() {
		return chat.Errorf(chat.CodeConflict,
			"“%s” will be deleted once your request for a direct conversation with one of its members is known to have arrived.", v.Meta.Name)
	}
	return chat.Errorf(chat.CodeConflict,
		"The room “%s” will be deleted once the other members no longer need it, or after 90 days. "+
			"They may not know yet that you left, or lack your last messages, a file that this node carries for them, "+
			"or its vote on the message order.",
		v.Meta.Name)
}

// isDeletionDue reports whether a postponed deletion of r can be carried out.
func (n *Node) isDeletionDue(r *replica.Room) bool {
	deadline, isPostponed := r.DeleteBy()
	if !isPostponed || !r.View().IsLeft() {
		return false
	}
	return !n.isStillNeeded(r) || n.host.Now().After(deadline)
}

// startDueDeletions carries out the postponed deletions that are due, in the background.
func (n *Node) startDueDeletions() {
	for _, r := range n.rooms.All() {
		if !n.isDeletionDue(r) {
			continue
		}
		n.host.Go(func(ctx context.Context) {
			if err := n.deleteIfDue(ctx, r); err != nil && ctx.Err() == nil {
				r.Log.Warn("could not delete the room", "err", err)
			}
		})
	}
}

// deleteIfDue deletes r, unless the user has joined it again or another call has deleted it.
func (n *Node) deleteIfDue(ctx context.Context, r *replica.Room) (err error) {
	n.rooms.Entering.Lock()
	isDue := n.rooms.Room(r.ID) == r && n.isDeletionDue(r)
	if isDue {
		err = n.endRoom(ctx, r)
	}
	n.rooms.Entering.Unlock()
	if !isDue || err != nil {
		return err
	}
	defer n.host.Notify(chat.Changes{All: true})
	return n.eraser.Erase(ctx, r.ID)
}

// endRoom stops a room and marks it as dropped on disk. The caller must hold n.rooms.Entering.
func (n *Node) endRoom(ctx context.Context, r *replica.Room) error {
	ctx = context.WithoutCancel(ctx)
	if ended, _ := r.EndedMembership(ctx); ended != nil { // a room that has stopped is deleted all the same
		if err := n.host.Store.Put(ctx, host.SettingEndedMembership+r.ID.String(), ended); err != nil {
			return err
		}
	}
	if err := n.directs.RememberMembers(ctx, r.View()); err != nil {
		return err
	}
	if err := r.End(ctx); err != nil {
		return err
	}
	n.rooms.Unregister(r) // if the commit fails, the next start lists it again
	n.history.ForgetRoom(r)
	n.membersChanged()
	return n.host.Store.Commit(ctx, &storage.Write{
		Room: r.ID,
		Meta: &storage.Room{ID: r.ID, State: storage.StateDropped},
		Put: map[string][]byte{
			host.SettingDeleted + r.ID.String():  {1},
			host.SettingLeaving + r.ID.String():  nil,
			host.SettingDeleteBy + r.ID.String(): nil,
			host.SettingSaidLeft + r.ID.String(): nil,
		},
	})
}

// afterDeletion prepares w, a room's first write, if this node deleted the same room earlier. The device's
// old chain is lost and must not be restarted, so the room gets its own new instance id.
func (n *Node) afterDeletion(ctx context.Context, w *storage.Write) error {
	if !n.host.HasDeleted(ctx, w.Room) {
		return nil
	}
	var instance ordering.Instance
	rand.Read(instance[:])
	put := map[string][]byte{host.SettingKept + w.Room.String(): instance[:]}
	maps.Copy(put, w.Put)
	w.Put = put
	return n.host.Store.Drop(ctx, w.Room) // the earlier deletion may be incomplete
}
