package ui

import (
	"context"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/assets"
	"tertulia/chat"
)

// onboarding asks for a name, then for a first room: one nearby, a new one, or
// one that somebody sent an invite to.
type onboarding struct {
	OnName   func(name string)
	OnCreate func(room string)
	OnJoin   func(invite string)
	OnFocus  func(fyne.Focusable) // the field to be typed into now
	// OnRestore has the person choose a backup instead of a name; nil: there can be none.
	OnRestore func()
	OnLink    func() // has the person link this device to another one
	OnSource  func() // has the person choose another node for the conversations

	root     *fyne.Container
	greeting *widget.RichText
	naming   fyne.CanvasObject
	starting *fyne.Container
	name     *nameField
	next     *button
	restore  *button
	link     *button
	source   *button
	near     *nearbyList
	room     *nameField
	create   *button
	invite   *inviteField
	join     *button
	network  *networkLine
	busy     bool
}

func newOnboarding(now func() time.Time) *onboarding {
	o := &onboarding{network: newNetworkLine()}
	o.naming, o.starting = o.buildNaming(), o.buildStarting(now)
	o.starting.Hide()
	picture := canvas.NewImageFromResource(appIcon())
	picture.FillMode = canvas.ImageFillContain
	picture.SetMinSize(fyne.NewSize(72, 72))
	o.source = newButton(tr(textElsewhere), nil, func() { o.OnSource() })
	o.source.Importance = widget.LowImportance
	o.link = newButton(tr(textDeviceHave), nil, func() { o.OnLink() })
	o.link.Importance = widget.LowImportance
	body := column(10, picture, o.naming, o.starting, container.NewGridWithColumns(2, o.link, o.source))
	form := newScroll(container.New(centered{}, container.New(fixedWidth(sizeForm), padded(12, 12, 0, 0, body))))
	o.root = container.NewStack(newGround(theme.ColorNameBackground, 0), container.NewBorder(nil, o.network.root, nil, nil, form))
	return o
}

func appIcon() fyne.Resource { return fyne.NewStaticResource("icon.svg", assets.IconSVG) }

func (o *onboarding) buildNaming() fyne.CanvasObject {
	title := paragraph(tr(textWelcome), theme.SizeNameSubHeadingText, theme.ColorNameForeground, true)
	about := paragraph(tr(textWelcomeAbout), theme.SizeNameText, colorMuted, false)
	o.name = newNameField(tr(textYourName), tr(textNameHint))
	o.name.OnSubmit = func(name string) {
		if !o.busy {
			o.OnName(name)
		}
	}
	o.next = newButton(tr(textContinue), nil, o.name.submit)
	o.next.Importance = widget.HighImportance
	o.restore = newButton(tr(textRestore), nil, func() { o.OnRestore() })
	o.restore.Importance = widget.LowImportance
	return column(8, title, about, o.name.root, o.next, o.restore)
}

func (o *onboarding) buildStarting(now func() time.Time) *fyne.Container {
	o.greeting = paragraph("", theme.SizeNameSubHeadingText, theme.ColorNameForeground, true)
	about := paragraph(tr(textFirstRoom), theme.SizeNameText, colorMuted, false)
	o.near = newNearbyList(3)
	o.near.OnJoin = func(invite string) { o.OnJoin(invite) }
	o.room = newNameField(tr(textNewRoom), tr(textRoomNameHint))
	o.room.OnSubmit = func(room string) {
		if !o.busy {
			o.OnCreate(room)
		}
	}
	o.room.OnInvite = func(text string) { // it is the first field there is
		o.invite.setText(text)
		o.invite.entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnd}) // where one goes on typing
		o.focus()
	}
	o.create = newButton(tr(textStart), nil, o.room.submit)
	o.create.Importance = widget.HighImportance
	o.invite = newInviteField(now)
	o.invite.entry.OnSubmitted = func(string) { o.submitInvite() }
	o.invite.OnValid = func(bool) { o.allow() }
	o.join = newButton(tr(textJoin), nil, o.submitInvite)
	o.join.Disable()
	for _, r := range []*remark{o.name.remark, o.room.remark, o.invite.remark} {
		r.OnSize = func() { o.root.Refresh() }
	}
	return column(6, o.greeting, about, o.near.root,
		asking(tr(textNewRoom), o.room.entry, o.create, o.room.remark), asking(tr(textJoinRoom), o.invite.entry, o.join, o.invite.remark))
}

// set shows the step that v calls for, with the cursor in its first field.
func (o *onboarding) set(s *state) {
	v := &s.view
	o.network.set(s)
	show(o.restore, o.OnRestore != nil && len(v.Rooms) == 0) // a backup takes the place of all data
	first := !o.root.Visible()
	o.root.Show()
	if v.Username == "" {
		o.starting.Hide()
		o.naming.Show()
		o.root.Refresh()
		if first {
			o.OnFocus(o.name.entry)
		}
		return
	}
	if first || o.naming.Visible() {
		defer o.focus() // once it is shown
	}
	setParagraph(o.greeting, tr(textGreeting, args{"Name": visibleLine(v.Username)}))
	o.naming.Hide()
	o.starting.Show()
	o.root.Refresh()
}

// focus goes to what comes next: an invite that is filled in needs a click alone.
func (o *onboarding) focus() {
	switch {
	case o.invite.link != "":
		o.OnFocus(o.join)
	case o.invite.entry.Text != "":
		o.OnFocus(o.invite.entry)
	default:
		o.OnFocus(o.room.entry)
	}
}

// work disables the buttons while an answer is awaited.
func (o *onboarding) work(busy bool) {
	o.busy = busy
	enable(o.next, !busy)
	enable(o.create, !busy)
	o.near.work(busy)
	o.allow()
}

// allow lets an invite that is filled in be used, and gives its button the colour.
func (o *onboarding) allow() {
	o.create.Importance, o.join.Importance = widget.HighImportance, widget.MediumImportance
	if o.invite.link != "" {
		o.create.Importance, o.join.Importance = o.join.Importance, o.create.Importance
	}
	enable(o.join, !o.busy && o.invite.link != "")
	o.create.Refresh()
	o.join.Refresh()
}

func (o *onboarding) submitInvite() {
	if !o.busy {
		o.invite.submit(o.OnJoin)
	}
}

func (w *Window) buildOnboarding() {
	o := newOnboarding(w.loop.now)
	w.onboarding = o
	done := func(err error) {
		o.work(false)
		if err != nil {
			w.notice.fail(err)
			return
		}
		w.notice.hide()
		w.loop.openRoom(w.shown.room, place{})
	}
	o.OnName = func(name string) {
		o.work(true)
		w.loop.act(func(ctx context.Context) error { return w.loop.source.Node.SetUsername(ctx, name) }, func(err error) {
			done(err)
			if o.starting.Visible() { // it came before the answer, when nothing could be pressed
				o.focus()
			}
		})
	}
	o.OnCreate = func(room string) {
		o.work(true)
		w.dialogs.createRoom(room, chat.Lamport, done)
	}
	o.OnJoin = func(invite string) {
		o.work(true)
		waiting := w.invited
		w.invited = "" // taken, or another preferred; the room may be here before the answer is
		w.dialogs.joinRoom(invite, func(err error) {
			if err != nil && w.invited == "" {
				w.invited = waiting
			}
			done(err)
		})
	}
	o.OnLink = func() { w.dialogs.askLinkCode() }
	o.OnFocus = w.win.Canvas().Focus
	if w.config.Restore != nil && !w.elsewhere() {
		o.OnRestore = w.dialogs.askRestore
	}
	o.OnSource = w.dialogs.askElsewhere
	if w.elsewhere() {
		o.source.SetText(tr(textOwnNode))
		o.OnSource = w.useOwn
	}
	show(o.source, w.config.Use != nil)
}

// welcome looks for rooms nearby while a first room is being chosen. When that
// is over, an invite from outside that still waits is offered.
func (w *Window) welcome(choosing bool) {
	switch {
	case choosing && w.nearby == nil:
		w.nearby = w.dialogs.watchNearby(func(rooms []chat.Nearby) {
			if w.onboarding.near.set(rooms) {
				w.onboarding.root.Refresh()
			}
		})
	case !choosing && w.nearby != nil:
		w.nearby()
		w.nearby = nil
	}
	if link := w.invited; link != "" && w.main.Visible() {
		w.invited = ""
		w.offerInvite(link)
	}
}

// asking is an entry under its label, with a button at its end, unless that is nil,
// and a remark below.
func asking(label string, e *entry, end fyne.CanvasObject, r *remark) fyne.CanvasObject {
	return column(-4, field(label, container.NewBorder(nil, nil, nil, end, e)), r.text)
}

// field is an entry under its label.
func field(label string, entry fyne.CanvasObject) fyne.CanvasObject {
	t := paragraph(label, theme.SizeNameCaptionText, theme.ColorNameForeground, true)
	return column(-6, t, entry)
}

// centered puts objects in the middle, a little above, at the size they want.
type centered struct{}

// Layout implements fyne.Layout.
func (centered) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	for _, o := range objects {
		m := o.MinSize()
		m.Width = min(m.Width, size.Width)
		o.Resize(m)
		o.Move(fyne.NewPos((size.Width-m.Width)/2, max((size.Height-m.Height)*0.42, 0)))
	}
}

// MinSize implements fyne.Layout.
func (centered) MinSize(objects []fyne.CanvasObject) fyne.Size {
	return layout.NewCenterLayout().MinSize(objects)
}
