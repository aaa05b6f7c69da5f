// Package invites provides the dialogs that create and revoke invites, and the dialogs that join a room by
// invite or on the local network.
package invites

import (
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// lifetime is how long an invite is valid.
type lifetime struct {
	time.Duration
	name string
}

// The limits that an invite can be given.
var (
	usualLife   = lifetime{chat.InviteLife, phrase.Week}
	inviteLives = []lifetime{{time.Hour, phrase.Hour}, {24 * time.Hour, phrase.OneDay}, usualLife, {chat.NeverExpires, phrase.Always}}
	inviteUses  = []int{1, 10, 100, 0} // 0 = no limit
)

func usesName(n int) string {
	if n == 0 {
		return kit.Tr(phrase.AnyTimes)
	}
	return kit.Lang().Number(uint64(n))
}

// ShowLink shows an invite link for room, as text and as a QR code. Changing the limits creates a new link;
// earlier links stay valid until they are revoked.
func (d *Dialogs) ShowLink(room chat.Room) {
	var (
		s     *kit.Sheet
		asked int // request counter, used to ignore stale replies
		ask   func()
	)
	o := chat.InviteOptions{Room: room.ID, Expires: usualLife.Duration}
	picture := kit.NewQRPicture()
	link := widget.NewLabel("")
	link.Truncation = fyne.TextTruncateEllipsis
	trouble := kit.NewRemark()
	reach := newReachNote(d.Host)
	open := d.newInviteList(room.ID)
	limits := inviteLimitsForm(func(change func(*chat.InviteOptions)) {
		change(&o)
		ask()
	})
	tell := func(made string) {
		link.SetText(made)
		reach.describe(made)
		words := ""
		if !picture.Set(made) {
			words = kit.Tr(phrase.NoPicture)
		}
		trouble.Set(words, false)
		kit.SetEnabled(&s.Action.Button, made != "")
		open.load()
	}
	ask = func() {
		asked++
		this, wanted := asked, o
		s.Action.Disable()
		s.Action.SetText(kit.Tr(phrase.CopyLink))
		create := func(ctx context.Context) (string, error) { return d.Node.Invite(ctx, wanted) }
		present.Fetch(d.Calls, create, func(made string, err error) {
			switch {
			case this != asked:
			case err != nil:
				s.Fail(err)
				tell("")
			default:
				s.Notice.Hide()
				tell(made)
			}
		})
	}
	square := kit.NewFold(kit.Tr(phrase.LinkPicture), kit.Column(4, container.NewCenter(picture.Raster), trouble.Text))
	s = kit.NewSheet(d.Win, inviteTitle(&room), kit.Tr(phrase.Close), kit.Tr(phrase.CopyLink), kit.Column(4,
		container.NewStack(kit.NewBackground(theme.ColorNameInputBackground, 10), link), reach.root,
		kit.Small(roomtext.InviteAccess(kit.Lang(), &room)+" "+kit.Tr(phrase.PhonesOwnCode)),
		kit.Column(0, limits, square.Root, open.fold.Root)), func() {
		d.App.Clipboard().SetContent(link.Text)
		s.Action.SetText(kit.Tr(phrase.Copied))
	})
	trouble.OnSize = s.Fit
	square.OnSize = s.Fit
	open.fold.OnSize = s.Fit
	open.OnFail = s.Fail
	reach.OnSize = s.Fit
	reach.question.OnAnswer = func(err error) {
		if err != nil {
			sheets.Fail(s.Notice, err)
			return
		}
		ask() // a link tells the guest whether its issuer searches
	}
	d.WatchMembers(s, func() { reach.describe(link.Text) })
	open.OnRevoke = func(i chat.Invite) {
		if i.Link == link.Text {
			ask() // replace the displayed link, which was revoked
		}
	}
	s.OfferBack(func() { d.ShowInvite(room) })
	s.Show()
	ask()
}

// inviteLimitsForm returns the selectors for an invite's lifetime and number of uses.
func inviteLimitsForm(changed func(change func(*chat.InviteOptions))) fyne.CanvasObject {
	livesLabel := kit.RowWords{Icon: theme.HistoryIcon(), Title: kit.Tr(phrase.InviteEnds)}
	lives := kit.NewChoiceRow(livesLabel, inviteLives, usualLife,
		func(l lifetime) string { return kit.Tr(l.name) }, func(l lifetime) {
			changed(func(o *chat.InviteOptions) { o.Expires = l.Duration })
		})
	uses := kit.NewChoiceRow(kit.RowWords{Icon: theme.AccountIcon(), Title: kit.Tr(phrase.InviteUses)}, inviteUses, 0,
		usesName, func(n int) { changed(func(o *chat.InviteOptions) { o.Uses = n }) })
	return kit.Column(0, lives, uses)
}

// inviteList is a collapsible list of a room's valid invites.
type inviteList struct {
	OnRevoke func(chat.Invite)
	OnFail   func(error)

	fold    *kit.Fold
	list    *fyne.Container
	dialogs *Dialogs
	room    string // room ID
}

func (d *Dialogs) newInviteList(room string) *inviteList {
	l := &inviteList{list: kit.Column(4), dialogs: d, room: room}
	l.fold = kit.NewFold(d.Actions().InviteList(room, nil).Title, l.list)
	return l
}

// load brings the list up to date.
func (l *inviteList) load() {
	read := func(ctx context.Context) ([]chat.Invite, error) { return l.dialogs.Node.Invites(ctx, l.room) }
	present.Fetch(l.dialogs.Calls, read, func(open []chat.Invite, err error) {
		if err != nil {
			l.OnFail(err)
			return
		}
		l.list.RemoveAll()
		for _, item := range l.dialogs.Actions().InviteList(l.room, open).Items {
			at := slices.IndexFunc(open, func(i chat.Invite) bool { return i.ID == item.ID })
			l.list.Add(l.row(item, open[at]))
		}
		l.fold.OnSize()
	})
}

// row draws the item that describes i. Its button revokes i without a confirmation.
func (l *inviteList) row(item action.Action, i chat.Invite) fyne.CanvasObject {
	var revoke action.Action
	if item.Dialog != nil {
		revoke = item.Dialog.Submit
	}
	button := kit.NewDangerButton(revoke.Label, func() { l.revoke(revoke, i) })
	button.Hidden = !revoke.Offered()
	words := kit.RowWords{Icon: theme.MailSendIcon(), Title: item.Label, Below: item.Below}
	return kit.WithButton(kit.NewRow(words, nil), button)
}

// revoke runs the action a, which revokes i.
func (l *inviteList) revoke(a action.Action, i chat.Invite) {
	l.dialogs.Run(a, nil, func(err error) {
		if err != nil {
			l.OnFail(err)
			return
		}
		l.load()
		l.OnRevoke(i)
	})
}

// Dialogs opens the dialogs for inviting and joining.
type Dialogs struct {
	*sheets.Host
	// OnMailbox opens the dialog for a mailbox link that was entered instead of an invite. It may be nil.
	OnMailbox func(link string) *kit.Sheet

	Node Node

	// OnPhones opens the dialog that lets phones join a room. It is nil if the node does not serve phones.
	OnPhones func(chat.Room)
	// OnPeople opens the dialog that adds people known from other rooms. It may be nil.
	OnPeople func(chat.Room)
	// NearbyEvery returns the polling interval for nearby rooms.
	NearbyEvery func() time.Duration
}

// Node is the part of a node that this package uses.
type Node interface {
	Invite(ctx context.Context, o chat.InviteOptions) (string, error)
	Invites(ctx context.Context, room string) ([]chat.Invite, error)
	Room(ctx context.Context, ref string) (chat.Room, error)
	SetRoomSettings(ctx context.Context, room string, s chat.RoomSettings) error
	JoinRoom(ctx context.Context, invite string) (chat.Room, error)
	Nearby(ctx context.Context) ([]chat.Nearby, error)
}
