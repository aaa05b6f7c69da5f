package ui

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
)

func TestUnattendedWindowMarksAsReadOnlyAtTheNextInput(t *testing.T) {
	for name, leave := range map[string]func(*stage){
		"started at log-in without a tray": func(s *stage) {
			s.win.ShowInTray()
			s.win.TrayChanged()
			s.win.enterForeground()
		},
		"left alone": func(s *stage) {
			s.win.attention.timeout = time.Millisecond
			s.win.enterForeground()
			s.Until("the window is idle", func() bool { return s.win.attention.isIdle })
			s.win.attention.timeout = idleAfter
		},
	} {
		t.Run(name, func(t *testing.T) {
			all := fakenode.Messages(4)
			n, s := among(t, all[:3:3]...)
			s.Until("the first messages are read", func() bool { return len(n.CallsWithPrefix("read")) > 0 })
			var input func()
			s.win.config.WatchInput = func(_ fyne.Window, onInput func()) bool {
				input = onInput
				return true
			}
			leave(s)
			changeNode(n, func() {
				n.Messages["lobby"] = all
				n.ChangeRoom("lobby", func(r *chat.Room) { r.Unread, r.FirstUnread, r.Last = 1, all[3].ID, &all[3] })
			})
			s.Until("the message is shown", func() bool { return len(s.win.shown.Messages) == len(all) })
			isRead := func() bool { return len(n.CallsWithPrefix("read lobby "+all[3].Position)) > 0 }
			if isRead() || s.win.session.Seen() { // the session notifies of the open room unless it is seen
				t.Fatal("the message counts as seen")
			}
			if s.win.attention.hasTimer {
				t.Error("a timer runs while the window is idle")
			}
			input()
			s.Until("the message is read", isRead)
		})
	}
}

func TestInputPostponesIdlenessWithOneTimer(t *testing.T) {
	var timers []func()
	a := attention{OnChange: func() {}, timeout: idleAfter, isWatched: true}
	a.later = func(_ time.Duration, do func()) { timers = append(timers, do) }
	a.noteInput()
	a.noteInput()
	if timers[0](); a.isIdle || len(timers) != 2 {
		t.Fatalf("after recent input: idle %t, %d timers", a.isIdle, len(timers))
	}
	a.lastInput = a.lastInput.Add(-idleAfter)
	if timers[1](); !a.isIdle || len(timers) != 2 {
		t.Errorf("after the timeout: idle %t, %d timers", a.isIdle, len(timers))
	}
}

func TestWindowThatCannotWatchInputCountsAsAttended(t *testing.T) {
	_, s := among(t, fakenode.Messages(3)...)
	s.win.config.WatchInput = func(fyne.Window, func()) bool { return false }
	s.win.ShowInTray()
	s.win.TrayChanged()
	s.win.enterForeground()
	s.Until("the messages are seen", s.win.session.Seen)
	if s.win.attention.hasTimer {
		t.Error("the window is going to be idle")
	}
}
