package phones

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// maxJoining limits the "joined" lines being written at once, so that a crowd of phones does not starve the
// room's members.
const maxJoining = 256

// Errors that end or reject a session.
var (
	errExpired = chat.Errorf(chat.CodeExpired, "This address is not valid any more.").WithHint(
		"Ask a member for a new QR code to join with.")
	errFull = chat.Errorf(chat.CodeBusy, "This room has reached its limit of people on phones.")
)

// visit is the session of one open page, admitted or awaiting admission.
type visit struct {
	secret  string
	address *address // the local address that lists this person
	visitor *visitor // nil for a projector
	person  ordering.PersonKey
	proof   proof
	signOut uint64 // see chat.Visit
	end     context.CancelCauseFunc
	online  bool // the session counts as present
	left    bool // the session has ended and cannot go online again
}

// visits admits pages, counts who is present, and ends the sessions that are no longer allowed.
type visits struct {
	host     *host.Host
	people   *people.People
	rooms    *registry.Registry
	table    *roomTable
	book     *addressBook
	requests *joinRequests
	setName  func(context.Context, string) error
	joining  chan struct{} // semaphore for concurrent writes of "joined" lines

	bySecret map[string]map[*visit]bool // guarded by table.mu
}

// presence implements chat.Presence for a visit.
type presence struct {
	visits *visits
	visit  *visit
}

// SetAway implements chat.Presence.
func (p presence) SetAway(away bool) {
	p.visits.table.mu.Lock()
	defer p.visits.table.mu.Unlock()
	p.visits.setOnline(p.visit, !away)
}

// Door describes what secret gives access to. local must be true if the request comes from this machine.
func (vs *visits) Door(secret string, local bool) (chat.Door, error) {
	vs.table.mu.Lock()
	defer vs.table.mu.Unlock()
	a := vs.book.addressFor(secret, vs.host.Now())
	if a == nil {
		return chat.Door{}, vs.book.whyClosed(secret, vs.host.Now())
	}
	if a.Local && !local {
		return chat.Door{}, errExpired
	}
	return vs.doorOf(a), nil
}

func (vs *visits) doorOf(a *address) chat.Door {
	if r := vs.rooms.Room(a.Room); r != nil {
		v := r.View()
		door := chat.Door{Room: v.Meta.Name, RoomID: v.Room.ID, Host: v.TitleOf(vs.host.Device), Projector: a.Projector}
		for _, old := range vs.rooms.Predecessors(r) {
			door.Continues = strings.TrimSpace(door.Continues + " " + old.ID.String())
		}
		return door
	}
	name := cmp.Or(vs.people.Chosen(), vs.people.Only())
	return chat.Door{Host: cmp.Or(name, vs.host.NodeID), Mine: a.Mine, Local: a.Local, Name: name}
}

// Visit starts a page's session. It returns once the person has joined the room. If an administrator must
// approve first, Visit blocks and reports the status to the callback waiting.
func (vs *visits) Visit(ctx context.Context, pass chat.Pass, waiting func(chat.Waiting)) (chat.Visit, error) {
	if in, ok := vs.project(ctx, pass.Secret); ok {
		return in, nil
	}
	key := ed25519.NewKeyFromSeed(pass.Seed[:])
	ended, end := context.WithCancelCause(ctx)
	x := &visit{secret: pass.Secret, person: people.PersonKey(key), proof: pass.Proof, end: end}
	r, name, err := vs.arrive(x, pass)
	if err != nil {
		end(err)
		return chat.Visit{}, err
	}
	leave := sync.OnceFunc(func() { vs.leave(x) })
	context.AfterFunc(ended, leave)
	switch {
	case r != nil:
		if err = vs.requests.await(ended, r, x.person, name, waiting); err == nil {
			err = vs.announce(ended, r, key, name)
		}
	case name != "":
		err = vs.setName(ended, name)
	}
	if err == nil {
		err = vs.enter(ended, x, key)
	}
	if err != nil {
		// Prefer the address's error, because the room's error is worded for the host.
		if _, over := vs.Door(pass.Secret, pass.Local); over != nil {
			err = over
		}
		end(err)
		leave()
		return chat.Visit{}, context.Cause(ended)
	}
	in := chat.Visit{
		Door:     vs.doorOf(x.address),
		Person:   ownBrowser(vs.people, x.person),
		Ended:    ended,
		Presence: presence{vs, x},
	}
	vs.table.mu.Lock()
	if x.address.Secret == pass.Secret {
		in.Expires = x.address.Expires
	}
	vs.table.mu.Unlock()
	if r != nil {
		in.Person = r.View().PersonOf(x.person, name)
		in.SignOut = x.signOut
		in.Guest = &chat.Guest{
			Key:   key,
			Grant: chat.Grant{ID: x.address.ID, Kind: chat.GrantPhone, Username: name, Room: r.ID.String()},
		}
	}
	return in, nil
}

// project starts a projector session if secret belongs to a projector address, and reports whether it does.
func (vs *visits) project(ctx context.Context, secret string) (chat.Visit, bool) {
	vs.table.mu.Lock()
	defer vs.table.mu.Unlock()
	a := vs.book.addressFor(secret, vs.host.Now())
	if a == nil || !a.Projector {
		return chat.Visit{}, false
	}
	ended, end := context.WithCancelCause(ctx)
	x := &visit{secret: secret, address: a, end: end}
	vs.trackVisit(x)
	context.AfterFunc(ended, func() { vs.leave(x) })
	return chat.Visit{
		Door:  vs.doorOf(a),
		Guest: &chat.Guest{Grant: chat.Grant{ID: a.ID, Kind: chat.GrantPhone, Room: a.Room.String()}},
		Ended: ended,
	}, true
}

// trackVisit registers a session, so that it ends when its address does. The caller must hold vs.table.mu.
func (vs *visits) trackVisit(x *visit) {
	if vs.bySecret[x.secret] == nil {
		vs.bySecret[x.secret] = make(map[*visit]bool)
	}
	vs.bySecret[x.secret][x] = true
}

// arrive validates pass and registers x with its address. It returns the room and the person's name in it.
// For the owner's own address it returns a nil room and, if the owner has no name yet, the name to set.
func (vs *visits) arrive(x *visit, pass chat.Pass) (r *replica.Room, name string, err error) {
	vs.table.mu.Lock()
	defer vs.table.mu.Unlock()
	now := vs.host.Now()
	a := vs.book.addressFor(x.secret, now)
	admitsPeople := a != nil && !a.Projector
	if !admitsPeople || (a.Local && !pass.Local) {
		return nil, "", vs.book.whyClosed(x.secret, now)
	}
	r = vs.rooms.Room(a.Room)
	switch {
	case r != nil:
		name, err = vs.admit(r.View(), x, pass.Name)
	case !a.Mine: // the room was deleted just now
		err = errExpired
	case vs.people.Chosen() == "":
		name, err = naming.Clean("Your name", cmp.Or(pass.Name, vs.people.Only()))
	}
	if err != nil {
		return nil, "", err
	}
	x.address = a
	x.visitor = a.visitors[x.person]
	a.tickets = slices.DeleteFunc(a.tickets, now.After)
	places := chat.MaxPhonePeople
	// The limit is higher for a known person who fails over from another member's address.
	if r != nil && a.Secret != pass.Secret && r.View().Phones.Find(x.person) != nil {
		places = storage.MaxSettings
	}
	switch {
	case x.visitor != nil:
	case a.Local && len(a.tickets) == 0:
		return nil, "", errExpired
	case len(a.visitors) >= places:
		return nil, "", chat.Errorf(chat.CodeBusy, "This address has reached its limit of %d people.", places).
			WithHint("Ask a member for a new QR code to join with.")
	default:
		x.visitor = &visitor{Came: now}
		a.visitors[x.person] = x.visitor
	}
	// A known browser uses up a ticket too, because the URL is visible in the process list.
	if len(a.tickets) > 0 {
		a.tickets = a.tickets[1:]
	}
	x.visitor.visits++
	vs.trackVisit(x)
	return r, name, nil
}

// admit refuses a browser that was signed out, and otherwise returns the result of nameIn. The caller must hold
// vs.table.mu.
func (vs *visits) admit(v *roomview.View, x *visit, wanted string) (name string, err error) {
	known := v.Phones.Find(x.person)
	isRemoved := known != nil && known.Removed()
	if err := checkSignedIn(v, x.person, x.proof); err != nil && !isRemoved {
		return "", err
	}
	x.signOut = v.SignedOutAt(x.person)
	if x.signOut > 0 {
		vs.table.roomOf(v.Meta.ID).proofs[x.person] = x.proof
	}
	return vs.nameIn(v, x.person, wanted)
}

// nameIn checks that person may enter the room under the name wanted, and returns the name to use. The caller
// must hold vs.table.mu.
func (vs *visits) nameIn(v *roomview.View, person ordering.PersonKey, wanted string) (string, error) {
	_, own := vs.people.KeyOf(person)
	switch known := v.Phones.Find(person); {
	case !v.Inside():
		return "", chat.Errorf(chat.CodeBusy, "This computer is still joining %s.", v.Meta.Name).
			WithHint("Wait until the history has been downloaded.")
	case known != nil && known.Removed():
		return "", roomview.ErrDismissed
	case known != nil && wanted == "":
		return known.Name, nil
	case own:
		return "", chat.Errorf(chat.CodeInvalid, "%s is a user of this node.", wanted)
	case known == nil && !v.Phones.HasCapacity(vs.host.Device):
		return "", errFull
	}
	name, err := naming.Clean("Your name", wanted)
	if known := v.Phones.Find(person); err != nil || known != nil && known.Name == name {
		return name, err
	}
	outline := naming.Outline(name)
	// Two people who join at the same moment can both pass this check. Their names are then shown with a tag.
	owner, taken := v.NameOwners[outline]
	takenByOther := taken && owner != person
	if takenByOther || vs.table.roomOf(v.Meta.ID).waitsAs(outline, person) {
		holder := v.Phones.Find(owner)
		if taken && holder != nil {
			name = holder.Name // as its holder spells it
		}
		if taken && holder != nil && holder.Removed() {
			return "", chat.Errorf(chat.CodeInvalid, "Earlier messages here have the name %s.", name).
				WithHint("Choose another name, or add your surname.")
		}
		return "", chat.Errorf(chat.CodeInvalid, "Somebody here is already called %s.", name).
			WithHint("Add your surname or an initial.")
	}
	return name, nil
}

// announce writes a phone user's "joined" or "renamed" line, unless the room is up to date.
func (vs *visits) announce(ctx context.Context, r *replica.Room, key ed25519.PrivateKey, name string) error {
	person := people.PersonKey(key)
	if known := r.View().Phones.Find(person); known != nil && known.Name == name {
		return nil
	}
	select {
	case vs.joining <- struct{}{}:
		defer func() { <-vs.joining }()
	case <-ctx.Done():
		return ctx.Err()
	}
	// The first client id is the same on all members, so the line is shown only once. The second is needed if
	// an older version without phone support already stored a line under the first.
	for _, id := range []string{clientid.Phone.ID(""), clientid.Phone.ID("/" + vs.host.Origin().Tag())} {
		if v := r.View(); v.Phones.Find(person) == nil && v.Phones.HasCapacity(vs.host.Device) {
			err := r.WriteAndWait(ctx, r.StampedEntry(key, ordering.LineJoined, id, ordering.Payload{Name: name}))
			// On a conflict, another page of this person joined first.
			if err != nil && chat.CodeOf(err) != chat.CodeConflict {
				return err
			}
		}
	}
	known := r.View().Phones.Find(person)
	if known == nil {
		return errFull
	}
	// Every member that has missed the rename writes it again. With the first client id, the line is shown only once. The
	// second is needed if the person has made the same change before.
	payload := ordering.Payload{Name: name, Text: known.Name}
	for _, id := range []uuid.UUID{uuid.NewSHA1(uuid.Nil, payload.Encode()), uuid.New()} {
		if r.View().Phones.Find(person).Name == name {
			break
		}
		if err := r.WriteAndWait(ctx, r.StampedEntry(key, ordering.LineRenamed, id.String(), payload)); err != nil {
			return err
		}
	}
	return nil
}

// enter persists the visitor and marks the session as online. It also stores a phone user's key, so that an administrator
// can give the key to a new browser if the old one is lost.
func (vs *visits) enter(ended context.Context, x *visit, personKey ed25519.PrivateKey) error {
	vs.table.mu.Lock()
	kept := x.visitor.kept && (x.visitor.KeyStored || x.address.Mine)
	text, err := json.Marshal(visitor{Came: x.visitor.Came, KeyStored: !x.address.Mine})
	vs.table.mu.Unlock()
	if key := x.address.visitorKey(x.person); !kept && err == nil {
		put := map[string][]byte{key: text}
		if !x.address.Mine {
			put[host.PhoneKeySetting(x.address.Room, x.person)] = personKey.Seed()
		}
		err = vs.host.Store.Commit(context.WithoutCancel(ended), &storage.Write{Put: put}) // vs.table.mu is released, so concurrent visitors share a commit
		vs.table.mu.Lock()
		gone := !slices.Contains(vs.book.addresses, x.address)
		if err == nil && x.address.visitors[x.person] == nil { // the page closed during the write
			x.address.visitors[x.person] = x.visitor
		}
		x.visitor.kept = x.visitor.kept || err == nil
		x.visitor.KeyStored = x.visitor.KeyStored || err == nil
		vs.table.mu.Unlock()
		if gone {
			err = cmp.Or(err, vs.host.Store.Put(context.WithoutCancel(ended), key, nil))
		}
	}
	vs.table.mu.Lock()
	defer vs.table.mu.Unlock()
	if err = cmp.Or(err, ended.Err()); err == nil {
		vs.setOnline(x, true)
	}
	return err
}

// leave unregisters a session that has ended.
func (vs *visits) leave(x *visit) {
	vs.table.mu.Lock()
	defer vs.table.mu.Unlock()
	delete(vs.bySecret[x.secret], x)
	if len(vs.bySecret[x.secret]) == 0 {
		delete(vs.bySecret, x.secret)
	}
	if x.visitor == nil {
		return
	}
	x.visitor.visits--
	if x.visitor.visits == 0 && !x.visitor.kept {
		delete(x.address.visitors, x.person)
	}
	vs.setOnline(x, false)
	x.left = true
}

// setOnline sets whether a session counts as present, and notifies readers of a change. The caller must hold
// vs.table.mu.
func (vs *visits) setOnline(x *visit, online bool) {
	if x.left || x.online == online {
		return
	}
	by := -1
	x.online = online
	if online {
		by = +1
	}
	x.visitor.online += by
	changed := chat.Changes{Node: true}
	if !x.address.Mine {
		rm := vs.table.roomOf(x.address.Room)
		rm.here[x.person] += by
		if rm.here[x.person] == 0 {
			delete(rm.here, x.person)
			if r := vs.rooms.Room(rm.id); r != nil {
				rm.leftAt[x.person] = r.View().Order.FinalIndex
			}
		}
		rm.reportDue = true
		changed.Rooms = map[string]string{x.address.Room.String(): ""}
	}
	vs.host.Notify(changed)
}

// endVisits ends the sessions whose secret is no longer valid. The caller must hold vs.table.mu.
func (vs *visits) endVisits(now time.Time) {
	for secret, open := range vs.bySecret {
		if vs.book.addressFor(secret, now) != nil {
			continue
		}
		for x := range open {
			vs.book.noteFormerlyServed(secret, x.address)
		}
		why := vs.book.whyClosed(secret, now)
		for x := range open {
			x.end(why)
		}
	}
}

// endRemoved ends the sessions of people who were removed, merged or signed out. The caller must hold vs.table.mu.
func (vs *visits) endRemoved(v *roomview.View) {
	for _, open := range vs.bySecret {
		for x := range open {
			if why := x.whyRemoved(v); why != nil {
				x.end(why)
			}
		}
	}
}

// whyRemoved returns the error that ends a session in the room of v, or nil if the session may continue.
func (x *visit) whyRemoved(v *roomview.View) error {
	p := v.Phones.Find(x.person)
	if x.address.Room != v.Meta.ID || p == nil {
		return nil
	}
	_, isMerged := v.MergedPeople.Into(x.person)
	switch {
	case p.Removed() && isMerged:
		return errMerged
	case p.Removed():
		return roomview.ErrDismissed
	}
	return checkSignedIn(v, x.person, x.proof)
}
