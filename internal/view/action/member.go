package action

import (
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
)

// MemberMenu opens the details and actions of the member or phone user whose roster.Card has the given ID.
func (s Set) MemberMenu(room, id string) Action {
	return Action{ID: "member", Load: func(ctx context.Context) (*Dialog, error) {
		r, err := s.Node.Room(ctx, room)
		if err != nil {
			return nil, err
		}
		members, err := s.Node.Members(ctx, r.ID)
		if err != nil {
			return nil, err
		}
		members = chat.ByPerson(members)
		if i := slices.IndexFunc(members, func(m chat.Member) bool { return m.PeerID == id }); i >= 0 {
			return s.memberDialog(&r, members, roster.WithoutPhones(&members[i])), nil
		}
		for _, p := range roster.OnPhones(members) {
			if p.ID == id {
				return &Dialog{
					Title: p.Card(s.Lang).Title,
					Text:  s.PhoneText(&p),
					Items: s.OfPhone(&r, members, &p),
				}, nil
			}
		}
		return nil, s.gone()
	}}
}

func (s Set) memberDialog(r *chat.Room, members []chat.Member, m *chat.Member) *Dialog {
	card := roster.MemberCard(s.Lang, m)
	return &Dialog{
		Title: card.Title,
		Text:  strings.TrimPrefix(card.Note+" · "+card.Below, " · "),
		Notes: s.MemberNotes(m),
		Items: slices.Concat(s.Contact(r, m), []Action{s.Identify(r.ID, m)}, s.Manage(r, members, m)),
	}
}

// MemberNotes returns the small print in the details of m.
func (s Set) MemberNotes(m *chat.Member) []string {
	if m.LetInBy == "" {
		return nil
	}
	return []string{s.Lang.Tr(phrase.LetInBy, named(m.LetInBy))}
}

func named(name string) locale.Args { return locale.Args{"Name": markup.VisibleLine(name)} }

// Contact returns the actions that write to and block the person at m.
func (s Set) Contact(r *chat.Room, m *chat.Member) []Action {
	p := roster.PersonOf(m)
	switch {
	case p == nil || m.Self:
		return nil
	case (p.Owner || p.Bot) && p.ID != r.With.ID:
		return []Action{s.Write(p.ID), s.Block(p)}
	}
	return []Action{s.Block(p)}
}

// Write opens the direct conversation with a person, or the reader's notes if person is "".
func (s Set) Write(person string) Action {
	label := phrase.WriteTo
	if person == "" {
		label = phrase.Notes
	}
	return Action{
		ID:    "write",
		Label: s.Lang.Tr(label),
		Icon:  IconWrite,
		Run: func(ctx context.Context, _ Values) (Result, error) {
			r, err := present.OpenDirect(ctx, s.Node, "", "", person)
			return Result{Room: r.ID}, err
		},
	}
}

// Block blocks p after a confirmation, or unblocks p at once.
func (s Set) Block(p *chat.Person) Action {
	a := s.ToggleBlock(p)
	if p.Blocked {
		return a
	}
	d := &Dialog{
		Title:  s.Lang.Tr(phrase.BlockTitle, named(p.Called())),
		Text:   s.Lang.Tr(phrase.BlockAbout),
		Submit: s.submit(phrase.Block, a.Run),
	}
	d.Submit.Danger = true
	a.Dialog, a.Run = d, nil
	return a
}

// ToggleBlock blocks or unblocks p without a confirmation.
func (s Set) ToggleBlock(p *chat.Person) Action {
	id, to := p.ID, !p.Blocked
	set := effect(func(ctx context.Context) error { return s.Node.SetBlocked(ctx, "", id, to) })
	if p.Blocked {
		return Action{ID: "unblock", Label: s.Lang.Tr(phrase.Unblock), Icon: IconBlock, Run: set}
	}
	return Action{ID: "block", Label: s.Lang.Tr(phrase.Block), Icon: IconBlock, Danger: true, Run: set}
}

// Manage returns what an administrator can do to m: give or take back the rights of an administrator, and remove it. Nobody can
// remove the creator's computer, so any member can instead continue the group without it while it is away.
func (s Set) Manage(r *chat.Room, members []chat.Member, m *chat.Member) []Action {
	if m.Creator && !m.Self && m.State != chat.PeerConnected && !roster.MayDecide(members, m) {
		return offered(s.continueWithout(r, m.PeerID))
	}
	if m.Self || !roster.MayDecide(members, m) || !roomtext.MayWrite(r) {
		return nil
	}
	if m.Admin > 0 {
		return []Action{s.demote(r, m), s.Remove(r, m)}
	}
	return []Action{s.promote(r, m), s.Remove(r, m)}
}

func (s Set) promote(r *chat.Room, m *chat.Member) Action {
	room, peer := r.ID, m.PeerID
	return Action{
		ID:    "promote",
		Label: s.Lang.Tr(phrase.Promote),
		Icon:  IconPeople,
		Dialog: &Dialog{
			Title: s.Lang.Tr(phrase.Promote), Text: s.Lang.Tr(phrase.PromoteAbout, named(m.Title)),
			Submit: s.submit(phrase.Promote, effect(func(ctx context.Context) error {
				return s.Node.PromoteMember(ctx, room, peer)
			})),
		},
	}
}

func (s Set) demote(r *chat.Room, m *chat.Member) Action {
	room, peer := r.ID, m.PeerID
	text := s.Lang.Tr(phrase.DemoteSure, named(m.Title))
	if slices.Contains(r.Rules, chat.RuleClass) {
		text = s.Lang.Tr(phrase.DemoteInvites, named(m.Title)) + " " + text
	}
	text += " " + s.Lang.Tr(phrase.DemoteUndoes, named(m.Title))
	return Action{
		ID:    "demote",
		Label: s.Lang.Tr(phrase.Demote),
		Icon:  IconPeople,
		Dialog: s.confirm(
			s.Lang.Tr(phrase.DemoteTitle, named(m.Title)), text, phrase.Demote,
			func(ctx context.Context) error { return s.Node.DemoteMember(ctx, room, peer) },
		),
	}
}
