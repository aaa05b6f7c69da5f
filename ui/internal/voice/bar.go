package voice

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// MicrophoneIcon is the icon of the button that starts a recording.
var MicrophoneIcon = kit.PathIcon("microphone", `M9 5a3 3 0 0 1 6 0v6a3 3 0 0 1-6 0zM5 11h2a5 5 0 0 0 10 0h2a7 7 0 0 1-6 6.9V22h-2v-4.1A7 7 0 0 1 5 11z`)

// Sizes of a waveform, in points.
const (
	BarWidth   = 2
	WaveHeight = 22
	barPitch   = 4
	clockWidth = 52 // before the waveform of a recording
)

// EachBar calls draw for each bar of a waveform of the given width, with its position and height, and with whether it
// lies within the played share, which is from 0 to 1.
func EachBar(waveform string, width, played float32, draw func(x, y, height float32, played bool)) {
	n := int(width / barPitch)
	for i := range n {
		var level byte
		from := i * len(waveform) / n
		for j := from; j < min(max((i+1)*len(waveform)/n, from+1), len(waveform)); j++ {
			level = max(level, waveform[j])
		}
		height := BarWidth + (WaveHeight-BarWidth)*float32(level)/255
		draw(float32(i*barPitch), (WaveHeight-height)/2, height, float32(i) < played*float32(n))
	}
}

// Position returns the time at a share of a waveform. A share outside the waveform gives its nearer end.
func Position(share float32, length time.Duration) time.Duration {
	return time.Duration(float64(min(max(share, 0), 1)) * float64(length))
}

// Bar shows the open room's recording above the composer.
type Bar struct {
	Root                       *fyne.Container
	discard, stop, play, pause *kit.Button
	wave                       *wave
}

// wave draws the length and the waveform of a recording. A click or a drag seeks.
type wave struct {
	kit.Paint

	waveform   string
	length, at time.Duration
	recording  bool
	recorder   *Recorder
}

func newBar(r *Recorder) *Bar {
	b := &Bar{
		discard: kit.NewIconButton(kit.Tr(phrase.VoiceDiscard), theme.DeleteIcon(), r.discard),
		stop:    kit.NewIconButton(kit.Tr(phrase.VoiceStop), theme.MediaStopIcon(), func() { r.Finish() }),
		play:    kit.NewIconButton(kit.Tr(phrase.VoicePlay), theme.MediaPlayIcon(), r.toggle),
		pause:   kit.NewIconButton(kit.Tr(phrase.VoicePause), theme.MediaPauseIcon(), r.toggle),
		wave:    &wave{recorder: r},
	}
	b.wave.Min, b.wave.Place = fyne.NewSize(120, 36), b.wave.place
	b.wave.ExtendBaseWidget(b.wave)
	b.Root = container.NewBorder(nil, nil, container.NewStack(b.stop, b.play, b.pause), b.discard, b.wave)
	b.Root.Hide()
	return b
}

// set shows t, or hides the bar if t is nil. It reports whether the visibility changed.
func (b *Bar) set(t *take, p Playback) bool {
	was := b.Root.Visible()
	if t == nil {
		kit.SetVisible(b.Root, false)
		return was
	}
	w := b.wave
	w.waveform = t.waveform
	w.length = t.length
	w.at = p.At
	w.recording = t.stop != nil
	kit.SetVisible(b.stop, w.recording)
	kit.SetVisible(b.play, !w.recording && !p.Playing)
	kit.SetVisible(b.pause, p.Playing)
	kit.SetVisible(b.Root, true)
	w.Refresh()
	return !was
}

func (w *wave) place(size fyne.Size) []fyne.CanvasObject {
	waveform := w.waveform
	width := size.Width - clockWidth
	shown := w.length
	clock, ahead := theme.Color(kit.ColorText), theme.Color(kit.ColorClock)
	if w.recording { // the newest levels enter from the right
		clock, ahead = theme.Color(theme.ColorNameError), theme.Color(theme.ColorNameError)
		n := max(int(width/barPitch), 0)
		waveform = (string(make([]byte, n)) + waveform)[len(waveform):]
	} else if w.at > 0 {
		shown = w.at
	} else {
		shown = max(shown, time.Second)
	}
	text := kit.SetText(kit.NewText(kit.TextSizeBody), rowview.VoiceClock(shown), clock)
	objects := []fyne.CanvasObject{kit.Put(text, 4, 0, clockWidth-4, size.Height)}
	EachBar(waveform, width, float32(w.at)/float32(max(w.length, 1)), func(x, y, height float32, played bool) {
		bar := canvas.NewRectangle(ahead)
		if played {
			bar.FillColor = theme.Color(theme.ColorNamePrimary)
		}
		objects = append(objects, kit.Put(bar, clockWidth+x, y+(size.Height-WaveHeight)/2, BarWidth, height))
	})
	return objects
}

func (w *wave) shareAt(at fyne.Position) float32 {
	return (at.X - clockWidth) / max(w.Size().Width-clockWidth, 1)
}

// Tapped implements fyne.Tappable.
func (w *wave) Tapped(e *fyne.PointEvent) {
	w.recorder.play(w.shareAt(e.Position), w.recorder.Player.PlayFrom)
}

// Dragged implements fyne.Draggable.
func (w *wave) Dragged(e *fyne.DragEvent) {
	w.recorder.seek(w.shareAt(e.Position), w.recorder.Player.Drag)
}

// DragEnd implements fyne.Draggable.
func (w *wave) DragEnd() { w.recorder.Player.Drop() }
