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

	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
	"tertulia/ui/internal/typeset"
	"tertulia/ui/internal/welcome"
)

// show opens the settings dialog. Each change takes effect immediately.
func (p *preferences) show() {
	body := kit.Column(4)
	p.sheet = kit.NewSheet(p.dialogs.Win, kit.Tr(phrase.Settings), kit.Tr(phrase.Close), "", body, nil)
	if p.shown.View.Username != "" { // the first screen asks for the name
		body.Add(p.profile())
	}
	body.Objects = append(body.Objects, p.appearance(), p.general(), p.data(), p.advanced())
	p.sheet.Fit() // the rows need their width before their height is known
	p.sheet.Show()
}

// opens returns a row that replaces the settings by another dialog.
func (p *preferences) opens(icon fyne.Resource, title string, open func()) *kit.Row {
	return kit.NewStepRow(icon, title, "", func() {
		p.sheet.Hide()
		open()
	})
}

func titled(icon fyne.Resource, title string) kit.RowWords {
	return kit.RowWords{Icon: icon, Title: kit.Tr(title)}
}

func (p *preferences) profile() fyne.CanvasObject {
	d, name := p.dialogs, titled(theme.AccountIcon(), phrase.YourName)
	username := markup.VisibleLine(p.shown.View.Username)
	name.Value = typeset.CutLine(username, 12*kit.TextSizeBody, kit.TextSizeBody, false)
	rename := func() {
		p.sheet.Hide()
		d.AskName(kit.Tr(phrase.YourName), kit.Tr(phrase.NameHint), p.shown.View.Username, p.setName)
	}
	if p.shown.Link.Elsewhere { // the attach link sets the name
		rename = nil
	}
	rows := kit.Section(kit.Tr(phrase.SectionProfile),
		kit.NewRow(name, rename),
		d.settings.PortraitSetting(p.sheet.Notice),
		p.opens(theme.ComputerIcon(), d.Actions().DeviceList().Title, d.settings.ShowDevices))
	if d.phones != nil {
		rows.Add(p.opens(kit.PhoneIcon, d.Actions().MyPhoneCode().Title, d.phones.ShowMine))
	}
	if d.mailboxes != nil {
		rows.Add(p.opens(theme.MailComposeIcon(), d.Actions().OwnMailboxes().Title, d.mailboxes.ShowMine))
	}
	if blocked := p.shown.View.Blocked; len(blocked) > 0 {
		show := func() { d.members.ShowBlocked(blocked) }
		rows.Add(p.opens(theme.VisibilityOffIcon(), kit.Tr(phrase.BlockedPeople), show))
	}
	return rows
}

var (
	languageIcon = kit.PathIcon("language", `M4 3h16a2 2 0 0 1 2 2v10a2 2 0 0 1-2 2h-11l-5 4v-4a2 2 0 0 1-2-2v-10a2 2 0 0 1 2-2z M6 7v2h12v-2z M6 11v2h8v-2z`)
	textSizeIcon = kit.PathIcon("text-size", `M2 4h14v3h-5.5v13h-3v-13h-5.5z M13 10h9v2.5h-3.2v7.5h-2.6v-7.5h-3.2z`)
)

func (p *preferences) appearance() fyne.CanvasObject {
	again := func(change func(*Settings)) {
		p.sheet.Hide()
		p.OnChange(change)
		p.OnRebuild()
	}
	now := p.settings
	accent := newSwatches(now.Accent, func(a Accent) { p.OnChange(func(s *Settings) { s.Accent = a }) })
	return kit.Section(kit.Tr(phrase.Look),
		kit.NewChoiceRow(titled(languageIcon, phrase.Language), allLanguages, now.Language, Language.name, func(l Language) {
			again(func(s *Settings) { s.Language = l })
		}),
		kit.NewChoiceRow(titled(theme.VisibilityIcon(), phrase.Theme), allLooks, now.Look, nameOf, func(l Look) {
			p.OnChange(func(s *Settings) { s.Look = l })
		}),
		kit.NewChoiceRow(titled(textSizeIcon, phrase.TextSize), allTextSizes, now.TextSize, nameOf, func(t TextSize) {
			again(func(s *Settings) { s.TextSize = t })
		}),
		container.NewBorder(nil, nil, nil, accent, kit.NewRow(titled(theme.ColorPaletteIcon(), phrase.Accent), nil)))
}

func (p *preferences) general() fyne.CanvasObject {
	alert := titled(kit.BellIcon, phrase.Notify)
	alert.Below = kit.Tr(phrase.AlertAbout)
	alertRow := kit.NewChoiceRow(alert, allAlerts, p.settings.Alert, nameOf, func(a Alert) {
		p.OnChange(func(s *Settings) { s.Alert = a })
	})
	rows := kit.Section(kit.Tr(phrase.SectionGeneral), alertRow, p.traySetting())
	if p.shown.View.Internet != "" {
		rows.Add(p.internetSetting())
	}
	if p.config.SetAutostart != nil {
		rows.Add(p.autostartSetting())
	}
	if p.config.Dictionaries != nil {
		rows.Add(p.spellingSetting())
	}
	if p.config.Audio != nil && p.config.Microphones != nil {
		rows.Add(p.microphoneSetting())
	}
	if p.config.FetchPreview != nil {
		rows.Add(p.previewsSetting())
	}
	return rows
}

func (p *preferences) data() fyne.CanvasObject {
	d, local := p.dialogs, !p.shown.Link.Elsewhere
	rows := kit.Section(kit.Tr(phrase.SectionData), p.opens(theme.StorageIcon(), kit.Tr(phrase.Space), d.settings.ShowSpace))
	if p.config.SetPassphrase != nil && local {
		rows.Add(d.settings.PassphraseSetting())
	}
	if p.config.Backup != nil && local {
		rows.Add(kit.NewStepRow(theme.DocumentSaveIcon(), d.Actions().Backup().Label, "", d.settings.AskBackup))
	}
	rows.Add(p.opens(theme.HistoryIcon(), kit.Tr(phrase.Import), d.archive.AskImport))
	return rows
}

func (p *preferences) advanced() fyne.CanvasObject {
	rows := kit.Section(kit.Tr(phrase.Advanced))
	if p.config.Use != nil {
		remote := p.opens(kit.NetworkIcon, kit.Tr(phrase.Elsewhere), p.dialogs.settings.AskRemoteNode)
		rows.Add(remote)
		if p.shown.Link.Elsewhere {
			remote.Words.Below = kit.Tr(phrase.Node) + ": " + markup.VisibleLine(p.shown.View.NodeID)
			remote.Set(remote.Words)
			rows.Add(p.opens(theme.HomeIcon(), kit.Tr(phrase.OwnNode), p.OnOwnNode))
		}
	}
	if p.config.OpenLab != nil {
		rows.Add(kit.NewStepRow(theme.HelpIcon(), kit.Tr(phrase.Lab), kit.Tr(phrase.LabOpen), func() {
			p.openLab(p.sheet.Notice)
		}))
	}
	rows.Add(p.opens(theme.InfoIcon(), kit.Tr(phrase.AboutProgram), p.dialogs.settings.ShowAbout))
	return rows
}

// traySetting returns the row for what closing the window does. Without a tray there is no choice.
func (p *preferences) traySetting() fyne.CanvasObject {
	words := titled(theme.LogoutIcon(), phrase.Tray)
	if !p.hasTray() {
		words.Below = kit.Tr(phrase.TrayMissing)
		return kit.NewRow(words, nil)
	}
	name := func(keep bool) string {
		if keep {
			return kit.Tr(phrase.TrayKeep)
		}
		return kit.Tr(phrase.TrayQuit)
	}
	return kit.NewChoiceRow(words, []bool{true, false}, p.settings.CloseToTray, name, func(keep bool) {
		p.OnChange(func(s *Settings) { s.CloseToTray = keep })
	})
}

// microphoneSetting returns the row for the microphone. Its choices appear once the system has listed them.
func (p *preferences) microphoneSetting() fyne.CanvasObject {
	nameOf := func(microphone string) string {
		if microphone == "" {
			return kit.Tr(phrase.AsSystem)
		}
		return typeset.CutLine(markup.VisibleLine(microphone), 20*kit.TextSizeBody, kit.TextSizeBody, false)
	}
	row := func(found []string) fyne.CanvasObject {
		choose := func(name string) { p.OnChange(func(s *Settings) { s.Microphone = name }) }
		words := titled(theme.MediaRecordIcon(), phrase.Microphone)
		return kit.NewChoiceRow(words, append([]string{""}, found...), p.settings.Microphone, nameOf, choose)
	}
	place := container.NewStack(row(nil))
	list := func(context.Context) ([]string, error) { return p.config.Microphones(), nil }
	present.Fetch(p.dialogs.Calls, list, func(found []string, _ error) {
		place.Objects[0] = row(found)
		place.Refresh()
	})
	return place
}

// autostartSetting returns the switch for starting at login. The value is stored by the desktop, not in
// Settings.
func (p *preferences) autostartSetting() fyne.CanvasObject {
	on := p.config.Autostarts()
	words := kit.RowWords{
		Icon:  theme.LoginIcon(),
		Title: kit.Tr(phrase.AutostartOpen),
		Below: kit.Tr(phrase.Autostart),
		End:   kit.SwitchIcon(on),
	}
	if p.hasTray() {
		words.Title = kit.Tr(phrase.AutostartTray)
	}
	var row *kit.Row
	row = kit.NewRow(words, func() {
		to := !on
		p.dialogs.Calls.Do(func(context.Context) error { return p.config.SetAutostart(to) }, func(err error) {
			on = p.config.Autostarts()
			words.End = kit.SwitchIcon(on)
			row.Set(words)
			if err != nil {
				p.sheet.Notice.Info(kit.Tr(phrase.AutostartFailed), markup.VisibleLine(err.Error()))
			}
		})
	})
	return row
}

// internetSetting returns the switch for the search in other networks. The value is stored by the node.
func (p *preferences) internetSetting() fyne.CanvasObject {
	current := func() action.Action { return p.dialogs.Actions().InternetSwitch(p.shown.View.Internet) }
	choose := p.dialogs.Chooser(p.sheet.Notice, func() {})
	words := func() kit.RowWords {
		w := sheets.RowWords(current())
		w.End = kit.SwitchIcon(!p.shown.View.Internet.IsOff())
		return w
	}
	row := kit.NewRow(words(), func() { choose(current()) })
	p.dialogs.WatchMembers(p.sheet, func() { row.Set(words()) })
	details := p.dialogs.Actions().InternetDetails()
	return kit.WithButton(row, kit.NewButton(details.Label, nil, func() { p.dialogs.Do(details) }))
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
	themeChanged := now.Look != was.Look || now.Accent != was.Accent || now.TextSize != was.TextSize
	if themeChanged || now.Language != was.Language {
		w.notice.Fail(now.apply(w.app))
		w.session.SetLanguage(kit.Lang())
	}
}

// choiceNames maps each setting value to the phrase that labels it.
var choiceNames = map[any]string{
	LookSystem:    phrase.AsSystem,
	LookLight:     phrase.Light,
	LookDark:      phrase.Dark,
	TextSmall:     phrase.Small,
	TextNormal:    phrase.Normal,
	TextLarge:     phrase.Large,
	TextLargest:   phrase.Largest,
	AccentTeal:    phrase.Teal,
	AccentBlue:    phrase.Blue,
	AccentViolet:  phrase.Violet,
	AccentRose:    phrase.Rose,
	AccentAmber:   phrase.Amber,
	AlertAll:      phrase.AllMessages,
	AlertMentions: phrase.Mentions,
	AlertNone:     phrase.None,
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
		dot := kit.Put(canvas.NewCircle(c), x+gap, top+gap, kit.SizeSwatch-2*gap, kit.SizeSwatch-2*gap)
		objects = append(objects, dot)
	}
	name := kit.SetText(kit.NewText(kit.TextSizeBody), nameOf(s.now), theme.Color(theme.ColorNameForeground))
	m := name.MinSize()
	left := float32(len(allAccents))*kit.SizeSwatch + swatchGap
	return append(objects, kit.Put(name, left, (size.Height-m.Height)/2, m.Width, m.Height))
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
	sheet    *kit.Sheet
	dialogs  *dialogs
	config   *Config
	settings *Settings         // the current settings
	shown    *present.Snapshot // the currently displayed snapshot
	hasTray  func() bool
	setName  func(ctx context.Context, name string) error

	spellingSetting func() fyne.CanvasObject
	previewsSetting func() *kit.Row

	OnChange  func(change func(*Settings))
	OnRebuild func() // recreates all widgets, including this dialog
	OnOwnNode func()
}

// showSettings opens the settings.
func (w *Window) showSettings() {
	p := &preferences{
		dialogs:         w.dialogs,
		config:          &w.config,
		settings:        &w.settings,
		shown:           &w.shown,
		hasTray:         w.tray.available,
		setName:         w.session.source.Node.SetUsername,
		OnChange:        w.changeSettings,
		OnOwnNode:       w.useLocalNode,
		spellingSetting: w.spellingSetting,
		previewsSetting: w.previewsSetting,
		OnRebuild: func() {
			w.rebuild()
			w.showSettings()
		},
	}
	p.show()
}

// isRemote reports whether the window shows the conversations of a node on another computer.
func (w *Window) isRemote() bool { return w.session.source.Hold != nil }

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
	useLocal := kit.NewButton(kit.Tr(phrase.OwnNode), nil, w.useLocalNode)
	body := kit.Column(10, picture, kit.Column(8, a.Title, a.About), useLocal)
	centered := container.New(kit.Centered{}, container.New(kit.FixedWidth(kit.SizeForm), body))
	a.Root = container.NewStack(kit.NewBackground(theme.ColorNameBackground, 0), centered)
	w.connecting = a
	a.Set(&w.shown)
}
