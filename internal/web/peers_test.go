package web

import (
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/node"
	"tertulia/node/invite"
)

func TestMemberReachesAMailboxAtItsWebAddress(t *testing.T) {
	_, text := newHost(t).usesMailbox()
	link := must(invite.ParseMailbox(text))
	link.Node.Addrs = slices.DeleteFunc(link.Node.Addrs, func(a string) bool { return !strings.HasSuffix(a, "/ws") })

	member := startNode(t, node.Config{NodeID: "school"})
	member.ok(member.SetUsername(member.ctx, "Ben"))
	room := must(member.CreateRoom(member.ctx, "Class", chat.Lamport))
	if _, err := member.AddMailbox(member.ctx, chat.MailboxOptions{Room: room.ID, Link: link.String()}); err != nil {
		t.Errorf("by %q: %v", link.Node.Addrs, err)
	}
}
