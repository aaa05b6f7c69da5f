package host

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/natefinch/atomic"

	"tertulia/chat"
	"tertulia/internal/file/bounded"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

// identity is a node's key and name, fixed when its data directory is first used.
type identity struct {
	Key    ed25519.PrivateKey
	Device ordering.DeviceKey
	Opened ordering.Origin // the origin at startup; see Host.Origin for the current one
	NodeID string
	Moved  bool // the directory is a restored backup or from another machine
}

// loadIdentity reads the identity of a data directory, or makes it.
func loadIdentity(ctx context.Context, dir, wantID string, s *storage.Store) (identity, error) {
	var id identity
	instance, err := s.Get(ctx, SettingInstance)
	if err != nil {
		return id, err
	}
	device, err := s.Get(ctx, SettingDevice)
	if err != nil {
		return id, err
	}
	first := instance == nil // also true if the first startup was interrupted
	id.Key, err = LoadKey(filepath.Join(dir, storage.DeviceKeyFile), s.Key, device, first)
	if err != nil {
		return id, err
	}
	copy(id.Device[:], id.Key.Public().(ed25519.PublicKey))
	if device == nil {
		if err := s.Put(ctx, SettingDevice, id.Device[:]); err != nil {
			return id, err
		}
	}
	id.NodeID, err = loadNodeID(ctx, wantID, s)
	if err != nil {
		return id, err
	}

	machine, err := s.Get(ctx, SettingMachine)
	if err != nil {
		return id, err
	}
	if len(instance) != ordering.InstanceSize {
		instance = make([]byte, ordering.InstanceSize)
		rand.Read(instance)
		put := map[string][]byte{SettingInstance: instance, SettingMachine: []byte(MachineID())}
		if err := s.Commit(ctx, &storage.Write{Put: put}); err != nil {
			return id, err
		}
	} else {
		id.Moved = !isThisMachine(string(machine))
	}
	noteID(ctx, s, settingHostname, hostnameID())
	noteID(ctx, s, settingHardware, hardwareID())
	if !id.Moved { // otherwise the machine ID is stored together with a new instance
		noteID(ctx, s, SettingMachine, MachineID())
	}
	id.Opened = ordering.Origin{Device: id.Device, Instance: ordering.Instance(instance)}
	return id, nil
}

// loadNodeID returns the directory's node ID. At the first startup it saves want, or the hostname if want is
// empty.
func loadNodeID(ctx context.Context, want string, s *storage.Store) (string, error) {
	kept, err := s.Get(ctx, settingNodeID)
	if err != nil {
		return "", err
	}
	if want == "" && len(kept) > 0 {
		return string(kept), nil
	}
	if want == "" {
		want, err = os.Hostname()
		if err != nil || want == "" {
			want = "node"
		}
	}
	want, err = naming.OfNode(want)
	if err != nil {
		return "", err
	}
	if len(kept) > 0 && string(kept) != want {
		return "", chat.Errorf(chat.CodeInvalid, "This directory belongs to the node %q, not %q.", kept, want).
			WithHint("Omit --node-id, or use a different --data directory for the new node.")
	}
	return want, s.Put(ctx, settingNodeID, []byte(want))
}

// LoadKey reads the device key. At the first start it makes one.
func LoadKey(path string, data datakey.Key, known []byte, first bool) (ed25519.PrivateKey, error) {
	seed, sealed, err := ReadSeed(path, data, known, first)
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

// ReadSeed reads the seed of the device key, or returns nil if first is set and no key exists yet. sealed
// reports whether the file was encrypted with the data key; versions before encryption wrote plain hex. If
// known is not nil, it must equal the seed's public key.
func ReadSeed(path string, data datakey.Key, known []byte, first bool) (seed []byte, sealed bool, _ error) {
	b, err := bounded.ReadFile(path, bounded.SmallFile)
	switch {
	case errors.Is(err, fs.ErrNotExist) && first:
		return nil, false, nil
	case errors.Is(err, fs.ErrNotExist):
		return nil, false, chat.Errorf(chat.CodeDisk, "The device key %s is missing.", path).WithHint(restoreKey)
	case err != nil:
		return nil, false, fmt.Errorf("node: read the device key: %w", err)
	}
	seed, err = hex.DecodeString(strings.TrimSpace(string(b)))
	sealed = err != nil
	if sealed {
		seed, err = data.Open(b)
	}
	if err != nil || len(seed) != ed25519.SeedSize {
		return nil, false, chat.Errorf(chat.CodeDisk,
			"The device key %s is damaged, or belongs to another data directory.", path).
			WithHint(restoreKey)
	}
	if known != nil && !bytes.Equal(known, ed25519.NewKeyFromSeed(seed).Public().(ed25519.PublicKey)) {
		return nil, false, chat.Errorf(chat.CodeDisk, "The device key %s belongs to another data directory.", path).
			WithHint(restoreKey)
	}
	return seed, sealed, nil
}

const restoreKey = "Restore the file from a backup. Without the key, this device cannot continue as the same member, " +
	"but it can join as a new member with a different --data directory."

func saveKey(path string, data datakey.Key, seed []byte) (ed25519.PrivateKey, error) {
	if err := atomic.WriteFile(path, bytes.NewReader(data.Seal(seed))); err != nil {
		return nil, fmt.Errorf("node: write the device key: %w", err)
	}
	return ed25519.NewKeyFromSeed(seed), nil
}

// noteID stores an ID of this computer, if it has changed. It ignores errors, because a node must be able to start on a full
// disk, and the next start tries again.
func noteID(ctx context.Context, s *storage.Store, setting, id string) {
	if stored, err := s.Get(ctx, setting); err == nil && string(stored) != id {
		_ = s.Put(ctx, setting, []byte(id))
	}
}
