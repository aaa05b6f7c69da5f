// Package voice plays and records voice messages in the window. An audio device is open only while one of them runs.
package voice

import (
	"context"
	"io"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/audio"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/sheets"
)

// maxPlayed is how many played messages are remembered.
const maxPlayed = 500

// checkEvery is how much of a message is played between checks that it still exists.
const checkEvery = time.Second

// Playback is the state of one voice message. Apart from Unplayed, it is zero for all but the current one.
type Playback struct {
	At       time.Duration
	Playing  bool
	Speed    float64
	Unplayed bool
}

// Track is something to play.
type Track struct {
	Key  string // a message's ID, or the key of an unsent recording
	room string // the message's room; "" for an unsent recording
	load func(context.Context) (*audio.Clip, error)
}

// Files is the part of a node that provides messages and their files.
type Files interface {
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
}

// Player plays one voice message at a time.
type Player struct {
	*sheets.Host
	Device   audio.Device
	Node     Files
	OnChange func()    // a Playback has changed
	OnStart  func()    // playing is about to start
	Played   *[]string // IDs of the messages that were played, oldest first; may be nil
	OnPlayed func()    // Played has changed

	track Track // the current one, or zero
	state Playback
	extra float64 // the chosen speed minus 1
	stop  func()
	runs  int // counts starts and pauses, so that late reports are ignored

	dragged  bool // the position is being dragged
	checking bool // a call of check is waiting for the node
}

// Message returns the track of a message.
func (p *Player) Message(room, id string) Track {
	node := p.Node
	return Track{id, room, func(ctx context.Context) (*audio.Clip, error) {
		return audio.Load(func(w io.Writer) error { return node.ReadFile(ctx, room, id, w) })
	}}
}

// Playback returns the state of the track with the given key. p may be nil.
func (p *Player) Playback(key string) Playback {
	switch {
	case p == nil:
		return Playback{}
	case key != p.track.Key:
		return Playback{Unplayed: p.unplayed(key)}
	}
	return p.state
}

func (p *Player) unplayed(id string) bool { return p.Played != nil && !slices.Contains(*p.Played, id) }

// progress records that the current track has been played up to a position.
func (p *Player) progress(at time.Duration) {
	if p.track.room != "" && p.unplayed(p.track.Key) {
		*p.Played = slices.Concat((*p.Played)[max(len(*p.Played)+1-maxPlayed, 0):], []string{p.track.Key})
		p.OnPlayed()
	}
	if at/checkEvery != p.state.At/checkEvery { // no snapshot reports that a message has disappeared from another room
		p.check()
	}
	p.state.At = at
	p.OnChange()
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
	p.extra += 0.5
	if p.extra > 1 {
		p.extra = 0
	}
	p.state.Speed = 1 + p.extra
	if p.state.Playing {
		p.PlayFrom(t, p.state.At)
	}
	p.OnChange()
}

// PlayFrom plays t from a position. It first waits for the file, if the node does not have it yet.
func (p *Player) PlayFrom(t Track, at time.Duration) {
	p.OnStart()
	p.Pause()
	run := p.runs
	speed := 1 + p.extra
	calls := p.Calls
	p.track, p.state = t, Playback{At: at, Playing: true, Speed: speed}
	p.OnChange()
	p.stop = calls.Try(func(ctx context.Context) error {
		clip, err := t.load(ctx)
		if err != nil {
			return err
		}
		return p.Device.Play(ctx, clip, at, speed, func(at time.Duration) {
			calls.Post(func() {
				if run == p.runs {
					p.progress(at)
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
	p.track = t
	p.state = Playback{At: at, Speed: 1 + p.extra}
	p.dragged = true
	p.OnChange()
}

// Drop plays from the dragged position, unless the track was stopped during the drag. p may be nil.
func (p *Player) Drop() {
	if p != nil && p.dragged {
		p.PlayFrom(p.track, p.state.At)
	}
}

// Pause stops playing and keeps the position.
func (p *Player) Pause() {
	p.dragged = false
	p.runs++
	if p.stop != nil {
		p.stop()
	}
	p.stop = nil
	if p.state.Playing {
		p.state.Playing = false
		p.OnChange()
	}
}

// Stop stops playing and forgets the position.
func (p *Player) Stop() {
	p.Pause()
	if p.track.Key != "" {
		p.track, p.state = Track{}, Playback{}
		p.OnChange()
	}
}

// follow stops a message that was deleted, and an unsent recording whose room is no longer open.
func (p *Player) follow(shown *present.Snapshot) {
	switch m := shown.Message(p.track.Key); {
	case p.track.room == "" && p.track.Key != takeKey+shown.Room, m != nil && !rowview.IsVoice(m.File):
		p.Stop()
	case m == nil:
		p.check()
	}
}

// check asks the node for the current message, and stops it if it was deleted or has disappeared.
func (p *Player) check() {
	t, node := p.track, p.Node
	if t.room == "" || p.checking {
		return
	}
	p.checking = true
	var page chat.Page
	p.Calls.Do(func(ctx context.Context) (err error) {
		page, err = node.Page(ctx, chat.PageQuery{Room: t.room, Around: t.Key, Limit: 1})
		return err
	}, func(err error) {
		p.checking = false
		exists := slices.ContainsFunc(page.Messages, func(m chat.Message) bool {
			return m.ID == t.Key && rowview.IsVoice(m.File)
		})
		isAnswered := err == nil || chat.CodeOf(err) == chat.CodeNotFound
		if isAnswered && !exists && t.Key == p.track.Key {
			p.Stop()
		}
	})
}
