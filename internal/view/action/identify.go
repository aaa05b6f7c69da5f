package action

import (
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roster"
)

// Identify shows the code by which the reader can make sure who is at m. For the reader's own device, and for a
// device at which nobody has written, it shows the fingerprint.
func (s Set) Identify(room string, m *chat.Member) Action {
	found := roster.PersonOf(m)
	if found == nil || m.Self {
		return s.fingerprint(m)
	}
	p, why := *found, phrase.CompareWhy
	if p.Verified {
		why = phrase.Verified
	}
	return Action{
		ID:    "compare",
		Label: s.Lang.Tr(phrase.Compare),
		Below: s.Lang.Tr(why, named(p.Called())),
		Icon:  IconShield,
		Load: func(ctx context.Context) (*Dialog, error) {
			c, err := s.Node.Compare(ctx, room, "", p.ID)
			return s.comparison(room, p, c.Code), err
		},
	}
}

// comparison returns the dialog with the code that the reader and p compare.
func (s Set) comparison(room string, p chat.Person, code string) *Dialog {
	d := &Dialog{
		Title: s.Lang.Tr(phrase.Compare),
		Text:  s.Lang.Tr(phrase.CodeAbout, named(p.Called())),
		Code:  &Code{Text: code, QR: true},
	}
	for pair := range slices.Chunk(strings.Fields(code), 2) {
		d.Code.Lines = append(d.Code.Lines, strings.Join(pair, " "))
	}
	after := p
	after.Verified = !p.Verified
	toggle := func(ctx context.Context, _ Values) (Result, error) {
		return Result{Dialog: s.comparison(room, after, code)}, s.Node.SetVerified(ctx, room, p.ID, after.Verified)
	}
	if p.Verified {
		d.Text = s.Lang.Tr(phrase.Verified, named(p.Called()))
		d.Items = []Action{{ID: "unverify", Label: s.Lang.Tr(phrase.Unverify), Icon: IconBlock, Run: toggle}}
	} else {
		d.Submit = s.submit(phrase.Match, toggle)
	}
	return d
}

func (s Set) fingerprint(m *chat.Member) Action {
	d := &Dialog{
		Title: s.Lang.Tr(phrase.Fingerprint),
		Code:  &Code{Text: m.Fingerprint, Lines: []string{m.Fingerprint}, Copy: s.Lang.Tr(phrase.CopyFingerprint)},
	}
	if !m.Self {
		d.Notes = []string{s.Lang.Tr(phrase.FingerprintAbout, named(m.Title))}
	}
	return Action{
		ID:     "fingerprint",
		Label:  d.Title,
		Below:  s.Lang.Tr(phrase.FingerprintWhy),
		Icon:   IconComputer,
		Dialog: d,
	}
}
