package weeks

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node"
	"tertulia/node/internal/host"
	"tertulia/p2p"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

// This file plays the stories of years. They have a model of their own, because the group's room changes when the group continues
// without a lost computer. Each step starts the computers that it needs.

const (
	club = "club" // the group's name
	// visit is how long computers stay on together. It allows for a search on the internet.
	visit = 2 * time.Minute

	promiseToGoOn    = "the remaining people can always go on"
	promiseToMeet    = "with the internet search, members who are on together meet"
	promiseOfPrivacy = "nobody else reads along"
)

// chronicle is the model of a story of years.
type chronicle struct {
	computers map[string]*device // the one that each person uses now
	strayed   []*device          // the computers that were lost or sold
	rooms     []string           // the ids of the group's rooms, oldest first
	texts     []clubText

	listed map[string]set[*device] // by person: the computers that they have seen as members
	gone   map[string]set[*device] // by person: the strayed computers that they have seen go
}

type clubText struct {
	text, room string
	from       *device
	secretFrom []*device // the strayed computers that its author had seen go
}

// found lets everybody join a new group.
func (w *world) found(s step) bool {
	if len(w.devices) > 0 {
		return false
	}
	w.years = &chronicle{computers: map[string]*device{}, listed: map[string]set[*device]{}, gone: map[string]set[*device]{}}
	founder := w.buyFor(people[0])
	room, err := founder.node.CreateRoom(w.ctx, club, chat.Order(s.args[0]))
	w.must(err)
	w.years.rooms = []string{room.ID}
	for _, person := range people[1:] {
		w.inviteToClub(founder, w.buyFor(person))
	}
	w.pass(visit)
	w.talk(w.devices...)
	w.switchOff(time.Hour)
	return true
}

// unpack starts a new computer for a person.
func (w *world) unpack(person string) *device {
	d := w.newDevice(fmt.Sprint(person, "-", len(w.devices)))
	d.person = person
	w.boot(d, 0)
	return d
}

// buyFor gives a person a new computer with a new identity.
func (w *world) buyFor(person string) *device {
	d := w.unpack(person)
	w.must(d.node.SetUsername(w.ctx, person))
	w.years.computers[person] = d
	return d
}

// computerOf starts the computer that a person uses. It returns nil if the group has not been founded.
func (w *world) computerOf(person string) *device {
	if w.years == nil {
		return nil
	}
	d := w.years.computers[person]
	if d.node == nil {
		w.boot(d, 0)
	}
	return d
}

// clubAt returns the newest of the group's rooms that a computer lists.
func (w *world) clubAt(d *device) (newest chat.Room) {
	rooms, err := d.node.Rooms(w.ctx)
	w.must(err)
	for _, r := range rooms {
		if slices.Index(w.years.rooms, r.ID) >= slices.Index(w.years.rooms, newest.ID) {
			newest = r
		}
	}
	return newest
}

func (w *world) isUpToDate(d *device) bool {
	room := w.clubAt(d)
	return room.State == chat.Joined && room.ID == w.years.rooms[len(w.years.rooms)-1]
}

func (w *world) inviteToClub(inviter, guest *device) {
	id := w.clubAt(inviter).ID
	link, err := inviter.node.Invite(w.ctx, chat.InviteOptions{Room: id})
	w.must(err)
	_, err = guest.node.JoinRoom(w.ctx, link)
	w.must(err)
	w.awaitInClub(guest, id)
}

func (w *world) awaitInClub(d *device, id string) {
	w.await(promiseToGoOn, func() error {
		if room := w.clubAt(d); room.ID != id || room.State != chat.Joined {
			return fmt.Errorf("%s is not in %.8s, but %s in %.8s: %+v", d.name, id, room.State, room.ID, room)
		}
		return nil
	})
}

// followOffers agrees to the offers that a computer shows, as far as the node allows that.
func (w *world) followOffers(d *device) {
	rooms, err := d.node.Rooms(w.ctx)
	w.must(err)
	for _, room := range rooms {
		for _, offer := range room.Offers {
			_, err := d.node.FollowRoom(w.ctx, room.ID, offer.Successor)
			w.trace("  %s follows to %.8s: %v", d.name, offer.Successor, err)
		}
	}
}

// noteMembers records which computers a person sees in the group, and which strayed ones are gone.
func (w *world) noteMembers(d *device, room string) {
	members, err := d.node.Members(w.ctx, room)
	w.must(err)
	y := w.years
	if y.listed[d.person] == nil {
		y.listed[d.person], y.gone[d.person] = set[*device]{}, set[*device]{}
	}
	for _, other := range w.devices {
		switch {
		case slices.ContainsFunc(members, func(m chat.Member) bool { return m.PeerID == other.peerID }):
			y.listed[d.person][other] = true
		case y.listed[d.person][other] && slices.Contains(y.strayed, other):
			y.gone[d.person][other] = true
		}
	}
}

// talk lets each computer that is in the group write a message.
func (w *world) talk(devices ...*device) {
	y := w.years
	for _, d := range devices {
		room := w.clubAt(d)
		if room.State != chat.Joined {
			continue
		}
		w.noteMembers(d, room.ID)
		text := fmt.Sprintf("text %d of %s.", len(y.texts), d.name)
		_, err := d.node.Send(w.ctx, chat.Draft{Room: room.ID, Text: text})
		if err != nil {
			w.fail(promiseToGoOn, fmt.Errorf("%s cannot write: %w", d.name, err))
		}
		isGone := func(other *device) bool { return y.gone[d.person][other] }
		y.texts = append(y.texts, clubText{text: text, room: room.ID, from: d, secretFrom: filter(y.strayed, isGone)})
	}
	w.pass(connectTime)
}

// spendTime keeps computers on together. Their users follow the offers that arrive meanwhile.
func (w *world) spendTime(devices ...*device) {
	for range len(w.years.rooms) {
		w.pass(visit / 2)
		for _, d := range devices {
			w.followOffers(d)
		}
	}
	w.pass(visit / 2)
}

func (w *world) meet(s step) bool {
	a, b := w.computerOf(s.actor), w.computerOf(s.args[0])
	if a == nil {
		return false
	}
	w.spendTime(a, b)
	if w.dht != nil {
		w.await(promiseToMeet, func() error { return w.checkMet(a, b) })
	}
	w.talk(a, b)
	return true
}

// checkMet checks that two computers in the same room list each other as online.
func (w *world) checkMet(a, b *device) error {
	room, other := w.clubAt(a), w.clubAt(b)
	if room.ID != other.ID || room.State != chat.Joined || other.State != chat.Joined {
		return nil
	}
	members, err := a.node.Members(w.ctx, room.ID)
	w.must(err)
	if !slices.ContainsFunc(members, func(m chat.Member) bool { return m.PeerID == b.peerID && m.State == chat.PeerConnected }) {
		return fmt.Errorf("%s does not list %s as online: %+v", a.name, b.name, members)
	}
	return nil
}

// replace links a new computer, and removes the old one, which is then sold. The old one may be off at its removal.
func (w *world) replace(s step) bool {
	old := w.computerOf(s.actor)
	if old == nil || w.clubAt(old).State != chat.Joined {
		return false
	}
	room := w.clubAt(old).ID
	code, err := old.node.LinkCode(w.ctx, "")
	w.must(err)
	d := w.unpack(s.actor)
	w.must(w.during(func() error { return d.node.LinkDevice(w.ctx, code) }))
	w.awaitInClub(d, room)
	w.pass(visit)
	w.noteMembers(d, room)
	if s.args[0] == "off" {
		w.quit(step{actor: old.name})
	}
	w.must(w.during(func() error { return d.node.RemoveDevice(w.ctx, old.peerID) }))
	w.years.computers[s.actor] = d
	w.years.strayed = append(w.years.strayed, old)
	w.pass(connectTime)
	w.talk(d)
	return true
}

// lose takes a person's computer away. A friend invites their new one, and continues the group without the lost one.
func (w *world) lose(s step) bool {
	friend := w.computerOf(s.args[0])
	if friend == nil || !w.isUpToDate(friend) {
		return false
	}
	lost, old := w.years.computers[s.actor], w.clubAt(friend).ID
	w.noteMembers(friend, old)
	members, err := friend.node.Members(w.ctx, old)
	w.must(err)
	var leftOut []string // the friend may know only a computer that the person had before
	for _, m := range members {
		if slices.ContainsFunc(w.devicesOf(s.actor), func(d *device) bool { return d.peerID == m.PeerID }) {
			leftOut = append(leftOut, m.PeerID)
		}
	}
	w.quit(step{actor: lost.name})
	w.years.strayed = append(w.years.strayed, lost)
	d := w.buyFor(s.actor)
	w.inviteToClub(friend, d)
	w.pass(connectTime)
	successor, err := friend.node.ContinueRoom(w.ctx, chat.ContinueOptions{Room: old, Without: leftOut})
	if err != nil {
		w.fail(promiseToGoOn, err)
	}
	w.years.rooms = append(w.years.rooms, successor.ID)
	w.spendTime(d)
	w.awaitInClub(d, successor.ID)
	w.talk(friend, d)
	return true
}

// findStrayed lets strangers use the strayed computers while a person is on. They follow every offer that they get.
func (w *world) findStrayed(s step) bool {
	d := w.computerOf(s.actor)
	if d == nil {
		return false
	}
	w.snoop(d)
	return true
}

func (w *world) snoop(members ...*device) {
	strayed := w.years.strayed
	for _, d := range strayed {
		if d.node == nil {
			w.boot(d, 0)
		}
	}
	w.spendTime(slices.Concat(strayed, members)...)
	w.talk(members...)
	w.pass(visit)
	for _, d := range strayed {
		shown := w.textsAt(d)
		for _, t := range w.years.texts {
			if _, isShown := shown[t.text]; isShown && slices.Contains(t.secretFrom, d) {
				w.fail(promiseOfPrivacy, fmt.Errorf("%s shows %q", d.name, t.text))
			}
		}
	}
}

// textsAt returns the messages in all rooms of a computer, by their texts.
func (w *world) textsAt(d *device) map[string]chat.Message {
	rooms, err := d.node.Rooms(w.ctx)
	w.must(err)
	texts := map[string]chat.Message{}
	for _, r := range rooms {
		page, err := d.node.Page(w.ctx, chat.PageQuery{Room: r.ID, Limit: chat.MaxPage})
		w.must(err)
		for _, m := range page.Messages {
			texts[m.Text] = m
		}
	}
	return texts
}

var errNotTheOwner = errors.New("the user is somebody else")

// copyDisk copies a person's disk to another computer. That is either their own next one, or somebody else's.
func (w *world) copyDisk(s step) bool {
	if w.years == nil {
		return false
	}
	d := w.years.computers[s.actor]
	w.quit(step{actor: d.name})
	dir := filepath.Join(w.t.TempDir(), "copy")
	w.must(os.CopyFS(dir, os.DirFS(d.dir)))
	w.markAsForeign(dir)
	if s.args[0] == "own" {
		d.dir = dir
		w.talk(w.computerOf(s.actor))
		return true
	}
	cfg := node.Config{Dir: dir, NoMDNS: true, NoDHT: true, ConfirmCopy: func(string) error { return errNotTheOwner }}
	if _, err := node.Open(cfg); !errors.Is(err, errNotTheOwner) {
		w.fail(promiseOfPrivacy, fmt.Errorf("opening a copy of %s gives: %w", d.name, err))
	}
	return true
}

// markAsForeign makes a data directory look as if another computer had written it.
func (w *world) markAsForeign(dir string) {
	store, err := storage.Open(dir, datakey.Access{})
	w.must(err)
	ctx, stop := context.WithCancel(w.ctx)
	done := make(chan error, 1)
	go func() { done <- store.Run(ctx) }()
	w.must(store.Put(ctx, host.SettingMachine, []byte(dir)))
	w.must(store.Put(ctx, "own-machines", nil)) // all computers of a story run on one machine, which the user may have confirmed
	stop()
	w.must(errors.Join(<-done, store.Close()))
}

// localSockets are the sockets of a computer on a named local network.
type localSockets struct {
	p2p.Sockets
	network string
}

func (s localSockets) LocalNetworks() []string { return []string{s.network} }

// carry makes the group visible at a person's home, and then takes their computer to a café.
func (w *world) carry(s step) bool {
	d := w.computerOf(s.actor)
	if d == nil || w.dht != nil || w.clubAt(d).State != chat.Joined {
		return false
	}
	for _, place := range []string{"home", "café", "home"} {
		w.quit(step{actor: d.name})
		isFirst := d.place == ""
		d.place = place
		w.boot(d, 0)
		if isFirst {
			w.must(d.node.SetRoomSettings(w.ctx, w.clubAt(d).ID, chat.RoomSettings{Nearby: true}))
		}
		w.pass(connectTime)
		if isVisible := w.clubAt(d).VisibleHere; isVisible != (place == "home") {
			w.fail(promiseOfPrivacy, fmt.Errorf("at the %s, %s reports the group as visible: %t", place, d.name, isVisible))
		}
	}
	w.must(d.node.SetRoomSettings(w.ctx, w.clubAt(d).ID, chat.RoomSettings{}))
	d.place = ""
	return true
}

// endYears brings everybody together, and checks that they have one conversation in which messages become final.
func (w *world) endYears() {
	w.trace("the reunion")
	var all []*device
	for _, person := range people {
		all = append(all, w.computerOf(person))
	}
	w.spendTime(all...)
	newest := w.years.rooms[len(w.years.rooms)-1]
	inviter := find(all, w.isUpToDate)
	if inviter == nil {
		w.fail(promiseToGoOn, errors.New("nobody is in the newest room"))
	}
	for _, d := range all {
		isIncluded := func(o chat.Offer) bool { return o.Included }
		room := w.clubAt(d)
		isLeftOut := len(room.Offers) > 0 && !slices.ContainsFunc(room.Offers, isIncluded) // the offer says to ask for an invite
		// All computers that it knew are gone, and the stories have no mDNS.
		knowsNobody := room.ID != newest && room.Online == 1 && w.dht == nil
		if isLeftOut || knowsNobody {
			w.inviteToClub(inviter, d)
			w.pass(visit) // the newcomer may remove its person's earlier computer, which ends the open invites
			w.followOffers(d)
		}
		w.awaitInClub(d, newest)
	}
	w.talk(all...)
	newest = w.restoreMajority(all)
	w.await(promiseToGoOn, func() error { return w.checkFinalEverywhere(all, newest) })
	w.snoop(all...)
	w.rest(step{args: []string{restPeriod.String()}})
}

// restoreMajority does what the screens advise if the voters are lost for good. The creator repairs the order, or else
// somebody continues the group. It returns the id of the newest room.
func (w *world) restoreMajority(all []*device) string {
	w.pass(visit)
	room := w.clubAt(all[0])
	if room.Waiting.Reason != chat.WaitReturn {
		return room.ID
	}
	for _, d := range all {
		err := w.during(func() error { return d.node.RecoverRoom(w.ctx, room.ID) })
		w.trace("  %s repairs the order: %v", d.name, err)
		if err == nil {
			return room.ID
		}
	}
	successor, err := all[0].node.ContinueRoom(w.ctx, chat.ContinueOptions{Room: room.ID})
	if err != nil {
		w.fail(promiseToGoOn, err)
	}
	w.years.rooms = append(w.years.rooms, successor.ID)
	w.spendTime(all...)
	w.talk(all...)
	return successor.ID
}

// checkFinalEverywhere checks that each of the computers has what any of them has written in a room, as a final message.
func (w *world) checkFinalEverywhere(all []*device, room string) error {
	for _, d := range all {
		shown := w.textsAt(d)
		for _, t := range w.years.texts {
			if t.room == room && slices.Contains(all, t.from) && shown[t.text].State != chat.Final {
				return fmt.Errorf("%s has %q as %q: %+v", d.name, t.text, shown[t.text].State, w.clubAt(d).Waiting)
			}
		}
	}
	return nil
}
