package rendezvous

import (
	"bytes"
	"context"
	"slices"
	"time"

	"tertulia/internal/async/backoff"
	"tertulia/ordering"
	"tertulia/p2p/internal/mainline"
)

// Role is this node's side of a channel.
type Role int

// Roles in a channel.
const (
	Member Role = iota // both devices announce; the secret is their Diffie-Hellman key
	Host               // this node announces for everybody who has an invite
	Guest              // this node has an invite, and reads the announcement of a host
	Group              // all members of a room announce, so that those who do not know of each other yet can meet
	Reader             // this node has an invite, and reads the announcements of any members in a Group channel
	// Seeker reads a Group channel that former members can read too. This node announces nothing there, and calls only
	// the devices of its Member channels.
	Seeker
	Writer    // this node leaves a note for the holders of a key (notes.go)
	Addressee // this node holds that key, and reads the notes
)

// Channel is a place in the DHT that only the holders of its secret can find and read.
type Channel struct {
	Role   Role
	Device ordering.DeviceKey // for Member and Guest, the other side; for Writer, the addressee's public key
	Secret [32]byte           // the secret of the invite or the room; for Addressee, the seed of its key
	Note   string             // for Writer, at most MaxNote bytes
	Room   ordering.RoomID    // for Host, the room to name in a Sighting; zero if there is none
	// ExpiresMS is the Unix time in milliseconds at which this node stops announcing, or 0 for never.
	ExpiresMS int64
	// Paused stops the traffic of the channel. Unlike removing the channel, it revokes nobody's right to call.
	Paused bool
	// Newcomer makes a Member channel active although Network.Wants does not know the device yet.
	Newcomer bool
}

// announces reports whether this node writes its addresses and its inbox into the channel.
func (c Channel) announces() bool { return c.isMutual() || c.Role == Host }

// watches reports whether this node keeps checking the channel for an absent member.
func (c Channel) watches() bool { return c.Role == Seeker || c.Role == Addressee }

// revealsInbox reports whether the other side of the channel may learn this node's inbox as a result of the channel.
func (c Channel) revealsInbox() bool { return c.announces() || c.isGuest() }

// isMutual reports whether both sides announce in the channel.
func (c Channel) isMutual() bool { return c.Role == Member || c.Role == Group }

// isGuest reports whether this node reads the channel to use an invite.
func (c Channel) isGuest() bool { return c.Role == Guest || c.Role == Reader }

// leadsTo reports whether d is the other side of the channel.
func (c Channel) leadsTo(d ordering.DeviceKey) bool {
	return (c.Role == Member || c.Role == Guest) && c.Device == d
}

// A visit is a full lookup of a channel's slot. A check is a single query for changes since then.
const (
	itemLifetime  = 2 * time.Hour    // after which DHT nodes may drop an item
	visitInterval = 80 * time.Minute // with jitter, still below itemLifetime

	// A guest visits with this backoff, and calls the host again each time.
	minVisitDelay = 20 * time.Second
	maxVisitDelay = 15 * time.Minute

	minRewriteDelay = 5 * time.Second // see channel.write
	repeatedLookups = 2               // see channel.read

	minCheckDelay = 2 * time.Second
	maxCheckDelay = 20 * time.Second
	// watchDelay is longer, because a member may be absent for months.
	watchDelay = 40 * time.Second
	// memberChecks follow the first visit, in case both members wrote at once and one announcement was lost.
	memberChecks = 3

	guestExpected = time.Minute // how long the inbox is polled often after an invite was first announced
)

// channel is the state of a Channel.
type channel struct {
	Channel // immutable, and without Paused

	// Finder.mu guards these fields.
	paused    bool
	removed   bool      // SetChannels has dropped the channel
	outdated  bool      // the channel must be restarted when it is next active
	busy      bool      // Finder.serve is running, and owns the fields below
	due       time.Time // of the next step
	served    time.Time // when the last step ended; the channel that has waited longest goes first
	active    bool      // somebody is awaited through the channel
	lastWrite           // a copy of progress.written

	favourite bool // see favourites; other members' channels get no checks
	keys      periodKeys
	slot      *mainline.Slot // nil before the first visit
	otherKeys periodKeys
	otherSlot *mainline.Slot // see readOtherPeriod
	progress
}

// lastWrite is the result of a channel's latest write, or the zero value before its first one.
type lastWrite struct {
	stored   int // how many of the closest DHT nodes have accepted it
	storedAt time.Time
}

// newChannel returns a channel with a random place in the queue, so that short runs do not all serve the same ones.
func newChannel(c Channel) *channel {
	return &channel{Channel: c, outdated: true, served: time.Now().Add(-jitter(keyLifetime))}
}

// progress is the part of a channel's state that a restart resets.
type progress struct {
	started    time.Time
	nextVisit  time.Time
	weakWrites int // consecutive writes that too few of the closest DHT nodes have stored
	written    lastWrite
	visits     int
	failures   int // consecutive
	checks     int
	ours       []byte   // the sealed announcement that this node wrote last
	theirs     [][]byte // the sealed announcements of others that were handled last
}

// step visits or checks a channel, and returns the delay before the next step, also after an error.
func (f *Finder) step(ctx context.Context, c *channel) (time.Duration, error) {
	key, err := c.key(f.cfg.Key)
	if err != nil {
		return keyLifetime, err
	}
	if time.Now().Before(c.nextVisit) {
		err = f.check(ctx, c, key)
	} else {
		err = f.visit(ctx, c, key)
	}
	if err != nil {
		c.nextVisit = time.Time{}
		c.failures++
		return backoff.Delay(minCheckDelay, maxVisitDelay, c.failures), err
	}
	c.failures = 0
	delay := time.Until(c.nextVisit)
	justAnnounced := c.isMutual() && c.favourite && c.checks < memberChecks
	if c.isGuest() || justAnnounced {
		delay = min(delay, backoff.Delay(minCheckDelay, maxCheckDelay, c.checks))
	}
	if c.watches() {
		delay = min(delay, backoff.Delay(minCheckDelay, watchDelay, c.checks))
	}
	return delay, nil
}

// visit reads the other side's announcement, and renews this node's.
func (f *Finder) visit(ctx context.Context, c *channel, key channelKey) error {
	if c.Role == Host && c.slot == nil {
		f.hurry(guestExpected)
	}
	period := key.periodAt(f.now())
	if keys := key.forPeriod(period); keys != c.keys {
		c.keys = keys
		c.slot = f.cfg.DHT.Slot(keys.slot)
	}
	item, err := c.read(ctx)
	if err != nil {
		return err
	}
	interval := visitInterval
	if c.isGuest() {
		interval = backoff.Delay(minVisitDelay, maxVisitDelay, c.visits)
		c.theirs = nil
	}
	untilNextPeriod := period.Add(keyLifetime).Sub(f.now())
	c.nextVisit = time.Now().Add(min(jitter(interval), untilNextPeriod+jitter(minVisitDelay)))
	c.visits++

	if c.Role == Writer {
		return writeNote(ctx, c, item)
	}
	theirs := f.handleItem(ctx, c, item, c.keys)
	if c.announces() {
		return f.announce(ctx, c, theirs)
	}
	if theirs == nil {
		return f.readOtherPeriod(ctx, c, key)
	}
	return nil
}

// read returns the content of the channel. A member that has been waiting looks into the channel only every visitInterval, so a
// member that comes online must not overlook its announcement. The first visit therefore repeats a lookup that finds nothing.
func (c *channel) read(ctx context.Context) (mainline.Item, error) {
	item, err := c.slot.Read(ctx)
	if !c.isMutual() || c.visits > 0 {
		return item, err
	}
	for range repeatedLookups {
		if err != nil || item.Value != nil {
			break
		}
		item, err = c.slot.Read(ctx)
	}
	return item, err
}

// announce writes this node's announcement, followed by as many of theirs as fit.
func (f *Finder) announce(ctx context.Context, c *channel, theirs [][]byte) error {
	own := f.ownRecord(announcement)
	f.mu.Lock()
	removed := c.removed
	f.mu.Unlock()
	if removed { // own may already have the inbox that the other side must not learn
		return nil
	}
	c.ours = sealForChannel(own, f.cfg.Key, c.keys)
	return c.write(ctx, theirs)
}

// write stores c.ours, followed by as many other sealed parts as fit. If too few of the closest DHT nodes accept the item, the
// other side may not find it, so the next visit comes sooner.
func (c *channel) write(ctx context.Context, others [][]byte) error {
	err := c.slot.Write(ctx, pack(slices.Insert(others, 0, c.ours)))
	c.written = lastWrite{stored: c.slot.Stored(), storedAt: time.Now()}
	if c.written.stored >= mainline.EnoughHolders {
		c.weakWrites = 0
		return err
	}
	delay := jitter(backoff.Delay(minRewriteDelay, visitInterval, c.weakWrites))
	c.nextVisit = time.Now().Add(min(delay, time.Until(c.nextVisit)))
	c.weakWrites++
	return err
}

// check looks for a change of the channel since the last step.
func (f *Finder) check(ctx context.Context, c *channel, key channelKey) error {
	c.checks++
	item, err := c.slot.Poll(ctx)
	if err != nil {
		return err
	}
	f.handleItem(ctx, c, item, c.keys)
	if !c.isMutual() {
		return nil
	}
	if item.Seq > 0 && !containsRecord(unpack(item.Value), c.ours) {
		c.nextVisit = time.Now()
	}
	if c.checks == memberChecks && c.theirs == nil {
		return f.readOtherPeriod(ctx, c, key)
	}
	return nil
}

// readOtherPeriod looks for the announcement of a device whose clock differs by up to half a period.
func (f *Finder) readOtherPeriod(ctx context.Context, c *channel, key channelKey) error {
	if keys := key.forPeriod(key.nearestOtherPeriod(f.now())); keys != c.otherKeys {
		c.otherKeys = keys
		c.otherSlot = f.cfg.DHT.Slot(keys.slot)
	}
	item, err := c.otherSlot.Read(ctx)
	f.handleItem(ctx, c, item, c.otherKeys)
	return err
}

// handleItem handles what a channel contains, and returns the sealed parts that are meant for this node.
func (f *Finder) handleItem(ctx context.Context, c *channel, item mainline.Item, keys periodKeys) [][]byte {
	if c.Role == Addressee {
		return f.handleNotes(c, item)
	}
	return f.handleAnnouncements(ctx, c, item, keys)
}

// handleAnnouncements starts a punch for each new announcement of a sought device. It returns the sealed announcements
// that are worth keeping: first those of devices that may still answer, then those of connected devices.
func (f *Finder) handleAnnouncements(ctx context.Context, c *channel, item mainline.Item, keys periodKeys) [][]byte {
	var handled, missing, connected [][]byte
	for _, sealed := range unpack(item.Value) {
		found, ok := openFromChannel(sealed, keys)
		if !ok || !f.seeks(c.Channel, found.device) {
			continue
		}
		handled = append(handled, sealed)
		if f.cfg.Network.Connected(found.device) {
			connected = append(connected, sealed)
			continue
		}
		isNew := !containsRecord(c.theirs, sealed)
		f.mu.Lock()
		if isNew && !c.removed {
			f.deliver(ctx, found)
		}
		punching := f.punches[found.device] != nil
		f.mu.Unlock()
		if isNew || punching {
			missing = append(missing, sealed)
		}
	}
	if len(handled) > 0 {
		c.theirs = handled
	}
	return append(missing, connected...)
}

// seeks reports whether this node calls the device d when it finds an announcement of d in the channel c.
func (f *Finder) seeks(c Channel, d ordering.DeviceKey) bool {
	switch c.Role {
	case Host, Writer, Addressee:
		return false
	case Member, Guest:
		return d == c.Device
	case Group, Reader, Seeker:
	}
	if d == deviceOf(f.cfg.Key) {
		return false
	}
	f.mu.Lock()
	isNewcomer := !slices.ContainsFunc(f.channels, func(c *channel) bool { return c.leadsTo(d) && !c.paused })
	f.mu.Unlock()
	if c.Role == Seeker && isNewcomer {
		return false
	}
	return isNewcomer || f.cfg.Network.Wants(d)
}

func containsRecord(list [][]byte, sealed []byte) bool {
	return slices.ContainsFunc(list, func(other []byte) bool { return bytes.Equal(other, sealed) })
}
