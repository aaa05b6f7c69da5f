package fakenode

import (
	"context"

	"tertulia/chat"
)

// ConfirmClaim implements chat.Claims. It ends all claims of the room.
func (n *Node) ConfirmClaim(_ context.Context, room, person, number string) error {
	return n.Do("confirm "+person+" by "+number, func() { n.endClaims(room) })
}

// RefuseClaim implements chat.Claims. It ends all claims of the room.
func (n *Node) RefuseClaim(_ context.Context, room, person string) error {
	return n.Do("deny "+person, func() { n.endClaims(room) })
}

// MergePeople implements chat.Claims. It only records the call.
func (n *Node) MergePeople(_ context.Context, _, person, into string) error {
	return n.Do("merge "+person+" into "+into, func() {})
}

// SignOut implements chat.SignOuts. With a number, it ends all claims of the room.
func (n *Node) SignOut(_ context.Context, room, person, number string) error {
	if number == "" {
		return n.Do("sign out "+person, func() {})
	}
	return n.Do("sign out "+person+" and confirm "+number, func() { n.endClaims(room) })
}

func (n *Node) endClaims(room string) {
	n.ChangeRoom(room, func(r *chat.Room) { r.Claims = nil })
}
