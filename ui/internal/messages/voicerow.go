package messages

import (
	"fmt"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
	"tertulia/ui/internal/voice"
)

// The layout of a voice message, in points from the left of its card. The speed is below the waveform.
const (
	waveLeft   = files.SizeFileDisc + 10
	speedLeft  = waveLeft + 52
	speedWidth = 44
	dotSize    = 6 // marks a message that has not been played
)

// playable reports whether a click plays f. Otherwise it cancels or repeats the download, as for any file.
func playable(f *chat.File) bool {
	return rowview.IsVoice(f) && (f.State == chat.FileHere || f.State == chat.FileElsewhere)
}

// bindVoice draws a voice message's button, waveform, time and speed.
func (v *rowView) bindVoice(f *chat.File, at fyne.Position, size fyne.Size, m Metrics) {
	const inset = (files.SizeFileDisc - files.SizeFileSign) / 2
	p := v.state.voice
	disc := at.AddXY(0, (size.Height-files.SizeFileDisc)/2)
	status := rowview.FileStatus(kit.Lang(), f)
	icon := theme.MediaPlayIcon()
	if p.Playing {
		icon = theme.MediaPauseIcon()
	}
	if playable(f) {
		button := v.patch(theme.ColorNamePrimary, files.SizeFileDisc/2)
		v.show(button, disc.X, disc.Y, files.SizeFileDisc, files.SizeFileDisc)
		sign := canvas.NewImageFromResource(theme.NewColoredResource(icon, theme.ColorNameForegroundOnPrimary))
		v.show(sign, disc.X+inset, disc.Y+inset, files.SizeFileSign, files.SizeFileSign)
		status = rowview.VoiceClock(max(f.Duration, time.Second))
	} else {
		v.bindDisc(f, disc)
	}
	x := at.X + waveLeft
	y := at.Y + size.Height - m.small
	room := size.Width - waveLeft
	voice.EachBar(f.Waveform, room, float32(p.At)/float32(f.Duration), func(left, top, height float32, played bool) {
		ink := kit.ColorClock
		if played {
			ink = theme.ColorNamePrimary
		}
		v.show(v.patch(ink, 0), x+left, at.Y+top, voice.BarWidth, height)
	})
	if p.Speed > 0 && playable(f) {
		status = rowview.VoiceClock(p.At)
		speed := fmt.Sprintf("%g×", p.Speed)
		bold := fyne.TextStyle{Bold: true}
		width := typeset.TextWidth(speed, kit.TextSizeSmall, bold)
		v.show(v.patch(theme.ColorNameHover, m.small/2), at.X+speedLeft, y, speedWidth, m.small)
		label := v.word(speed, kit.TextSizeSmall, theme.Color(kit.ColorText), bold)
		v.show(label, at.X+speedLeft+(speedWidth-width)/2, y, width, m.small)
	}
	status = typeset.FitLine(status, room, kit.TextSizeSmall, false)
	width := typeset.TextWidth(status, kit.TextSizeSmall, fyne.TextStyle{})
	v.show(v.word(status, kit.TextSizeSmall, theme.Color(kit.ColorClock), fyne.TextStyle{}), x, y, width, m.small)
	if p.Unplayed && !v.row.Mine && playable(f) {
		v.show(v.patch(theme.ColorNamePrimary, dotSize/2), x+width+dotSize, y+(m.small-dotSize)/2, dotSize, dotSize)
	}
}

// tapVoice handles a click at a point in row i, and reports whether the row has a voice message that can be played.
func (l *List) tapVoice(i int, at fyne.Position) bool {
	s := l.Shape(i)
	f := &s.row.File
	if l.Player == nil || !playable(&f.File) {
		return false
	}
	in, track := at.Subtract(s.FileCorner(l.Metrics)), l.Player.Message(f.Room, s.row.Key)
	switch onWave := in.Y < s.file.Height-l.Metrics.small; {
	case onWave && in.X >= waveLeft && in.X < s.file.Width:
		l.Player.PlayFrom(track, time.Duration((in.X-waveLeft)/(s.file.Width-waveLeft)*float32(f.Duration)))
	case in.X >= speedLeft && in.X < speedLeft+speedWidth && l.Player.Playback(track.Key).Speed > 0:
		l.Player.NextSpeed(track)
	default:
		l.Player.Toggle(track)
	}
	return true
}

// grabVoice reports whether a press at a point in row i is on a playable waveform. If so, a drag then seeks.
func (l *List) grabVoice(i int, at fyne.Position) bool {
	s := l.Shape(i)
	f := &s.row.File
	corner := s.FileCorner(l.Metrics)
	left, width := corner.X+waveLeft, s.file.Width-waveLeft
	offWaveform := at.X < left || at.Y-corner.Y >= s.file.Height-l.Metrics.small
	if l.Player == nil || !playable(&f.File) || offWaveform {
		return false
	}
	track := l.Player.Message(f.Room, s.row.Key)
	l.scrub = func(x float32) { l.Player.Drag(track, voice.Position((x-left)/width, f.Duration)) }
	return true
}

// ShowPlayback redraws the rows whose playback has changed.
func (l *List) ShowPlayback() { l.relayout() }
