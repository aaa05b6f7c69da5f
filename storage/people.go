package storage

import (
	"context"
	"slices"
	"strings"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// Limits of what is kept or returned of people and their devices.
const (
	MaxAuthors       = 16384 // returned by Authors
	MaxReceipts      = 2048  // returned by Receipts
	MaxPhoneReceipts = 8192  // more, for people on phones
	MaxPeers         = 1024  // the last seen stay
	MaxPeerAddrs     = 32    // of one peer; the newest stay
)

// Author is a person who writes at a device, by the name used there.
type Author struct {
	Device ordering.DeviceKey
	Person ordering.PersonKey
	Name   string
	Marks  AuthorMarks

	Namesake Namesake
}

// Namesake says that a person took the name of another whom this node knew before.
type Namesake struct {
	Of     ordering.PersonKey // the other; zero: nobody, and the rest is zero, too
	Line   string             // client id of the first line under that name
	SeenMS int64              // when it came; Unix time. 0: the person has another name now
}

// Then returns what is to be known once a person has another name, of which now tells the same.
// A line under the name of another person stays marked.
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

// AuthorMarks say what lines tell of their author. They add up, so the order in which the
// lines come does not matter.
type AuthorMarks uint8

// The marks.
const (
	AuthorAtHome  AuthorMarks = 1 << iota // joined on the device itself, not by an attach link
	AuthorProgram                         // a program has written under the name
	AuthorHuman                           // a human has
	AuthorLinked                          // the device was linked to another one of the person
	AuthorPhone                           // on a page that the device serves
	AuthorRemoved                         // such a person was removed from the room
	AuthorLeft                            // the person has left the room once, while the device stayed
)

// IsBot reports whether only programs write under the name.
func (a Author) IsBot() bool { return a.Marks&(AuthorProgram|AuthorHuman) == AuthorProgram }

// IsOwner reports whether the device is that of the person.
func (a Author) IsOwner() bool { return a.Marks&AuthorAtHome != 0 && !a.IsBot() }

// Authors returns who writes in the room, in the order of their first lines.
func (s *Store) Authors(ctx context.Context, room ordering.RoomID) ([]Author, error) {
	return query.All(ctx, s.stmts, "authors", `SELECT device, person, name, marks, namesake, namesake_line, namesake_ms FROM authors WHERE room = `+roomNum+` ORDER BY num LIMIT ?2`,
		args{room[:], MaxAuthors}, func(a *Author) []any {
			return []any{query.Array(a.Device[:]), query.Array(a.Person[:]), &a.Name, &a.Marks, query.Array(a.Namesake.Of[:]), &a.Namesake.Line, &a.Namesake.SeenMS}
		})
}

// Receipts returns how far persons have read the room, as it was committed.
func (s *Store) Receipts(ctx context.Context, room ordering.RoomID) ([]ordering.Receipt, error) {
	return query.All(ctx, s.stmts, "receipts", `SELECT device, person, name, up_to, signed, sig FROM receipts
		WHERE room = `+roomNum+` ORDER BY device, person LIMIT ?2`, args{room[:], MaxReceipts + MaxPhoneReceipts}, func(r *ordering.Receipt) []any {
		return []any{query.Array(r.Device[:]), query.Array(r.Person[:]), &r.Name, &r.UpTo, query.Array(r.Signed[:]), query.Array(r.Sig[:])}
	})
}

// Peer is a device that this node has met.
type Peer struct {
	Device ordering.DeviceKey
	Name   string
	Addrs  []string
	SeenMS int64 // Unix time
}

// SavePeer keeps what is known of a peer now. The addresses of earlier times stay,
// behind those of addrs.
func (s *Store) SavePeer(ctx context.Context, device ordering.DeviceKey, name string, addrs []string, seenMS int64) error {
	return s.do(ctx, "keep peer "+name, func(t *writer) {
		var earlier string
		t.Find(`SELECT addrs FROM peers WHERE device = ?`, args{device[:]}, &earlier)
		t.Exec(`INSERT INTO peers (device, name, addrs, seen_ms) VALUES (?, ?, ?, ?)
			ON CONFLICT DO UPDATE SET name = excluded.name, addrs = excluded.addrs, seen_ms = excluded.seen_ms`,
			device[:], name, recentAddrs(addrs, strings.Fields(earlier)), seenMS)
		t.Exec(`DELETE FROM peers WHERE device IN (SELECT device FROM peers ORDER BY seen_ms DESC LIMIT -1 OFFSET ?)`, MaxPeers)
	})
}

// recentAddrs returns a line for each address, each once, the newest first.
func recentAddrs(now, earlier []string) string {
	var lines []string
	for _, a := range slices.Concat(now, earlier) {
		if len(lines) < MaxPeerAddrs && !slices.Contains(lines, a) {
			lines = append(lines, a)
		}
	}
	return strings.Join(lines, "\n")
}

// Peers returns the peers kept, the last seen first.
func (s *Store) Peers(ctx context.Context) ([]Peer, error) {
	return query.All(ctx, s.stmts, "peers", `SELECT device, name, addrs, seen_ms FROM peers ORDER BY seen_ms DESC`, nil, func(p *Peer) []any {
		return []any{query.Array(p.Device[:]), &p.Name, (*fields)(&p.Addrs), &p.SeenMS}
	})
}

// fields scans a text into its words.
type fields []string

// Scan implements sql.Scanner.
func (f *fields) Scan(v any) error {
	text, _ := v.(string)
	*f = strings.Fields(text)
	return nil
}
