package cards

import (
	"context"
	"maps"
	"slices"
	"sync"

	"tertulia/chat"
	"tertulia/internal/async/wake"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// SpeakerPruner takes people who left a room, or were removed, off its open speaker lists. The card rules ignore
// membership and cannot be changed, so every node that chairs a list sends the ordinary move that lowers a
// hand. Older versions and minutes therefore show the same list.
type SpeakerPruner struct {
	manager *Manager
	due     sync.Map    // set of IDs of rooms that somebody may have left
	wake    wake.Signal // signals that due has grown
}

// NewSpeakerPruner returns a new [SpeakerPruner] for the rooms of k.
func NewSpeakerPruner(k *Manager) *SpeakerPruner { return &SpeakerPruner{manager: k, wake: wake.New()} }

// OnCommit wakes Run if a commit may have removed somebody from the room, or has a move of an unlinked device. It is called
// on the room's goroutine for every commit.
func (u *SpeakerPruner) OnCommit(r *replica.Room, w *storage.Write) {
	mayRemove := func(e storage.Entry) bool {
		isAdminAction := e.Entry.Kind == ordering.LineRemoved || e.Entry.Kind == ordering.LineDecision
		isDeparture := e.Entry.Kind == ordering.LineLeft || e.Entry.Kind == ordering.KindLeave
		return isAdminAction || isDeparture
	}
	isMoveOfUnlinked := func(e storage.Entry) bool {
		v := r.View()
		return e.Entry.Kind == ordering.LineMove && v != nil && v.UnlinkedAtMS[e.Entry.Origin.Device] != 0
	}
	if !slices.ContainsFunc(w.Entries, mayRemove) && !slices.ContainsFunc(w.Entries, isMoveOfUnlinked) {
		return
	}
	u.due.Store(r.ID, true)
	u.wake.Wake()
}

// Run waits for ready to be closed, then takes departed people off speaker lists, moves the votes of merged entries, and undoes
// those of unlinked devices, until ctx is done. It first checks all rooms, in case the node stopped between a removal and the corresponding move.
func (u *SpeakerPruner) Run(
	ctx context.Context,
	ready <-chan struct{},
	send func(context.Context, chat.Draft) (chat.Sent, error),
) error {
	select {
	case <-ready:
	case <-ctx.Done():
	}
	for first := true; ctx.Err() == nil; first = false {
		for _, r := range u.manager.rooms.All() {
			_, due := u.due.LoadAndDelete(r.ID)
			needsCheck := due || first
			if !needsCheck || !r.Running() || u.manager.host.Mailbox {
				continue
			}
			r.AwaitFirstTurn(ctx)
			if err := u.LowerHands(ctx, r, nil, send); err != nil && ctx.Err() == nil {
				r.Log.Debug("could not take a removed person off a list of speakers", "err", err)
			}
			if err := u.manager.MoveMergedVotes(ctx, r); err != nil && ctx.Err() == nil {
				r.Log.Debug("could not move the votes of a merged entry", "err", err)
			}
			if err := u.manager.UndoVotesOfUnlinked(ctx, r); err != nil && ctx.Err() == nil {
				r.Log.Warn("could not undo the votes of an unlinked device", "err", err)
			}
		}
		select {
		case <-u.wake:
		case <-ctx.Done():
		}
	}
	return nil
}

// LowerHands takes departed people off the speaker lists that this node chairs. The devices in leaving count
// as departed already: a node calls LowerHands before it leaves a room, because no other chair may remain.
func (u *SpeakerPruner) LowerHands(
	ctx context.Context,
	r *replica.Room,
	leaving []ordering.DeviceKey,
	send func(context.Context, chat.Draft) (chat.Sent, error),
) error {
	var lists []*board
	err := u.manager.withRoomCards(ctx, r, func(t *roomCards) error {
		all, err := t.listed(ctx)
		lists = slices.DeleteFunc(slices.Clone(all), func(b *board) bool {
			return b.Opening().Type != chat.CardSpeakers || b.Close() != nil
		})
		return err
	})
	if err != nil || len(lists) == 0 {
		return err
	}
	if err := r.Refresh(ctx); err != nil { // the view may not have the removal yet
		return err
	}
	v := r.View()
	staying := maps.Clone(v.Member)
	for _, d := range leaving {
		delete(staying, d)
	}
	gone := formerPeople(&roomview.View{Member: staying, Authors: v.Authors, Phones: v.Phones})
	for _, b := range lists {
		id, chair := b.message.ID.String(), u.manager.usernameFor(ctx, card.Voter{Key: b.message.ClientKey})
		found, err := u.manager.Cards(ctx, chat.CardQuery{Room: r.ID.String(), Username: chair, IDs: []string{id}})
		if err != nil {
			return err
		}
		if len(found) == 0 || !found[0].Chair {
			continue
		}
		for _, item := range found[0].Items {
			if item.Done || !gone[item.ID] {
				continue
			}
			lower := chat.Draft{
				Room:     r.ID.String(),
				Username: chair,
				Kind:     chat.KindMove,
				ReplyTo:  id,
				Move:     &chat.Move{Do: chat.DoLower, Item: item.ID},
			}
			if _, err := send(ctx, lower); err != nil && chat.CodeOf(err) != chat.CodeNotFound { // another chair may have been faster
				return err
			}
		}
	}
	return nil
}

// formerPeople returns the ids of the people who have written in a room and no longer can.
func formerPeople(v *roomview.View) map[string]bool {
	gone := map[string]bool{}
	for _, authors := range v.Authors {
		for _, a := range authors {
			gone[card.Voter{Key: a.Person}.ID()] = true
		}
	}
	for _, p := range v.Phones.List {
		gone[card.Voter{Key: p.Person}.ID()] = true
	}
	for key := range v.Writers(func(ordering.DeviceKey, storage.Author) bool { return true }) {
		delete(gone, card.Voter{Key: key}.ID())
	}
	return gone
}

// isAbandoned reports whether a card is open and no remaining member can close it. Administrators and the author can
// close any card, and the device that wrote it can close a timed one.
func (b *board) isAbandoned(v *roomview.View) bool {
	if b.Close() != nil || !v.Inside() || len(v.Admins()) > 0 {
		return false
	}
	author := b.message.ClientKey
	if v.Member[b.message.ID.Origin.Device] {
		return b.Until().IsZero() && formerPeople(v)[card.Voter{Key: author}.ID()]
	}
	return len(v.Writers(func(_ ordering.DeviceKey, a storage.Author) bool { return a.Person == author })) == 0
}
