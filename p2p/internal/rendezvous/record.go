package rendezvous

import (
	"crypto/ed25519"
	"crypto/rand"
	"net/netip"
	"slices"

	"golang.org/x/crypto/nacl/box"
	"golang.org/x/crypto/nacl/secretbox"

	"tertulia/internal/x25519"
	"tertulia/ordering"
	"tertulia/p2p/internal/mainline"
)

const (
	maxDirect  = 4  // direct addresses in a record
	maxHolders = 2  // holders in a record
	nonceSize  = 24 // bytes, of secretbox
	lengthSize = 2  // bytes before each record in an item
)

// kind is the purpose of a record. The values are part of the format.
type kind uint8

const (
	announcement kind = 1 // in a channel: the author was online when it wrote this
	call         kind = 2 // in an inbox: the author wants a connection now
	answer       kind = 3 // in an inbox: the author has received a call
)

// record says where a device is. Its author signs it, and then encrypts it for a channel or an inbox.
type record struct {
	kind   kind
	device ordering.DeviceKey
	inbox  inboxKey
	invite inviteTag        // in an inbox, set if the author is the recipient's guest
	public netip.AddrPort   // the address that DHT nodes see; its port is 0 if the router randomises ports
	opened netip.AddrPort   // in an inbox, the recipient's address for which the author has opened its router
	direct []netip.AddrPort // addresses without a NAT to open: forwarded ports, IPv6 and the local network
	// holders are DHT nodes that the author polls for its inbox. They spare a writer most of its lookup.
	holders []netip.AddrPort
	sweeps  bool // the author takes part in a sweep; it is implied by the presence of the list of holders
}

func (r record) randomPorts() bool { return r.public.IsValid() && r.public.Port() == 0 }

// signedBytes binds the body of a record to the slot where it is stored, so that it cannot be replayed elsewhere.
func signedBytes(slot [32]byte, body []byte) []byte {
	return slices.Concat([]byte("tertulia rendezvous record 1\x00"), slot[:], body)
}

// sign returns the signature of the record, followed by its body.
func (r record) sign(key ed25519.PrivateKey, slot [32]byte) []byte {
	var e ordering.Encoder
	e.U8(uint8(r.kind))
	e.Raw(r.device[:])
	e.Raw(r.inbox[:])
	e.Raw(r.invite[:])
	addAddr(&e, r.public)
	addAddr(&e, r.opened)
	direct := r.direct[:min(len(r.direct), maxDirect)]
	e.U8(uint8(len(direct)))
	for _, addr := range direct {
		addAddr(&e, addr)
	}
	holders := r.holders[:min(len(r.holders), maxHolders)]
	e.U8(uint8(len(holders)))
	for _, addr := range holders {
		addAddr(&e, addr)
	}
	return append(ed25519.Sign(key, signedBytes(slot, e.B)), e.B...)
}

// verifyRecord decodes a result of sign. It ignores further fields, which a later version may append.
func verifyRecord(signed []byte, slot [32]byte) (r record, ok bool) {
	d := ordering.Decoder{B: signed}
	signature := d.Raw(ed25519.SignatureSize)
	body := d.B
	r.kind = kind(d.U8())
	r.device = d.Device()
	d.Fill(r.inbox[:])
	d.Fill(r.invite[:])
	r.public = readAddr(&d)
	r.opened = readAddr(&d)
	count := int(d.U8())
	d.Check(count <= maxDirect)
	for range min(count, maxDirect) {
		r.direct = append(r.direct, readAddr(&d))
	}
	r.sweeps = len(d.B) > 0 // the records of versions up to 0.4.0 end here
	if r.sweeps {
		for range d.U8() {
			r.holders = append(r.holders, readAddr(&d))
		}
	}
	if d.Err != nil || !ed25519.Verify(r.device[:], signedBytes(slot, body), signature) {
		return record{}, false
	}
	return r, true
}

func addAddr(e *ordering.Encoder, addr netip.AddrPort) {
	ip := addr.Addr().AsSlice()
	e.U8(uint8(len(ip)))
	e.Raw(ip)
	e.U16(addr.Port())
}

func readAddr(d *ordering.Decoder) netip.AddrPort {
	ip, _ := netip.AddrFromSlice(d.Raw(int(d.U8()))) // another length yields the zero value, which is never used
	return netip.AddrPortFrom(ip.Unmap(), d.U16())
}

// sealForChannel signs and encrypts an announcement.
func sealForChannel(r record, own ed25519.PrivateKey, keys periodKeys) []byte {
	var nonce [nonceSize]byte
	rand.Read(nonce[:])
	return secretbox.Seal(nonce[:], r.sign(own, keys.slot), &nonce, &keys.cipher)
}

func openFromChannel(sealed []byte, keys periodKeys) (record, bool) {
	if len(sealed) < nonceSize {
		return record{}, false
	}
	signed, ok := secretbox.Open(nil, sealed[nonceSize:], (*[nonceSize]byte)(sealed), &keys.cipher)
	if !ok {
		return record{}, false
	}
	r, ok := verifyRecord(signed, keys.slot)
	return r, ok && r.kind == announcement
}

// sealForInbox signs a call or an answer, and encrypts it for the author of the record to. The others who know that
// inbox learn neither the sender nor its addresses.
func sealForInbox(r record, own ed25519.PrivateKey, to record) ([]byte, error) {
	recipient, err := x25519.Public(to.device)
	if err != nil {
		return nil, err
	}
	return box.SealAnonymous(nil, r.sign(own, to.inbox.slot()), recipient, rand.Reader)
}

func openFromInbox(sealed []byte, own ed25519.PrivateKey, inbox inboxKey) (record, bool) {
	public, _ := x25519.Public(deviceOf(own)) // cannot fail for the public half of a private key
	signed, ok := box.OpenAnonymous(nil, sealed, public, x25519.Private(own))
	if !ok {
		return record{}, false
	}
	r, ok := verifyRecord(signed, inbox.slot())
	return r, ok && (r.kind == call || r.kind == answer)
}

func deviceOf(key ed25519.PrivateKey) ordering.DeviceKey {
	return ordering.DeviceKey(key.Public().(ed25519.PublicKey))
}

// pack joins sealed records into the value of an item. It leaves out those that do not fit.
func pack(sealed [][]byte) []byte {
	var e ordering.Encoder
	for _, s := range sealed {
		if len(e.B)+lengthSize+len(s) <= mainline.MaxValue {
			e.U16(uint16(len(s)))
			e.Raw(s)
		}
	}
	return e.B
}

// unpack splits the value of an item, up to the first part that is too short to be a record.
func unpack(value []byte) (sealed [][]byte) {
	d := ordering.Decoder{B: value}
	for {
		s := d.Raw(int(d.U16()))
		if d.Err != nil || len(s) < ed25519.SignatureSize {
			return sealed
		}
		sealed = append(sealed, s)
	}
}
