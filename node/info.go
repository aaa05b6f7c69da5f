package node

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/storage"
)

// Limits of what is told of one message.
const (
	maxParents  = 20
	parentBytes = 120 // of a parent's text
)

// Info tells all that this node knows of one message.
func (n *Node) Info(ctx context.Context, ref, id string) (chat.Info, error) {
	r, err := n.find(ctx, ref)
	if err != nil {
		return chat.Info{}, err
	}
	row, err := n.row(ctx, r, id)
	if err != nil {
		return chat.Info{}, err
	}
	v := r.view.Load()
	info := chat.Info{Message: n.messageOf(ctx, r, row), Seq: row.ID.Seq, Signed: true}
	if row.Final.Leader != (ordering.Origin{}) {
		info.Term = row.Final.Term
	}
	members, err := n.Members(ctx, r.id.String())
	if err != nil {
		return info, err
	}
	peerID := p2p.PeerIDOf(row.ID.Origin.Device)
	info.Author = chat.Member{Name: info.Message.Origin, Title: v.titleOf(row.ID.Origin.Device), PeerID: peerID, Fingerprint: row.ID.Origin.Device.Fingerprint(), State: chat.PeerLeft}
	if i := slices.IndexFunc(members, func(m chat.Member) bool { return m.PeerID == peerID }); i >= 0 {
		info.Author = members[i]
	}
	e, arrived, err := n.store.Entry(ctx, r.id, row.ID)
	switch {
	case errors.Is(err, storage.ErrNotFound): // a preview: the room is being joined
	case err != nil:
		return info, err
	default:
		info.Arrived = arrived
		if info.Parents, err = n.parents(ctx, r, e); err != nil {
			return info, err
		}
	}
	info.Readers = readersOf(v, info.Message)
	if info.Message.Edited {
		info.Earlier = n.earlier(ctx, r, &row)
	}
	if r.isArchive() {
		return info, nil
	}
	holds, err := ask(ctx, r.shared, func() map[ordering.DeviceKey]bool {
		holds := make(map[ordering.DeviceKey]bool)
		for d := range v.member {
			holds[d] = r.core.Holds(d, row.ID)
		}
		return holds
	})
	if err != nil {
		return info, err
	}
	for d, has := range holds {
		if has {
			info.Holders = append(info.Holders, v.titles[d])
		} else {
			info.Missing = append(info.Missing, v.titles[d])
		}
	}
	slices.Sort(info.Holders)
	slices.Sort(info.Missing)
	return info, nil
}

// parents tells what the author of an entry had seen last: what it names, then
// what it wrote itself before.
func (n *Node) parents(ctx context.Context, r *room, e *ordering.Entry) ([]chat.Parent, error) {
	var ids []ordering.EntryID
	for _, d := range e.Deps {
		ids = append(ids, d.EntryID)
	}
	if e.Seq > 1 {
		ids = append(ids, ordering.EntryID{Origin: e.Origin, Seq: e.Seq - 1})
	}
	var list []chat.Parent
	for _, id := range ids[:min(len(ids), maxParents)] {
		p := chat.Parent{ID: id.String(), Name: r.view.Load().titleOf(id.Origin.Device)}
		row, err := n.store.Find(ctx, r.id, ordering.OriginTag(id.Origin), id.Seq)
		switch {
		case err == nil && row.Kind.Said():
			p.Text = beginning(n.messageOf(ctx, r, row).Text)
		case err != nil && !errors.Is(err, storage.ErrNotFound):
			return nil, err
		}
		list = append(list, p)
	}
	return list, nil
}

// beginning cuts a text to parentBytes, at a character.
func beginning(s string) string {
	if len(s) <= parentBytes {
		return s
	}
	return strings.ToValidUTF8(s[:parentBytes], "") + "…"
}

// SetRoomSettings replaces what this node alone keeps of a room.
func (n *Node) SetRoomSettings(ctx context.Context, ref string, s chat.RoomSettings) error {
	r, err := n.findOpen(ctx, ref)
	if err != nil {
		return err
	}
	switch s.Notify {
	case chat.NotifyAll, chat.NotifyMentions, chat.NotifyNone:
	default:
		return chat.Errorf(chat.CodeInvalid, "There is no way to notify called %q.", s.Notify).WithHint("It is mentions, none, or nothing for all.")
	}
	if s.KeepDays < 0 {
		return chat.Errorf(chat.CodeInvalid, "Texts are kept for a number of days, or 0 for ever.")
	}
	b, err := json.Marshal(s)
	if err != nil {
		return err
	}
	return r.do(ctx, func() error {
		if err := n.store.Put(ctx, settingRoom+r.id.String(), b); err != nil {
			return err
		}
		if s.KeepDays != r.settings.KeepDays {
			n.lookAtTexts()
		}
		r.settings = s
		r.presence.again(time.Now())
		r.views.show()
		return nil
	})
}
