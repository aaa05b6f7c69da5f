package node

import (
	"context"
	"crypto/sha256"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/internal/following"
	"tertulia/node/internal/host"
	"tertulia/node/internal/mailing"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file follows a room to its successor, and keeps the two together (docs/protocol/continuing.md#following).

// FollowRoom agrees to an offer in the Offers of a room, and returns the successor. The node joins it as soon as it meets a
// member who has followed, or a mailbox. successor is the ID of the offered room.
func (n *Node) FollowRoom(ctx context.Context, ref, successor string) (chat.Room, error) {
	if !host.IsOwner(ctx) {
		return chat.Room{}, host.ErrPhone
	}
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return chat.Room{}, err
	}
	for _, old := range append(n.rooms.Predecessors(r), r) {
		for _, offer := range old.View().Offers {
			if offer.Successor.String() == strings.ToLower(successor) {
				return n.follow(ctx, old, &offer)
			}
		}
	}
	return chat.Room{}, errNoOffer(r)
}

func errNoOffer(r *replica.Room) error {
	return chat.Errorf(chat.CodeNotFound, "This offer to continue %s has been withdrawn, or has not arrived.", r.View().Meta.Name)
}

func (n *Node) follow(ctx context.Context, old *replica.Room, offer *roomview.Offer) (chat.Room, error) {
	v := old.View()
	successor := n.rooms.Room(offer.Successor)
	isThisOffer := func(o chat.Offer) bool { return o.Successor == offer.Successor.String() }
	if i := slices.IndexFunc(v.Room.Offers, isThisOffer); i >= 0 && v.Room.Offers[i].FollowOn != "" && !isInside(successor) {
		return chat.Room{}, chat.Errorf(chat.CodeForbidden, "The offer does not know this computer.").
			WithHint("Follow it on your computer %s, which brings this one along.", v.Room.Offers[i].FollowOn)
	}
	if !isInside(successor) && !slices.Contains(offer.Kept, n.host.Device) {
		return chat.Room{}, chat.Errorf(chat.CodeForbidden, "%s continues %s without this computer.",
			v.TitleOf(offer.By), v.Meta.Name).
			WithHint("Ask them for an invite to the new room.")
	}
	if successor != nil && !isOffered(v, successor.View()) {
		return chat.Room{}, chat.Errorf(chat.CodeForbidden, "The offer names a room that somebody else has created.")
	}
	for _, id := range v.Followed {
		if rival := n.rooms.Room(id); rival != nil && rival != successor {
			if err := n.giveUpRival(ctx, old, rival); err != nil {
				return chat.Room{}, err
			}
		}
	}
	if _, err := n.useInvite(ctx, successorLink(old, offer, v.Meta.Name)); err != nil {
		return chat.Room{}, err
	}
	if err := n.devices.Rejoined(ctx, offer.Successor); err != nil {
		return chat.Room{}, err
	}
	return n.link(ctx, old, n.rooms.Room(offer.Successor), offer)
}

// giveUpRival ends the user's earlier choice of a successor of old, when they follow another offer. It leaves that room if it is
// unused, because nobody may ever answer there. Otherwise it only withdraws this device's offer, which may include other computers.
func (n *Node) giveUpRival(ctx context.Context, old, rival *replica.Room) error {
	rows, err := n.host.Store.Since(ctx, rival.ID, 0, chat.MaxPage)
	if err != nil {
		return err
	}
	hasMessages := len(rows) == chat.MaxPage || slices.ContainsFunc(rows, func(row storage.Row) bool { return row.Kind.Said() })
	if rival.View().Meta.State == string(chat.Joining) || n.isAloneIn(rival.View()) && !hasMessages {
		return n.LeaveRoom(ctx, rival.ID.String())
	}
	if own := old.View().OfferOf(rival.ID, n.host.Device); own != nil && !own.IsWithdrawn && old.View().Inside() {
		return n.withdrawOffer(ctx, old, own)
	}
	return nil
}

// followAgain repeats the user's choice of a successor, which a restored backup has forgotten. It does not wait for the result.
func (n *Node) followAgain(old *replica.Room, offer *roomview.Offer) {
	n.host.Go(func(ctx context.Context) {
		successor := offer.Successor
		isRemembered := n.rooms.Room(successor) != nil || n.host.HasDeleted(ctx, successor) || n.devices.HasLeft(successor)
		isJoiningAnother := old.View().IsContinued() && !isInside(n.rooms.Newest(old)) // following would end that
		if isRemembered || isJoiningAnother {
			return
		}
		if _, err := n.follow(ctx, old, offer); err != nil && ctx.Err() == nil {
			old.Log.Warn("could not follow the room to its successor again", "err", err)
		}
	})
}

// isOffered reports whether old has an offer of successor by its creator, as far as the creator is known yet.
func isOffered(old, successor *roomview.View) bool {
	return old.OfferOf(successor.Meta.ID, successor.Creator()) != nil
}

// successorLink returns the link with which a device that was admitted in advance asks for a successor. Its secret
// belongs to no invite, so it admits nobody.
func successorLink(old *replica.Room, offer *roomview.Offer, name string) string {
	l := invite.Link{
		Room:   offer.Successor,
		Name:   name,
		Secret: successorSecret(old.ID, offer.Successor),
		Peers:  []invite.Peer{{Device: offer.By}},
	}
	for _, b := range old.View().Mailboxes {
		if !b.Former {
			l.Peers = append(l.Peers, invite.Peer{Device: b.Device})
		}
	}
	return l.String()
}

func successorSecret(old, successor ordering.RoomID) [32]byte {
	return sha256.Sum256(slices.Concat([]byte("tertulia successor 1\x00"), old[:], successor[:]))
}

// offerBehind returns the room whose successor a link announces, or nil for any other link. The offer is nil if it has been
// withdrawn.
func (n *Node) offerBehind(link string) (*replica.Room, *roomview.Offer) {
	l, err := invite.Parse(link, time.Time{})
	if err != nil {
		return nil, nil
	}
	for _, r := range n.rooms.All() {
		if !r.View().IsLeft() && l.Secret == successorSecret(r.ID, l.Room) {
			return r, r.View().OfferOf(l.Room, ordering.DeviceKey{})
		}
	}
	return nil, nil
}

// link makes successor stand for old on this node, with the same local settings, and returns its summary.
func (n *Node) link(ctx context.Context, old, successor *replica.Room, offer *roomview.Offer) (chat.Room, error) {
	settings := old.View().Room.Settings
	settings.Nearby, settings.NearbyUntil = false, 0
	for _, r := range []*replica.Room{old, successor} {
		if err := n.SetRoomSettings(ctx, r.ID.String(), settings); err != nil {
			return chat.Room{}, err
		}
	}
	if err := old.Follow(ctx, offer); err != nil {
		return chat.Room{}, err
	}
	return n.history.RoomOf(ctx, successor)
}

// leavePredecessors is called before the user leaves r. Leaving a successor in which no other person has taken part only
// takes back the decision to continue. Otherwise the user leaves the earlier rooms too.
func (n *Node) leavePredecessors(ctx context.Context, r *replica.Room) (errs error) {
	takesBack := n.isAloneIn(r.View())
	isDecidedElsewhere := n.devices.LeftElsewhere(r.ID)
	for _, old := range n.rooms.Predecessors(r) {
		if old.View().IsLeft() {
			break
		}
		if isDecidedElsewhere {
			takesBack = !n.devices.HasLeft(old.ID)
		}
		if hasOtherSuccessor := len(old.View().Followed) > 1; takesBack || hasOtherSuccessor {
			return errors.Join(errs, n.returnTo(ctx, old, r))
		}
		errs = errors.Join(errs, n.leave(old))
		r = old
	}
	return errs
}

// isAloneIn reports whether this device knows of no entry in a room but those of the user's own devices.
func (n *Node) isAloneIn(v *roomview.View) bool {
	if v.Meta.State != string(chat.Joined) {
		return true
	}
	for d := range v.Chains {
		if d != n.host.Device && !n.devices.Has(d) && !v.IsMailbox(d) {
			return false
		}
	}
	return true
}

// returnTo undoes following old to successor, and withdraws this device's offer of it.
func (n *Node) returnTo(ctx context.Context, old, successor *replica.Room) (errs error) {
	if own := old.View().OfferOf(successor.ID, n.host.Device); own != nil && old.View().Inside() {
		errs = n.withdrawOffer(ctx, old, own)
	}
	errs = errors.Join(errs, old.SetFollowed(ctx, successor.ID, false))
	if old.View().Inside() && !old.View().IsContinued() {
		errs = errors.Join(errs, n.phones.Move(ctx, successor, old))
	}
	return errs
}

// completeSuccessor fills in the fields of a room's summary that come from its predecessors.
func (n *Node) completeSuccessor(ctx context.Context, id ordering.RoomID, room *chat.Room) {
	if !host.IsOwner(ctx) {
		room.Offers = nil
	}
	r := n.rooms.Room(id)
	if r == nil {
		return
	}
	room.Offers = n.withJoinedIncluded(r.View(), room.Offers)
	predecessors := n.rooms.Predecessors(r)
	for _, old := range predecessors {
		room.Continues = append(room.Continues, old.ID.String())
		if host.IsOwner(ctx) && !old.View().IsLeft() {
			room.Offers = slices.Concat(n.withJoinedIncluded(old.View(), old.View().Room.Offers), room.Offers)
		}
	}
	if len(room.Continues) > 0 && room.Waiting.Reason == chat.WaitNobody {
		room.Waiting.Unfollowed = n.awaitsConnectedMember(r.View())
	}
	unanswered := []chat.WaitReason{chat.WaitAdmission, chat.WaitInviters, chat.WaitMember}
	isFollowing := len(predecessors) > 0 && !predecessors[0].View().IsLeft()
	if isFollowing && room.State == chat.Joining && slices.Contains(unanswered, room.Waiting.Reason) {
		offer := predecessors[0].View().OfferOf(id, ordering.DeviceKey{})
		room.Waiting = chat.Waiting{Reason: chat.WaitFollower, Removed: offer != nil && offer.IsWithdrawn}
	}
	if !isFollowing {
		return
	}
	followed := predecessors[0].View().Followed
	room.LeaveReturns = len(followed) == 1 && host.IsOwner(ctx) && n.isAloneIn(r.View())
	if isInside(r) && len(followed) > 1 && followed[len(followed)-1] != id {
		room.Waiting = chat.Waiting{Reason: chat.WaitSuperseded}
	}
}

// awaitsConnectedMember reports whether a member of a successor is connected, and has not followed yet. A member who has
// followed has entries in the successor.
func (n *Node) awaitsConnectedMember(successor *roomview.View) bool {
	for d := range successor.Member {
		_, hasFollowed := successor.Chains[d]
		isConnected := d != n.host.Device && !n.host.Connections.Silent(d)
		if isConnected && !hasFollowed && !successor.Bars(d) {
			return true
		}
	}
	return false
}

// withJoinedIncluded returns a copy of the offers in old. Once this device has joined a successor by an invite, its offer
// includes this device and all other members of that successor. The offer of a successor that has removed this device excludes it.
// That of a successor which this device has joined and left is omitted.
func (n *Node) withJoinedIncluded(old *roomview.View, offers []chat.Offer) []chat.Offer {
	offers = slices.DeleteFunc(slices.Clone(offers), func(o chat.Offer) bool {
		id, _ := devicebook.ID(o.Successor)
		successor := n.rooms.Room(id)
		return successor != nil && successor.View().IsLeft() && successor.View().HasLeft(n.host.Device)
	})
	for i := range offers {
		o := &offers[i]
		id, _ := devicebook.ID(o.Successor)
		successor := n.rooms.Room(id)
		if successor != nil && hasRemovedThisDevice(successor.View()) {
			o.Included = false
		}
		if !isInside(successor) {
			continue
		}
		o.Included = true
		o.LeftOut, o.Unlinks = slices.Clone(o.LeftOut), slices.Clone(o.Unlinks)
		for d := range successor.View().Member {
			o.LeftOut = withoutFirst(o.LeftOut, old.ComputerOf(d))
			o.Unlinks = withoutFirst(o.Unlinks, old.Names[d])
		}
	}
	return offers
}

// hasRemovedThisDevice reports whether a successor has removed this device. The user's own leaving gives the same reason for waiting.
func hasRemovedThisDevice(successor *roomview.View) bool {
	return successor.Removed || successor.Room.Waiting.Reason == chat.WaitRemoved && !successor.IsLeft()
}

// withoutFirst deletes the first occurrence of a name. Two computers may have the same name.
func withoutFirst(names []string, name string) []string {
	if i := slices.Index(names, name); i >= 0 {
		return slices.Delete(names, i, i+1)
	}
	return names
}

// followGrant points a webhook at the successor of its room.
func (n *Node) followGrant(g *chat.Grant) {
	if id, isValid := devicebook.ID(g.Room); isValid && n.rooms.Room(id) != nil {
		g.Room = n.rooms.Newest(n.rooms.Room(id)).ID.String()
	}
}

// isInside reports whether this device takes part in a successor, which may be nil.
func isInside(successor *replica.Room) bool {
	return successor != nil && successor.View().Inside() && !successor.View().IsLeft()
}

// tendSuccessors does what following leaves for later, until ctx is done. Once this device is inside a successor, it moves
// phones, mailboxes and removals there, and passes the offer on. It shows the earlier room again if the successor is lost.
func (n *Node) tendSuccessors(ctx context.Context) {
	changes := n.host.Changes(ctx)
	hasPhones := make(map[ordering.RoomID]bool) // the successors to which the phones have moved
	follower := following.New(n.host, n.rooms, backend{n, n.rooms})
	mailboxes := mailing.NewSuccessors(n.host)
	for isOpen := true; isOpen; _, isOpen = <-changes {
		maps.DeleteFunc(hasPhones, func(id ordering.RoomID, _ bool) bool { return n.rooms.Predecessor(id) == nil })
		follower.FetchMissingPredecessors(n.people.Linked.Book())
		for _, old := range n.rooms.All() {
			for _, id := range old.View().Followed {
				var err error
				switch successor := n.rooms.Room(id); {
				case old.View().IsLeft():
				case isLost(old.View(), successor):
					err = old.SetFollowed(ctx, id, false)
				case successor.View().Inside():
					mailboxes.Announce(old, successor)
					err = follower.Update(ctx, old, successor)
					if !hasPhones[id] {
						hasPhones[id] = true
						err = errors.Join(err, n.phones.Move(ctx, old, successor))
					}
				case isInside(n.rooms.Newest(successor)):
					err = follower.UpdateEarlier(ctx, old, n.rooms.Newest(successor))
				}
				if err != nil && ctx.Err() == nil {
					old.Log.Warn("could not finish following the room to its successor", "err", err)
				}
			}
		}
	}
}

// isLost reports whether successor, which may be nil, can no longer stand for old.
func isLost(old *roomview.View, successor *replica.Room) bool {
	if successor == nil {
		return true
	}
	v := successor.View()
	isByAnotherDevice := old.OfferOf(successor.ID, ordering.DeviceKey{}) != nil && !isOffered(old, v)
	return v.IsLeft() || v.Meta.State == string(chat.Failed) || isByAnotherDevice
}
