package people

import (
	"context"
	"time"

	"tertulia/node/devicebook"
)

// The name of the node's own person has a version: the time at which the person chose it, or one more than the last
// known version if that is higher. The person's devices take the name with the highest version, whether they learn it
// from the device book or from a room (docs/protocol/changes.md#names).

// NameVersion returns the version of the name of the node's own person.
func (p *People) NameVersion() int64 {
	p.Mu.Lock()
	defer p.Mu.Unlock()
	if shared := p.Linked.Book()[ChoiceName]; shared.Value == p.username {
		return max(p.version, shared.At)
	}
	return p.version
}

// ChooseName renames the node's own person, who keeps the same key. If another local user already has the new name, that
// user becomes the node's own person instead.
func (p *People) ChooseName(ctx context.Context, name string, now time.Time) error {
	p.naming.Lock()
	defer p.naming.Unlock()
	version := p.NameVersion()
	if name != p.Chosen() {
		version = max(now.UnixMilli(), version+1, p.Linked.Book()[ChoiceName].At+1)
	}
	return p.rename(ctx, name, version)
}

// FollowName is like [People.ChooseName] for a name that the person chose on another device. It does nothing if the
// present name has a higher version.
func (p *People) FollowName(ctx context.Context, name string, version int64) error {
	p.naming.Lock()
	defer p.naming.Unlock()
	if version < p.NameVersion() {
		return nil
	}
	return p.rename(ctx, name, version)
}

// ObserveName records the name of the node's own person in b, under its version if it has one.
func (p *People) ObserveName(b devicebook.Book, now time.Time) {
	p.Mu.Lock()
	defer p.Mu.Unlock()
	if p.version > 0 {
		now = time.UnixMilli(p.version)
	}
	b.Observe(ChoiceName, p.username, now)
}
