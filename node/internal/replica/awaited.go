package replica

import (
	"context"
	"encoding/hex"
	"strings"

	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file keeps, from each device's latest delivery report, the disappearing messages whose files that device waits for.

func awaitedPrefix(room ordering.RoomID) string { return host.SettingAwaited + room.String() + "/" }

// saveAwaited adds the lists of the reports in w to w.
func (ls *lines) saveAwaited(w *storage.Write) {
	save := func(by ordering.DeviceKey, l *storage.Line) {
		if l == nil || l.Report == nil {
			return
		}
		var list ordering.Encoder // stays nil for an empty list, which deletes the setting
		for _, id := range l.Report.Awaited {
			list.ID(id)
		}
		if w.Put == nil {
			w.Put = make(map[string][]byte)
		}
		w.Put[awaitedPrefix(ls.ID)+hex.EncodeToString(by[:])] = list.B
	}
	for _, x := range w.Opened {
		save(x.ID.Origin.Device, &x.Line)
	}
	for _, x := range w.Entries {
		save(x.Entry.Origin.Device, x.Line)
	}
}

// AwaitedFiles returns, for each member, the disappearing messages whose files it has reported to wait for.
func (r *Room) AwaitedFiles(ctx context.Context) (map[ordering.DeviceKey][]ordering.EntryID, error) {
	prefix := awaitedPrefix(r.ID)
	stored, err := r.Host.Store.Settings(ctx, prefix)
	awaited := make(map[ordering.DeviceKey][]ordering.EntryID, len(stored))
	for key, value := range stored {
		var d ordering.DeviceKey
		device, _ := hex.DecodeString(strings.TrimPrefix(key, prefix)) // saveAwaited has encoded it
		copy(d[:], device)
		list := ordering.Decoder{B: value}
		for r.View().Member[d] && len(list.B) > 0 && list.Err == nil {
			awaited[d] = append(awaited[d], list.ID())
		}
	}
	return awaited, err
}
