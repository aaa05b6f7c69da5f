//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/internal/web/view"
	"tertulia/internal/web/webtest"
)

// openPupil opens a page from an address of its own, and has it look at the room. Every second phone is an iPhone.
func openPupil(ctx context.Context, url string, i int) (*webtest.Page, error) {
	from := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 1, byte(i/250), byte(i%250+1))}}
	who := webtest.Person{Name: fmt.Sprintf("Pupil %d", i), Zone: "America/Sao_Paulo", FastBeats: true, Chrome: i%2 == 1, Client: &http.Client{Transport: &http.Transport{DialContext: from.DialContext}}}
	p, err := webtest.Open(ctx, url, who)
	if err == nil {
		err = p.Until(func() bool { return p.Aim.Kind != "" })
	}
	if err != nil {
		return nil, err
	}
	if len(p.Rows) < 15 && p.Head.Older { // the rows do not fill the screen
		return p, p.Say(p.Look(), webtest.Object{"call": "older"})
	}
	return p, p.Say(p.Look())
}

// beat sends heartbeats for a page that may have stopped reading, at the pace that the pages were last told.
func beat(p *webtest.Page) {
	period := max(4500*time.Millisecond, time.Duration(nodeBeat.Load()))
	time.AfterFunc(period/2+rand.N(period/2), func() {
		if p.Say(nil) == nil {
			beat(p)
		}
	})
}

// nodeBeat is the interval of the heartbeats that a node has last announced, or 0.
var nodeBeat atomic.Int64

// pupilPage plays the part of a page that reads. Only the first one builds the rows, because a real phone does
// that on a processor of its own.
type pupilPage struct {
	*webtest.Page
	replyAt float64 // the part of a long interval of heartbeats after which the page replies

	mu           sync.Mutex // guards what follows
	said, toldAt time.Time
	mark, told   string
	confirming   bool // a read receipt is scheduled
}

// next reads a message from the node, and reports whether it has the row with the given text.
func (l *pupilPage) next(whole bool, text *atomic.Pointer[string]) (has string, err error) {
	var message []byte
	if whole {
		err = l.Next()
	} else if message, err = l.Read(&l.Bytes); err == nil {
		var frame struct {
			BeatMS *int
			View   struct {
				Head *view.Head
				Read *string
			}
		}
		frame.BeatMS, frame.View.Head, frame.View.Read = &l.BeatMS, &l.Head, &l.Mark
		err = json.Unmarshal(message, &frame)
	}
	if awaited := text.Load(); awaited != nil && (whole && l.Row(*awaited) != nil || bytes.Contains(message, []byte(`"text":"`+*awaited+`"`))) {
		has = *awaited
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.mark = l.Mark; l.mark != l.told && !l.confirming {
		delay := time.Second - time.Since(l.toldAt)
		if l.Head.ReadMS > 0 {
			delay = rand.N(time.Duration(l.Head.ReadMS) * time.Millisecond)
		}
		l.confirming = true
		time.AfterFunc(delay, l.confirm)
	}
	return has, err
}

// confirm sends a read receipt.
func (l *pupilPage) confirm() {
	l.mu.Lock()
	l.confirming, l.told, l.toldAt, l.said = false, l.mark, time.Now(), time.Now()
	call := webtest.Object{"call": "read", "text": l.mark}
	l.mu.Unlock()
	l.Say(call)
}

// heard answers a frame with a heartbeat if the page has been silent for long.
func (l *pupilPage) heard() {
	interval := time.Duration(l.BeatMS) * time.Millisecond
	nodeBeat.Store(int64(interval))
	l.mu.Lock()
	defer l.mu.Unlock()
	if time.Since(l.said) > max(3200*time.Millisecond, time.Duration(l.replyAt*float64(interval))) {
		l.said = time.Now()
		go l.Say(nil)
	}
}
