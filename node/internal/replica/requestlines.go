package replica

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/base64"
	"encoding/hex"
	"maps"
	"slices"
	"time"

	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// A join request that awaits approval is a hidden line of the room, and so are its withdrawal and its refusal. They
// therefore survive restarts, and pass from member to member like messages (docs/protocol/members.md#requests).

// Limits of recorded join requests.
const (
	// RequestGrace is how long a request outlives its invite. If the invite never expires, it is the request's lifetime.
	RequestGrace = 30 * host.Day
	maxRecorded  = 1024 // requests stored per room, including those that have ended; the oldest is dropped first
)

// request is the state of one device's request to join with one invite.
type request struct {
	Joiner
	departure ordering.Hash      // the result of endedBy when the device asked
	revision  uint8              // counts the changes of the name and of withdrawn
	withdrawn bool               // the newcomer no longer wants to join
	late      bool               // the invite had expired when another device forwarded the request
	refusedBy ordering.DeviceKey // the administrator that refused the request, or zero

	// The remaining fields are not in the line. A reader derives them.
	written time.Time // the date of the line
	ends    time.Time // when the request lapses
	askedMS int64     // the newcomer's clock when it last repeated the request to this device; kept in memory only

	problem   dag.InviteProblem // why this device may not admit the newcomer, apart from the invite's expiry
	checkedAt int               // the graph's MembersVersion when problem was set
}

func (x *request) isRefused() bool { return x.refusedBy != ordering.DeviceKey{} }

// isOpen reports whether x, which may be nil, awaits an answer.
func (x *request) isOpen() bool { return x != nil && !x.withdrawn && !x.isRefused() }

// IsOvertaken reports whether a newcomer sent its withdrawal just before a request that has arrived first. Both times are
// from the newcomer's clock. A larger gap means that the clock was set back.
func IsOvertaken(withdrawnMS, askedMS int64) bool {
	return withdrawnMS < askedMS && askedMS-withdrawnMS <= JoinTimeout.Milliseconds()
}

// supersedes reports whether x replaces old, an earlier or concurrent state of the same request.
func (x *request) supersedes(old *request) bool {
	switch {
	case !x.written.Before(old.ends):
		return true
	case !old.written.Before(x.ends):
		return false
	case x.isRefused() != old.isRefused():
		return x.isRefused()
	}
	return x.revision > old.revision
}

// encode appends the fields of the line to e.
func (x *request) encode(e *ordering.Encoder) {
	e.Origin(ordering.Origin{Device: x.Device, Instance: x.instance})
	e.Raw(x.Invite[:])
	e.Raw(x.Offer[:])
	e.Raw(x.Asked[:])
	e.Str(x.signedName)
	e.U64(uint64(x.signedMS))
	e.Raw(x.proof[:])
	e.Str(x.person)
	e.Flag(x.waits)
	e.Raw(x.departure[:])
	e.U8(x.revision)
	e.Flag(x.withdrawn)
	e.Flag(x.late)
	e.Raw(x.refusedBy[:])
}

// decodeRequest reads the fields that encode has written. The caller checks d.Err.
func decodeRequest(d *ordering.Decoder) *request {
	x := &request{}
	origin := d.Origin()
	x.Device, x.instance = origin.Device, origin.Instance
	d.Fill(x.Invite[:])
	d.Fill(x.Offer[:])
	x.Asked = d.Device()
	x.signedName = d.Str(ordering.MaxName)
	x.Node = naming.Shown(x.signedName, "?")
	x.signedMS = int64(d.U64())
	d.Fill(x.proof[:])
	x.person = naming.Shown(d.Str(ordering.MaxName), "")
	x.waits = d.Flag()
	x.departure = d.Hash()
	x.revision = d.U8()
	x.withdrawn = d.Flag()
	x.late = d.Flag()
	x.refusedBy = d.Device()
	return x
}

// isSigned reports whether the newcomer has signed the request with the key of its invite.
func (x *request) isSigned(room ordering.RoomID) bool {
	req := wire.JoinRequest{
		Room:   room,
		Origin: ordering.Origin{Device: x.Device, Instance: x.instance},
		Name:   x.signedName,
		TimeMS: x.signedMS,
	}
	return ed25519.Verify(x.Invite[:], JoinProof(req, x.Asked), x.proof[:])
}

// departureOf returns the hash of the entry by which d was removed or has left, or zero. A request is valid only as
// long as this value stays the same. Otherwise it would reappear when the admitted device leaves.
func departureOf(g *dag.Graph, d ordering.DeviceKey) ordering.Hash {
	if at, removed := g.Removal(d); removed {
		return at.Hash
	}
	at, _ := g.Departure(d)
	return at.Hash
}

// endedBy returns the entry by which the device of c has left or was removed, or zero. If the graph lacks the Leave entry of a
// returning device, it returns the Admit entry that the device says it has ended.
func endedBy(g *dag.Graph, c Joiner) ordering.Hash {
	if isAdmitted(g, c.Device) {
		return c.ended
	}
	return departureOf(g, c.Device)
}

// isSettled reports whether the device has been admitted since it made the request.
func (x *request) isSettled(g *dag.Graph) bool {
	namesNewestAdmit := x.departure != ordering.Hash{} && x.departure == g.NewestAdmission(x.Device).Hash
	if _, isRemoved := g.Removal(x.Device); namesNewestAdmit && !isRemoved {
		return false
	}
	return isAdmitted(g, x.Device) || departureOf(g, x.Device) != x.departure
}

// cameTooLate reports whether x is a refusal of a device that had been admitted earlier, on another computer.
func (x *request) cameTooLate(g *dag.Graph) bool {
	return x.isRefused() && x.isSettled(g) && g.AdmittedBefore(x.Device, x.written.UnixMilli())
}

// isObsolete reports whether nothing follows from x any more.
func (x *request) isObsolete(g *dag.Graph) bool { return x.isSettled(g) && !x.cameTooLate(g) }

// requestBook holds the join requests in a room's lines. It stores them as settings, so that loading a room need not
// decrypt its history.
type requestBook struct {
	prefix  string              // prefix of this room's setting keys
	byKey   map[string]*request // indexed by setting key
	unsaved []string            // keys that the next commit stores or deletes
	swept   int                 // the graph's MembersVersion at the last dropSettled
}

func (b *requestBook) load(ctx context.Context, s *storage.Store, room ordering.RoomID) error {
	*b = requestBook{prefix: host.SettingRecordedRequest + room.String() + "/", byKey: make(map[string]*request)}
	stored, err := s.Settings(ctx, b.prefix)
	for key, value := range stored {
		d := ordering.Decoder{B: value}
		written, ends := int64(d.U64()), int64(d.U64())
		x := decodeRequest(&d)
		x.written, x.ends = time.UnixMilli(written), time.UnixMilli(ends)
		if d.Err == nil {
			b.byKey[key] = x
		}
	}
	return err
}

// take records the request in e, if e is such a line and is valid. p is the decrypted payload.
func (b *requestBook) take(e *ordering.Entry, p *ordering.Payload, g *dag.Graph) {
	if p == nil || !clientid.JoinRequest.Marks(e.Kind, e.Client.ID) {
		return
	}
	fields, err := base64.StdEncoding.DecodeString(p.Text)
	d := ordering.Decoder{B: fields}
	x := decodeRequest(&d)
	x.written = time.UnixMilli(e.WallMS)
	if err != nil || d.Err != nil || x.isObsolete(g) {
		return
	}
	if x.isRefused() && !g.ByAdministrator(e.Ref()) || !x.isRefused() && !x.isSigned(e.Room) {
		return
	}
	invites := g.Invites()
	at := slices.IndexFunc(invites, func(i dag.Invite) bool { return i.Key == x.Invite })
	old := b.byKey[b.keyOf(x)]
	switch {
	case x.cameTooLate(g):
		x.ends = x.written.Add(RequestGrace)
	case at < 0 && old != nil: // the invite is revoked or used up, and the newcomer must still learn that
		x.ends = old.ends
	case at >= 0 && invites[at].ExpiresMS > 0:
		x.ends = time.UnixMilli(invites[at].ExpiresMS).Add(GraceOf(x.waits))
	default:
		x.ends = x.written.Add(RequestGrace)
	}
	b.put(x, g)
}

func (b *requestBook) keyOf(x *request) string {
	return b.prefix + hex.EncodeToString(x.Device[:]) + "/" + hex.EncodeToString(x.Invite[:])
}

// put adds x unless the book has a newer state of the same request.
func (b *requestBook) put(x *request, g *dag.Graph) {
	b.dropSettled(g)
	key := b.keyOf(x)
	old := b.byKey[key]
	if old != nil && !x.supersedes(old) {
		return
	}
	if old == nil && len(b.byKey) >= maxRecorded {
		b.drop(slices.MinFunc(slices.Collect(maps.Keys(b.byKey)), func(a, c string) int {
			return b.byKey[a].written.Compare(b.byKey[c].written)
		}))
	}
	if old != nil {
		x.askedMS = old.askedMS
	}
	b.byKey[key] = x
	b.unsaved = append(b.unsaved, key)
}

func (b *requestBook) drop(key string) {
	delete(b.byKey, key)
	b.unsaved = append(b.unsaved, key)
}

// dropSettled forgets the requests of the devices that have been admitted.
func (b *requestBook) dropSettled(g *dag.Graph) {
	if b.swept == g.MembersVersion() {
		return
	}
	b.swept = g.MembersVersion()
	for key, x := range b.byKey {
		if x.isObsolete(g) {
			b.drop(key)
		}
	}
}

// save adds the changes of the book to a commit.
func (b *requestBook) save(w *storage.Write) {
	if len(b.unsaved) > 0 && w.Put == nil {
		w.Put = make(map[string][]byte)
	}
	for _, key := range b.unsaved {
		var e ordering.Encoder
		if x := b.byKey[key]; x != nil {
			e.U64(uint64(x.written.UnixMilli()))
			e.U64(uint64(x.ends.UnixMilli()))
			x.encode(&e)
		}
		w.Put[key] = e.B
	}
	b.unsaved = nil
}

// refusedTooLate returns the members that an administrator has refused without knowing of their admission, sorted.
func (b *requestBook) refusedTooLate(g *dag.Graph, now time.Time) (members []ordering.DeviceKey) {
	for _, x := range b.byKey {
		if now.Before(x.written.Add(RequestGrace)) && x.cameTooLate(g) {
			members = append(members, x.Device)
		}
	}
	slices.SortFunc(members, ordering.DeviceKey.Compare)
	return slices.Compact(members)
}

// current returns the requests that have neither lapsed nor led to an admission, oldest first.
func (b *requestBook) current(g *dag.Graph, now time.Time) (list []*request) {
	b.dropSettled(g)
	for _, x := range b.byKey {
		if now.Before(x.ends) && !x.isSettled(g) {
			list = append(list, x)
		}
	}
	slices.SortFunc(list, func(x, y *request) int {
		return cmp.Or(x.written.Compare(y.written), x.Device.Compare(y.Device), slices.Compare(x.Invite[:], y.Invite[:]))
	})
	return list
}
