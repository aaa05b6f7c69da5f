package weeks

import (
	"slices"
	"time"
)

// This file is the model: what people did, and what each device has shown. Its times are true times.

// forever is the period of a message without a timer.
const forever = 50 * 365 * day

type model struct {
	devices []*device
	rooms   []*room
	blocks  []*block
	names   map[string]*revisions // the new names of each person

	firstShown map[string]time.Time // by the id of a line; its own date may come from a wrong clock
	crashes    []interval
	reunitedAt time.Time
	recovered  bool // somebody has recovered a room that had lost its voters
}

type interval struct{ from, to time.Time }

// position is a final index on one device.
type position struct {
	on    *device
	index uint64
}

type room struct {
	name, id string
	creator  string
	members  set[string]  // has a key for each person who was ever a member
	removed  set[string]  // the people who were ever removed
	hasLeft  set[string]  // the people who have ever left
	leftOn   set[*device] // the devices on which a person has left, until the next invite
	strays   set[*device] // linked devices that the creator had not listed when removing their owner
	messages []*message
	meetings []*meeting
	timers   []time.Duration        // the periods that were ever set
	final    map[uint64]string      // the id of the line that was shown at each final position
	finalAt  map[position]time.Time // when each device first showed each position as final
	joinedAt map[*device]time.Time  // when each device first showed the room as joined
	lastRead map[string]time.Time   // when each person last read or wrote in the room

	titles, descriptions revisions
	sharedLink           string // an invite that was passed on outside the program
	needsApproval        bool
	requests             map[*device]*joinRequest

	deeds             []*deed
	membershipChanges map[string]int           // how often each person was approved or removed, was invited, or has left
	metByLeaver       map[*device]set[*device] // the members that were on together with a device after it left
	knownToLeaver     map[*device]set[*device] // the members that a device listed when its owner left there

	admitters map[*device]*device // the device by which each one was last admitted

	removals     map[string]int // how often a device of each person was removed
	pastRemovals set[string]    // the ids of the lines that removed somebody who was invited again afterwards

	phoneJoinedAt map[*device]time.Time // when each device's phone user joined, or joined again after a restore
	forgottenBy   set[*device]          // the devices that were restored from a backup without the room
}

// block records that the owner of a device has blocked a person there.
type block struct {
	at       *device
	person   string
	personID string
	since    time.Time
	lifted   bool
}

type message struct {
	name, id string
	room     *room
	author   string  // a person, or a phone user
	from     *device // where the message was written
	written  time.Time
	replyTo  *message
	file     string // the name of the attachment, which also determines its content
	isPoll   bool
	isCopy   bool // the message is a forwarded one

	formerIDs []string // a restored device posts a message again under a new id

	texts     revisions
	deletions revisions
	pins      revisions
	votes     map[string]*revisions // by voter

	// The message's timer lies in this range. The ends differ if the timer changed during the call, or if a restored
	// device has posted the message again.
	shortest, longest time.Duration

	hadNoAudience bool // a device of the author has shown the message in a room without other people
	mailed        bool // the author was shown that a mailbox has the message
	copies        map[*device]*localCopy
}

// localCopy is the history of a message on one device. Its times are zero until the event happens.
type localCopy struct {
	isRecipient    bool // the author's device listed this device as a member
	isOnlyAsked    bool // the device is a recipient as the target of a request, but was not in the room yet
	isNewcomer     bool // the device was admitted by one that had the message already
	isBarred       bool // the author's device knew that this device was out of the room
	hasPlayedVideo bool // the content was checked, which is too slow to repeat
	mayHold        bool // the device has shown the message, or may have stored it without showing it
	isPreview      bool // the device has shown the message only in the preview of an unfinished join

	absentAt  time.Time // the last time at which the device certainly did not have the message
	shownAt   time.Time
	startedAt time.Time // the latest time at which the timer may have started
	readAt    time.Time
	deletedAt time.Time
	expiredAt time.Time
}

// revision is one value of something that people can change: the text of a message, or one person's vote.
type revision struct {
	value    string
	from     *device
	replaces revisions // those that the author's device had shown
	shownAt  map[*device]time.Time
}

type revisions []*revision

// add appends a revision that a device has just stored.
func (list revisions) add(value string, from *device) revisions {
	return append(list, &revision{
		value:    value,
		from:     from,
		replaces: list.shownOn(from),
		shownAt:  map[*device]time.Time{from: time.Now()},
	})
}

func (list revisions) withValue(value string) *revision {
	return find(list, func(r *revision) bool { return r.value == value })
}

// shownOn returns the revisions that a device has shown.
func (list revisions) shownOn(d *device) revisions {
	return filter(list, func(r *revision) bool { return !r.shownAt[d].IsZero() })
}

// newerThan returns a revision that replaces the given value, or nil. Every revision replaces the empty value.
func (list revisions) newerThan(value string) *revision {
	return find(list, func(r *revision) bool { return value == "" || r.replaces.withValue(value) != nil })
}

func (list revisions) recordShown(value string, d *device) {
	if r := list.withValue(value); r != nil && r.shownAt[d].IsZero() {
		r.shownAt[d] = time.Now()
	}
}

func (m *message) at(d *device) *localCopy {
	if m.copies[d] == nil {
		m.copies[d] = &localCopy{absentAt: m.written}
	}
	return m.copies[d]
}

func (m *message) votesOf(voter string) *revisions { return entryOf(m.votes, voter) }

func (m *message) allRevisions() revisions {
	all := slices.Concat(m.texts, m.deletions, m.pins)
	for _, votes := range m.votes {
		all = append(all, *votes...)
	}
	return all
}

// hasID reports whether a line's id is one of the message's. If a restored device has posted the message again, either
// copy may be the one that becomes final.
func (m *message) hasID(id string) bool { return id == m.id || slices.Contains(m.formerIDs, id) }

func (m *message) mayExpire() bool { return m.shortest < forever }

// mayBeDropped reports whether a message may vanish without a placeholder. A device does not post a message again after
// a restore if it has erased the text in the meantime.
func (m *message) mayBeDropped() bool { return m.from.wasRestored() && len(m.deletions) > 0 }

func (m *message) isDeletedOn(d *device) bool { return !m.at(d).deletedAt.IsZero() }

func (c *localCopy) wasShown() bool { return !c.shownAt.IsZero() }

// setOnce records the current time, unless the event has happened before.
func setOnce(t *time.Time) {
	if t.IsZero() {
		*t = time.Now()
	}
}

func (w *world) room(name string) *room {
	return find(w.rooms, func(r *room) bool { return r.name == name })
}

func (w *world) messages() []*message {
	var all []*message
	for _, r := range w.rooms {
		all = append(all, r.messages...)
	}
	return all
}

func (w *world) message(name string) *message {
	return find(w.messages(), func(m *message) bool { return m.name == name })
}

func (w *world) hasTimedMessages() bool {
	return slices.ContainsFunc(w.messages(), (*message).mayExpire)
}

// everBlocked reports whether one person has blocked the other at any time.
func (w *world) everBlocked(by, person string) bool {
	return slices.ContainsFunc(w.blocks, func(b *block) bool { return b.at.person == by && b.person == person })
}

// everDeparted reports whether a person has left the room or was removed, even if they are back.
func (r *room) everDeparted(person string) bool { return r.hasLeft[person] || r.removed[person] }

func (r *room) joinedBefore(d *device, t time.Time) bool {
	joined := r.joinedAt[d]
	return !joined.IsZero() && joined.Before(t)
}

// recordNewcomer notes which messages precede the admission of a device.
func (r *room) recordNewcomer(d, admittedBy *device) {
	r.admitters[d] = admittedBy
	for _, m := range r.messages {
		c := m.at(d)
		// Nobody knows the age of a message with a date in the future, until its timer ends somewhere.
		isAgeKnown := !m.from.aheadUntil.After(m.written) || !m.at(admittedBy).expiredAt.IsZero()
		c.isNewcomer = isAgeKnown && m.at(admittedBy).wasShown() && !c.isRecipient && !c.mayHold
	}
}

// recordUnobservedArrivals notes the messages that a device may still receive while it shuts down.
func (w *world) recordUnobservedArrivals(d *device) {
	for _, m := range w.messages() {
		for _, other := range w.devices {
			mayOffer := m.at(other).mayHold || other.name == mailboxName
			if other != d && mayOffer && time.Since(other.ranUntil) < glance {
				m.at(d).mayHold = true
			}
		}
	}
}

// rollBack forgets what a device has shown since its backup. It also forgets the previews of the device's newer
// messages: a preview is no copy, and the restore may have destroyed the entries that precede it.
func (r *room) rollBack(d *device, backupAt time.Time) {
	for _, m := range r.messages {
		for _, other := range m.copies {
			if other.isPreview && m.from == d && m.written.After(backupAt) {
				other.shownAt = time.Time{}
			}
		}
		c := m.at(d)
		for _, t := range []*time.Time{&c.shownAt, &c.startedAt, &c.readAt, &c.deletedAt, &c.expiredAt} {
			if t.After(backupAt) {
				*t = time.Time{}
			}
		}
		for _, rev := range m.allRevisions() {
			if rev.shownAt[d].After(backupAt) {
				delete(rev.shownAt, d)
			}
		}
	}
}
