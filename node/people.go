package node

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

// SetBlocked blocks or unblocks a person, who is looked up in room, or in all rooms if room is "".
func (n *Node) SetBlocked(ctx context.Context, room, person string, blocked bool) error {
	if keys := n.people.Blocks.Lookup(person); !blocked && len(keys) == 1 {
		return n.chooseBlock(ctx, keys[0], "")
	}
	c, err := n.rooms.ContactCalled(ctx, room, person)
	if former, isFound := n.rooms.FormerMemberCalled(ctx, person); isFound && chat.CodeOf(err) == chat.CodeNotFound {
		c, err = former, nil // their messages are still shown, and they can still request a direct conversation
	}
	if err != nil {
		return err
	}
	if !blocked {
		return n.chooseBlock(ctx, c.Key, "")
	}
	if _, own := n.people.KeyOf(c.Key); own {
		return chat.Errorf(chat.CodeInvalid, "%s is a user of this node.", c.Name).WithHint(
			"Specify a different person.")
	}
	return n.chooseBlock(ctx, c.Key, c.Name)
}

// chooseBlock is like block, for a choice that the user has made on this device. The list of blocks changes before the
// device book does. The book follows that list, so it would otherwise undo the choice and record it at a later time.
func (n *Node) chooseBlock(ctx context.Context, p ordering.PersonKey, name string) error {
	if err := n.block(ctx, p, name, 0); err != nil {
		return err
	}
	return n.devices.Blocked(ctx, p, name)
}

// block blocks p and lists them under name. An empty name unblocks p. elsewhereAtMS is when a linked device made the
// block, or 0.
func (n *Node) block(ctx context.Context, p ordering.PersonKey, name string, elsewhereAtMS int64) error {
	wasBlocked := n.people.Blocks.Has(p)
	if err := n.people.Blocks.Set(ctx, p, name, elsewhereAtMS); err != nil {
		return err
	}
	defer n.membersChanged()
	var errs []error
	for _, r := range n.rooms.All() {
		if name != "" {
			errs = append(errs, r.SkipSender(ctx, p))
		} else if _, writes := r.View().Authors.NameOf(n.host.Device, p); writes {
			n.cache.FetchWaiting(r)
			if wasBlocked && r.View().Inside() {
				errs = append(errs, r.UnskipSender(ctx, p))
			}
		}
	}
	errs = append(errs, n.rooms.RefreshPeople(ctx))
	return errors.Join(errs...)
}

// Examine checks dir for damage that would make Open fail. It runs storage.Examine and also checks the device
// key. It is read-only and safe to use while a node is running.
func Examine(ctx context.Context, dir string, access datakey.Access) error {
	x, err := storage.Examine(ctx, dir, access, host.SettingInstance, host.SettingDevice)
	if err != nil || x.Settings[host.SettingInstance] == nil { // no node has started here yet
		return err
	}
	keyFile := filepath.Join(dir, storage.DeviceKeyFile)
	if _, _, err := host.ReadSeed(keyFile, x.Key, x.Settings[host.SettingDevice], false); err != nil {
		return fmt.Errorf("%w: %w", storage.ErrKey, storage.StartError(dir, err))
	}
	return nil
}

// SetUsername sets the name of the node's own person and announces it in all rooms. The person keeps the same
// identity.
func (n *Node) SetUsername(ctx context.Context, name string) error {
	name, err := naming.Clean("Your name", name)
	if err != nil {
		return err
	}
	if err := n.people.ChooseName(ctx, name, n.host.Now()); err != nil {
		return err
	}
	for _, r := range n.rooms.All() {
		if r.Running() {
			if err := r.AnnounceSelf(ctx); err != nil {
				return err
			}
		}
	}
	n.host.Notify(chat.Changes{Node: true})
	return nil
}
