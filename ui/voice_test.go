package ui

import (
	"context"
	"io"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/audio"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

// voiceNode is a node whose files are all the same recording.
type voiceNode struct {
	*fakenode.Node
	ogg []byte
}

func (n *voiceNode) ReadFile(_ context.Context, _, _ string, w io.Writer) error {
	_, err := w.Write(n.ogg)
	return err
}

// voiceStage is a window whose room "a" ends with a voice message. Its devices exchange half a second when opened.
type voiceStage struct {
	*stage
	node     *voiceNode
	voice    chat.Message
	devices  atomic.Int32 // how many are open
	exchange atomic.Value // the callback of the device that was opened last
	closed   bool
}

func withVoice(t *testing.T) *voiceStage {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	clip, err := audio.Device(func(_ bool, exchange func([]float32)) (func(), error) {
		exchange(hum(5 * audio.Rate))
		return func() {}, nil
	}).Record(ctx, func(time.Duration, float32) { stop() })
	if err != nil {
		t.Fatal(err)
	}
	s := &voiceStage{node: &voiceNode{fakenode.New(), clip.Ogg()}, voice: fakenode.Message(0, "Bruno")}
	fakenode.Populate(s.node.Node)
	s.voice.File = &chat.File{Name: "a.ogg", State: chat.FileHere, Duration: clip.Duration(), Waveform: "0az0az"}
	s.node.Messages["a"], s.node.Messages["b"] = []chat.Message{s.voice}, nil
	s.stage = newStageWith(t, s.node, Config{Settings: stageSettings(), HasTray: func() bool { return true }, Audio: func(_ bool, exchange func([]float32)) (func(), error) {
		s.exchange.Store(exchange)
		exchange(hum(audio.Rate / 2))
		s.devices.Add(1)
		return func() { s.devices.Add(-1) }, nil
	}})
	s.win.win.Resize(fyne.NewSize(1100, 760))
	s.win.OnClosed(func() { s.closed = true })
	s.Until("the rooms", s.win.main.Visible)
	s.switchTo("a")
	return s
}

func (s *voiceStage) switchTo(room string) {
	s.win.openRoom(room)
	s.Until("the room", func() bool { return s.loadedRoom() == room })
}

func (s *voiceStage) holds(devices int32) {
	s.t.Helper()
	s.Until("the number of open devices", func() bool { return s.devices.Load() == devices })
}

// playElsewhere starts the voice message and opens the other room.
func (s *voiceStage) playElsewhere() {
	p := s.win.room.List.Player
	p.Toggle(p.Message("a", s.voice.ID))
	s.Until("playing", func() bool { return p.Playback(s.voice.ID).At > 0 })
	s.switchTo("b")
}

func TestAnUnsentRecordingIsADraftAndQuittingAsksFirst(t *testing.T) {
	s := withVoice(t)
	record := func() {
		s.key(fyne.KeyR, kit.Ctrl|kit.Shift)
		s.Until("recording", func() bool { return s.devices.Load() == 1 })
	}
	record()
	if s.win.quit(); s.closed || !s.Reads("Your voice recording in “Book circle” has not been sent") {
		t.Fatalf("closed %t, and the window says %q", s.closed, s.Words())
	}
	s.holds(0)
	s.picture("voice-quit")
	s.Press(phrase.StayInTray)
	s.win.Raise()
	if s.switchTo("b"); !slices.ContainsFunc(s.win.Words(), func(w Word) bool { return strings.Contains(w.Text, phrase.Draft) }) {
		t.Error("the list shows no draft")
	}
	record()
	s.win.hide()
	s.holds(0)
	s.picture("voice-draft")
	if s.win.quit(); s.closed || !s.Reads("“Book circle” and “Garden”") && !s.Reads("“Garden” and “Book circle”") {
		t.Errorf("closed %t, and the window says %q", s.closed, s.Words())
	}
}

func TestTheShortcutStopsARecordingAndKeepsIt(t *testing.T) {
	s := withVoice(t)
	for _, devices := range []int32{1, 0, 0} {
		s.key(fyne.KeyR, kit.Ctrl|kit.Shift)
		s.holds(devices)
	}
	if !s.win.room.Downloads.Voice.Active() || s.win.notice.Root.Visible() {
		t.Errorf("the window says %q", s.Words())
	}
}

func TestVoiceMessageKeepsPlayingInOtherRoomWithPlayerBar(t *testing.T) {
	s := withVoice(t)
	bar, p := s.win.room.Playing, s.win.room.List.Player
	if s.picture("voice-unplayed"); !p.Playback(s.voice.ID).Unplayed {
		t.Error("the message counts as played")
	}
	s.playElsewhere()
	test.Tap(bar.Speed)
	if got := p.Playback(s.voice.ID); !got.Playing || got.Speed != 1.5 || !bar.Root.Visible() {
		t.Fatalf("the playback is %+v", got)
	}
	s.picture("voice-bar")
	test.Tap(bar.Pause)
	s.holds(0)
	bar.Line.OnTap()
	s.Until("the message", func() bool { return s.win.room.List.Lit == s.voice.ID })
	s.win.room.MessageMenu(s.voice.ID, "", fyne.NewPos(600, 200))
	s.picture("voice-menu")
	s.closeSheets()
	if test.Tap(bar.Close); bar.Root.Visible() || p.Playback(s.voice.ID).Unplayed || !slices.Contains(s.stateNow().Played, s.voice.ID) {
		t.Errorf("after closing the bar, the playback is %+v", p.Playback(s.voice.ID))
	}
}

func TestBackgroundVoicePlaybackStopsWhenMessageEndsOrIsDeleted(t *testing.T) {
	for name, change := range map[string]func([]chat.Message) []chat.Message{
		"ends":       slices.Clone[[]chat.Message],
		"deleted":    func(ms []chat.Message) []chat.Message { ms[0].Hide(); return ms },
		"disappears": func([]chat.Message) []chat.Message { return nil },
	} {
		t.Run(name, func(t *testing.T) {
			s := withVoice(t)
			s.playElsewhere()
			s.node.Mu.Lock()
			s.node.Messages["a"] = change(slices.Clone(s.node.Messages["a"]))
			s.node.Mu.Unlock()
			s.Until("the bar is gone", func() bool {
				if name == "ends" || s.win.room.List.Player.Playback(s.voice.ID).At < 2*time.Second {
					s.exchange.Load().(func([]float32))(make([]float32, audio.Rate/10))
				}
				return !s.win.room.Playing.Root.Visible()
			})
			if s.holds(0); s.win.notice.Root.Visible() {
				t.Errorf("the window says %q", s.Words())
			}
		})
	}
}

// hum returns samples that a working microphone could deliver.
func hum(samples int) []float32 { return slices.Repeat([]float32{0.01}, samples) }

func TestTheMicrophoneIsChosenInTheSettings(t *testing.T) {
	s := withVoice(t)
	used := make(chan string, 1)
	s.win.config.Microphones = func() []string { return []string{"Built in", "Headset"} }
	s.win.config.UseMicrophone = func(name string) audio.Device {
		used <- name
		return s.win.config.Audio
	}
	s.win.rebuild()
	s.win.showSettings()
	unlisted := s.Row(phrase.Microphone)
	s.Until("the microphones", func() bool { return s.Row(phrase.Microphone) != unlisted })
	s.Choose(phrase.Microphone, 2)
	s.closeSheets()
	s.win.room.Editor.ToggleRecording()
	if name := <-used; name != "Headset" {
		t.Errorf("the window records from %q", name)
	}
}

func TestPlayPressedRightAfterStopPlaysTheRecording(t *testing.T) {
	playsRightAfterStop(t, func(bar *fyne.Container) {
		buttons := sheetstest.Find[*kit.Button](bar)
		test.Tap(buttons[0])
	})
}

func TestAClickOnTheWaveformRightAfterStopPlaysTheRecording(t *testing.T) {
	playsRightAfterStop(t, func(bar *fyne.Container) {
		waveform := bar.Objects[0].(fyne.Tappable)
		test.Tap(waveform)
	})
}

// playsRightAfterStop calls click while a recording is being encoded, and waits until the recording plays.
func playsRightAfterStop(t *testing.T, click func(bar *fyne.Container)) {
	t.Helper()
	s := withVoice(t)
	shows := func(text string) bool {
		return slices.ContainsFunc(s.win.Words(), func(w Word) bool { return w.Text == text })
	}
	s.switchTo("b")
	s.key(fyne.KeyR, kit.Ctrl|kit.Shift)
	s.holds(1)
	recorder := s.win.room.Downloads.Voice

	recorder.Finish() // the clip cannot arrive before the next call of Until
	if !shows(phrase.VoicePlay) {
		t.Fatal("there is no button for playing")
	}
	click(recorder.Bar.Root)

	s.Until("playing", func() bool { return shows(phrase.VoicePause) })
}
