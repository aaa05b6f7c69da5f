package ui

import (
	"context"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/testing/testenv"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

// drawer keeps what the window hands over.
type drawer struct {
	mu       sync.Mutex
	settings Settings
	state    State
}

func (d *drawer) config() Config {
	return Config{
		Settings:     stageSettings(),
		KeepSettings: func(s Settings) { d.mu.Lock(); d.settings = s; d.mu.Unlock() },
		Source:       Source{KeepState: func(s State) { d.mu.Lock(); d.state = s; d.mu.Unlock() }},
		Version:      "1.2.3", Commit: "abc", Dir: "/data",
	}
}

func (d *drawer) kept() State {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.state
}

func TestRestartRestoresRoomScrollPositionDraftAndReply(t *testing.T) {
	n, d := fakenode.New(), &drawer{}
	fakenode.TwoRooms(n)
	s := newStageWith(t, n, d.config())
	s.Until("the first room", func() bool { return s.loadedRoom() == "a" && len(s.win.room.List.Rows) > 0 })
	s.win.win.Resize(fyne.NewSize(900, 620))
	s.win.room.Editor.StartReply(s.win.shown.Message("m/399"))
	s.win.room.Editor.Field.SetText("half a thought")
	s.win.room.List.Jump(20)
	at := s.win.room.List.Place()
	if at == (present.Place{}) {
		t.Fatal("the list is not in the history")
	}
	s.win.openRoom("b")
	s.Until("the other room", func() bool { return s.loadedRoom() == "b" && len(s.win.room.List.Rows) > 0 })
	s.win.room.Editor.Field.SetText("for the garden")
	want := State{Width: 900, Height: 620, Room: "b", Rooms: map[string]RoomState{
		"a": {Draft: "half a thought", ReplyTo: "m/399", Top: at.ID, Bottom: at.Bottom}, "b": {Draft: "for the garden"},
	}}
	if got := d.kept(); !reflect.DeepEqual(got, want) {
		t.Fatalf("kept %+v, want %+v", got, want)
	}

	config := (&drawer{}).config()
	config.State = d.kept()
	again := newStageWith(t, n, config)
	again.Until("the room that was open", func() bool { return again.win.shown.Room == "b" && len(again.win.room.List.Rows) > 0 })
	if size := again.win.win.Canvas().Size(); size != fyne.NewSize(900, 620) {
		t.Errorf("the window is %v", size)
	}
	if got := again.win.room.Editor.Field.Text; got != "for the garden" {
		t.Errorf("the composer holds %q", got)
	}
	again.win.openRoom("a")
	again.Until("the other room", func() bool { return again.win.shown.Room == "a" && len(again.win.room.List.Rows) > 0 })
	again.Until("what is answered", func() bool { return again.win.room.Editor.Reply.To.Name != "" })
	if again.win.room.Editor.Field.Text != "half a thought" || again.win.room.Editor.Reply.To.ID != "m/399" {
		t.Errorf("the composer holds %q, an answer to %q", again.win.room.Editor.Field.Text, again.win.room.Editor.Reply.To.ID)
	}
	if got := again.win.room.List.Place(); got.ID != at.ID || again.win.room.List.Lit != "" {
		t.Errorf("the place is %+v, want %+v; lit %q", got, at, again.win.room.List.Lit)
	}
}

func TestRestartOpensRoomAtEndWhenSavedTopMessageIsMissing(t *testing.T) {
	n, d := fakenode.New(), &drawer{}
	fakenode.TwoRooms(n)
	config := d.config()
	config.State = State{Room: "a", Rooms: map[string]RoomState{"a": {Top: "gone"}}}
	s := newStageWith(t, n, config)
	s.Until("the room", func() bool { return s.loadedRoom() == "a" && len(s.win.room.List.Rows) > 0 })
	if !s.win.room.List.Stuck || s.win.notice.Root.Visible() {
		t.Errorf("at the end %t, complaint %t", s.win.room.List.Stuck, s.win.notice.Root.Visible())
	}
}

// failing is a node that takes no message until it is asked to end.
type failing struct {
	*fakenode.Node
	gate chan struct{}
}

func (f *failing) Send(ctx context.Context, d chat.Draft) (chat.Sent, error) {
	<-f.gate
	if d.Text == "refused" {
		return chat.Sent{}, chat.Errorf(chat.CodeDisk, "The disk is full.")
	}
	return f.Node.Send(ctx, d)
}

func TestMessagesQueuedAtShutdownAreSentOrKeptAsDraft(t *testing.T) {
	n := &failing{fakenode.New(), make(chan struct{})}
	fakenode.TwoRooms(n.Node)
	d := &drawer{}
	config := d.config()
	config.Node = n
	w, err := New(test.NewTempApp(t), config)
	if err != nil {
		t.Fatal(err)
	}
	screen := sheetstest.NewScreen(t, w.win)
	w.session.Post = func(f func()) { screen.Posts <- f }
	w.Show()
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- w.Run(ctx) }()
	screen.Until("the room", func() bool { return w.shown.Room == "a" })
	w.room.Editor.Send("first")
	w.room.Editor.Send("refused")
	w.room.Editor.Send("third")
	w.room.Editor.Field.SetText("half written")
	cancel()
	close(n.gate)
	if err := <-done; err != nil {
		t.Fatal(err)
	}
	sent := slices.DeleteFunc(slices.Clone(n.Calls), func(c string) bool { return !strings.HasPrefix(c, "send") })
	if len(sent) != 2 || !strings.Contains(sent[0], "first") || !strings.Contains(sent[1], "third") {
		t.Errorf("the node was told %q", sent)
	}
	if got := d.kept().Rooms["a"].Draft; got != "refused\nhalf written" {
		t.Errorf("the draft kept is %q", got)
	}
}

func TestMentionsMatchWholeNamesIgnoringCase(t *testing.T) {
	for _, c := range []struct {
		text, name string
		want       bool
	}{
		{"ana, are you there?", "Ana", true}, {"@Ana", "ana", true}, {"banana", "Ana", false}, {"Anatomy", "Ana", false},
		{"banana for ANA", "ana", true}, {"çana ana_x", "ana", false}, {"João Paulo!", "joão paulo", true}, {"", "ana", false}, {"x", "", false},
		{"Ana\u0301 is another", "ana", false},
	} {
		if got := chat.Mentions(c.text, c.name); got != c.want {
			t.Errorf("Mentions(%q, %q) = %t", c.text, c.name, got)
		}
	}
}

func TestANarrowWindowShowsOnePaneWithAWayBack(t *testing.T) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	s := newStage(t, n)
	s.Until("the first room", func() bool { return s.loadedRoom() == "a" && len(s.win.room.List.Rows) > 0 })
	side, room := s.win.rooms.Root, s.win.panes.room
	visible := func(what string, rooms, open, back bool) {
		t.Helper()
		if side.Visible() != rooms || room.Visible() != open || s.win.room.Back.Visible() != back {
			t.Errorf("%s: rooms %t, room %t, way back %t", what, side.Visible(), room.Visible(), s.win.room.Back.Visible())
		}
	}
	visible("wide", true, true, false)
	s.win.win.Resize(fyne.NewSize(500, 620))
	visible("narrow", false, true, true)
	if w := room.Size().Width; w < 495 {
		t.Errorf("the room is %.0f wide", w)
	}
	test.Tap(s.win.room.Back)
	visible("back", true, false, true)
	if s.win.session.Seen() {
		t.Error("a room that is not in the window counts as read")
	}
	s.win.openRoom("a")
	visible("the same room again", false, true, true)
	if !s.win.session.Seen() || s.win.win.Canvas().Focused() != s.win.room.Editor.Field {
		t.Error("the room is there but not looked at, or cannot be written in")
	}
	s.win.escape()
	visible("escape", true, false, true)
	s.win.win.Resize(fyne.NewSize(800, 600))
	visible("wide again", true, true, false)
	s.win.win.Resize(fyne.NewSize(500, 600))
	s.win.openRoom("b")
	s.Until("the other room", func() bool { return s.loadedRoom() == "b" })
	visible("another room", false, true, true)
	if !s.win.shortcut(&desktop.CustomShortcut{KeyName: fyne.KeyLeft, Modifier: fyne.KeyModifierAlt}) {
		t.Error("Alt+Left does nothing")
	}
	visible("Alt+Left", true, false, true)
}

func TestSettingsApplyImmediatelyAndAreSaved(t *testing.T) {
	t.Cleanup(func() {
		kit.SetTextSize("normal")
	})
	n, d := fakenode.New(), &drawer{}
	fakenode.TwoRooms(n)
	s := newStageWith(t, n, d.config())
	s.Until("the room", func() bool { return s.loadedRoom() == "a" && len(s.win.room.List.Rows) > 0 })
	s.win.room.Editor.Field.SetText("half written")
	s.win.room.List.Jump(20)
	at := s.win.room.List.Place()
	s.win.showSettings()
	pick := func(row, value string) {
		t.Helper()
		s.Press(kit.Tr(row))
		at := slices.IndexFunc(s.win.Words(), func(w Word) bool { return w.Text == value })
		for range at + 1 {
			press(s.win.win.Canvas().Focused(), fyne.KeyDown)
		}
		press(s.win.win.Canvas().Focused(), fyne.KeyReturn)
	}
	pick(phrase.Language, "Português (Brasil)")
	s.Until("rows in Portuguese", func() bool {
		return slices.ContainsFunc(s.win.room.List.Rows, func(r rowview.Row) bool { return r.Kind == rowview.RowDay && strings.Contains(r.Text, "novembro") })
	})
	if s.win.room.Editor.Field.PlaceHolder != "Escreva uma mensagem…" || s.win.room.Editor.Field.Text != "half written" || s.win.room.List.Place() != at {
		t.Errorf("after the change: %q, %q, at %v, want %v", s.win.room.Editor.Field.PlaceHolder, s.win.room.Editor.Field.Text, s.win.room.List.Place(), at)
	}
	pick(phrase.Theme, "Escuro")
	pick(phrase.TextSize, "Muito grande")
	if kit.TextSizeBody != 19 || !kit.Dark() {
		t.Errorf("text of %.0f, dark %t", kit.TextSizeBody, kit.Dark())
	}
	pick(phrase.Notify, "Só menções")
	if s.win.session.Alert() != chat.NotifyMentions {
		t.Errorf("told of %q", s.win.session.Alert())
	}
	pick(phrase.Language, "English")
	if s.win.room.Editor.Field.PlaceHolder != "Write a message…" {
		t.Errorf("back in English the composer says %q", s.win.room.Editor.Field.PlaceHolder)
	}
	want := Settings{Language: LanguageEnglish, Look: LookDark, TextSize: TextLargest, Accent: AccentTeal, Alert: AlertMentions, CloseToTray: true}
	if d.settings != want {
		t.Errorf("kept %+v, want %+v", d.settings, want)
	}
}

func TestOnesOwnNameIsChangedInTheSettings(t *testing.T) {
	n, s := inRooms(t)
	s.win.showSettings()
	if !strings.Contains(s.Words(), "Ana") {
		t.Errorf("the settings say %q", s.Words())
	}
	s.Press(phrase.YourName)
	name := s.win.win.Canvas().Focused().(*kit.Entry)
	test.Type(name, "Ana Maria")
	press(name, fyne.KeyReturn)
	s.WaitForCalls(n, "username", "username Ana Maria")
	s.Until("the name", func() bool { return !s.SheetOpen() && s.win.shown.View.Username == "Ana Maria" })
}

func TestTheLanguageIsTheSystemsUnlessOneIsChosen(t *testing.T) {
	test.NewTempApp(t)
	for _, c := range []struct {
		system string
		chosen Language
		want   string
	}{
		{"pt_BR.UTF-8", LanguageSystem, "Entrar"}, {"pt_PT.UTF-8", LanguageSystem, "Entrar"}, {"en_US.UTF-8", LanguageSystem, "Join"},
		{"de_DE.UTF-8", LanguageSystem, "Join"}, {"C", LanguageSystem, "Join"},
		{"en_US.UTF-8", LanguagePortuguese, "Entrar"}, {"pt_BR.UTF-8", LanguageEnglish, "Join"},
		{"C", LanguagePortuguese, "Entrar"}, {"de_DE.UTF-8", LanguagePortuguese, "Entrar"},
		{"en_US.UTF-8", LanguageSystem, "Join"}, {"pt_BR.UTF-8", LanguageSystem, "Entrar"},
	} {
		t.Setenv("LANGUAGE", "")
		t.Setenv("LC_ALL", c.system)
		if err := (Settings{Language: c.chosen}).apply(fyne.CurrentApp()); err != nil {
			t.Fatal(err)
		}
		if got := kit.Tr(phrase.Join); got != c.want {
			t.Errorf("system %s, chosen %s: %q, want %q", c.system, c.chosen, got, c.want)
		}
	}
}

func TestDiagnosticsHaveNothingPrivate(t *testing.T) {
	secrets := []string{"swordfish", "tertulia:invite", "Ana", "Roberto", "Book circle", "12D3KooW", "192.168.1.7", "deadbeefcafe", "/data"}
	n, d := fakenode.New(), &drawer{}
	fakenode.TwoRooms(n)
	n.Messages["a"][399].Text = "the word is swordfish, tertulia:invite"
	n.State.Peers = []chat.Peer{{Name: "Roberto", PeerID: "12D3KooWabc", Addr: "/ip4/192.168.1.7", State: chat.PeerConnected, Relayed: true}}
	n.Health = chat.Status{
		NodeID: "Ana", PeerID: "12D3KooWself", Addrs: []string{"/ip4/192.168.1.7/tcp/1"}, Peers: n.State.Peers, Uptime: time.Hour,
		Disk: "/data is full: swordfish", Refused: map[string]uint64{"bad signature": 3},
		Rooms: []chat.RoomStatus{{
			Name: "Book circle", ID: "deadbeefcafe", Order: chat.Lamport, State: chat.Joined, Epoch: 4, FinalIndex: 77,
			View: []string{"Ana", "Roberto"}, Leader: "Roberto", WaitingFor: []string{"Roberto"}, Clocks: map[string]uint64{"Roberto": 7},
			OrderHash: strings.Repeat("5f", 32), Replicas: []chat.Replica{{}},
		}},
	}
	s := newStageWith(t, n, d.config())
	s.Until("the room", func() bool { return s.loadedRoom() == "a" && len(s.win.room.List.Rows) > 0 })
	s.win.room.Editor.Field.SetText("swordfish")
	text := ""
	s.win.dialogs.settings.Diagnose(func(got string, err error) {
		if err != nil {
			t.Error(err)
		}
		text = got
	})
	s.Until("diagnostics", func() bool { return text != "" })
	for _, secret := range secrets {
		if strings.Contains(text, secret) {
			t.Errorf("the diagnostics have %q:\n%s", secret, text)
		}
	}
	for _, want := range []string{"1.2.3, abc", "1 connected", "1 relayed", "refused 3: bad signature", "epoch 4", "view of 2", "waits for 1", "final 77", "order hash 5f5f5f5f"} {
		if !strings.Contains(text, want) {
			t.Errorf("the diagnostics lack %q:\n%s", want, text)
		}
	}
}

func TestCloseHidesWindowToTrayOnlyWhileTrayExists(t *testing.T) {
	n, d := fakenode.New(), &drawer{}
	fakenode.TwoRooms(n)
	config := d.config()
	tray := true
	config.HasTray = func() bool { return tray }
	var told atomic.Int32
	config.Notify = func(note Notification) {
		if note.Title == phrase.TrayRuns {
			told.Add(1)
		}
	}
	s := newStageWith(t, n, config)
	s.Until("the room", func() bool { return s.loadedRoom() == "a" })
	s.win.close()
	s.win.Raise()
	s.win.close()
	if told.Load() != 1 {
		t.Errorf("the person was told %d times that it keeps running", told.Load())
	}
	if !s.win.hidden || s.win.session.Seen() {
		t.Errorf("hidden %t, looked at %t", s.win.hidden, s.win.session.Seen())
	}
	tray = false
	s.win.TrayChanged()
	if s.win.hidden {
		t.Error("the tray went, and the window with it")
	}
}

func TestIconButtonShowsTooltipOnHover(t *testing.T) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	s := newStage(t, n)
	s.Until("the room", func() bool { return s.loadedRoom() == "a" })
	s.win.win.Resize(fyne.NewSize(500, 600))
	s.win.room.Back.MouseIn(&desktop.MouseEvent{})
	tip := s.win.room.Back.Tip
	if tip == nil || !tip.Root.Visible() || tip.Text.Text != phrase.Back {
		t.Fatal("no tip")
	}
	s.win.room.Back.MouseOut()
	if tip.Root.Visible() {
		t.Error("the tip stays")
	}
}

func TestMendRepairsInvalidStateAndSettings(t *testing.T) {
	long := strings.Repeat("x", composer.MaxComposerBytes+1)
	s := State{Width: 1, Height: 1e9, Rooms: map[string]RoomState{"a": {Draft: long}}}
	if !s.Mend() || s.Width != 0 || s.Height != 0 || len(s.Rooms["a"].Draft) != composer.MaxComposerBytes {
		t.Errorf("mended: %v x %v, %d bytes", s.Width, s.Height, len(s.Rooms["a"].Draft))
	}
	if s.Mend() {
		t.Error("mended twice")
	}
	settings := DefaultSettings()
	if settings.Mend() {
		t.Error("the default needs mending")
	}
	settings.Accent, settings.Look = "plaid", "loud"
	if !settings.Mend() || settings != DefaultSettings() {
		t.Errorf("mended: %+v", settings)
	}
}

// TestSheetsOfTheProgram draws what else there is, with TERTULIA_SHOTS=DIR.
func TestSheetsOfTheProgram(t *testing.T) {
	testenv.Slow(t)
	t.Cleanup(func() {
		kit.SetTextSize("normal")
	})
	for _, c := range []struct {
		name string
		set  Settings
		size fyne.Size
		tray bool
	}{
		{"en-light", Settings{LanguageEnglish, LookLight, TextNormal, AccentTeal, AlertAll, true, false, false, "", "", ""}, fyne.NewSize(1100, 760), true},
		{"pt-dark", Settings{LanguagePortuguese, LookDark, TextNormal, AccentViolet, AlertMentions, true, false, false, "", "", ""}, fyne.NewSize(1100, 760), false},
		{"pt-light-large", Settings{LanguagePortuguese, LookLight, TextLargest, AccentRose, AlertMentions, true, false, false, "", "", ""}, fyne.NewSize(1100, 760), true},
		{"en-dark-narrow", Settings{LanguageEnglish, LookDark, TextNormal, AccentAmber, AlertAll, false, false, false, "", "", ""}, fyne.NewSize(460, 600), true},
	} {
		t.Run(c.name, func(t *testing.T) {
			n := fakenode.New()
			fakenode.Populate(n)
			config := (&drawer{}).config()
			config.Settings, config.HasTray = c.set, func() bool { return c.tray }
			config.Dir = "/home/ana/.local/share/tertulia"
			s := newStageWith(t, n, config)
			s.win.win.Resize(c.size)
			s.Until("the talk", func() bool { return len(s.win.shown.Messages) == len(fakenode.Talk()) })
			if s.win.room.Back.Visible() {
				s.win.room.Back.MouseIn(&desktop.MouseEvent{})
			}
			s.picture("m-" + c.name + "-1-talk")
			s.win.room.Back.MouseOut()
			s.win.showSettings()
			s.picture("m-" + c.name + "-2-settings")
			s.closeSheets()
			s.win.dialogs.settings.ShowAbout()
			s.picture("m-" + c.name + "-3-about")
			s.closeSheets()
			s.win.panes.showRooms()
			s.picture("m-" + c.name + "-4-rooms")
			if p := s.win.win.Canvas().Size(); p != c.size {
				t.Errorf("the window grew to %v", p)
			}
		})
	}
}

func TestTheSettingsFitIntoTheirSheet(t *testing.T) {
	testenv.Slow(t)
	for _, language := range []Language{LanguageEnglish, LanguagePortuguese} {
		t.Run(string(language), func(t *testing.T) {
			if language == LanguagePortuguese {
				inPortuguese(t)
			}
			t.Cleanup(func() { kit.SetTextSize("normal") })
			_, s := inRooms(t)
			for _, size := range allTextSizes {
				s.win.changeSettings(func(s *Settings) { s.TextSize = size })
				s.win.showSettings()
				for _, b := range sheetstest.OnTop[*kit.Scroll](s) {
					if wide := b.Content.MinSize().Width; wide > b.Size().Width {
						t.Errorf("with the text %s they are %.0f wide, the sheet %.0f", size, wide, b.Size().Width)
					}
				}
				if b, ok := s.win.win.Canvas().Focused().(*kit.Button); !ok || b.Text != kit.Tr(phrase.Close) {
					t.Error("Enter does not close them")
				}
				s.closeSheets()
			}
		})
	}
}
