package minutes_test

import (
	"testing"
	"testing/synctest"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/zone"
)

// overDays runs f on a simulated clock. at advances that clock to a time after the local midnight that begins the first day.
func overDays(t *testing.T, f func(t *testing.T, ana *meeting, at func(time.Duration))) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		year, month, day := zone.Now().Date()
		start := time.Date(year, month, day+1, 0, 0, 0, 0, zone.Here())
		at := func(d time.Duration) { <-time.After(time.Until(start.Add(d))) }
		at(0)
		f(t, newMeeting(t), at)
	})
}

func (m *meeting) wantMinutes(wanted map[string]bool) {
	m.t.Helper()
	drawn, _ := m.drawUp(chat.CardSpec{})
	wantText(m.t, drawn.Text(), wanted)
}

func TestMinutesCoverAMeetingThatRunsPastMidnight(t *testing.T) {
	overDays(t, func(_ *testing.T, ana *meeting, at func(time.Duration)) {
		at(23 * time.Hour)
		agenda := ana.agenda("Roof")
		ana.moves(agenda, chat.Move{Do: chat.DoBegin})
		ana.decide(chat.CardSpec{Title: "Mend it"})
		at(25 * time.Hour)
		ana.decide(chat.CardSpec{Title: "Paint it"})
		ana.moves(agenda, chat.Move{Do: chat.DoClose})
		ana.wantMinutes(map[string]bool{"Mend it": true, "Paint it": true, "2000, 23:00 – ": true, " January 2000, 01:00": true})
	})
}

func TestMinutesStartWhenAgendaBeginsNotWhenItWasPrepared(t *testing.T) {
	overDays(t, func(_ *testing.T, ana *meeting, at func(time.Duration)) {
		agenda := ana.agenda("Roof")
		ana.openCard(lunch())
		at(43 * time.Hour)
		ana.moves(agenda, chat.Move{Do: chat.DoBegin})
		ana.decide(chat.CardSpec{Title: "Mend it"})
		ana.wantMinutes(map[string]bool{"1. ROOF": true, "Mend it": true, "19:00 – 19:00": true, "Lunch?": false})
	})
}

func TestMinutesIncludeActiveSpeakerListOpenedUpTo12HoursEarlier(t *testing.T) {
	for age, covered := range map[time.Duration]bool{12*time.Hour - time.Minute: true, 12*time.Hour + time.Minute: false} {
		overDays(t, func(_ *testing.T, ana *meeting, at func(time.Duration)) {
			floor := ana.openCard(chat.CardSpec{Type: chat.CardSpeakers, Title: "Floor"})
			at(age)
			ana.moves(ana.agenda("Roof"), chat.Move{Do: chat.DoBegin})
			ana.moves(floor, chat.Move{Do: chat.DoHand}, chat.Move{Do: chat.DoNext})
			ana.wantMinutes(map[string]bool{"1. ROOF": true, "Speakers: Ana": covered})
		})
	}
}

func TestMinutesCoverTodayIfVoteIsOver12HoursAfterLastMeeting(t *testing.T) {
	for pause, today := range map[time.Duration]bool{12*time.Hour - time.Minute: false, 12*time.Hour + time.Minute: true} {
		overDays(t, func(_ *testing.T, ana *meeting, at func(time.Duration)) {
			at(20 * time.Hour)
			ana.moves(ana.agenda("Roof"), chat.Move{Do: chat.DoBegin}, chat.Move{Do: chat.DoClose})
			at(20*time.Hour + pause)
			ana.decide(chat.CardSpec{Title: "Buy a ladder"})
			ana.wantMinutes(map[string]bool{"1. ROOF": !today, "Buy a ladder": today})
		})
	}
}
