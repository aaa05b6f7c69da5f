package ui

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/audio"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/kit"
)

func TestEnterOnExactFileNameOpensItWithAlreadyCheckedFiles(t *testing.T) {
	_, s := among(t, fakenode.Message(0, "Ana"))
	folder := t.TempDir() + files.Separator
	for _, name := range []string{"ab.txt", "b.txt", "cat.txt"} {
		if err := os.WriteFile(filepath.Join(folder, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	var got []string
	c := files.ShowChooser(s.win.win, s.win.session.Calls, false, func(paths []string) { got = paths })
	c.Enter(folder + "cat")
	press(c.Picker.Entry, fyne.KeyReturn)
	s.Until("the tick", func() bool { return !c.Action.Disabled() })
	c.Enter(folder + "b.txt")
	press(c.Picker.Entry, fyne.KeyReturn)
	s.Until("the files", func() bool { return got != nil })
	if !slices.Equal(got, []string{folder + "cat.txt", folder + "b.txt"}) || s.SheetOpen() {
		t.Errorf("chosen: %q", got)
	}
}

func TestASecondEscapeDiscardsARecordingAndAsksIfItIsLong(t *testing.T) {
	s := withVoice(t)
	r, field := s.win.room.Downloads.Voice, s.win.room.Editor.Field
	for _, long := range []bool{false, true} {
		s.key(fyne.KeyR, kit.Ctrl|kit.Shift)
		if s.holds(1); long {
			s.exchange.Load().(func([]float32))(make([]float32, 4*audio.Rate))
			s.Until("the length", func() bool { return slices.ContainsFunc(s.win.Words(), func(w Word) bool { return w.Text == "0:04" }) })
		}
		press(field, fyne.KeyEscape)
		if s.holds(0); !r.Active() {
			t.Fatal("the first Escape discarded the recording")
		}
		if press(field, fyne.KeyEscape); r.Active() != long || s.SheetOpen() != long {
			t.Fatalf("long %t: the window says %q", long, s.Words())
		}
	}
	if s.Press(phrase.Discard); r.Active() {
		t.Error("the recording is kept")
	}
}

func TestMissingFontAdviceIsShownOnlyInAffectedRoom(t *testing.T) {
	s := withVoice(t)
	m := fakenode.Message(1, "Ana")
	m.Text = "\U00030000"
	s.switchTo("b")
	s.node.Mu.Lock()
	s.node.Messages["a"] = []chat.Message{m}
	s.node.Mu.Unlock()
	for _, room := range []string{"a", "b", "a"} {
		s.switchTo(room)
		s.Until("the note in "+room, func() bool { return s.win.room.Advice.Root.Visible() == (room == "a") })
	}
}

func TestEnterAdvancesInviteDialogAndCtrlShiftIOpensRoomInfo(t *testing.T) {
	s := withVoice(t)
	s.win.room.Header.OnInvite()
	press(s.win.win.Canvas().Focused(), fyne.KeyReturn)
	s.Until("the next step", s.SheetOpen)
	s.closeSheets()
	s.key(fyne.KeyI, kit.Ctrl|kit.Shift)
	s.Until("the info", func() bool { return s.SheetOpen() && s.Reads(phrase.About) })
}

func TestCtrlUpSkipsSystemLinesAndShortVoiceDurationRoundsUp(t *testing.T) {
	all := fakenode.Messages(2)
	all[0].File = &chat.File{Name: "a.ogg", State: chat.FileHere, Duration: time.Second / 2, Waveform: "0az"}
	all[1].Kind = chat.KindJoined
	_, s := among(t, all...)
	if s.key(fyne.KeyUp, kit.Ctrl); s.win.room.Editor.Reply.To.ID != all[0].ID {
		t.Errorf("%q is highlighted", s.win.room.List.Lit)
	}
	if !slices.ContainsFunc(s.win.Words(), func(w Word) bool { return w.Text == "0:01" }) {
		t.Errorf("the list says %q", drawtest.WordsIn(s.win.room.List))
	}
}
