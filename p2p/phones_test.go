package p2p

import (
	"fmt"
	"net/netip"
	"testing"

	"tertulia/p2p/internal/netwatch"
)

func TestPhoneIPsListPrivateLANAddressFirst(t *testing.T) {
	at := netip.MustParsePrefix
	got := phoneIPs(netwatch.State{
		{Prefix: at("10.8.0.2/24"), Kind: netwatch.Default, Tunnelled: true, Running: true},
		{Prefix: at("198.51.100.7/24"), Kind: netwatch.Physical, Running: true},
		{Prefix: at("192.168.1.7/24"), Kind: netwatch.Physical, Running: true},
		{Prefix: at("fd00::7/64"), Kind: netwatch.Physical, Running: true},
		{Prefix: at("192.168.2.7/24"), Kind: netwatch.Physical},
		{Prefix: at("172.17.0.1/16"), Kind: netwatch.Virtual, Running: true},
		{Prefix: at("127.0.0.1/8"), Kind: netwatch.Loopback, Running: true},
	})
	if fmt.Sprint(got) != "[192.168.1.7 198.51.100.7 10.8.0.2 172.17.0.1]" {
		t.Error(got)
	}
}
