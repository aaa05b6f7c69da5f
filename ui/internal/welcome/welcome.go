// Package welcome provides the onboarding pages, which ask for a name and a first room, and the page that
// waits for a remote node. The pages report through callbacks and never call the node.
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

// Page asks for the user's name, and then for a first room: a nearby room, a new room or an invite.
type Page struct {
	OnName     func(name string)
	OnCreate   func(room string)
	OnJoin     func(invite string)
	OnFocus    func(fyne.Focusable) // called with the widget to focus
	OnReturn   func()               // shows the options for returning users
	OnSettings func()
	OnImport   func() // opens the dialog that imports another chat's export

	Root      *fyne.Container
	greeting  *widget.RichText
	Naming    fyne.CanvasObject
	Starting  *fyne.Container
	Name      *sheets.NameField
	Next      *kit.Button
	Return    *kit.Button
	Language  *kit.Button
	Languages func() []*fyne.MenuItem // returns the menu of the Language button
	Near      *invites.NearbyList
	Room      *sheets.NameField
	Create    *kit.Button
	Invite    *invites.Field
	Join      *kit.Button
	Import    *kit.Button
	network   *network.StatusLine
	Busy      bool
}

// New returns the page at its first step. languages returns the items of the language menu.
func New(now func() time.Time, languages func() []*fyne.MenuItem) *Page {
	o := &Page{network: network.NewStatusLine()}
	o.Naming, o.Starting = o.buildNaming(), o.buildStarting(now)
	o.Starting.Hide()
	picture := canvas.NewImageFromResource(kit.AppIcon())
	picture.FillMode = canvas.ImageFillContain
	picture.SetMinSize(fyne.NewSize(72, 72))
	o.Return = kit.NewButton(kit.Tr(phrase.DeviceHave), nil, func() { o.OnReturn() })
	o.Language, o.Languages = kit.NewMenuButton(languages), languages
	o.Language.SetText(kit.Lang().Name())
	settings := kit.NewButton(kit.Tr(phrase.Settings), theme.SettingsIcon(), func() { o.OnSettings() })
	for _, b := range []*kit.Button{o.Import, o.Return, o.Language, settings} {
		b.Importance = widget.LowImportance
	}
	preferences := container.NewCenter(container.NewHBox(o.Language, settings))
	footer := kit.Column(0, container.NewCenter(o.Import), container.NewCenter(o.Return), preferences)
	body := kit.Column(10, picture, o.Naming, o.Starting, footer)
	column := container.New(kit.FixedWidth(kit.SizeForm), kit.Padded(12, 12, 0, 0, body))
	form := kit.NewScroll(container.New(kit.Centered{}, column))
	content := container.NewBorder(nil, o.network.Root, nil, nil, form)
	o.Root = container.NewStack(kit.NewBackground(theme.ColorNameBackground, 0), content)
	return o
}

// header centres a title and its explanation, to line them up with the icon above and the links below.
func header(title, about *widget.RichText) fyne.CanvasObject {
	for _, t := range []*widget.RichText{title, about} {
		t.Segments[0].(*widget.TextSegment).Style.Alignment = fyne.TextAlignCenter
	}
	return kit.Column(-10, title, about)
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
	return kit.Column(8, header(title, about), o.Name.Root, o.Next)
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
	o.Room.OnInvite = func(text string) { // invites get pasted here, since this is the first field
		o.Invite.SetText(text)
		o.Invite.Entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnd}) // move the cursor to the end
		o.Focus()
	}
	o.Create = kit.NewButton(kit.Tr(phrase.Start), nil, o.Room.Submit)
	o.Create.Importance = widget.HighImportance
	o.Invite = invites.NewField(now)
	o.Invite.Entry.OnSubmitted = func(string) { o.submitInvite() }
	o.Invite.OnValid = func(bool) { o.updateButtons() }
	o.Join = kit.NewButton(kit.Tr(phrase.Join), nil, o.submitInvite)
	o.Join.Disable()
	o.Import = kit.NewButton(kit.Tr(phrase.Import), nil, func() { o.OnImport() })
	for _, r := range []*kit.Remark{o.Name.Remark, o.Room.Remark, o.Invite.Remark} {
		r.OnSize = func() { o.Root.Refresh() }
	}
	wide := kit.FixedWidth(max(o.Create.MinSize().Width, o.Join.MinSize().Width)) // so that both fields end at the same place
	return kit.Column(6, header(o.greeting, about), o.Near.Root,
		kit.FormField(kit.Tr(phrase.NewRoom), o.Room.Entry, container.New(wide, o.Create), o.Room.Remark),
		kit.FormField(kit.Tr(phrase.JoinRoom), o.Invite.Entry, container.New(wide, o.Join), o.Invite.Remark))
}

// Set shows the step that s calls for, and focuses its first field when the step appears.
func (o *Page) Set(s *present.Snapshot) {
	v := &s.View
	o.network.Set(s)
	first := !o.Root.Visible()
	o.Root.Show()
	if v.Username == "" {
		o.Starting.Hide()
		o.Import.Hide()
		o.Naming.Show()
		o.Root.Refresh()
		if first {
			o.OnFocus(o.Name.Entry)
		}
		return
	}
	if first || o.Naming.Visible() {
		defer o.Focus() // after the step has become visible
	}
	kit.SetParagraph(o.greeting, kit.Tr(phrase.Greeting, locale.Args{"Name": markup.VisibleLine(v.Username)}))
	o.Naming.Hide()
	o.Starting.Show()
	o.Import.Show()
	o.Root.Refresh()
}

// Focus focuses the Join button if a valid invite is filled in, the invite field if it has other text, and
// otherwise the room name.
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

// SetBusy disables the buttons while busy is true.
func (o *Page) SetBusy(busy bool) {
	o.Busy = busy
	kit.SetEnabled(o.Next, !busy)
	kit.SetEnabled(o.Create, !busy)
	o.Near.SetBusy(busy)
	o.updateButtons()
}

// updateButtons enables Join and makes it the primary button if the invite is valid.
func (o *Page) updateButtons() {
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
