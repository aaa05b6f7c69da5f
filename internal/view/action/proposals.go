package action

import (
	"cmp"
	"context"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
)

// proposals returns a line for each point that a member has proposed.
func (m agendaActions) proposals() (list []Action) {
	for _, p := range m.pointsWhere(func(p *chat.CardItem) bool { return p.Proposed }) {
		list = append(list, m.proposal("proposal "+p.ID, p))
	}
	return list
}

// proposal opens the chair's decision on the proposal p. Once the draft above it has been put to the vote, p can only be declined.
func (m agendaActions) proposal(id string, p *chat.CardItem) Action {
	parent := cmp.Or(m.pointsWhere(func(other *chat.CardItem) bool { return other.ID == p.Parent })...)
	about := joined(cardview.DraftState(p, m.Lang), titleOf(parent))
	var fields []Field
	if p.Point != chat.PointNomination {
		fields = []Field{m.field("seconder", Text, phrase.ChairSeconder, "")}
	}
	d := m.form(id, phrase.ChairAdmit, IconTick, phrase.ChairAdmit, fields, func(ctx context.Context, v Values) error {
		return m.play(ctx, v, m.card, chat.Move{Do: chat.DoAdmit, Item: p.ID, Seconder: v.Get("seconder")})
	}).Dialog
	_, wording := card.SplitMotion(p.Text)
	d.Title = titleOf(p)
	d.Text = markup.Visible(wording)
	d.Notes = []string{about}
	if voted(parent) {
		d.Notes = append(d.Notes, m.tr(phrase.ChairProposalLate))
		d.Fields = nil
		d.Submit = Action{}
	}
	question := m.tr(phrase.ChairDeclineSure, named(d.Title))
	drop := chat.Move{Do: chat.DoDrop, Item: p.ID}
	d.Items = []Action{m.askMove("decline", phrase.ChairDecline, question, m.card, drop)}
	return Action{ID: id, Label: d.Title, Below: about, Icon: IconPeople, Dialog: d}
}
