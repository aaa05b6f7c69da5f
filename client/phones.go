package client

import (
	"context"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

var _ chat.Phones = (*Client)(nil)

// OpenPhones returns an address at which the node serves its web page for phones.
func (c *Client) OpenPhones(ctx context.Context, o chat.PhoneOptions) (chat.PhoneAddress, error) {
	resp, err := call(ctx, c.phones.OpenPhones, &pb.OpenPhonesRequest{
		Room:      o.Room,
		Mine:      o.Mine,
		Local:     o.Local,
		Projector: o.Projector,
		ExpiresMs: o.Expires.Milliseconds(),
	})
	if err == nil && o.Projector && !resp.GetAddress().GetProjector() { // an older node ignored the Projector option
		return chat.PhoneAddress{}, schema.ErrNoCards
	}
	return schema.ChatPhoneAddress(resp.GetAddress()), orNoPhones(err)
}

// KeepPhones removes the expiry of a room's addresses, and returns the newest.
func (c *Client) KeepPhones(ctx context.Context, room string) (chat.PhoneAddress, error) {
	resp, err := call(ctx, c.phones.OpenPhones, &pb.OpenPhonesRequest{Room: room, Keep: true})
	address := schema.ChatPhoneAddress(resp.GetAddress())
	if err == nil && !address.Expires.IsZero() {
		return address, chat.Errorf(chat.CodeLater, "This node cannot remove the expiry of a code.").
			WithHint("Update Tertulia on the node's computer.")
	}
	return address, orNoPhones(err)
}

// PhoneAddresses lists the valid addresses of the node's web page, oldest first.
func (c *Client) PhoneAddresses(ctx context.Context) ([]chat.PhoneAddress, error) {
	resp, err := call(ctx, c.phones.ListPhoneAddresses, &pb.ListPhoneAddressesRequest{})
	return schema.ChatPhoneAddresses(resp.GetAddresses()), orNoPhones(err)
}

// RevokePhones revokes a web address and disconnects the browsers that used it.
func (c *Client) RevokePhones(ctx context.Context, id string) error {
	_, err := call(ctx, c.phones.RevokePhones, &pb.RevokePhonesRequest{Id: id})
	return orNoPhones(err)
}

// OfferInstallers makes the installers in folder, on the node's computer, downloadable from the web page, and
// returns their names. An empty folder name withdraws them.
func (c *Client) OfferInstallers(ctx context.Context, folder string) ([]string, error) {
	resp, err := call(ctx, c.phones.OfferInstallers, &pb.OfferInstallersRequest{Folder: folder})
	return resp.GetNames(), orNoPhones(err)
}

// orNoPhones returns schema.ErrNoPhones if the node is too old to implement the call, and err otherwise.
func orNoPhones(err error) error {
	if connect.CodeOf(err) == connect.CodeUnimplemented {
		return schema.ErrNoPhones
	}
	return err
}
