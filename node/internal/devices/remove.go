package devices

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// RemoveDevice removes another device of the person, by its name or peer id, from the person's devices and rooms.
func (ds *Devices) RemoveDevice(ctx context.Context, device string) error {
	isNamed := func(d devicebook.Device) bool {
		return d.Key != ds.host.Device && (d.Name == device || p2p.PeerIDOf(d.Key) == device)
	}
	found := slices.DeleteFunc(ds.Book().Linked(), func(d devicebook.Device) bool { return !isNamed(d) })
	switch {
	case len(found) == 0 && slices.ContainsFunc(ds.knownOnlyFromGroups(), isNamed):
		return chat.Errorf(chat.CodeForbidden, "%s was linked by another of your devices, and has never connected to this one.", device).
			WithHint("Start the device that linked it, or ask an administrator to remove it.")
	case len(found) > 1:
		return chat.Errorf(chat.CodeAmbiguous, "%d of your devices are called %q.", len(found), device).
			WithHint("Specify the device by its peer id; see `tertulia devices --json`.")
	case len(found) == 0 && (device == ds.host.NodeID || device == ds.host.PeerID()):
		return chat.Errorf(chat.CodeInvalid, "You cannot remove the device that you are using.").
			WithHint("Use one of your other devices to remove this one.")
	case len(found) == 0:
		return chat.Errorf(chat.CodeNotFound, "You have no device called %q.", device).
			WithHint("`tertulia devices` lists your devices.")
	}
	if err := ds.Edit(ctx, func(b devicebook.Book, now time.Time) { b.Remove(found[0].Key, now) }); err != nil {
		return err
	}
	ds.tellUnlinked(found[0].Key)
	revokeErr := ds.endRequestsOf(ctx, found[0].Key)
	if _, given := ds.Book().Consent(found[0].Key, ds.host.Device); !given {
		return chat.Errorf(chat.CodeForbidden,
			"%s has been unlinked, but is still in your rooms, because it has never connected to this device.",
			naming.Shown(found[0].Name, "?")).
			WithHint("Start the device that linked it, or ask an administrator to remove it.")
	}
	if err := errors.Join(revokeErr, ds.expelRemoved(ctx)); err != nil {
		return err
	}
	return ds.checkJoinedEverywhere(found[0].Name)
}

// takeConsent looks in the facts that the unlinked device d has sent for d's consent to its removal, and stores that consent. This
// device cannot remove d from the rooms without it.
func (ds *Devices) takeConsent(ctx context.Context, d ordering.DeviceKey, facts []wire.Fact) error {
	theirs := devicebook.Book{}
	theirs.Merge(facts, ds.host.Now())
	consent, isGiven := theirs.Consent(d, ds.host.Device)
	if !isGiven {
		return nil
	}
	return ds.Edit(ctx, func(b devicebook.Book, now time.Time) { b.KeepConsent(d, ds.host.Device, consent, now) })
}

// checkJoinedEverywhere returns an error that names the groups from which this device cannot remove an unlinked one yet,
// because it awaits its own admission.
func (ds *Devices) checkJoinedEverywhere(unlinked string) error {
	var names []string
	for _, r := range ds.rooms.All() {
		v := r.View()
		awaitsAdmission := v.Room.State == chat.Joining && len(v.Meta.Target) == 0
		if awaitsAdmission && !v.Private() {
			names = append(names, v.Meta.Name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return chat.Errorf(chat.CodeConflict, "%s has been unlinked, but may still get the messages of %s, which this device has yet to join.",
		naming.Shown(unlinked, "?"), strings.Join(names, ", ")).
		WithHint("The removal follows once this device has joined. An administrator can remove the other device sooner.")
}

// tellUnlinked sends d the fact of its removal, if d is connected and in no room. Otherwise it learns of that from a room, or when it
// next connects.
func (ds *Devices) tellUnlinked(d ordering.DeviceKey) {
	hasIt := func(r *replica.Room) bool { return r.View().Member[d] }
	if ds.host.Connections.Silent(d) || slices.ContainsFunc(ds.rooms.All(), hasIt) {
		return
	}
	removal := devicebook.Book{}
	removal.Link(d, "?", ds.host.Now())
	removal.Remove(d, ds.host.Now())
	ds.host.Go(func(ctx context.Context) {
		if _, err := ds.host.Net.Devices(ctx, d, wire.DevicesRequest{Facts: removal.Facts()}); err != nil {
			ds.host.Log.Debug("could not tell a device that it is unlinked", "err", err)
		}
	})
}

// RefreshClosedRooms republishes the rooms that have removed this device, or have yet to admit it.
// The reason that they give depends on the book and on other rooms.
func (ds *Devices) RefreshClosedRooms(ctx context.Context) {
	for _, r := range ds.rooms.All() {
		if v := r.View(); !v.Removed && v.Room.State != chat.Joining {
			continue
		}
		if err := r.Refresh(ctx); err != nil && ctx.Err() == nil {
			r.Log.Warn("could not show that this device is unlinked", "err", err)
		}
	}
}
