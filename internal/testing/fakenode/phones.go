package fakenode

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"tertulia/chat"
)

// OpenPhones implements chat.Phones. Unless o sets an expiry, it reuses the newest address with the same options.
func (n *Node) OpenPhones(_ context.Context, o chat.PhoneOptions) (address chat.PhoneAddress, err error) {
	call := fmt.Sprintf("phones open %s %v", cmp.Or(o.Room, "mine"), o.Expires)
	err = n.Do(call, func() {
		for _, a := range slices.Backward(n.Addresses) {
			hasSameOptions := a.RoomID == o.Room && a.Mine == o.Mine && a.Projector == o.Projector
			if o.Expires == 0 && hasSameOptions {
				address = a
				return
			}
		}
		address = newPhoneAddress(len(n.Addresses), o)
		n.Addresses = append(n.Addresses, address)
	})
	return address, err
}

// newPhoneAddress returns a sample address whose id and URL are derived from its index in Node.Addresses.
func newPhoneAddress(index int, o chat.PhoneOptions) chat.PhoneAddress {
	code := "/#k3vq7mzt2xw5hdna4rbe6yfu2cjs7pg" + string(rune('a'+index))
	a := chat.PhoneAddress{
		ID:        fmt.Sprint("p", index+1),
		RoomID:    o.Room,
		Mine:      o.Mine,
		Projector: o.Projector,
		URL:       "http://192.168.1.7:23456" + code,
		Others:    []string{"http://10.42.0.1:23456" + code},
	}
	switch {
	case o.Expires > 0:
		a.Expires = time.Now().Add(o.Expires)
	case o.Expires == 0 && !o.Mine:
		a.Expires = time.Now().Add(chat.InviteLife)
	}
	return a
}

// PhoneAddresses implements chat.Phones.
func (n *Node) PhoneAddresses(context.Context) ([]chat.PhoneAddress, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	return slices.Clone(n.Addresses), nil
}

// RevokePhones implements chat.Phones.
func (n *Node) RevokePhones(_ context.Context, id string) error {
	return n.Do("phones revoke "+id, func() {
		n.Addresses = slices.DeleteFunc(n.Addresses, func(a chat.PhoneAddress) bool { return a.ID == id })
	})
}

// KeepPhones implements chat.LastingPhones.
func (n *Node) KeepPhones(_ context.Context, room string) (newest chat.PhoneAddress, err error) {
	err = n.Do("phones keep "+room, func() {
		for i := range n.Addresses {
			a := &n.Addresses[i]
			if a.RoomID == room {
				a.Expires = time.Time{}
				newest = *a
			}
		}
	})
	return newest, err
}

// OfferInstallers pretends to find one installer in any folder.
func (n *Node) OfferInstallers(_ context.Context, folder string) ([]string, error) {
	return []string{"tertulia.deb"}, n.Do("installers "+folder, func() {
		for i := range n.Addresses {
			n.Addresses[i].Installers = folder
		}
	})
}

// OnPhones returns count sample people who take part from phones.
func OnPhones(count int) (people []chat.Person) {
	names := []string{"Kim", "Leo", "Mei", "Noor", "Otto"}
	for i := range count {
		people = append(people, chat.Person{
			Name:  fmt.Sprint(names[i%len(names)], " ", i+1),
			ID:    fmt.Sprint("phone-", i+1),
			Phone: true,
		})
	}
	return people
}
