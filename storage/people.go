package storage

import (
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// Limits on stored and returned people and devices.
const (
	MaxAuthors       = 16384 // returned by Authors
	MaxReceipts      = 2048  // returned by Receipts
	MaxPhoneReceipts = 8192  // additional receipts for people on phones
	MaxPeers         = 1024  // the most recently seen are kept
	MaxPeerAddrs     = 32    // per peer; the newest are kept
)

// Author is a person who writes from a device, with the name they use on it.
type Author struct {
	Device ordering.DeviceKey
	Person ordering.PersonKey
	Name   string
	Marks  AuthorMarks

	Namesake Namesake
}

// Namesake records that a person used the same name as someone this node had seen earlier.
type Namesake struct {
	Of     ordering.PersonKey // the earlier person; if zero, all fields are zero
	Line   string             // client id of the later person's first line under the shared name
	SeenMS int64              // when that line arrived, in Unix ms; 0 if renamed since
}

// Then returns the Namesake to store after the person changes their name, where now describes the new name.
// An earlier line written under someone else's name stays marked.
func (n Namesake) Then(now Namesake) Namesake {
	switch now.Of {
	case ordering.PersonKey{}:
		n.SeenMS = 0
		return n
	case n.Of:
		now.Line = n.Line
	}
	return now
}

// AuthorMarks is a set of facts about an author, derived from the room's lines. Marks are only ever added, so
// the order in which lines arrive does not matter.
type AuthorMarks uint8

// The bits of AuthorMarks.
const (
	AuthorAtHome  AuthorMarks = 1 << iota // joined on the device itself, not by an attach link
	AuthorProgram                         // a program has written under the name
	AuthorHuman                           // a human has written under the name
	AuthorLinked                          // the device was linked to another device of the person
	AuthorPhone                           // uses the phone page that the device serves
	AuthorRemoved                         // a phone user who was removed from the room
	AuthorLeft                            // left the room at some point, while the device stayed
)

// IsBot reports whether only programs write under the name.
func (a Author) IsBot() bool { return a.Marks&(AuthorProgram|AuthorHuman) == AuthorProgram }

// IsOwner reports whether the device belongs to the person.
func (a Author) IsOwner() bool { return a.Marks&AuthorAtHome != 0 && !a.IsBot() }

// Authors returns the room's authors, in the order of their first lines.
func (s *Store) Authors(ctx context.Context, room ordering.RoomID) ([]Author, error) {
	const text = `SELECT device, person, name, marks, namesake, namesake_line, namesake_ms FROM authors
		WHERE room = ` + roomNum + ` ORDER BY num LIMIT ?2`
	columns := func(a *Author) []any {
		return []any{
			query.Array(a.Device[:]),
			query.Array(a.Person[:]),
			&a.Name,
			&a.Marks,
			query.Array(a.Namesake.Of[:]),
			&a.Namesake.Line,
			&a.Namesake.SeenMS,
		}
	}
	return query.All(ctx, s.stmts, "authors", text, args{room[:], MaxAuthors}, columns)
}

// Renames returns up to chat.MaxPage readable lines by which people changed their names, including hidden ones. It
// returns those whose Row.Arrival is greater than after, in arrival order. No index has these lines, so it examines all
// of the room's entries in that range.
func (s *Store) Renames(ctx context.Context, room ordering.RoomID, after uint64) ([]Row, error) {
	const text = `SELECT ` + rowColumns + ` FROM entries e INDEXED BY entries_room
		WHERE room = ` + roomNum + ` AND num > ?2 AND readable = 1 AND about IS NULL AND kind_of(e.bytes) = ?3
		ORDER BY num LIMIT ?4`
	values := args{room[:], query.Number(after), int(ordering.LineRenamed), chat.MaxPage}
	return query.All(ctx, s.stmts, "renames", text, values, (*Row).columns)
}

// Receipts returns the room's stored read receipts.
func (s *Store) Receipts(ctx context.Context, room ordering.RoomID) ([]ordering.Receipt, error) {
	const text = `SELECT device, person, name, up_to, signed, sig, order_tag FROM receipts
		WHERE room = ` + roomNum + ` ORDER BY device, person LIMIT ?2`
	columns := func(r *ordering.Receipt) []any {
		return []any{
			query.Array(r.Device[:]),
			query.Array(r.Person[:]),
			&r.Name,
			&r.UpTo,
			query.Array(r.Signed[:]),
			query.Array(r.Sig[:]),
			&r.Order,
		}
	}
	return query.All(ctx, s.stmts, "receipts", text, args{room[:], MaxReceipts + MaxPhoneReceipts}, columns)
}

// Peer is a device that this node has met.
type Peer struct {
	Device ordering.DeviceKey
	Name   string
	Addrs  []string
	SeenMS int64 // when last seen, in Unix milliseconds
}

// SavePeer inserts or updates a peer. Previously stored addresses are kept, after those in addrs.
func (s *Store) SavePeer(
	ctx context.Context,
	device ordering.DeviceKey,
	name string,
	addrs []string,
	seenMS int64,
) error {
	return s.do(ctx, "keep peer "+name, func(t *writer) {
		var earlier string
		t.Find(`SELECT addrs FROM peers WHERE device = ?`, args{device[:]}, &earlier)
		t.Exec(`INSERT INTO peers (device, name, addrs, seen_ms) VALUES (?, ?, ?, ?)
			ON CONFLICT DO UPDATE SET name = excluded.name, addrs = excluded.addrs, seen_ms = excluded.seen_ms`,
			device[:], name, recentAddrs(addrs, strings.Fields(earlier)), seenMS)
		t.Exec(`DELETE FROM peers WHERE device IN (SELECT device FROM peers ORDER BY seen_ms DESC LIMIT -1 OFFSET ?)`,
			MaxPeers)
	})
}

// recentAddrs joins up to MaxPeerAddrs distinct addresses with newlines, newest first.
func recentAddrs(now, earlier []string) string {
	var lines []string
	for _, a := range slices.Concat(now, earlier) {
		if len(lines) < MaxPeerAddrs && !slices.Contains(lines, a) {
			lines = append(lines, a)
		}
	}
	return strings.Join(lines, "\n")
}

// Peers returns the stored peers, most recently seen first.
func (s *Store) Peers(ctx context.Context) ([]Peer, error) {
	const text = `SELECT device, name, addrs, seen_ms FROM peers ORDER BY seen_ms DESC`
	columns := func(p *Peer) []any {
		return []any{query.Array(p.Device[:]), &p.Name, (*fields)(&p.Addrs), &p.SeenMS}
	}
	return query.All(ctx, s.stmts, "peers", text, nil, columns)
}

// fields scans a text column and splits it at white space.
type fields []string

// Scan implements sql.Scanner.
func (f *fields) Scan(v any) error {
	text, _ := v.(string)
	*f = strings.Fields(text)
	return nil
}
