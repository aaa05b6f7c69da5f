package action

import (
	"context"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
)

// phonesOf returns the node as chat.Phones, if it is one and the reader may make codes for r.
func (s Set) phonesOf(r *chat.Room) (chat.Phones, bool) {
	phones := capability.Of(s.Node).Phones
	return phones, phones != nil && roomtext.MayInvite(r)
}

// Projector shows the address of a room's view for a projector.
func (s Set) Projector(r *chat.Room) Action {
	if _, ok := s.phonesOf(r); !ok {
		return Action{}
	}
	room := r.ID
	return Action{
		ID:    "projector",
		Label: s.Lang.Tr(phrase.MeetWall),
		Icon:  IconComputer,
		Load: func(ctx context.Context) (*Dialog, error) {
			a, err := s.OpenProjector(ctx, room)
			if err != nil {
				return nil, err
			}
			if a.URL == "" {
				return nil, s.invalid(phrase.NoNetwork)
			}
			return s.ProjectorDialog(&a), nil
		},
	}
}

// OpenProjector returns the address of a room's view for a projector. The node must implement chat.Phones.
func (s Set) OpenProjector(ctx context.Context, room string) (chat.PhoneAddress, error) {
	return capability.Of(s.Node).Phones.OpenPhones(ctx, chat.PhoneOptions{Room: room, Projector: true})
}

// ProjectorDialog shows an address that [Set.OpenProjector] has returned. Its only item revokes the address.
func (s Set) ProjectorDialog(a *chat.PhoneAddress) *Dialog {
	id := a.ID
	revoke := func(ctx context.Context) error { return capability.Of(s.Node).Phones.RevokePhones(ctx, id) }
	return &Dialog{
		Title: s.Lang.Tr(phrase.MeetWall),
		Text:  s.Lang.Tr(phrase.MeetWallAbout),
		Notes: []string{s.Lang.Tr(phrase.MeetWallWho)},
		Code: &Code{
			Text:  a.URL,
			Lines: Typed(a.URL),
			Copy:  s.Lang.Tr(phrase.PhonesCopy),
			Open:  s.Lang.Tr(phrase.Open),
		},
		Items: []Action{{ID: "stop", Label: s.Lang.Tr(phrase.PhonesStop), Icon: IconBlock, Run: effect(revoke)}},
	}
}

// print opens a room to phones, and shows its code as a poster.
func (s Set) print(r *chat.Room) Action {
	phones, ok := s.phonesOf(r)
	if !ok {
		return Action{}
	}
	room, name := r.ID, r.Name
	return Action{
		ID:    "print",
		Label: s.Lang.Tr(phrase.ActionPrint),
		Icon:  IconPrint,
		Load: func(ctx context.Context) (*Dialog, error) {
			a, err := phones.OpenPhones(ctx, chat.PhoneOptions{Room: room})
			if err != nil {
				return nil, err
			}
			address := roomtext.PhoneURL(&a)
			if address == "" {
				return nil, s.invalid(phrase.NoNetwork)
			}
			return Poster(s.Lang, name, address, address == a.Anywhere, a.Expires.In(s.Now().Location())), nil
		},
	}
}

// Poster returns the sheet of paper that invites phones to a room. A zero expires means that the address never
// expires. If anywhere is set, the address works through a mailbox, so the poster does not mention the Wi-Fi.
func Poster(lang locale.Language, room, address string, anywhere bool, expires time.Time) *Dialog {
	expiry := lang.Tr(phrase.Always)
	if !expires.IsZero() { // use the full date, since a printout is read on later days
		when := lang.Date(expires, time.Time{}) + ", " + locale.Clock(expires)
		expiry = lang.Tr(phrase.Expires, locale.Args{"When": when})
	}
	steps := []string{lang.Tr(phrase.PosterWiFi), lang.Tr(phrase.PosterScan), lang.Tr(phrase.PosterName)}
	advice := phrase.PosterAdvice
	if anywhere {
		steps, advice = steps[1:], phrase.AnywherePoster
	}
	return &Dialog{
		Print: true,
		Title: markup.VisibleLine(room),
		Text:  lang.Tr(phrase.PosterJoin),
		Steps: steps,
		Notes: []string{lang.Tr(advice), expiry},
		Code:  &Code{Text: address, QR: true, Caption: lang.Tr(phrase.PosterType), Lines: Typed(address)},
	}
}

// Typed splits an address into lines for manual typing. The code after "#" is grouped in fours, with dashes
// that the phone page ignores.
func Typed(address string) []string {
	const group, groupsInLine = 4, 4
	front, code, _ := strings.Cut(address, "#")
	var groups []string
	for g := range slices.Chunk([]byte(code), group) {
		groups = append(groups, string(g)+"-")
	}
	lines := []string{front + "#"}
	for line := range slices.Chunk(groups, groupsInLine) {
		lines = append(lines, strings.Join(line, ""))
	}
	lines[len(lines)-1] = strings.TrimSuffix(lines[len(lines)-1], "-")
	return lines
}
