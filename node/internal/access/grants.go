// Package access manages outside access to a node: attach links and tokens (grants), the connections of
// clients on other machines (guests), and invites for devices on the local network (offers). It does not
// decide what a guest may do.
package access

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/longlock"
	"tertulia/node/internal/host"
	"tertulia/storage"
)

// Limits of grants.
const (
	maxGrants         = 256
	lastUseResolution = time.Minute // minimum time between updates of a grant's last use
)

// Grants stores the node's attach links and tokens. See [chat.Grant].
type Grants struct {
	store    *storage.Store
	changing longlock.Mutex         // serializes writes; held across the commit
	mu       sync.Mutex             // guards open
	open     map[string]storedGrant // keyed by the hash of the secret
}

// storedGrant is a chat.Grant in the form that is stored in the settings.
type storedGrant struct {
	chat.Grant
	Hash  string
	ended context.Context // done when the grant is revoked or expires
	end   context.CancelFunc
}

func hashOf(secret string) string {
	h := sha256.Sum256([]byte(secret))
	return hex.EncodeToString(h[:])
}

// LoadGrants initializes g with the grants saved in store.
func (g *Grants) LoadGrants(ctx context.Context, store *storage.Store) error {
	g.store, g.open = store, make(map[string]storedGrant)
	kept, err := g.store.Settings(ctx, host.SettingGrant)
	if err != nil {
		return err
	}
	for _, text := range kept {
		var one storedGrant
		if err := json.Unmarshal(text, &one); err != nil {
			return err
		}
		g.add(one)
	}
	return nil
}

func (g *Grants) add(one storedGrant) {
	if one.Expires.IsZero() {
		one.ended, one.end = context.WithCancel(context.Background())
	} else {
		one.ended, one.end = context.WithDeadline(context.Background(), one.Expires)
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.open[one.Hash] = one
}

// list returns the grants that match.
func (g *Grants) list(match func(storedGrant) bool) []storedGrant {
	g.mu.Lock()
	defer g.mu.Unlock()
	var found []storedGrant
	for _, one := range g.open {
		if match(one) {
			found = append(found, one)
		}
	}
	return found
}

func (g storedGrant) expired() bool { return !g.Expires.IsZero() && !time.Now().Before(g.Expires) }

// AddGrant makes a grant and returns its secret.
func (g *Grants) AddGrant(ctx context.Context, o chat.GrantOptions) (chat.Grant, string, error) {
	g.changing.Lock()
	defer g.changing.Unlock()
	for _, one := range g.list(storedGrant.expired) {
		if err := g.remove(ctx, one); err != nil {
			return chat.Grant{}, "", err
		}
	}
	if len(g.list(func(storedGrant) bool { return true })) >= maxGrants {
		return chat.Grant{}, "", chat.Errorf(chat.CodeBusy,
			"This node has reached its limit of %d links and tokens.", maxGrants).
			WithHint("Revoke the ones that are no longer needed.")
	}
	id := make([]byte, 6)
	rand.Read(id)
	secret := rand.Text()
	one := storedGrant{
		Grant: chat.Grant{ID: hex.EncodeToString(id), Kind: o.Kind, Username: o.Username, Room: o.Room, Owner: o.Owner},
		Hash:  hashOf(secret),
	}
	if o.Expires > 0 {
		one.Expires = time.Now().Add(o.Expires).Truncate(time.Millisecond)
	}
	if err := g.write(ctx, one); err != nil {
		return chat.Grant{}, "", err
	}
	g.add(one)
	return one.Grant, secret, nil
}

// write persists a grant. The caller must hold g.changing.
func (g *Grants) write(ctx context.Context, one storedGrant) error {
	text, err := json.Marshal(one)
	if err != nil {
		return err
	}
	return g.store.Put(ctx, host.SettingGrant+one.ID, text)
}

// remove deletes a grant and cancels its context. The caller must hold g.changing.
func (g *Grants) remove(ctx context.Context, one storedGrant) error {
	if err := g.store.Put(ctx, host.SettingGrant+one.ID, nil); err != nil {
		return err
	}
	g.mu.Lock()
	delete(g.open, one.Hash)
	g.mu.Unlock()
	one.end()
	return nil
}

// Grants lists the unexpired grants of the given kind, sorted by username.
func (g *Grants) Grants(_ context.Context, kind chat.GrantKind) ([]chat.Grant, error) {
	var valid []chat.Grant
	for _, one := range g.list(func(one storedGrant) bool { return one.Kind == kind && !one.expired() }) {
		valid = append(valid, one.Grant)
	}
	slices.SortFunc(valid, func(a, b chat.Grant) int {
		return cmp.Or(cmp.Compare(a.Username, b.Username), cmp.Compare(a.ID, b.ID))
	})
	return valid, nil
}

// RevokeGrant deletes a grant and closes the connections that use it.
func (g *Grants) RevokeGrant(ctx context.Context, id string) error {
	g.changing.Lock()
	defer g.changing.Unlock()
	found := g.list(func(one storedGrant) bool { return one.ID == id })
	if len(found) == 0 {
		return chat.Errorf(chat.CodeNotFound, "There is no link or token %q.", id).
			WithHint("`tertulia attach-link list` and `tertulia webhook list` show the links and tokens.")
	}
	return g.remove(ctx, found[0])
}

// UseGrant returns the valid grant with the given secret and records the use. The returned context is done
// when the grant is revoked or expires.
func (g *Grants) UseGrant(
	ctx context.Context,
	kind chat.GrantKind,
	secret string,
) (granted chat.Grant, ended context.Context, err error) {
	g.mu.Lock()
	one, ok := g.open[hashOf(secret)]
	g.mu.Unlock()
	if !ok || one.Kind != kind || one.expired() {
		return granted, nil, chat.Errorf(chat.CodeForbidden,
			"This link or token is not valid: it was revoked, has expired, or is for another node.").
			WithHint("Ask the person who runs the node for a new link or token.")
	}
	_ = g.noteUse(ctx, one.Hash) // a full disk must not deny access
	return one.Grant, one.ended, nil
}

func (g *Grants) noteUse(ctx context.Context, hash string) error {
	g.changing.Lock()
	defer g.changing.Unlock()
	needsUpdate := func(one storedGrant) bool { return one.Hash == hash && time.Since(one.Used) > lastUseResolution }
	for _, one := range g.list(needsUpdate) {
		one.Used = time.Now().Truncate(time.Millisecond)
		if err := g.write(ctx, one); err != nil {
			return err
		}
		g.mu.Lock()
		g.open[hash] = one
		g.mu.Unlock()
	}
	return nil
}
