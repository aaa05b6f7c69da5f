//go:build !windows

package netid

import (
	"net/netip"
	"testing"
)

func TestRouterIsFoundInTheTablesOfLinuxAndBSD(t *testing.T) {
	for table, want := range map[string]string{
		"192.168.1.10 0x1 0x2 02:00:00:00:00:10 * wlan0\n192.168.1.1 0x1 0x2 02:0a:00:00:00:01 * wlan0\n": "02:0a:00:00:00:01",
		"? (192.168.1.1) at 2:a:0:0:0:1 on en0 ifscope [ethernet]\n":                                      "02:0a:00:00:00:01",
		"192.168.1.1 0x1 0x0 00:00:00:00:00:00 * wlan0\n":                                                 "",
		"? (192.168.1.1) at (incomplete) on en0 ifscope [ethernet]\n":                                     "",
	} {
		if got := findInTable(table, netip.MustParseAddr("192.168.1.1")).String(); got != want {
			t.Errorf("%q has the router %q, want %q", table, got, want)
		}
	}
}
