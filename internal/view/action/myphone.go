package action

import (
	"context"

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
	code := s.MyPhoneCode()
	show := Action{
		ID:    "show",
		Label: code.Show,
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
				Title: code.Title,
				Text:  code.Warning,
				Notes: []string{code.Advice},
				Items: []Action{code.Stop},
				Code:  &Code{Text: a.URL, QR: true, Copy: code.Copy},
			}}, nil
		},
	}
	return Action{
		ID:    "phone",
		Label: code.Title,
		Icon:  IconPhone,
		Load: func(ctx context.Context) (*Dialog, error) {
			d := &Dialog{
				Title: code.Title,
				Text:  code.Warning,
				Notes: s.myPhoneNotes(ctx),
				Items: []Action{show},
			}
			if d.Notes != nil {
				d.Items = append(d.Items, code.Stop)
			}
			return d, nil
		},
	}
}

// myPhoneNotes says that a code for the reader's phone is active. It returns nil if none is.
func (s Set) myPhoneNotes(ctx context.Context) []string {
	if capability.Of(s.Node).Phones == nil {
		return nil
	}
	codes, _ := s.ReadPhoneCodes(ctx, "") // ignore the error: a guest has no codes
	if len(codes) == 0 {
		return nil
	}
	return []string{s.Lang.Tr(phrase.MyPhoneActive, s.countVisitors(codes))}
}
