package earlier

import (
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
)

func TestEarlierPositionsSortBeforeTheFirstMessageWithOlderRoomsFirst(t *testing.T) {
	const first, tentative = "000000000000000001", "01ffffffffffffffff"
	positions := []string{
		chat.BeforeAll,
		Position(first, MaxRooms),
		Position(tentative, 2),
		Position(first, 1),
		Position(tentative, 1),
		first,
	}
	if !slices.IsSorted(positions) {
		t.Errorf("not sorted: %q", positions)
	}
	if position, depth := SplitPosition(Position(tentative, 2)); position != tentative || depth != 2 {
		t.Errorf("got %q at depth %d", position, depth)
	}
	for _, own := range []string{"", chat.BeforeAll, positionPrefix, first, positionPrefix + "zz00"} {
		if position, depth := SplitPosition(own); position != own || depth != 0 {
			t.Errorf("%q became %q at depth %d", own, position, depth)
		}
	}
}

func TestAnEarlierIDLeadsBackToItsRoom(t *testing.T) {
	old := strings.Repeat("ab", 32)
	if room, id := Locate("lobby", ID("tag/7", old)); !strings.HasPrefix(old, room) || id != "tag/7" {
		t.Errorf("got %q in %q", id, room)
	}
	if room, id := Locate("lobby", "tag/7"); room != "lobby" || id != "tag/7" {
		t.Errorf("got %q in %q", id, room)
	}
}
