package ui

import (
	"context"
	"image"
	"image/color"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"
	"rsc.io/qr"

	"tertulia/chat"
)

// life is how long an invite is valid.
type life struct {
	time.Duration
	name string
}

// The limits that an invite can be given.
var (
	usualLife   = life{chat.InviteLife, textWeek}
	inviteLives = []life{{time.Hour, textHour}, {24 * time.Hour, textOneDay}, usualLife, {chat.NeverExpires, textAlways}}
	inviteUses  = []int{1, 10, 100, 0} // 0 = no limit
)

func usesName(n int) string {
	if n == 0 {
		return tr(textAnyTimes)
	}
	return count(uint64(n))
}

// showInvite shows a link into a room, as text and as a picture for a camera. Other
// limits make another link; those made before stay valid until they are revoked.
func (d *inviteDialogs) showInvite(room chat.Room) {
	var (
		s     *sheet
		asked int // links asked for; an answer to an earlier one is forgotten
		ask   func()
	)
	o := chat.InviteOptions{Room: room.ID, Expires: usualLife.Duration}
	picture := newQRPicture()
	link := widget.NewLabel("")
	link.Truncation = fyne.TextTruncateEllipsis
	trouble := newRemark()
	open := d.newInviteList(room.ID)
	limits := inviteLimitsForm(func(change func(*chat.InviteOptions)) {
		change(&o)
		ask()
	})
	tell := func(made string) {
		link.SetText(made)
		words := ""
		if !picture.set(made) {
			words = tr(textNoPicture)
		}
		trouble.say(words, false)
		enable(&s.act.Button, made != "")
		open.load()
	}
	ask = func() {
		asked++
		this, wanted := asked, o
		s.act.Disable()
		s.act.SetText(tr(textCopyLink))
		fetch(d.calls, func(ctx context.Context) (string, error) { return d.node.Invite(ctx, wanted) }, func(made string, err error) {
			switch {
			case this != asked:
			case err != nil:
				s.fail(err)
				tell("")
			default:
				s.notice.hide()
				tell(made)
			}
		})
	}
	about := textInviteAbout
	if slices.Contains(room.Rules, chat.RuleAsk) {
		about = textInviteAsk
	}
	s = newSheet(d.win, tr(textInviteTo, args{"Room": visibleLine(room.Name)}), tr(textClose), tr(textCopyLink), column(4,
		small(tr(about)), container.NewCenter(picture.raster), trouble.text,
		container.NewStack(newGround(theme.ColorNameInputBackground, 10), link), limits, open.fold.root), func() {
		d.app.Clipboard().SetContent(link.Text)
		s.act.SetText(tr(textCopied))
	})
	trouble.OnSize, open.fold.OnSize, open.OnFail = s.fit, s.fit, s.fail
	open.OnRevoke = func(i chat.Invite) {
		if i.Link == link.Text {
			ask() // for another in its place
		}
	}
	s.show()
	ask()
}

// inviteLimitsForm asks how long an invite is good for, and how often.
func inviteLimitsForm(changed func(change func(*chat.InviteOptions))) fyne.CanvasObject {
	lives := selection(inviteLives, usualLife, func(l life) string { return tr(l.name) }, func(l life) {
		changed(func(o *chat.InviteOptions) { o.Expires = l.Duration })
	})
	uses := selection(inviteUses, 0, usesName, func(n int) {
		changed(func(o *chat.InviteOptions) { o.Uses = n })
	})
	return column(4, setting(tr(textInviteEnds), lives), setting(tr(textInviteUses), uses))
}

// inviteList has the invites of a room that are open, in a fold.
type inviteList struct {
	OnRevoke func(chat.Invite)
	OnFail   func(error)

	fold    *fold
	list    *fyne.Container
	dialogs *inviteDialogs
	room    string // id
}

func (d *inviteDialogs) newInviteList(room string) *inviteList {
	l := &inviteList{list: column(4), dialogs: d, room: room}
	l.fold = newFold(tr(textInvites), padded(0, 0, 0, 10, l.list)) // at the right is the bar that scrolls
	return l
}

// load brings the list up to date.
func (l *inviteList) load() {
	fetch(l.dialogs.calls, func(ctx context.Context) ([]chat.Invite, error) { return l.dialogs.node.Invites(ctx, l.room) }, func(open []chat.Invite, err error) {
		if err != nil {
			l.OnFail(err)
			return
		}
		l.list.RemoveAll()
		for _, i := range slices.Backward(open) {
			words := column(-10, paragraph(visibleLine(i.By), theme.SizeNameText, theme.ColorNameForeground, false), small(inviteLimits(&i, l.dialogs.calls.now())))
			var revoke fyne.CanvasObject
			if i.Revocable {
				revoke = container.NewCenter(newButton(tr(textRevoke), nil, func() { l.revoke(i) }))
			}
			l.list.Add(container.NewBorder(nil, nil, nil, revoke, words))
		}
		l.fold.OnSize()
	})
}

func (l *inviteList) revoke(i chat.Invite) {
	l.dialogs.calls.act(func(ctx context.Context) error { return l.dialogs.node.RevokeInvite(ctx, l.room, i.ID) }, func(err error) {
		if err != nil {
			l.OnFail(err)
			return
		}
		l.load()
		l.OnRevoke(i)
	})
}

// inviteLimits says until when an invite is valid, and how many came by it.
func inviteLimits(i *chat.Invite, now time.Time) string {
	joined := count(uint64(i.Used))
	if i.Uses > 0 {
		joined = tr(textSomeOfAll, args{"Some": joined, "All": count(uint64(i.Uses))})
	}
	return textOfExpiry(i.Expires, now) + " · " + tr(textInviteJoined, args{"Count": joined})
}

func textOfExpiry(t, now time.Time) string {
	if t.IsZero() {
		return tr(textAlways)
	}
	return tr(textExpires, args{"When": textOfTime(t, now)})
}

// qrPicture is a text as a QR code: black on white in every theme, each module
// a whole number of the screen's pixels, and the quiet zone around that readers
// need.
type qrPicture struct {
	raster *canvas.Raster
	code   *qr.Code
}

const sizeQR float32 = 292 // 4 pixels a module up to version 12, 3 up to 16

const quietZone = 4 // modules, ISO/IEC 18004

func newQRPicture() *qrPicture {
	p := &qrPicture{}
	p.raster = canvas.NewRaster(p.draw)
	p.raster.SetMinSize(fyne.NewSize(sizeQR, sizeQR))
	return p
}

// set shows a link, or nothing for ""; false when it is too long for a code.
// Links mean the same in capitals, and those take a third less room.
func (p *qrPicture) set(link string) bool {
	p.code = nil
	var err error
	if link != "" {
		p.code, err = qr.Encode(strings.ToUpper(link), qr.L)
	}
	p.raster.Refresh()
	return err == nil
}

func (p *qrPicture) draw(w, h int) image.Image {
	img := image.NewPaletted(image.Rect(0, 0, w, h), color.Palette{color.White, color.Black})
	if p.code == nil {
		return img
	}
	module := min(w, h) / (p.code.Size + 2*quietZone)
	left, top := (w-module*p.code.Size)/2, (h-module*p.code.Size)/2
	for y := range p.code.Size * module {
		for x := range p.code.Size * module {
			if p.code.Black(x/module, y/module) {
				img.SetColorIndex(left+x, top+y, 1)
			}
		}
	}
	return img
}

// inviteDialogs are the sheets that make invites and join by one.
type inviteDialogs struct {
	*host
	node inviteNode

	// nearbyEvery returns how often to ask for the rooms nearby.
	nearbyEvery func() time.Duration
}

// inviteNode is what invites need of a node.
type inviteNode interface {
	Invite(ctx context.Context, o chat.InviteOptions) (string, error)
	Invites(ctx context.Context, room string) ([]chat.Invite, error)
	RevokeInvite(ctx context.Context, room, id string) error
	JoinRoom(ctx context.Context, invite string) (chat.Room, error)
	Nearby(ctx context.Context) ([]chat.Nearby, error)
}
