package voice

import (
	"fmt"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// PlayerBar shows the current voice message, of any room, above the conversation.
type PlayerBar struct {
	OnGo   func(room, id string) // the sender's name was clicked
	OnDone func()                // restores the default focus

	Root                      *fyne.Container
	Line                      *kit.Tappable
	Play, Pause, Speed, Close *kit.Button

	player *Player
	sender string
	clock  string
}

// NewPlayerBar returns a bar that is hidden.
func NewPlayerBar() *PlayerBar {
	b := &PlayerBar{}
	toggle := func() {
		b.player.Toggle(b.player.track)
		b.OnDone()
	}
	b.Play = kit.NewIconButton(kit.Tr(phrase.VoicePlay), theme.MediaPlayIcon(), toggle)
	b.Pause = kit.NewIconButton(kit.Tr(phrase.VoicePause), theme.MediaPauseIcon(), toggle)
	b.Speed = kit.NewIconButton(kit.Tr(phrase.VoiceSpeed), nil, func() { b.player.NextSpeed(b.player.track) })
	b.Close = kit.NewIconButton(kit.Tr(phrase.VoiceClose), theme.CancelIcon(), func() { b.player.Stop() })
	b.Line = &kit.Tappable{
		Paint: kit.Paint{Min: fyne.NewSize(80, 0), Place: b.place},
		OnTap: func() { b.OnGo(b.player.track.room, b.player.track.Key) },
	}
	b.Line.ExtendBaseWidget(b.Line)
	playOrPause := container.NewStack(b.Play, b.Pause)
	row := container.NewBorder(nil, nil, playOrPause, container.NewHBox(b.Speed, b.Close), b.Line)
	underlined := kit.Column(0, kit.Padded(0, 0, 8, 8, row), widget.NewSeparator())
	b.Root = container.NewStack(kit.NewBackground(theme.ColorNameHeaderBackground, 0), underlined)
	b.Root.Hide()
	return b
}

// Set shows the current message of p, or hides the bar if there is none. It reports whether the visibility changed.
func (b *PlayerBar) Set(p *Player, shown *present.Snapshot) bool {
	was, sender := b.Root.Visible(), b.sender
	if p.track.room == "" {
		kit.SetVisible(b.Root, false)
		if f := p.Win.Canvas().Focused(); f == b.Play || f == b.Pause || f == b.Speed || f == b.Close {
			b.OnDone()
		}
		return was
	}
	if m := shown.Message(p.track.Key); m != nil && rowview.Own(m) { // a message is always loaded when it starts
		sender = kit.Tr(phrase.You)
	} else if m != nil {
		sender = markup.VisibleLine(m.Author())
	}
	if clock := rowview.VoiceClock(p.state.At); clock != b.clock || sender != b.sender {
		b.sender, b.clock = sender, clock
		b.Line.Refresh()
	}
	b.player = p
	kit.SetVisible(b.Play, !p.state.Playing)
	kit.SetVisible(b.Pause, p.state.Playing)
	kit.SetVisible(b.Root, true)
	if speed := fmt.Sprintf("%g×", p.state.Speed); speed != b.Speed.Text {
		b.Speed.SetText(speed)
		b.Root.Refresh()
	}
	return !was
}

func (b *PlayerBar) place(size fyne.Size) []fyne.CanvasObject {
	const gap = 8
	s, top := &kit.Sketch{}, (size.Height-kit.TextHeight(kit.TextSizeSmall))/2
	clock := s.RightAligned(b.clock, kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorMuted}, size.Width, top)
	senderInk := kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorText, Bold: true}
	s.Label(b.sender, senderInk, 0, top, max(size.Width-clock-gap, 0))
	return s.Objects
}
