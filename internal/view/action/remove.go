package action

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
)

// Remove removes m from a room. Its dialog also offers to close the ways of rejoining through this computer:
// visibility on the local network, and codes for phones.
func (s Set) Remove(r *chat.Room, m *chat.Member) Action {
	room, peer := r.ID, m.PeerID
	about := locale.Args{"Name": markup.VisibleLine(m.Title), "Room": markup.VisibleLine(r.Name)}
	title := about
	if also := roster.AliasText(s.Lang, m); also != "" {
		title = locale.Args{"Name": roster.WithTag(markup.VisibleLine(m.Title), also)}
	}
	return s.removal(func(ctx context.Context) (*Dialog, error) {
		now, err := s.Node.Room(ctx, room)
		if err != nil {
			return nil, err
		}
		d := &Dialog{
			Title: s.Lang.Tr(phrase.RemoveTitle, title),
			Text:  s.Lang.Tr(phrase.RemoveSure, about),
			Notes: s.removalNotes(ctx, room),
		}
		members, err := s.Node.Members(ctx, room)
		if err != nil {
			return nil, err
		}
		if roster.RemovalStopsOrder(ctx, s.Node, room, members, peer) {
			d.Notes = append(d.Notes, s.Lang.Tr(phrase.RemoveStopsOrder, about))
		}
		if slices.ContainsFunc(members, func(m chat.Member) bool { return m.PeerID == peer && m.Admin > 0 }) {
			d.Notes = append(d.Notes, s.Lang.Tr(phrase.DemoteUndoes, about))
		}
		if names := roster.RequestsEndedByRemoval(&now); len(names) > 0 {
			d.Notes = append(d.Notes, s.Lang.Tr(phrase.RemoveEndsRequests, locale.Args{"Names": markup.VisibleLine(s.Lang.Names(names))}))
		}
		if view, _ := s.Node.View(ctx); roomtext.AwaitsRequestTo(view.Rooms, m) { // the removal does not depend on this list
			d.Notes = append(d.Notes, s.Lang.Tr(phrase.RemoveStrandsRequest, about))
		}
		if now.Settings.Nearby {
			d.Fields = append(d.Fields, Field{
				ID:    "hide",
				Kind:  Check,
				Label: s.Lang.Tr(phrase.RemoveHide),
				About: s.Lang.Tr(phrase.RemoveHideWhy, about),
				Value: Checked,
			})
		}
		if codes := s.codesOf(ctx, room); len(codes) > 0 {
			d.Fields = append(d.Fields, s.stopField(&now, codes, about))
		}
		d.Submit = s.submit(phrase.Remove, func(ctx context.Context, v Values) (Result, error) {
			// Close these first, so that a removal never looks complete while rejoining is possible.
			if err := s.closeWaysBack(ctx, room, v); err != nil {
				return Result{}, err
			}
			return Result{}, s.Node.RemoveMember(ctx, room, peer)
		})
		d.Submit.Danger = true
		return d, nil
	})
}

// stopField offers to stop the codes of r. It is ticked only if the removed person could use them without approval.
func (s Set) stopField(r *chat.Room, codes []chat.PhoneAddress, about locale.Args) Field {
	f := Field{
		ID:    "stop",
		Kind:  Check,
		Label: s.Lang.Tr(phrase.RemoveStop),
		About: s.Lang.Tr(phrase.RemoveStopWhy, about),
		Value: Checked,
	}
	if slices.Contains(r.Rules, chat.RuleAsk) {
		f.About, f.Value = s.Lang.Tr(phrase.RemoveStopAsk, about), ""
	}
	f.About += " " + s.Lang.Tr(phrase.WebCodeCame, s.countVisitors(codes))
	return f
}

// countVisitors returns the number of different people who have used the codes, as the argument Count.
func (s Set) countVisitors(codes []chat.PhoneAddress) locale.Args {
	people := map[string]bool{}
	for i := range codes {
		for _, p := range codes[i].People {
			people[p.ID] = true
		}
	}
	return locale.Args{"Count": s.Lang.Number(uint64(len(people)))}
}

func (s Set) removal(load func(context.Context) (*Dialog, error)) Action {
	return Action{ID: "remove", Label: s.Lang.Tr(phrase.RemoveMember), Icon: IconTrash, Danger: true, Load: load}
}

// removalNotes explains how a removal affects the open votes and speaker lists of a room.
func (s Set) removalNotes(ctx context.Context, room string) []string {
	if node := capability.Of(s.Node).Cards; node != nil {
		return cardview.RemovalNotes(ctx, node, room, s.Lang)
	}
	return nil
}

// codesOf returns a room's codes for phones and projectors, or the reader's own codes if room is "".
func (s Set) codesOf(ctx context.Context, room string) []chat.PhoneAddress {
	phones := capability.Of(s.Node).Phones
	if phones == nil {
		return nil
	}
	all, _ := phones.PhoneAddresses(ctx) // a node that does not list its codes would not revoke them either
	return slices.DeleteFunc(all, func(a chat.PhoneAddress) bool { return a.RoomID != room })
}

func (s Set) closeWaysBack(ctx context.Context, room string, ticked Values) error {
	if ticked.Get("hide") == Checked {
		if err := s.apply(ctx, &Change{room, func(s *chat.RoomSettings) { s.Nearby = false }}); err != nil {
			return err
		}
	}
	if ticked.Get("stop") != Checked {
		return nil
	}
	return s.stopCodes(ctx, s.codesOf(ctx, room))
}

func (s Set) stopCodes(ctx context.Context, codes []chat.PhoneAddress) error {
	for _, code := range codes {
		err := capability.Of(s.Node).Phones.RevokePhones(ctx, code.ID)
		if err != nil && chat.CodeOf(err) != chat.CodeNotFound {
			return err
		}
	}
	return nil
}
