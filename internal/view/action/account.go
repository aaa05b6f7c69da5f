package action

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

// AccountMenu opens the actions that concern no room.
func (s Set) AccountMenu() Action {
	devices := Action{ID: "devices", Label: s.Lang.Tr(phrase.DevicesShow), Icon: IconComputer, Load: s.devices}
	return Action{ID: "account", Dialog: &Dialog{Title: s.Lang.Tr(phrase.Settings), Items: offered(s.Write(""), devices, s.ownMailboxes(), s.backup())}}
}

func (s Set) devices(ctx context.Context) (*Dialog, error) {
	devices, err := s.Node.Devices(ctx)
	if err != nil && chat.CodeOf(err) != chat.CodeForbidden {
		return nil, err
	}
	d := &Dialog{Title: s.Lang.Tr(phrase.Devices), Text: s.Lang.Tr(phrase.DeviceGone), Live: true}
	for _, device := range devices {
		d.Items = append(d.Items, s.Device(device))
	}
	if len(devices) > 0 {
		d.Text, d.Items = s.Lang.Tr(phrase.DevicesAbout), append(d.Items, s.LinkDevice())
	}
	return d, nil
}

// Device describes one of the reader's devices. Unless it is this device, its dialog removes it.
func (s Set) Device(device chat.Device) Action {
	a := Action{ID: device.PeerID, Label: markup.VisibleLine(device.Name), Below: s.Lang.Tr(phrase.DeviceThis), Icon: IconComputer}
	if device.Self {
		return a
	}
	now := s.Now()
	a.Below = s.presence(device.Online) + " · " + s.Lang.Tr(phrase.DeviceSince, locale.Args{"When": s.Lang.Time(device.Linked.In(now.Location()), now)})
	a.Dialog = s.confirm(s.Lang.Tr(phrase.DeviceRemove, named(device.Name)), s.Lang.Tr(phrase.DeviceRemoveSure), phrase.Remove,
		func(ctx context.Context) error { return s.Node.RemoveDevice(ctx, device.PeerID) })
	return a
}

func (s Set) presence(online bool) string {
	if online {
		return s.Lang.Tr(phrase.Present)
	}
	return s.Lang.Tr(phrase.Away)
}

// LinkDevice makes a code that links a new device, and shows it.
func (s Set) LinkDevice() Action {
	return Action{ID: "link", Label: s.Lang.Tr(phrase.DeviceLink), Icon: IconAdd, Run: func(ctx context.Context, _ Values) (Result, error) {
		code, err := s.Node.LinkCode(ctx, "")
		return Result{Dialog: &Dialog{
			Title: s.Lang.Tr(phrase.DeviceLink), Text: s.Lang.Tr(phrase.DeviceHow), Notes: []string{s.Lang.Tr(phrase.DeviceSecret)},
			Code: &Code{Text: code, Copy: s.Lang.Tr(phrase.DeviceCopy)},
		}}, err
	}}
}

// backup asks for the passphrase of a backup. Saving the file is up to the front end.
func (s Set) backup() Action {
	if s.Remote {
		return Action{ID: "backup", Label: s.Lang.Tr(phrase.BackupMake), Icon: IconSave, Dialog: &Dialog{Title: s.Lang.Tr(phrase.Backup), Text: s.Lang.Tr(phrase.BackupOnlyThere)}}
	}
	return Action{ID: "backup", Label: s.Lang.Tr(phrase.BackupMake), Icon: IconSave, Dialog: &Dialog{
		Title: s.Lang.Tr(phrase.Backup), Text: s.Lang.Tr(phrase.BackupAbout),
		Fields: []Field{{ID: "passphrase", Kind: Secret, Label: s.Lang.Tr(phrase.Passphrase)}, {ID: "again", Kind: Secret, Label: s.Lang.Tr(phrase.PassphraseAgain)}},
		Submit: s.submit(phrase.Save, func(_ context.Context, v Values) (Result, error) {
			switch passphrase := v.Get("passphrase"); passphrase {
			case "":
				return Result{}, s.invalid(phrase.PassphraseNeeded)
			case v.Get("again"):
				return Result{Passphrase: passphrase, Notice: s.Lang.Tr(phrase.BackupKeep)}, nil
			}
			return Result{}, s.invalid(phrase.PassphraseDiffers)
		}),
	}}
}
