package apitest

import (
	"context"

	"tertulia/chat"
)

// Phones is a Node that also implements [chat.Phones].
type Phones struct {
	*Node
	Addresses  []chat.PhoneAddress // OpenPhones returns the first
	Installers []string            // returned by OfferInstallers for any folder
}

// OpenPhones records the call.
func (p Phones) OpenPhones(_ context.Context, o chat.PhoneOptions) (chat.PhoneAddress, error) {
	return p.Addresses[0], p.note("open phones %+v", o)
}

// PhoneAddresses returns Addresses.
func (p Phones) PhoneAddresses(context.Context) ([]chat.PhoneAddress, error) { return p.Addresses, nil }

// RevokePhones records the call.
func (p Phones) RevokePhones(_ context.Context, id string) error {
	return p.note("revoke phones %s", id)
}

// OfferInstallers records the call.
func (p Phones) OfferInstallers(_ context.Context, folder string) (names []string, err error) {
	if folder != "" {
		names = p.Installers
	}
	return names, p.note("offer %q", folder)
}
