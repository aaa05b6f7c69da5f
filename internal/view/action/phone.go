package action

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
)

// OfPhone returns the actions for a person who joined by phone. Such a person has no direct conversation, no code to
// compare and no rights of an administrator.
func (s Set) OfPhone(r *chat.Room, members []chat.Member, p *roster.OnPhone) []Action {
	confirm, refuse := s.AnswerClaim(r, p.ID)
	return offered(confirm, refuse, s.signOut(r, p), s.merge(r, members, p), s.Block(&p.Person), s.removePhone(r, members, p))
}

// PhoneText says through whose computer p writes.
func (s Set) PhoneText(p *roster.OnPhone) string {
	text := phrase.PhoneWrites
	if p.Host.Self {
		text = phrase.PhoneWritesHere
	}
	return s.Lang.Tr(text, locale.Args{
		"Name":  markup.VisibleLine(p.Called()),
		"Owner": markup.VisibleLine(p.Host.Title),
	})
}

func (s Set) removePhone(r *chat.Room, members []chat.Member, p *roster.OnPhone) Action {
	if !p.MayRemove(members) || !roomtext.MayWrite(r) {
		return Action{}
	}
	room := r.ID
	id := p.ID
	advice := phrase.PhoneRemoveThere
	switch {
	case slices.Contains(r.Rules, chat.RuleAsk):
		advice = phrase.PhoneRemoveAsks
	case p.Host.Self:
		advice = phrase.PhoneRemoveHere
	}
	about := locale.Args{
		"Name":  markup.VisibleLine(p.Called()),
		"Owner": markup.VisibleLine(p.Host.Title),
		"Room":  markup.VisibleLine(r.Name),
	}
	return s.removal(func(ctx context.Context) (*Dialog, error) {
		text := s.Lang.Tr(phrase.PhoneRemoveSure, about) + " " + s.Lang.Tr(advice, about)
		remove := func(ctx context.Context) error { return s.Node.RemoveMember(ctx, room, id) }
		d := s.confirm(s.Lang.Tr(phrase.RemoveTitle, about), text, phrase.Remove, remove)
		d.Notes = s.removalNotes(ctx, room)
		return d, nil
	})
}
