package mailboxes

import (
	"cmp"
	"context"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
)

// Offer returns the label and the action of the button on the banner of a room. The action is nil if there is none.
func (d *Dialogs) Offer(room *chat.Room) (string, func()) {
	goOn := d.RecoveryAction(room)
	w := roomtext.CauseOf(d.Warnings(), room.ID)
	repairable := w.Kind == chat.WarnMailboxRestored && w.Admin && len(w.Members) > 0
	if !repairable || d.offline() {
		return d.Actions().GoOnWithout(d.Rooms(), room.ID, chat.Mailbox{}).Label, goOn
	}
	return kit.Tr(phrase.Repair), func() {
		about := kit.Tr(phrase.RepairAbout, named(chat.Mailbox{Name: w.Members[0]}))
		d.ask(kit.Tr(phrase.Repair), about, kit.Tr(phrase.Cancel), kit.Tr(phrase.Repair), func(s *kit.Sheet) {
			actions := d.Actions()
			d.work(s, kit.Tr(phrase.Repairing), func(ctx context.Context) error {
				return d.repair(ctx, actions, w.RoomID, w.Members[0])
			})
		})
	}
}

// repair recovers a room whose order is made final by the computer called who, after that computer was restored from a
// backup. Anybody but the room's creator must withdraw the computer's role before recovering, so repair gives the role
// back at the end, even if the recovery has failed.
func (d *Dialogs) repair(ctx context.Context, actions action.Set, room, who string) error {
	err := d.Actor.RecoverRoom(ctx, room)
	if chat.CodeOf(err) == chat.CodeForbidden {
		err = actions.RecoverWithout(ctx, room, chat.Mailbox{Name: who}, false)
	} else if chat.CodeOf(err) == chat.CodeInvalid { // another member has already recovered the room
		err = nil
	}
	return cmp.Or(err, d.Node.Settle(ctx, chat.SettleOptions{Room: room, Who: who, On: true, Force: true}))
}
