package action

import (
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
)

// In this file, a room ID of "" stands for the reader's own mailboxes.

// IDs of the actions of a mailbox.
const (
	IDSettle   = "settle"
	IDUnsettle = "unsettle"
	IDRecover  = "recover"
)

// IDs of the fields of [Set.AddMailbox]. FieldForce also applies to [Set.Settle].
const (
	FieldLink   = "link"
	FieldSettle = "settle"
	FieldForce  = "force"
)

// MayChangeMailboxes reports whether the reader can change the mailboxes of r.
func MayChangeMailboxes(r *chat.Room) bool { return roomtext.MayWrite(r) && (r.Admin || r.Private()) }

// MailboxList describes a list of mailboxes, apart from its lines.
type MailboxList struct {
	Room      string
	Title     string
	About     string
	Notes     []string
	MayChange bool
}

// MayAdd reports whether the reader can add a mailbox while the list has count of them.
func (l MailboxList) MayAdd(count int) bool { return l.MayChange && count < chat.MaxMailboxes }

func (s Set) mailboxList(room string, mayChange bool) MailboxList {
	return MailboxList{
		Room:      room,
		Title:     s.Lang.Tr(phrase.Mailbox),
		About:     s.Lang.Tr(phrase.MailboxAbout),
		MayChange: mayChange,
	}
}

// RoomMailboxes describes the list of the mailboxes of r.
func (s Set) RoomMailboxes(r *chat.Room) MailboxList {
	list := s.mailboxList(r.ID, MayChangeMailboxes(r))
	if len(r.Settlers) > 0 { // listed separately, since members can settle the order too
		list.Notes = append(list.Notes, s.Lang.Tr(phrase.SettledBy, locale.Args{"Names": s.Lang.Names(r.Settlers)}))
	}
	if len(r.Mailboxes) == 0 && !list.MayChange {
		list.Notes = append(list.Notes, s.Lang.Tr(phrase.MailboxAskAdmin))
	}
	return list
}

// OwnMailboxes describes the list of the reader's own mailboxes.
func (s Set) OwnMailboxes() MailboxList {
	list := s.mailboxList("", true)
	list.Notes = []string{s.Lang.Tr(phrase.MailboxMine)}
	return list
}

func (s Set) showRoomMailboxes(r *chat.Room) Action {
	if !roomtext.MayWrite(r) {
		return Action{}
	}
	return s.showMailboxes(phrase.Mailbox, s.RoomMailboxes(r))
}

// showMailboxes opens list, with a line for each mailbox.
func (s Set) showMailboxes(label string, list MailboxList) Action {
	room := list.Room
	node := capability.Of(s.Node).Mailboxes
	if node == nil {
		return Action{}
	}
	return Action{
		ID:    "mailboxes",
		Label: s.Lang.Tr(label),
		Icon:  IconMailbox,
		Load: func(ctx context.Context) (*Dialog, error) {
			v, err := s.Node.View(ctx)
			if err != nil {
				return nil, err
			}
			boxes, err := node.Mailboxes(ctx, room)
			d := &Dialog{Title: list.Title, Text: list.About, Notes: list.Notes, Live: true}
			for _, b := range boxes {
				line := Action{
					ID:    b.PeerID,
					Label: roomtext.MailboxName(s.Lang, b),
					Below: s.MailboxState(&v, room, b),
					Icon:  IconMailbox,
				}
				if list.MayChange {
					line.Dialog = &Dialog{Title: line.Label, Text: line.Below, Items: s.OfMailbox(&v, room, b)}
				}
				d.Items = append(d.Items, line)
			}
			if list.MayAdd(len(boxes)) {
				d.Items = append(d.Items, s.AddMailbox(room))
			}
			return d, err
		},
	}
}

// MailboxState returns a mailbox's status line: whether it is online, is full, and settles the order.
func (s Set) MailboxState(v *chat.View, room string, b chat.Mailbox) string {
	words := []string{s.mailboxPresence(b.Online)}
	switch b.Full {
	case chat.FullForFiles:
		words = append(words, s.Lang.Tr(phrase.MailboxNoFiles))
	case chat.FullForAll:
		words = append(words, s.Lang.Tr(phrase.MailboxNoSpace))
	}
	stopped := slices.ContainsFunc(v.Warnings, func(w chat.Warning) bool {
		r, _ := roomtext.FindRoom(v.Rooms, w.RoomID)
		concernsRoom := w.RoomID == room || (room == "" && r.Private())
		return w.StopsSettling() && slices.Contains(w.Members, b.Name) && concernsRoom
	})
	switch {
	case stopped:
		words = append(words, s.Lang.Tr(phrase.SettlesNothing))
	case b.Settles && b.Votes:
		words = append(words, s.Lang.Tr(phrase.Settles))
	case b.Settles:
		words = append(words, s.Lang.Tr(phrase.SettlesSoon))
	case b.Votes:
		words = append(words, s.Lang.Tr(phrase.SettlesStill))
	}
	return strings.Join(words, " · ")
}

// Offline reports whether this computer has no network, in which case it cannot tell whether a peer is down.
func Offline(warnings []chat.Warning) bool {
	return slices.ContainsFunc(warnings, func(w chat.Warning) bool { return w.Kind == chat.WarnNoNetwork })
}

// OfMailbox returns the actions for a mailbox that the reader may change.
func (s Set) OfMailbox(v *chat.View, room string, b chat.Mailbox) []Action {
	if !b.Online && b.Votes && !Offline(v.Warnings) { // an offline mailbox cannot hand back its votes
		return []Action{s.GoOnWithout(v.Rooms, room, b)}
	}
	return []Action{s.ToggleSettling(room, b), s.removeMailbox(room, b)}
}

// The following actions need a node that implements chat.Mailboxes.

// AddMailbox asks for the link of a mailbox, and adds the mailbox to a room. If some members run a version in which nobody
// can settle the order, the result of submitting is a dialog that also has FieldForce.
func (s Set) AddMailbox(room string) Action {
	d := &Dialog{Title: s.Lang.Tr(phrase.MailboxAdd), Notes: []string{s.Lang.Tr(phrase.MailboxHow)}, Fields: []Field{
		{ID: FieldLink, Kind: Text, Label: s.Lang.Tr(phrase.MailboxLink), About: s.Lang.Tr(phrase.MailboxHint)},
		{
			ID:    FieldSettle,
			Kind:  Check,
			Label: s.Lang.Tr(phrase.Settle),
			About: s.Lang.Tr(phrase.SettleCost),
			Value: Checked,
		},
	}}
	d.Submit = s.submit(phrase.MailboxAddNow, func(ctx context.Context, v Values) (Result, error) {
		o := chat.MailboxOptions{
			Link:   v.Get(FieldLink),
			Room:   room,
			Settle: v.Get(FieldSettle) == Checked,
			Force:  v.Get(FieldForce) == Checked,
		}
		b, err := capability.Of(s.Node).Mailboxes.AddMailbox(ctx, o)
		if o.Settle && !o.Force && chat.CodeOf(err) == chat.CodeConflict {
			return s.offerForce(d, v, err), nil
		}
		return Result{Notice: s.Lang.Tr(phrase.YouAddedMailbox, named(b.Name))}, err
	})
	return Action{ID: "add", Label: d.Title, Icon: IconAdd, Dialog: d}
}

// offerForce shows the form d again, with its values and a field that overrides the error: some members run a version
// in which nobody can settle the order.
func (s Set) offerForce(d *Dialog, v Values, err error) Result {
	again := d.filledWith(v)
	who, _ := s.Lang.Explain(err) // the hint applies to the command line
	again.Title, again.Text = s.Lang.Tr(phrase.SettleOld), who
	again.Fields = append(again.Fields, Field{
		ID:    FieldForce,
		Kind:  Check,
		Label: s.Lang.Tr(phrase.SettleAnyway),
		About: s.Lang.Tr(phrase.SettleOldAbout),
	})
	return Result{Dialog: again}
}

// AsSettler describes the member m of r as a mailbox, which is the form that the actions for settling take.
func AsSettler(r *chat.Room, m *chat.Member) chat.Mailbox {
	return chat.Mailbox{
		Name:    m.Title,
		PeerID:  m.PeerID,
		Online:  m.Self || m.State == chat.PeerConnected,
		Settles: roster.Settles(r, m),
	}
}

// ToggleSettling returns [Set.Unsettle] if b settles the order, and [Set.Settle] otherwise.
func (s Set) ToggleSettling(room string, b chat.Mailbox) Action {
	if b.Settles {
		return s.Unsettle(room, b)
	}
	return s.Settle(room, b)
}

// Settle lets b, which may also describe a member, settle the order of a room. It offers FieldForce as [Set.AddMailbox] does.
func (s Set) Settle(room string, b chat.Mailbox) Action {
	d := &Dialog{Title: s.Lang.Tr(phrase.SettleAsk, named(roomtext.MailboxName(s.Lang, b))), Text: s.Lang.Tr(phrase.SettleCost)}
	d.Submit = s.submit(phrase.Settle, func(ctx context.Context, v Values) (Result, error) {
		o := chat.SettleOptions{Room: room, Who: b.PeerID, On: true, Force: v.Get(FieldForce) == Checked}
		err := capability.Of(s.Node).Mailboxes.Settle(ctx, o)
		if !o.Force && chat.CodeOf(err) == chat.CodeConflict {
			return s.offerForce(d, v, err), nil
		}
		return Result{}, err
	})
	return Action{ID: IDSettle, Label: s.Lang.Tr(phrase.Settle), Icon: IconTick, Dialog: d}
}

// Unsettle stops b, which may also describe a member, from settling the order of a room.
func (s Set) Unsettle(room string, b chat.Mailbox) Action {
	return Action{
		ID:    IDUnsettle,
		Label: s.Lang.Tr(phrase.SettleStop),
		Icon:  IconBlock,
		Dialog: &Dialog{
			Title: s.Lang.Tr(phrase.SettleStopAsk, named(roomtext.MailboxName(s.Lang, b))),
			Text:  s.Lang.Tr(phrase.SettleStopSure, named(roomtext.MailboxName(s.Lang, b))),
			Submit: s.submit(phrase.SettleStop, effect(func(ctx context.Context) error {
				return capability.Of(s.Node).Mailboxes.Settle(ctx, chat.SettleOptions{Room: room, Who: b.PeerID})
			})),
		},
	}
}

func (s Set) removeMailbox(room string, b chat.Mailbox) Action {
	return Action{
		ID:     "remove",
		Label:  s.Lang.Tr(phrase.Remove),
		Icon:   IconTrash,
		Danger: true,
		Dialog: s.confirm(
			s.Lang.Tr(phrase.MailboxRemove, named(roomtext.MailboxName(s.Lang, b))), s.Lang.Tr(phrase.MailboxRemoveSure), phrase.Remove,
			func(ctx context.Context) error {
				return capability.Of(s.Node).Mailboxes.RemoveMailbox(ctx, room, b.PeerID)
			},
		),
	}
}

// mailboxPresence is shorter than presence, so that the rest of a mailbox's status line fits.
func (s Set) mailboxPresence(online bool) string {
	if online {
		return s.Lang.Tr(phrase.Present)
	}
	return s.Lang.Tr(phrase.MailboxAbsentWord)
}
