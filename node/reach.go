package node

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/invite"
)

var _ chat.Internet = (*Node)(nil)

var errInternetOwner = chat.Errorf(chat.CodeForbidden,
	"Only the owner of this computer can change how it finds people.")

// SetInternet implements chat.Internet.
func (n *Node) SetInternet(ctx context.Context, on bool) error {
	if !host.IsOwner(ctx) {
		return errInternetOwner
	}
	wasOn, _ := n.host.InternetChoice()
	n.reporter.HasDeclinedSearch.Store(!wasOn && !on)
	return n.host.ChooseInternet(ctx, on)
}

// LinkReach implements chat.Internet.
func (n *Node) LinkReach(ctx context.Context, link string) (chat.LinkReach, error) {
	if !host.IsOwner(ctx) {
		return chat.LinkReach{}, errInternetOwner
	}
	if code, err := invite.ParseDevice(link); err == nil {
		return n.reporter.LinkReach(ctx, code.Node), nil
	}
	l, err := invite.Parse(link, n.host.Now())
	if err != nil {
		return chat.LinkReach{}, err
	}
	return n.reporter.InviteReach(ctx, l), nil
}
