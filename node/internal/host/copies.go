package host

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"time"

	"tertulia/node/devicebook"
	"tertulia/storage"
)

// This file handles a data directory that comes from another computer. Nothing in the directory shows whether its owner
// has moved, or whether somebody has cloned a disk for other people (docs/guide.md#copies).

// personalSettings lists the keys and key prefixes of the settings that belong to an identity, or that give access to it.
var personalSettings = []string{
	SettingInstance,
	SettingDevice, // also the prefix of SettingDevices
	settingNodeID,
	SettingOriginal,
	settingOwnMachines,
	SettingUsername,
	SettingRenamed,
	SettingClient,
	SettingVerified,
	SettingBlocked,
	SettingBlockedAt,
	SettingRefused,
	SettingGrant,
	SettingMailboxes,
	SettingAddress,
	SettingVisitor,
	SettingPush,
	SettingDrafts,
}

// ForgetClonedIdentity deletes the identity in a directory that comes from another computer and has no rooms and no linked
// devices, so that [New] makes another. It reports whether it did. A backup that was restored keeps its identity.
func ForgetClonedIdentity(ctx context.Context, dir string, s *storage.Store) (bool, error) {
	if isClone, err := isUnusedClone(ctx, s); err != nil || !isClone {
		return false, err
	}
	// The machine ID stays until New has stored the next identity, so that a start after a crash repeats these steps.
	if err := os.Remove(filepath.Join(dir, storage.DeviceKeyFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return false, fmt.Errorf("node: remove the copied device key: %w", err)
	}
	deletions := make(map[string][]byte)
	for _, prefix := range personalSettings {
		found, err := s.Settings(ctx, prefix)
		if err != nil {
			return false, err
		}
		for key := range found {
			deletions[key] = nil
		}
	}
	return true, s.Commit(ctx, &storage.Write{Put: deletions})
}

func isUnusedClone(ctx context.Context, s *storage.Store) (bool, error) {
	machine, machineErr := s.Get(ctx, SettingMachine)
	hostname, hostnameErr := s.Get(ctx, settingHostname)
	hardware, hardwareErr := s.Get(ctx, settingHardware)
	if err := errors.Join(machineErr, hostnameErr, hardwareErr); err != nil || machine == nil {
		return false, err
	}
	// Cloning a Linux disk often keeps its machine ID, but the clones get names of their own.
	isRenamed := runtime.GOOS == "linux" && hostname != nil && string(hostname) != hostnameID()
	if isThisMachine(string(machine)) && !isRenamed && !isOtherHardware(string(hardware), hardwareID()) {
		return false, nil
	}
	rooms, roomsErr := s.Rooms(ctx)
	mailbox, mailboxErr := s.Get(ctx, SettingMailbox)
	var book devicebook.Book
	bookErr := getJSON(ctx, s, SettingDevices, &book)
	isUnused := len(rooms) == 0 && mailbox == nil && len(book.Linked()) == 0
	return isUnused, errors.Join(roomsErr, mailboxErr, bookErr)
}

// maxOwnMachines is how many confirmed computers a directory remembers. A directory on a USB stick is used on several.
const maxOwnMachines = 16

// ownMachines lists the computers on which a data directory is known to be used by its owner.
type ownMachines struct {
	IDs []string `json:"ids"` // machine IDs, the oldest first; empty if the directory has never moved
	// CopiedAt is when the directory was first opened on this computer, if that is not among IDs.
	CopiedAt time.Time `json:"copied_at,omitzero"`
}

func (o *ownMachines) add(id string) {
	if !slices.Contains(o.IDs, id) {
		o.IDs = append(o.IDs, id)
	}
	o.IDs = o.IDs[max(0, len(o.IDs)-maxOwnMachines):]
}

// loadOwnMachines reads h.machines, and records a move of the directory. It must run before SettingMachine is replaced.
func (h *Host) loadOwnMachines(ctx context.Context) error {
	if err := getJSON(ctx, h.Store, settingOwnMachines, &h.machines); err != nil || !h.Moved {
		return err
	}
	previous, err := h.Store.Get(ctx, SettingMachine)
	if err != nil {
		return err
	}
	isRestored := previous == nil // whoever restores a backup knows its passphrase
	switch {
	case isRestored:
		h.machines.add(MachineID())
	case len(h.machines.IDs) == 0:
		h.machines.add(string(previous))
	}
	h.machines.CopiedAt = time.Time{}
	if !slices.Contains(h.machines.IDs, MachineID()) {
		h.machines.CopiedAt = h.Now()
	}
	return h.saveOwnMachines(ctx)
}

// CopiedAt returns when this copy of another computer's directory was first opened. It returns zero if the directory is no
// copy, or if its owner has confirmed this computer.
func (h *Host) CopiedAt() time.Time { return h.machines.CopiedAt }

// ConfirmMachine records that the directory's owner uses this computer. Call it only before the node runs.
func (h *Host) ConfirmMachine(ctx context.Context) error {
	h.machines.add(MachineID())
	h.machines.CopiedAt = time.Time{}
	return h.saveOwnMachines(ctx)
}

func (h *Host) saveOwnMachines(ctx context.Context) error {
	text, err := json.Marshal(h.machines)
	if err != nil {
		return err
	}
	return h.Store.Put(ctx, settingOwnMachines, text)
}

// getJSON decodes a setting into value, which stays unchanged if the setting does not exist.
func getJSON(ctx context.Context, s *storage.Store, key string, value any) error {
	text, err := s.Get(ctx, key)
	if err != nil || text == nil {
		return err
	}
	return json.Unmarshal(text, value)
}
