package ui

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/node/invite"
)

// followDevices hands over the person's devices now and whenever they change, until the sheet s is closed. There are
// none on a device that was removed.
func (d *settingsDialogs) followDevices(s *sheet, use func([]chat.Device)) {
	var last []chat.Device
	look := func() {
		fetch(d.calls, d.node.Devices, func(devices []chat.Device, err error) {
			if err != nil && chat.CodeOf(err) != chat.CodeForbidden {
				s.fail(err)
			} else if s.popup.Visible() && (last == nil || !slices.Equal(devices, last)) {
				last = devices
				use(devices)
			}
		})
	}
	d.watchMembers(s, look)
	look()
}

// showDevices lists the person's devices, and offers to link and remove one.
func (d *settingsDialogs) showDevices() {
	list, about := column(4), small(tr(textDevicesAbout))
	s := newSheet(d.win, tr(textDevices), tr(textClose), tr(textDeviceLink), column(6, about, list), d.showLinkCode)
	s.show()
	d.followDevices(s, func(devices []chat.Device) {
		if s.offer(len(devices) > 0); len(devices) == 0 {
			setParagraph(about, tr(textDeviceGone))
		}
		list.RemoveAll()
		for _, device := range devices {
			list.Add(d.deviceRow(device))
		}
		s.fit()
	})
}

func (d *settingsDialogs) deviceRow(device chat.Device) fyne.CanvasObject {
	name := paragraph(visibleLine(device.Name), theme.SizeNameText, theme.ColorNameForeground, true)
	if device.Self {
		return column(-10, name, small(tr(textDeviceThis)))
	}
	state := textAway
	if device.Online {
		state = textPresent
	}
	since := tr(textDeviceSince, args{"When": textOfTime(device.Linked, d.calls.now())})
	remove := newButton(tr(textRemove), nil, func() {
		d.askSure(tr(textDeviceRemove, args{"Name": visibleLine(device.Name)}), tr(textDeviceRemoveSure), tr(textRemove), func(s *sheet) {
			s.act.Disable()
			d.calls.act(func(ctx context.Context) error { return d.node.RemoveDevice(ctx, device.PeerID) }, s.done)
		})
	})
	return container.NewBorder(nil, nil, nil, container.NewCenter(remove), column(-10, name, small(tr(state)+" · "+since)))
}

// showLinkCode shows a code for a new device, until that has used it.
func (d *settingsDialogs) showLinkCode() {
	code := widget.NewLabel("")
	code.Truncation = fyne.TextTruncateEllipsis
	how := paragraph(tr(textDeviceHow), theme.SizeNameText, theme.ColorNameForeground, false)
	var s *sheet
	s = newSheet(d.win, tr(textDeviceLink), tr(textClose), tr(textDeviceCopy), column(4,
		how, container.NewStack(newGround(theme.ColorNameInputBackground, 10), code), small(tr(textDeviceSecret))), func() {
		d.app.Clipboard().SetContent(code.Text)
		s.act.SetText(tr(textCopied))
	})
	s.act.Disable()
	s.show()
	fetch(d.calls, func(ctx context.Context) (string, error) { return d.node.LinkCode(ctx, "") }, func(made string, err error) {
		if err != nil {
			s.fail(err)
			return
		}
		code.SetText(made)
		s.act.Enable()
	})
	before := chat.MaxDevices
	d.followDevices(s, func(devices []chat.Device) {
		if len(devices) > before {
			s.hide()
		}
		before = len(devices)
	})
}

// linkRefusals say why this device was not linked.
var linkRefusals = map[chat.Code]string{chat.CodeExpired: textDeviceCodeOver, chat.CodeNotFound: textDeviceSilent}

// askLinkCode asks for the code from a device that the person has already.
func (d *settingsDialogs) askLinkCode() {
	var s *sheet
	code, remark := newEntry(tr(textDeviceCodeHint)), newRemark()
	check := func(text string) (good bool) {
		c, err := invite.ParseDevice(text)
		if err != nil {
			remark.say(tr(textDeviceCodeWrong), strings.TrimSpace(text) != "")
		} else {
			remark.say(tr(textDeviceCodeGood, args{"Name": visibleLine(c.Username)}), false)
		}
		return err == nil
	}
	submit := func() {
		text := code.Text
		if !check(text) || !s.begin() {
			return
		}
		remark.say(tr(textDeviceSeeking), false)
		d.calls.act(func(ctx context.Context) error { return d.node.LinkDevice(ctx, text) }, func(err error) {
			if why, known := linkRefusals[chat.CodeOf(err)]; known {
				s.act.Enable()
				remark.say(tr(why), true)
				return
			}
			remark.say("", false)
			s.done(err)
		})
	}
	code.OnChanged, code.OnSubmitted = func(text string) { check(text) }, func(string) { submit() }
	s = newSheet(d.win, tr(textDeviceHave), tr(textCancel), tr(textDeviceJoin), column(6, small(tr(textDeviceWhere)), asking(tr(textDeviceCode), code, nil, remark)), submit)
	remark.OnSize, s.first = s.fit, code
	s.show()
}

// ownDeviceTexts are the lines that tell what a person did with another device of theirs.
var ownDeviceTexts = map[chat.Kind]string{chat.KindJoined: textDeviceLinked, chat.KindRemoved: textDeviceRemoved}

// settingsDialogs are the sheets about the person, the data on this computer and the program.
// A sheet whose functions are nil is not opened.
type settingsDialogs struct {
	*host
	node  settingsNode
	shown *state // the snapshot in the window

	Version, Commit, Dir string
	// Describe returns the lines of the diagnostics that are about the window.
	Describe func() string

	HasPassphrase   func() bool
	SetPassphrase   func(now, next string) error
	Backup, Restore func(ctx context.Context, file, passphrase string) error

	// Links returns the attach links that were used last. It may be nil.
	Links func() string
	// UseLinks shows the conversations of the nodes that attach links name.
	UseLinks func(wanted context.Context, links string, done func(error))
	// DeleteRoom deletes a room that was left.
	DeleteRoom func(room string, force bool, done func(error))
}

// settingsNode is what the settings need of a node.
type settingsNode interface {
	SetPortrait(ctx context.Context, username string, jpeg []byte) error
	Devices(ctx context.Context) ([]chat.Device, error)
	LinkCode(ctx context.Context, username string) (string, error)
	LinkDevice(ctx context.Context, code string) error
	RemoveDevice(ctx context.Context, device string) error
	Space(ctx context.Context) (chat.Space, error)
	ClearFiles(ctx context.Context, what chat.Clearing) (chat.Cleared, error)
	SetFileLimits(ctx context.Context, l chat.FileLimits) (chat.Cleared, error)
	Status(ctx context.Context) (chat.Status, error)
}
