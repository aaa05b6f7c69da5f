package node

import (
	"context"
	"encoding/hex"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// How the devices of a person stay alike. Each notes in its book what the person chooses there, tells the
// others, and does what the person chose elsewhere.

// The choices: a key of the book is one of these, a slash, and the id that it is about.
const (
	choiceName     = "name"     // of the person
	choiceRoom     = "room"     // chosen while the person is in it
	choiceNotify   = "notify"   // a room's chat.Notify
	choiceVerified = "verified" // chosen while a person is verified
	choiceBlocked  = "blocked"  // the name of a person who is blocked

	chosen = "yes" // else ""
)

const (
	syncPause  = 250 * time.Millisecond // between two looks at what has changed
	syncAgain  = time.Second            // before a device is asked again; doubles
	syncRarely = 5 * time.Minute
)

func choiceOf(kind string, id [32]byte) string { return kind + "/" + hex.EncodeToString(id[:]) }

// run keeps this device like the others until ctx ends. It costs nothing before one is linked.
func (ds *devices) run(ctx context.Context) {
	for len(ds.book()) == 0 {
		select {
		case <-ds.linked:
		case <-ctx.Done():
			return
		}
	}
	changes, talks := ds.n.Changes(ctx), make(map[ordering.DeviceKey]talk)
	for ctx.Err() == nil {
		if err := errors.Join(ds.edit(ctx, ds.observe), ds.follow(ctx), ds.expelRemoved(ctx)); err != nil && ctx.Err() == nil {
			ds.n.log.Warn("could not follow the person's other devices", "err", err)
		}
		ds.recoverStranded()
		again := ds.talkAll(ctx, talks)
		select {
		case <-time.After(syncPause):
		case <-ctx.Done():
		}
		select {
		case <-changes: // closed when ctx ends
		case <-again:
		}
	}
}

// observe notes how the person's choices stand here. That the person leaves a room, left notes: a device may
// be out of one for other reasons.
func (ds *devices) observe(b devicebook.Book, now time.Time) {
	b.Observe(choiceName, ds.n.chosen(), now)
	for _, r := range ds.n.all() {
		if v := r.view.Load(); v.inside() {
			b.Observe(choiceOf(choiceRoom, r.id), chosen, now)
			b.Observe(choiceOf(choiceNotify, r.id), string(v.room.Settings.Notify), now)
		}
	}
	verified := make(map[ordering.PersonKey]string)
	for _, p := range ds.n.allVerified() {
		verified[p] = chosen
	}
	observePeople(b, choiceVerified, verified, now)
	observePeople(b, choiceBlocked, ds.n.blocks.all(), now)
}

// observePeople notes that a choice holds for some people, and for no others.
func observePeople(b devicebook.Book, kind string, people map[ordering.PersonKey]string, now time.Time) {
	values := make(map[string]string)
	for key := range b {
		if strings.HasPrefix(key, kind+"/") {
			values[key] = ""
		}
	}
	for p, value := range people {
		values[choiceOf(kind, p)] = value
	}
	for key, value := range values {
		b.Observe(key, value, now)
	}
}

// left has the other devices leave a room, too.
func (ds *devices) left(ctx context.Context, room ordering.RoomID) error {
	return ds.edit(ctx, func(b devicebook.Book, now time.Time) { b.Observe(choiceOf(choiceRoom, room), "", now) })
}

// leftElsewhere reports whether the person has left a room on another device.
func (ds *devices) leftElsewhere(room ordering.RoomID) bool {
	e := ds.book()[choiceOf(choiceRoom, room)]
	return e.Pending && e.Value == ""
}

// follow does what the person has chosen on other devices.
func (ds *devices) follow(ctx context.Context) (errs error) {
	for key, e := range ds.book() {
		if !e.Pending {
			continue
		}
		done, err := ds.apply(ctx, key, e.Value)
		if done && (err == nil || chat.CodeOf(err) == chat.CodeInvalid) { // else it is tried again
			err = ds.settle(ctx, key, e)
		}
		errs = errors.Join(errs, err)
	}
	return errs
}

func (ds *devices) settle(ctx context.Context, key string, e devicebook.Entry) error {
	return ds.edit(ctx, func(b devicebook.Book, _ time.Time) { b.Settle(key, e) })
}

// apply puts a choice in force. It reports false if that has to wait, as for a room or a later version.
func (ds *devices) apply(ctx context.Context, key, value string) (done bool, err error) {
	kind, about, _ := strings.Cut(key, "/")
	id, _ := devicebook.ID(about)
	n, r := ds.n, ds.n.room(id)
	inside := r != nil && r.view.Load().inside()
	switch {
	case kind == choiceName:
		return true, n.SetUsername(ctx, value)
	case kind == choiceVerified:
		return true, n.markVerified(ctx, id, value == chosen)
	case kind == choiceBlocked:
		return true, n.block(ctx, id, shownName(value, ""))
	case kind == choiceNotify && inside:
		s := r.view.Load().room.Settings
		s.Notify = chat.Notify(value)
		return true, n.SetRoomSettings(ctx, about, s)
	case kind == choiceRoom && value == chosen:
		return inside, nil // talk asks for an invite
	case kind == choiceRoom && r != nil && r.view.Load().meta.State != stateLeft:
		return true, n.LeaveRoom(ctx, about)
	}
	return kind == choiceRoom, nil
}

// wantedRooms returns the person's rooms to which this device has no invite yet.
func wantedRooms(b devicebook.Book) (rooms []ordering.RoomID) {
	for key, e := range b {
		if about, is := strings.CutPrefix(key, choiceRoom+"/"); is && e.Pending && e.Value == chosen && len(rooms) < wire.MaxWanted {
			id, _ := devicebook.ID(about)
			rooms = append(rooms, id)
		}
	}
	return rooms
}

// talk is the last exchange with another device.
type talk struct {
	session uint64
	told    devicebook.Book
	out     int           // rooms that had removed this device: the other one confirms that
	pause   time.Duration // until again; 0: nothing is open
	again   time.Time
}

// talkAll talks with the connected devices for which there is news. It returns when to do so again, nil
// if nothing is open.
func (ds *devices) talkAll(ctx context.Context, talks map[ordering.DeviceKey]talk) <-chan time.Time {
	var waits []time.Duration
	for d, p := range ds.n.where(func(p peer) bool { return !p.vital.Suspected }) {
		if !ds.has(d) {
			continue
		}
		t, b, out := talks[d], ds.book(), ds.unlinkedFrom()
		news := t.session != p.session || !maps.Equal(t.told, b) || t.out != out
		if news {
			t = talk{session: p.session, told: b, out: out}
		}
		if news || t.pause > 0 && !time.Now().Before(t.again) {
			t.pause = min(max(2*t.pause, syncAgain), syncRarely)
			if err := ds.talk(ctx, d, b); err != nil {
				ds.n.log.Debug("could not talk with a linked device", "err", err)
			} else if len(wantedRooms(b)) == 0 {
				t.pause = 0
			}
			t.again = time.Now().Add(t.pause)
		}
		if talks[d] = t; t.pause > 0 {
			waits = append(waits, time.Until(t.again))
		}
	}
	if len(waits) == 0 {
		return nil
	}
	return time.After(slices.Min(waits))
}

// talk exchanges books with a device, and joins the rooms to which it invites.
func (ds *devices) talk(ctx context.Context, d ordering.DeviceKey, told devicebook.Book) error {
	reply, err := ds.n.net.Devices(ctx, d, wire.DevicesRequest{Facts: told.Facts(), Wanted: wantedRooms(told)})
	switch {
	case err != nil || !ds.has(d):
		return err
	case reply.Refused == wire.RefusedRemoved:
		return ds.edit(ctx, func(b devicebook.Book, _ time.Time) { clear(b) })
	case reply.Refused != "":
		return errors.New("node: the device refuses: " + reply.Refused)
	}
	errs := ds.merge(ctx, d, reply.Facts)
	for _, link := range reply.Invites {
		l, err := invite.Parse(link, time.Time{})
		if err == nil {
			_, err = ds.n.JoinRoom(ctx, link)
		}
		if key := choiceOf(choiceRoom, l.Room); err == nil {
			err = ds.settle(ctx, key, told[key])
		}
		errs = errors.Join(errs, err)
	}
	return errs
}

// merge takes what a device tells, unless it was removed meanwhile.
func (ds *devices) merge(ctx context.Context, from ordering.DeviceKey, facts []wire.Fact) error {
	return ds.edit(ctx, func(b devicebook.Book, now time.Time) {
		if b.NameOf(from) != "" {
			b.Merge(facts, now)
		}
	})
}

// ServeDevices answers another device of the person, or one that wants to be.
func (n handler) ServeDevices(ctx context.Context, d ordering.DeviceKey, req wire.DevicesRequest) (reply wire.DevicesReply) {
	ds := n.devices
	switch {
	case ds.book().WasRemoved(d):
		return wire.DevicesReply{Refused: wire.RefusedRemoved}
	case req.Secret != "":
		return ds.welcome(ctx, d, req)
	case !ds.has(d):
		return wire.DevicesReply{Refused: wire.RefusedLink}
	case ds.merge(ctx, d, req.Facts) != nil:
		return wire.DevicesReply{Refused: wire.RefusedBusy}
	}
	b := ds.book()
	_, removable := b.Consent(d, n.id.origin.Device)
	for _, id := range req.Wanted {
		r := n.room(id)
		if r == nil || !r.view.Load().inside() || !removable || len(reply.Invites) == wire.MaxInvites {
			continue
		}
		if link, err := r.bringIn(ctx, d, shownName(b.NameOf(d), "?")); err != nil {
			r.log.Warn("could not bring in a linked device", "err", err)
		} else {
			reply.Invites = append(reply.Invites, link.String())
		}
	}
	reply.Facts = b.Facts()
	return reply
}
