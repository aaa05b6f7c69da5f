package api

import (
	"context"
	"net"
	"net/http"
	"net/netip"
	"time"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

var errNotLocal = chat.Errorf(chat.CodeForbidden, "This can only be done on the node's own computer.")

// phoneService implements the calls for phones. guestGate keeps out guests without an owner's link.
type phoneService struct {
	node    chat.Phones        // nil if the node lacks these calls
	lasting chat.LastingPhones // nil if the node lacks that call
}

func (s phoneService) OpenPhones(
	ctx context.Context,
	req *connect.Request[pb.OpenPhonesRequest],
) (*connect.Response[pb.OpenPhonesResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoPhones
	}
	o := chat.PhoneOptions{
		Room:      req.Msg.GetRoom(),
		Mine:      req.Msg.GetMine(),
		Local:     req.Msg.GetLocal(),
		Projector: req.Msg.GetProjector(),
		Expires:   time.Duration(req.Msg.GetExpiresMs()) * time.Millisecond,
	}
	if o.Local && !isLocalCaller(ctx, req.Peer().Addr) {
		return nil, errNotLocal
	}
	if !o.Mine {
		o.Room = roomRef(o.Room)
	}
	open := s.node.OpenPhones
	if s.lasting != nil && req.Msg.GetKeep() {
		roomOnly := chat.PhoneOptions{Room: o.Room}
		if o != roomOnly {
			return nil, chat.Errorf(chat.CodeInvalid,
				"Only a room's code can be made permanent, and no expiry time can be set with it.")
		}
		open = func(ctx context.Context, o chat.PhoneOptions) (chat.PhoneAddress, error) {
			return s.lasting.KeepPhones(ctx, o.Room)
		}
	}
	address, err := open(ctx, o)
	return connect.NewResponse(&pb.OpenPhonesResponse{Address: schema.PhoneAddress(address)}), err
}

func (s phoneService) ListPhoneAddresses(
	ctx context.Context,
	_ *connect.Request[pb.ListPhoneAddressesRequest],
) (*connect.Response[pb.ListPhoneAddressesResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoPhones
	}
	addresses, err := s.node.PhoneAddresses(ctx)
	return connect.NewResponse(&pb.ListPhoneAddressesResponse{Addresses: schema.PhoneAddresses(addresses)}), err
}

func (s phoneService) RevokePhones(
	ctx context.Context,
	req *connect.Request[pb.RevokePhonesRequest],
) (*connect.Response[pb.RevokePhonesResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoPhones
	}
	err := s.node.RevokePhones(ctx, req.Msg.GetId())
	return connect.NewResponse(&pb.RevokePhonesResponse{}), err
}

func (s phoneService) OfferInstallers(
	ctx context.Context,
	req *connect.Request[pb.OfferInstallersRequest],
) (*connect.Response[pb.OfferInstallersResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoPhones
	}
	if !isLocalCaller(ctx, req.Peer().Addr) {
		return nil, errNotLocal
	}
	names, err := s.node.OfferInstallers(ctx, req.Msg.GetFolder())
	return connect.NewResponse(&pb.OfferInstallersResponse{Names: schema.FileNames(names)}), err
}

// isLocalCaller reports whether the caller at address peer is on the node's computer. It is false for guests and for
// TCP connections from other hosts.
func isLocalCaller(ctx context.Context, peer string) bool {
	if chat.GuestOf(ctx) != nil {
		return false
	}
	own, overTCP := ctx.Value(http.LocalAddrContextKey).(*net.TCPAddr)
	if !overTCP {
		return true
	}
	from, err := netip.ParseAddrPort(peer)
	return err == nil && (from.Addr().IsLoopback() || from.Addr() == own.AddrPort().Addr().Unmap())
}
