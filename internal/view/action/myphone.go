package action

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale/phrase"
)

// myPhone shows or stops the code that opens all of the reader's conversations on a phone. A remote reader is not
// offered it, so that a phone cannot pass its access on.
func (s Set) myPhone() Action {
	phones := capability.Of(s.Node).Phones
	if phones == nil || s.Remote {
		return Action{}
	}
	title := s.Lang.Tr(phrase.MyPhoneUse)
	stop := Action{
		ID:    "stop",
		Label: s.Lang.Tr(phrase.PhonesStop),
		Icon:  IconBlock,
		Dialog: s.confirm(
			s.Lang.Tr(phrase.PhonesStopTitle), s.Lang.Tr(phrase.MyPhoneStopSure), phrase.PhonesStop,
			func(ctx context.Context) error { return s.stopCodes(ctx, s.myCodes(ctx)) },
		),
	}
	show := Action{
		ID:    "show",
		Label: s.Lang.Tr(phrase.PhonesShow),
		Icon:  IconPhone,
		Run: func(ctx context.Context, _ Values) (Result, error) {
			a, err := phones.OpenPhones(ctx, chat.PhoneOptions{Mine: true})
			if err != nil {
				return Result{}, err
			}
			if a.URL == "" {
				return Result{}, s.invalid(phrase.NoNetwork)
			}
			return Result{Dialog: &Dialog{
				Title: title,
				Text:  s.Lang.Tr(phrase.MyPhoneSecret),
				Notes: []string{s.Lang.Tr(phrase.PhonesAdvice)},
				Items: []Action{stop},
				Code:  &Code{Text: a.URL, QR: true, Copy: s.Lang.Tr(phrase.PhonesCopy)},
			}}, nil
		},
	}
	return Action{
		ID:    "phone",
		Label: title,
		Icon:  IconPhone,
		Load: func(ctx context.Context) (*Dialog, error) {
			d := &Dialog{
				Title: title,
				Text:  s.Lang.Tr(phrase.MyPhoneSecret),
				Notes: s.myPhoneNotes(ctx),
				Items: []Action{show},
			}
			if d.Notes != nil {
				d.Items = append(d.Items, stop)
			}
			return d, nil
		},
	}
}

// myCodes returns the codes that open all of the reader's conversations on another device.
func (s Set) myCodes(ctx context.Context) []chat.PhoneAddress {
	return slices.DeleteFunc(s.codesOf(ctx, ""), func(a chat.PhoneAddress) bool { return !a.Mine || a.Local })
}

// myPhoneNotes says that a code for the reader's phone is active. It returns nil if none is.
func (s Set) myPhoneNotes(ctx context.Context) []string {
	codes := s.myCodes(ctx)
	if len(codes) == 0 {
		return nil
	}
	return []string{s.Lang.Tr(phrase.MyPhoneActive, s.countVisitors(codes))}
}
