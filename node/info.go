package node

import (
	"context"
	"errors"
	"maps"
	"slices"

	"tertulia/chat"
	"tertulia/internal/earlier"
	"tertulia/node/internal/history"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomsettings"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p"
	"tertulia/storage"
	"tertulia/storage/files"
)

// Info returns the details of one message, including its author and who has received and read it.
func (n *Node) Info(ctx context.Context, ref, id string) (chat.Info, error) {
	r, err := n.rooms.Find(ctx, ref)
	if err != nil {
		return chat.Info{}, err
	}
	if !earlier.Is(id) {
		return n.infoIn(ctx, r, id)
	}
	holder, idThere := earlier.Locate(ref, id)
	old, err := n.rooms.Find(ctx, holder)
	if err != nil {
		return chat.Info{}, err
	}
	info, err := n.infoIn(ctx, old, idThere)
	if err != nil {
		return info, err
	}
	inOld := info.Message
	n.history.ShowIn(r, &info.Message)
	info.Message.Index, info.Message.Hash = inOld.Index, inOld.Hash // the details describe the earlier room's order
	for i := range info.Parents {
		info.Parents[i].ID = earlier.ID(info.Parents[i].ID, inOld.RoomID)
	}
	return info, nil
}

// infoIn is Info for a message that was written in r.
func (n *Node) infoIn(ctx context.Context, r *replica.Room, id string) (chat.Info, error) {
	row, err := n.history.Row(ctx, r, id)
	if err != nil {
		return chat.Info{}, err
	}
	v := r.View()
	info := chat.Info{Message: n.history.MessageOf(ctx, r, row), Seq: row.ID.Seq, Signed: true}
	if row.Final.Leader != (ordering.Origin{}) {
		info.Term = row.Final.Term
	}
	members, err := n.Members(ctx, r.ID.String())
	if err != nil {
		return info, err
	}
	peerID := p2p.PeerIDOf(row.ID.Origin.Device)
	info.Author = chat.Member{
		Name:        info.Message.Origin,
		Title:       v.TitleOf(row.ID.Origin.Device),
		PeerID:      peerID,
		Fingerprint: row.ID.Origin.Device.Fingerprint(),
		State:       chat.PeerLeft,
	}
	if i := slices.IndexFunc(members, func(m chat.Member) bool { return m.PeerID == peerID }); i >= 0 {
		info.Author = members[i]
	}
	e, arrived, err := n.host.Store.Entry(ctx, r.ID, row.ID)
	switch {
	case errors.Is(err, storage.ErrNotFound): // a preview: the room is being joined
	case err != nil:
		return info, err
	case history.IsUnsigned(r, e):
		return chat.Info{
			Message: info.Message,
			Author:  chat.Member{Name: info.Author.Name, Title: info.Author.Title, State: chat.PeerLeft},
			Arrived: arrived,
			Readers: roomview.ReadersOf(v, info.Message),
		}, nil
	default:
		info.Arrived = arrived
		info.Parents, err = n.history.Parents(ctx, r, e)
		if err != nil {
			return info, err
		}
	}
	info.Readers = roomview.ReadersOf(v, info.Message)
	if info.Message.Edited {
		info.Earlier = n.history.Earlier(ctx, r, &row)
	}
	if r.IsArchive() {
		return info, nil
	}
	if err := n.addHolders(ctx, r, &row, &info); err != nil {
		return info, err
	}
	if info.Message.Timer > 0 { // a phone user who stays away misses such a message for good
		phones, err := n.history.PhonesBehind(ctx, r, &row)
		if err != nil {
			return info, err
		}
		for _, phone := range phones {
			person := v.PersonOf(phone.Person, phone.Name)
			info.Missing = append(info.Missing, person.Called())
		}
	}
	isUndelivered := info.Message.Mine && info.Message.Received == 1
	if v.LacksOtherPerson() && isUndelivered {
		info.Missing = append(info.Missing, v.Room.With.Called())
	}
	slices.Sort(info.Holders)
	slices.Sort(info.Missing)
	return info, nil
}

// addHolders fills in who has the message in row. Once an edit of the user's message has reached somebody, only those who
// have the edit count as holders. Of a deleted message, only those who have the deletion count as holders.
func (n *Node) addHolders(ctx context.Context, r *replica.Room, row *storage.Row, info *chat.Info) error {
	v := r.View()
	if deletion := n.history.Deletion(ctx, r, row); deletion != nil && info.Message.Deleted() {
		holdsDeletion, err := r.HoldersOf(ctx, deletion.ID)
		info.Holders, info.Missing = holdersByPerson(v, deletion.ID.Origin.Device, holdsDeletion)
		return err
	}
	holds, err := r.HoldersOf(ctx, row.ID)
	if err != nil {
		return err
	}
	if info.Message.Timer > 0 && !v.Private() {
		if err := n.dropLaterMembers(ctx, r, row.ID, holds); err != nil {
			return err
		}
	}
	file, tracked := n.cache.Deliveries.Of(ctx, r, row)
	for d := range holds {
		holds[d] = holds[d] || hasRead(v, d, info.Readers)
		switch {
		case !tracked || d == row.ID.Origin.Device:
		case d == n.host.Device:
			holds[d] = holds[d] && n.cache.Store.Has(files.ID(row.Line.File.ID))
		default:
			holds[d] = slices.Contains(file.Holders, d)
		}
	}
	var edit *storage.Row
	if m := &info.Message; m.Mine && m.Edited && !m.EditUndelivered {
		edit = n.history.NewestEdit(ctx, r, row)
	}
	if edit == nil {
		info.Holders, info.Missing = holdersByPerson(v, row.ID.Origin.Device, holds)
		return nil
	}
	holdsEdit, err := r.HoldersOf(ctx, edit.ID)
	if err != nil {
		return err
	}
	for d := range holds {
		holds[d] = holds[d] && holdsEdit[d]
	}
	info.Holders, info.Missing = holdersByPerson(v, row.ID.Origin.Device, holds)
	return nil
}

// dropLaterMembers deletes from holds the other devices that joined after a disappearing message was written. They may
// store the message, but never show it.
func (n *Node) dropLaterMembers(
	ctx context.Context,
	r *replica.Room,
	message ordering.EntryID,
	holds map[ordering.DeviceKey]bool,
) error {
	members := slices.Collect(maps.Keys(holds))
	later, err := replica.Inspect(ctx, r, func(c *core.Core) []ordering.DeviceKey {
		wasThere := func(d ordering.DeviceKey) bool { return d == n.host.Device || !c.Graph().Predates(message, d) }
		return slices.DeleteFunc(members, wasThere)
	})
	for _, d := range later {
		delete(holds, d)
	}
	return err
}

// hasRead reports whether d is the first device of another person who is one of a message's readers.
func hasRead(v *roomview.View, d ordering.DeviceKey, readers []chat.Person) bool {
	owner, known := v.Authors.Owner(d)
	if !known || v.FirstOf(d) != d || v.FirstOf(d) == v.FirstOf(v.Origin.Device) {
		return false
	}
	id := v.PersonOf(owner.Person, owner.Name).ID
	return slices.ContainsFunc(readers, func(p chat.Person) bool { return p.ID == id })
}

// holdersByPerson returns the titles of the people who have a message on any device, and of those who have it on none.
// If the user wrote the message, the user's devices are listed one by one.
func holdersByPerson(
	v *roomview.View,
	writer ordering.DeviceKey,
	holds map[ordering.DeviceKey]bool,
) (holders, missing []string) {
	byPerson := make(map[ordering.DeviceKey]bool)
	for d, has := range holds {
		isWriters := v.FirstOf(d) == v.FirstOf(writer)
		switch {
		case v.HasDeparted(d) && !has:
			continue
		case !isWriters:
			d = v.FirstOf(d)
		case v.FirstOf(d) != v.FirstOf(v.Origin.Device):
			d, has = writer, true
		}
		byPerson[d] = byPerson[d] || has
	}
	for d, has := range byPerson {
		if has {
			holders = append(holders, v.TitleOf(d))
		} else if v.FirstOf(d) == v.FirstOf(writer) { // the plain title would seem to name the author
			missing = append(missing, v.TitlesOfAwaited([]ordering.Origin{{Device: d}})...)
		} else {
			missing = append(missing, v.TitleOf(d))
		}
	}
	return holders, missing
}

// SetRoomSettings replaces a room's local settings. An imported archive supports only Pinned, Archived and
// MarkedUnread.
func (n *Node) SetRoomSettings(ctx context.Context, ref string, s chat.RoomSettings) error {
	find := n.rooms.FindOpen
	archiveSettings := chat.RoomSettings{Pinned: s.Pinned, Archived: s.Archived, MarkedUnread: s.MarkedUnread}
	if host.PhoneOf(ctx) == nil && s == archiveSettings {
		find = n.rooms.Find
	}
	r, err := find(ctx, ref)
	if err != nil {
		return err
	}
	if r.IsArchive() {
		return n.archives.SetSettings(ctx, r.ID, s)
	}
	switch s.Notify {
	case chat.NotifyAll, chat.NotifyMentions, chat.NotifyNone:
	default:
		return chat.Errorf(chat.CodeInvalid, "%q is not a valid notification setting.", s.Notify).
			WithHint("Set it to \"mentions\" or \"none\", or leave it empty to be notified of all messages.")
	}
	if s.KeepDays < 0 {
		return chat.Errorf(chat.CodeInvalid,
			"The number of days to keep messages must be positive, or 0 to keep them forever.")
	}
	if s.Notify != chat.NotifyNone || s.MutedUntil < 0 {
		s.MutedUntil = 0
	}
	if !s.Nearby || s.NearbyUntil < 0 {
		s.NearbyUntil = 0
	}
	if err := roomsettings.Prepare(ctx, r, s); err != nil {
		return err
	}
	if err := n.visibility.Prepare(ctx, r, s); err != nil {
		return err
	}
	wasNearby := r.View().Room.Settings.Nearby
	if err := r.SetSettings(ctx, s); err != nil {
		return err
	}
	for _, old := range n.rooms.Predecessors(r) { // their messages count as messages of r
		inherited := old.View().Room.Settings
		inherited.KeepDays, inherited.HideRead, inherited.FetchBelow = s.KeepDays, s.HideRead, s.FetchBelow
		if err := old.SetSettings(ctx, inherited); err != nil {
			return err
		}
	}
	n.cache.ScheduleCarrying() // the threshold for automatic downloads may allow it now
	if s.Nearby || wasNearby {
		n.host.Notify(chat.Changes{Node: true}) // wakes n.visibility
	}
	if !s.Nearby {
		n.withdrawOffers(r)
	}
	return nil
}
