package client

import (
	"context"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

var _ chat.Phones = (*Client)(nil)

// OpenPhones returns an address at which the node serves its page.
func (c *Client) OpenPhones(ctx context.Context, o chat.PhoneOptions) (chat.PhoneAddress, error) {
	resp, err := call(ctx, c.phones.OpenPhones, &pb.OpenPhonesRequest{Room: o.Room, Mine: o.Mine, Local: o.Local, Projector: o.Projector, ExpiresMs: o.Expires.Milliseconds()})
	if err == nil && o.Projector && !resp.GetAddress().GetProjector() { // an older node has answered with the address for phones
		return chat.PhoneAddress{}, schema.ErrNoCards
	}
	return schema.ChatPhoneAddress(resp.GetAddress()), orNoPhones(err)
}

// PhoneAddresses lists the valid addresses of the node, oldest first.
func (c *Client) PhoneAddresses(ctx context.Context) ([]chat.PhoneAddress, error) {
	resp, err := call(ctx, c.phones.ListPhoneAddresses, &pb.ListPhoneAddressesRequest{})
	return schema.ChatPhoneAddresses(resp.GetAddresses()), orNoPhones(err)
}

// RevokePhones ends an address, and the pages that came by it.
func (c *Client) RevokePhones(ctx context.Context, id string) error {
	_, err := call(ctx, c.phones.RevokePhones, &pb.RevokePhonesRequest{Id: id})
	return orNoPhones(err)
}

// OfferInstallers has the page offer the installers in a folder of the node's computer; "" ends that.
// It returns their names.
func (c *Client) OfferInstallers(ctx context.Context, folder string) ([]string, error) {
	resp, err := call(ctx, c.phones.OfferInstallers, &pb.OfferInstallersRequest{Folder: folder})
	return resp.GetNames(), orNoPhones(err)
}

// orNoPhones explains the answer of an older node, which does not know the service.
func orNoPhones(err error) error {
	if connect.CodeOf(err) == connect.CodeUnimplemented {
		return schema.ErrNoPhones
	}
	return err
}
