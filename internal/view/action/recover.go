package action

import (
	"cmp"
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
)

// GoOnWithout recovers room, one of rooms, without the lost computer b that settles its order. If b is one of the
// reader's own mailboxes, all direct conversations and notes that depend on it are recovered too. The node must
// implement chat.Mailboxes.
func (s Set) GoOnWithout(rooms []chat.Room, room string, b chat.Mailbox) Action {
	return Action{
		ID:     IDRecover,
		Label:  s.Lang.Tr(phrase.SettleLostGo),
		Icon:   IconTrash,
		Danger: true,
		Load: func(ctx context.Context) (*Dialog, error) {
			node := capability.Of(s.Node).Mailboxes
			isLost := func(o chat.Mailbox) bool { return o.PeerID == b.PeerID }
			open, _ := roomtext.FindRoom(rooms, room)
			var mine []chat.Mailbox
			if room == "" || open.Private() {
				mine, _ = node.Mailboxes(ctx, "") // ignore the error: a guest has no mailboxes
			}
			listed := slices.ContainsFunc(mine, isLost)
			own := room == "" || listed
			isMailbox := own || slices.ContainsFunc(open.Mailboxes, isLost)
			freed, rest := s.heldUp(rooms, room, b, own)
			text := s.Lang.Tr(phrase.SettleLostAbout, named(b.Name))
			if isMailbox {
				text += " " + s.Lang.Tr(phrase.SettleLostGone)
			}
			if own {
				text += " " + s.Lang.Tr(phrase.SettleLostMine)
			}
			if len(rest) > 0 {
				text += " " + s.Lang.Tr(phrase.SettleLostRest, locale.Args{"Names": s.Lang.Names(rest)})
			}
			title := s.Lang.Tr(phrase.SettleLost, named(b.Name))
			return s.confirm(title, text, phrase.SettleLostGo, func(ctx context.Context) (first error) {
				if listed {
					first = node.RemoveMailbox(ctx, "", b.PeerID)
				}
				for _, id := range freed {
					first = cmp.Or(first, s.RecoverWithout(ctx, id, b, isMailbox))
				}
				return first
			}), nil
		},
	}
}

// heldUp returns the IDs of the rooms that are recovered together with room, and the names of the other rooms that
// wait for b.
func (s Set) heldUp(rooms []chat.Room, room string, b chat.Mailbox, own bool) (freed, rest []string) {
	for _, r := range rooms {
		waits := slices.ContainsFunc(r.Mailboxes, func(o chat.Mailbox) bool {
			return o.PeerID == b.PeerID && (o.Votes || o.Settles)
		})
		recoveredToo := waits && own && r.Private()
		switch {
		case r.ID == room || recoveredToo:
			freed = append(freed, r.ID)
		case waits && r.Kind == chat.Direct:
			rest = append(rest, s.Lang.Tr(phrase.SettleLostWith, named(r.Name)))
		case waits:
			rest = append(rest, roomtext.QuotedName(r.Name))
		}
	}
	return freed, rest
}

// RecoverWithout removes the mailbox b from a room, or ends the member b's settling role, and then recovers the room to
// reclaim b's votes.
func (s Set) RecoverWithout(ctx context.Context, room string, b chat.Mailbox, isMailbox bool) (err error) {
	node := capability.Of(s.Node).Mailboxes
	if isMailbox {
		err = node.RemoveMailbox(ctx, room, b.PeerID)
	} else {
		err = node.Settle(ctx, chat.SettleOptions{Room: room, Who: cmp.Or(b.PeerID, b.Name)})
	}
	if err != nil && chat.CodeOf(err) != chat.CodeNotFound { // CodeNotFound means that b was already removed
		return err
	}
	if err := s.Node.RecoverRoom(ctx, room); chat.CodeOf(err) != chat.CodeInvalid { // CodeInvalid means that the room needs no recovery
		return err
	}
	return nil
}
