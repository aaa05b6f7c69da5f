package voice

import (
	"bytes"
	"context"
	"io"
	"math"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/audio"
	"tertulia/internal/locale"
	"tertulia/internal/testing/testenv"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/sheetstest"
)

const spoken = 2 * time.Second

// studio is a recorder whose microphone delivers two seconds of a tone and then nothing. Its speaker takes half a second.
type studio struct {
	*sheetstest.Stage
	r       *Recorder
	shown   present.Snapshot
	devices atomic.Int32 // how many are open
	ogg     []byte       // the last file that was added
	drafts  chan chat.Draft
}

func newStudio(t *testing.T) *studio {
	s := &studio{Stage: sheetstest.New(t, locale.English), drafts: make(chan chat.Draft, 1)}
	s.shown = s.Shown
	s.r = NewRecorder(s.Host, s.open, s, &s.shown, func() {}, nil)
	s.r.Hidden, s.r.OnChange, s.r.OnGone = func() bool { return false }, func() {}, func() {}
	s.r.Draft = func() (chat.Draft, func()) { return chat.Draft{Room: s.shown.Room}, func() {} }
	s.r.Bar.wave.Resize(fyne.NewSize(clockWidth+200, 36))
	return s
}

func (s *studio) open(capture bool, exchange func([]float32)) (func(), error) {
	samples := make([]float32, audio.Rate/2)
	if capture {
		samples = make([]float32, spoken*audio.Rate/time.Second)
		for i := range samples {
			samples[i] = float32(math.Sin(float64(i)/20) / 2)
		}
	}
	exchange(samples)
	s.devices.Add(1)
	return func() { s.devices.Add(-1) }, nil
}

func (s *studio) AddFile(_ context.Context, name string, file io.Reader, _ chat.FileOptions) (_ string, err error) {
	s.ogg, err = io.ReadAll(file)
	return name, err
}

func (s *studio) ReadFile(_ context.Context, _, _ string, w io.Writer) error {
	_, err := w.Write(s.ogg)
	return err
}

func (s *studio) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	return s.Node.Page(ctx, q)
}

func (s *studio) Send(_ context.Context, d chat.Draft) (chat.Sent, error) {
	s.drafts <- d
	return chat.Sent{}, nil
}

func (s *studio) switchTo(room string) {
	s.Session.OpenRoom(room, present.Place{})
	s.Until("the room", func() bool { return s.Shown.Room == room })
	s.shown = s.Shown
	s.r.Follow()
}

func (s *studio) record() {
	s.r.Start()
	s.Until("the tone is recorded", func() bool { return s.r.Bar.wave.length == spoken })
}

func (s *studio) finish() {
	test.Tap(s.r.Bar.stop)
	s.Until("the recording is finished", func() bool { return s.r.takes["a"].clip != nil })
}

func (s *studio) waitForIdle() {
	s.T.Helper()
	s.Until("no device is open", func() bool { return s.devices.Load() == 0 })
}

// sendsAll sends the recording, and checks that it goes to the room "a" at its full length.
func (s *studio) sendsAll() {
	s.T.Helper()
	if !s.r.Bar.Root.Visible() || !s.r.Bar.play.Visible() || !s.r.Send() {
		s.T.Fatal("no finished recording is shown")
	}
	s.Until("the recording is sent", func() bool { return !s.r.Active() })
	clip, err := audio.Convert(bytes.NewReader(s.ogg))
	if err != nil {
		s.T.Fatal(err)
	}
	if d := <-s.drafts; d.Room != "a" || clip.Duration() != spoken {
		s.T.Errorf("%s went to the room %q", clip.Duration(), d.Room)
	}
}

func TestSwitchingRoomsClosesTheMicrophoneAndKeepsTheRecordingInItsRoom(t *testing.T) {
	s := newStudio(t)
	s.record()
	s.switchTo("b")
	s.waitForIdle()
	if s.r.Bar.Root.Visible() || s.r.Send() {
		t.Error("the other room has the recording")
	}
	s.record()
	test.Tap(s.r.Bar.discard)
	s.waitForIdle()
	s.switchTo("a")
	s.sendsAll()
}

func TestARecordingThatIsSentJustBeforeASwitchGoesToItsRoom(t *testing.T) {
	s := newStudio(t)
	s.record()
	s.r.Send()
	s.shown.Room = "b" // before the microphone has closed
	s.r.Follow()
	s.Until("the recording is sent", func() bool { return len(s.r.takes) == 0 })
	if d := <-s.drafts; d.Room != "a" {
		t.Errorf("the recording went to the room %q", d.Room)
	}
}

func TestSwitchingRoomsStopsPlayingAnUnsentRecording(t *testing.T) {
	s := newStudio(t)
	s.record()
	s.finish()
	p, key := s.r.Player, takeKey+"a"
	test.Tap(s.r.Bar.play)
	s.Until("playing", func() bool { return p.Playback(key).At > 0 })
	if s.r.Follow(); !p.Playback(key).Playing {
		t.Error("a snapshot of the same room stops playing")
	}
	if s.switchTo("b"); p.Playback(key) != (Playback{}) {
		t.Errorf("after the switch, the playback is %+v", p.Playback(key))
	}
	s.waitForIdle()
}

func TestAMicrophoneThatFailsLeavesWhatWasRecorded(t *testing.T) {
	if !testenv.Long() {
		t.Skip("a silent device counts as lost after ten seconds")
	}
	s := newStudio(t)
	s.record()
	s.Until("the failure is shown", func() bool { return strings.Contains(s.Host.Notice.Text.String(), "microphone has stopped") })
	s.waitForIdle()
	s.sendsAll()
}

func TestDraggingTheWaveformSeeksAndPlaysOnRelease(t *testing.T) {
	s := newStudio(t)
	w := s.r.Bar.wave
	drag := func(share float32) Playback {
		w.Dragged(&fyne.DragEvent{PointEvent: fyne.PointEvent{Position: fyne.NewPos(clockWidth+share*(w.Size().Width-clockWidth), 0)}})
		return s.r.Player.Playback(takeKey + "a")
	}
	s.record()
	drag(0.5)
	if w.DragEnd(); !w.recording {
		t.Fatal("a drag ends the recording")
	}
	s.finish()
	for share, want := range map[float32]time.Duration{-1: 0, 0.25: spoken / 4, 3: spoken} {
		if got := drag(share); got.At != want || got.Playing || w.at != want {
			t.Errorf("at %v of the waveform, the playback is %+v", share, got)
		}
	}
	drag(0.5)
	w.DragEnd()
	s.Until("playing from the middle", func() bool { return w.at == spoken*3/4 })

	drag(3)
	w.DragEnd()
	s.Until("the end", func() bool { return w.at == 0 })
	if text := s.Host.Notice.Text.String(); text != "" {
		t.Errorf("playing from the end shows %q", text)
	}

	drag(0.5)
	s.switchTo("b")
	if w.DragEnd(); s.r.Player.Playback(takeKey + "a").Playing {
		t.Error("the recording plays in another room")
	}
}
