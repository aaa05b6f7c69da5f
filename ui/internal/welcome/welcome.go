// Package welcome has the pages before the first room: the name, the first room, and the wait for a node
// elsewhere. They report through callbacks, and call no node.
package welcome

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/invites"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/network"
	"tertulia/ui/internal/sheets"
)

// Page asks for a name, then for a first room: one nearby, a new one, or
// one that somebody sent an invite to.
type Page struct {
	OnName     func(name string)
	OnCreate   func(room string)
	OnJoin     func(invite string)
	OnFocus    func(fyne.Focusable) // the field to be typed into now
	OnReturn   func()               // offers the ways back to conversations that the person has already
	OnSettings func()
	OnImport   func() // has the person choose the export of another chat

	Root      *fyne.Container
	greeting  *widget.RichText
	Naming    fyne.CanvasObject
	Starting  *fyne.Container
	Name      *sheets.NameField
	Next      *kit.Button
	Return    *kit.Button
	Language  *kit.Button
	Languages func() []*fyne.MenuItem // its menu
	Near      *invites.NearbyList
	Room      *sheets.NameField
	Create    *kit.Button
	Invite    *invites.Field
	Join      *kit.Button
	Import    *kit.Button
	network   *network.Line
	Busy      bool
}

// New returns the page at its first step. languages returns the items of the menu that chooses one.
func New(now func() time.Time, languages func() []*fyne.MenuItem) *Page {
	o := &Page{network: network.NewLine()}
	o.Naming, o.Starting = o.buildNaming(), o.buildStarting(now)
	o.Starting.Hide()
	picture := canvas.NewImageFromResource(kit.AppIcon())
	picture.FillMode = canvas.ImageFillContain
	picture.SetMinSize(fyne.NewSize(72, 72))
	o.Return = kit.NewButton(kit.Tr(phrase.DeviceHave), nil, func() { o.OnReturn() })
	o.Language, o.Languages = kit.NewMenuButton(languages), languages
	o.Language.SetText(kit.Tr(phrase.English))
	if kit.Lang() == locale.Portuguese {
		o.Language.SetText(kit.Tr(phrase.Portuguese))
	}
	settings := kit.NewButton(kit.Tr(phrase.Settings), theme.SettingsIcon(), func() { o.OnSettings() })
	for _, b := range []*kit.Button{o.Return, o.Language, settings} {
		b.Importance = widget.LowImportance
	}
	body := kit.Column(10, picture, o.Naming, o.Starting, kit.Column(0, o.Return, container.NewCenter(container.NewHBox(o.Language, settings))))
	form := kit.NewScroll(container.New(kit.Centered{}, container.New(kit.FixedWidth(kit.SizeForm), kit.Padded(12, 12, 0, 0, body))))
	o.Root = container.NewStack(kit.NewGround(theme.ColorNameBackground, 0), container.NewBorder(nil, o.network.Root, nil, nil, form))
	return o
}

func (o *Page) buildNaming() fyne.CanvasObject {
	title := kit.Paragraph(kit.Tr(phrase.Welcome), theme.SizeNameSubHeadingText, theme.ColorNameForeground, true)
	about := kit.Paragraph(kit.Tr(phrase.WelcomeAbout), theme.SizeNameText, kit.ColorMuted, false)
	o.Name = sheets.NewNameField(kit.Tr(phrase.YourName), kit.Tr(phrase.NameHint))
	o.Name.OnSubmit = func(name string) {
		if !o.Busy {
			o.OnName(name)
		}
	}
	o.Next = kit.NewButton(kit.Tr(phrase.Continue), nil, o.Name.Submit)
	o.Next.Importance = widget.HighImportance
	return kit.Column(8, title, about, o.Name.Root, o.Next)
}

func (o *Page) buildStarting(now func() time.Time) *fyne.Container {
	o.greeting = kit.Paragraph("", theme.SizeNameSubHeadingText, theme.ColorNameForeground, true)
	about := kit.Paragraph(kit.Tr(phrase.FirstRoom), theme.SizeNameText, kit.ColorMuted, false)
	o.Near = invites.NewNearbyList(3)
	o.Near.OnJoin = func(invite string) { o.OnJoin(invite) }
	o.Room = sheets.NewNameField(kit.Tr(phrase.NewRoom), kit.Tr(phrase.RoomNameHint))
	o.Room.OnSubmit = func(room string) {
		if !o.Busy {
			o.OnCreate(room)
		}
	}
	o.Room.OnInvite = func(text string) { // it is the first field there is
		o.Invite.SetText(text)
		o.Invite.Entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnd}) // where one goes on typing
		o.Focus()
	}
	o.Create = kit.NewButton(kit.Tr(phrase.Start), nil, o.Room.Submit)
	o.Create.Importance = widget.HighImportance
	o.Invite = invites.NewField(now)
	o.Invite.Entry.OnSubmitted = func(string) { o.submitInvite() }
	o.Invite.OnValid = func(bool) { o.allow() }
	o.Join = kit.NewButton(kit.Tr(phrase.Join), nil, o.submitInvite)
	o.Join.Disable()
	o.Import = kit.NewButton(kit.Tr(phrase.Import), nil, func() { o.OnImport() })
	for _, r := range []*kit.Remark{o.Name.Remark, o.Room.Remark, o.Invite.Remark} {
		r.OnSize = func() { o.Root.Refresh() }
	}
	return kit.Column(6, o.greeting, about, o.Near.Root,
		kit.Asking(kit.Tr(phrase.NewRoom), o.Room.Entry, o.Create, o.Room.Remark), kit.Asking(kit.Tr(phrase.JoinRoom), o.Invite.Entry, o.Join, o.Invite.Remark),
		kit.Padded(8, 0, 0, 0, o.Import))
}

// Set shows the step that v calls for, with the cursor in its first field.
func (o *Page) Set(s *present.Snapshot) {
	v := &s.View
	o.network.Set(s)
	first := !o.Root.Visible()
	o.Root.Show()
	if v.Username == "" {
		o.Starting.Hide()
		o.Naming.Show()
		o.Root.Refresh()
		if first {
			o.OnFocus(o.Name.Entry)
		}
		return
	}
	if first || o.Naming.Visible() {
		defer o.Focus() // once it is shown
	}
	kit.SetParagraph(o.greeting, kit.Tr(phrase.Greeting, locale.Args{"Name": markup.VisibleLine(v.Username)}))
	o.Naming.Hide()
	o.Starting.Show()
	o.Root.Refresh()
}

// Focus goes to the next step: an invite that is filled in needs only a click.
func (o *Page) Focus() {
	switch {
	case o.Invite.Link != "":
		o.OnFocus(o.Join)
	case o.Invite.Entry.Text != "":
		o.OnFocus(o.Invite.Entry)
	default:
		o.OnFocus(o.Room.Entry)
	}
}

// Work disables the buttons while an answer is awaited.
func (o *Page) Work(busy bool) {
	o.Busy = busy
	kit.SetEnabled(o.Next, !busy)
	kit.SetEnabled(o.Create, !busy)
	o.Near.Work(busy)
	o.allow()
}

// allow lets an invite that is filled in be used, and gives its button the colour.
func (o *Page) allow() {
	o.Create.Importance, o.Join.Importance = widget.HighImportance, widget.MediumImportance
	if o.Invite.Link != "" {
		o.Create.Importance, o.Join.Importance = o.Join.Importance, o.Create.Importance
	}
	kit.SetEnabled(o.Join, !o.Busy && o.Invite.Link != "")
	o.Create.Refresh()
	o.Join.Refresh()
}

func (o *Page) submitInvite() {
	if !o.Busy {
		o.Invite.Submit(o.OnJoin)
	}
}
