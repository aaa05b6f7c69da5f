package action

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

// In this file, a room ID of "" stands for all of the reader's conversations. The node must implement chat.Phones.

// PhoneCode describes the dialog that shows a code for phones.
type PhoneCode struct {
	Title   string
	Warning string // says to keep the code secret, or is "" if the code is meant to be shared
	Advice  string // says which network the phones need
	Show    string // the label of the button that reveals the code
	Copy    string // the label of the button that copies the address
	Stop    Action // revokes all codes, after a confirmation
}

// PhoneCode describes the code that opens r on phones.
func (s Set) PhoneCode(r *chat.Room) PhoneCode {
	title := s.Lang.Tr(phrase.PhonesIn, locale.Args{"Room": markup.VisibleLine(r.Name)})
	return s.phoneCode(r.ID, title, s.Lang.Tr(phrase.PhonesStopSure))
}

// MyPhoneCode describes the code that opens all of the reader's conversations on a phone.
func (s Set) MyPhoneCode() PhoneCode {
	code := s.phoneCode("", s.Lang.Tr(phrase.MyPhoneUse), s.Lang.Tr(phrase.MyPhoneStopSure))
	code.Warning = s.Lang.Tr(phrase.MyPhoneSecret)
	return code
}

func (s Set) phoneCode(room, title, stopQuestion string) PhoneCode {
	revoke := func(ctx context.Context) error { return s.RevokePhoneCodes(ctx, room, "") }
	return PhoneCode{
		Title:  title,
		Advice: s.Lang.Tr(phrase.PhonesAdvice),
		Show:   s.Lang.Tr(phrase.PhonesShow),
		Copy:   s.Lang.Tr(phrase.PhonesCopy),
		Stop: Action{
			ID:     "stop",
			Label:  s.Lang.Tr(phrase.PhonesStop),
			Icon:   IconBlock,
			Dialog: s.confirm(s.Lang.Tr(phrase.PhonesStopTitle), stopQuestion, phrase.PhonesStop, revoke),
		},
	}
}

// ReadPhoneCodes returns the valid codes that open a room on phones, oldest first. It leaves out the addresses for a
// projector and for a browser on the node's own computer.
func (s Set) ReadPhoneCodes(ctx context.Context, room string) ([]chat.PhoneAddress, error) {
	all, err := capability.Of(s.Node).Phones.PhoneAddresses(ctx)
	mine := room == ""
	return slices.DeleteFunc(all, func(a chat.PhoneAddress) bool {
		isForPhones := !a.Local && !a.Projector
		opensRoom := a.Mine == mine && a.RoomID == room
		return !isForPhones || !opensRoom
	}), err
}

// RevokePhoneCodes revokes the codes that [Set.ReadPhoneCodes] returns, except the one with the ID keep.
func (s Set) RevokePhoneCodes(ctx context.Context, room, keep string) error {
	codes, err := s.ReadPhoneCodes(ctx, room)
	if err != nil {
		return err
	}
	return s.stopCodes(ctx, slices.DeleteFunc(codes, func(a chat.PhoneAddress) bool { return a.ID == keep }))
}
