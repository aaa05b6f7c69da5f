package internet

import (
	"context"
	"maps"
	"slices"

	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p"
)

// A device and a member that does not know it share no channel if each knows of a departure that the other has missed. The
// device therefore leaves its introduction as a note for the member's person. A member that finds the introduction credible
// looks for the device in the channel of the two (docs/internet.md#protocol).

// maxNoteRuns limits how many runs of entries are decoded from a note. A valid note is too small to hold that many.
const maxNoteRuns = 8

// encodeNote encodes an introduction or the proof of a removal, and drops its first runs until the rest fits into a note. It returns "" if no run fits.
func encodeNote(introduction []ordering.Run) string {
	for ; len(introduction) > 0; introduction = introduction[1:] {
		var e ordering.Encoder
		e.U16(uint16(len(introduction)))
		for _, run := range introduction {
			e.Run(run)
		}
		if len(e.B) <= p2p.MaxNote {
			return string(e.B)
		}
	}
	return ""
}

// decodeNote returns the unverified runs of a note, or nil if it is malformed.
func decodeNote(note []byte) (runs []ordering.Run) {
	d := ordering.Decoder{B: note}
	for range d.Count(1, maxNoteRuns) {
		runs = append(runs, d.Run())
	}
	if d.Err != nil {
		return nil
	}
	return runs
}

// noteChannels returns the channels in which this device introduces itself to absent members that may not know it, and the
// channel in which it reads the introductions of devices that cannot find it in group, the room's channel. In a group,
// it also reads the notes under its device key, for the proof of its own removal.
func noteChannels(r *replica.Room, state roomState, group p2p.Channel) (channels []p2p.Channel) {
	own := r.AddresseeKey()
	mayBeMissed := group.Role == p2p.AsSeeker || len(r.Addressees(state.past.Unaware)) > 0
	if own != nil && mayBeMissed {
		channels = append(channels, p2p.Channel{Role: p2p.AsAddressee, Secret: [32]byte(own.Seed())})
	}
	mayBeRemoved := !r.View().Private() // the connected members may not know of the removal either
	if mayBeRemoved {
		channels = append(channels, p2p.Channel{Role: p2p.AsAddressee, Secret: [32]byte(r.Host.Key.Seed())})
	}
	if state.note == "" {
		return channels
	}
	for _, addressee := range r.Addressees(state.past.Unmet) {
		channels = append(channels, p2p.Channel{Role: p2p.AsWriter, Device: addressee, Note: state.note})
	}
	return channels
}

// removalNotes returns the channels in which to leave the proofs of removals. Each is under the key of the removed device, because
// a DHT item under the person's key has no space for the proofs of several devices.
func removalNotes(ctx context.Context, r *replica.Room) (channels []p2p.Channel) {
	notices, _ := r.RemovalNotices(ctx) // fails only if the room has stopped
	for _, n := range notices {
		if note := encodeNote(n.Runs); note != "" {
			channels = append(channels, p2p.Channel{Role: p2p.AsWriter, Device: n.Device, Note: note, ExpiresMS: n.Expires.UnixMilli()})
		}
	}
	return channels
}

// removalChannels returns those of the removal notes whose device is not connected. A connected device gets the proof of its
// removal over the connection.
func removalChannels(r *replica.Room, notes []p2p.Channel) (channels []p2p.Channel) {
	for _, note := range notes {
		if r.Host.Connections.Silent(note.Device) {
			channels = append(channels, note)
		}
	}
	return channels
}

// withOneNoteEach drops all but the first note for each addressee. The notes of several rooms would overwrite each other, and
// one connection serves all rooms.
func withOneNoteEach(channels []p2p.Channel) []p2p.Channel {
	hasNote := make(map[ordering.DeviceKey]bool)
	return slices.DeleteFunc(channels, func(c p2p.Channel) bool {
		if c.Role != p2p.AsWriter {
			return false
		}
		isSurplus := hasNote[c.Device]
		hasNote[c.Device] = true
		return isSurplus
	})
}

// readNote passes a note to the room that the note is about. A note either proves this device's removal, or introduces its
// author. If an introduction is credible, the planner remembers the author, in order to search for that device.
func (p *Planner) readNote(ctx context.Context, note []byte) {
	runs := decodeNote(note)
	if len(runs) == 0 {
		return
	}
	last := runs[len(runs)-1].First()
	r := p.Rooms.Room(last.Room)
	if r == nil || r.IsArchive() {
		return
	}
	if _, isRemoval := last.Excludes(); isRemoval {
		if err := r.TakeRemovalNotice(ctx, runs); err != nil {
			r.Log.Debug("could not read a note about a removal", "err", err)
		}
		return
	}
	if r.Vouch(ctx, runs) != nil {
		return
	}
	author, _ := last.Includes()
	if p.introduced == nil {
		p.introduced = make(map[ordering.DeviceKey]*replica.Room)
	}
	p.introduced[author] = r
}

// introducedChannels returns the channels for the authors of notes, for as long as their introductions are credible.
func (p *Planner) introducedChannels() (channels []p2p.Channel) {
	isCredible := func(d ordering.DeviceKey, v *roomview.View) bool { return slices.Contains(v.Vouched, d) && !v.Bars(d) }
	maps.DeleteFunc(p.introduced, func(d ordering.DeviceKey, r *replica.Room) bool { return !isCredible(d, r.View()) })
	for _, d := range slices.SortedFunc(maps.Keys(p.introduced), ordering.DeviceKey.Compare) {
		channels = append(channels, p2p.Channel{Role: p2p.AsMember, Device: d, Newcomer: true})
	}
	return channels
}
