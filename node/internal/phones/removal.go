package phones

import (
	"cmp"
	"context"
	"slices"
	"strings"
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
)

// decisions writes the lines that remove a phone user or merge two people.
type decisions struct {
	host      *host.Host
	people    *people.People
	rooms     *registry.Registry
	reconcile func() time.Time // ends the affected sessions before the call returns
}

// Remove removes the phone user identified by who, and reports whether who refers to a phone user. members
// are the room members that also match who, for detecting ambiguity.
func (ds *decisions) Remove(
	ctx context.Context,
	r *replica.Room,
	who string,
	members []chat.Member,
) (meant bool, err error) {
	v := r.View()
	p, err := phoneCalled(v, who, members)
	if p == nil {
		return err != nil, err
	}
	if !p.At(ds.host.Device) {
		if err := v.RequireAdmin("remove other members"); err != nil {
			return true, err
		}
	}
	return true, ds.decide(ctx, r, clientid.None, func(by string) []byte {
		return ordering.Dismissal{By: by, Person: p.Person, Name: nameInLine(v, p.Person, p.Name)}.Encode()
	})
}

// decide writes a decision about phone users, signed by the caller. body receives the caller's name.
func (ds *decisions) decide(ctx context.Context, r *replica.Room, purpose clientid.Purpose, body func(by string) []byte) error {
	by, err := ds.people.Person(ctx, "")
	if err != nil {
		return err
	}
	key, err := ds.people.ClientKey(ctx, by)
	if err != nil {
		return err
	}
	entry := replica.PlainEntry(ordering.LineDecision, body(by), nil)
	entry.Client = ordering.SignClient(key, r.ID, 0, ds.host.Device, purpose.ID(uuid.NewString()), entry.Body)
	defer ds.reconcile()
	return r.WriteAndWait(ctx, entry)
}

// nameInLine returns a person's name for the text of a decision, with its tag if the name is shared.
func nameInLine(v *roomview.View, person ordering.PersonKey, name string) string {
	shown := v.PersonOf(person, name)
	return naming.Shown(shown.Called(), name)
}

// phoneCalled returns the phone user with the id or name who, or nil. Ids take precedence, so nobody can
// shadow an id with a name. A phone user whose name is shown with a tag does not shadow a member of that
// name.
func phoneCalled(v *roomview.View, who string, members []chat.Member) (*roomview.Phone, error) {
	ownerHasKey := func(p chat.Person) bool { return p.Owner && p.HasKey(who) }
	memberHasID := func(m chat.Member) bool { return m.PeerID == who || slices.ContainsFunc(m.People, ownerHasKey) }
	if slices.ContainsFunc(members, memberHasID) {
		return nil, nil //nolint:nilnil // a member is meant
	}
	for tier, match := range []func(*chat.Person) bool{
		func(p *chat.Person) bool { return p.ID == who || p.HasKey(who) },
		func(p *chat.Person) bool { return p.Called() == who },
		func(p *chat.Person) bool { return p.Name == who && len(members) == 0 },
	} {
		var found *roomview.Phone
		var ids []string
		for _, p := range v.Phones.List {
			if shown := v.PersonOf(p.Person, p.Name); !p.Removed() && match(&shown) {
				found = p
				ids = append(ids, shown.ID)
			}
		}
		if found == nil {
			continue
		}
		if tier > 0 { // a name, unlike an id, can also mean the members
			for _, m := range members {
				ids = append(ids, m.PeerID)
			}
		}
		if len(ids) > 1 {
			list := strings.Join(ids, ", ")
			return nil, chat.Errorf(chat.CodeAmbiguous, "%d people are called %q: %s.", len(ids), who, list).
				WithHint("Specify the person by node id, or by the sender_id in `tertulia members ROOM --json`.")
		}
		return found, nil
	}
	return nil, nil //nolint:nilnil // nobody on a phone is meant
}

// administered returns a room that the caller administers, and the phone user in it with the id or name who.
func (ds *decisions) administered(ctx context.Context, room, who string) (*replica.Room, *roomview.Phone, error) {
	if !host.IsOwner(ctx) {
		return nil, nil, errGuest
	}
	r, err := ds.rooms.FindOpen(ctx, room)
	if err != nil {
		return nil, nil, err
	}
	if err := r.View().RequireAdmin("sign out, confirm or merge the browsers of a phone user"); err != nil {
		return nil, nil, err
	}
	p, err := phoneCalled(r.View(), who, nil)
	if p == nil {
		return nil, nil, cmp.Or[error](err, chat.Errorf(chat.CodeNotFound,
			"Nobody called %q has joined from a phone.", who))
	}
	return r, p, nil
}

// Merge implements chat.Claims.MergePeople. check can forbid the merge of the two people.
func (ds *decisions) Merge(
	ctx context.Context,
	room, person, into string,
	check func(r *replica.Room, person, into ordering.PersonKey) error,
) error {
	r, p, err := ds.administered(ctx, room, person)
	if err != nil {
		return err
	}
	v := r.View()
	key, name, err := v.PersonCalled(into)
	switch {
	case err != nil:
		return err
	case key == p.Person:
		return chat.Errorf(chat.CodeInvalid, "An entry cannot be merged with itself.")
	case len(v.MergedPeople) >= roomview.MaxMerges:
		return chat.Errorf(chat.CodeInvalid, "This room has reached its limit of merged member entries.")
	}
	if err := check(r, p.Person, key); err != nil {
		return err
	}
	return ds.decide(ctx, r, clientid.None, func(by string) []byte {
		retired := ordering.Dismissal{By: by, Person: p.Person, Name: nameInLine(v, p.Person, p.Name)}
		return ordering.Merge{Dismissal: retired, Into: key, IntoName: nameInLine(v, key, name)}.Encode()
	})
}
