package rooms

import (
	"context"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/members"
	"tertulia/ui/internal/sheets"
)

// Dialogs opens the dialogs that create, describe, configure and leave a room.
type Dialogs struct {
	*sheets.Host
	Node    Node
	Members *members.Dialogs

	// Leave hides a room, makes the call that leaves it, and calls done with the result.
	Leave func(room string, call func(context.Context) error, done func(error))
	// OnLeave is called just before a room is removed from the list.
	OnLeave func()
	// OnJoin is called with an invite that was pasted in place of a name.
	OnJoin func(invite string)
	// OnImport is called when the user chooses to import a history instead of creating a room.
	OnImport func()
	// MailboxPart returns the mailbox section for a room's dialog s. It is nil if the node does not support
	// mailboxes.
	MailboxPart func(s *kit.Sheet, room chat.Room) fyne.CanvasObject
}

// Node is the part of a node that the room dialogs use.
type Node interface {
	present.MembersNode
	present.InviteNode
	CreateRoom(ctx context.Context, name string, order chat.Order) (chat.Room, error)
	SetRoomSettings(ctx context.Context, room string, s chat.RoomSettings) error
	SwitchOrder(ctx context.Context, room string, order chat.Order) error
	RecoverRoom(ctx context.Context, room string) error
	LeaveRoom(ctx context.Context, room string) error
	DeleteRoom(ctx context.Context, room string, force bool) error
	AnswerRequest(ctx context.Context, room string, accept bool) error
}

// allOrders lists the ordering modes, default first.
var allOrders = []chat.Order{chat.Lamport, chat.Leader}

// AskNewRoom asks for a new room's name and for contacts to invite. Advanced options start collapsed.
func (d *Dialogs) AskNewRoom() {
	var s *kit.Sheet
	order, about := chat.Lamport, kit.Small(roomtext.OrderAbout(kit.Lang(), chat.Lamport))
	orders := kit.Selection(allOrders, order, kit.Lang().OrderName, func(o chat.Order) {
		order = o
		kit.SetParagraph(about, roomtext.OrderAbout(kit.Lang(), o))
		s.Fit()
	})
	more := kit.NewFold(kit.Tr(phrase.Advanced), kit.Column(2, kit.Labelled(kit.Tr(phrase.OrderLabel), orders), about))
	name := sheets.NewNameField(kit.Tr(phrase.RoomName), kit.Tr(phrase.RoomNameHint))
	bring := kit.NewStepRow(theme.HistoryIcon(), kit.Tr(phrase.Import), "", func() {
		s.Hide()
		d.OnImport()
	})
	const inSight = 3 // visible rows
	g := newInviteePicker(inSight)
	known := kit.Labelled(kit.Tr(phrase.InviteKnown), g.Root)
	known.Hide()
	body := kit.Column(6, name.Root, known, kit.Column(0, bring, more.Root))
	s = kit.NewSheet(d.Win, kit.Tr(phrase.NewRoom), kit.Tr(phrase.Cancel), kit.Tr(phrase.Start), body, name.Submit)
	name.Remark.OnSize, more.OnSize = s.Fit, s.Fit
	name.OnSubmit = func(name string) {
		people, ok := g.people(s)
		if !ok || !s.Begin() {
			return
		}
		s.HoldKeys()
		create := func(ctx context.Context) (chat.Room, error) { return d.Node.CreateRoom(ctx, name, order) }
		present.Fetch(d.Calls, create, func(room chat.Room, err error) {
			if err == nil && s.Popup.Visible() { // after Cancel, the user may be typing elsewhere
				d.OnEnter(room) // before the held keys are typed
			}
			s.Done(err)
			if err == nil && len(people) > 0 {
				d.invite(room.ID, people)
			}
		})
	}
	g.connect(s, func() {})
	name.OnInvite = func(text string) {
		s.Hide()
		d.OnJoin(text)
	}
	s.First = name.Entry
	s.Show()
	WithContacts(d.Calls, d.Node, d.Rooms(), func(contacts []present.Contact, err error) {
		s.Fail(err)
		kit.SetVisible(known, g.offer(contacts, ""))
		s.Fit()
	})
}

// CreateRoom makes a room and opens it.
func (d *Dialogs) CreateRoom(name string, order chat.Order, done func(error)) {
	d.Enter(func(ctx context.Context) (chat.Room, error) { return d.Node.CreateRoom(ctx, name, order) }, done)
}
