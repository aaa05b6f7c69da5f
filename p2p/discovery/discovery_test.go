package discovery

import (
	"crypto/rand"
	"slices"
	"testing"

	"github.com/libp2p/go-libp2p/core/crypto"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/record"
	ma "github.com/multiformats/go-multiaddr"
)

func signed(t *testing.T, claim func(*peer.PeerRecord)) (*record.Envelope, peer.ID) {
	t.Helper()
	key, _, err := crypto.GenerateEd25519Key(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	id, err := peer.IDFromPrivateKey(key)
	if err != nil {
		t.Fatal(err)
	}
	r := peer.PeerRecordFromAddrInfo(peer.AddrInfo{ID: id, Addrs: []ma.Multiaddr{ma.StringCast("/ip4/192.0.2.1/tcp/1")}})
	claim(r)
	e, err := record.Seal(r, key)
	if err != nil {
		t.Fatal(err)
	}
	return e, id
}

func TestSignedAddressesRoundTrip(t *testing.T) {
	e, id := signed(t, func(r *peer.PeerRecord) { r.Seq = 7 })
	packed, err := Pack(e)
	if err != nil || packed.Seq != 7 {
		t.Fatalf("seq %d, %v", packed.Seq, err)
	}
	if _, got, err := Unpack(packed.Bytes); err != nil || got != id {
		t.Errorf("unpacked %v, %v", got, err)
	}
}

func TestAddressesSignedByAnotherAreRefused(t *testing.T) {
	_, other := signed(t, func(*peer.PeerRecord) {})
	e, _ := signed(t, func(r *peer.PeerRecord) { r.PeerID = other })
	packed, err := Pack(e)
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err := Unpack(packed.Bytes); err == nil {
		t.Error("a peer signs for another")
	}
	e, _ = signed(t, func(*peer.PeerRecord) {})
	if packed, err = Pack(e); err != nil {
		t.Fatal(err)
	}
	packed.Bytes[len(packed.Bytes)-1] ^= 1
	if _, _, err := Unpack(packed.Bytes); err == nil {
		t.Error("a broken signature passes")
	}
}

func TestAddressesAreGroupedByPeer(t *testing.T) {
	_, x := signed(t, func(*peer.PeerRecord) {})
	_, y := signed(t, func(*peer.PeerRecord) {})
	lo, far, only := "/ip4/127.0.0.1/tcp/1/p2p/"+x.String(), "/ip4/192.0.2.1/tcp/1/p2p/"+x.String(), "/ip4/192.0.2.2/tcp/1/p2p/"+y.String()
	infos, left, err := Infos([]string{lo, only, far})
	if err != nil || left != 0 || len(infos) != 2 {
		t.Fatalf("%v, %d left out, %v", infos, left, err)
	}
	if got := Full(infos[0]); !slices.Equal(got, []string{far, lo}) {
		t.Errorf("full addresses = %v, want the loopback last", got)
	}
	for _, bad := range []string{"", "127.0.0.1:1", "/ip4/127.0.0.1/tcp/1"} {
		if infos, left, err := Infos([]string{bad}); err == nil || left != 1 || len(infos) > 0 {
			t.Errorf("%q is an address", bad)
		}
	}
	if _, left, err := Infos(slices.Repeat([]string{lo}, MaxAddrs+1)); err == nil || left != 1 {
		t.Error("there is no limit")
	}
}
