package roster

import (
	"context"
	"slices"
	"testing"

	"tertulia/chat"
)

type door struct {
	waiting []chat.Newcomer
	members []chat.Member
}

func (d *door) Room(context.Context, string) (chat.Room, error) {
	return chat.Room{Newcomers: d.waiting}, nil
}

func (d *door) Members(context.Context, string) ([]chat.Member, error) { return d.members, nil }

func TestAdmissionNamesTheRequestsThatItHasEnded(t *testing.T) {
	d := &door{waiting: []chat.Newcomer{{Name: "Tom", PeerID: "t"}, {Name: "Uma", PeerID: "u"}, {Name: "Vic", PeerID: "v"}}}
	names, err := RequestsEndedBy(t.Context(), d, "a", func() error {
		d.waiting, d.members = d.waiting[2:], []chat.Member{{PeerID: "t"}}
		return nil
	})
	if err != nil || !slices.Equal(names, []string{"Uma"}) {
		t.Errorf("got %q, %v", names, err)
	}
}
