package history

import (
	"cmp"
	"context"
	"encoding/hex"
	"slices"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/filecache"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// MessageOf converts a stored line to the message that users see.
func (h *History) MessageOf(ctx context.Context, r *replica.Room, row storage.Row) chat.Message {
	v := r.View()
	h.rereadTimer(ctx, r, v, &row)
	m := storedMessage(r, v, &row)
	onPhone := h.addAuthor(ctx, v, &m, &row)
	h.addContent(ctx, r, &m, &row, onPhone)
	if row.Dismissed || v.Removed && m.Unreadable { // a removed device gets no more keys
		m.Hide()
	}
	h.addResult(ctx, r, &m, &row)
	if m.Kind.Said() && m.Card == "" && m.Result == nil {
		m.LinkPreview = h.linkPreviewOf(ctx, r, &row, m.Text)
	}
	if len(v.Timers) > 0 && (m.Kind.Said() || m.Kind == chat.KindEdited) {
		h.addTimer(ctx, r, &m, &row)
	}
	if m.Kind == chat.KindJoined && (onPhone || isByGuest(v, &row)) {
		m.Change.At = v.TitleOf(row.ID.Origin.Device)
	}
	if admittedAt, isVoid := v.AdmittedInVain[row.ID.Origin.Device]; isVoid && m.Kind == chat.KindJoined {
		m.Change.Overruled = row.TS > admittedAt
	}
	addAdminAction(v, &m, &row)
	if m.Kind == chat.KindSettles || m.Kind == chat.KindUnsettled {
		h.nameSettler(ctx, r, &m, &row)
	}
	if m.Kind.SetsValue() && !m.Change.Overruled {
		m.Change.Overruled = slices.Contains(v.Overruled, row.ID) || h.standsBehindWinner(ctx, r, &m, &row)
	}
	if m.Change.By != "" && !m.Kind.Changes() && v.IsDecisionDisowned(row.ID.Origin.Device, row.WallMS) {
		m.Change.Overruled = true
	}
	m.Mine = isOwnAdminAction(ctx, r, v, &m, &row) || h.isMine(ctx, row.ClientKey)
	if m.Mine || onPhone && host.PhoneOf(ctx) != nil {
		h.addDelivery(ctx, r, &m, &row)
		if m.Edited || m.Deleted() {
			h.addChangeDelivery(ctx, r, &m, &row)
		}
	}
	return m
}

// rereadTimer decodes row's line again if it sets a timer and an earlier version stored it as unreadable.
func (h *History) rereadTimer(ctx context.Context, r *replica.Room, v *roomview.View, row *storage.Row) {
	if row.Deed != ordering.SetTimer || row.Line.Readable {
		return
	}
	if !slices.ContainsFunc(v.Timers, func(t dag.Timer) bool { return t.ID == row.ID }) {
		return
	}
	if e, _, err := h.host.Store.Entry(ctx, r.ID, row.ID); err == nil {
		row.Line = *entrytext.PlainLine(e)
	}
}

// impliedKinds are the kinds of message for which [chat.Message.Implied] can be set.
var impliedKinds = []chat.Kind{
	chat.KindJoined, chat.KindPromoted, chat.KindRemoved, chat.KindMailboxAdded, chat.KindMailboxRemoved, chat.KindSettles,
}

// storedMessage returns the message as row stores it, with its place in the order but without later changes.
func storedMessage(r *replica.Room, v *roomview.View, row *storage.Row) chat.Message {
	m := chat.Message{
		ID:         row.ID.String(),
		Room:       v.Meta.Name,
		RoomID:     r.ID.String(),
		Kind:       entrytext.KindOfRow(row),
		Origin:     v.Names[row.ID.Origin.Device],
		Sender:     row.Line.Sender,
		SenderID:   hex.EncodeToString(row.ClientKey[:8]),
		Text:       row.Line.Text,
		Bot:        row.Line.Bot,
		State:      chat.Tentative,
		Lamport:    row.TS,
		Time:       entrytext.WrittenAt(row.WallMS),
		ClientID:   row.ClientID,
		Unreadable: !row.Line.Readable,
		Arrival:    row.Arrival,
		Position:   hex.EncodeToString(row.Place()),
		Forwarded:  row.Line.Forwarded,
	}
	if f := row.Final; f.Index > 0 {
		m.State = chat.Final
		m.Index = f.Index
		m.Hash = f.OrderHash.String()
		m.Epoch = f.Epoch
		m.Late = f.Late
		if f.Leader != (ordering.Origin{}) {
			m.Leader = v.NameOf(f.Leader)
		}
	}
	if m.Origin == "" {
		m.Origin = row.ID.Origin.Tag()
	}
	if row.ClientKey == ([32]byte{}) { // the line was not signed by a person
		m.SenderID = ""
	}
	if row.Line.ReplyTo != nil {
		m.ReplyTo = row.Line.ReplyTo.String()
	}
	m.Implied = row.Line.Changes && slices.Contains(impliedKinds, m.Kind)
	return m
}

// addAuthor fills in the fields of m that describe its author, and reports whether the author is a phone user.
func (h *History) addAuthor(ctx context.Context, v *roomview.View, m *chat.Message, row *storage.Row) (onPhone bool) {
	m.Verified = h.people.IsVerified(ctx, row.ClientKey)
	author, known := v.AuthorAt(row.ID.Origin.Device, row.ClientKey)
	if known && author.Namesake.Line == row.ClientID {
		m.Namesake = v.WarningOf(ctx, h.people, author)
	}
	if m.Sender == "" && row.Line.Readable && row.Kind.Encrypted() { // the entry arrived already erased
		m.Sender, _ = v.Authors.NameOf(row.ID.Origin.Device, row.ClientKey)
		m.Sender = cmp.Or(m.Sender, author.Name)
	}
	m.Tag = v.NameOwners.TagOf(row.ClientKey, m.Sender)
	if m.Kind.Said() && m.SenderID != "" && v.MayBeByFinder(row) {
		m.LeftBehind, m.Tag = true, m.SenderID[:8]
	}
	if h.people.Blocks.Hides(ctx, row.ClientKey) {
		m.Blocked = !v.Private() || h.followsBlock(ctx, v.Meta.ID, row)
	}
	return author.Marks&storage.AuthorPhone != 0
}

// followsBlock reports whether a message was written and has arrived after a linked device blocked its author.
// The time of arrival is checked because the author's clock may be ahead.
func (h *History) followsBlock(ctx context.Context, room ordering.RoomID, row *storage.Row) bool {
	if !h.people.Blocks.MadeElsewhereBefore(row.ClientKey, row.WallMS) {
		return false
	}
	_, arrived, err := h.host.Store.Entry(ctx, room, row.ID)
	return err != nil || h.people.Blocks.MadeElsewhereBefore(row.ClientKey, arrived.UnixMilli())
}

// addContent fills in the file of m and the fields that depend on its kind, and applies later changes such as edits.
// onPhone means that the author is a phone user.
func (h *History) addContent(ctx context.Context, r *replica.Room, m *chat.Message, row *storage.Row, onPhone bool) {
	if f := h.FileOf(ctx, r, row); f != nil {
		m.File, m.Album = h.cache.FileOf(f), filecache.AlbumOf(f)
	}
	switch {
	case row.Kind.IsMove(row.ClientID):
		m.Kind, m.Text = chat.KindMove, ""
	case m.Kind.Changes():
		h.asChange(ctx, r, m, row)
	case row.IsNotice() && r.IsArchive():
		m.Kind = chat.KindNotice
	case !m.Kind.Said():
		m.Text = ""
		m.Change = entrytext.ChangeOf(m.Kind, row.Line)
		h.addPurpose(ctx, r, m, row)
		isAboutPhone := row.Deed == ordering.Dismiss || m.Kind == chat.KindSamePerson || m.Kind == chat.KindSignedOut
		m.Change.Phone = isAboutPhone || onPhone && row.Kind.Encrypted()
	case row.Changed:
		h.applyChanges(ctx, r, m, row)
	}
}

// addResult gives m this node's count of a card, if m is the card's posted result and is still displayed.
func (h *History) addResult(ctx context.Context, r *replica.Room, m *chat.Message, row *storage.Row) {
	if !entrytext.IsResult(row) || !m.Kind.Said() {
		return
	}
	if m.Unreadable || m.Deleted() || m.Hidden {
		return
	}
	_, id := clientid.Parse(row.Kind, row.ClientID)
	h.asResult(ctx, r, m, id)
}

// isByGuest reports whether row was written on a device that is known to belong to another person than its author.
func isByGuest(v *roomview.View, row *storage.Row) bool {
	owner, known := v.Authors.Owner(row.ID.Origin.Device)
	return known && owner.Person != row.ClientKey
}

// addAdminAction records in m who took the admin action in row, if any, and whether the action had an effect.
func addAdminAction(v *roomview.View, m *chat.Message, row *storage.Row) {
	//exhaustive:ignore
	switch row.Kind {
	case ordering.LineRemoved, ordering.LineTitle, ordering.LineSwitch: // only the creator writes these; they name no sender
		m.Change.By = cmp.Or(v.Titles[row.ID.Origin.Device], m.Origin)
	case ordering.LineDecision:
		if m.Kind.Changes() {
			return
		}
		m.Change.By = row.Line.Sender
		m.Change.Overruled = slices.Contains(v.Overruled, row.ID)
		if !row.Line.Readable { // the decision is malformed or unauthorized
			m.Kind = chat.KindUnknown
			m.Change = chat.Change{}
			m.Unreadable = false
			// A known action has no effect, often because it repeats a decision. A newer version would show no more.
			m.Hidden = entrytext.KindOf(row.Kind, row.Deed) != chat.KindUnknown
		}
	}
}

// nameSettler makes a decision about a designated voter name the computer, if the person's name alone could mean another one.
func (h *History) nameSettler(ctx context.Context, r *replica.Room, m *chat.Message, row *storage.Row) {
	e, _, err := h.host.Store.Entry(ctx, r.ID, row.ID)
	if err != nil {
		return // the line keeps the name that its author gave
	}
	decision, _ := entrytext.DecisionIn(e)
	if v, d := r.View(), decision.Device; len(v.DevicesWith(d)) > 1 || v.HasSameOwner(d) {
		m.Change.Who = v.ComputerOf(d)
	}
}

// isOwnAdminAction reports whether row is an admin action without a personal signature, written by one of the
// caller's devices.
func isOwnAdminAction(ctx context.Context, r *replica.Room, v *roomview.View, m *chat.Message, row *storage.Row) bool {
	unsigned := m.SenderID == "" && (row.Kind.OfCreator() || row.Kind == ordering.LineDecision)
	if !unsigned || r.IsArchive() || host.PhoneOf(ctx) != nil {
		return false
	}
	return v.FirstOf(row.ID.Origin.Device) == v.FirstOf(v.Origin.Device)
}
