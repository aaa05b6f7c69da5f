package terminal

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/client"
)

const stallAfter = 3 * time.Second // time without progress before a stall is explained

// stallMonitor reports when messages stop becoming final. It is used where the output has no delivery ticks.
type stallMonitor struct {
	*loop
	node  *client.Client
	print *Printer

	room      string    // room id
	tentative int       // messages that are not final
	progress  time.Time // when a message last became final, or the wait began
	checking  bool      // checkStall is scheduled
	waitsFor  string    // members named in the last notice
}

func (s *stallMonitor) enter(room string) {
	s.room = room
	s.tentative = 0
	s.waitsFor = ""
}

// noteProgress records the number of tentative messages. final means that a message has just become final.
func (s *stallMonitor) noteProgress(tentative int, final bool) {
	if final || s.tentative == 0 {
		s.progress = time.Now()
	}
	s.tentative = tentative
	if tentative > 0 {
		s.checkLater(stallAfter)
	} else if s.waitsFor != "" {
		s.waitsFor = ""
		s.print.status("all messages are final")
	}
}

func (s *stallMonitor) checkLater(d time.Duration) {
	if !s.checking {
		s.checking = true
		s.after(d, s.checkStall)
	}
}

// checkStall asks the node for which members the room waits.
func (s *stallMonitor) checkStall() {
	s.checking = false
	if s.tentative == 0 {
		return
	}
	if rest := stallAfter - time.Since(s.progress); rest > 0 {
		s.checkLater(rest)
		return
	}
	s.checkLater(stallAfter)
	room := s.room
	s.spawn(func() {
		ctx, cancel := context.WithTimeout(s.ctx, stallAfter)
		defer cancel()
		status, _ := s.node.Status(ctx) // after an error the next check asks again
		i := slices.IndexFunc(status.Rooms, func(r chat.RoomStatus) bool { return r.ID == room })
		if i >= 0 {
			s.post(s.ctx, func() { s.tellStall(status.Rooms[i]) })
		}
	})
}

func (s *stallMonitor) tellStall(r chat.RoomStatus) {
	names := make([]string, len(r.WaitingFor))
	for i, node := range r.WaitingFor {
		names[i] = cmp.Or(r.Titles[node], node)
	}
	waitsFor := strings.Join(names, ", ")
	isNews := waitsFor != "" && waitsFor != s.waitsFor
	if !isNews || s.tentative == 0 || r.ID != s.room {
		return
	}
	s.waitsFor = waitsFor
	s.print.status(fmt.Sprintf("%d not final yet, waiting for %s", s.tentative, waitsFor))
}
