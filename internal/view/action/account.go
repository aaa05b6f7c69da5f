package action

import (
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roster"
)

// AccountMenu opens the actions that concern no room.
func (s Set) AccountMenu() Action {
	devices := Action{ID: "devices", Label: s.Lang.Tr(phrase.DevicesShow), Icon: IconComputer, Load: s.devices}
	mailboxes := s.showMailboxes(phrase.MailboxShow, s.OwnMailboxes())
	items := offered(s.Write(""), devices, s.myPhone(), mailboxes, s.internet(), s.Backup())
	return Action{ID: "account", Dialog: &Dialog{Title: s.Lang.Tr(phrase.Settings), Items: items}}
}

// DeviceList describes the list of the reader's devices, apart from its lines.
type DeviceList struct {
	Title   string
	About   string
	Removed string // replaces About if this device was removed
}

// DeviceList returns the description of the list whose lines are [Set.Device] and [Set.LinkDevice].
func (s Set) DeviceList() DeviceList {
	return DeviceList{
		Title:   s.Lang.Tr(phrase.Devices),
		About:   s.Lang.Tr(phrase.DevicesAbout),
		Removed: s.Lang.Tr(phrase.DeviceGone),
	}
}

// ReadDevices returns the reader's devices. The list is empty if this device was removed.
func (s Set) ReadDevices(ctx context.Context) ([]chat.Device, error) {
	devices, err := s.Node.Devices(ctx)
	if chat.CodeOf(err) == chat.CodeForbidden {
		return nil, nil
	}
	return devices, err
}

func (s Set) devices(ctx context.Context) (*Dialog, error) {
	devices, err := s.ReadDevices(ctx)
	if err != nil {
		return nil, err
	}
	list := s.DeviceList()
	d := &Dialog{
		Title: list.Title,
		Text:  list.Removed,
		Notes: s.myPhoneNotes(ctx),
		Live:  true,
	}
	for _, device := range devices {
		d.Items = append(d.Items, s.Device(device, devices))
	}
	view, err := s.Node.View(ctx)
	if err != nil {
		return nil, err
	}
	if len(devices) > 0 {
		link := s.LinkDevice()
		if view.Internet == chat.InternetUnasked { // ask first, because a second code would invalidate the first
			link.Dialog, link.Run = s.InternetQuestion(link.Run), nil
		}
		d.Text, d.Items = list.About, append(d.Items, link)
	}
	if len(devices) == 1 && len(view.Rooms) == 0 {
		join := s.JoinDevices()
		if view.Internet.IsOff() {
			label, about := s.Lang.Tr(phrase.Internet), s.Lang.Tr(phrase.InternetAbout)
			join.Dialog.Fields = append(join.Dialog.Fields, Field{ID: fieldInternet, Kind: Check, Label: label, About: about})
		}
		d.Items = append(d.Items, join)
	}
	return d, nil
}

// Device describes one of all the reader's devices. Unless it is this device, its dialog removes it.
func (s Set) Device(device chat.Device, all []chat.Device) Action {
	a := Action{
		ID:    device.PeerID,
		Label: markup.VisibleLine(device.Name),
		Below: s.Lang.Tr(phrase.DeviceThis),
		Icon:  IconComputer,
	}
	if device.Self {
		a.Below += s.groupsText(device)
		return a
	}
	a.Below = s.presence(device.Online)
	if now := s.Now(); !device.Linked.IsZero() {
		linked := s.Lang.Time(device.Linked.In(now.Location()), now)
		a.Below += " · " + s.Lang.Tr(phrase.DeviceSince, locale.Args{"When": linked})
	}
	a.Below += s.groupsText(device)
	title := s.Lang.Tr(phrase.DeviceRemove, named(device.Name))
	remove := func(ctx context.Context, _ Values) (Result, error) { return s.removeDevice(ctx, device.PeerID, title) }
	a.Dialog = &Dialog{Title: title, Text: s.Lang.Tr(phrase.DeviceRemoveSure), Submit: s.submit(phrase.Remove, remove)}
	a.Dialog.Submit.Danger = true
	if roster.IsStillLoading(all) {
		a.Dialog.Text = s.Lang.Tr(phrase.DeviceIncomplete) + " " + a.Dialog.Text
	}
	a.Dialog.Notes = []string{s.Lang.Tr(phrase.DeviceRemoveLate), s.Lang.Tr(phrase.DeviceRemoveAdmin)}
	return a
}

// removeDevice unlinks a device. If that succeeds only in part, a dialog with the given title says what remains, because the
// removal cannot be repeated.
func (s Set) removeDevice(ctx context.Context, peerID, title string) (Result, error) {
	err := s.Node.RemoveDevice(ctx, peerID)
	if err == nil {
		return Result{}, nil
	}
	devices, listErr := s.Node.Devices(ctx)
	isStillLinked := slices.ContainsFunc(devices, func(d chat.Device) bool { return d.PeerID == peerID })
	if listErr != nil || isStillLinked {
		return Result{}, err
	}
	message, hint := s.Lang.Explain(err)
	return Result{Dialog: &Dialog{Title: title, Text: strings.TrimSpace(message + " " + hint)}}, nil
}

// groupsText returns the suffix for a linked device that lacks some of the reader's groups, or "".
func (s Set) groupsText(device chat.Device) string {
	if device.Linked.IsZero() || device.Groups.Have >= device.Groups.Want {
		return ""
	}
	return " · " + s.Lang.Tr(phrase.DeviceGroups, locale.Args{"Have": device.Groups.Have, "Want": device.Groups.Want})
}

func (s Set) presence(online bool) string {
	if online {
		return s.Lang.Tr(phrase.Present)
	}
	return s.Lang.Tr(phrase.Away)
}

// LinkDevice makes a code that links a new device, and shows it.
func (s Set) LinkDevice() Action {
	return Action{
		ID:    "link",
		Label: s.Lang.Tr(phrase.DeviceLink),
		Icon:  IconAdd,
		Run: func(ctx context.Context, _ Values) (Result, error) {
			code, err := s.Node.LinkCode(ctx, "")
			if err != nil {
				return Result{}, err
			}
			how := strings.TrimSpace(s.Lang.Tr(phrase.DeviceHow) + " " + s.ReachOf(ctx, code).Text)
			return Result{Dialog: &Dialog{
				Title: s.Lang.Tr(phrase.DeviceLink),
				Text:  how,
				Notes: []string{s.Lang.Tr(phrase.DeviceSecret)},
				Code:  &Code{Text: code, Copy: s.Lang.Tr(phrase.DeviceCopy)},
			}}, nil
		},
	}
}

// IDs of the fields of [Set.JoinDevices].
const (
	FieldCode     = "code"
	fieldInternet = "internet" // first turns on the search in other networks; added only while that is off
)

// JoinDevices asks for a code from another device, and makes this node one of that person's devices.
func (s Set) JoinDevices() Action {
	fields := []Field{{
		ID:    FieldCode,
		Kind:  Text,
		Label: s.Lang.Tr(phrase.DeviceCode),
		About: s.Lang.Tr(phrase.DeviceCodeHint),
	}}
	return Action{
		ID:    "join",
		Label: s.Lang.Tr(phrase.DeviceJoin),
		Below: s.Lang.Tr(phrase.DeviceJoinAbout),
		Icon:  IconLink,
		Dialog: &Dialog{
			Title:  s.Lang.Tr(phrase.DeviceJoin),
			Text:   s.Lang.Tr(phrase.DeviceWhere),
			Fields: fields,
			Submit: s.submit(phrase.DeviceJoin, func(ctx context.Context, v Values) (Result, error) {
				if v.Get(fieldInternet) == Checked {
					if err := s.SetInternet(ctx, true); err != nil {
						return Result{}, err
					}
				}
				return Result{}, s.Node.LinkDevice(ctx, v.Get(FieldCode))
			}),
		},
	}
}
