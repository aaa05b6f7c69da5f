package node

import (
	"bytes"
	"context"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"golang.org/x/crypto/argon2"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
)

// What it costs to try a pair of keys: about a tenth of a second, in which 64 MiB are busy.
const (
	codePasses = 3
	codeMemory = 64 << 10 // KiB
	codeGroups = 6        // of 5 digits, together 99 bits
)

// codeOf returns the code that two people compare. Somebody who wants to pass for one of them
// needs a key with which the other sees the same code: that takes 2^99 tries. If he stands
// between the two, and may choose a key for each side, 2^50 tries will do. Therefore each try
// is slow.
func codeOf(a, b ordering.PersonKey) string {
	if bytes.Compare(a[:], b[:]) > 0 {
		a, b = b, a
	}
	sum := argon2.IDKey(slices.Concat(a[:], b[:]), []byte("tertulia code v1"), codePasses, codeMemory, 1, 32)
	rest, group := new(big.Int).SetBytes(sum), new(big.Int)
	groups := make([]string, codeGroups)
	for i := range groups {
		rest.DivMod(rest, big.NewInt(100_000), group)
		groups[i] = fmt.Sprintf("%05d", group)
	}
	return strings.Join(groups, " ")
}

// Compare returns the code of two people of a room: username, who uses this node, and person,
// as personCalled finds it.
func (n *Node) Compare(ctx context.Context, room, username, person string) (chat.Comparison, error) {
	r, err := n.findOpen(ctx, room)
	if err != nil {
		return chat.Comparison{}, err
	}
	own, err := n.ownPerson(ctx, r, username)
	if err != nil {
		return chat.Comparison{}, err
	}
	other, name, err := r.personCalled(person)
	if err != nil {
		return chat.Comparison{}, err
	}
	if other == own {
		return chat.Comparison{}, chat.Errorf(chat.CodeInvalid, "%s is you.", name).WithHint("Name somebody else.")
	}
	select { // one at a time, whoever asks
	case n.comparing <- struct{}{}:
		defer func() { <-n.comparing }()
	case <-ctx.Done():
		return chat.Comparison{}, ctx.Err()
	}
	c := chat.Comparison{Person: r.view.Load().personOf(other, name), Code: codeOf(own, other)}
	c.Person.Verified = n.isVerified(ctx, other)
	return c, nil
}

// SetVerified notes at this node alone that the codes of a person were compared and match,
// or takes that back.
func (n *Node) SetVerified(ctx context.Context, room, person string, verified bool) error {
	r, err := n.findOpen(ctx, room)
	if err != nil {
		return err
	}
	key, name, err := r.personCalled(person)
	if err != nil {
		return err
	}
	if own, err := n.ownPerson(ctx, r, ""); verified && err == nil && own == key {
		return chat.Errorf(chat.CodeInvalid, "%s is you.", name).WithHint("Name somebody else.")
	}
	return n.markVerified(ctx, key, verified)
}

// markVerified keeps whether a person is verified, and has all rooms show it.
func (n *Node) markVerified(ctx context.Context, key ordering.PersonKey, verified bool) error {
	if err := n.verify(ctx, key, verified); err != nil {
		return err
	}
	return n.showPeopleAnew(ctx)
}

// showPeopleAnew is called when the person here has decided something about another.
func (n *Node) showPeopleAnew(ctx context.Context) error {
	changed := chat.Changes{Node: true, Rooms: make(map[string]string)}
	for _, r := range n.readable(ctx) {
		changed.Rooms[r.id.String()] = chat.BeforeAll
		if !r.started.Load() {
			continue
		}
		if err := r.do(ctx, r.views.showTitles); err != nil { // the person keeps the plain name
			return err
		}
	}
	n.notify(changed)
	return nil
}

// ownPerson returns the key by which others know a person of this node in a room.
func (n *Node) ownPerson(ctx context.Context, r *room, username string) (own ordering.PersonKey, err error) {
	name, err := n.person(ctx, username)
	if err != nil {
		return own, err
	}
	if key, ok := n.usedKey(ctx, name); ok && r.knows(key) {
		return personKey(key), nil
	}
	return own, chat.Errorf(chat.CodeNotFound, "%s has not joined %s here.", name, r.view.Load().meta.Name).
		WithHint("Use the name under which you write, with --username.")
}

// personCalled finds somebody who writes at a member of the room: by id or its first digits, by what people
// call the person, by name, or by what the list of members shows.
func (r *room) personCalled(ref string) (key ordering.PersonKey, name string, err error) {
	v := r.view.Load()
	var called map[ordering.PersonKey]string
	for _, match := range []func(ordering.DeviceKey, storage.Author) bool{ // nobody can take the id of another as a name
		func(_ ordering.DeviceKey, a storage.Author) bool { return ref == personOf(a.Person, a.Name).ID },
		func(_ ordering.DeviceKey, a storage.Author) bool {
			p := personOf(a.Person, a.Name)
			return p.HasKey(ref)
		},
		func(_ ordering.DeviceKey, a storage.Author) bool {
			p := v.personOf(a.Person, a.Name)
			return ref == p.Called()
		},
		func(_ ordering.DeviceKey, a storage.Author) bool { return ref == a.Name },
		func(d ordering.DeviceKey, _ storage.Author) bool { return ref == v.names[d] || ref == v.titles[d] },
	} {
		if called = v.writers(match); len(called) > 0 {
			break
		}
	}
	if len(called) == 0 {
		return key, "", chat.Errorf(chat.CodeNotFound, "Nobody called %q writes in %s.", ref, v.meta.Name).
			WithHint("`tertulia members` lists the members, and with --json all who write.")
	}
	var ids []string
	for key, name = range called {
		ids = append(ids, personOf(key, name).ID)
	}
	if len(called) > 1 {
		slices.Sort(ids)
		return key, "", chat.Errorf(chat.CodeAmbiguous, "%d people are called %q: %s.", len(called), ref, strings.Join(ids, ", ")).
			WithHint("Name one by the node id, or by the sender_id in `tertulia members --json`.")
	}
	return key, name, nil
}

// writers returns those who write at members, as far as match takes them, with their names.
func (v *roomView) writers(match func(ordering.DeviceKey, storage.Author) bool) map[ordering.PersonKey]string {
	found := make(map[ordering.PersonKey]string)
	for d := range v.member {
		for _, a := range v.authors[d] {
			if match(d, a) {
				found[a.Person] = a.Name
			}
		}
	}
	return found
}
