package ui

import (
	"context"
	"fmt"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
	"tertulia/ui/internal/welcome"
)

// show opens the settings dialog. Each change takes effect immediately.
func (p *preferences) show() {
	var s *kit.Sheet
	again := func(change func(*Settings)) {
		s.Hide()
		p.OnChange(change)
		p.OnRebuild()
	}
	now := p.settings
	language := kit.Selection(allLanguages, now.Language, nameOf, func(l Language) { again(func(s *Settings) { s.Language = l }) })
	look := kit.Selection(allLooks, now.Look, nameOf, func(l Look) { p.OnChange(func(s *Settings) { s.Look = l }) })
	size := kit.Selection(allTextSizes, now.TextSize, nameOf, func(t TextSize) { again(func(s *Settings) { s.TextSize = t }) })
	accent := newSwatches(now.Accent, func(a Accent) { p.OnChange(func(s *Settings) { s.Accent = a }) })
	alert := kit.Selection(allAlerts, now.Alert, nameOf, func(a Alert) { p.OnChange(func(s *Settings) { s.Alert = a }) })
	hide := func() { s.Hide() }
	opens := func(label, name string, open func()) fyne.CanvasObject {
		return kit.Setting(kit.Tr(label), kit.NewButton(kit.Tr(name), nil, func() {
			hide()
			open()
		}))
	}
	// The settings form three groups: profile, window and data.
	person := kit.Column(4,
		kit.Setting(kit.Tr(phrase.YourName), p.nameSetting(hide)),
		kit.Setting(kit.Tr(phrase.Portrait), p.dialogs.settings.PortraitSetting(func() *kit.Notice { return s.Notice })),
		opens(phrase.Devices, phrase.DevicesShow, p.dialogs.settings.ShowDevices))
	if p.dialogs.phones != nil {
		person.Add(opens(phrase.MyPhone, phrase.MyPhoneUse, p.dialogs.phones.ShowMine))
	}
	if p.dialogs.mailboxes != nil {
		person.Add(opens(phrase.Mailbox, phrase.MailboxShow, p.dialogs.mailboxes.ShowMine))
	}
	if blocked := p.shown.View.Blocked; len(blocked) > 0 {
		person.Add(opens(phrase.BlockedPeople, phrase.Reveal, func() { p.dialogs.members.ShowBlocked(blocked) }))
	}
	person.Add(kit.Padded(2, 2, 0, 0, widget.NewSeparator()))
	kit.SetVisible(person, p.shown.View.Username != "") // the first screen asks for the name
	body := kit.Column(4, person,
		kit.Setting(kit.Tr(phrase.Language), language), kit.Setting(kit.Tr(phrase.Look), look), kit.Setting(kit.Tr(phrase.TextSize), size),
		kit.Setting(kit.Tr(phrase.Accent), accent), kit.Setting(kit.Tr(phrase.Notify), kit.Column(-6, alert, kit.Small(kit.Tr(phrase.AlertAbout)))),
		kit.Setting(kit.Tr(phrase.Tray), p.traySetting()))
	if p.config.SetAutostart != nil {
		body.Add(kit.Setting(kit.Tr(phrase.Autostart), p.autostartSetting(func() *kit.Notice { return s.Notice })))
	}
	body.Add(kit.Padded(2, 2, 0, 0, widget.NewSeparator()))
	body.Add(opens(phrase.Space, phrase.SpaceManage, p.dialogs.settings.ShowSpace))
	if p.config.Use != nil {
		body.Add(kit.Setting(kit.Tr(phrase.Node), p.sourceSetting(hide)))
	}
	if p.config.SetPassphrase != nil && !p.shown.Link.Elsewhere { // the passphrase protects only local data
		body.Add(kit.Setting(kit.Tr(phrase.Passphrase), p.dialogs.settings.PassphraseSetting()))
	}
	if p.config.Backup != nil && !p.shown.Link.Elsewhere {
		body.Add(kit.Setting(kit.Tr(phrase.Backup), kit.NewButton(kit.Tr(phrase.BackupMake), nil, p.dialogs.settings.AskBackup)))
	}
	body.Add(opens(phrase.Archive, phrase.Import, p.dialogs.archive.AskImport))
	if p.config.OpenLab != nil {
		body.Add(kit.Setting(kit.Tr(phrase.Lab), kit.NewButton(kit.Tr(phrase.LabOpen), nil, func() { p.openLab(s.Notice) })))
	}
	s = kit.NewSheet(p.dialogs.Win, kit.Tr(phrase.Settings), kit.Tr(phrase.Close), kit.Tr(phrase.AboutProgram), body, func() {
		s.Hide()
		p.dialogs.settings.ShowAbout()
	})
	s.Action.Importance = widget.MediumImportance
	s.First = s.Dismiss
	s.Show()
}

// nameSetting shows the user's name and a rename button. With a remote node there is no button, because the
// attach link sets the name.
func (p *preferences) nameSetting(hide func()) fyne.CanvasObject {
	name := kit.Paragraph(markup.VisibleLine(p.shown.View.Username), theme.SizeNameText, theme.ColorNameForeground, true)
	if p.shown.Link.Elsewhere {
		return name
	}
	return container.NewBorder(nil, nil, nil, kit.NewButton(kit.Tr(phrase.Rename), nil, func() {
		hide()
		p.dialogs.AskName(kit.Tr(phrase.YourName), kit.Tr(phrase.NameHint), p.shown.View.Username, p.setName)
	}), name)
}

// traySetting returns the selector for what closing the window does, or a note if there is no tray.
func (p *preferences) traySetting() fyne.CanvasObject {
	if !p.hasTray() {
		return kit.Small(kit.Tr(phrase.TrayMissing))
	}
	name := func(keep bool) string {
		if keep {
			return kit.Tr(phrase.TrayKeep)
		}
		return kit.Tr(phrase.TrayQuit)
	}
	return kit.Selection([]bool{true, false}, p.settings.CloseToTray, name, func(keep bool) {
		p.OnChange(func(s *Settings) { s.CloseToTray = keep })
	})
}

// autostartSetting returns the toggle for starting at login. The value is stored by the desktop, not in
// Settings.
func (p *preferences) autostartSetting(bar func() *kit.Notice) fyne.CanvasObject {
	label := phrase.AutostartOpen
	if p.hasTray() {
		label = phrase.AutostartTray
	}
	box := kit.NewToggle(kit.Tr(label), p.config.Autostarts())
	box.OnChanged = func(on bool) {
		p.dialogs.Calls.Do(func(context.Context) error { return p.config.SetAutostart(on) }, func(err error) {
			box.Checked = p.config.Autostarts()
			box.Refresh()
			if err != nil {
				bar().Info(kit.Tr(phrase.AutostartFailed), markup.VisibleLine(err.Error()))
			}
		})
	}
	return container.NewHBox(box)
}

// openLab shows the lab in the browser, and reports a failure in notice.
func (p *preferences) openLab(notice *kit.Notice) {
	notice.Hide()
	url, language := "", string(kit.Lang())
	p.dialogs.Calls.Do(func(ctx context.Context) (err error) {
		url, err = p.config.OpenLab(ctx, language)
		return err
	}, func(err error) {
		if err != nil && url != "" {
			fyne.CurrentApp().Clipboard().SetContent(url)
			notice.Warn(kit.Tr(phrase.LabNoBrowser), markup.VisibleLine(err.Error()))
		} else if err != nil {
			notice.Warn(kit.Tr(phrase.LabFailed), markup.VisibleLine(err.Error()))
		}
	})
}

// changeSettings calls change on the settings, then saves and applies the result.
func (w *Window) changeSettings(change func(*Settings)) {
	now := w.settings
	change(&now)
	was := w.settings
	if now == was {
		return
	}
	w.settings = now
	if w.config.KeepSettings != nil {
		w.config.KeepSettings(now)
	}
	w.session.SetAlert(now.Alert.level())
	if now.Language != was.Language || now.Look != was.Look || now.Accent != was.Accent || now.TextSize != was.TextSize {
		w.notice.Fail(now.apply(w.app))
		w.session.SetLanguage(kit.Lang())
	}
}

// choiceNames maps each setting value to the phrase that labels it.
var choiceNames = map[any]string{
	LanguageSystem: phrase.AsSystem, LanguageEnglish: phrase.English, LanguagePortuguese: phrase.Portuguese,
	LookSystem: phrase.AsSystem, LookLight: phrase.Light, LookDark: phrase.Dark,
	TextSmall: phrase.Small, TextNormal: phrase.Normal, TextLarge: phrase.Large, TextLargest: phrase.Largest,
	AccentTeal: phrase.Teal, AccentBlue: phrase.Blue, AccentViolet: phrase.Violet, AccentRose: phrase.Rose, AccentAmber: phrase.Amber,
	AlertAll: phrase.AllMessages, AlertMentions: phrase.Mentions, AlertNone: phrase.None,
}

func nameOf[T any](choice T) string {
	if name, ok := choiceNames[choice]; ok {
		return kit.Tr(name)
	}
	return fmt.Sprint(choice)
}

// swatches is the accent colour picker, operated by click or arrow keys.
type swatches struct {
	kit.Paint
	OnChoose func(Accent)

	now     Accent
	focused bool
}

const swatchGap = 10 // between the last swatch and the name of the selected accent

func newSwatches(now Accent, chosen func(Accent)) *swatches {
	s := &swatches{OnChoose: chosen, now: now}
	widest := float32(0)
	for _, a := range allAccents {
		widest = max(widest, typeset.TextWidth(nameOf(a), kit.TextSizeBody, fyne.TextStyle{}))
	}
	s.Min = fyne.NewSize(kit.SizeSwatch*float32(len(allAccents))+swatchGap+widest, kit.SizeSwatch+6)
	s.Place = s.draw
	s.ExtendBaseWidget(s)
	return s
}

func (s *swatches) draw(size fyne.Size) []fyne.CanvasObject {
	const gap, ring = 5, 2
	var objects []fyne.CanvasObject
	top := (size.Height - kit.SizeSwatch) / 2
	for i, a := range allAccents {
		// Get this accent's colour from the theme, in the current light or dark scheme.
		t := kit.NewTheme(string(lookNow()), string(a), kit.Lang())
		c := t.Color(theme.ColorNamePrimary, theme.VariantLight)
		x := float32(i) * kit.SizeSwatch
		if a == s.now {
			around := canvas.NewCircle(theme.Color(theme.ColorNameOverlayBackground))
			around.StrokeColor, around.StrokeWidth = c, ring
			if s.focused {
				around.StrokeColor = theme.Color(theme.ColorNameForeground)
			}
			objects = append(objects, kit.Put(around, x, top, kit.SizeSwatch, kit.SizeSwatch))
		}
		objects = append(objects, kit.Put(canvas.NewCircle(c), x+gap, top+gap, kit.SizeSwatch-2*gap, kit.SizeSwatch-2*gap))
	}
	name := kit.SetText(kit.NewText(kit.TextSizeBody), nameOf(s.now), theme.Color(theme.ColorNameForeground))
	m := name.MinSize()
	return append(objects, kit.Put(name, float32(len(allAccents))*kit.SizeSwatch+swatchGap, (size.Height-m.Height)/2, m.Width, m.Height))
}

// lookNow returns the colour scheme in effect: LookLight or LookDark.
func lookNow() Look {
	if kit.Dark() {
		return LookDark
	}
	return LookLight
}

func (s *swatches) choose(a Accent) {
	if a == s.now {
		return
	}
	s.now = a
	s.OnChoose(a)
	s.Refresh()
}

// Tapped implements fyne.Tappable.
func (s *swatches) Tapped(e *fyne.PointEvent) {
	if i := int(e.Position.X / kit.SizeSwatch); i >= 0 && i < len(allAccents) {
		s.choose(allAccents[i])
	}
}

// Cursor implements desktop.Cursorable.
func (s *swatches) Cursor() desktop.Cursor { return desktop.PointerCursor }

// FocusGained implements fyne.Focusable.
func (s *swatches) FocusGained() { s.focus(true) }

// FocusLost implements fyne.Focusable.
func (s *swatches) FocusLost() { s.focus(false) }

func (s *swatches) focus(on bool) {
	s.focused = on
	s.Refresh()
}

// TypedRune implements fyne.Focusable.
func (s *swatches) TypedRune(rune) {}

// TypedKey implements fyne.Focusable.
func (s *swatches) TypedKey(e *fyne.KeyEvent) {
	i := slices.Index(allAccents, s.now)
	switch e.Name {
	case fyne.KeyLeft, fyne.KeyUp:
		s.choose(allAccents[max(i-1, 0)])
	case fyne.KeyRight, fyne.KeyDown:
		s.choose(allAccents[min(i+1, len(allAccents)-1)])
	default:
		kit.ForwardKey(s, e)
	}
}

// preferences is the settings dialog. It is in this package because Settings is.
type preferences struct {
	dialogs  *dialogs
	config   *Config
	settings *Settings         // the current settings
	shown    *present.Snapshot // the currently displayed snapshot
	hasTray  func() bool
	setName  func(ctx context.Context, name string) error

	OnChange  func(change func(*Settings))
	OnRebuild func() // recreates all widgets, including this dialog
	OnOwnNode func()
}

// showSettings opens the settings.
func (w *Window) showSettings() {
	p := &preferences{
		dialogs: w.dialogs, config: &w.config, settings: &w.settings, shown: &w.shown,
		hasTray: w.tray.available, setName: w.session.source.Node.SetUsername, OnChange: w.changeSettings, OnOwnNode: w.useLocalNode,
		OnRebuild: func() {
			w.rebuild()
			w.showSettings()
		},
	}
	p.show()
}

// isRemote reports whether the window shows the conversations of a node on another computer.
func (w *Window) isRemote() bool { return w.session.source.Hold != nil }

// sourceSetting shows which node the window uses, with buttons to switch to another.
func (p *preferences) sourceSetting(hide func()) fyne.CanvasObject {
	if !p.shown.Link.Elsewhere {
		return kit.NewButton(kit.Tr(phrase.Elsewhere), nil, func() {
			hide()
			p.dialogs.settings.AskRemoteNode()
		})
	}
	change := kit.NewButton(kit.Tr(phrase.Switch), nil, func() {
		hide()
		p.dialogs.settings.AskRemoteNode()
	})
	back := kit.NewButton(kit.Tr(phrase.OwnNode), nil, func() {
		hide()
		p.OnOwnNode()
	})
	return container.NewBorder(nil, nil, nil, container.NewHBox(change, back), kit.Paragraph(markup.VisibleLine(p.shown.View.NodeID), theme.SizeNameText, theme.ColorNameForeground, true))
}

// useLocalNode switches back to the local node.
func (w *Window) useLocalNode() {
	w.useLinks(context.Background(), "", func(err error) { w.notice.Fail(err) })
}

// useLinks connects to the nodes named by the attach links, passes the result to done, and on success
// switches the window to them. Cancelling wanted aborts the attempt.
func (w *Window) useLinks(wanted context.Context, links string, done func(error)) {
	present.Fetch(w.session.Calls, func(ctx context.Context) (Source, error) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		defer context.AfterFunc(wanted, cancel)()
		return w.config.Use(ctx, links)
	}, func(s Source, err error) {
		if err != nil && wanted.Err() != nil {
			return
		}
		done(err)
		if err == nil {
			w.use(s)
		}
	})
}

func (w *Window) buildConnecting() {
	picture := canvas.NewImageFromResource(kit.AppIcon())
	picture.FillMode = canvas.ImageFillContain
	picture.SetMinSize(fyne.NewSize(72, 72))
	a := &welcome.ConnectingPage{
		Title: kit.Paragraph("", theme.SizeNameSubHeadingText, theme.ColorNameForeground, true),
		About: kit.Paragraph("", theme.SizeNameText, kit.ColorMuted, false),
	}
	body := kit.Column(10, picture, kit.Column(8, a.Title, a.About), kit.NewButton(kit.Tr(phrase.OwnNode), nil, w.useLocalNode))
	a.Root = container.NewStack(kit.NewBackground(theme.ColorNameBackground, 0), container.New(kit.Centered{}, container.New(kit.FixedWidth(kit.SizeForm), body)))
	w.connecting = a
	a.Set(&w.shown)
}
