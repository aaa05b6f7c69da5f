package phones

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Each member publishes one signed notice per room. It lists the addresses that the member serves, the phone
// users who are present or waiting there, and its answers as an administrator. Members relay the newest
// notice of each device, and check the author's rights each time they use it (docs/protocol/phones.md#phones).

// Rate limit for sending a room's notices.
const (
	noticeInterval     = 50 * time.Millisecond // minimum delay between batches
	noticeDelayPerByte = time.Microsecond      // extra delay per byte of the previous batch
)

// notice is a verified notice with its decoded content.
type notice struct {
	*ordering.Notice
	ordering.Serving
}

// noticePeer tracks which notices a connected member already has.
type noticePeer struct {
	session uint64
	has     map[ordering.DeviceKey]uint64 // notice version by author
}

// membershipStamp is a cheap fingerprint of a room's membership, for detecting changes.
type membershipStamp struct {
	ever, now int
	inside    bool
}

func membershipStampOf(v *roomview.View) membershipStamp {
	return membershipStamp{len(v.Members), len(v.Member), v.Inside()}
}

// hashIn returns the hash under which an address's secret is announced to members. It includes the room id,
// so that nobody can redirect one room's pages to another room.
func hashIn(room ordering.RoomID, secret string) ordering.Hash {
	return sha256.Sum256(slices.Concat([]byte("tertulia address v1\x00"), room[:], []byte(secret)))
}

func endOf(a ordering.Address) (end time.Time) {
	if a.ExpiresMS > 0 {
		end = time.UnixMilli(int64(min(a.ExpiresMS, 1<<48)))
	}
	return end
}

func isOpen(a ordering.Address, now time.Time) bool { return a.ExpiresMS == 0 || now.Before(endOf(a)) }

// serves reports whether the notice's author has an unexpired address and the right to serve phones.
func (n *notice) serves(v *roomview.View, now time.Time) bool {
	isOpenNow := func(a ordering.Address) bool { return isOpen(a, now) }
	return v.MayServeAt(n.Device) && slices.ContainsFunc(n.Addresses, isOpenNow)
}

// opensElsewhere reports whether secret belongs to a valid address of another member.
func (rm *room) opensElsewhere(v *roomview.View, secret string, now time.Time) bool {
	_, found := rm.makerOf(v, secret, now)
	return found
}

// makerOf returns the other member that has a valid address with secret.
func (rm *room) makerOf(v *roomview.View, secret string, now time.Time) (maker ordering.DeviceKey, found bool) {
	hash := hashIn(rm.id, secret)
	matches := func(a ordering.Address) bool { return a.Hash == hash && isOpen(a, now) }
	for d, n := range rm.notices {
		if d != v.Origin.Device && slices.ContainsFunc(n.Addresses, matches) && v.MayInviteAt(d) {
			return d, true
		}
	}
	return maker, false
}

// errNotServing is a temporary error, so the page keeps its person and tries other members.
var errNotServing = chat.Errorf(chat.CodeUnreachable, "This computer no longer serves the conversation to phones.")

func read(room ordering.RoomID, m *ordering.Notice) (*notice, ordering.Reason) {
	if !m.Verify(room) {
		return nil, ordering.BadSignature
	}
	says, err := ordering.DecodeServing(m.Data)
	if err != nil || says.Page.URL != "" && !isBase(says.Page.URL) {
		return nil, ordering.Malformed
	}
	return &notice{m, says}, ""
}

// noticeExchange signs this device's notices, and receives, stores and relays those of the other members.
type noticeExchange struct {
	// OnLastingChange is called when a room has a notice that a mailbox should get. It must not block. Set it before Run.
	OnLastingChange func(*replica.Room)

	host    *host.Host
	rooms   *registry.Registry
	table   *roomTable
	unsaved *pendingSettings
	wake    wake.Signal

	announced func(ordering.RoomID) (ordering.Page, []ordering.Address) // see addressBook.announced
}

// HandleNotice handles a notice received from a peer. It is called on that peer's goroutine.
func (e *noticeExchange) HandleNotice(from ordering.DeviceKey, id ordering.RoomID, m *ordering.Notice) {
	r := e.rooms.Room(id)
	if r == nil || !r.View().Eligible(from) || r.View().Private() {
		e.host.Count(ordering.NotMember)
		return
	}
	defer e.wake.Wake()
	if !e.wants(r.View(), from, m) {
		return
	}
	n, refused := read(id, m)
	if n == nil {
		e.host.Count(refused)
		return
	}
	e.table.mu.Lock()
	defer e.table.mu.Unlock()
	rm := e.table.roomOf(id)
	old := rm.notices[m.Device]
	if old != nil && old.Version >= m.Version {
		return
	}
	// A notice by this device predates its restart. Store it too, so that a replacement gets a higher
	// version.
	rm.notices[m.Device] = n
	hasNewPush := old == nil || old.StandsIn != n.StandsIn || !bytes.Equal(old.Push, n.Push)
	if hasNewPush || old.HasPresent != n.HasPresent || !slices.Equal(old.Present, n.Present) {
		e.host.Notify(chat.Changes{Node: true, Rooms: map[string]string{id.String(): ""}})
	}
	if m.Device != e.host.Device && n.mustReplaceStored(old) {
		e.store(id, m)
		e.OnLastingChange(r)
	}
}

// store queues a notice for the disk.
func (e *noticeExchange) store(id ordering.RoomID, m *ordering.Notice) {
	frame, _ := wire.Encode(&wire.Room{Room: id, Msg: m}) // cannot fail: the limits of a notice fit a frame
	e.unsaved.put(noticeKey(id, m.Device), frame)
}

// hasOtherRequests reports whether n differs from old, which may be nil, in its join requests or its answers.
func (n *notice) hasOtherRequests(old *notice) bool {
	if old == nil {
		return len(n.Askers) > 0 || len(n.Answers) > 0
	}
	return !slices.Equal(old.Askers, n.Askers) || !slices.Equal(old.Answers, n.Answers)
}

// mustReplaceStored reports whether n differs from old, which may be nil, in what this node needs after a restart.
func (n *notice) mustReplaceStored(old *notice) bool {
	if n.hasOtherRequests(old) {
		return true
	}
	if old == nil {
		return len(n.Addresses) > 0
	}
	return old.Page != n.Page || !slices.Equal(old.Addresses, n.Addresses) || !bytes.Equal(old.Push, n.Push)
}

// wants records that the peer has m, and reports whether m is acceptable and newer than the stored notice.
// Version 0 asks for all notices to be resent.
func (e *noticeExchange) wants(v *roomview.View, from ordering.DeviceKey, m *ordering.Notice) bool {
	e.table.mu.Lock()
	defer e.table.mu.Unlock()
	rm := e.table.roomOf(v.Meta.ID)
	switch {
	case m.Version == 0:
		delete(rm.noticePeers, from)
		return false
	case !v.Inside() || !v.Member[from] || !v.Member[m.Device]: // the admission may not have arrived yet
		rm.missed[from] = membershipStampOf(v)
		return false
	}
	if l := rm.noticePeers[from]; l != nil {
		l.has[m.Device] = max(l.has[m.Device], m.Version)
	}
	return rm.notices[m.Device] == nil || rm.notices[m.Device].Version < m.Version
}

func noticeKey(room ordering.RoomID, d ordering.DeviceKey) string {
	return host.SettingNotice + room.String() + "/" + hex.EncodeToString(d[:])
}

func (e *noticeExchange) loadNotices(ctx context.Context) error {
	kept, err := e.host.Store.Settings(ctx, host.SettingNotice)
	for _, b := range kept {
		if room, n := decodeNotice(b); n != nil { // peers resend an unreadable notice
			e.restore(e.table.roomOf(room), n)
		}
	}
	return err
}

// restore adds a stored notice to rm.
func (e *noticeExchange) restore(rm *room, n *notice) {
	rm.notices[n.Device] = n
	if n.Device == e.host.Device {
		rm.restoreRequests(n)
	}
}

// dropNotices deletes the notices of the matching devices. The caller must hold e.table.mu.
func (e *noticeExchange) dropNotices(rm *room, match func(ordering.DeviceKey) bool) {
	for d := range rm.notices {
		if match(d) {
			delete(rm.notices, d)
			e.unsaved.put(noticeKey(rm.id, d), nil)
		}
	}
}

// sign signs a new notice for this device if the content has changed. A device that never had an address or
// answer has no notice. The caller must hold e.table.mu.
func (e *noticeExchange) sign(rm *room, v *roomview.View, now time.Time) {
	says := ordering.Serving{Askers: rm.askers(), HasPresent: true, Present: rm.reported, Claims: rm.openClaims()}
	for _, a := range rm.claimAnswers {
		says.ClaimAnswers = append(says.ClaimAnswers, a.ClaimAnswer)
	}
	for _, a := range rm.answers {
		says.Answers = append(says.Answers, a.Answer)
	}
	says.Page, says.Addresses = e.announced(rm.id)
	if v.SharesPhones() && len(says.Addresses) > 0 {
		says.StandsIn = true
		says.Push = rm.push
	}
	old := rm.notices[e.host.Device]
	isEmpty := len(says.Addresses) == 0 && len(says.Answers) == 0 && len(says.ClaimAnswers) == 0
	if old == nil && isEmpty {
		return
	}
	data := says.Encode()
	if old != nil && bytes.Equal(old.Data, data) {
		return
	}
	version := uint64(max(1, now.UnixMilli()))
	if old != nil {
		version = max(version, old.Version+1)
	}
	own := &notice{ordering.SignNotice(e.host.Key, rm.id, version, data), says}
	rm.notices[e.host.Device] = own
	if own.hasOtherRequests(old) {
		e.store(rm.id, own.Notice)
	}
	if r := e.rooms.Room(rm.id); r != nil && own.mustReplaceStored(old) {
		e.OnLastingChange(r)
	}
}

// sendNotices sends each connected member the notices it lacks. If rate limited, it returns when to retry, and
// otherwise zero. The caller must hold e.table.mu.
func (e *noticeExchange) sendNotices(rm *room, v *roomview.View, now time.Time) time.Time {
	for d, then := range rm.missed {
		if then != membershipStampOf(v) {
			delete(rm.missed, d)
			e.host.Net.Send(d, rm.id, &ordering.Notice{})
		}
	}
	if now.Before(rm.quiet) {
		return rm.quiet
	}
	e.sign(rm, v, now)
	if len(rm.notices) == 0 {
		return time.Time{}
	}
	peers := e.host.Connections.Sharing(rm.id)
	sentBytes := 0
	maps.DeleteFunc(rm.noticePeers, func(d ordering.DeviceKey, l *noticePeer) bool {
		return peers[d].Session != l.session || !v.Member[d]
	})
	for d, peer := range peers {
		if !v.Member[d] {
			continue
		}
		if rm.noticePeers[d] == nil {
			rm.noticePeers[d] = &noticePeer{peer.Session, make(map[ordering.DeviceKey]uint64)}
		}
		versions := rm.noticePeers[d].has
		for author, n := range rm.notices {
			if versions[author] >= n.Version {
				continue
			}
			// A third member's notice is relayed only if the peer is not connected to that member.
			isRelayed := author != e.host.Device && author != d
			if !isRelayed || !slices.Contains(peer.Vital.Hears, author) {
				versions[author] = n.Version
				sentBytes += len(n.Data)
				e.host.Net.Send(d, rm.id, n.Notice)
			}
		}
	}
	if sentBytes > 0 {
		rm.quiet = now.Add(noticeInterval + time.Duration(sentBytes)*noticeDelayPerByte)
	}
	return time.Time{}
}
