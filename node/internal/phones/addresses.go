package phones

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/base32"
	"encoding/hex"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/longlock"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// Limits of addresses.
const (
	MaxAddresses     = ordering.MaxAddresses // per node
	roomSecret       = 16                    // length of a room address's secret, in characters
	ticketTTL        = 10 * time.Minute      // time for a browser to open a local address
	maxTickets       = 16
	listenRetryDelay = 5 * time.Second // retry interval while the port is in use
)

// address is the internal form of a chat.PhoneAddress, a secret URL of the web page. Its exported fields are
// persisted as a setting.
type address struct {
	ID      string
	Secret  string
	Room    ordering.RoomID // zero if Mine is set
	Mine    bool
	Local   bool
	Made    time.Time
	Expires time.Time // zero: never

	Projector bool `json:",omitempty"` // if set, the address is not announced to other members
	// Shared marks the address that lists the visitors with another member's code, under chat.RulePhones. Nobody
	// learns its own secret.
	Shared bool `json:",omitempty"`

	visitors map[ordering.PersonKey]*visitor
	// tickets has the expiry times of a local address's tickets. Each admits one browser.
	tickets []time.Time
}

// visitor is a person who has opened an address. Its exported fields are persisted.
type visitor struct {
	Came      time.Time
	KeyStored bool `json:",omitempty"` // false in the records of versions that did not store keys

	kept   bool // the person was admitted, and this record is persisted
	visits int  // sessions that are open or await admission
	online int  // open sessions that are not marked away
}

func (a *address) expired(now time.Time) bool { return !a.Expires.IsZero() && !now.Before(a.Expires) }

// usedUp reports whether an address has admitted as many people as it can. The caller must hold roomTable.mu.
func (a *address) usedUp() bool { return len(a.visitors) >= chat.MaxPhonePeople }

// announced returns the address as a notice lists it. A shared address has no hash, because it is not a code.
func (a *address) announced() ordering.Address {
	if a.Shared {
		return ordering.Address{}
	}
	return ordering.Address{Hash: hashIn(a.Room, a.Secret), ExpiresMS: uint64(max(0, a.Expires.UnixMilli()))}
}

func (a *address) visitorsKey() string { return host.SettingVisitor + a.ID + "/" }

func (a *address) visitorKey(p ordering.PersonKey) string {
	return a.visitorsKey() + hex.EncodeToString(p[:])
}

// addressBook stores the addresses, and keeps the ports bound that they need.
type addressBook struct {
	host     *host.Host
	rooms    *registry.Registry
	table    *roomTable
	wake     wake.Signal
	listener *Listener
	endpoint *endpoint
	keyName  [10]byte        // truncated hash of the public page key; precedes the secret in URLs
	onForget func(time.Time) // ends the sessions of removed addresses; called with table.mu held

	// changing serializes adding and removing addresses, including the commit. Lock it before table.mu.
	changing longlock.Mutex
	// addresses is sorted oldest first. Writing it needs both locks, and reading it needs either.
	addresses []*address
	// lapsed has the addresses that have expired by a date that may be wrong, oldest first. They stay on the disk, and
	// return if the date goes back. It needs changing.
	lapsed []*address
	// formerlyServed maps other members' secrets to the local address that admitted them until this node lost the room. It
	// needs table.mu.
	formerlyServed map[string]*address
}

func (b *addressBook) loadAddresses(ctx context.Context) error {
	kept, err := b.host.Store.Settings(ctx, host.SettingAddress)
	if err != nil {
		return err
	}
	for _, text := range kept {
		a := &address{visitors: make(map[ordering.PersonKey]*visitor)}
		if err := json.Unmarshal(text, a); err != nil {
			return err
		}
		visitors, err := b.host.Store.Settings(ctx, a.visitorsKey())
		if err != nil {
			return err
		}
		for key, text := range visitors {
			x := &visitor{kept: true}
			person, _ := hex.DecodeString(strings.TrimPrefix(key, a.visitorsKey()))
			if len(person) == ordering.PersonSize && json.Unmarshal(text, x) == nil {
				a.visitors[ordering.PersonKey(person)] = x
			}
		}
		b.addresses = append(b.addresses, a)
	}
	slices.SortFunc(b.addresses, byAge)
	excess := max(0, len(b.addresses)-MaxAddresses)
	b.lapsed, b.addresses = slices.Clone(b.addresses[:excess]), b.addresses[excess:]
	return nil
}

func byAge(a, b *address) int { return a.Made.Compare(b.Made) }

var errGuest = chat.Errorf(chat.CodeForbidden, "Only the person who runs this node can do that.")

func newAddress(now time.Time) *address {
	var id [6]byte
	rand.Read(id[:])
	return &address{
		ID:       hex.EncodeToString(id[:]),
		Secret:   strings.ToLower(rand.Text()),
		Made:     now,
		visitors: make(map[ordering.PersonKey]*visitor),
	}
}

// draft checks the options and the caller's rights, and returns a new address that is not stored yet.
func (b *addressBook) draft(ctx context.Context, o chat.PhoneOptions) (*address, error) {
	switch {
	case !host.IsOwner(ctx):
		return nil, errGuest
	case o.Mine == (o.Room != ""), o.Local && !o.Mine, o.Projector && o.Mine:
		return nil, chat.Errorf(chat.CodeInvalid,
			"An address for phones must be either for one room or for all of your rooms.")
	}
	a := newAddress(b.host.Now())
	a.Mine = o.Mine
	a.Local = o.Local
	a.Projector = o.Projector
	if !o.Mine {
		r, err := b.rooms.FindOpen(ctx, o.Room)
		if err != nil {
			return nil, err
		}
		switch v := r.View(); {
		case v.Private():
			return nil, roomview.OnlyInGroups(v, "invite people")
		case !v.Inside():
			return nil, r.WhyClosed(ctx)
		case !v.Room.MayInvite():
			return nil, v.MayInvite()
		}
		a.Room = r.ID
		a.Secret = a.Secret[:roomSecret]
		o.Expires = cmp.Or(o.Expires, chat.InviteLife)
	}
	if o.Expires > 0 {
		a.Expires = time.UnixMilli(a.Made.Add(o.Expires).UnixMilli())
	}
	return a, nil
}

// add starts listening for a new address and persists it. The caller must hold b.changing.
func (b *addressBook) add(ctx context.Context, a *address) error {
	if len(b.addresses) >= MaxAddresses {
		return chat.Errorf(chat.CodeBusy, "This node has reached its limit of %d addresses for phones.", MaxAddresses).
			WithHint("Revoke the ones that are no longer needed.")
	}
	all := append(slices.Clone(b.addresses), a)
	text, err := json.Marshal(a)
	if err != nil {
		return err
	}
	isFirst := len(all) == 1
	if err := b.endpoint.listen(ctx, b.host.Store, b.listener, all, isFirst); err != nil {
		return err
	}
	if err := b.host.Store.Put(context.WithoutCancel(ctx), host.SettingAddress+a.ID, text); err != nil {
		return err
	}
	b.table.mu.Lock()
	defer b.table.mu.Unlock()
	b.addresses = all
	return nil
}

// removeExpiry makes the addresses through which phones join a room permanent.
func (b *addressBook) removeExpiry(ctx context.Context, room string) error {
	b.changing.Lock()
	defer b.changing.Unlock()
	defer b.wake.Wake()
	b.table.mu.Lock()
	kept := slices.DeleteFunc(slices.Clone(b.addresses), func(a *address) bool {
		return a.Room.String() != room || a.Projector
	})
	w := &storage.Write{Put: make(map[string][]byte, len(kept))}
	for _, a := range kept {
		lasting := *a
		lasting.Expires = time.Time{}
		w.Put[host.SettingAddress+a.ID], _ = json.Marshal(&lasting) // the address has been encoded before
	}
	b.table.mu.Unlock()
	if err := b.host.Store.Commit(context.WithoutCancel(ctx), w); err != nil {
		return err
	}
	b.table.mu.Lock()
	defer b.table.mu.Unlock()
	for _, a := range kept {
		a.Expires = time.Time{}
	}
	return nil
}

// Revoke implements chat.Phones.RevokePhones.
func (b *addressBook) Revoke(ctx context.Context, id string) error {
	if !host.IsOwner(ctx) {
		return errGuest
	}
	b.changing.Lock()
	defer b.changing.Unlock()
	b.refreshAddresses(ctx)
	i := slices.IndexFunc(b.addresses, func(a *address) bool { return a.ID == id })
	if i < 0 {
		return chat.Errorf(chat.CodeNotFound, "The address %q for phones was not found.", id).
			WithHint("`tertulia phones list` lists the addresses.")
	}
	a := b.addresses[i]
	if err := b.erase(ctx, a); err != nil {
		return err
	}
	b.forget(a)
	b.refreshAddresses(ctx)
	return nil
}

// erase deletes an address and its visitors from disk.
func (b *addressBook) erase(ctx context.Context, a *address) error {
	gone := map[string][]byte{host.SettingAddress + a.ID: nil}
	b.table.mu.Lock()
	for p := range a.visitors {
		gone[a.visitorKey(p)] = nil
	}
	b.table.mu.Unlock()
	return b.host.Store.Commit(context.WithoutCancel(ctx), &storage.Write{Put: gone})
}

// forget removes an address from memory and ends its sessions. The caller must hold b.changing.
func (b *addressBook) forget(a *address) {
	b.table.mu.Lock()
	b.addresses = slices.DeleteFunc(slices.Clone(b.addresses), func(other *address) bool { return other == a })
	b.onForget(b.host.Now())
	b.table.mu.Unlock()
	b.host.Notify(chat.Changes{Node: true})
}

// refreshAddresses drops the addresses that have ended and binds the ports for the rest. It returns when it must run
// next, or zero. The caller must hold b.changing.
func (b *addressBook) refreshAddresses(ctx context.Context) (next time.Time) {
	now := b.host.Now()
	b.reviveLapsed(now)
	for _, a := range b.addresses {
		if !b.hasEnded(a, now) {
			next = earlier(next, a.Expires)
			continue
		}
		if a.expired(now) {
			b.lapsed = append(b.lapsed, a)
		} else {
			b.discard(ctx, a)
		}
		b.forget(a)
	}
	b.pruneLapsed(ctx)
	next = earlier(next, b.refreshShared(ctx, now))
	err := b.listener.listenOn(b.endpoint.toBind(b.addresses))
	if err != nil && !b.endpoint.failing {
		port := b.endpoint.port.Load()
		b.host.Log.Warn("cannot listen for phones; trying again", "err", errors.Unwrap(err), "port", port)
	}
	b.endpoint.failing = err != nil
	if err != nil {
		next = earlier(next, now.Add(listenRetryDelay))
	}
	return next
}

// reviveLapsed makes the addresses valid again that had expired by a wrong date.
func (b *addressBook) reviveLapsed(now time.Time) {
	for _, a := range slices.Clone(b.lapsed) {
		if a.expired(now) || len(b.addresses) >= MaxAddresses {
			continue
		}
		b.lapsed = slices.DeleteFunc(b.lapsed, func(other *address) bool { return other == a })
		b.table.mu.Lock()
		b.addresses = slices.SortedFunc(slices.Values(append(slices.Clone(b.addresses), a)), byAge)
		b.table.mu.Unlock()
		b.host.Notify(chat.Changes{Node: true})
	}
}

// pruneLapsed erases all expired addresses once a peer has confirmed the date, and until then the oldest ones and
// those without a room.
func (b *addressBook) pruneLapsed(ctx context.Context) {
	kept := MaxAddresses
	if len(b.lapsed) > 0 && b.host.TimerClock.Read().Confirmed {
		kept = 0
	}
	var left []*address
	for i, a := range b.lapsed {
		if i < len(b.lapsed)-kept || b.hasLostRoom(a) {
			b.discard(ctx, a)
		} else {
			left = append(left, a)
		}
	}
	b.lapsed = left
}

func (b *addressBook) discard(ctx context.Context, a *address) {
	if err := b.erase(ctx, a); err != nil { // retried after the next start
		b.host.Log.Warn("could not erase an address for phones", "err", err)
	}
}

// hasEnded reports whether an address has expired or lost its room. A room that is being refetched keeps its
// addresses.
func (b *addressBook) hasEnded(a *address, now time.Time) bool {
	return a.expired(now) || b.hasLostRoom(a)
}

func (b *addressBook) hasLostRoom(a *address) bool {
	if a.Mine {
		return false
	}
	r := b.rooms.Room(a.Room)
	if r == nil {
		return true
	}
	v := r.View()
	mayServe := v.Room.MayInvite()
	if a.Shared {
		mayServe = v.SharesPhones()
	}
	switch {
	case v.Removed:
		return true
	case v.Room.State == chat.Joining:
		return false
	}
	return !v.Inside() || !mayServe
}

func encodeKeyName(name [10]byte) string {
	return strings.ToLower(base32.StdEncoding.EncodeToString(name[:]))
}

// ownBrowser describes one of the owner's browsers as a Person, with the browser's id and the owner's name.
func ownBrowser(all *people.People, key ordering.PersonKey) chat.Person {
	p := people.PersonOf(key, "")
	p.Name = all.Chosen()
	return p
}

// addressFor returns the valid address with this secret, or nil. For the secret of another member's address, it
// returns this node's shared address for the same room, or else its newest. The caller must hold b.table.mu.
func (b *addressBook) addressFor(secret string, now time.Time) *address {
	for _, a := range b.addresses {
		if subtle.ConstantTimeCompare([]byte(a.Secret), []byte(secret)) == 1 && !b.hasEnded(a, now) {
			return a
		}
	}
	var found *address
	for _, a := range b.addresses {
		r := b.rooms.Room(a.Room)
		rm := b.table.served[a.Room]
		if r == nil || rm == nil || r.View().IsContinued() {
			continue
		}
		isUsable := !a.Projector && !b.hasEnded(a, now)
		if !isUsable || !rm.opensElsewhere(r.View(), secret, now) {
			continue
		}
		if a.Shared {
			return a
		}
		found = a
	}
	return found
}

// hasAddressOf reports whether people can enter a room through this node. The caller must hold b.table.mu.
func (b *addressBook) hasAddressOf(room ordering.RoomID, now time.Time) bool {
	return slices.ContainsFunc(b.addresses, func(a *address) bool {
		return a.Room == room && !a.Projector && !b.hasEnded(a, now)
	})
}

// noteFormerlyServed records that a page used secret, if that is another member's and a has lost its room. The caller must
// hold b.table.mu.
func (b *addressBook) noteFormerlyServed(secret string, a *address) {
	if secret == a.Secret || !b.hasLostRoom(a) {
		return
	}
	if b.formerlyServed == nil {
		b.formerlyServed = make(map[string]*address)
	}
	b.formerlyServed[secret] = a
}

// whyClosed returns the error for a secret that addressFor rejects. The secret has not expired if it is still valid
// at another member, or if this node cannot know because it has lost the room. The caller must hold b.table.mu.
func (b *addressBook) whyClosed(secret string, now time.Time) error {
	if a := b.formerlyServed[secret]; a != nil && b.hasLostRoom(a) {
		return errNotServing
	}
	var why error = errExpired
	for id, rm := range b.table.served {
		r := b.rooms.Room(id)
		if r == nil {
			continue
		}
		switch maker, found := rm.makerOf(r.View(), secret, now); {
		case found && r.View().HasLeftBehind(maker):
			why = errCodeLeftBehind
		case found:
			return errNotServing
		}
	}
	return why
}

// KeepOpen binds the configured port from now on, whether or not an address is valid.
func (b *addressBook) KeepOpen(ctx context.Context) {
	b.changing.Lock()
	defer b.changing.Unlock()
	b.endpoint.always = true
	b.refreshAddresses(ctx)
	b.wake.Wake() // Run schedules the retry if binding failed
}

// announced returns what this device's notice says about the page and the addresses of a room. The caller must hold
// b.table.mu.
func (b *addressBook) announced(room ordering.RoomID) (page ordering.Page, list []ordering.Address) {
	for _, a := range b.addresses {
		if a.Room == room && !a.Projector {
			page = ordering.Page{
				Key:  b.keyName,
				Port: uint16(b.endpoint.port.Load()),
				TLS:  b.endpoint.scheme == "https",
				URL:  b.endpoint.named(),
			}
			list = append(list, a.announced())
		}
	}
	return page, list
}
