package rooms

import (
	"cmp"
	"context"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// notifies lists the notification levels of a room.
var notifies = []chat.Notify{chat.NotifyAll, chat.NotifyMentions, chat.NotifyNone}

// settingsRows returns the rows for a room's local settings, in three groups. Each change is saved
// immediately. Saves are serialized, so that the last change wins.
func (d *Dialogs) settingsRows(room *chat.Room, fail func(error)) (usual, joining, rare fyne.CanvasObject) {
	var (
		id            = room.ID
		saved, wanted = room.Settings, room.Settings
		saving        bool
		draw, save    func()
	)
	change := func(set func()) {
		set()
		draw()
		save()
	}
	notifyWords := kit.RowWords{Icon: kit.BellIcon, Title: kit.Tr(phrase.Notify)}
	notify := kit.NewChoiceRow(notifyWords, notifies, wanted.Notify, kit.Lang().NotifyName,
		func(n chat.Notify) { change(func() { wanted.Notify, wanted.MutedUntil = n, 0 }) })
	keepWords := kit.RowWords{Icon: theme.StorageIcon(), Title: kit.Tr(phrase.Keep)}
	keep := kit.NewChoiceRow(keepWords, sheets.KeepTimes(wanted.KeepDays), wanted.KeepDays, sheets.KeepName,
		func(days int) {
			keep := func() { change(func() { wanted.KeepDays = days }) }
			if days == 0 || wanted.KeepDays > 0 && days > wanted.KeepDays {
				keep()
			} else {
				d.askErase(days, keep).OnHide = draw
			}
		})
	sizes := sheets.Including(wanted.FetchBelow, chat.FetchNothing, 1e6, 0, 100e6, 1e9)
	fetchWords := kit.RowWords{Icon: theme.DownloadIcon(), Title: kit.Tr(phrase.FetchAtOnce)}
	atOnce := kit.NewChoiceRow(fetchWords, sizes, wanted.FetchBelow, fetchName,
		func(below int64) { change(func() { wanted.FetchBelow = below }) })
	reading := kit.NewRow(kit.RowWords{Icon: theme.VisibilityIcon(), Title: kit.Tr(phrase.TellRead)},
		func() { change(func() { wanted.HideRead = !wanted.HideRead }) })
	nearby, drawNearby := visibilityRows(room, &wanted, change)
	draw = func() {
		notify.SetValue(kit.Lang().NotifyName(wanted.Notify))
		keep.SetValue(sheets.KeepName(wanted.KeepDays))
		atOnce.SetValue(fetchName(wanted.FetchBelow))
		reading.SetOn(!wanted.HideRead)
		drawNearby()
	}
	save = func() {
		if saving || wanted == saved {
			return
		}
		saving = true
		asked := wanted
		d.saveSettings(id, asked, func(err error) {
			saving = false
			if err != nil {
				wanted = saved
				draw()
				fail(err)
				return
			}
			saved = asked
			save()
		})
	}
	draw()
	return notify, nearby, kit.Column(0, keep, atOnce, reading)
}

// visibilityRows returns the rows that make a room visible on the network, and a function that redraws them. They edit
// wanted inside a call of change.
func visibilityRows(room *chat.Room, wanted *chat.RoomSettings, change func(set func())) (rows fyne.CanvasObject, draw func()) {
	shown := *room
	earlierEnd := room.Settings.NearbyUntil
	duration := roomtext.VisibilityTimes[0]
	turn := func(on bool) {
		change(func() {
			wanted.Nearby = on
			wanted.NearbyUntil = time.Now().Add(duration).UnixMilli()
			shown.VisibleHere = on
		})
	}
	switchWords := kit.RowWords{Icon: kit.NetworkIcon, Title: kit.Tr(phrase.Offer), Below: kit.Tr(phrase.OfferAbout)}
	switchRow := kit.NewRow(switchWords, func() { turn(!wanted.Nearby) })
	durationWords := kit.RowWords{Icon: theme.HistoryIcon(), Title: kit.Tr(phrase.VisibleFor)}
	durationRow := kit.NewChoiceRow(durationWords, roomtext.VisibilityTimes, duration, kit.Lang().Timer, func(chosen time.Duration) {
		duration = chosen
		turn(true)
	})
	draw = func() {
		switchRow.SetOn(wanted.Nearby)
		kit.SetVisible(durationRow, wanted.Nearby)
		shown.Settings = *wanted
		words := durationWords
		words.Below = roomtext.VisibilityText(kit.Lang(), &shown, time.Now())
		if wanted.NearbyUntil == earlierEnd { // an earlier choice is known only by its end
			words.End = theme.MenuDropDownIcon()
		} else {
			words.Value = kit.Lang().Timer(duration)
		}
		durationRow.Set(words)
	}
	return kit.Column(0, switchRow, durationRow), draw
}

// saveSettings saves s, but preserves the current pinned, archived and unread flags, which may have changed
// since s was read.
func (d *Dialogs) saveSettings(room string, s chat.RoomSettings, done func(error)) {
	if now, ok := roomtext.FindRoom(d.Rooms(), room); ok {
		s.Pinned = now.Settings.Pinned
		s.Archived = now.Settings.Archived
		s.MarkedUnread = now.Settings.MarkedUnread
	}
	d.Calls.Do(func(ctx context.Context) error { return d.Node.SetRoomSettings(ctx, room, s) }, done)
}

// fetchName names a value of chat.RoomSettings.FetchBelow.
func fetchName(below int64) string {
	if below < 0 {
		return kit.Tr(phrase.FetchNothing)
	}
	size := cmp.Or(below, chat.DefaultFetchBelow>>20*1e6) // the default is shown as a round decimal size
	return kit.Tr(phrase.FetchBelow, locale.Args{"Size": kit.Lang().FileSize(size)})
}

// askErase asks for confirmation to shorten the retention period to days, which erases older texts.
func (d *Dialogs) askErase(days int, erase func()) *kit.Sheet {
	title := kit.Tr(phrase.Keep) + ": " + sheets.KeepName(days)
	return d.Confirm(title, kit.Tr(phrase.KeepAbout), kit.Tr(phrase.Erase), func(s *kit.Sheet) {
		erase()
		s.Hide()
	})
}
