package replica

import (
	"cmp"
	"context"
	"crypto/ed25519"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/ordering"
)

// NoteAsker records which local person requested to join. The name is persisted, because admission may take
// days. It reports whether the room is still being joined, and records nothing otherwise.
func (r *Room) NoteAsker(ctx context.Context, name string, key ed25519.PrivateKey) (bool, error) {
	return ask(ctx, r.calls, func() bool {
		waits := r.meta.State == string(chat.Joining)
		if waits {
			r.joining.asker.Store(&people.Profile{Name: name, Key: key, Person: people.PersonKey(key)})
			r.joining.saveAsker([]byte(name))
		}
		return waits
	})
}

func (j *joining) saveAsker(name []byte) {
	if err := j.Host.Store.Put(j.state.ctx, host.SettingAsker+j.ID.String(), name); err != nil {
		j.Log.Warn("could not store who asks to be let in", "err", err)
	}
}

func (j *joining) loadAsker(ctx context.Context) error {
	if j.state.meta.State != string(chat.Joining) {
		return nil
	}
	name, err := j.Host.Store.Get(ctx, host.SettingAsker+j.ID.String())
	if name == nil {
		return err
	}
	key, err := j.People.ClientKey(ctx, string(name))
	if err == nil {
		j.asker.Store(&people.Profile{Name: string(name), Key: key, Person: people.PersonKey(key)})
	}
	return err
}

// askerName returns the name of the local person who requested to join, or "" if it is unknown.
func (j *joining) askerName() string {
	if who := j.asker.Load(); who != nil {
		return who.Name
	}
	return cmp.Or(j.People.Chosen(), j.People.Only())
}

// soleOwner returns the node's only person if no name was chosen for the node, or else nil. That person's
// name was in the join request, but members also need the key to send a direct message. It returns nil in a
// private room, where writing a "joined" line would accept the conversation.
func (j *joining) soleOwner() *people.Profile {
	name := j.People.Only()
	key, ok := j.People.UsedKey(j.state.ctx, name)
	if !ok || j.People.Chosen() != "" {
		return nil
	}
	person := people.PersonKey(key)
	isPrivate := j.state.pair != ordering.Pair{}
	if isPrivate || !j.Siblings.OwnsDevice(person) {
		return nil
	}
	return &people.Profile{Name: name, Key: key, Person: person}
}

// announceJoined writes "joined" lines for the node's own person and for the person who requested to join.
func (j *joining) announceJoined() {
	j.outbox.AnnounceSelf()
	who := cmp.Or(j.asker.Swap(nil), j.soleOwner())
	if who == nil {
		return
	}
	j.saveAsker(nil)
	if j.outbox.hasWithdrawn() {
		return
	}
	if own, _ := j.People.Profile(); who.Person != own.Person && !j.Knows(who.Key) {
		id := ownJoinedID(j.People, who.Name)
		j.outbox.Enqueue(j.outbox.StampedEntry(who.Key, ordering.LineJoined, id, ordering.Payload{Name: who.Name}))
	}
}
