package node

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// How what is said becomes entries.

const runBudget = 240 << 10 // bytes of entries said as one run

// outbox has what waits to be said, and who waits until it is durable.
type outbox struct {
	*shared
	keys    *keys
	lines   *lines
	sayings []*saying
	waits   []func(error) // told when the next commit is done
	timed   []timed       // own messages that are not final yet, oldest first, at most maxTimed
	finalAt time.Time     // when one of them last became final
	paced   chan struct{} // closed when those who write too much may go on
}

// saying is an entry on its way in. An encrypted kind has its payload in plain, until
// the entry has its place and the payload is sealed for it.
type saying struct {
	core.Draft
	plain []byte
	reply func(ref ordering.Ref, duplicate bool, err error) // nil: a failure is only logged
	final chan uint64                                       // one place, for its index; nil: nobody waits for that
}

// act makes an entry whose body is plain.
func act(kind ordering.Kind, body []byte, reply func(ref ordering.Ref, duplicate bool, err error)) *saying {
	return &saying{Draft: core.Draft{Kind: kind, Body: body}, reply: reply}
}

// person makes the entry of what a person does.
func (r *shared) person(key ed25519.PrivateKey, kind ordering.Kind, id string, p ordering.Payload) *saying {
	stamp, plain := stamped(key, r.id, r.n.id.origin.Device, id, p)
	return &saying{Draft: core.Draft{Kind: kind, Client: stamp, Plain: &p}, plain: plain}
}

// stamped makes the payload of what a person does, and the client's signature.
func stamped(key ed25519.PrivateKey, room ordering.RoomID, node ordering.DeviceKey, id string, p ordering.Payload) (*ordering.Stamp, []byte) {
	p.Salt = saltOf(key, room, id)
	plain := p.Encode()
	return ordering.SignClient(key, room, 0, node, id, plain), plain
}

// say adds entries to those that go into the next run.
func (o *outbox) say(says ...*saying) {
	for _, s := range says {
		if s.reply == nil {
			s.reply = func(_ ordering.Ref, _ bool, err error) {
				if err != nil {
					o.log.Warn("could not say something", "kind", int(s.Kind), "err", err)
				}
			}
		}
	}
	o.sayings = append(o.sayings, says...)
}

// speak writes what was said: as few runs as hold it.
func (o *outbox) speak() {
	says := o.sayings
	o.sayings = nil
	if len(says) == 0 {
		return
	}
	if o.meta.State != string(chat.Joined) || !o.isMember() {
		for _, s := range says {
			s.reply(ordering.Ref{}, false, o.closed())
		}
		return
	}
	pending := make(map[string]*repeats)
	says = slices.DeleteFunc(says, func(s *saying) bool { return o.repeated(s, pending) })
	key, ok := o.keys.current()
	for len(says) > 0 {
		var err error
		if !ok && says[0].Kind.Encrypted() {
			key, err = o.rekey()
			ok = err == nil
		}
		if err != nil {
			says[0].reply(ordering.Ref{}, false, err)
			says = says[1:]
			continue
		}
		_, removes := (&ordering.Entry{Kind: says[0].Kind, Body: says[0].Body}).Removes()
		says = says[o.sayRun(says, key):]
		if removes {
			key, err = o.rekey()
			ok = err == nil
		}
	}
}

// whyClosed is closed for callers outside the room's goroutine.
func (o *outbox) whyClosed(ctx context.Context) error {
	return o.do(ctx, o.closed)
}

// closed says why nothing can be said here.
func (o *outbox) closed() error {
	switch g := o.core.Graph(); {
	case o.view.Load().room.Waiting.Unlinked:
		return errUnlinked
	case o.isRemoved() && o.meta.State != string(chat.Joining):
		v := o.view.Load()
		return chat.Errorf(chat.CodeForbidden, "%s removed you from %s.", v.titleOf(o.removedBy()), o.meta.Name).
			WithHint("Only an administrator can let you in again: ask %s for a new invite.", strings.Join(v.admins(), " or "))
	case o.meta.Reason == reasonMerging || o.meta.Reason == reasonMerged:
		return chat.Errorf(chat.CodeBusy, "Two conversations with %s have just become one.", o.meta.Name).WithHint("Send again.")
	case o.meta.State == stateLeft || g.MemberCount() > 0 && o.meta.State == string(chat.Joined):
		return chat.Errorf(chat.CodeForbidden, "This device is no longer a member of %s.", o.meta.Name).WithHint("Ask an administrator for a new invite.")
	}
	return chat.Errorf(chat.CodeBusy, "%s is still being joined.", o.meta.Name).WithHint("Wait until its history is here, then try again.")
}

// repeats are those that handed in a client id more than once within a batch.
type repeats struct {
	hash ordering.Hash
	also []*saying
}

// repeated answers a saying whose client id was handed in before.
func (o *outbox) repeated(s *saying, pending map[string]*repeats) bool {
	if s.Client == nil {
		return false
	}
	conflict := chat.Errorf(chat.CodeConflict, "The client id %q was used with another text.", s.Client.ID).
		WithHint("Take a new id for a new message.")
	key := string(s.Client.Key[:]) + s.Client.ID
	if p, ok := pending[key]; ok {
		if p.hash != s.Client.Hash {
			s.reply(ordering.Ref{}, false, conflict)
		} else {
			p.also = append(p.also, s)
		}
		return true
	}
	row, found, err := o.n.store.Client(context.WithoutCancel(o.ctx), o.id, s.Client.Key, s.Client.ID)
	switch {
	case err != nil:
		s.reply(ordering.Ref{}, false, err)
		return true
	case found && row.ClientHash == s.Client.Hash:
		s.reply(ordering.Ref{EntryID: row.ID, Hash: row.Hash}, true, nil)
		return true
	case found:
		s.reply(ordering.Ref{}, false, conflict)
		return true
	}
	p := &repeats{hash: s.Client.Hash}
	pending[key] = p
	first := s.reply
	s.reply = func(ref ordering.Ref, duplicate bool, err error) {
		first(ref, duplicate, err)
		for _, again := range p.also {
			again.reply(ref, err == nil, err)
		}
	}
	return false
}

// sayRun says as many as fit one run, at least one, and returns how many. The key seals them.
func (o *outbox) sayRun(says []*saying, key ordering.RoomKey) int {
	seq := o.core.NextSeq()
	var drafts []core.Draft
	size, n := 0, 0
	for ; n < len(says) && n < ordering.MaxRunEntries; n++ {
		s := says[n]
		size += len(s.plain) + len(s.Body) + 512 + ordering.MaxDeps*(ordering.OriginSize+8+ordering.HashSize)/ordering.MaxRunEntries
		alone := !s.Kind.Encrypted()
		if n > 0 && (size > runBudget || alone) {
			break
		}
		d := s.Draft
		if s.Kind.Encrypted() {
			id := ordering.EntryID{Origin: o.self, Seq: seq + uint64(n)}
			d.Body = seal(key, s.plain, place(o.id, 0, id, s.Kind))
		}
		drafts = append(drafts, d)
		if alone {
			n++
			break
		}
	}
	now := time.Now()
	refs, err := o.core.Say(now, now, drafts...)
	said := says[:n]
	if err != nil {
		err = fmt.Errorf("node: say: %w", err)
		if errors.Is(err, core.ErrSetBack) {
			err = chat.Errorf(chat.CodeBusy, "This data directory is an older copy: %s is about to be fetched anew.", o.meta.Name).WithHint("Send again in a moment.")
		}
		for _, s := range said {
			s.reply(ordering.Ref{}, false, err)
		}
		return n
	}
	for i, ref := range refs {
		o.log.Debug("said", "entry", ref.EntryID.String())
		s := said[i]
		if (s.Kind.Said() || s.final != nil) && len(o.timed) < maxTimed {
			o.timed = append(o.timed, timed{ref.EntryID, ordering.PersonKey(s.Client.Key), now, s.final})
		}
		o.waits = append(o.waits, func(err error) { s.reply(ref, false, err) })
	}
	return n
}

// answer tells those who wait for the last commit how it went.
func (o *outbox) answer(err error) {
	for _, tell := range o.waits {
		tell(err)
	}
	o.waits = nil
}

// fail answers everybody who waits with an error.
func (o *outbox) fail(err error) {
	o.answer(err)
	for _, s := range o.sayings {
		s.reply(ordering.Ref{}, false, err)
	}
	o.sayings = nil
}

// sayAndWait says entries together and waits until they are durable; it tells
// of the last.
func (o *outbox) sayAndWait(ctx context.Context, says ...*saying) error {
	answer := make(chan error, 1)
	for _, s := range says {
		s.reply = func(ordering.Ref, bool, error) {} // the last one's outcome is that of all
	}
	says[len(says)-1].reply = func(_ ordering.Ref, _ bool, err error) { answer <- err }
	if err := o.post(ctx, func() { o.say(says...) }); err != nil {
		return err
	}
	failed, err := await(ctx, o.shared, answer)
	return cmp.Or(err, failed)
}
