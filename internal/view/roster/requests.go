package roster

import (
	"context"
	"slices"

	"tertulia/chat"
)

// RequestSource is the part of a node that RequestsEndedBy needs.
type RequestSource interface {
	Room(ctx context.Context, ref string) (chat.Room, error)
	Members(ctx context.Context, room string) ([]chat.Member, error)
}

// RequestsEndedBy calls answer, which answers requests to join a room. It returns the names of the newcomers who then are neither
// waiting, refused nor members. That happens if an admission uses up the invite that they share.
func RequestsEndedBy(ctx context.Context, node RequestSource, room string, answer func() error) (names []string, err error) {
	before, _ := node.Room(ctx, room) // answer reports a room that cannot be read
	if err := answer(); err != nil || len(before.Newcomers) < 2 {
		return nil, err
	}
	after, err := node.Room(ctx, room)
	if err != nil {
		return nil, err
	}
	members, err := node.Members(ctx, room)
	if err != nil {
		return nil, err
	}
	for _, n := range before.Newcomers {
		isSame := func(other chat.Newcomer) bool { return other.PeerID == n.PeerID }
		isListed := slices.ContainsFunc(after.Newcomers, isSame) || slices.ContainsFunc(after.Refused, isSame)
		isMember := slices.ContainsFunc(members, func(m chat.Member) bool { return m.PeerID == n.PeerID })
		if !n.Phone && !isListed && !isMember {
			names = append(names, n.Name)
		}
	}
	return names, nil
}
