package weeks

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
)

// This file has the actions that change rooms and their members.

// screenOf returns what the actor of a step sees of a room, or nil.
func (w *world) screenOf(s step, room string) *screen {
	d := w.running(strings.TrimSuffix(s.actor, phoneSuffix))
	if d == nil {
		return nil
	}
	return d.screens[w.room(room)]
}

// contact returns a group in which the actor can click on a person, or nil.
func (w *world) contact(s step, person string) *screen {
	return find(w.screens(), func(in *screen) bool {
		return in.device.name == s.actor && !in.Private() && in.isActive() && in.personID(person) != ""
	})
}

func (w *world) newRoom(name, id string, creator *device) *room {
	r := &room{
		name:     name,
		id:       id,
		creator:  creator.person,
		members:  set[string]{creator.person: true},
		removed:  set[string]{},
		strays:   set[*device]{},
		hasLeft:  set[string]{},
		leftOn:   set[*device]{},
		joinedAt: map[*device]time.Time{},
		lastRead: map[string]time.Time{},
		final:    map[uint64]string{},
		finalAt:  map[position]time.Time{},

		requests:          map[*device]*joinRequest{},
		membershipChanges: map[string]int{},
		metByLeaver:       map[*device]set[*device]{},
		knownToLeaver:     map[*device]set[*device]{},

		admitters: map[*device]*device{},

		removals:     map[string]int{},
		pastRemovals: set[string]{},

		phoneJoinedAt: map[*device]time.Time{},
		forgottenBy:   set[*device]{},
	}
	w.rooms = append(w.rooms, r)
	return r
}

func (w *world) create(s step) bool {
	d := w.running(s.actor)
	if d == nil || w.room(s.args[0]) != nil {
		return false
	}
	created, err := d.node.CreateRoom(w.ctx, s.args[0], chat.Order(s.args[1]))
	w.must(err)
	w.newRoom(s.args[0], created.ID, d)
	w.renewBackup(d)
	return true
}

func (w *world) invite(s step) bool {
	host, guest := w.screenOf(s, s.args[0]), w.running(s.args[1])
	if !host.isMember() || !host.device.reaches(guest) || !host.mayInvite(guest) {
		return false
	}
	r := host.model
	newLink := func() string {
		link, err := host.device.node.Invite(w.ctx, chat.InviteOptions{Room: r.id, Expires: chat.NeverExpires})
		w.must(err)
		return link
	}
	link := newLink()
	r.members[guest.person] = true
	r.membershipChanges[guest.person]++
	for _, removal := range host.removalsOf(guest.person) {
		r.pastRemovals[removal.ID] = true
	}
	for _, d := range w.devicesOf(guest.person) {
		delete(r.leftOn, d)
		r.recordNewcomer(d, host.device)
		for _, m := range r.messages {
			m.at(d).isBarred = false
		}
	}
	_, err := guest.node.JoinRoom(w.ctx, link)
	w.must(err)
	w.observe()
	w.await("an invited person gets in", func() error {
		if guest.screens[r].isActive() {
			return nil
		}
		if !guest.restoredAt.IsZero() && host.device.screens[r].showsRequestOf(guest) { // the host knows that no original is lost
			w.must(host.device.node.AcceptNewcomer(w.ctx, r.id, guest.peerID))
		}
		if w.warningOf(host.device, chat.WarnInviteEnded) != nil { // the host does what the warning says
			_, err := guest.node.JoinRoom(w.ctx, newLink())
			w.must(err)
		}
		return fmt.Errorf("%s has not joined %s", guest.name, r.name)
	})
	w.renewBackup(host.device)
	w.renewBackup(guest)
	return true
}

// shareLink makes an invite that is used later.
func (w *world) shareLink(s step) bool {
	host := w.screenOf(s, s.args[0])
	if !host.isMember() {
		return false
	}
	link, err := host.device.node.Invite(w.ctx, chat.InviteOptions{Room: host.ID, Expires: chat.NeverExpires})
	w.must(err)
	host.model.sharedLink = link
	return true
}

// joinByLink uses the shared invite for a first join, while some member is on. That member need not be the invite's author.
func (w *world) joinByLink(s step) bool {
	r, guest := w.room(s.args[0]), w.running(s.actor)
	host := find(w.screens(), func(in *screen) bool { return in.model == r && in.isMember() })
	if host == nil || guest == nil || r.sharedLink == "" || !host.mayInvite(guest) {
		return false
	}
	r.members[guest.person] = true
	r.membershipChanges[guest.person]++
	r.recordNewcomer(guest, host.device)
	_, err := guest.node.JoinRoom(w.ctx, r.sharedLink)
	w.must(err)
	w.await("an invited person gets in", func() error {
		if !guest.screens[r].isActive() {
			return fmt.Errorf("%s has not joined %s", guest.name, r.name)
		}
		return nil
	})
	return true
}

// mayInvite reports whether an invite from this device must admit the guest. A removal revokes invites, so the device
// must know of all removals.
func (s *screen) mayInvite(guest *device) bool {
	r := s.model
	if r.needsApproval || r.members[guest.person] || guest.screens[r].isActive() || r.removed[guest.person] && !s.Admin {
		return false
	}
	return !slices.ContainsFunc(s.world.devices, func(d *device) bool {
		isOut := d.person == guest.person || r.removed[d.person] && !r.members[d.person]
		missesRemoval := len(s.removalsOf(d.person)) < r.removals[d.person]
		return isOut && s.lists(d) || missesRemoval
	})
}

func (w *world) leave(s step) bool {
	in := w.screenOf(s, s.args[0])
	if !in.isMember() {
		return false
	}
	d, witnesses := in.device, in.peers()
	in.model.members[d.person] = false
	in.model.hasLeft[d.person] = true
	w.must(w.during(func() error { return d.node.LeaveRoom(w.ctx, in.ID) }))
	in.model.leftOn[d] = true
	in.model.metByLeaver[d] = set[*device]{}
	in.model.knownToLeaver[d] = set[*device]{}
	for _, member := range filter(w.devices, in.lists) {
		in.model.knownToLeaver[d][member] = true
	}
	left := in.model.recordMembership(deedOfLeaving, d, d.person, []*device{d})
	for _, witness := range witnesses {
		if witness.device.person != d.person { // the call has waited for the confirmation of another person
			left.reached[witness.device] = true
		}
	}
	w.renewBackup(d)
	return true
}

func (w *world) remove(s step) bool {
	in, person := w.screenOf(s, s.args[0]), s.args[1]
	if !in.isMember() || !in.Admin {
		return false
	}
	first := slices.IndexFunc(in.members, func(m chat.Member) bool { return personOf(m.Name) == person })
	if first < 0 {
		return false
	}
	in.model.members[person] = false
	in.model.removed[person] = true
	for _, request := range in.model.requests {
		request.isRevoked = true
	}
	for _, d := range w.devicesOf(person) {
		in.model.strays[d] = in.model.strays[d] || !in.lists(d)
	}
	w.must(in.device.node.RemoveMember(w.ctx, in.ID, in.members[first].PeerID))
	removed := filter(w.devicesOf(person), in.lists)
	in.model.recordMembership("removing "+person, in.device, person, removed)
	in.model.removals[person] += len(removed)
	w.renewBackup(in.device)
	return true
}

func (w *world) direct(s step) bool {
	person := s.args[0]
	name := directName(personOf(s.actor), person)
	in := w.contact(s, person)
	if in == nil || w.room(name) != nil {
		return false
	}
	d := in.device
	if w.everBlocked(d.person, person) || w.everBlocked(person, d.person) {
		return false
	}
	opened, err := d.node.OpenDirect(w.ctx, in.ID, w.username(d), in.personID(person))
	w.must(err)
	w.newRoom(name, opened.ID, d).members[person] = true
	w.renewBackup(d)
	return true
}

// accept accepts all requests for direct conversations.
func (w *world) accept(s step) bool {
	requests := filter(w.screens(), func(in *screen) bool {
		return in.device.name == s.actor && in.Waiting.Reason == chat.WaitRequest
	})
	for _, in := range requests {
		w.must(in.device.node.AnswerRequest(w.ctx, in.ID, true))
		w.renewBackup(in.device)
	}
	return len(requests) > 0
}

func (w *world) block(s step) bool {
	person := s.args[0]
	in := w.contact(s, person)
	if in == nil || w.everBlocked(in.device.person, person) {
		return false
	}
	id := in.personID(person)
	w.must(in.device.node.SetBlocked(w.ctx, in.ID, id, true))
	w.blocks = append(w.blocks, &block{at: in.device, person: person, personID: id, since: time.Now()})
	w.renewBackup(in.device)
	return true
}

// unblock lifts all blocks that were made on a device.
func (w *world) unblock(s step) bool {
	d := w.running(s.actor)
	blocks := filter(w.blocks, func(b *block) bool { return b.at == d && !b.lifted })
	for _, b := range blocks {
		w.must(d.node.SetBlocked(w.ctx, "", b.personID, false))
		b.lifted = true
		w.renewBackup(d)
	}
	return len(blocks) > 0
}

func (w *world) addMailbox(s step) bool {
	d, box := w.running(s.actor), w.running(mailboxName)
	if d == nil || !d.reaches(box) {
		return false
	}
	link, err := box.node.MailboxLink(w.ctx)
	w.must(err)
	options := chat.MailboxOptions{Link: link, Settle: s.args[1] == "settles", Force: true}
	if s.args[0] != "own" {
		in := w.screenOf(s, s.args[0])
		if !in.isMember() || !in.Admin {
			return false
		}
		options.Room = in.ID
	}
	err = w.during(func() error {
		_, err := d.node.AddMailbox(w.ctx, options)
		return err
	})
	if in := w.screenOf(s, s.args[0]); err != nil && in != nil && in.refetches() {
		return false // a restored device has begun to fetch the room again meanwhile
	}
	w.must(err)
	w.renewBackup(d)
	return true
}

func (w *world) setTimer(s step) bool {
	in, timer := w.screenOf(s, s.args[0]), w.duration(s.args[1])
	if !in.canWrite() || !in.Admin && !in.Private() || in.Timer == timer {
		return false
	}
	w.must(in.device.node.SetTimer(w.ctx, in.ID, timer))
	in.model.timers = append(in.model.timers, cmp.Or(timer, forever))
	return true
}

// promptDelay is how long people wait before they repair a room.
const promptDelay = 30 * time.Second

// answerPrompts does what people must do by hand before all messages can arrive and become final.
func (w *world) answerPrompts() {
	for _, d := range w.computers() {
		w.accept(step{actor: d.name})
		w.unblock(step{actor: d.name})
		for _, r := range w.rooms {
			w.approve(step{actor: d.name, args: []string{r.name}})
		}
	}
	for _, s := range w.screens() {
		// Each removed computer of a person needs an invite to come back. A later removal revokes the invite that it may
		// have got from a linked device, and its screen then says to ask for another.
		hasLostInvite := s.Waiting.Reason == chat.WaitRevoked && s.model.removed[s.device.person]
		isLeftOut := s.model.members[s.device.person] && (s.Waiting.Reason == chat.WaitRemoved || hasLostInvite)
		// An approved newcomer whose inviter has left knows no other member, and the stories have no mDNS.
		hasLostInviter := s.Waiting.Reason == chat.WaitMember && s.model.hasLostInviter(s.device)
		needsInvite := isLeftOut || hasLostInviter || s.isMember() && s.isUnaccepted()
		if needsInvite && time.Since(w.reunitedAt) > promptDelay {
			w.inviteAgain(s)
		}
		lostVoter := s.Waiting.Restored || len(s.model.hasLeft)+len(s.model.removed) > 0
		noQuorum := s.Waiting.Reason == chat.WaitReturn || s.Waiting.Away
		needsRecovery := lostVoter && noQuorum || s.Waiting.Reason == chat.WaitSplit
		if needsRecovery && s.device.person == s.model.creator && time.Since(w.reunitedAt) > promptDelay {
			w.recovered = true
			err := w.during(func() error { return s.device.node.RecoverRoom(w.ctx, s.ID) })
			w.trace("%s recovers %s: %v", s.device.name, s.model.name, err)
		}
	}
	w.observe()
}

// inviteAgain gives a device that has lost contact with the members a new invite from the room's creator.
func (w *world) inviteAgain(guest *screen) {
	host := w.screenOf(step{actor: guest.model.creator}, guest.model.name)
	if !host.isMember() {
		return
	}
	w.trace("%s invites %s again", host.device.name, guest.device.name)
	link, err := host.device.node.Invite(w.ctx, chat.InviteOptions{Room: host.ID, Expires: chat.NeverExpires})
	w.must(err)
	_, err = guest.device.node.JoinRoom(w.ctx, link)
	w.must(err)
}
