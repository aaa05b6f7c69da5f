package voice

import (
	"bytes"
	"context"
	"crypto/rand"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/audio"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

const (
	maxTakes  = 32      // rooms with an unsent recording
	maxLevels = 256     // recent levels that are kept for drawing while recording
	takeKey   = "take " // followed by a room's ID, the key of its unsent recording
)

// maxUnasked is the length of the longest recording that Escape discards without a question.
const maxUnasked = 3 * time.Second

// take is a recording that has not been sent.
type take struct {
	length   time.Duration
	waveform string
	clip     *audio.Clip // nil until the recording is finished
	stop     func()      // nil unless the microphone is open
	sending  bool        // the take is being sent, or is sent as soon as it is finished
	playSoon func()      // starts the playback that was requested before the recording was finished
	clientID string      // keeps a second attempt to send from making a second message
	draft    chat.Draft
	sent     func()
}

// Node is the part of a node that voice messages need.
type Node interface {
	Files
	AddFile(ctx context.Context, name string, file io.Reader, o chat.FileOptions) (string, error)
	Send(ctx context.Context, d chat.Draft) (chat.Sent, error)
}

// Recorder records voice messages, and keeps an unsent recording for each room.
type Recorder struct {
	*sheets.Host
	Player *Player
	Bar    *Bar

	// Draft returns the message to send the recording with, and a function to call once it is sent.
	Draft func() (d chat.Draft, sent func())
	// Microphone returns the device to record from. If it is nil, that is the player's.
	Microphone func() audio.Device
	// Hidden reports whether the window is hidden, which ends a recording.
	Hidden func() bool
	// OnChange is called when the open room gains or loses its recording.
	OnChange func()
	// OnGone is called when a recording, in any room, has been sent or has turned out to be empty.
	OnGone func()

	node  Node
	shown *present.Snapshot
	takes map[string]*take // by room ID
}

// NewRecorder returns a recorder and its player. The caller must set the exported callbacks of the recorder. If the
// window is being rebuilt, previous is its earlier recorder, which hands over the unsent recordings.
func NewRecorder(
	h *sheets.Host,
	device audio.Device,
	node Node,
	shown *present.Snapshot,
	redraw func(),
	previous *Recorder,
) *Recorder {
	r := previous
	if r == nil {
		r = &Recorder{takes: map[string]*take{}}
	} else {
		r.Player.Stop()
		r.finishAll("")
	}
	r.Bar = newBar(r)
	r.Host = h
	r.node = node
	r.shown = shown
	r.Player = &Player{
		Host:    h,
		Device:  device,
		Node:    node,
		OnStart: func() { r.finishAll("") },
		OnChange: func() {
			redraw()
			r.show()
		},
	}
	return r
}

// Active reports whether the open room has a recording, finished or not.
func (r *Recorder) Active() bool { return r.takes[r.shown.Room] != nil }

// Rooms returns the IDs of the rooms with an unsent recording. r may be nil.
func (r *Recorder) Rooms() []string {
	if r == nil {
		return nil
	}
	return slices.Collect(maps.Keys(r.takes))
}

// Follow updates the recorder and the player after the shown snapshot has changed.
func (r *Recorder) Follow() {
	r.Player.follow(r.shown)
	if room, _ := r.shown.OpenedRoom(); roomtext.MayWrite(&room) {
		r.finishAll(r.shown.Room)
	} else {
		r.finishAll("")
	}
	r.show()
}

func (r *Recorder) show() {
	if r.Bar.set(r.takes[r.shown.Room], r.Player.Playback(takeKey+r.shown.Room)) {
		r.OnChange()
	}
}

// Start begins a recording in the open room.
func (r *Recorder) Start() {
	if r.Active() || len(r.takes) >= maxTakes {
		r.Notice.Fail(present.Busy())
		return
	}
	r.Player.Pause()
	stopped, stop := context.WithCancel(context.Background())
	room := r.shown.Room
	t := &take{stop: stop, clientID: rand.Text()}
	calls := r.Calls
	device := r.Player.Device
	if r.Microphone != nil {
		device = r.Microphone()
	}
	r.takes[room] = t
	r.show()
	var clip *audio.Clip
	var waveform string
	calls.Do(func(ctx context.Context) (err error) {
		defer context.AfterFunc(ctx, stop)()
		clip, err = device.Record(stopped, func(length time.Duration, peak float32) {
			calls.Post(func() { r.progress(t, length, peak) })
		})
		if clip != nil {
			waveform, _ = clip.Waveform() // a failure recurs, and is reported, when the clip is played or sent
		}
		return err
	}, func(err error) {
		stop()
		if r.takes[room] != t {
			return // discarded
		}
		t.stop = nil
		t.clip = clip
		t.waveform = waveform
		t.sending = t.sending && err == nil
		r.Notice.Fail(err)
		if clip == nil {
			delete(r.takes, room)
			r.OnGone()
		} else {
			t.length = clip.Duration()
			if t.sending {
				r.send(t)
			}
			isInSight := room == r.shown.Room && !r.Hidden()
			if t.playSoon != nil && isInSight {
				t.playSoon()
			}
		}
		r.show()
	})
}

func (r *Recorder) progress(t *take, length time.Duration, peak float32) {
	t.length, t.waveform = length, t.waveform[max(len(t.waveform)-maxLevels, 0):]+string([]byte{byte(255 * peak)})
	if r.Hidden() {
		r.finishAll("")
	}
	r.show()
}

// finishAll closes the microphone, unless it records for the given room. It reports whether the microphone was open.
func (r *Recorder) finishAll(except string) (was bool) {
	for room, t := range r.takes {
		if t.stop != nil && room != except {
			t.stop()
			t.stop, was = nil, true
		}
	}
	return was
}

// Finish ends the recording in progress, which can then be heard, sent or discarded. It reports whether there was one.
// r may be nil.
func (r *Recorder) Finish() bool {
	if r == nil {
		return false
	}
	defer r.show()
	return r.finishAll("")
}

// Escape ends the recording in progress, or else discards the open room's recording, after a question if it is long.
// It reports whether there was a recording. r may be nil.
func (r *Recorder) Escape() bool {
	if r == nil {
		return false
	}
	switch t := r.takes[r.shown.Room]; {
	case t == nil || t.sending:
		return false
	case r.Finish():
	case t.length <= maxUnasked:
		r.discard()
	default:
		question := kit.Tr(phrase.VoiceDiscardAsk)
		r.Confirm(question, kit.Tr(phrase.DiscardAbout), kit.Tr(phrase.Discard), func(s *kit.Sheet) {
			s.Hide()
			if r.takes[r.shown.Room] == t {
				r.discard()
			}
		})
	}
	return true
}

func (r *Recorder) discard() {
	r.finishAll("")
	r.stopListening(r.shown.Room)
	delete(r.takes, r.shown.Room)
	r.show()
}

func (r *Recorder) stopListening(room string) {
	if r.Player.track.Key == takeKey+room {
		r.Player.Stop()
	}
}

// toggle plays or pauses the open room's recording.
func (r *Recorder) toggle() {
	r.play(0, func(t Track, _ time.Duration) { r.Player.Toggle(t) })
}

// play is like seek, but waits for a recording that has been stopped and is still being encoded.
func (r *Recorder) play(share float32, start func(Track, time.Duration)) {
	t := r.takes[r.shown.Room]
	if t == nil || t.stop != nil {
		return
	}
	if t.clip == nil {
		t.playSoon = func() { r.seek(share, start) }
		return
	}
	r.seek(share, start)
}

// seek calls to with the open room's finished recording, if there is one, and the position at a share of its length.
func (r *Recorder) seek(share float32, to func(Track, time.Duration)) {
	if t := r.takes[r.shown.Room]; t != nil && t.clip != nil && !t.sending {
		load := func(context.Context) (*audio.Clip, error) { return t.clip, nil }
		to(Track{Key: takeKey + r.shown.Room, load: load}, Position(share, t.length))
	}
}

// Send finishes and sends the open room's recording, and reports whether there is one. After a failure it is kept.
func (r *Recorder) Send() bool {
	t := r.takes[r.shown.Room]
	if t == nil || t.sending {
		return t != nil
	}
	t.sending = true
	t.draft, t.sent = r.Draft()
	r.stopListening(r.shown.Room)
	r.Finish()
	if t.clip != nil {
		r.send(t)
	}
	return true
}

func (r *Recorder) send(t *take) {
	d := t.draft
	node := r.node
	name := zone.Local(r.Calls.Now()).Format("2006-01-02 15.04.05") + ".ogg"
	d.ClientID, d.Text = t.clientID, strings.TrimSpace(d.Text)
	r.Calls.Do(func(ctx context.Context) (err error) {
		d.File, err = node.AddFile(ctx, name, bytes.NewReader(t.clip.Ogg()), chat.FileOptions{Voice: true})
		if err == nil {
			_, err = node.Send(ctx, d)
		}
		return err
	}, func(err error) {
		t.sending = false
		if err == nil {
			if r.takes[d.Room] == t {
				delete(r.takes, d.Room)
			}
			t.sent()
			r.OnGone()
		}
		r.Notice.Fail(err)
		r.show()
	})
}
