package action

import (
	"context"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
)

// KeepGoing is the switch that makes the reader's computer a keeper of the group r. Its dialog explains the switch while it is
// off, and says what the computer does while it is on.
func (s Set) KeepGoing(r *chat.Room) Action {
	node := capability.Of(s.Node).Extended
	if node == nil || r.Private() || !roomtext.MayWrite(r) {
		return Action{}
	}
	room, isAdmin, isOn := r.ID, r.Admin, r.KeptHere
	load := func(ctx context.Context) (*Dialog, error) {
		k, err := node.Keeping(ctx, room)
		if k.On {
			return s.keepingState(node, room, &k, isAdmin), err
		}
		return s.keepingForm(node, room, &k, isAdmin), err
	}
	return Action{ID: "keep-going", Label: s.Lang.Tr(phrase.KeepGoing), Icon: IconComputer, On: &isOn, Load: load}
}

// keepingForm returns the dialog that turns the switch on.
func (s Set) keepingForm(node capability.Extended, room string, k *chat.Keeping, isAdmin bool) *Dialog {
	d := &Dialog{Title: s.Lang.Tr(phrase.KeepGoing), Text: s.Lang.Tr(phrase.KeepGoingAbout)}
	if isAdmin && !k.Settles {
		settle := Field{ID: FieldSettle, Kind: Check, Label: s.Lang.Tr(phrase.KeepSettle), About: s.Lang.Tr(phrase.SettleCost)}
		if len(k.Others) == 0 {
			settle.Value = Checked
		}
		d.Fields = append(d.Fields, settle)
	}
	if k.Reach.Internet.IsOff() {
		label, about := s.Lang.Tr(phrase.Internet), s.Lang.Tr(phrase.InternetAbout)
		d.Fields = append(d.Fields, Field{ID: fieldInternet, Kind: Check, Label: label, About: about, Value: Checked})
	}
	direct, running := phrase.KeepNoDirect, phrase.KeepRunning
	if isAdmin || k.Settles {
		direct = phrase.KeepDirect
	}
	if s.StartAtLogin != nil {
		running = phrase.KeepStaysOpen
	}
	d.Notes = append([]string{s.Lang.Tr(direct), s.Lang.Tr(running)}, s.otherKeepers(k)...)
	d.Submit = s.submit(phrase.InternetYes, func(ctx context.Context, v Values) (Result, error) {
		if v.Get(fieldInternet) == Checked {
			if err := s.SetInternet(ctx, true); err != nil {
				return Result{}, err
			}
		}
		now, err := node.KeepGoing(ctx, chat.KeepOptions{Room: room, On: true, Settle: v.Get(FieldSettle) == Checked})
		if err != nil {
			return Result{}, err
		}
		state := s.keepingState(node, room, &now, isAdmin)
		if s.StartAtLogin != nil && s.StartAtLogin() != nil {
			state.Text += "\n" + s.Lang.Tr(phrase.KeepNoAutostart)
		}
		return Result{Dialog: state}, nil
	})
	return d
}

// keepingLines says what a keeper does.
func (s Set) keepingLines(k *chat.Keeping, isAdmin bool) []string {
	files := s.Lang.Tr(phrase.KeepFiles, locale.Args{"Size": s.Lang.FileSize(k.FileBytes)})
	if k.FileBytes == 0 {
		files = s.Lang.Tr(phrase.KeepNoFiles)
	}
	direct := s.Lang.Tr(phrase.KeepNoDirect)
	switch {
	case k.HoldsDirect:
		direct = s.Lang.Tr(phrase.KeepDirect) + " " + s.Lang.Tr(phrase.KeepDirectPort, locale.Args{"Port": strconv.Itoa(k.MailboxPort)})
	case isAdmin || k.Settles:
		direct = s.Lang.Tr(phrase.KeepDirectLater)
	}
	lines := []string{roomtext.OwnReachText(s.Lang, k.Reach), files, direct}
	switch {
	case len(k.Awaited) > 0:
		lines = append(lines, s.Lang.Tr(phrase.RestoredHere, locale.Args{"Names": s.Lang.Names(k.Awaited)}))
	case k.SettlesLater:
		lines = append(lines, s.Lang.Tr(phrase.KeepSettlesLater))
	case k.Settles:
		lines = append(lines, s.Lang.Tr(phrase.KeepSettles))
	}
	return append(lines, s.otherKeepers(k)...)
}

// keepingState returns the dialog that says what a keeper does, and turns the switch off.
func (s Set) keepingState(node capability.Extended, room string, k *chat.Keeping, isAdmin bool) *Dialog {
	d := &Dialog{Title: s.Lang.Tr(phrase.KeepGoing), Text: strings.Join(s.keepingLines(k, isAdmin), "\n")}
	if isAdmin && !k.Settles {
		settle := func(ctx context.Context) error {
			_, err := node.KeepGoing(ctx, chat.KeepOptions{Room: room, On: true, Settle: true})
			return err
		}
		question := &Dialog{Title: s.Lang.Tr(phrase.KeepSettle), Text: s.Lang.Tr(phrase.SettleCost), Submit: s.submit(phrase.InternetYes, effect(settle))}
		d.Items = append(d.Items, Action{ID: "settle", Label: s.Lang.Tr(phrase.KeepSettle), Icon: IconAdd, Dialog: question})
	}
	turnOff := func(ctx context.Context) error {
		_, err := node.KeepGoing(ctx, chat.KeepOptions{Room: room})
		return err
	}
	question := s.confirm(s.Lang.Tr(phrase.KeepGoing), s.Lang.Tr(phrase.KeepOffAbout), phrase.KeepOff, turnOff)
	d.Items = append(d.Items, Action{ID: "off", Label: s.Lang.Tr(phrase.KeepOff), Icon: IconBlock, Dialog: question})
	return d
}

func (s Set) otherKeepers(k *chat.Keeping) []string {
	if len(k.Others) == 0 {
		return nil
	}
	return []string{s.Lang.Tr(phrase.KeepOthers, locale.Args{"Names": markup.VisibleLine(s.Lang.Names(k.Others))})}
}
