package node

import (
	"fmt"
	"testing"

	"tertulia/chat"
)

// A roll or a vote that is opened right after somebody's first message takes its voters from the room's view.
func TestViewListsANewAuthorAsSoonAsSendReturns(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, _, _ := meeting(t)
		room, err := ana.rooms.FindOpen(t.Context(), lobby)
		noError(t, err)
		for i := range 10 {
			name := fmt.Sprint("Guest ", i)
			_, err := ana.Send(t.Context(), chat.Draft{Room: lobby, Username: name, Text: "Good evening"})
			noError(t, err)
			_, _, err = room.View().PersonCalled(name)
			noError(t, err)
		}
	})
}
