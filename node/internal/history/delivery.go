package history

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// maxChangeScan is how many of the newest undelivered entries are searched for a change.
const maxChangeScan = 32

// hasUndeliveredChange returns the value of [chat.Room.UndeliveredChange] for a room whose last message is last, or nil.
func (h *History) hasUndeliveredChange(ctx context.Context, r *replica.Room, last *chat.Message) bool {
	v := r.View()
	if !v.HasAudience() {
		return false
	}
	delivered := r.DeliveredUpTo()[v.Origin]
	if v.IsOnlyWithLeavers(ordering.EntryID{Origin: v.Origin, Seq: delivered}) {
		delivered = 0
	}
	lastCoversMessages := false // whoever has last also has this device's earlier messages
	for seq := v.OwnSeq; seq > delivered && v.OwnSeq-seq < maxChangeScan; seq-- {
		row, err := h.host.Store.Find(ctx, r.ID, ordering.OriginTag(v.Origin), seq)
		if err != nil { // an entry without a line is not found
			continue
		}
		if last != nil && last.Mine && last.ID == row.ID.String() {
			lastCoversMessages = true
		}
		if row.Kind.Said() && lastCoversMessages {
			continue
		}
		m := h.MessageOf(ctx, r, row)
		isMessageOrChange := m.Kind.Said() || m.Kind.Changes()
		if m.Mine && isMessageOrChange && !m.Hidden {
			return !h.isDelivered(ctx, r, &row)
		}
	}
	return false
}

// keeperDelivers returns the value of [chat.Room.KeeperDelivers]. A keeper of any group stays on, and so also delivers in its
// owner's other rooms.
func (h *History) keeperDelivers(ctx context.Context, v *roomview.View) bool {
	return slices.ContainsFunc(v.OwnDevicesInSync(), func(d ordering.DeviceKey) bool {
		isKeptByDevice := func(r *replica.Room) bool { return r.View().Inside() && r.View().IsKeeper(d) }
		return slices.ContainsFunc(h.rooms.All(), isKeptByDevice) && h.cache.Deliveries.HoldsUndelivered(ctx, v, d)
	})
}

// addChangeDelivery notes in m if the user's newest edit or deletion of it is known to have reached no other member. That is
// not known while a phone is connected here, or if phones are the only audience, because a phone does not confirm a change.
func (h *History) addChangeDelivery(ctx context.Context, r *replica.Room, m *chat.Message, of *storage.Row) {
	v := r.View()
	isServedHere := func(p *roomview.Phone) bool { return p.At(v.Origin.Device) }
	if !v.HasAudience() {
		return
	}
	if slices.ContainsFunc(v.Phones.List, isServedHere) && (v.Room.Members == 1 || h.hasOpenPage(ctx, r)) {
		return
	}
	change := h.Deletion(ctx, r, of)
	if change == nil {
		change = h.NewestEdit(ctx, r, of)
	}
	if change == nil {
		return
	}
	var status chat.Message
	h.addDelivery(ctx, r, &status, change)
	if status.Received <= 1 {
		m.EditUndelivered, m.EditOnlyMailed = !status.Mailed, status.Mailed
	} else if change.Kind == ordering.LineEdited {
		m.LackEdit = v.PeopleWithout(change.ID)
	}
}

// hasOpenPage reports whether a phone user has the room open at this node.
func (h *History) hasOpenPage(ctx context.Context, r *replica.Room) bool {
	var room chat.Room
	if h.Complete != nil {
		h.Complete(ctx, r.ID, &room)
	}
	return room.PhonesHere > 0
}

// Deletion returns the last deletion of a message, or nil.
func (h *History) Deletion(ctx context.Context, r *replica.Room, of *storage.Row) *storage.Row {
	return h.newestChange(ctx, r, of, ordering.LineDeleted)
}

// NewestEdit returns the last edit of a message, or nil.
func (h *History) NewestEdit(ctx context.Context, r *replica.Room, of *storage.Row) *storage.Row {
	return h.newestChange(ctx, r, of, ordering.LineEdited)
}

func (h *History) newestChange(ctx context.Context, r *replica.Room, of *storage.Row, kind ordering.Kind) *storage.Row {
	for _, change := range slices.Backward(h.changesOf(ctx, r, of)) {
		if change.Kind == kind {
			return &change
		}
	}
	return nil
}

// isDelivered reports whether another member or a mailbox has a change that the user has sent.
func (h *History) isDelivered(ctx context.Context, r *replica.Room, change *storage.Row) bool {
	var m chat.Message
	h.addDelivery(ctx, r, &m, change)
	return m.Received > 1 || m.Mailed
}

// addDelivery fills in the delivery status of a message that the user sent. A message with a file counts as
// received only where the file is complete too.
func (h *History) addDelivery(ctx context.Context, r *replica.Room, m *chat.Message, row *storage.Row) {
	v := r.View()
	m.Received = 1
	for _, by := range v.Held {
		if by.Origin == row.ID.Origin {
			m.Received += by.By(row.ID.Seq)
			m.Mailed = row.ID.Seq <= by.Mailed
		}
	}
	// A mailbox resends its receipts only on reconnection, so until then use the receipts saved before this
	// start. A crash can lose the newest ones, but a mailbox also has every message that it made final.
	if !m.Mailed {
		hasSavedReceipt := len(v.Room.Mailboxes) > 0 && r.WasMailed(row.ID)
		m.Mailed = hasSavedReceipt || v.IsMailbox(row.Final.Leader.Device)
	}
	// At least one other member has the message if the user wrote it as a guest on that member's device, or
	// if View.Delivered covers it. A linked device counts as another member only in a room that never had other people.
	writer := row.ID.Origin.Device
	linked := v.FirstOf(writer) == v.FirstOf(v.Origin.Device) || h.people.Linked.Has(writer) ||
		v.HasSameOwner(writer)
	isOutside := !v.Self && len(v.Member) > 0 // this device has gone, so even one member may be another person
	mayHaveAudience := v.EverHadAudience() || isOutside || v.Room.State == chat.Joining
	own := writer == v.Origin.Device || mayHaveAudience && linked
	elsewhere := !own || row.ID.Seq <= v.Delivered[row.ID.Origin] && !v.IsOnlyWithLeavers(row.ID)
	if elsewhere {
		m.Received = max(m.Received, 2)
	}
	// Read receipts are stored and relayed, so they cover members that this node has not met since its start.
	// A line such as a rename of the room has no SenderID, so its author's own receipt would count as a delivery.
	if m.SenderID != "" && m.Received <= len(v.Readers) {
		m.Received = max(m.Received, 1+v.MembersWhoRead(m))
	}
	if m.AwaitsReader() {
		m.Received = 1
	}
	if m.File == nil {
		return
	}
	file, tracked := h.cache.Deliveries.Of(ctx, r, row)
	// A mailbox that has a file normally has its message too. A forwarded file is the exception, because the mailbox may
	// have got it with the original message.
	cameWithMessage := elsewhere && m.Forwarded == ""
	m.Mailed = file.Mailed && (m.Mailed || cameWithMessage)
	if file.Former { // as for a text, former members count only if no member has the file
		file.People = max(file.People, 1)
	}
	if tracked {
		m.Received = min(m.Received, 1+file.People)
		m.File.Unfetched = !file.Fetched
	}
}
