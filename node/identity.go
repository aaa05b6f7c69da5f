package node

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/natefinch/atomic"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

// Settings kept in storage.
const (
	settingNodeID   = "node_id"
	settingDevice   = "device" // public half of the device key
	settingInstance = "instance"
	settingKept     = "instance/" // + room id: the instance under which this room alone goes on
	settingCopied   = "copied/"   // + room id: the term of the room when this directory was found to be a copy, in decimal
	settingMachine  = "machine"
	settingPort     = "port"    // the node's own, in decimal
	settingRelays   = "relays"  // through which the node is found, with spaces between
	settingChecked  = "checked" // when Check last wrote
	settingDevices  = "devices" // the devicebook.Book as JSON
	settingUsername = "username"
	settingClient   = "client/"   // + username: seed of the client key
	settingVerified = "verified/" // + person key in hex: that its code was compared
	settingBlocked  = "blocked/"  // + person key in hex: the name of somebody who is blocked
	settingRefused  = "refused/"  // + person key in hex: until when their requests are ignored, in Unix milliseconds
	settingSeal     = "seal/"     // + room id: what this replica sealed last
	settingRoom     = "room/"     // + room id: chat.RoomSettings as JSON
	settingSeams    = "seams/"    // + room id: merges, and who was away
	settingRemoval  = "removal/"  // + room id: the run by which this device was removed, where its past is not here
	settingLooks    = "looks/"    // + room id: until when this device looks whether it was let in after a refusal, in Unix milliseconds
	settingDeleted  = "deleted "  // + room id: this device has deleted a copy of the room; without a slash, so that it outlasts the room
	settingLimits   = "limits"    // chat.FileLimits as JSON
	settingGrant    = "grant/"    // + its id: a grant as JSON
	settingInvite   = "invite/"   // + room id + "/" + its id: secret of an invite that this node made; without an id, of the genesis invite
	settingHeld     = "held/"     // + room id: how far others hold what this device wrote, as an ordering.Vector
)

// identity is who a node is: fixed at the first start on a directory.
type identity struct {
	key    ed25519.PrivateKey
	origin ordering.Origin // when the directory was opened; see Node.origin
	nodeID string
	moved  bool // the directory is a copy: of a backup, or from another machine
}

// loadIdentity reads the identity of a data directory, or makes it.
func loadIdentity(ctx context.Context, dir, wantID string, s *storage.Store) (identity, error) {
	var id identity
	instance, err := s.Get(ctx, settingInstance)
	if err != nil {
		return id, err
	}
	device, err := s.Get(ctx, settingDevice)
	if err != nil {
		return id, err
	}
	first := instance == nil // or the first start was interrupted
	if id.key, err = loadKey(filepath.Join(dir, storage.DeviceKeyFile), s.Key, device, first); err != nil {
		return id, err
	}
	copy(id.origin.Device[:], id.key.Public().(ed25519.PublicKey))
	if device == nil {
		if err := s.Put(ctx, settingDevice, id.origin.Device[:]); err != nil {
			return id, err
		}
	}
	if id.nodeID, err = loadNodeID(ctx, wantID, s); err != nil {
		return id, err
	}

	machine, err := s.Get(ctx, settingMachine)
	if err != nil {
		return id, err
	}
	here := machineID()
	if len(instance) != ordering.InstanceSize {
		instance = make([]byte, ordering.InstanceSize)
		rand.Read(instance)
		if err := s.Commit(ctx, &storage.Write{Put: map[string][]byte{settingInstance: instance, settingMachine: []byte(here)}}); err != nil {
			return id, err
		}
	} else {
		id.moved = string(machine) != here
	}
	copy(id.origin.Instance[:], instance)
	return id, nil
}

// Examine returns the error with which Open would refuse the data in dir as damaged, as storage.Examine
// does, and looks at the device key, too. It changes nothing, and a node may run meanwhile.
func Examine(ctx context.Context, dir string, access datakey.Access) error {
	x, err := storage.Examine(ctx, dir, access, settingInstance, settingDevice)
	if err != nil || x.Settings[settingInstance] == nil { // the first start is still to come
		return err
	}
	if _, _, err := readSeed(filepath.Join(dir, storage.DeviceKeyFile), x.Key, x.Settings[settingDevice], false); err != nil {
		return fmt.Errorf("%w: %w", storage.ErrKey, storage.StartError(dir, err))
	}
	return nil
}

// loadNodeID returns the node id fixed for the directory, or fixes it.
func loadNodeID(ctx context.Context, want string, s *storage.Store) (string, error) {
	kept, err := s.Get(ctx, settingNodeID)
	if err != nil {
		return "", err
	}
	if want == "" && len(kept) > 0 {
		return string(kept), nil
	}
	if want == "" {
		if want, err = os.Hostname(); err != nil || want == "" {
			want = "node"
		}
	}
	if want, err = readNodeID(want); err != nil {
		return "", err
	}
	if len(kept) > 0 && string(kept) != want {
		return "", chat.Errorf(chat.CodeInvalid, "This directory belongs to the node %q, not %q.", kept, want).
			WithHint("Leave out --node-id, or take another --data directory for another node.")
	}
	return want, s.Put(ctx, settingNodeID, []byte(want))
}

// loadKey reads the device key. At the first start it makes one.
func loadKey(path string, data datakey.Key, known []byte, first bool) (ed25519.PrivateKey, error) {
	seed, sealed, err := readSeed(path, data, known, first)
	if err != nil {
		return nil, err
	}
	if sealed {
		return ed25519.NewKeyFromSeed(seed), nil
	}
	if seed == nil {
		seed = make([]byte, ed25519.SeedSize)
		rand.Read(seed)
	}
	return saveKey(path, data, seed)
}

// readSeed reads the seed of the device key; nil if the first start has not made one yet. It is sealed
// with the data's key, unless a version before encryption wrote it. The public half that the data knows,
// if any, must be that of the key.
func readSeed(path string, data datakey.Key, known []byte, first bool) (seed []byte, sealed bool, _ error) {
	b, err := os.ReadFile(path)
	switch {
	case errors.Is(err, fs.ErrNotExist) && first:
		return nil, false, nil
	case errors.Is(err, fs.ErrNotExist):
		return nil, false, chat.Errorf(chat.CodeDisk, "The device key %s is missing.", path).WithHint(restoreKey)
	case err != nil:
		return nil, false, fmt.Errorf("node: read the device key: %w", err)
	}
	seed, err = hex.DecodeString(strings.TrimSpace(string(b)))
	if sealed = err != nil; sealed {
		seed, err = data.Open(b)
	}
	if err != nil || len(seed) != ed25519.SeedSize {
		return nil, false, chat.Errorf(chat.CodeDisk, "The device key %s is damaged, or of another directory.", path).WithHint(restoreKey)
	}
	if known != nil && !bytes.Equal(known, ed25519.NewKeyFromSeed(seed).Public().(ed25519.PublicKey)) {
		return nil, false, chat.Errorf(chat.CodeDisk, "The device key %s is of another directory.", path).WithHint(restoreKey)
	}
	return seed, sealed, nil
}

const restoreKey = "Restore the file from a backup. Without it this device cannot go on as the same member; with another --data directory it can join anew."

func saveKey(path string, data datakey.Key, seed []byte) (ed25519.PrivateKey, error) {
	if err := atomic.WriteFile(path, bytes.NewReader(data.Seal(seed))); err != nil {
		return nil, fmt.Errorf("node: write the device key: %w", err)
	}
	return ed25519.NewKeyFromSeed(seed), nil
}

// machineID tells machines apart, as far as the system says.
func machineID() string {
	for _, path := range []string{"/etc/machine-id", "/var/lib/dbus/machine-id"} {
		if b, err := os.ReadFile(path); err == nil && len(b) > 8 {
			return digest(b)
		}
	}
	name, _ := os.Hostname() // "" where it has none
	return digest([]byte(name))
}

func digest(b []byte) string {
	h := sha256.Sum256(append([]byte("tertulia machine v1\x00"), b...))
	return hex.EncodeToString(h[:16])
}

// persons are the people of this profile. Each name that somebody wrote under here has a key.
type persons struct {
	store    *storage.Store
	naming   sync.Mutex                                // held while a key is made, across its commit
	mu       sync.Mutex                                // guards what follows
	clients  map[string]ed25519.PrivateKey             // by username
	own      map[ordering.PersonKey]ed25519.PrivateKey // the same
	username string                                    // of the window's person; "": none was chosen
}

func (p *persons) loadPersons(ctx context.Context) error {
	name, err := p.store.Get(ctx, settingUsername)
	if err != nil {
		return err
	}
	p.username = string(name)
	seeds, err := p.store.Settings(ctx, settingClient)
	for key, seed := range seeds {
		if len(seed) == ed25519.SeedSize {
			p.add(strings.TrimPrefix(key, settingClient), ed25519.NewKeyFromSeed(seed))
		}
	}
	return err
}

func (p *persons) add(username string, key ed25519.PrivateKey) {
	p.clients[username], p.own[personKey(key)] = key, key
}

// clientKey returns the key with which a call signs under a name. A guest has its own.
func (p *persons) clientKey(ctx context.Context, username string) (ed25519.PrivateKey, error) {
	switch g := chat.GuestOf(ctx); {
	case g == nil:
	case g.Username == username:
		return g.Key, nil
	case !g.Owner:
		return nil, chat.Errorf(chat.CodeForbidden, "This attach link is for %s, not for %s.", g.Username, username).
			WithHint("Leave out --username, or ask for a link for that name.")
	}
	return p.keyFor(ctx, username, newClientKey)
}

// usedKey returns the key of a name, if somebody has used the name here.
func (p *persons) usedKey(ctx context.Context, username string) (ed25519.PrivateKey, bool) {
	if g := chat.GuestOf(ctx); g != nil && g.Username == username {
		return g.Key, true
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	key, ok := p.clients[username]
	return key, ok
}

// keyFor returns the key of a name of this profile. At its first use, create makes it.
func (p *persons) keyFor(ctx context.Context, username string, create func() ed25519.PrivateKey) (ed25519.PrivateKey, error) {
	p.naming.Lock()
	defer p.naming.Unlock()
	p.mu.Lock()
	k, ok := p.clients[username]
	known := len(p.clients)
	p.mu.Unlock()
	if ok {
		return k, nil
	}
	if known >= maxClients {
		return nil, chat.Errorf(chat.CodeBusy, "This node knows %d names already.", maxClients).
			WithHint("Use one of them, or another node.")
	}
	k = create()
	if err := p.store.Put(ctx, settingClient+username, k.Seed()); err != nil {
		return nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.add(username, k)
	return k, nil
}

func newClientKey() ed25519.PrivateKey {
	seed := make([]byte, ed25519.SeedSize)
	rand.Read(seed)
	return ed25519.NewKeyFromSeed(seed)
}

// rename gives this profile's person another name. The key goes with it, unless
// somebody writes under the new name here already: then the profile is that person's.
func (p *persons) rename(ctx context.Context, name string) error {
	p.naming.Lock()
	defer p.naming.Unlock()
	p.mu.Lock()
	old := p.username
	key, had := p.clients[old]
	_, taken := p.clients[name]
	p.mu.Unlock()
	put := map[string][]byte{settingUsername: []byte(name)}
	if !taken {
		if had = had && old != ""; !had {
			key = newClientKey()
		} else {
			put[settingClient+old] = nil
		}
		put[settingClient+name] = key.Seed()
	}
	if err := p.store.Commit(ctx, &storage.Write{Put: put}); err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.username = name
	if !taken {
		if had {
			delete(p.clients, old)
		}
		p.add(name, key)
	}
	return nil
}

// adopt makes this profile that of a person who has a key already.
func (p *persons) adopt(ctx context.Context, name string, key ed25519.PrivateKey) error {
	p.naming.Lock()
	defer p.naming.Unlock()
	if err := p.store.Commit(ctx, &storage.Write{Put: map[string][]byte{settingUsername: []byte(name), settingClient + name: key.Seed()}}); err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.username = name
	p.add(name, key)
	return nil
}

// SetUsername chooses the name that this profile's window writes under. The rooms are
// told: the person stays the same.
func (n *Node) SetUsername(ctx context.Context, name string) error {
	name, err := cleanName("Your name", name)
	if err != nil {
		return err
	}
	if err := n.rename(ctx, name); err != nil {
		return err
	}
	for _, r := range n.all() {
		if r.started.Load() {
			if err := r.post(ctx, r.outbox.presentSelf); err != nil {
				return err
			}
		}
	}
	n.notify(chat.Changes{Node: true})
	return nil
}

// profile is the person of this node's window.
type profile struct {
	name   string
	key    ed25519.PrivateKey
	person ordering.PersonKey
}

// profile returns the window's person, if one was chosen and has a key.
func (p *persons) profile() (own profile, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	own.name = p.username
	if own.key, ok = p.clients[own.name]; !ok || own.name == "" {
		return profile{}, false
	}
	own.person = personKey(own.key)
	return own, true
}

// chosen returns the name of the window's person, "" while none was chosen.
func (p *persons) chosen() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.username
}

// only returns the name of the only person of this profile; "" if there are several, or none.
func (p *persons) only() (name string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.clients) == 1 {
		for name = range p.clients {
		}
	}
	return name
}

// names returns those under which people have written here.
func (p *persons) names() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Sorted(maps.Keys(p.clients))
}

// keyOf returns the key of a person of this profile.
func (p *persons) keyOf(person ordering.PersonKey) (ed25519.PrivateKey, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	key, ok := p.own[person]
	return key, ok
}

func personKey(key ed25519.PrivateKey) (p ordering.PersonKey) {
	copy(p[:], key.Public().(ed25519.PublicKey))
	return p
}
