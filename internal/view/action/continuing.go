package action

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/text/userinput"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
)

// nobody is the key of the option that leaves no computer behind. No peer id is empty or blank.
const nobody = " "

// Continue offers to continue the group r in a successor, without the computers that the reader chooses.
func (s Set) Continue(r *chat.Room) Action { return s.continueWithout(r, "") }

// continueWithout is like Continue, with the computer of a peer id ticked in advance.
func (s Set) continueWithout(r *chat.Room, lost string) Action {
	node := capability.Of(s.Node).Extended
	if node == nil || r.Private() || !roomtext.MayWrite(r) || r.Members < 2 {
		return Action{}
	}
	room := r.ID
	load := func(ctx context.Context) (*Dialog, error) {
		members, err := s.Node.Members(ctx, room)
		if err != nil {
			return nil, err
		}
		computers := s.computersField(members, lost)
		example := locale.Args{"Time": s.Now().Format("2006-01-02 15:04")}
		lostSince := Field{ID: "lost-since", Kind: Text, Label: s.Lang.Tr(phrase.LostSince), About: s.Lang.Tr(phrase.LostSinceHint, example)}
		d := &Dialog{
			Title:  s.Lang.Tr(phrase.ContinueRoom),
			Text:   s.Lang.Tr(phrase.ContinueAbout),
			Fields: []Field{lostSince, computers},
			Notes:  []string{s.Lang.Tr(phrase.LostSinceAbout)},
		}
		if devices, _ := s.Node.Devices(ctx); len(devices) > 1 { // the offer does not depend on this list
			d.Notes = append(d.Notes, s.Lang.Tr(phrase.ContinueUnlinks))
		}
		if len(s.codesOf(ctx, room)) > 0 {
			d.Notes = append(d.Notes, s.Lang.Tr(phrase.ContinueCodes))
		}
		d.Submit = s.submit(phrase.ContinueSubmit, func(ctx context.Context, v Values) (Result, error) {
			if chosen := v[computers.ID]; len(chosen) == 0 || len(chosen) > 1 && slices.Contains(chosen, nobody) {
				return Result{}, chat.Errorf(chat.CodeInvalid, "Tick either the computers to leave behind, or “Nobody”.")
			}
			since, err := userinput.PastMoment(v.Get(lostSince.ID), s.Now())
			if err != nil {
				return Result{}, err
			}
			o := s.continueOptions(room, &computers, v[computers.ID])
			o.LostSince = since
			return s.makeOffer(ctx, node, o, d, v)
		})
		return d, nil
	}
	return Action{ID: "continue", Label: s.Lang.Tr(phrase.ContinueRoom), Icon: IconComputer, Load: load}
}

// fieldLeftOut holds the names of the left-out computers that the reader has been shown.
const fieldLeftOut = "left-out"

// makeOffer makes the offer that the form d has submitted with the values v. If the offer would leave out more computers than the
// reader has ticked, it first shows the form again, with their names.
func (s Set) makeOffer(ctx context.Context, node capability.Extended, o chat.ContinueOptions, d *Dialog, v Values) (Result, error) {
	preview := o
	preview.Preview = true
	planned, err := node.ContinueRoom(ctx, preview)
	if err != nil {
		return Result{}, err
	}
	var leftOut []string
	if len(planned.Offers) > 0 {
		leftOut = planned.Offers[0].LeftOut
	}
	names := markup.VisibleLine(s.Lang.AllNames(leftOut))
	if len(leftOut) <= len(o.Without) || v.Get(fieldLeftOut) == names {
		successor, err := node.ContinueRoom(ctx, o)
		return Result{Room: successor.ID}, err
	}
	again := d.filledWith(v)
	again.Text = s.Lang.Tr(phrase.ContinueLeavesOut, locale.Args{"Names": names})
	again.Fields = append(again.Fields, Field{ID: fieldLeftOut, Kind: Hidden, Value: names})
	return Result{Dialog: again}, nil
}

// computersField lists the other members' computers one by one, because a person may have lost only one of several.
func (s Set) computersField(members []chat.Member, lost string) Field {
	f := Field{ID: "without", Kind: Many, Label: s.Lang.Tr(phrase.ContinueWithout)}
	for i := range members {
		m := &members[i]
		if m.Self {
			continue
		}
		label := markup.VisibleLine(chat.ComputerName(m.Title, m.Name))
		below := roster.MemberCard(s.Lang, m).Below
		f.Options = append(f.Options, Option{Key: m.PeerID, Label: label, Below: below, Chosen: m.PeerID == lost})
	}
	f.Options = append(f.Options, Option{Key: nobody, Label: s.Lang.Tr(phrase.ContinueNobody)})
	return f
}

func (s Set) continueOptions(room string, computers *Field, chosen []string) chat.ContinueOptions {
	o := chat.ContinueOptions{Room: room, Notice: s.Lang.Tr(phrase.ContinueNotice)}
	var labels []string
	for _, option := range computers.Options {
		if option.Key != nobody && slices.Contains(chosen, option.Key) {
			o.Without = append(o.Without, option.Key)
			labels = append(labels, option.Label)
		}
	}
	if len(labels) > 0 {
		o.Notice = s.Lang.Tr(phrase.ContinueNoticeWithout, locale.Args{"Names": s.Lang.Names(labels)})
	}
	return o
}

// Offers lists the offers to continue r that the reader may follow.
func (s Set) Offers(r *chat.Room) Action {
	d := &Dialog{Title: s.Lang.Tr(phrase.OffersTitle), Text: s.Lang.Tr(phrase.OffersAbout)}
	for i := range r.Offers {
		d.Items = append(d.Items, s.FollowOffer(r, &r.Offers[i]))
	}
	d.Items = offered(d.Items...)
	if len(d.Items) == 0 {
		return Action{}
	}
	load := func(context.Context) (*Dialog, error) { return d, nil } // a Dialog without Submit would be drawn as a menu
	return Action{ID: "offers", Label: d.Title, Icon: IconForward, Load: load}
}

// FollowOffer agrees to an offer of r.
func (s Set) FollowOffer(r *chat.Room, o *chat.Offer) Action {
	node := capability.Of(s.Node).Extended
	if node == nil || !o.Included {
		return Action{}
	}
	room, successor := r.ID, o.Successor
	return Action{
		ID:    "follow-" + successor,
		Label: s.Lang.Tr(phrase.OfferFollowTo, named(o.By)),
		Below: roomtext.OfferText(s.Lang, o),
		Icon:  IconForward,
		Run: func(ctx context.Context, _ Values) (Result, error) {
			_, err := node.FollowRoom(ctx, room, successor)
			return Result{Room: successor}, err
		},
	}
}
