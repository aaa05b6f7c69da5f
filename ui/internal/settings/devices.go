// Package settings provides the dialogs reached from the settings: devices, profile picture, disk space,
// passphrase, backup, remote nodes, shortcuts and About. Preferences such as theme and language are in
// package ui.
package settings

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/node/invite"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// followDevices calls use with the user's devices, now and after each change, until the dialog s is closed.
// The list is empty if this device was removed.
func (d *Dialogs) followDevices(s *kit.Sheet, use func([]chat.Device)) {
	var last []chat.Device
	look := func() {
		present.Fetch(d.Calls, d.Actions().ReadDevices, func(devices []chat.Device, err error) {
			if err != nil {
				s.Fail(err)
			} else if s.Popup.Visible() && (last == nil || !slices.Equal(devices, last)) {
				last = devices
				use(devices)
			}
		})
	}
	d.WatchMembers(s, look)
	look()
}

// ShowDevices lists the person's devices, and offers to link and remove one.
func (d *Dialogs) ShowDevices() {
	texts, link := d.Actions().DeviceList(), d.Actions().LinkDevice()
	list, about := kit.Column(4), kit.Small(texts.About)
	body := kit.Column(6, about, list)
	var s *kit.Sheet
	s = kit.NewSheet(d.Win, texts.Title, kit.Tr(phrase.Close), link.Label, body, func() {
		d.linkDevice(s)
	})
	s.Show()
	d.followDevices(s, func(devices []chat.Device) {
		s.ShowAction(len(devices) > 0)
		if len(devices) == 0 {
			kit.SetParagraph(about, texts.Removed)
		}
		list.RemoveAll()
		for _, device := range devices {
			list.Add(d.deviceRow(device, devices))
		}
		needsNewKeys := len(devices) == 0 || slices.ContainsFunc(d.Shown.View.Rooms, isShutOut)
		if needsNewKeys && d.StartAfresh != nil && !d.IsRemote() {
			list.Add(kit.NewButton(kit.Tr(phrase.StartAfresh), nil, d.askToStartAfresh))
		}
		s.Fit()
	})
}

// isShutOut reports whether this computer was removed from a room, left behind or refused. If it is the backup of a lost
// computer, its user can return safely only with new keys.
func isShutOut(r chat.Room) bool {
	leavesBehind := func(o chat.Offer) bool { return !o.Included }
	isTurnedAway := r.Waiting.Reason == chat.WaitRemoved || r.Waiting.Reason == chat.WaitDeclined
	return isTurnedAway || slices.ContainsFunc(r.Offers, leavesBehind)
}

// askToStartAfresh offers to restart with empty data, and thus with new keys.
func (d *Dialogs) askToStartAfresh() {
	title := kit.Tr(phrase.StartAfresh)
	about := kit.Small(kit.Tr(phrase.StartAfreshAbout, locale.Args{"Folder": d.Dir}))
	kit.NewSheet(d.Win, title, kit.Tr(phrase.Cancel), title, about, func() {
		d.StartAfresh()
		d.App.Quit()
	}).Show()
}

func (d *Dialogs) deviceRow(device chat.Device, all []chat.Device) fyne.CanvasObject {
	a := d.Actions().Device(device, all)
	row := kit.NewRow(sheets.RowWords(a), nil)
	if a.Dialog == nil {
		return row
	}
	return kit.WithButton(row, kit.NewDangerButton(a.Dialog.Submit.Label, func() { d.Do(a) }))
}

// linkDevice shows a link code. It first asks about the search in other networks, if that is undecided, because a
// second code would invalidate the first.
func (d *Dialogs) linkDevice(list *kit.Sheet) {
	if d.Shown.View.Internet != chat.InternetUnasked {
		d.showLinkCode(list)
		return
	}
	d.ShowThen(d.Actions().InternetQuestion(nil), func() { d.showLinkCode(list) })
}

// showLinkCode shows a code for linking a new device, above the list of devices. The dialog closes once a device has been linked.
func (d *Dialogs) showLinkCode(list *kit.Sheet) {
	link := d.Actions().LinkDevice()
	request := func(ctx context.Context) (action.Result, error) { return link.Run(ctx, nil) }
	present.Fetch(d.Calls, request, func(made action.Result, err error) {
		if err != nil {
			list.Fail(err)
			return
		}
		candidates := d.newCandidateList(false)
		s, before := d.ShowWith(made.Dialog, candidates.Root), chat.MaxDevices
		candidates.follow(s)
		d.followDevices(s, func(devices []chat.Device) {
			if len(devices) > before {
				s.Hide()
			}
			before = len(devices)
		})
	})
}

// AskLinkCode asks for a link code from one of the user's existing devices.
func (d *Dialogs) AskLinkCode() {
	var s *kit.Sheet
	form := d.Actions().JoinDevices().Dialog
	codeField := form.Field(action.FieldCode)
	code, remark := kit.NewEntry(codeField.About), kit.NewRemark()
	question := d.NewInternetQuestion(10)
	showQuestion := func(helps bool) {
		if question.Set(helps && d.Shown.View.Internet == chat.InternetUnasked) {
			s.Fit()
			kit.Relayout(question.Root) // the height of wrapped text is known only once it has its width
			s.Fit()
		}
	}
	question.OnAnswer = func(err error) {
		sheets.Fail(s.Notice, err)
		showQuestion(err != nil)
	}
	check := func(text string) (good bool) {
		c, err := invite.ParseDevice(text)
		if err != nil {
			remark.Set(kit.Explain(err), strings.TrimSpace(text) != "")
		} else {
			remark.Set(kit.Tr(phrase.DeviceCodeGood, locale.Args{"Name": markup.VisibleLine(c.Username)}), false)
		}
		showQuestion(c.Internet)
		return err == nil
	}
	var submit func()
	submit = func() {
		text := code.Text
		if !check(text) || !s.Begin() {
			return
		}
		remark.Set(kit.Tr(phrase.DeviceSeeking), false)
		d.Run(form.Submit, action.Values{codeField.ID: {text}}, func(err error) {
			if c := chat.CodeOf(err); c == chat.CodeExpired || c == chat.CodeNotFound {
				s.Action.Enable()
				remark.Set(kit.Explain(err), true)
				showQuestion(c == chat.CodeNotFound)
				question.OnTurnedOn = submit
				return
			}
			remark.Set("", false)
			s.Done(err)
		})
	}
	code.OnChanged, code.OnSubmitted = func(text string) { check(text) }, func(string) { submit() }
	field := kit.FormField(codeField.Label, code, nil, remark)
	candidates := d.newCandidateList(true)
	body := kit.Column(6, kit.Small(form.Text), candidates.Root, field, question.Root)
	s = kit.NewSheet(d.Win, kit.Tr(phrase.DeviceHave), kit.Tr(phrase.Cancel), form.Submit.Label, body, submit)
	remark.OnSize, s.First = s.Fit, code
	s.Show()
	candidates.follow(s)
}

// Dialogs opens the dialogs about the user's profile, the local data and the program. Callers must not open a
// dialog whose functions are nil.
type Dialogs struct {
	*sheets.Host
	Node  Node
	Shown *present.Snapshot // the currently displayed snapshot

	Version, Commit, Dir string
	// Describe returns the lines of the diagnostics that are about the window.
	Describe func() string

	HasPassphrase   func() bool
	SetPassphrase   func(now, next string) error
	Backup, Restore func(ctx context.Context, file, passphrase string) error
	StartAfresh     func()
	// IsRemote reports whether the window shows another computer's node.
	IsRemote func() bool

	// Links returns the attach links that were used last. It may be nil.
	Links func() string
	// UseLinks switches the window to the remote nodes named by the attach links.
	UseLinks func(wanted context.Context, links string, done func(error))
	// DeleteRoom deletes a room that was left.
	DeleteRoom func(room string, force bool, done func(error))
}

// Node is the part of a node that the settings dialogs use.
type Node interface {
	SetPortrait(ctx context.Context, username string, jpeg []byte) error
	Space(ctx context.Context) (chat.Space, error)
	ClearFiles(ctx context.Context, what chat.Clearing) (chat.Cleared, error)
	SetFileLimits(ctx context.Context, l chat.FileLimits) (chat.Cleared, error)
	Status(ctx context.Context) (chat.Status, error)
}
