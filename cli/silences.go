package cli

import (
	"slices"
	"time"

	"tertulia/chat"
)

// silences holds back the news that a node does not answer, until that has lasted for chat.BriefSilence.
type silences []silence // the oldest first

type silence struct {
	event chat.Event
	until time.Time
}

// swallow takes each event, and reports whether people are not told of it now.
func (s *silences) swallow(e chat.Event) bool {
	if e.Type != chat.EventPeer {
		return false
	}
	before := len(*s)
	switch state := chat.PeerState(e.State); state {
	case chat.PeerSuspected:
		*s = append(*s, silence{e, time.Now().Add(chat.BriefSilence)})
		return true
	case chat.PeerConnected, chat.PeerLeft:
		*s = slices.DeleteFunc(*s, func(x silence) bool { return x.event.NodeID == e.NodeID })
		return state == chat.PeerConnected && len(*s) < before
	case chat.PeerJoined, chat.PeerForked:
	}
	return false
}

// due delivers when the oldest silence is not brief any more. It is nil while there is none.
func (s *silences) due() <-chan time.Time {
	if len(*s) == 0 {
		return nil
	}
	return time.After(time.Until((*s)[0].until))
}

// pop removes the oldest silence, and returns its event.
func (s *silences) pop() chat.Event {
	e := (*s)[0].event
	*s = (*s)[1:]
	return e
}
