package action

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roster"
)

// This file has an administrator's actions for a phone user who has several browsers or several entries.

// claimsOf returns the node's calls for claims, or nil if the reader may not use them in r.
func (s Set) claimsOf(r *chat.Room) chat.Claims {
	if node := capability.Of(s.Node).Claims; node != nil && mayGovern(r) {
		return node
	}
	return nil
}

// AnswerClaim returns the actions that confirm and refuse the new browser of the phone user with the given id. They are
// offered only while a browser asks.
func (s Set) AnswerClaim(r *chat.Room, person string) (confirm, refuse Action) {
	node, room := s.claimsOf(r), r.ID
	i := slices.IndexFunc(r.Claims, func(c chat.Claim) bool { return c.PersonID == person })
	if node == nil || i < 0 {
		return Action{}, Action{}
	}
	name := named(r.Claims[i].Name)
	signOuts := capability.Of(s.Node).SignOuts
	confirm = Action{
		ID:    "confirm-claim",
		Label: s.Lang.Tr(phrase.ClaimAdminConfirm),
		Icon:  IconTick,
		Dialog: &Dialog{
			Title:  s.Lang.Tr(phrase.ClaimAdminTitle, name),
			Text:   s.Lang.Tr(phrase.ClaimAdminAbout, name),
			Fields: []Field{{ID: "number", Kind: Text, Label: s.Lang.Tr(phrase.ClaimAdminNumber)}},
			Submit: s.submit(phrase.ClaimButton, func(ctx context.Context, v Values) (Result, error) {
				number := v.Get("number")
				if v.Get("sign out") == Checked && number != "" { // without a number, SignOut would confirm nobody
					return Result{}, signOuts.SignOut(ctx, room, person, number)
				}
				return Result{}, node.ConfirmClaim(ctx, room, person, number)
			}),
		},
	}
	if signOuts != nil {
		others := Field{
			ID:    "sign out",
			Kind:  Check,
			Label: s.Lang.Tr(phrase.SignOutOthers, name),
			About: s.Lang.Tr(phrase.SignOutOthersWhy),
		}
		confirm.Dialog.Fields = append(confirm.Dialog.Fields, others)
	}
	refuse = Action{
		ID:    "refuse-claim",
		Label: s.Lang.Tr(phrase.ClaimAdminRefuse),
		Icon:  IconBlock,
		Run: effect(func(ctx context.Context) error {
			return node.RefuseClaim(ctx, room, person)
		}),
	}
	return confirm, refuse
}

// signOut signs out all browsers of p, for example because a phone is lost.
func (s Set) signOut(r *chat.Room, p *roster.OnPhone) Action {
	node := capability.Of(s.Node).SignOuts
	if node == nil || !mayGovern(r) {
		return Action{}
	}
	room := r.ID
	person := p.ID
	name := named(p.Called())
	title := s.Lang.Tr(phrase.SignOutTitle, name)
	d := s.confirm(title, s.Lang.Tr(phrase.SignOutAbout, name), phrase.SignOutButton, func(ctx context.Context) error {
		return node.SignOut(ctx, room, person, "")
	})
	if !slices.Contains(r.Rules, chat.RuleAsk) {
		d.Notes = []string{s.Lang.Tr(phrase.SignOutCode)}
	}
	return Action{ID: "sign-out", Label: s.Lang.Tr(phrase.SignOutAction), Icon: IconBlock, Dialog: d}
}

// merge asks which other entry belongs to the same person as p, and retires p.
func (s Set) merge(r *chat.Room, members []chat.Member, p *roster.OnPhone) Action {
	node := s.claimsOf(r)
	room := r.ID
	person := p.ID
	var others []Option
	add := func(x *chat.Person, below string) {
		if x.ID != person && !x.Bot {
			others = append(others, Option{Key: x.ID, Label: markup.VisibleLine(x.Called()), Below: below})
		}
	}
	for _, x := range roster.OnPhones(members) {
		add(&x.Person, s.Lang.Tr(phrase.OnPhone))
	}
	for i := range members {
		if x := roster.PersonOf(roster.WithoutPhones(&members[i])); x != nil {
			add(x, "")
		}
	}
	if node == nil || len(others) == 0 {
		return Action{}
	}
	name := named(p.Called())
	d := &Dialog{
		Title:  s.Lang.Tr(phrase.MergeTitle, name),
		Text:   s.Lang.Tr(phrase.MergeAbout, name),
		Notes:  []string{s.Lang.Tr(phrase.MergeVotes, name)},
		Fields: []Field{{ID: "into", Kind: One, Label: s.Lang.Tr(phrase.MergeInto), Options: others}},
		Submit: s.submit(phrase.MergeButton, func(ctx context.Context, v Values) (Result, error) {
			if v.Get("into") == "" {
				return Result{}, s.invalid(phrase.ActionChoose)
			}
			return Result{}, node.MergePeople(ctx, room, person, v.Get("into"))
		}),
	}
	d.Submit.Danger = true
	return Action{ID: "merge", Label: s.Lang.Tr(phrase.MergeAction), Icon: IconPeople, Dialog: d}
}
