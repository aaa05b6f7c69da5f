package messages

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/ui/internal/sheetstest"
	"tertulia/ui/internal/voice"
)

func TestDraggingAWaveformSeeksAndSelectsNoText(t *testing.T) {
	stage := sheetstest.New(t, locale.English)
	l, _ := newListWindow(t)
	l.Player = &voice.Player{Host: stage.Host, Node: stage.Node, OnChange: l.ShowPlayback, OnStart: func() {}}
	ms := said("a caption")
	ms[0].File = &chat.File{Name: "a.ogg", State: chat.FileHere, Duration: time.Minute, Waveform: "abc"}
	l.SetRows(rowsOf(ms), false, false)
	i := len(l.Rows) - 1
	s, m := l.Shape(i), mouse{t, l}
	corner := s.FileCorner(l.Metrics)
	var press fyne.Position
	for press = fyne.NewPos(corner.X+waveLeft+4, 0); press.Y < l.Size().Height; press.Y++ {
		if what, _, _, _ := l.SpotAt(press); what == SpotFile {
			break
		}
	}
	m.down(press.AddXY(0, 8), 0)
	m.drag(fyne.NewPos(corner.X+waveLeft+(s.file.Width-waveLeft)/2, l.Size().Height))
	if p := l.Player.Playback(ms[0].ID); p.At.Round(time.Second) != 30*time.Second || p.Playing || l.SelectedText() != "" {
		t.Errorf("during the drag, the playback is %+v and %q is selected", p, l.SelectedText())
	}
	m.up()
	if l.DragEnd(); !l.Player.Playback(ms[0].ID).Playing {
		t.Error("the message does not play after the drag")
	}
}
