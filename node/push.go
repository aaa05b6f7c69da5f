package node

import (
	"context"
	"strings"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/storage"
)

// PushSubscriptions returns the records that SavePushSubscriptions has stored, by id.
func (n *Node) PushSubscriptions(ctx context.Context) (map[string][]byte, error) {
	settings, err := n.store.Settings(ctx, host.SettingPush)
	records := make(map[string][]byte, len(settings))
	for key, record := range settings {
		records[strings.TrimPrefix(key, host.SettingPush)] = record
	}
	return records, err
}

// SavePushSubscriptions stores the web server's records of Web Push subscriptions, by id, and returns once they are
// durable. A nil record deletes the subscription.
func (n *Node) SavePushSubscriptions(ctx context.Context, records map[string][]byte) error {
	w := &storage.Write{Put: make(map[string][]byte, len(records))}
	for id, record := range records {
		w.Put[host.SettingPush+id] = record
	}
	return n.store.Commit(ctx, w)
}

// PhoneUsers returns the phone users of a room who have not been removed, by Person.ID. The id of a merged entry
// leads to the remaining person.
func (n *Node) PhoneUsers(ctx context.Context, roomID string) (map[string]chat.Person, error) {
	r, err := n.rooms.Find(ctx, roomID)
	if err != nil {
		return nil, err
	}
	v := r.View()
	users := make(map[string]chat.Person, len(v.Phones.List))
	for _, p := range v.Phones.List {
		into, _ := v.MergedPeople.Into(p.Person)
		if current := v.Phones.Find(into); current != nil && !current.Removed() {
			users[v.PersonOf(p.Person, p.Name).ID] = v.PersonOf(current.Person, current.Name)
		}
	}
	return users, nil
}

// PhoneSignOuts returns, by Person.ID, the value that Visit.SignOut has for a browser that is still signed in. It omits
// the phone users who were never signed out.
func (n *Node) PhoneSignOuts(ctx context.Context, roomID string) (map[string]uint64, error) {
	r, err := n.rooms.Find(ctx, roomID)
	if err != nil || r.View().SignOuts.Count == 0 {
		return nil, err
	}
	v := r.View()
	signOuts := make(map[string]uint64)
	for _, p := range v.Phones.List {
		if at := v.SignedOutAt(p.Person); at > 0 {
			signOuts[v.PersonOf(p.Person, p.Name).ID] = at
		}
	}
	return signOuts, nil
}

// SharePush sets the data with which other members can send this node's notifications for a room, under
// chat.RulePhones. The node does not store it.
func (n *Node) SharePush(ctx context.Context, roomID string, data []byte) {
	n.phones.SharePush(ctx, roomID, data)
}

// SharedPush describes the rooms that have chat.RulePhones, by id. Changes signals when the result may have changed.
func (n *Node) SharedPush() map[string]chat.SharedPush { return n.phones.SharedPush() }
