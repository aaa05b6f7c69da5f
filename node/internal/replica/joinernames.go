package replica

import (
	"context"
	"encoding/hex"

	"github.com/google/uuid"

	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// An Admit entry has only the node id of a newcomer, and the newcomer may be away for days before it writes its
// name. So the member that admits an absent newcomer first writes the name from the request. The line looks like a
// profile picture without a version, which earlier programs ignore. Its text is the newcomer's device key in hex,
// followed by the name.

// joinerNames stores the names from newcomers' join requests, as reported by members.
type joinerNames struct {
	prefix  string            // prefix of this room's setting keys
	names   map[string][]byte // indexed by setting key
	unsaved []string          // keys that the next commit stores
}

func (n *joinerNames) load(ctx context.Context, s *storage.Store, room ordering.RoomID) (err error) {
	n.prefix, n.unsaved = host.SettingJoinerName+room.String()+"/", nil
	n.names, err = s.Settings(ctx, n.prefix)
	return err
}

func (n *joinerNames) key(joinerHex string, reporter ordering.DeviceKey) string {
	return n.prefix + joinerHex + "/" + hex.EncodeToString(reporter[:])
}

// take records the newcomer's name if e is a line that reports one.
func (n *joinerNames) take(e *ordering.Entry, p *ordering.Payload) {
	const digits = 2 * len(ordering.DeviceKey{})
	if p == nil || !clientid.Newcomer.Marks(e.Kind, e.Client.ID) || len(p.Text) <= digits {
		return
	}
	deviceHex := p.Text[:digits]
	key := n.key(deviceHex, e.Origin.Device)
	name := naming.Shown(p.Text[digits:], "")
	if _, err := hex.DecodeString(deviceHex); err != nil || name == "" {
		return
	}
	isNew := n.names[key] == nil
	if isNew && len(n.names) >= storage.MaxSettings {
		return
	}
	n.names[key] = []byte(name)
	n.unsaved = append(n.unsaved, key)
}

// save adds the new names to a commit, and reports whether there are any.
func (n *joinerNames) save(w *storage.Write) bool {
	keys := n.unsaved
	n.unsaved = nil
	if len(keys) > 0 && w.Put == nil {
		w.Put = make(map[string][]byte)
	}
	for _, key := range keys {
		w.Put[key] = n.names[key]
	}
	return len(keys) > 0
}

// of returns the name that a newcomer gave, or "". Only the member that admitted the newcomer is believed, so no
// other member can rename a device.
func (n *joinerNames) of(g *dag.Graph, d ordering.DeviceKey) string {
	if len(n.names) == 0 {
		return ""
	}
	admitted := g.Admissions(d, 1)
	if len(admitted) == 0 {
		return ""
	}
	return string(n.names[n.key(hex.EncodeToString(d[:]), admitted[0].Origin.Device)])
}

// reportName writes the name of a newcomer who is offline and so cannot write it. The device key signs the
// line, because a server node may have no person.
func (r *Room) reportName(c Joiner) {
	g := r.core.Graph()
	waited := len(g.Mailboxes()) > 0 || g.HasRule(ordering.Ask)
	if c.person == "" || !waited || !r.Host.Connections.Silent(c.Device) {
		return
	}
	r.outbox.Enqueue(r.JoinerNameEntry(c.Device, c.person))
}

// JoinerNameEntry returns the line that names the owner of a device which this device admits.
func (r *Room) JoinerNameEntry(d ordering.DeviceKey, name string) *PendingEntry {
	p := ordering.Payload{Name: r.Host.NodeID, Text: hex.EncodeToString(d[:]) + name}
	return r.StampedEntry(r.Host.Key, ordering.LinePortrait, clientid.Newcomer.ID(uuid.NewString()[:8]), p)
}
