package node

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p"
)

// This file makes a successor for a room, and offers it to the members (docs/protocol/continuing.md#offer).

var _ capability.Extended = (*Node)(nil)

// ContinueRoom creates a successor of a group, offers it to all members but those in o.Without, and follows it. Any member
// may call it. It returns the successor.
func (n *Node) ContinueRoom(ctx context.Context, o chat.ContinueOptions) (chat.Room, error) {
	old, err := n.roomToContinue(ctx, o.Room)
	if err != nil {
		return chat.Room{}, err
	}
	v := old.View()
	offer, legacy, err := n.planOffer(ctx, old, o)
	if err != nil {
		return chat.Room{}, err
	}
	if o.Preview {
		room, err := n.history.RoomOf(ctx, old)
		room.Offers = []chat.Offer{v.Summary(&offer)}
		return room, err
	}
	name, err := n.people.Person(ctx, "")
	if err != nil {
		return chat.Room{}, err
	}
	if len(o.Notice) > maxNoticeBytes {
		return chat.Room{}, chat.Errorf(chat.CodeInvalid, "The message is %d bytes long; at most %d can be sent.",
			len(o.Notice), maxNoticeBytes)
	}
	created, err := n.CreateRoom(ctx, legacy.Name, entrytext.OrderOf(v.Mode()))
	if err != nil {
		return chat.Room{}, err
	}
	ctx = n.host.Ctx // the remaining steps must finish even if the caller does not wait
	successor, err := n.rooms.Find(ctx, created.ID)
	if err != nil {
		return chat.Room{}, err
	}
	offer.Successor = successor.ID
	err = n.prepareSuccessor(ctx, old, successor, &offer, legacy)
	if err == nil {
		err = old.WriteAndWait(ctx, old.OfferEntry(&offer))
	}
	if err != nil {
		return chat.Room{}, errors.Join(err, n.leave(successor), n.DeleteRoom(ctx, created.ID, true))
	}
	if err := successor.Retitle(ctx); err != nil { // it is known as a successor only now
		return chat.Room{}, err
	}
	link := successorLink(old, &offer, legacy.Name)
	notice := cmp.Or(strings.TrimSpace(o.Notice), defaultNotice(v, offer.Without))
	if _, err := n.Send(ctx, chat.Draft{Room: old.ID.String(), Username: name, Text: notice + "\n" + link}); err != nil {
		old.Log.Warn("could not announce the successor to members with earlier versions", "err", err)
	}
	offer.Text = offer.Sign(n.host.Key, old.ID)
	if _, err := n.link(ctx, old, successor, &offer); err != nil {
		return chat.Room{}, err
	}
	if err := n.copyRoll(ctx, old.ID.String(), created.ID); err != nil { // the roll ignores a finder's changes only now
		return chat.Room{}, err
	}
	return n.history.RoomOf(ctx, successor)
}

// withdrawOffer takes back this device's offer in old, and deletes the message that announced it.
func (n *Node) withdrawOffer(ctx context.Context, old *replica.Room, offer *roomview.Offer) error {
	if err := old.WriteAndWait(ctx, old.OfferEntry(nil)); err != nil {
		return err
	}
	rows, err := n.host.Store.Since(ctx, old.ID, offer.Arrival, chat.MaxPage)
	if err != nil {
		return err
	}
	for i := range rows {
		row := &rows[i]
		link, err := invite.Parse(row.Line.Text, time.Time{})
		if err != nil || link.Room != offer.Successor || row.ID.Origin.Device != n.host.Device {
			continue
		}
		deletion := chat.Draft{Room: old.ID.String(), Username: row.Line.Sender, Kind: chat.KindDeleted, ReplyTo: row.ID.String()}
		if _, err := n.Send(ctx, deletion); chat.CodeOf(err) != chat.CodeNotFound { // the message may be deleted already
			return err
		}
	}
	return nil
}

// maxNoticeBytes leaves room for the link in the message that announces an offer.
const maxNoticeBytes = chat.MaxTextBytes / 2

func defaultNotice(v *roomview.View, without []ordering.DeviceKey) string {
	var names []string
	for _, d := range without {
		names = append(names, v.ComputerOf(d))
	}
	leftOut := ""
	if len(names) > 0 {
		leftOut = ", without " + strings.Join(names, ", ")
	}
	return fmt.Sprintf("I continue this conversation in a new one%s. If your Tertulia does not offer to follow, "+
		"update it, or join with this link. It works only on the computers that I have included.", leftOut)
}

// roomToContinue returns the group ref, if the caller may offer a successor for it.
func (n *Node) roomToContinue(ctx context.Context, ref string) (*replica.Room, error) {
	if !host.IsOwner(ctx) {
		return nil, host.ErrPhone
	}
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return nil, err
	}
	switch v := r.View(); {
	case v.Private():
		return nil, roomview.OnlyInGroups(v, "continue it in a new room")
	case v.IsContinued():
		return nil, v.ErrContinued()
	case !v.Inside() && n.rooms.Predecessor(r.ID) != nil && v.Meta.State == string(chat.Joining):
		return nil, chat.Errorf(chat.CodeBusy, "This computer has followed an offer to continue %s, and is still waiting to join.", v.Meta.Name).
			WithHint("To return to the earlier conversation and make your own offer, leave this one first.")
	case v.Removed:
		return nil, chat.Errorf(chat.CodeForbidden, "This computer was removed from %s, so it cannot make an offer.", v.Meta.Name).
			WithHint("If a lost computer has removed it, ask a remaining member to continue the room with the time of the loss. " +
				"If nobody remains, create a new group.")
	case !v.Inside():
		return nil, r.WhyClosed(ctx)
	}
	return r, nil
}

// planOffer dates an offer, and divides the members of r into those that o leaves behind and the others. It also returns what the
// successor takes over.
func (n *Node) planOffer(ctx context.Context, r *replica.Room, o chat.ContinueOptions) (roomview.Offer, *roomview.Legacy, error) {
	now := n.host.Now()
	offer := roomview.Offer{By: n.host.Device, WallMS: now.UnixMilli(), LostMS: cmp.Or(o.LostSince, now).UnixMilli()}
	var err error
	offer.Without, err = n.devicesToLeaveBehind(ctx, r, o.Without)
	if err != nil {
		return offer, nil, err
	}
	v := r.View()
	if acts := v.RemovedCreator; acts != nil { // nobody can name a device that is no member
		offer.Without = append(offer.Without, v.Creator())
		if o.LostSince.IsZero() && len(o.Without) == 0 {
			offer.LostMS = min(offer.LostMS, acts.FirstMS-1)
		}
	}
	switch {
	case o.LostSince.After(now):
		return offer, nil, chat.Errorf(chat.CodeInvalid, "The time of the loss is in the future.")
	case !o.LostSince.IsZero() && len(offer.Without) == 0:
		return offer, nil, chat.Errorf(chat.CodeInvalid, "A time of loss needs a computer to leave behind.")
	}
	if err := addUnlinkedHosts(ctx, r, &offer); err != nil {
		return offer, nil, err
	}
	legacy, err := r.Legacy(ctx, &offer)
	if err != nil {
		return offer, nil, err
	}
	for _, m := range legacy.Members {
		isGoing := m.Former || v.HasDeparted(m.Device) || v.Bars(m.Device)
		switch {
		case isGoing || slices.Contains(legacy.Guests, m.Device) || slices.Contains(offer.Without, m.Device):
		case m.Admin > 0:
			offer.Kept = slices.Insert(offer.Kept, offer.Admins, m.Device)
			offer.Admins++
		default:
			offer.Kept = append(offer.Kept, m.Device)
		}
	}
	offer.Settings = legacy.Digest()
	return offer, legacy, nil
}

// addUnlinkedHosts also leaves behind each unlinked device through which one of offer.Without has come in since the loss. A finder can
// link a computer and unlink the lost one there. Nobody can name the lost one then, and undoing its unlinking would bring it back.
func addUnlinkedHosts(ctx context.Context, r *replica.Room, offer *roomview.Offer) error {
	named := slices.Clone(offer.Without)
	for _, d := range slices.SortedFunc(maps.Keys(r.View().UnlinkedAtMS), ordering.DeviceKey.Compare) {
		if slices.Contains(named, d) || r.View().UnlinkedAtMS[d] <= offer.LostMS {
			continue
		}
		ifLost, err := r.Legacy(ctx, &roomview.Offer{By: offer.By, Without: []ordering.DeviceKey{d}, LostMS: offer.LostMS})
		if err != nil {
			return err
		}
		owner, _ := r.View().Authors.Owner(d)
		isNamedSibling := func(guest ordering.DeviceKey) bool {
			return slices.Contains(named, guest) && r.View().Authors.IsOwnDevice(guest, owner.Person)
		}
		if slices.ContainsFunc(ifLost.Guests, isNamedSibling) {
			offer.Without = append(offer.Without, d)
		}
	}
	return nil
}

// devicesToLeaveBehind resolves the given member names to the devices of r, and returns these sorted.
func (n *Node) devicesToLeaveBehind(ctx context.Context, r *replica.Room, names []string) (all []ordering.DeviceKey, _ error) {
	for _, name := range names {
		_, devices, _, err := n.findMember(ctx, r, name)
		if err != nil {
			return nil, err
		}
		isNamed := func(d ordering.DeviceKey) bool { return p2p.PeerIDOf(d) == name }
		if i := slices.IndexFunc(devices, isNamed); i >= 0 { // the person may have lost only the first of several devices
			devices = devices[i : i+1]
		}
		if slices.Contains(devices, n.host.Device) {
			return nil, chat.Errorf(chat.CodeInvalid, "%q includes this computer, which cannot be left behind.", name).
				WithHint("Specify the member by node id or peer id; see `tertulia members ROOM --json`.")
		}
		all = append(all, devices...)
	}
	slices.SortFunc(all, ordering.DeviceKey.Compare)
	return slices.Compact(all), nil
}

// prepareSuccessor gives a new room the members and the settings of old.
func (n *Node) prepareSuccessor(ctx context.Context, old, successor *replica.Room, offer *roomview.Offer, legacy *roomview.Legacy) error {
	v := old.View()
	barred := devicesToBar(offer, legacy)
	if err := n.admitInAdvance(ctx, v, successor, slices.Concat(offer.Kept, barred)); err != nil {
		return err
	}
	for _, d := range n.decisionsToRepeat(v, offer, legacy, barred) {
		purpose := clientid.None
		if d.Deed == ordering.Expel && !slices.Contains(offer.Without, d.Device) {
			purpose = clientid.Repeated
		}
		entry, err := successor.AdminEntryFor(ctx, purpose, d)
		if err == nil {
			err = successor.WriteAndWait(ctx, entry)
		}
		if err != nil {
			return err
		}
	}
	id := successor.ID.String()
	for _, rule := range legacy.Rules {
		if err := n.SetRule(ctx, id, rule, true); err != nil {
			return err
		}
	}
	if legacy.Profile.Description != "" {
		if err := n.SetRoomDescription(ctx, id, legacy.Profile.Description); err != nil {
			return err
		}
	}
	if legacy.Profile.Picture != nil {
		if err := n.SetRoomPicture(ctx, id, legacy.Profile.Picture); err != nil {
			return err
		}
	}
	if err := n.phones.RepeatDecisions(ctx, v, legacy, successor); err != nil || legacy.Timer == 0 {
		return err
	}
	return n.SetTimer(ctx, id, legacy.Timer)
}

// devicesToBar returns the devices that an offer leaves behind, and those that an administrator had removed, as far as a room has
// space for them. A successor admits them only in order to remove them. Only an administrator's invite can then let them in.
func devicesToBar(offer *roomview.Offer, legacy *roomview.Legacy) []ordering.DeviceKey {
	barred := slices.Clone(offer.Without)
	for _, m := range slices.Backward(legacy.Members) {
		hasSpace := len(offer.Kept)+len(barred) < ordering.MaxMembers
		if hasSpace && legacy.HasRemoved(m.Device) && !slices.Contains(barred, m.Device) {
			barred = append(barred, m.Device)
		}
	}
	return barred
}

// admitInAdvance admits members and former members of old to the successor, by an invite whose secret is discarded.
func (n *Node) admitInAdvance(ctx context.Context, old *roomview.View, successor *replica.Room, devices []ordering.DeviceKey) error {
	devices = slices.DeleteFunc(devices, func(d ordering.DeviceKey) bool { return d == n.host.Device })
	if len(devices) == 0 {
		return nil
	}
	unusable := ordering.Invite{Uses: uint32(len(devices))}
	rand.Read(unusable.Key[:])
	entries := []*replica.PendingEntry{replica.PlainEntry(ordering.KindInvite, unusable.Encode(), nil)}
	for _, m := range old.Members {
		if !slices.Contains(devices, m.Device) {
			continue
		}
		if owner, isKnown := old.Authors.Owner(m.Device); isKnown {
			entries = append(entries, successor.JoinerNameEntry(m.Device, owner.Name))
		}
		admit := ordering.Admit{Device: m.Device, Invite: unusable.Key, Name: m.Name}
		entries = append(entries, replica.PlainEntry(ordering.KindAdmit, admit.Encode(), nil))
	}
	return successor.WriteAndWait(ctx, entries...)
}

// decisionsToRepeat returns the decisions about devices that make a successor like the room of v.
func (n *Node) decisionsToRepeat(
	v *roomview.View,
	offer *roomview.Offer,
	legacy *roomview.Legacy,
	barred []ordering.DeviceKey,
) (decisions []ordering.Decision) {
	for _, d := range barred {
		decisions = append(decisions, ordering.Decision{Deed: ordering.Expel, Device: d, Name: v.ComputerOf(d)})
	}
	bySeniority := slices.SortedStableFunc(slices.Values(legacy.Members), func(a, b dag.Member) int { return a.Admin - b.Admin })
	for _, m := range bySeniority {
		if m.Admin > 0 && m.Device != n.host.Device && slices.Contains(offer.Kept, m.Device) {
			decisions = append(decisions, ordering.Decision{Deed: ordering.Appoint, Device: m.Device, Name: v.TitleOf(m.Device)})
		}
	}
	for _, b := range legacy.Mailboxes {
		if !b.Former {
			added := ordering.Decision{Deed: ordering.Mailbox, Device: b.Device, Name: b.Name, Addrs: b.Addrs, On: true}
			decisions = append(decisions, added)
		}
	}
	for _, d := range legacy.Settlers {
		isMailbox := slices.ContainsFunc(legacy.Mailboxes, func(b dag.Mailbox) bool { return b.Device == d && !b.Former })
		if isMailbox || slices.Contains(offer.Kept, d) {
			decisions = append(decisions, ordering.Decision{Deed: ordering.Settle, Device: d, Name: v.TitleOf(d), On: true})
		}
	}
	return decisions
}

// copyRoll opens a voter roll with the names, the weights and the quorum of the roll of another room, if that has one.
func (n *Node) copyRoll(ctx context.Context, from, to string) error {
	rolls, err := n.Cards(ctx, chat.CardQuery{Room: from, Roll: true, Names: true})
	if err != nil || len(rolls) == 0 {
		return err
	}
	roll := rolls[0]
	spec := chat.CardSpec{Type: chat.CardRoll, Title: roll.Title, Language: roll.Language, QuorumRule: roll.Roll.QuorumRule}
	for _, e := range roll.Roll.Entries {
		spec.Entries = append(spec.Entries, chat.RollEntry{Name: e.Name, Weight: e.Weight})
	}
	_, err = n.Send(ctx, chat.Draft{Room: to, Card: &spec})
	return err
}
