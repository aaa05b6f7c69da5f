package node

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/subtle"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// One person on several devices. All have the person's key, and each is a member of its own in the
// person's rooms. This file links and removes them, devicesync.go keeps them alike, and devicerooms.go
// has what rooms see of them.

// devices are those of this node's person.
type devices struct {
	n      *Node
	kept   atomic.Pointer[devicebook.Book] // as on the disk
	linked chan struct{}                   // one place: the book is not empty any more

	expelling sync.Mutex // held while removals are written, so that each is written once

	mu   sync.Mutex // held while the book changes, across its commit; guards code
	code linkCode
}

// linkCode is the code that was made last.
type linkCode struct {
	secret  string
	expires time.Time
	usedBy  ordering.DeviceKey // it may ask again, since an answer can get lost
}

func (ds *devices) load(ctx context.Context) error {
	var b devicebook.Book
	text, err := ds.n.store.Get(ctx, settingDevices)
	if err == nil && text != nil {
		err = json.Unmarshal(text, &b)
	}
	ds.kept.Store(&b)
	return err
}

func (ds *devices) book() devicebook.Book { return *ds.kept.Load() }

// has reports whether d is another device of the person.
func (ds *devices) has(d ordering.DeviceKey) bool {
	return d != ds.n.id.origin.Device && ds.book().NameOf(d) != ""
}

var errUnlinked = chat.Errorf(chat.CodeForbidden, "You removed this device on another one of yours.").
	WithHint("To use this computer again, link it with an empty data directory.")

// removed reports whether the person has removed this device, and it has joined nothing since.
func (ds *devices) removed() bool {
	return len(ds.book()) == 0 && ds.unlinkedFrom() > 0 && !slices.ContainsFunc(ds.n.all(), func(r *room) bool { return r.view.Load().inside() })
}

// unlinkedFrom counts the rooms from which the person has removed this device.
func (ds *devices) unlinkedFrom() (rooms int) {
	for _, r := range ds.n.all() {
		if r.view.Load().room.Waiting.Unlinked {
			rooms++
		}
	}
	return rooms
}

// edit changes the book, and keeps it. A device that was removed forgets it.
func (ds *devices) edit(ctx context.Context, change func(b devicebook.Book, now time.Time)) error {
	ds.mu.Lock()
	defer ds.mu.Unlock()
	n, old := ds.n, ds.book()
	b, now := old.Clone(), time.Now()
	if change(b, now); b.NameOf(n.id.origin.Device) == "" {
		clear(b)
	}
	for _, d := range b.Linked() {
		b.GiveConsent(n.id.key, d.Key, now)
	}
	if maps.Equal(b, old) {
		return nil
	}
	text, err := json.Marshal(b)
	if err == nil {
		err = n.store.Put(ctx, settingDevices, text)
	}
	if err != nil {
		return err
	}
	ds.kept.Store(&b)
	select {
	case ds.linked <- struct{}{}:
	default:
	}
	if !slices.Equal(b.Linked(), old.Linked()) {
		n.membersChanged()
	}
	n.notify(chat.Changes{Node: true})
	return nil
}

// Devices lists the devices of this node's person, the first one first.
func (n *Node) Devices(context.Context) ([]chat.Device, error) {
	if n.devices.removed() {
		return nil, errUnlinked
	}
	linked := n.devices.book().Linked()
	if len(linked) == 0 {
		linked = []devicebook.Device{{Key: n.id.origin.Device, Name: n.id.nodeID}}
	}
	list := make([]chat.Device, len(linked))
	for i, d := range linked {
		self := d.Key == n.id.origin.Device
		list[i] = chat.Device{Name: shownName(d.Name, "?"), PeerID: p2p.PeerIDOf(d.Key), Self: self, Online: self || !n.silent(d.Key), Linked: d.Since}
	}
	return list, nil
}

// LinkCode returns a code by which one new device becomes the person's, for chat.LinkCodeLife. It ends the code
// before. Where no name was chosen for the node, that is username from now on, or the only one that writes here.
func (n *Node) LinkCode(ctx context.Context, username string) (string, error) {
	if n.devices.removed() {
		return "", errUnlinked
	}
	if len(n.devices.book().Linked()) >= chat.MaxDevices {
		return "", chat.Errorf(chat.CodeBusy, "You have %d devices already.", chat.MaxDevices).WithHint("Remove one first.")
	}
	name, err := n.person(ctx, username)
	if names := n.names(); err == nil && n.chosen() == "" && !slices.Contains(names, name) && (len(names) > 0 || username == "") {
		return "", chat.Errorf(chat.CodeInvalid, "This node does not know whose device it is.").
			WithHint("Say so with --username %s.", cmp.Or(strings.Join(names, " or "), "NAME"))
	}
	if err == nil && n.chosen() == "" {
		err = n.SetUsername(ctx, name)
	}
	if err != nil {
		return "", err
	}
	if name != n.chosen() {
		return "", chat.Errorf(chat.CodeForbidden, "This is a device of %s, not of %s.", n.chosen(), name).WithHint("Only its own person can link it with others.")
	}
	code := invite.Device{
		Node:   invite.Peer{Device: n.id.origin.Device, Addrs: worthTelling(n.net.Addrs())},
		Secret: rand.Text(), Username: name, Expires: time.Now().Add(chat.LinkCodeLife),
	}
	n.devices.mu.Lock()
	defer n.devices.mu.Unlock()
	n.devices.code = linkCode{secret: code.Secret, expires: code.Expires}
	return code.String(), nil
}

// welcome links a device that has the code, and that lets this one remove it again.
func (ds *devices) welcome(ctx context.Context, d ordering.DeviceKey, req wire.DevicesRequest) wire.DevicesReply {
	self, welcome := ds.n.id.origin.Device, false
	own, _ := ds.n.profile() // there is one where there is a code
	err := ds.edit(ctx, func(b devicebook.Book, now time.Time) {
		c := &ds.code
		if subtle.ConstantTimeCompare([]byte(req.Secret), []byte(c.secret)) != 1 || now.After(c.expires) {
			return
		}
		told := devicebook.Book{}
		told.Merge(req.Facts, now)
		consent, given := told.Consent(d, self)
		unused := c.usedBy == ordering.DeviceKey{} || c.usedBy == d && !b.WasRemoved(d)
		if welcome = unused && given && told.NameOf(d) != ""; !welcome {
			return
		}
		c.usedBy = d
		b.Link(self, ds.n.id.nodeID, now.Add(-time.Millisecond))
		b.Link(d, told.NameOf(d), now)
		b.KeepConsent(d, self, consent, now)
		ds.observe(b, now)
	})
	switch {
	case err != nil:
		return wire.DevicesReply{Refused: wire.RefusedBusy}
	case !welcome:
		return wire.DevicesReply{Refused: wire.RefusedLink}
	}
	return wire.DevicesReply{Person: [32]byte(own.key.Seed()), Facts: ds.book().Facts()}
}

// LinkDevice makes this device one of the person who made a link code. The person's rooms come afterwards.
// A device that is in a room is refused: a stranger's code would give the stranger that room.
func (n *Node) LinkDevice(ctx context.Context, text string) error {
	code, err := invite.ParseDevice(text)
	if err != nil {
		return err
	}
	n.entering.Lock()
	defer n.entering.Unlock()
	inUse := func(r *room) bool { return !r.isArchive() && !r.view.Load().removed }
	switch {
	case n.cfg.Relay:
		return errRelay
	case code.Node.Device == n.id.origin.Device:
		return chat.Errorf(chat.CodeInvalid, "This device has made the code itself.").WithHint("Enter it on the new device.")
	case len(n.devices.book().Linked()) > 1:
		return chat.Errorf(chat.CodeConflict, "This is a linked device of %s already.", n.chosen()).WithHint("Remove it on one of the others first.")
	case slices.ContainsFunc(n.readable(ctx), inUse):
		return chat.Errorf(chat.CodeConflict, "Only a device that is in no room can be linked.").WithHint("Leave its rooms first, or start with another --data directory.")
	}
	reply, err := n.devices.present(ctx, code)
	if err != nil {
		return err
	}
	if err := n.adopt(ctx, shownName(code.Username, n.id.nodeID), ed25519.NewKeyFromSeed(reply.Person[:])); err != nil {
		return err
	}
	return n.devices.edit(ctx, func(b devicebook.Book, now time.Time) {
		clear(b)
		b.Merge(reply.Facts, now)
	})
}

// present shows a code to the device that made it.
func (ds *devices) present(ctx context.Context, code invite.Device) (wire.DevicesReply, error) {
	n, own := ds.n, devicebook.Book{}
	own.Link(n.id.origin.Device, n.id.nodeID, time.Now())
	own.GiveConsent(n.id.key, code.Node.Device, time.Now())
	n.net.Remember(code.Node.Device, fullAddrs(code.Node))
	ctx, cancel := context.WithTimeout(ctx, joinTimeout)
	defer cancel()
	reply, err := n.net.Devices(ctx, code.Node.Device, wire.DevicesRequest{Secret: code.Secret, Facts: own.Facts()})
	switch {
	case err != nil || reply.Refused == wire.RefusedBusy:
		n.log.Debug("could not link", "err", err)
		return reply, chat.Errorf(chat.CodeNotFound, "Your other device does not answer.").WithHint("Leave Tertulia running there, and put both on the same network.")
	case reply.Refused == wire.RefusedRemoved:
		return reply, errUnlinked
	case reply.Refused != "":
		return reply, chat.Errorf(chat.CodeExpired, "This link code was used already, or is too old.").WithHint("Make a new one on your other device.")
	}
	return reply, nil
}

// RemoveDevice removes another device of the person, by its name or peer id, from the person's devices and rooms.
func (n *Node) RemoveDevice(ctx context.Context, device string) error {
	found := slices.DeleteFunc(n.devices.book().Linked(), func(d devicebook.Device) bool {
		return d.Key == n.id.origin.Device || d.Name != device && p2p.PeerIDOf(d.Key) != device
	})
	switch {
	case len(found) > 1:
		return chat.Errorf(chat.CodeAmbiguous, "%d of your devices are called %q.", len(found), device).WithHint("Name one by its peer id: `tertulia devices --json`.")
	case len(found) == 0 && (device == n.id.nodeID || device == n.PeerID()):
		return chat.Errorf(chat.CodeInvalid, "A device does not remove itself.").WithHint("Remove it on one of your other devices.")
	case len(found) == 0:
		return chat.Errorf(chat.CodeNotFound, "You have no device %q.", device).WithHint("`tertulia devices` lists them.")
	}
	if err := n.devices.edit(ctx, func(b devicebook.Book, now time.Time) { b.Remove(found[0].Key, now) }); err != nil {
		return err
	}
	if _, given := n.devices.book().Consent(found[0].Key, n.id.origin.Device); !given {
		return chat.Errorf(chat.CodeForbidden, "%s is unlinked, but still in your rooms: it has never met this device.", shownName(found[0].Name, "?")).
			WithHint("Start the device that linked it, or have an administrator remove it.")
	}
	return n.devices.expelRemoved(ctx)
}
