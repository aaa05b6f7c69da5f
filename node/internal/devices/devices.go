// Package devices links the devices of one person and synchronizes their rooms and settings ("choices"). The
// shared state is the device book, a set of timestamped facts that devices exchange and merge. The package
// applies changes to the node only through the interface passed to New.
package devices

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/subtle"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/longlock"
	"tertulia/internal/async/wake"
	"tertulia/node/devicebook"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// All of a person's devices hold the person's key, and each is a separate member of the person's rooms. This
// file links and removes devices. sync.go synchronizes them directly, mailed.go through a mailbox, and carried.go
// through other members. rooms.go expels removed devices from rooms, and leaving.go leaves rooms that the person
// left on another device.

// Devices manages the linked devices of this node's user.
type Devices struct {
	*people.Linked
	Files fileDeliveries // must be set before Run is called

	host   *host.Host
	people *people.People
	rooms  *registry.Registry
	node   node

	wakeup wake.Signal // wakes Run once the device book is not empty

	expelling longlock.Mutex // held while removals are written, so that each is written once
	noting    longlock.Mutex // held while the facts that a linked device knows are updated
	drafting  longlock.Mutex // held while the drafts are edited

	draftEdits atomic.Uint64 // counts the changes to the drafts
	fetched    fetchReports

	Mu   longlock.Mutex // guards Code and edits of the book; held across the commit
	Code linkCode

	linking atomic.Pointer[invite.Device] // the code with which this device is asking to be linked, or nil

	searching longlock.Mutex // held during a search for issuers, so that there is one exchange with each
	issuers   issuers
}

// node applies locally the settings that the person changed on another device.
type node interface {
	SetUsername(ctx context.Context, name string) error
	JoinRoom(ctx context.Context, link string) (chat.Room, error)
	UseInvite(ctx context.Context, link string) (chat.Room, error)
	LeaveRoom(ctx context.Context, ref string) error
	SetRoomSettings(ctx context.Context, ref string, s chat.RoomSettings) error
	MarkVerified(ctx context.Context, key ordering.PersonKey, verified bool) error
	// Block applies a block that a linked device made at atMS. An empty name unblocks p.
	Block(ctx context.Context, p ordering.PersonKey, name string, atMS int64) error
	// MailboxFacts returns the person's mailboxes, encoded as values for the device book.
	MailboxFacts() map[ordering.DeviceKey]string
	// MailboxSecret reports whether this node uses device d as a mailbox. For the person's own mailboxes it
	// also returns the secret of the mailbox link.
	MailboxSecret(d ordering.DeviceKey) (secret string, used bool)
	FollowMailbox(ctx context.Context, d ordering.DeviceKey, fact string) error
	// MembersChanged is called when the set of linked devices changes.
	MembersChanged()
}

// New returns the device manager of a node. The caller must call Run.
func New(h *host.Host, p *people.People, rooms *registry.Registry, node node) *Devices {
	return &Devices{Linked: &p.Linked, host: h, people: p, rooms: rooms, node: node, wakeup: wake.New()}
}

// linkCode is the most recently issued code for linking a device.
type linkCode struct {
	secret  string
	Expires time.Time
	usedBy  ordering.DeviceKey // this device may reuse the code, in case the reply was lost

	text     string        // the code as the user gets it
	requests []linkRequest // of the new computers on the local network
	started  int           // counts the requests, including those that were replaced
}

// Removed reports whether the person has removed this device, and it has joined nothing since.
// The book is cleared only when a linked device confirms the removal. Until then, one room that shows it is enough.
func (ds *Devices) Removed() bool {
	if ds.host.Unlinked.IsVictim() {
		return false
	}
	if len(ds.Book()) > 0 {
		return slices.ContainsFunc(ds.rooms.All(), func(r *replica.Room) bool {
			return r.View().RemovedByConsent() && ds.Has(r.View().Remover)
		})
	}
	isUnlinked, unlinkedMS := false, int64(0)
	for _, r := range ds.rooms.All() {
		if v := r.View(); v.Room.Waiting.Unlinked {
			isUnlinked = true
			unlinkedMS = max(unlinkedMS, v.UnlinkedAtMS[ds.host.Device], v.ShownRemovalMS)
		}
	}
	// The removal reaches the other rooms only when their members are online.
	isNewer := func(v *roomview.View) bool {
		isOnlyDevice := len(v.DevicesWith(ds.host.Device)) <= 1
		isOwnGroup := v.Inside() && !v.Private()
		hasJoinedSince := v.AdmittedAtMS[ds.host.Device] >= unlinkedMS
		return isOwnGroup && isOnlyDevice && hasJoinedSince
	}
	return isUnlinked && ds.countRooms(isNewer) == 0
}

func (ds *Devices) countRooms(counts func(*roomview.View) bool) (rooms int) {
	for _, r := range ds.rooms.All() {
		if counts(r.View()) {
			rooms++
		}
	}
	return rooms
}

// Edit applies change to the device book and persists the result. If this device is no longer listed, the
// book is cleared.
func (ds *Devices) Edit(ctx context.Context, change func(b devicebook.Book, now time.Time)) error {
	ds.Mu.Lock()
	defer ds.Mu.Unlock()
	old := ds.Book()
	b, now := old.Clone(), ds.host.Now()
	change(b, now)
	if b.NameOf(ds.host.Device) == "" {
		clear(b)
	}
	for _, d := range b.Linked() {
		b.GiveConsent(ds.host.Key, d.Key, now)
	}
	if maps.Equal(b, old) {
		return nil
	}
	if err := ds.Save(ctx, b); err != nil {
		return err
	}
	ds.wakeup.Wake()
	if !slices.Equal(b.Linked(), old.Linked()) {
		ds.node.MembersChanged()
		ds.host.Go(ds.RefreshClosedRooms)
	}
	ds.host.Notify(chat.Changes{Node: true})
	return nil
}

// Devices lists the devices of this node's user, oldest first.
func (ds *Devices) Devices(context.Context) ([]chat.Device, error) {
	if ds.Removed() {
		return nil, replica.ErrUnlinked
	}
	linked := ds.Book().Linked()
	if len(linked) == 0 {
		linked = []devicebook.Device{{Key: ds.host.Device, Name: ds.host.NodeID}}
	}
	linked = append(linked, ds.knownOnlyFromGroups()...)
	list := make([]chat.Device, len(linked))
	for i, d := range linked {
		self := d.Key == ds.host.Device
		list[i] = chat.Device{
			Name:   naming.Shown(d.Name, "?"),
			PeerID: p2p.PeerIDOf(d.Key),
			Self:   self,
			Online: self || !ds.host.Connections.Silent(d.Key),
			Linked: d.Since,
			Groups: ds.groupsAt(d.Key),
		}
	}
	return list, nil
}

// groupsAt counts the person's groups and notes, and those that d has fetched. On this device, it also counts the direct conversations
// that are still loading. A device names its owner in a room once it has the history. A successor counts together with its earlier rooms.
func (ds *Devices) groupsAt(d ordering.DeviceKey) (groups chat.Progress) {
	for _, r := range ds.rooms.All() {
		v := r.View()
		isCurrent := isStaying(v) || v.Room.State == chat.Joining && !v.Leaving
		isLoadingHere := d == ds.host.Device && v.Room.Waiting.Reason == chat.WaitHistory
		isOwnNotes := v.Pair.Kind == chat.Notes && v.Authors.IsOwnDevice(ds.host.Device, v.Pair.Own)
		isCounted := !v.Private() || isLoadingHere || isOwnNotes
		if !isCurrent || !isCounted || v.IsContinued() || r.IsArchive() {
			continue
		}
		groups.Want++
		_, hasJoined := v.Authors.Owner(d)
		hasRoom := v.Room.State == chat.Joined && (d == ds.host.Device || hasJoined && v.Member[d])
		if hasRoom && !ds.lacksEarlierRoom(d, r.ID) {
			groups.Have++
		}
	}
	return groups
}

// LinkCode returns a code that links one new device to the person. It is valid for chat.LinkCodeLife.
func (ds *Devices) LinkCode(ctx context.Context, username string) (string, error) {
	if ds.Removed() {
		return "", replica.ErrUnlinked
	}
	if len(ds.Book().Linked()) >= chat.MaxDevices {
		return "", chat.Errorf(chat.CodeBusy, "You have reached the limit of %d devices.", chat.MaxDevices).
			WithHint("Remove one first.")
	}
	name, err := ds.people.Person(ctx, username)
	if err == nil && ds.people.Chosen() == "" {
		err = ds.chooseOwner(ctx, name, username != "")
	}
	if err != nil {
		return "", err
	}
	if name != ds.people.Chosen() {
		return "", chat.Errorf(chat.CodeForbidden, "This device belongs to %s, not to %s.", ds.people.Chosen(), name).
			WithHint("Only the owner of a device can link it to other devices.")
	}
	ds.host.Net.AwaitPorts(ctx)
	code := invite.Device{
		Node:     invite.Peer{Device: ds.host.Device, Addrs: host.InviteAddrs(ds.host.Net.Addrs())},
		Secret:   rand.Text(),
		Username: name,
		Expires:  ds.host.Now().Add(chat.LinkCodeLife),
	}
	code.Internet, _ = ds.host.InternetChoice()
	if code.Internet {
		code.DHTNodes = ds.host.Net.DHTNodes(invite.MaxDHTNodes)
	}
	ds.Mu.Lock()
	defer ds.Mu.Unlock()
	ds.Code = linkCode{secret: code.Secret, Expires: code.Expires, text: code.String()}
	ds.host.Notify(chat.Changes{Node: true}) // the result of Channels has changed
	return code.String(), nil
}

// chooseOwner makes name the person of a node that has none yet. The name must be that of a local user, unless the node
// has no users and the caller gave the name explicitly.
func (ds *Devices) chooseOwner(ctx context.Context, name string, explicit bool) error {
	names := ds.people.Names()
	isFirstUser := len(names) == 0 && explicit
	if !isFirstUser && !slices.Contains(names, name) {
		return chat.Errorf(chat.CodeInvalid, "The owner of this node is not known.").
			WithHint("Specify the owner with --username %s.", cmp.Or(strings.Join(names, " or "), "NAME"))
	}
	return ds.node.SetUsername(ctx, name)
}

// acceptLink handles a link request. Device d must present the current code and its consent to being removed
// later by this device.
func (ds *Devices) acceptLink(ctx context.Context, d ordering.DeviceKey, req wire.DevicesRequest) wire.DevicesReply {
	self, welcome := ds.host.Device, false
	own, _ := ds.people.Profile() // a profile always exists if a code was issued
	err := ds.Edit(ctx, func(b devicebook.Book, now time.Time) {
		c := &ds.Code
		if subtle.ConstantTimeCompare([]byte(req.Secret), []byte(c.secret)) != 1 || now.After(c.Expires) {
			return
		}
		told := devicebook.Book{}
		told.Merge(req.Facts, now)
		consent, given := told.Consent(d, self)
		unused := c.usedBy == ordering.DeviceKey{} || c.usedBy == d && !b.WasRemoved(d)
		welcome = unused && given && told.NameOf(d) != ""
		if !welcome {
			return
		}
		c.usedBy = d
		if len(b) == 0 {
			ds.recordGroups(b, now)
		}
		b.Link(self, ds.host.NodeID, now.Add(-time.Millisecond))
		b.Link(d, told.NameOf(d), now)
		b.KeepConsent(d, self, consent, now)
		ds.observe(b, now)
		ds.people.RecordNamesakes(b, now)
	})
	switch {
	case err != nil:
		return wire.DevicesReply{Refused: wire.RefusedBusy}
	case !welcome:
		return wire.DevicesReply{Refused: wire.RefusedLink}
	}
	return wire.DevicesReply{Person: [32]byte(own.Key.Seed()), Facts: ds.Book().Facts()}
}

// LinkDevice links this device to the person who issued code.
func (ds *Devices) LinkDevice(ctx context.Context, code invite.Device) error {
	ds.rooms.Entering.Lock()
	defer ds.rooms.Entering.Unlock()
	inUse := func(r *replica.Room) bool { return !r.IsArchive() && !r.View().Removed }
	switch {
	case code.Node.Device == ds.host.Device:
		return chat.Errorf(chat.CodeInvalid, "This link code was created on this device.").
			WithHint("Enter the code on the new device.")
	case len(ds.Book()) > 0 && ds.Removed():
		return replica.ErrUnlinked
	case len(ds.Book().Linked()) > 1:
		return chat.Errorf(chat.CodeConflict,
			"This device is already linked to other devices of %s.", ds.people.Chosen()).
			WithHint("First remove this device, using one of the other linked devices.")
	case slices.ContainsFunc(ds.rooms.Readable(ctx), inUse):
		return chat.Errorf(chat.CodeConflict, "A device can only be linked if it is not in any room.").
			WithHint("Leave all rooms on this device first, or start with a different --data directory.")
	}
	ds.setLinking(&code)
	defer ds.setLinking(nil)
	reply, err := ds.requestLink(ctx, code)
	if err != nil {
		return err
	}
	name := naming.Shown(code.Username, ds.host.NodeID)
	key := ed25519.NewKeyFromSeed(reply.Person[:])
	if err := ds.people.Adopt(ctx, name, key); err != nil {
		return err
	}
	return ds.Edit(ctx, func(b devicebook.Book, now time.Time) {
		clear(b)
		b.Merge(reply.Facts, now)
	})
}

// requestLink sends a link request to the device that issued code.
func (ds *Devices) requestLink(ctx context.Context, code invite.Device) (wire.DevicesReply, error) {
	own := devicebook.Book{}
	own.Link(ds.host.Device, ds.host.NodeID, ds.host.Now())
	own.GiveConsent(ds.host.Key, code.Node.Device, ds.host.Now())
	ds.host.Net.Remember(code.Node.Device, host.FullAddrs(code.Node))
	reply, err := ds.askIssuer(ctx, code, wire.DevicesRequest{Secret: code.Secret, Facts: own.Facts()})
	switch {
	case err != nil || reply.Refused == wire.RefusedBusy:
		ds.host.Log.Debug("could not link", "err", err)
		return reply, chat.Errorf(chat.CodeNotFound, "Your other device is not responding.").
			WithHint("Keep Tertulia running on the other device, and connect both devices to the same network.")
	case reply.Refused == wire.RefusedRemoved:
		return reply, replica.ErrUnlinked
	case reply.Refused != "":
		return reply, chat.Errorf(chat.CodeExpired, "This link code has already been used, or has expired.").
			WithHint("Create a new link code on your other device.")
	}
	return reply, nil
}
