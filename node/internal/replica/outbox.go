package replica

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomkey"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// This file batches local writes into runs of entries.

const runBudget = 240 << 10 // maximum bytes of entries per run

// outbox holds the entries waiting to be written and the callbacks waiting for their commit.
type outbox struct {
	ID      ordering.RoomID
	Host    *host.Host
	People  *people.People
	Metrics Metrics
	Log     *slog.Logger
	state   *shared
	peers   peerSessions
	View    func() *roomview.View
	keys    *keys
	lines   *lines
	leaving *pendingLeave

	queued  []*PendingEntry
	waits   []func(error)     // called with the result of the next commit
	Timed   []inFlightMessage // own messages that are not final yet, oldest first, at most maxTimed
	finalAt time.Time         // when a message in Timed last became final
	paced   chan struct{}     // closed to release senders paused by backpressure
}

// PendingEntry is an entry waiting to be written. For an encrypted kind, Payload holds the plaintext, because
// encryption depends on the entry's id, which is not assigned yet.
type PendingEntry struct {
	core.Draft
	Payload []byte
	Reply   func(ref ordering.Ref, duplicate bool, err error) // called with the result; if nil, failures are logged
	Final   chan uint64                                       // optional; receives the final index; needs a buffer of one

	// Then, if set, is called with this entry's id and returns an encrypted entry to write next, in the same
	// commit.
	Then func(ordering.EntryID) *PendingEntry

	author ed25519.PrivateKey // signs the advance release; nil once withReleases has handled the entry
}

// PlainEntry returns a pending entry with an unencrypted body.
func PlainEntry(
	kind ordering.Kind,
	body []byte,
	reply func(ref ordering.Ref, duplicate bool, err error),
) *PendingEntry {
	return &PendingEntry{Draft: core.Draft{Kind: kind, Body: body}, Reply: reply}
}

// StampedEntry returns a pending entry with the payload p, signed with a person's key under the client id id.
func (r *Room) StampedEntry(key ed25519.PrivateKey, kind ordering.Kind, id string, p ordering.Payload) *PendingEntry {
	return r.outbox.StampedEntry(key, kind, id, p)
}

// StampedEntry implements [Room.StampedEntry]. Any goroutine may call it.
func (o *outbox) StampedEntry(key ed25519.PrivateKey, kind ordering.Kind, id string, p ordering.Payload) *PendingEntry {
	stamp, plain := roomkey.Stamped(key, o.ID, o.Host.Device, id, p)
	return &PendingEntry{Draft: core.Draft{Kind: kind, Client: stamp, Plain: &p}, Payload: plain, author: key}
}

// AuthorKey returns the private key of a local person or of a phone user who has signed in here, or nil.
func (r *Room) AuthorKey(ctx context.Context, person ordering.PersonKey) (ed25519.PrivateKey, error) {
	return r.outbox.authorKey(ctx, person)
}

func (o *outbox) authorKey(ctx context.Context, person ordering.PersonKey) (ed25519.PrivateKey, error) {
	if key, isLocal := o.People.KeyOf(person); isLocal {
		return key, nil
	}
	return o.Host.PhoneKey(ctx, o.ID, person)
}

// Enqueue queues entries for the next flush.
func (o *outbox) Enqueue(says ...*PendingEntry) {
	for _, s := range says {
		if s.Reply == nil {
			s.Reply = func(_ ordering.Ref, _ bool, err error) {
				if err != nil {
					o.Log.Warn("could not say something", "kind", int(s.Kind), "err", err)
				}
			}
		}
	}
	o.queued = append(o.queued, says...)
}

// WriteQueued passes the queued entries to the core in as few runs as possible. It skips duplicates and rotates the
// room key when needed.
func (o *outbox) WriteQueued() {
	says := o.queued
	o.queued = nil
	if len(says) == 0 {
		return
	}
	if o.state.meta.State != string(chat.Joined) || !o.state.isMember() {
		for _, s := range says {
			s.Reply(ordering.Ref{}, false, o.closed())
		}
		return
	}
	pending := make(map[string]*repeats)
	says = slices.DeleteFunc(says, func(s *PendingEntry) bool { return o.repeated(s, pending) })
	says = o.withReleases(says)
	key, ok := o.keys.Current()
	for len(says) > 0 {
		var err error
		if !ok && says[0].Kind.Encrypted() {
			key, err = o.rekey()
			ok = err == nil
		}
		if err != nil {
			says[0].Reply(ordering.Ref{}, false, err)
			says = says[1:]
			continue
		}
		_, removes := (&ordering.Entry{Kind: says[0].Kind, Body: says[0].Body}).Removes()
		mayChangeTimer := !says[0].Kind.Encrypted()
		says = o.writeRun(says, key)
		if mayChangeTimer {
			says = o.withReleases(says)
		}
		if removes {
			key, err = o.rekey()
			ok = err == nil
		}
	}
	o.grantAgain()
}

// WhyClosed returns an error that explains why this device cannot post to the room.
func (r *Room) WhyClosed(ctx context.Context) error { return r.calls.do(ctx, r.outbox.closed) }

// closed returns an error that explains why this device cannot post to the room.
func (o *outbox) closed() error {
	name := o.state.meta.Name
	switch g := o.state.core.Graph(); {
	case o.View().Room.Waiting.Unlinked:
		return ErrUnlinked
	case o.View().Room.Waiting.Reason == chat.WaitRemoved && o.View().Room.Waiting.Removed:
		return chat.Errorf(chat.CodeForbidden, "Your lost computer has removed this one from %s.", name)
	case o.state.isRemoved() && o.state.meta.State != string(chat.Joining):
		remover := o.View().TitleOf(o.state.removedBy()) // a removed device does not learn who the administrators are now
		return chat.Errorf(chat.CodeForbidden, "%s removed you from %s.", remover, name).
			WithHint("Only an administrator can let you in again: ask %s for a new invite.", remover)
	case o.state.meta.Reason == roomview.ReasonMerging || o.state.meta.Reason == roomview.ReasonMerged:
		return chat.Errorf(chat.CodeBusy,
			"The message was not sent, because your two conversations with %s have just been merged.", name).
			WithHint("Send the message again.")
	case o.state.meta.State == roomview.StateLeft, g.MemberCount() > 0 && o.state.meta.State == string(chat.Joined):
		return chat.Errorf(chat.CodeForbidden, "This device is no longer a member of %s.", name).
			WithHint("Ask an administrator for a new invite.")
	}
	return chat.Errorf(chat.CodeBusy, "This computer is still joining %s.", name).
		WithHint("Wait until the history has been downloaded, then try again.")
}

// repeats holds the content hash for a client id, and the later entries of the same batch that duplicate it.
type repeats struct {
	hash ordering.Hash
	also []*PendingEntry
}

// repeated reports whether s must be skipped because its client id was used before, on disk or in this batch.
// It then takes care of the reply: a duplicate if the content matches, or else a conflict.
func (o *outbox) repeated(s *PendingEntry, pending map[string]*repeats) bool {
	if s.Client == nil {
		return false
	}
	conflict := func() error {
		return chat.Errorf(chat.CodeConflict,
			"The client id %q has already been used for a different text or file.", s.Client.ID).
			WithHint("Use a new client id for each new message.")
	}
	key := string(s.Client.Key[:]) + s.Client.ID
	if p, ok := pending[key]; ok {
		if p.hash != s.Client.Hash {
			s.Reply(ordering.Ref{}, false, conflict())
		} else {
			p.also = append(p.also, s)
		}
		return true
	}
	row, found, err := o.Host.Store.Client(context.WithoutCancel(o.state.ctx), o.ID, s.Client.Key, s.Client.ID)
	switch {
	case err != nil:
		s.Reply(ordering.Ref{}, false, err)
		return true
	case found && row.ClientHash == s.Client.Hash:
		s.Reply(ordering.Ref{EntryID: row.ID, Hash: row.Hash}, true, nil)
		return true
	case found:
		s.Reply(ordering.Ref{}, false, conflict())
		return true
	}
	p := &repeats{hash: s.Client.Hash}
	pending[key] = p
	first := s.Reply
	s.Reply = func(ref ordering.Ref, duplicate bool, err error) {
		first(ref, duplicate, err)
		for _, again := range p.also {
			again.Reply(ref, err == nil, err)
		}
	}
	return false
}

// writeRun writes as many of says as fit in one run, at least one, encrypting them with key. It returns the
// rest.
func (o *outbox) writeRun(says []*PendingEntry, key ordering.RoomKey) []*PendingEntry {
	const (
		maxDepsBytes = ordering.MaxDeps * (ordering.OriginSize + 8 + ordering.HashSize)
		// entryOverhead estimates the bytes of an entry's header and of its share of the run's dependencies.
		entryOverhead = 512 + maxDepsBytes/ordering.MaxRunEntries
	)
	seq := o.state.core.NextSeq()
	drafts := make([]core.Draft, 0, min(len(says), ordering.MaxRunEntries))
	size, n := 0, 0
	for ; n < len(says) && n < ordering.MaxRunEntries; n++ {
		s := says[n]
		size += len(s.Payload) + len(s.Body) + entryOverhead
		alone := !s.Kind.Encrypted()
		if n > 0 && (size > runBudget || alone) {
			break
		}
		d := s.Draft
		if s.Kind.Encrypted() {
			id := ordering.EntryID{Origin: o.state.self, Seq: seq + uint64(n)}
			d.Body = roomkey.Encrypt(key, s.Payload, ordering.BodyPlace(o.ID, 0, id, s.Kind))
			if s.Then != nil {
				says = slices.Insert(says, n+1, s.Then(id))
			}
		}
		drafts = append(drafts, d)
		if alone {
			n++
			break
		}
	}
	now := o.Host.Now()
	refs, err := o.state.core.Say(now, now, drafts...)
	said := says[:n]
	if err != nil {
		err = fmt.Errorf("node: say: %w", err)
		if errors.Is(err, core.ErrSetBack) {
			err = chat.Errorf(chat.CodeBusy,
				"This data directory is an outdated copy, so %s is about to be downloaded again.", o.state.meta.Name).
				WithHint("Send the message again in a moment.")
		}
		for _, s := range said {
			s.Reply(ordering.Ref{}, false, err)
		}
		return says[n:]
	}
	for i, ref := range refs {
		o.Log.Debug("said", "entry", loggedID(ref.EntryID))
		s := said[i]
		if (s.Kind.Said() || s.Final != nil) && len(o.Timed) < maxTimed {
			o.Timed = append(o.Timed, inFlightMessage{ref.EntryID, ordering.PersonKey(s.Client.Key), now, s.Final})
		}
		o.waits = append(o.waits, func(err error) { s.Reply(ref, false, err) })
	}
	return says[n:]
}

// answer passes the result of the last commit to the waiting callbacks.
func (o *outbox) answer(err error) {
	for _, tell := range o.waits {
		tell(err)
	}
	o.waits = nil
}

// fail reports err to all waiting callbacks and drops the queued entries.
func (o *outbox) fail(err error) {
	o.answer(err)
	for _, s := range o.queued {
		s.Reply(ordering.Ref{}, false, err)
	}
	o.queued = nil
}

// WriteAndWait writes entries in one batch and waits until they are durable and View shows them. It returns the last
// entry's error.
func (r *Room) WriteAndWait(ctx context.Context, says ...*PendingEntry) error {
	answer := make(chan error, 1)
	for _, s := range says {
		s.Reply = func(ordering.Ref, bool, error) {} // only the last entry's result is reported
	}
	says[len(says)-1].Reply = func(_ ordering.Ref, _ bool, err error) { answer <- err }
	if err := r.calls.post(ctx, func() { r.outbox.Enqueue(says...) }); err != nil {
		return err
	}
	failed, err := await(ctx, r.calls, answer)
	r.awaitView(ctx)
	return cmp.Or(err, failed)
}

// ErrUnlinked is returned on a device that its owner has removed from their linked devices.
var ErrUnlinked = chat.Errorf(chat.CodeForbidden, "This device has been removed from your linked devices.").
	WithHint("To use this computer again, link it with an empty data directory.")
