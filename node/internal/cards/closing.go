package cards

import (
	"context"
	"encoding/hex"
	"errors"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file closes cards automatically when their time is up. Once a closing move written by this node is
// final, the node posts the result as a message.

const (
	// adminCloseDelay is how long an administrator's node waits for the card's own node to close an overdue card,
	// before closing the card itself.
	adminCloseDelay = 5 * time.Second
	// reportDelay is how long a poll must be overdue before its voters report that they have no more votes.
	reportDelay = time.Minute
	// longestWait caps every timer, because timers pause while a computer sleeps. It is also the retry delay
	// after a failure.
	longestWait = 30 * time.Second
)

// OnCommit wakes Run if a commit may have opened or closed a card, or made a closing move final. It is called on
// the room's goroutine for every commit.
func (k *Manager) OnCommit(r *replica.Room, w *storage.Write) {
	isFramingMove := func(e storage.Entry) bool { return e.Line != nil && e.Line.Move == storage.FramingMove }
	mayOpenOrClose := len(w.Opened) > 0 || w.Meta != nil || slices.ContainsFunc(w.Entries, isFramingMove)
	finalizes := len(w.Finals) > 0 || w.Install != nil
	k.mu.Lock()
	defer k.mu.Unlock()
	mayFinalizeClose := k.awaitingFinal[r.ID] && finalizes
	if mayOpenOrClose || mayFinalizeClose {
		// Assume that a closing move is pending until Run has checked.
		k.due[r.ID], k.awaitingFinal[r.ID] = true, true
		k.wake.Wake()
	}
}

// Run waits for ready to be closed, then closes overdue cards and posts results in all rooms until ctx is
// done.
func (k *Manager) Run(
	ctx context.Context,
	ready <-chan struct{},
	send func(context.Context, chat.Draft) (chat.Sent, error),
) error {
	select {
	case <-ready:
	case <-ctx.Done():
	}
	k.started = k.host.Now()
	next := map[*replica.Room]time.Time{}
	for _, r := range k.rooms.All() {
		next[r] = k.host.Now()
	}
	for ctx.Err() == nil {
		var timer <-chan time.Time
		wait := longestWait
		for _, r := range k.rooms.All() {
			if at, timed := next[r]; k.takeDue(r) || timed && !k.host.Now().Round(0).Before(at) {
				r.AwaitFirstTurn(ctx)
				next[r] = k.runDueWork(ctx, r, send)
				if next[r].IsZero() {
					delete(next, r)
				}
			}
		}
		for r, at := range next {
			if k.rooms.Room(r.ID) != r {
				delete(next, r)
			}
			wait = min(wait, k.host.Until(at))
		}
		if len(next) > 0 {
			timer = time.After(wait)
		}
		select {
		case <-k.wake:
		case <-timer:
		case <-ctx.Done():
		}
	}
	return nil
}

func (k *Manager) takeDue(r *replica.Room) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	due := k.due[r.ID]
	delete(k.due, r.ID)
	return due
}

// setAwaitingFinal sets whether Run is woken when entries of the room become final. The flag stays set if a commit has
// meanwhile marked the room for another check.
func (k *Manager) setAwaitingFinal(r *replica.Room, owes bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.awaitingFinal[r.ID] = true
	if !owes && !k.due[r.ID] {
		delete(k.awaitingFinal, r.ID)
	}
}

// runDueWork closes a room's overdue cards and posts pending results. It returns the time of the next check, or
// zero if none is needed.
func (k *Manager) runDueWork(
	ctx context.Context,
	r *replica.Room,
	send func(context.Context, chat.Draft) (chat.Sent, error),
) time.Time {
	if v := r.View(); v == nil || v.Room.State != chat.Joined && v.Meta.State != string(chat.Joining) {
		k.setAwaitingFinal(r, false)
		return time.Time{}
	}
	k.setAwaitingFinal(r, true)
	var work pendingWork
	err := k.withRoomCards(ctx, r, func(t *roomCards) error { return k.findPendingWork(ctx, t, &work) })
	k.setAwaitingFinal(r, work.waits)
	if work.reports && err == nil {
		err = r.WriteAndWait(ctx, replica.PlainEntry(ordering.KindNull, nil, nil))
	}
	for _, d := range work.drafts {
		author := ctx
		if d.guest != nil {
			author = chat.WithGuest(ctx, d.guest)
		}
		_, failed := send(author, d.Draft)
		switch {
		case chat.Temporary(failed):
			err = failed
		case failed != nil && ctx.Err() == nil:
			r.Log.Warn("the close or the result of a card was refused", "client_id", d.ClientID, "err", failed)
		}
	}
	if err != nil && ctx.Err() == nil {
		r.Log.Warn("could not close a card or tell its result", "err", err)
		work.at(k.host.Now().Add(longestWait))
	}
	return work.next
}

// pendingWork collects the closing moves and results to send in one room, and the time of the next check.
type pendingWork struct {
	drafts  []pendingDraft
	next    time.Time
	waits   bool // a closing move is not final yet
	reports bool // an empty entry is due; see [Manager.planReport]
}

// pendingDraft is a draft together with the phone user who writes it. guest is nil for a user of this node.
type pendingDraft struct {
	chat.Draft
	guest *chat.Guest
}

func (c *pendingWork) add(guest *chat.Guest, d chat.Draft) {
	c.drafts = append(c.drafts, pendingDraft{d, guest})
}

func (c *pendingWork) at(t time.Time) {
	if c.next.IsZero() || t.Before(c.next) {
		c.next = t
	}
}

func (k *Manager) findPendingWork(ctx context.Context, t *roomCards, work *pendingWork) error {
	list, err := t.listed(ctx)
	late := make(map[string]*overdue)
	for _, b := range list {
		id := b.message.ID.String()
		if err := k.draftVoid(ctx, t, b, work); err != nil {
			return err
		}
		switch end := b.Close(); {
		case end != nil && end.Index == 0:
			work.waits = true // a tentative close may still turn out invalid
		case end != nil && b.Opening().Type == chat.CardRoll: // a roll has no result
		case end != nil && b.closer == k.host.Device:
			if err := k.draftResult(ctx, t, b, work); err != nil {
				return err
			}
		case end != nil, b.Until().IsZero():
		case k.host.Now().Before(b.Until()):
			work.at(b.Until())
		default:
			late[id], err = k.closeOverdue(ctx, t, b, work)
			if err != nil {
				return err
			}
		}
	}
	t.overdue = late
	return err
}

// overdue is the state of an open card whose closing time has passed.
type overdue struct {
	collection  *collection // nil unless this node has begun to close the card
	mailboxes   []string    // names of the mailboxes that delay the close
	members     []string    // names of the absent members that delay the close
	hasReported bool        // see [Manager.planReport]
}

// closeOverdue drafts the closing move of an overdue card, if this node may close the card and has fetched
// its peers' moves. It notifies readers when the card becomes overdue or the awaited mailboxes or members change.
func (k *Manager) closeOverdue(ctx context.Context, t *roomCards, b *board, work *pendingWork) (*overdue, error) {
	id, v := b.message.ID.String(), t.room.View()
	before, now := t.overdue[id], new(overdue)
	due, home := b.Until(), b.message.ID.Origin.Device == k.host.Device
	if !home {
		due = due.Add(adminCloseDelay)
	}
	var author *chat.Guest // a phone user who has also been served here
	if phone := v.Phones.Find(b.message.ClientKey); phone != nil && !home && !v.Room.Admin {
		author = k.guestOf(ctx, t, phone)
	}
	now.hasReported = before != nil && before.hasReported
	if !home && !now.hasReported {
		now.hasReported = k.planReport(v, b, work)
	}
	switch {
	case !home && !v.Room.Admin && author == nil:
	case k.host.Now().Before(due):
		work.at(due)
	default:
		if before != nil && before.collection != nil {
			now.collection = before.collection
		} else {
			now.collection = newCollection(v, b, due, k.started, k.host.Now())
		}
		withVotes, err := t.board(ctx, id)
		if errors.Is(err, card.ErrNoCard) { // it was deleted
			withVotes = b
		} else if err != nil {
			return nil, err
		}
		again, err := now.collection.advance(ctx, t.room, withVotes, k.host.Net.Offline())
		if err != nil {
			return nil, err
		}
		now.mailboxes, now.members = now.collection.awaitedMailboxes(v), now.collection.awaitedMembers
		if !again.IsZero() {
			work.at(again)
			break
		}
		username := k.usernameFor(ctx, card.Voter{Key: b.message.ClientKey})
		if author != nil {
			username = author.Username
		}
		work.add(author, chat.Draft{
			Room:     t.room.ID.String(),
			Username: username,
			Kind:     chat.KindMove,
			ReplyTo:  id,
			Move:     &chat.Move{Do: chat.DoClose},
			ClientID: clientid.Close.ID(id),
		})
	}
	if before == nil || !slices.Equal(before.mailboxes, now.mailboxes) || !slices.Equal(before.members, now.members) {
		k.host.Notify(chat.Changes{Rooms: map[string]string{v.Room.ID: hex.EncodeToString(b.message.Place())}})
	}
	return now, nil
}

// planReport adds an empty entry to work if a poll is still open a while after its closing time, and this device has written
// nothing since that time. Whoever gets the entry has all votes of this device, and need not wait for it (C7).
func (k *Manager) planReport(v *roomview.View, b *board, work *pendingWork) (isPlanned bool) {
	canBeClosed := v.Inside() && !v.IsContinued() && !b.isAbandoned(v)
	hasWritten := !v.Wrote[k.host.Device].Before(b.Until())
	if b.Opening().Type != chat.CardPoll || !canBeClosed || hasWritten {
		return false
	}
	if due := b.Until().Add(reportDelay); k.host.Now().Before(due) {
		work.at(due)
		return false
	}
	work.reports = true
	return true
}

// usernameFor returns the username under which the node writes on behalf of who. That is who's own name if the
// node has their key, and otherwise the node's default user.
func (k *Manager) usernameFor(ctx context.Context, who card.Voter) string {
	if own, ok := k.people.ProfileOf(who.Key); ok {
		return own.Name
	}
	name, _ := k.people.Person(ctx, "")
	return name
}
