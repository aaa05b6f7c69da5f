package replica

import (
	"context"

	"tertulia/ordering"
)

// This file is the room's part in the recognition of a member whom neither side knows (package recognition).

// IntroductionKey encrypts an introduction. It is derived from a room key, which it does not reveal.
type IntroductionKey [32]byte

func introductionKey(key ordering.RoomKey) IntroductionKey {
	return derive(key[:], "tertulia introduction key 1", nil)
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

// Recognize examines the introduction of a peer that has proved to hold a room key. If the introduction is credible, the room
// serves the peer entries, and introduces this device in return. Otherwise it sends nothing: the peer may be a removed person
// with a new device key, who must not learn that this device is a member.
func (r *Room) Recognize(ctx context.Context, peer ordering.DeviceKey, runs []ordering.Run) {
	var entries []ordering.Verified
	for _, run := range runs {
		if !r.mayBeIntroduction(run) {
			return
		}
		v, err := r.transfers.verify(run)
		if err != nil {
			r.transfers.refused(err)
			return
		}
		entries = append(entries, v)
	}
	r.calls.post(ctx, func() { //nolint:errcheck // stopping
		for _, v := range entries {
			r.strangers.noteAppointment(v)
			if device, admits := v.Run().First().Includes(); admits {
				r.strangers.vouch(device, voucherOf(v))
			}
		}
		r.views.publish()
		if r.strangers.HasVoucher(peer) {
			r.Host.Connections.Recognize(peer, r.ID)
			r.strangers.pushAdmissions(peer)
		}
	})
}
