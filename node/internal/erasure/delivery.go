package erasure

import (
	"context"
	"encoding/hex"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/timerclock"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// This file follows the delivery of disappearing messages to the other members.

// holders maps each other device to the last entry of one chain that it is known to have.
type holders map[ordering.DeviceKey]uint64

// any reports whether a device that matches has the entry id.
func (h holders) any(id ordering.EntryID, match func(ordering.DeviceKey) bool) bool {
	for d, seq := range h {
		if seq >= id.Seq && match(d) {
			return true
		}
	}
	return false
}

// holdersOf returns the stored holders of a chain. The result is shared during a pass.
func (t *roomTimers) holdersOf(ctx context.Context, chain ordering.Origin) (holders, error) {
	if held, loaded := t.holdings[chain]; loaded {
		return held, nil
	}
	list, err := t.store.Holdings(ctx, t.room.ID, chain)
	if err != nil {
		return nil, err
	}
	held := make(holders, len(list))
	for _, h := range list {
		held[h.Device] = h.UpTo.Seq
	}
	t.holdings[chain] = held
	return held, nil
}

// others returns the members apart from this device. A device that has left waits for them too, because they may still
// fetch from it, and would take an erased message for the only form that is left. The zero key stands for the asked
// person of a direct conversation until one of their devices is admitted.
func (t *roomTimers) others() (list []ordering.DeviceKey) {
	for d := range t.view.Member {
		if d != t.x.host.Device {
			list = append(list, d)
		}
	}
	if t.view.Legacy != nil { // a member whom a finder has removed still fetches from the followers
		for _, m := range t.view.Legacy.Members {
			isCutOff := !m.Former && t.view.Former(m.Device) && !t.view.WasLeftBehind(m.Device)
			if isCutOff && m.Device != t.x.host.Device {
				list = append(list, m.Device)
			}
		}
	}
	if t.view.Private() && t.view.HasAudience() && !slices.ContainsFunc(list, t.isOtherPerson) {
		list = append(list, ordering.DeviceKey{})
	}
	return list
}

func (t *roomTimers) isOtherPerson(d ordering.DeviceKey) bool { return !t.room.IsOwnDevice(d) }

// readersOf returns the devices of other people to which a message is addressed. It returns none if this device is no
// member any more, because it then learns nothing about deliveries.
func (t *roomTimers) readersOf(ctx context.Context, id ordering.EntryID) ([]ordering.DeviceKey, error) {
	if !t.view.Inside() {
		return nil, nil
	}
	readers := slices.DeleteFunc(t.others(), t.room.IsOwnDevice)
	if t.view.Private() {
		return readers, nil
	}
	return replica.Inspect(ctx, t.room, func(c *core.Core) []ordering.DeviceKey {
		return slices.DeleteFunc(readers, func(d ordering.DeviceKey) bool { return c.Graph().Predates(id, d) })
	})
}

// heldByAll returns the last entry up to tip that all other members have. It adds what the exchange of entries has
// shown to the stored holders, because that is known sooner than a report, and earlier versions write no reports.
func (t *roomTimers) heldByAll(ctx context.Context, tip ordering.EntryID) (ordering.EntryID, error) {
	held, err := t.holdersOf(ctx, tip.Origin)
	if err != nil {
		return tip, err
	}
	observed, err := replica.Inspect(ctx, t.room, func(c *core.Core) holders { return c.HoldersOf(tip.Origin) })
	if err != nil {
		return tip, err
	}
	common := tip
	var news []storage.Holding
	for _, d := range t.others() {
		if seq := min(observed[d], tip.Seq); seq > held[d] {
			held[d] = seq
			news = append(news, storage.Holding{Device: d, UpTo: ordering.EntryID{Origin: tip.Origin, Seq: seq}})
		}
		common.Seq = min(common.Seq, held[d])
	}
	return common, t.store.SaveHoldings(ctx, t.room.ID, news)
}

// markDelivered finds the messages that all members have. Their ciphertext stays for one more period, in which the last
// reader can fetch the file and the edits.
func (t *roomTimers) markDelivered(ctx context.Context) error {
	tips, err := t.store.UndeliveredTips(ctx, t.room.ID)
	if len(tips) == 0 {
		return err
	}
	awaited, err := t.awaitedElsewhere(ctx)
	if err != nil {
		return err
	}
	var delivered []storage.Expiry
	for _, tip := range tips {
		common, err := t.heldByAll(ctx, tip)
		if err != nil {
			return err
		}
		records, err := t.store.UndeliveredExpiries(ctx, t.room.ID, common)
		if err != nil {
			return err
		}
		for _, record := range records {
			lacksFile, err := t.recordAwaitsFile(ctx, &record)
			if err != nil {
				return err
			}
			if lacksFile || slices.Contains(awaited, record.ID) {
				continue
			}
			record.Delivered = true
			record.Drop = t.now.After(time.Duration(record.Seconds) * time.Second)
			if len(t.others()) == 0 {
				record.Drop = t.now.After(0)
			}
			delivered = append(delivered, record)
		}
	}
	return t.store.UpdateExpiries(ctx, t.room.ID, delivered)
}

// startWaiting starts the timers that need not wait any longer.
func (t *roomTimers) startWaiting(ctx context.Context) error {
	records, err := t.store.ExpiriesAt(ctx, t.room.ID, storage.StageWaiting)
	if err != nil {
		return err
	}
	var started []storage.Expiry
	var from string
	for _, record := range records {
		row, err := t.find(ctx, record.ID)
		if err != nil {
			return err
		}
		lacksFile, err := t.awaitsFile(ctx, &row)
		if err != nil {
			return err
		}
		awaited, err := t.awaitsReader(ctx, record.ID)
		own := t.room.IsOwnDevice(record.ID.Origin.Device)
		overdue := t.now.Until(record.Drop) <= 0
		switch {
		case err != nil:
			return err
		case own && record.Reported: // the timer started before a restore
			timerclock.Start(&record, record.SinceMS)
		case row.Line.Readable && !awaited && !lacksFile:
			t.x.host.StartTimer(ctx, &record)
		case overdue && !row.Line.Readable: // the key may still come
			record.Drop = t.now.After(chat.DeliveryLimit)
		case overdue && lacksFile:
			if err := t.giveUpFile(ctx, record.ID); err != nil {
				return err
			}
			timerclock.Start(&record, record.SinceMS)
		case overdue:
			timerclock.Start(&record, record.SinceMS)
		default:
			continue
		}
		started = append(started, record)
		from = chat.FirstOf(from, hex.EncodeToString(row.Place()))
	}
	defer t.notify(from)
	return t.store.UpdateExpiries(ctx, t.room.ID, started)
}

// awaitsReader reports whether a message is from one of the local person's devices, and none of its readers has it yet.
func (t *roomTimers) awaitsReader(ctx context.Context, id ordering.EntryID) (bool, error) {
	if !t.room.IsOwnDevice(id.Origin.Device) {
		return false, nil
	}
	held, err := t.holdersOf(ctx, id.Origin)
	if err != nil {
		return false, err
	}
	readers, err := t.readersOf(ctx, id)
	arrived := slices.ContainsFunc(readers, func(d ordering.DeviceKey) bool { return held[d] >= id.Seq })
	return len(readers) > 0 && !arrived, err
}

// noteUndelivered records the people who have not confirmed those of the messages that the local person wrote.
func (t *roomTimers) noteUndelivered(ctx context.Context, messages []*message) error {
	var failed []storage.Undelivered
	for _, m := range messages {
		if m.Delivered || m.Seconds == 0 || !t.room.IsOwnDevice(m.ID.Origin.Device) {
			continue
		}
		held, err := t.holdersOf(ctx, m.ID.Origin)
		if err != nil {
			return err
		}
		readers, err := t.readersOf(ctx, m.ID)
		if err != nil {
			return err
		}
		for _, reader := range readers {
			samePerson := func(d ordering.DeviceKey) bool {
				return t.view.FirstOf(d) == t.view.FirstOf(reader) || t.view.Private() && t.isOtherPerson(d)
			}
			if !held.any(m.ID, samePerson) {
				failed = append(failed, storage.Undelivered{Message: m.ID, Device: reader, NotedMS: t.now.Time})
			}
		}
	}
	if len(failed) == 0 {
		return nil
	}
	defer t.x.host.Notify(chat.Changes{Node: true})
	return t.store.NoteUndelivered(ctx, t.room.ID, failed)
}
