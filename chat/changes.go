package chat

import "maps"

// Changes tells a client which of a node's data it must read again. The zero value means that only Status
// changed.
type Changes struct {
	All  bool  // anything may have changed: the client connected or disconnected
	Lost error // with All, the reason why the client is disconnected
	Node bool  // View (other than its rooms) or a room's Members changed
	// Rooms maps the ID of each changed room to the first Position at which messages may have changed or
	// moved. The position is "" if no message did.
	Rooms map[string]string
}

// And merges c with the later changes d.
func (c Changes) And(d Changes) Changes {
	both := Changes{All: c.All || d.All, Lost: c.Lost, Node: c.Node || d.Node, Rooms: maps.Clone(c.Rooms)}
	if d.All {
		both.Lost = d.Lost
	}
	for room, from := range d.Rooms {
		if both.Rooms == nil {
			both.Rooms = make(map[string]string)
		}
		both.Rooms[room] = FirstOf(both.Rooms[room], from)
	}
	return both
}

// FirstOf returns the lower of two positions, ignoring an empty one.
func FirstOf(a, b string) string {
	if a == "" || b != "" && b < a {
		return b
	}
	return a
}

// Tell sends c on to, a channel of capacity 1, merging it with any value not yet received. It never blocks,
// and a slow receiver misses nothing. Calls for the same channel must not be concurrent.
func (c Changes) Tell(to chan Changes) {
	select {
	case waiting := <-to:
		c = waiting.And(c)
	default:
	}
	to <- c
}
