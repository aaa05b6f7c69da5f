package status

import (
	"context"
	"maps"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// undeliveredWarningTTL is how long the warning about an undelivered disappearing message is shown.
const undeliveredWarningTTL = 7 * host.Day

// undeliveredWarnings returns the warnings about the local person's disappearing messages and their edits that a
// member never got.
func (rp *Reporter) undeliveredWarnings(ctx context.Context, v *roomview.View) []chat.Warning {
	if len(v.Timers) == 0 {
		return nil
	}
	// Timer time stays ahead after a wrong date in the future, so a warning also lasts for a week by the date.
	timerTime, date := rp.host.TimerClock.Read().Time, rp.host.Now().UnixMilli()
	ttl := undeliveredWarningTTL.Milliseconds()
	failed, err := rp.host.Store.UndeliveredSince(ctx, v.Meta.ID, min(timerTime, date)-ttl)
	failed = slices.DeleteFunc(failed, func(u storage.Undelivered) bool {
		return u.NotedMS > date && u.NotedMS < timerTime-ttl
	})
	if err != nil && ctx.Err() == nil {
		rp.host.Log.Warn("could not read which messages were not delivered", "room", v.Meta.ID, "err", err)
	}
	var messages, edits []storage.Undelivered
	for _, u := range failed {
		row, err := rp.host.Store.Find(ctx, v.Meta.ID, ordering.OriginTag(u.Message.Origin), u.Message.Seq)
		if err == nil && row.Kind == ordering.LineEdited {
			edits = append(edits, u)
		} else {
			messages = append(messages, u)
		}
	}
	return slices.Concat(warnOfLoss(v, chat.WarnUndelivered, messages), warnOfLoss(v, chat.WarnEditUndelivered, edits))
}

// warnOfLoss returns one warning of the given kind about the failed deliveries, if there are any.
func warnOfLoss(v *roomview.View, kind chat.WarningKind, failed []storage.Undelivered) []chat.Warning {
	if len(failed) == 0 {
		return nil
	}
	names := make(map[string]bool)
	messages := make(map[ordering.EntryID]bool)
	for _, u := range failed {
		messages[u.Message] = true
		switch phone := v.Phones.Find(ordering.PersonKey(u.Device)); {
		case phone != nil:
			person := v.PersonOf(phone.Person, phone.Name)
			names[person.Called()] = true
		case v.Private():
			names[v.Room.With.Name] = true
		default:
			names[v.TitleOf(v.FirstOf(u.Device))] = true
		}
	}
	return []chat.Warning{{
		Kind:    kind,
		Room:    v.Room.Name,
		RoomID:  v.Room.ID,
		Members: slices.Sorted(maps.Keys(names)),
		Count:   len(messages),
	}}
}
