package node

import (
	"context"
	"fmt"
	"path/filepath"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

// SetBlocked blocks a person of a room, or of any if room is "", or ends that.
func (n *Node) SetBlocked(ctx context.Context, room, person string, blocked bool) error {
	if keys := n.people.Blocks.Called(person); !blocked && len(keys) == 1 {
		return n.block(ctx, keys[0], "")
	}
	c, err := n.rooms.ContactCalled(ctx, room, person)
	if err != nil {
		return err
	}
	if _, own := n.people.KeyOf(c.Key); !blocked {
		c.Name = ""
	} else if own {
		return chat.Errorf(chat.CodeInvalid, "%s writes on this node.", c.Name).WithHint("Name somebody else.")
	}
	return n.block(ctx, c.Key, c.Name)
}

// block blocks a person, who is listed under a name. Without a name it ends that.
func (n *Node) block(ctx context.Context, p ordering.PersonKey, name string) error {
	if err := n.people.Blocks.Set(ctx, p, name); err != nil {
		return err
	}
	defer n.membersChanged()
	return n.rooms.ShowPeopleAnew(ctx)
}

// Examine returns the error with which Open would refuse the data in dir as damaged, as storage.Examine
// does, and looks at the device key, too. It changes nothing, and a node may run meanwhile.
func Examine(ctx context.Context, dir string, access datakey.Access) error {
	x, err := storage.Examine(ctx, dir, access, host.SettingInstance, host.SettingDevice)
	if err != nil || x.Settings[host.SettingInstance] == nil { // the first start is still to come
		return err
	}
	if _, _, err := host.ReadSeed(filepath.Join(dir, storage.DeviceKeyFile), x.Key, x.Settings[host.SettingDevice], false); err != nil {
		return fmt.Errorf("%w: %w", storage.ErrKey, storage.StartError(dir, err))
	}
	return nil
}

// SetUsername chooses the name that this profile's window writes under. The rooms are
// told: the person stays the same.
func (n *Node) SetUsername(ctx context.Context, name string) error {
	name, err := naming.Clean("Your name", name)
	if err != nil {
		return err
	}
	if err := n.people.Rename(ctx, name); err != nil {
		return err
	}
	for _, r := range n.rooms.All() {
		if r.Running() {
			if err := r.PresentSelf(ctx); err != nil {
				return err
			}
		}
	}
	n.host.Notify(chat.Changes{Node: true})
	return nil
}
