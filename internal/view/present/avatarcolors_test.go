package present

import (
	"strconv"
	"testing"

	"tertulia/chat"
	"tertulia/internal/view/monogram"
)

func TestMembersHaveDifferentColoursAndKeepThemWhenOthersJoin(t *testing.T) {
	var s Snapshot
	owners := map[int]string{}
	for i := 0; len(s.Members) < monogram.Colors+2; i++ {
		id := strconv.Itoa(i)
		if monogram.Color(id) != 0 {
			continue
		}
		s.Members = append(s.Members, chat.Member{People: []chat.Person{{ID: id, Owner: true}}})
		seats := s.AvatarColors()
		if c := seats.Color(id); owners[c] == "" {
			owners[c] = id
		}
		for c, owner := range owners {
			if seats.Color(owner) != c {
				t.Fatalf("member %d changes the colour of %s", len(s.Members), owner)
			}
		}
		if len(owners) != min(len(s.Members), monogram.Colors) {
			t.Fatalf("%d members have %d colours", len(s.Members), len(owners))
		}
	}
}
