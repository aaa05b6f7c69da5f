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
)

// show offers what a person may choose. Each choice is in force at once.
func (p *preferences) show() {
	var s *sheet
	again := func(change func(*Settings)) {
		s.hide()
		p.OnChange(change)
		p.OnRebuild()
	}
	now := p.settings
	language := selection(allLanguages, now.Language, nameOf, func(l Language) { again(func(s *Settings) { s.Language = l }) })
	look := selection(allLooks, now.Look, nameOf, func(l Look) { p.OnChange(func(s *Settings) { s.Look = l }) })
	size := selection(allTextSizes, now.TextSize, nameOf, func(t TextSize) { again(func(s *Settings) { s.TextSize = t }) })
	accent := newSwatches(now.Accent, func(a Accent) { p.OnChange(func(s *Settings) { s.Accent = a }) })
	alert := selection(allAlerts, now.Alert, nameOf, func(a Alert) { p.OnChange(func(s *Settings) { s.Alert = a }) })
	hide := func() { s.hide() }
	opens := func(label, name string, open func()) fyne.CanvasObject {
		return setting(tr(label), newButton(tr(name), nil, func() {
			hide()
			open()
		}))
	}
	// Three groups: the person, the window, the data.
	person := column(4,
		setting(tr(textYourName), p.nameSetting(hide)),
		setting(tr(textPortrait), p.dialogs.portraitSetting(func() *notice { return s.notice })),
		opens(textDevices, textDevicesShow, p.dialogs.showDevices))
	if blocked := p.shown.view.Blocked; len(blocked) > 0 {
		person.Add(opens(textBlockedPeople, textReveal, func() { p.dialogs.showBlocked(blocked) }))
	}
	body := column(4, person, padded(2, 2, 0, 0, widget.NewSeparator()),
		setting(tr(textLanguage), language), setting(tr(textLook), look), setting(tr(textTextSize), size),
		setting(tr(textAccent), accent), setting(tr(textNotify), column(-6, alert, small(tr(textAlertAbout)))),
		setting(tr(textTray), p.traySetting()))
	if p.config.SetAutostart != nil {
		body.Add(setting(tr(textAutostart), p.autostartSetting(func() *notice { return s.notice })))
	}
	body.Add(padded(2, 2, 0, 0, widget.NewSeparator()))
	body.Add(opens(textSpace, textSpaceManage, p.dialogs.showSpace))
	if p.config.Use != nil {
		body.Add(setting(tr(textNode), p.sourceSetting(hide)))
	}
	if p.config.SetPassphrase != nil && !p.shown.link.elsewhere { // it is for the data of this computer
		body.Add(setting(tr(textPassphrase), p.dialogs.passphraseSetting()))
	}
	if p.config.Backup != nil && !p.shown.link.elsewhere {
		body.Add(setting(tr(textBackup), newButton(tr(textBackupMake), nil, p.dialogs.askBackup)))
	}
	body.Add(opens(textArchive, textImport, p.dialogs.askImport))
	s = newSheet(p.dialogs.win, tr(textSettings), tr(textClose), tr(textAboutProgram), body, func() {
		s.hide()
		p.dialogs.showAbout()
	})
	s.act.Importance = widget.MediumImportance
	s.first = s.dismiss
	s.show()
}

// nameSetting tells the person's name, and offers to change it unless an attach link says it.
func (p *preferences) nameSetting(hide func()) fyne.CanvasObject {
	name := paragraph(visibleLine(p.shown.view.Username), theme.SizeNameText, theme.ColorNameForeground, true)
	if p.shown.link.elsewhere {
		return name
	}
	return container.NewBorder(nil, nil, nil, newButton(tr(textRename), nil, func() {
		hide()
		p.dialogs.askName(tr(textYourName), tr(textNameHint), p.shown.view.Username, p.setName)
	}), name)
}

// traySetting asks what closing the window does, where there is a choice.
func (p *preferences) traySetting() fyne.CanvasObject {
	if !p.hasTray() {
		return small(tr(textTrayMissing))
	}
	name := func(keep bool) string {
		if keep {
			return tr(textTrayKeep)
		}
		return tr(textTrayQuit)
	}
	return selection([]bool{true, false}, p.settings.CloseToTray, name, func(keep bool) {
		p.OnChange(func(s *Settings) { s.CloseToTray = keep })
	})
}

// autostartSetting asks whether the program starts with the computer. The desktop keeps the answer.
func (p *preferences) autostartSetting(bar func() *notice) fyne.CanvasObject {
	label := textAutostartOpen
	if p.hasTray() {
		label = textAutostartTray
	}
	box := newToggle(tr(label), p.config.Autostarts())
	box.OnChanged = func(on bool) {
		p.dialogs.calls.act(func(context.Context) error { return p.config.SetAutostart(on) }, func(err error) {
			box.Checked = p.config.Autostarts()
			box.Refresh()
			if err != nil {
				bar().say(tr(textAutostartFailed), visibleLine(err.Error()))
			}
		})
	}
	return container.NewHBox(box)
}

func small(text string) *widget.RichText {
	return paragraph(text, theme.SizeNameCaptionText, colorMuted, false)
}

// mono is text that is read letter by letter.
func mono(text string) *widget.RichText {
	t := paragraph(visibleLine(text), theme.SizeNameText, theme.ColorNameForeground, false)
	t.Segments[0].(*widget.TextSegment).Style.TextStyle.Monospace = true
	return t
}

// setting is a control beside its label.
func setting(label string, control fyne.CanvasObject) fyne.CanvasObject {
	name := container.NewVBox(paragraph(label, theme.SizeNameText, theme.ColorNameForeground, false))
	return container.NewBorder(nil, nil, container.New(fixedWidth(sizeSetting), name), nil, control)
}

// selection is a list of values to choose one of.
func selection[T comparable](all []T, now T, name func(T) string, chosen func(T)) *dropdown {
	names := make([]string, len(all))
	for i, v := range all {
		names[i] = name(v)
	}
	list := newDropdown(names, slices.Index(all, now))
	list.OnChanged = func(string) {
		if i := list.SelectedIndex(); all[i] != now {
			now = all[i]
			chosen(now)
		}
	}
	return list
}

// choose changes the settings, keeps them, and lets them show.
func (w *Window) choose(change func(*Settings)) {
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
	w.loop.setAlert(now.Alert.level())
	if now.Language != was.Language || now.Look != was.Look || now.Accent != was.Accent || now.TextSize != was.TextSize {
		w.notice.fail(now.apply(w.app))
		w.loop.setLanguage(appLang())
	}
}

// choiceNames has what a person can choose among, in the settings and for a room.
var choiceNames = map[any]string{
	LanguageSystem: textAsSystem, LanguageEnglish: textEnglish, LanguagePortuguese: textPortuguese,
	LookSystem: textAsSystem, LookLight: textLight, LookDark: textDark,
	TextSmall: textSmall, TextNormal: textNormal, TextLarge: textLarge, TextLargest: textLargest,
	AccentTeal: textTeal, AccentBlue: textBlue, AccentViolet: textViolet, AccentRose: textRose, AccentAmber: textAmber,
	AlertAll: textAllMessages, AlertMentions: textMentions, AlertNone: textNone,
}

func nameOf[T any](choice T) string {
	if name, ok := choiceNames[choice]; ok {
		return tr(name)
	}
	return fmt.Sprint(choice)
}

// swatches are the accents to choose one of, by click or with the arrow keys.
type swatches struct {
	paint
	OnChoose func(Accent)

	now     Accent
	focused bool
}

const swatchGap = 10 // between the last of them and the name of the chosen one

func newSwatches(now Accent, chosen func(Accent)) *swatches {
	s := &swatches{OnChoose: chosen, now: now}
	widest := float32(0)
	for _, a := range allAccents {
		widest = max(widest, textWidth(nameOf(a), textSizeBody, fyne.TextStyle{}))
	}
	s.min = fyne.NewSize(sizeSwatch*float32(len(allAccents))+swatchGap+widest, sizeSwatch+6)
	s.place = s.draw
	s.ExtendBaseWidget(s)
	return s
}

func (s *swatches) draw(size fyne.Size) []fyne.CanvasObject {
	const gap, ring = 5, 2
	var objects []fyne.CanvasObject
	top := (size.Height - sizeSwatch) / 2
	for i, a := range allAccents {
		// The theme's own answer for this accent, light or dark as it is now.
		t := newTheme(string(lookNow()), string(a), appLang())
		c := t.Color(theme.ColorNamePrimary, theme.VariantLight)
		x := float32(i) * sizeSwatch
		if a == s.now {
			around := canvas.NewCircle(theme.Color(theme.ColorNameOverlayBackground))
			around.StrokeColor, around.StrokeWidth = c, ring
			if s.focused {
				around.StrokeColor = theme.Color(theme.ColorNameForeground)
			}
			objects = append(objects, put(around, x, top, sizeSwatch, sizeSwatch))
		}
		objects = append(objects, put(canvas.NewCircle(c), x+gap, top+gap, sizeSwatch-2*gap, sizeSwatch-2*gap))
	}
	name := write(newText(textSizeBody), nameOf(s.now), theme.Color(theme.ColorNameForeground))
	m := name.MinSize()
	return append(objects, put(name, float32(len(allAccents))*sizeSwatch+swatchGap, (size.Height-m.Height)/2, m.Width, m.Height))
}

// lookNow tells whether the window is light or dark.
func lookNow() Look {
	if dark() {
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
	if i := int(e.Position.X / sizeSwatch); i >= 0 && i < len(allAccents) {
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
		passOn(s, e)
	}
}

// preferences is the sheet of the settings. It stands in this package because Settings do.
type preferences struct {
	dialogs  *dialogs
	config   *Config
	settings *Settings // in force
	shown    *state    // the snapshot in the window
	hasTray  func() bool
	setName  func(ctx context.Context, name string) error

	OnChange  func(change func(*Settings))
	OnRebuild func() // a change needs every widget made anew, this sheet's too
	OnOwnNode func()
}

// showSettings opens the settings.
func (w *Window) showSettings() {
	p := &preferences{
		dialogs: w.dialogs, config: &w.config, settings: &w.settings, shown: &w.shown,
		hasTray: w.tray.hasTray, setName: w.loop.source.Node.SetUsername, OnChange: w.choose, OnOwnNode: w.useOwn,
		OnRebuild: func() {
			w.rebuild()
			w.showSettings()
		},
	}
	p.show()
}
