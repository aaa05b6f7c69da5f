package node

import (
	"slices"
	"testing"
)

func TestRelayAddressIsParsedDespiteEmailFormatting(t *testing.T) {
	const addr = "/ip4/203.0.113.5/tcp/4001/p2p/12D3KooWDpJ7As7BWAwRMfu1VU2WCqNjvq387JEYKDBj4kx6nXTN"
	got, err := readRelays([]string{"> <" + addr + ">,\r\n> “" + addr[:40] + "\u200b\u00ad" + addr[40:] + "”."})
	if err != nil || !slices.Equal(got, []string{addr, addr}) {
		t.Errorf("got %q, %v", got, err)
	}
	if _, err := readRelays([]string{"."}); err == nil {
		t.Error("a full stop is taken for an address")
	}
}
