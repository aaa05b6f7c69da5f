package action

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
)

// whoJoins opens [Set.JoiningRules] for an administrator.
func (s Set) whoJoins(r *chat.Room) Action {
	if !mayGovern(r) {
		return Action{}
	}
	d := s.JoiningRules(r)
	return Action{ID: "joins", Label: d.Title, Icon: IconPeople, Dialog: d}
}

// JoiningRules lists the rules for joining r, and the people who wait or were refused.
func (s Set) JoiningRules(r *chat.Room) *Dialog {
	d := &Dialog{
		Title: s.Lang.Tr(phrase.WhoJoins),
		Live:  true,
		Items: offered(s.Rule(r, chat.RuleAsk), s.Rule(r, chat.RuleClass), s.Rule(r, chat.RulePhones), s.AdmitAll(r)),
	}
	for _, who := range r.Newcomers {
		text := roomtext.NewcomerText(s.Lang, &who)
		d.Items = append(d.Items, Action{ID: who.PeerID, Label: text, Icon: IconAdd, Dialog: s.Newcomer(r, who)})
	}
	for _, who := range r.Refused {
		d.Items = append(d.Items, s.Readmit(r, who))
	}
	return d
}

// ruleWords has the label of each rule's switch, and the text below it.
var ruleWords = map[chat.Rule]struct{ label, below string }{
	chat.RuleAsk:    {phrase.Approve, phrase.ApproveAbout},
	chat.RuleClass:  {phrase.Class, phrase.ClassAbout},
	chat.RulePhones: {phrase.SharedPhones, phrase.SharedPhonesAbout},
}

// Rule is the switch that turns a rule of r on or off. It asks first if that would admit people who are waiting, or
// trust the members with the keys of phone users.
func (s Set) Rule(r *chat.Room, rule chat.Rule) Action {
	room, on := r.ID, slices.Contains(r.Rules, rule)
	words := ruleWords[rule]
	a := Action{ID: string(rule) + " on", Label: s.Lang.Tr(words.label), Below: s.Lang.Tr(words.below), On: &on}
	if on {
		a.ID = string(rule) + " off"
	}
	set := func(ctx context.Context) error { return s.Node.SetRule(ctx, room, rule, !on) }
	switch {
	case rule == chat.RuleAsk && on && len(r.Newcomers) > 0:
		waiting := s.Lang.Names(roomtext.QuotedNames(r.Newcomers))
		a.Dialog = s.confirm(a.Label, s.Lang.Tr(phrase.ApproveOff, locale.Args{"Names": waiting}), phrase.LetIn, set)
	case rule == chat.RulePhones && !on:
		a.Dialog = &Dialog{
			Title:  a.Label,
			Text:   a.Below,
			Notes:  []string{s.Lang.Tr(phrase.SharedPhonesTrust)},
			Submit: s.submit(phrase.SharedPhonesButton, effect(set)),
		}
	default:
		a.Run = effect(set)
	}
	return a
}

// Newcomer returns the dialog that admits or refuses a person who waits.
func (s Set) Newcomer(r *chat.Room, who chat.Newcomer) *Dialog {
	admit, refuse := s.AnswerNewcomer(r.ID, who.PeerID)
	return &Dialog{
		Title:  markup.VisibleLine(r.Name),
		Text:   roomtext.NewcomerText(s.Lang, &who),
		Items:  []Action{refuse},
		Submit: admit,
	}
}

// AnswerNewcomer returns the actions that admit and refuse the newcomer with the given peer ID.
func (s Set) AnswerNewcomer(room, peer string) (admit, refuse Action) {
	admit = s.submit(phrase.LetIn, s.admitting(room, func(ctx context.Context) error {
		return s.Node.AcceptNewcomer(ctx, room, peer)
	}))
	refuse = Action{
		ID:    "refuse",
		Label: s.Lang.Tr(phrase.Refuse),
		Icon:  IconBlock,
		Run:   effect(func(ctx context.Context) error { return s.Node.RefuseNewcomer(ctx, room, peer) }),
	}
	return admit, refuse
}

// Readmit lets in a person who was refused.
func (s Set) Readmit(r *chat.Room, who chat.Newcomer) Action {
	room := r.ID
	return Action{
		ID:    "readmit " + who.PeerID,
		Label: s.Lang.Tr(phrase.LetIn),
		Icon:  IconAdd,
		Below: s.Lang.Tr(phrase.RefusedBy, locale.Args{
			"By":   markup.VisibleLine(who.RefusedBy),
			"Name": roomtext.QuotedName(who.Name),
		}),
		Run: s.admitting(room, func(ctx context.Context) error { return s.Node.AcceptNewcomer(ctx, room, who.PeerID) }),
	}
}

// AdmitAll lets in everybody who waits and gives no cause for a closer look. It is offered for two or more people.
func (s Set) AdmitAll(r *chat.Room) Action {
	who := roomtext.BulkAdmissible(r.Newcomers)
	if len(who) < 2 {
		return Action{}
	}
	return s.Admit(r.ID, who)
}

// Admit lets in the given newcomers.
func (s Set) Admit(room string, who []chat.Newcomer) Action {
	// The ID is a digest of the people, so that nobody is admitted whom the reader has not seen.
	digest := sha256.New()
	for i := range who {
		digest.Write([]byte(who[i].PeerID))
	}
	return Action{
		ID:    hex.EncodeToString(digest.Sum(nil)),
		Label: s.Lang.Tr(phrase.LetAllIn, locale.Args{"Count": s.Lang.Number(uint64(len(who)))}),
		Icon:  IconTick,
		Run:   s.admitting(room, func(ctx context.Context) error { return s.letIn(ctx, room, who) }),
	}
}

// admitting returns the Run function of an action that calls admit. Its notice names the newcomers whose requests have ended.
func (s Set) admitting(room string, admit func(context.Context) error) func(context.Context, Values) (Result, error) {
	return func(ctx context.Context, _ Values) (Result, error) {
		ended, err := roster.RequestsEndedBy(ctx, s.Node, room, func() error { return admit(ctx) })
		if len(ended) == 0 {
			return Result{}, err
		}
		return Result{Notice: s.Lang.Tr(phrase.InviteRanOut, locale.Args{"Names": s.Lang.Names(ended)})}, nil
	}
}

// letIn admits newcomers one by one, and skips any who no longer wait.
func (s Set) letIn(ctx context.Context, room string, who []chat.Newcomer) error {
	for i := range who {
		if err := s.Node.AcceptNewcomer(ctx, room, who[i].PeerID); err != nil && chat.CodeOf(err) != chat.CodeNotFound {
			return err
		}
	}
	return nil
}
