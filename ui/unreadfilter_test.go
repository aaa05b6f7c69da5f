package ui

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/drawtest"
)

func TestUnreadFilterListsUnreadRoomsAndOpenRoomUntilEscape(t *testing.T) {
	_, s := inRooms(t)
	s.chooseFor("b", phrase.ArchiveRoom)
	s.lists("acde")
	test.Tap(s.win.rooms.Unread)
	want := "a"
	for _, id := range []string{"c", "d", "e", "b"} {
		if present.IsUnread(s.room(id)) {
			want += id
		}
	}
	if len(want) < 2 || len(want) == 5 {
		t.Fatalf("the sample rooms %q do not test the filter", want)
	}
	s.lists(want)
	drawtest.SavePicture(t, "unread-filter", s.win.win.Canvas().Capture())
	s.win.escape()
	s.lists("acde")
}
