// Package voice plays and records voice messages in the window. An audio device is open only while one of them runs.
package voice

import (
	"context"
	"io"
	"time"

	"tertulia/internal/audio"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/sheets"
)

// Playback is the state of one voice message. It is zero for all but the current one.
type Playback struct {
	At      time.Duration
	Playing bool
	Speed   float64
}

// Track is something to play.
type Track struct {
	Key  string // a message's ID, or the key of an unsent recording
	load func(context.Context) (*audio.Clip, error)
}

// Files is the part of a node that provides the files of messages.
type Files interface {
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
}

// Player plays one voice message at a time.
type Player struct {
	*sheets.Host
	Device   audio.Device
	Node     Files
	OnChange func() // a Playback has changed
	OnStart  func() // playing is about to start

	key   string
	state Playback
	extra float64 // the chosen speed minus 1
	stop  func()
	runs  int // counts starts and pauses, so that late reports are ignored

	dragged *Track // nil unless the position is being dragged
}

// Message returns the track of a message.
func (p *Player) Message(room, id string) Track {
	node := p.Node
	return Track{id, func(ctx context.Context) (*audio.Clip, error) {
		return audio.Load(func(w io.Writer) error { return node.ReadFile(ctx, room, id, w) })
	}}
}

// Playback returns the state of the track with the given key. p may be nil.
func (p *Player) Playback(key string) Playback {
	if p == nil || key != p.key {
		return Playback{}
	}
	return p.state
}

// Toggle pauses t if it is playing, and otherwise plays it from where it was paused.
func (p *Player) Toggle(t Track) {
	if was := p.Playback(t.Key); !was.Playing {
		p.PlayFrom(t, was.At)
		return
	}
	p.Pause()
}

// NextSpeed switches the current track t, and later ones, between 1×, 1.5× and 2×.
func (p *Player) NextSpeed(t Track) {
	if p.extra += 0.5; p.extra > 1 {
		p.extra = 0
	}
	if p.state.Speed = 1 + p.extra; p.state.Playing {
		p.PlayFrom(t, p.state.At)
	}
	p.OnChange()
}

// PlayFrom plays t from a position. It first waits for the file, if the node does not have it yet.
func (p *Player) PlayFrom(t Track, at time.Duration) {
	p.OnStart()
	p.Pause()
	run, speed, calls := p.runs, 1+p.extra, p.Calls
	p.key, p.state = t.Key, Playback{at, true, speed}
	p.OnChange()
	p.stop = calls.Try(func(ctx context.Context) error {
		clip, err := t.load(ctx)
		if err != nil {
			return err
		}
		return p.Device.Play(ctx, clip, at, speed, func(at time.Duration) {
			calls.Post(func() {
				if run == p.runs {
					p.state.At = at
					p.OnChange()
				}
			})
		})
	}, func(err error) {
		p.Stop()
		p.Notice.Fail(err)
	})
}

// Drag pauses t at a position that the user is dragging. [Player.Drop] ends the drag.
func (p *Player) Drag(t Track, at time.Duration) {
	p.Pause()
	p.key, p.state, p.dragged = t.Key, Playback{at, false, 1 + p.extra}, &t
	p.OnChange()
}

// Drop plays from the dragged position, unless the track was stopped during the drag. p may be nil.
func (p *Player) Drop() {
	if p != nil && p.dragged != nil {
		p.PlayFrom(*p.dragged, p.state.At)
	}
}

// Pause stops playing and keeps the position.
func (p *Player) Pause() {
	p.dragged = nil
	if p.runs++; p.stop != nil {
		p.stop()
	}
	if p.stop = nil; p.state.Playing {
		p.state.Playing = false
		p.OnChange()
	}
}

// Stop stops playing and forgets the position.
func (p *Player) Stop() {
	if p.Pause(); p.key != "" {
		p.key, p.state = "", Playback{}
		p.OnChange()
	}
}

// follow stops a message whose controls are gone, because it was deleted or is no longer loaded.
func (p *Player) follow(shown *present.Snapshot) {
	if m := shown.Message(p.key); p.key != takeKey+shown.Room && (m == nil || !present.IsVoice(m.File)) {
		p.Stop()
	}
}
