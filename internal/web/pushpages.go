package web

import (
	"context"
	"sync"
	"time"
)

// openPages finds out whether a subscriber is looking at a page. It is safe for concurrent use.
type openPages struct {
	sessions *sync.Map // the server's page sessions, by ticket
	visible  sync.Map  // by *pageUser: whether the page was visible at its last push call
}

func (p *openPages) setVisible(v *pageUser, visible bool) {
	if _, known := p.visible.Swap(v, visible); !known {
		context.AfterFunc(v.ctx, func() { p.visible.Delete(v) })
	}
}

// subscriber identifies a phone user in a room or, with an empty room, one browser of the node's owner.
type subscriber struct{ room, person string }

// watching returns the people who have a visible page, with the time of that page's last frame. A phone that is locked
// or loses its network may not report that, so a page counts only until it is away.
func (p *openPages) watching() map[subscriber]time.Time {
	heard := make(map[subscriber]time.Time)
	for _, session := range p.sessions.Range {
		v := session.(*pageSession)
		visible, reported := p.visible.Load(v.pageUser)
		if !reported { // a page with notifications off makes no push call, but still reports whether it is seen
			visible = v.session.Seen()
		}
		who := subscriber{v.RoomID, v.Person.ID}
		if last, away := v.conn.Heard(); visible.(bool) && !away && last.After(heard[who]) {
			heard[who] = last
		}
	}
	return heard
}
