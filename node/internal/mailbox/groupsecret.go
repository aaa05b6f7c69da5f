package mailbox

import (
	"context"

	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// ShareGroupSecret gives a mailbox the secret by which guests and returning members find it in the public DHT. The reply
// is false if one side has not received the latest departure yet; the caller must then retry.
var ShareGroupSecret = define("group-secret", (*Mailbox).saveGroupSecret)

func (m *Mailbox) saveGroupSecret(
	ctx context.Context, d ordering.DeviceKey, id ordering.RoomID, secret replica.GroupSecret,
) (saved bool, err error) {
	r, k, err := m.member(d, id)
	if err != nil {
		return false, err
	}
	k.writeMu.Unlock()
	current, err := r.GroupSecret(ctx)
	if err != nil || current.Generation != secret.Generation {
		return false, err
	}
	err = m.change(ctx, id, func(rec *record) { rec.Secret = secret })
	return err == nil, err
}

// GroupSecret returns the secret that a member of a stored room has shared last, which may be outdated.
func (m *Mailbox) GroupSecret(id ordering.RoomID) replica.GroupSecret {
	m.mu.Lock()
	defer m.mu.Unlock()
	if k := m.kept[id]; k != nil {
		return k.Secret
	}
	return replica.GroupSecret{}
}
