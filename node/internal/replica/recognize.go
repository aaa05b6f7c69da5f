package replica

import (
	"context"
	"crypto/ed25519"

	"golang.org/x/crypto/curve25519"

	"tertulia/internal/x25519"
	"tertulia/ordering"
)

// This file is the room's part in the recognition of a member whom neither side knows (package recognition).

// IntroductionKey encrypts an introduction. It is derived from a room key, which it does not reveal.
type IntroductionKey [32]byte

func introductionKey(key ordering.RoomKey) IntroductionKey {
	return derive(key[:], "tertulia introduction key 1", nil)
}

// PersonalIntroductionKey returns the key of an introduction that a device sends to all devices of one person. One of own
// and other is that of the device, and the other one is that of the person. It fails if other is no valid public key.
func (r *Room) PersonalIntroductionKey(own ed25519.PrivateKey, other [32]byte) (IntroductionKey, error) {
	public, err := x25519.Public(other)
	if err != nil {
		return IntroductionKey{}, err
	}
	shared, err := curve25519.X25519(x25519.Private(own)[:], public[:])
	return derive(shared, "tertulia personal introduction key 1", r.ID[:]), err
}

// IntroductionKeys returns one key for each room key that this device holds.
func (r *Room) IntroductionKeys() (keys []IntroductionKey) {
	for _, key := range r.keys.Ring.All() {
		keys = append(keys, introductionKey(key))
	}
	return keys
}

// Introduction returns the entries that prove this device's admission, and a key that no known former member can derive. It
// returns no entries if the device lacks the current room key, or if the room has stopped.
func (r *Room) Introduction(ctx context.Context) (IntroductionKey, []ordering.Run) {
	type result struct {
		key  IntroductionKey
		runs []ordering.Run
	}
	got, _ := ask(ctx, r.calls, func() result {
		key, hasKey := r.keys.Current()
		if !hasKey {
			return result{}
		}
		return result{introductionKey(key), r.strangers.introduction()}
	})
	return got.key, got.runs
}

// Recognize examines the introduction of a peer that has proved to know a key. If the introduction is credible, the room
// serves the peer entries, and introduces this device in return. Otherwise it sends nothing: the peer may be a removed person
// with a new device key, who must not learn that this device is a member.
func (r *Room) Recognize(ctx context.Context, peer ordering.DeviceKey, runs []ordering.Run) {
	entries := r.verifyIntroduction(runs)
	if len(entries) == 0 {
		return
	}
	r.calls.post(ctx, func() { //nolint:errcheck // stopping
		r.vouchBy(entries)
		if r.strangers.HasVoucher(peer) {
			r.Host.Connections.Recognize(peer, r.ID)
			r.strangers.pushAdmissions(peer)
		}
	})
}

// Vouch examines the introduction of a device that is not connected. If it is credible, View.Vouched lists the device afterwards.
func (r *Room) Vouch(ctx context.Context, runs []ordering.Run) error {
	entries := r.verifyIntroduction(runs)
	return r.calls.do(ctx, func() error {
		r.vouchBy(entries)
		return nil
	})
}

// verifyIntroduction returns the verified runs of an introduction, or nil if one of them is invalid.
func (r *Room) verifyIntroduction(runs []ordering.Run) (entries []ordering.Verified) {
	for _, run := range runs {
		if !isIntroductionIn(r.ID, run) {
			return nil
		}
		v, err := r.transfers.verify(run)
		if err != nil {
			r.transfers.refused(err)
			return nil
		}
		entries = append(entries, v)
	}
	return entries
}

// vouchBy provisionally accepts the devices that the entries of an introduction credibly admit.
func (r *Room) vouchBy(entries []ordering.Verified) {
	for _, v := range entries {
		r.strangers.noteAppointment(v)
		if device, admits := v.Run().First().Includes(); admits {
			r.strangers.vouch(device, voucherOf(v))
		}
	}
	r.views.publish()
}
