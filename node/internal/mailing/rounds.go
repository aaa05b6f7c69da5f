package mailing

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"maps"
	"slices"
	"strconv"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/backoff"
	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/mailbox"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// Bounds of the retry backoff of a failed task. A new connection to its mailbox triggers an immediate retry.
const (
	minRetryDelay = time.Second // doubles on each retry
	maxRetryDelay = 15 * time.Minute
)

// retryTask identifies a task that is retried until it succeeds: the action, the room or person, the device, and
// the version of the setting being applied.
type retryTask struct {
	what    string
	where   [32]byte
	device  ordering.DeviceKey
	version int64
}

// outcome is the retry state of a task.
type outcome struct {
	done    bool
	session uint64 // the device's session number at the last failure
	pause   time.Duration
	again   time.Time
}

// round is one pass over all rooms to apply the user's mailbox settings.
type round struct {
	*Personal
	list      *list
	keepers   map[ordering.DeviceKey]invite.Mailbox // the mailboxes that keepers offer
	before    map[retryTask]outcome
	now       map[retryTask]outcome       // the tasks that are still needed in this round
	unreached map[ordering.DeviceKey]bool // unreachable mailboxes, skipped for the rest of the round
}

// Wake signals Run to check the rooms again. It never blocks.
func (p *Personal) Wake() { p.wakeup.Wake() }

// Run applies the user's mailbox settings to the private rooms until ctx is done.
func (p *Personal) Run(ctx context.Context) {
	// Watch for changes only once there is a list to announce in newly joined groups.
	var changes <-chan chat.Changes
	var chores map[retryTask]outcome
	for !p.client.host.Mailbox {
		o := round{
			Personal:  p,
			list:      p.kept.Load(),
			keepers:   p.keeperMailboxes(ordering.PersonKey{}),
			before:    chores,
			now:       make(map[retryTask]outcome),
			unreached: make(map[ordering.DeviceKey]bool),
		}
		if changes == nil && o.list.Version > 0 {
			changes = p.client.host.Changes(ctx)
		}
		o.run(ctx)
		chores = o.now
		if !p.await(ctx, changes, o.due()) {
			return
		}
	}
}

// await blocks until another round is needed. It returns false on shutdown.
func (p *Personal) await(ctx context.Context, changes <-chan chat.Changes, due <-chan time.Time) bool {
	for {
		select {
		case <-ctx.Done():
			return false
		case c, open := <-changes:
			if !open || c.Node {
				return open
			}
		case <-p.wakeup:
			return true
		case <-due:
			return true
		}
	}
}

// due returns a timer channel for the earliest retry, or nil if no task has failed.
func (o *round) due() <-chan time.Time {
	var waits []time.Duration
	for x := range maps.Values(o.now) {
		if !x.done {
			waits = append(waits, time.Until(x.again))
		}
	}
	if len(waits) == 0 {
		return nil
	}
	return time.After(slices.Min(waits))
}

// once runs a task unless it has already succeeded or is backing off. It reports whether the task is done.
func (o *round) once(c retryTask, do func() error) bool {
	x, met := o.now[c]
	if !met {
		x = o.before[c]
	}
	o.now[c] = x
	if x.done {
		return true
	}
	session := o.client.host.Connections.Where(func(host.Peer) bool { return true })[c.device].Session
	if session > x.session {
		x.again, x.pause = time.Time{}, 0
	}
	if !time.Now().Before(x.again) {
		err := errUnreached
		if !o.unreached[c.device] {
			err = do()
		}
		x.done = err == nil
		if !x.done {
			o.client.host.Log.Debug("could not use a mailbox", "chore", c.what, "err", err)
			x.session, x.pause = session, max(minRetryDelay, backoff.Double(x.pause, maxRetryDelay))
			x.again = time.Now().Add(x.pause)
			o.unreached[c.device] = session == 0 && c.device != ordering.DeviceKey{}
		}
	}
	o.now[c] = x
	return x.done
}

var errUnreached = errors.New("mailing: the mailbox cannot be reached")

func (o *round) run(ctx context.Context) {
	persons := o.persons(ctx)
	for _, c := range o.list.Choices {
		if c.Removed {
			o.remove(ctx, c, persons)
		} else {
			o.registerUsers(ctx, c, persons)
		}
	}
	for _, r := range o.client.rooms.All() {
		switch v := r.View(); {
		case !v.Inside() || v.Over() || v.Pair.Blocked:
		case v.Private() && mayBeOutdated(ctx, r):
		case v.Private():
			if len(v.Room.Mailboxes) > 0 {
				o.admit(ctx, r)
			}
			o.keep(ctx, r)
			o.followKeepers(ctx, r)
		case o.list.Version > 0:
			for name, key := range persons {
				if v.Authors.IsOwnDevice(v.Origin.Device, people.PersonKey(key)) {
					o.once(retryTask{what: "announce as " + name, where: r.ID, version: o.list.Version}, func() error {
						return announce(ctx, r, name, key, o.list)
					})
				}
			}
		}
	}
}

// mayBeOutdated reports whether the private room r is from a restored backup, and the other person may have more of
// it. To hand the room to a new mailbox could split its order before that person can reveal the rollback.
func mayBeOutdated(ctx context.Context, r *replica.Room) bool {
	v := r.View()
	isUnchecked := len(v.Order.Awaited) > 0 || v.LacksOtherPerson()
	return isUnchecked && r.IsHeir(ctx)
}

// persons returns the keys, by name, of the local users who can receive conversation requests.
func (o *round) persons(ctx context.Context) map[string]ed25519.PrivateKey {
	if len(o.list.Choices) == 0 && o.list.Version == 0 {
		return nil
	}
	keys := make(map[string]ed25519.PrivateKey)
	add := func(name string) {
		if key, used := o.client.people.UsedKey(ctx, name); used {
			keys[name] = key
		}
	}
	if name, err := o.directs.Asker(ctx, ""); err == nil {
		add(name)
	}
	for _, r := range o.client.rooms.All() {
		for _, a := range r.View().Authors[o.client.host.Device] {
			if a.IsOwner() {
				add(a.Name)
			}
		}
	}
	return keys
}

// registerUsers registers the local users with a mailbox, or unregisters them if it was removed.
func (o *round) registerUsers(ctx context.Context, c choice, persons map[string]ed25519.PrivateKey) {
	h := o.client.host
	for _, key := range persons {
		o.once(retryTask{"tell", people.PersonKey(key), c.device(), c.Made}, func() error {
			user := mailbox.NewUser(key, h.Device, c.device(), c.at.Secret, !c.Removed)
			_, err := mailbox.Use.Ask(ctx, h.Net, c.device(), ordering.RoomID{}, user)
			return err
		})
	}
}

// remove takes a mailbox out of the private rooms, and then off the list. It does not wait for an unreachable
// mailbox.
func (o *round) remove(ctx context.Context, c choice, persons map[string]ed25519.PrivateKey) {
	removed := o.once(retryTask{what: "remove", where: c.device(), version: c.Made}, func() (errs error) {
		for _, r := range o.client.rooms.All() {
			if v := r.View(); v.Private() && v.Inside() && v.IsMailbox(c.device()) {
				errs = errors.Join(errs, o.client.Remove(ctx, r, c.device()))
			}
		}
		return errs
	})
	if !removed {
		return
	}
	o.registerUsers(ctx, c, persons)
	o.once(retryTask{what: "forget", where: c.device(), version: c.Made}, func() error {
		return o.edit(ctx, func(l *list) error {
			l.Choices = slices.DeleteFunc(l.Choices, func(x choice) bool {
				return x.device() == c.device() && x.Made == c.Made
			})
			return nil
		})
	})
}

// keep adds the user's mailboxes to a private room. While the room is a pending request, it adds the
// recipient's mailboxes too.
func (o *round) keep(ctx context.Context, r *replica.Room) {
	if !r.View().Pair.Agreed {
		return
	}
	for _, c := range o.list.used() {
		o.once(retryTask{"add", r.ID, c.device(), c.Made}, func() error { return o.add(ctx, r, c) })
	}
	if len(o.directs.Addressees(r)) == 0 {
		return
	}
	theirs, err := announcedIn(ctx, r.View().Pair.Other, o.client.rooms.All()...)
	if err != nil && ctx.Err() == nil {
		r.Log.Warn("could not read which mailboxes a person uses", "err", err)
	}
	for _, c := range theirs.choices() {
		if !slices.ContainsFunc(r.View().Mailboxes, func(b dag.Mailbox) bool { return b.Device == c.device() }) {
			o.once(retryTask{"ask", r.ID, c.device(), theirs.version}, func() error { return o.ask(ctx, r, c) })
		}
	}
}

// mail adds a mailbox to the room if ask succeeds. Offline devices are admitted first, because a message
// shows as delivered once the mailbox has it, and its author may then go offline.
func (o *round) mail(
	ctx context.Context,
	by *Client,
	r *replica.Room,
	l invite.Mailbox,
	ask func(genesis []byte) error,
) error {
	return by.add(ctx, r, l, func(genesis []byte) error {
		err := ask(genesis)
		if err == nil {
			o.admit(ctx, r)
		}
		return err
	})
}

// add applies a mailbox setting to a room once per version, so that later decisions within the room are not
// overridden.
func (o *round) add(ctx context.Context, r *replica.Room, c choice) error {
	store := o.client.host.Store
	key := mailedByKey(r, c.device())
	version := strconv.FormatInt(c.Made, 10)
	applied, err := store.Get(ctx, key)
	if err != nil || string(applied) == version {
		return err
	}
	ask := func(genesis []byte) error { return o.client.askToKeep(ctx, r, c.at, genesis) }
	if err := o.mail(ctx, o.client, r, c.at, ask); err != nil {
		return err
	}
	grantsVote := c.Settle && (c.Force || o.client.AllKnowSettling(r) == nil)
	withdrawsVote := !c.Settle && applied != nil
	if grantsVote || withdrawsVote {
		if err := o.client.Settle(ctx, r, c.device(), c.Settle); err != nil {
			return err
		}
	}
	return store.Put(ctx, key, []byte(version))
}

// ask stores a conversation request at one of the recipient's mailboxes.
func (o *round) ask(ctx context.Context, r *replica.Room, c choice) error {
	by := *o.client
	by.purpose = clientid.MailboxAsked
	err := o.mail(ctx, &by, r, c.at, func(genesis []byte) error {
		_, err := mailbox.AskPerson.Ask(ctx, o.client.host.Net, c.device(), r.ID, genesis)
		return err
	})
	if err != nil || !c.Settle || o.client.AllKnowSettling(r) != nil {
		return err
	}
	return by.Settle(ctx, r, c.device(), true)
}

// admit admits the recipient's devices and our offline linked devices to a private room in advance, so that
// they can get their keys from the mailbox (M2).
func (o *round) admit(ctx context.Context, r *replica.Room) {
	for d := range o.directs.Addressees(r) {
		if v := r.View(); !v.Member[d] && !v.Former(d) {
			o.once(retryTask{"admit", r.ID, d, 0}, func() error {
				var l invite.Link
				rand.Read(l.Secret[:])
				reply := r.AskToAdmit(ctx, replica.Joiner{
					Device: d,
					Invite: l.PublicKey(),
					Node:   cmp.Or(o.client.rooms.NameOf(d), "?"),
				})
				if reply.Refused != "" {
					return errors.New("mailing: not admitted: " + reply.Refused)
				}
				return nil
			})
		}
	}
	if !r.View().Pair.Agreed {
		return
	}
	for _, d := range invites.Of(r).AbsentLinkedDevices() {
		o.once(retryTask{"admit", r.ID, d.Key, 0}, func() error {
			_, err := invites.Of(r).InviteLinkedDevice(ctx, d.Key, naming.Shown(d.Name, "?"))
			return cmp.Or(err, r.Refresh(ctx))
		})
	}
}
