// Package earlier names the messages that a room shows from the rooms that it continues
// (docs/protocol/continuing.md#history).
//
// IDs and positions repeat across rooms. An earlier message therefore gets an ID that also names its own room, and a
// position that sorts before every position of the room that shows it.
package earlier

import (
	"fmt"
	"path/filepath"
	"strconv"
	"strings"

	"tertulia/chat"
)

// MaxRooms is how many earlier rooms a room shows.
const MaxRooms = 64

const (
	roomSeparator = "@"
	roomDigits    = 12
	// positionPrefix is the position of the final index 0, which no message has.
	positionPrefix = chat.BeforeAll + "0000000000000000"
	depthDigits    = 2
	depthLimit     = 0xff // the depth is subtracted from this value, so that older rooms sort first
)

// Is reports whether id is the ID of an earlier message.
func Is(id string) bool { return strings.Contains(id, roomSeparator) }

// ID returns the ID under which a successor shows the message id of the room with the given ID. It returns "" for "".
func ID(id, room string) string {
	if id == "" {
		return ""
	}
	return id + roomSeparator + room[:roomDigits]
}

// Locate returns the room that holds a message which room shows as id, and the message's ID there.
func Locate(room, id string) (holder, idThere string) {
	idThere, holder, isEarlier := strings.Cut(id, roomSeparator)
	if !isEarlier {
		return room, id
	}
	return holder, idThere
}

// ByRoom is like [Locate] for several messages. The result always has an entry for room.
func ByRoom(room string, ids []string) map[string][]string {
	byRoom := map[string][]string{room: nil}
	for _, id := range ids {
		holder, idThere := Locate(room, id)
		byRoom[holder] = append(byRoom[holder], idThere)
	}
	return byRoom
}

// Position returns the position under which a successor shows a position of an earlier room. depth is 1 for the room that
// the successor continues, 2 for the room before that one, and so on.
func Position(position string, depth int) string {
	return fmt.Sprintf("%s%02x%s", positionPrefix, depthLimit-depth, position)
}

// SplitPosition reverses [Position]. For any other position, it returns that position and the depth 0.
func SplitPosition(shown string) (position string, depth int) {
	rest, hasPrefix := strings.CutPrefix(shown, positionPrefix)
	if !hasPrefix || len(rest) <= depthDigits {
		return shown, 0
	}
	stored, err := strconv.ParseUint(rest[:depthDigits], 16, 8)
	if err != nil || stored == depthLimit {
		return shown, 0
	}
	return rest[depthDigits:], depthLimit - int(stored)
}

// Show turns a message of an earlier room into the message that the room successor shows. The result has no index, because
// an index is a place in the successor's own order.
func Show(m *chat.Message, successor string, depth int) {
	m.ID = ID(m.ID, m.RoomID)
	m.ReplyTo = ID(m.ReplyTo, m.RoomID)
	m.Position = Position(m.Position, depth)
	m.RoomID = successor
	m.Index = 0
	m.Hash = ""
}

// FileName returns the name for the signed export of an earlier room, beside the successor's export with the given name.
func FileName(export string, depth int) string {
	extension := filepath.Ext(export)
	return fmt.Sprintf("%s.earlier-%d%s", strings.TrimSuffix(export, extension), depth, extension)
}
