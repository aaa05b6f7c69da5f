package action

import (
	"context"
	"strings"
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

// AccountMenu opens the actions that concern no room.
func (s Set) AccountMenu() Action {
	devices := Action{ID: "devices", Label: s.Lang.Tr(phrase.DevicesShow), Icon: IconComputer, Load: s.devices}
	mailboxes := s.showMailboxes(phrase.MailboxShow, s.OwnMailboxes())
	items := offered(s.Write(""), devices, s.myPhone(), mailboxes, s.internet(), s.backup())
	return Action{ID: "account", Dialog: &Dialog{Title: s.Lang.Tr(phrase.Settings), Items: items}}
}

func (s Set) devices(ctx context.Context) (*Dialog, error) {
	devices, err := s.Node.Devices(ctx)
	if err != nil && chat.CodeOf(err) != chat.CodeForbidden {
		return nil, err
	}
	d := &Dialog{
		Title: s.Lang.Tr(phrase.Devices),
		Text:  s.Lang.Tr(phrase.DeviceGone),
		Notes: s.myPhoneNotes(ctx),
		Live:  true,
	}
	for _, device := range devices {
		d.Items = append(d.Items, s.Device(device))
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
		d.Text, d.Items = s.Lang.Tr(phrase.DevicesAbout), append(d.Items, link)
	}
	if len(devices) == 1 && len(view.Rooms) == 0 {
		d.Items = append(d.Items, s.joinDevices(view.Internet))
	}
	return d, nil
}

// Device describes one of the reader's devices. Unless it is this device, its dialog removes it.
func (s Set) Device(device chat.Device) Action {
	a := Action{
		ID:    device.PeerID,
		Label: markup.VisibleLine(device.Name),
		Below: s.Lang.Tr(phrase.DeviceThis),
		Icon:  IconComputer,
	}
	if device.Self {
		return a
	}
	now := s.Now()
	linked := s.Lang.Time(device.Linked.In(now.Location()), now)
	a.Below = s.presence(device.Online) + " · " + s.Lang.Tr(phrase.DeviceSince, locale.Args{"When": linked})
	title := s.Lang.Tr(phrase.DeviceRemove, named(device.Name))
	remove := func(ctx context.Context) error { return s.Node.RemoveDevice(ctx, device.PeerID) }
	a.Dialog = s.confirm(title, s.Lang.Tr(phrase.DeviceRemoveSure), phrase.Remove, remove)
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

// joinDevices asks for a code from another device, and makes this node one of that person's devices.
func (s Set) joinDevices(search chat.InternetState) Action {
	fields := []Field{{
		ID:    "code",
		Kind:  Text,
		Label: s.Lang.Tr(phrase.DeviceCode),
		About: s.Lang.Tr(phrase.DeviceCodeHint),
	}}
	if search.IsOff() {
		label, about := s.Lang.Tr(phrase.Internet), s.Lang.Tr(phrase.InternetAbout)
		fields = append(fields, Field{ID: "internet", Kind: Check, Label: label, About: about})
	}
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
				if v.Get("internet") == Checked {
					if err := s.SetInternet(ctx, true); err != nil {
						return Result{}, err
					}
				}
				return Result{}, s.Node.LinkDevice(ctx, v.Get("code"))
			}),
		},
	}
}

// backup asks for the passphrase of a backup. Saving the file is up to the front end.
func (s Set) backup() Action {
	if s.Remote {
		return Action{
			ID:     "backup",
			Label:  s.Lang.Tr(phrase.BackupMake),
			Icon:   IconSave,
			Dialog: &Dialog{Title: s.Lang.Tr(phrase.Backup), Text: s.Lang.Tr(phrase.BackupOnlyThere)},
		}
	}
	return Action{
		ID:    "backup",
		Label: s.Lang.Tr(phrase.BackupMake),
		Icon:  IconSave,
		Dialog: &Dialog{
			Title: s.Lang.Tr(phrase.Backup),
			Text:  BackupAbout(s.Lang),
			Notes: []string{s.Lang.Tr(phrase.BackupRestoreHow)},
			Fields: []Field{{ID: "passphrase", Kind: Secret, Label: s.Lang.Tr(phrase.Passphrase)}, {
				ID:    "again",
				Kind:  Secret,
				Label: s.Lang.Tr(phrase.PassphraseAgain),
			}},
			Submit: s.submit(phrase.Save, func(_ context.Context, v Values) (Result, error) {
				switch passphrase := v.Get("passphrase"); passphrase {
				case "":
					return Result{}, s.invalid(phrase.PassphraseNeeded)
				case v.Get("again"):
					return Result{Passphrase: passphrase, Notice: BackupNotice(s.Lang, passphrase)}, nil
				}
				return Result{}, s.invalid(phrase.PassphraseDiffers)
			}),
		},
	}
}

// shortPassphrase is the length in characters below which a backup's passphrase gets a warning.
const shortPassphrase = 12

// BackupAbout introduces the form that makes a backup.
func BackupAbout(lang locale.Language) string {
	return lang.Tr(phrase.BackupAbout) + " " + lang.Tr(phrase.BackupAdvice)
}

// BackupNotice returns the advice or the warning that follows a backup with this passphrase.
func BackupNotice(lang locale.Language, passphrase string) string {
	if utf8.RuneCountInString(passphrase) < shortPassphrase {
		return lang.Tr(phrase.BackupWeak)
	}
	return lang.Tr(phrase.BackupKeep)
}
