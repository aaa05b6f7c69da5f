package phones

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base32"
	"encoding/hex"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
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

// usedUp reports whether an address has admitted as many people as it can. Service.mu is held.
func (a *address) usedUp() bool { return len(a.visitors) >= chat.MaxPhonePeople }

func (a *address) visitorsKey() string { return host.SettingVisitor + a.ID + "/" }

func (a *address) visitorKey(p ordering.PersonKey) string {
	return a.visitorsKey() + hex.EncodeToString(p[:])
}

func (s *Service) loadAddresses(ctx context.Context) error {
	kept, err := s.host.Store.Settings(ctx, host.SettingAddress)
	if err != nil {
		return err
	}
	for _, text := range kept {
		a := &address{visitors: make(map[ordering.PersonKey]*visitor)}
		if err := json.Unmarshal(text, a); err != nil {
			return err
		}
		visitors, err := s.host.Store.Settings(ctx, a.visitorsKey())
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
		s.addresses = append(s.addresses, a)
	}
	slices.SortFunc(s.addresses, func(a, b *address) int { return a.Made.Compare(b.Made) })
	return nil
}

var errGuest = chat.Errorf(chat.CodeForbidden, "Only the person who runs this node can do that.")

// Open implements chat.Phones.OpenPhones.
func (s *Service) Open(ctx context.Context, o chat.PhoneOptions) (chat.PhoneAddress, error) {
	want, err := s.draft(ctx, o)
	if err != nil {
		return chat.PhoneAddress{}, err
	}
	s.changing.Lock()
	defer s.changing.Unlock()
	defer s.host.Notify(chat.Changes{Node: true})
	s.refreshAddresses(ctx)
	a := want
	s.mu.Lock()
	for _, old := range s.addresses {
		if o.Expires == 0 && old.Room == want.Room && old.Local == want.Local && old.Projector == want.Projector && !old.usedUp() {
			a = old
		}
	}
	s.mu.Unlock()
	if a == want {
		err = s.add(ctx, a)
	} else {
		err = s.endpoint.listen(ctx, s.host.Store, s.Listener, s.addresses, false)
	}
	if err != nil {
		s.refreshAddresses(ctx) // release ports bound for the failed address
		return chat.PhoneAddress{}, err
	}
	if !a.Mine && !a.Projector {
		s.awaitTunnels(ctx)
	}
	bases := s.endpoint.bases()
	s.mu.Lock()
	defer s.mu.Unlock()
	if a.Local {
		a.tickets = append(a.tickets[max(0, len(a.tickets)+1-maxTickets):], time.Now().Add(ticketTTL))
	}
	return s.shown(a, bases), nil
}

// draft checks the options and the caller's rights, and returns a new address that is not stored yet.
func (s *Service) draft(ctx context.Context, o chat.PhoneOptions) (*address, error) {
	switch {
	case !host.IsOwner(ctx):
		return nil, errGuest
	case o.Mine == (o.Room != ""), o.Local && !o.Mine, o.Projector && o.Mine:
		return nil, chat.Errorf(chat.CodeInvalid, "An address opens either one room or all of your own.")
	}
	var id [6]byte
	rand.Read(id[:])
	a := &address{
		ID: hex.EncodeToString(id[:]), Secret: strings.ToLower(rand.Text()), Mine: o.Mine, Local: o.Local, Projector: o.Projector, Made: time.Now(),
		visitors: make(map[ordering.PersonKey]*visitor),
	}
	if !o.Mine {
		r, err := s.rooms.FindOpen(ctx, o.Room)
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
		a.Room, a.Secret, o.Expires = r.ID, a.Secret[:roomSecret], cmp.Or(o.Expires, chat.InviteLife)
	}
	if o.Expires > 0 {
		a.Expires = time.UnixMilli(a.Made.Add(o.Expires).UnixMilli())
	}
	return a, nil
}

// add starts listening for a new address and persists it. The caller must hold s.changing.
func (s *Service) add(ctx context.Context, a *address) error {
	if len(s.addresses) >= MaxAddresses {
		return chat.Errorf(chat.CodeBusy, "This node has %d addresses for phones already.", MaxAddresses).WithHint("Revoke those that nobody needs.")
	}
	all := append(slices.Clone(s.addresses), a)
	text, err := json.Marshal(a)
	if err == nil {
		err = s.endpoint.listen(ctx, s.host.Store, s.Listener, all, len(all) == 1)
	}
	if err == nil {
		err = s.host.Store.Put(context.WithoutCancel(ctx), host.SettingAddress+a.ID, text)
	}
	if err == nil {
		s.mu.Lock()
		s.addresses = all
		s.mu.Unlock()
	}
	return err
}

// Keep implements chat.LastingPhones.KeepPhones.
func (s *Service) Keep(ctx context.Context, room string) (chat.PhoneAddress, error) {
	o := chat.PhoneOptions{Room: room}
	current, err := s.Open(ctx, o)
	if err == nil {
		err = s.removeExpiry(ctx, current.RoomID)
	}
	if err != nil {
		return chat.PhoneAddress{}, err
	}
	return s.Open(ctx, o)
}

// removeExpiry makes the addresses through which phones join a room permanent.
func (s *Service) removeExpiry(ctx context.Context, room string) error {
	s.changing.Lock()
	defer s.changing.Unlock()
	defer s.Wake()
	s.mu.Lock()
	kept := slices.DeleteFunc(slices.Clone(s.addresses), func(a *address) bool { return a.Room.String() != room || a.Projector })
	w := &storage.Write{Put: make(map[string][]byte, len(kept))}
	for _, a := range kept {
		lasting := *a
		lasting.Expires = time.Time{}
		w.Put[host.SettingAddress+a.ID], _ = json.Marshal(&lasting) // the address has been encoded before
	}
	s.mu.Unlock()
	if err := s.host.Store.Commit(context.WithoutCancel(ctx), w); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, a := range kept {
		a.Expires = time.Time{}
	}
	return nil
}

// Revoke implements chat.Phones.RevokePhones.
func (s *Service) Revoke(ctx context.Context, id string) error {
	if !host.IsOwner(ctx) {
		return errGuest
	}
	s.changing.Lock()
	defer s.changing.Unlock()
	s.refreshAddresses(ctx)
	i := slices.IndexFunc(s.addresses, func(a *address) bool { return a.ID == id })
	if i < 0 {
		return chat.Errorf(chat.CodeNotFound, "There is no address %q for phones.", id).WithHint("`tertulia phones list` lists them.")
	}
	a := s.addresses[i]
	if err := s.erase(ctx, a); err != nil {
		return err
	}
	s.forget(a)
	s.refreshAddresses(ctx)
	return nil
}

// erase deletes an address and its visitors from disk.
func (s *Service) erase(ctx context.Context, a *address) error {
	gone := map[string][]byte{host.SettingAddress + a.ID: nil}
	s.mu.Lock()
	for p := range a.visitors {
		gone[a.visitorKey(p)] = nil
	}
	s.mu.Unlock()
	return s.host.Store.Commit(context.WithoutCancel(ctx), &storage.Write{Put: gone})
}

// forget removes an address from memory and ends its sessions. The caller must hold s.changing.
func (s *Service) forget(a *address) {
	s.mu.Lock()
	s.addresses = slices.DeleteFunc(slices.Clone(s.addresses), func(other *address) bool { return other == a })
	s.endVisits(time.Now())
	s.mu.Unlock()
	s.host.Notify(chat.Changes{Node: true})
}

// refreshAddresses drops the addresses that have ended and binds the ports for the rest. It returns when it must run
// next, or zero. The caller must hold s.changing.
func (s *Service) refreshAddresses(ctx context.Context) (next time.Time) {
	now := time.Now()
	for _, a := range s.addresses {
		if !s.hasEnded(a, now) {
			next = earlier(next, a.Expires)
			continue
		}
		if err := s.erase(ctx, a); err != nil { // retried after the next start
			s.host.Log.Warn("could not erase an address for phones", "err", err)
		}
		s.forget(a)
	}
	err := s.Listener.listenOn(s.endpoint.toBind(s.addresses))
	if err != nil && !s.endpoint.failing {
		s.host.Log.Warn("cannot listen for phones; trying again", "err", errors.Unwrap(err), "port", s.endpoint.port.Load())
	}
	if s.endpoint.failing = err != nil; err != nil {
		next = earlier(next, now.Add(listenRetryDelay))
	}
	return next
}

// hasEnded reports whether an address is permanently invalid. A room that is being refetched keeps its
// addresses.
func (s *Service) hasEnded(a *address, now time.Time) bool {
	if a.Mine || a.expired(now) {
		return a.expired(now)
	}
	r := s.rooms.Room(a.Room)
	if r == nil {
		return true
	}
	v := r.View()
	return v.Removed || v.Room.State != chat.Joining && (!v.Inside() || !v.Room.MayInvite())
}

// Addresses implements chat.Phones.PhoneAddresses.
func (s *Service) Addresses(ctx context.Context) (list []chat.PhoneAddress, err error) {
	if !host.IsOwner(ctx) {
		return nil, errGuest
	}
	s.mu.Lock()
	valid := slices.DeleteFunc(slices.Clone(s.addresses), func(a *address) bool { return s.hasEnded(a, time.Now()) })
	s.mu.Unlock()
	if len(valid) == 0 {
		return nil, nil
	}
	bases := s.endpoint.bases()
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, a := range valid {
		list = append(list, s.shown(a, bases))
	}
	return list, nil
}

func encodeKeyName(name [10]byte) string {
	return strings.ToLower(base32.StdEncoding.EncodeToString(name[:]))
}

// shown converts a to its public form, with a URL for each of bases. The caller must hold s.mu.
func (s *Service) shown(a *address, bases []string) chat.PhoneAddress {
	c := chat.PhoneAddress{ID: a.ID, Mine: a.Mine, Local: a.Local, Projector: a.Projector, Expires: a.Expires, Installers: s.folder, Full: a.usedUp()}
	if a.Local {
		bases = []string{s.endpoint.urlAt(loopback)}
	}
	for i, base := range bases {
		if url := base + "/#" + encodeKeyName(s.keyName) + a.Secret; i == 0 {
			c.URL = url
		} else {
			c.Others = append(c.Others, url)
		}
	}
	if origins, reachable := s.originsOf(a.Room); len(origins) > 0 && !a.Projector {
		c.Anywhere, c.AnywhereDown = origins[0]+"/#"+encodeKeyName(s.keyName)+a.Secret, reachable == 0
	}
	var v *roomview.View
	var present presenceMap
	if r := s.rooms.Room(a.Room); r != nil {
		v = r.View()
		present = s.presenceIn(v)
		c.Room, c.RoomID = v.Meta.Name, v.Room.ID
		c.Full = c.Full || !a.Projector && !v.Phones.HasCapacity(s.host.Device)
	}
	for _, p := range slices.SortedFunc(maps.Keys(a.visitors), func(p, q ordering.PersonKey) int {
		if order := a.visitors[p].Came.Compare(a.visitors[q].Came); order != 0 {
			return order
		}
		return slices.Compare(p[:], q[:])
	}) {
		x := a.visitors[p]
		one := chat.Visitor{Came: x.Came, Online: x.online > 0}
		if v == nil {
			one.Person = s.browser(p)
		} else if phone := v.Phones.Find(p); phone != nil && !phone.Removed() {
			one.Person = v.PersonOf(p, phone.Name)
			one.Here, one.Elsewhere = present.of(p, s.host.Device)
		} else if q := s.roomOf(a.Room).requests[p]; q != nil && q.waiting.Reason != chat.WaitDeclined {
			one.Person = people.PersonOf(p, q.name)
			one.Phone, one.Waiting = true, true
		} else {
			continue
		}
		c.People = append(c.People, one)
	}
	return c
}

// browser describes one of the owner's browsers as a Person, with the browser's id and the owner's name.
func (s *Service) browser(key ordering.PersonKey) chat.Person {
	p := people.PersonOf(key, "")
	p.Name = s.people.Chosen()
	return p
}
