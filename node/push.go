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
