// Package mailbox is a node that keeps rooms for their members (docs/protocol.md#mailboxes): its links, which rooms it
// takes, and its limits. Replicas run these rooms like any others. The package never sees a room key.
package mailbox

import (
	"context"
	"crypto/subtle"
	"encoding/json"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/registry"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// Mailbox answers those who use this node as a mailbox. At other nodes it refuses everything.
type Mailbox struct {
	host  *host.Host
	rooms *registry.Registry
	node  node
}

// node makes and ends rooms.
type node interface {
	// Open makes a new room durable, and runs it. The caller holds the registry's Entering.
	Open(context.Context, *storage.Write) (chat.Room, error)
}

// New returns the mailbox of a node.
func New(h *host.Host, rooms *registry.Registry, n node) *Mailbox {
	return &Mailbox{host: h, rooms: rooms, node: n}
}

// Claim reports whether a data directory is a mailbox's. With want, one without rooms becomes so for good.
func Claim(ctx context.Context, s *storage.Store, want bool) (bool, error) {
	set, err := s.Get(ctx, host.SettingMailbox)
	if err != nil || set != nil || !want {
		return set != nil, err
	}
	rooms, err := s.Rooms(ctx)
	if err == nil && len(rooms) > 0 {
		err = chat.Errorf(chat.CodeInvalid, "A mailbox is a member of no room, and this data directory has rooms.").WithHint("Name another directory with --data.")
	}
	if err != nil {
		return false, err
	}
	return true, s.Put(ctx, host.SettingMailbox, []byte{1})
}

// Serve answers a request.
func (m *Mailbox) Serve(ctx context.Context, d ordering.DeviceKey, req wire.MailRequest) wire.MailReply {
	answer := answers[req.Call]
	switch {
	case !m.host.Mailbox:
		return wire.MailReply{Refused: string(NoMailbox)}
	case answer == nil:
		return wire.MailReply{Refused: string(UnknownCall)}
	}
	return answer(ctx, m, d, req)
}

// KeepRoom asks a mailbox to keep the room that begins with a genesis. Its members bring the rest.
var KeepRoom = define("keep", (*Mailbox).keep)

// RoomToKeep is the request of KeepRoom.
type RoomToKeep struct {
	Secret  string // of a link
	Genesis []byte // an encoded run
}

func (m *Mailbox) keep(ctx context.Context, _ ordering.DeviceKey, id ordering.RoomID, req RoomToKeep) (none struct{}, err error) {
	if _, err := m.linkWith(ctx, req.Secret); err != nil {
		return none, err
	}
	run, err := ordering.DecodeRun(req.Genesis)
	if err == nil {
		_, err = ordering.VerifyRun(run)
	}
	if err != nil {
		return none, Malformed
	}
	first := run.First()
	g, err := ordering.DecodeGenesis(first.Body)
	if err != nil || len(run.Entries) != 1 || first.Kind != ordering.KindGenesis || first.Seq != 1 || first.TS != 1 || len(first.Deps) > 0 || entrytext.RoomOf(first) != id {
		return none, Malformed
	}
	m.rooms.Entering.Lock()
	defer m.rooms.Entering.Unlock()
	if m.rooms.Room(id) != nil {
		return none, nil
	}
	meta := storage.Room{ID: id, Name: naming.OfRoom(g.Name, id), State: string(chat.Joined), Mode: g.Mode}
	_, err = m.node.Open(ctx, &storage.Write{Room: id, Meta: &meta, Entries: []storage.Entry{{Entry: first, Run: 1, Sig: run.Sig}}})
	return none, err
}

// linkWith returns the link that has a secret.
func (m *Mailbox) linkWith(ctx context.Context, secret string) (l link, err error) {
	all, err := m.host.Store.Settings(ctx, host.SettingMailboxLink)
	if err != nil {
		return l, err
	}
	for _, b := range all {
		if json.Unmarshal(b, &l) == nil && subtle.ConstantTimeCompare([]byte(l.Secret), []byte(secret)) == 1 {
			return l, nil
		}
	}
	return link{}, UnknownLink
}
