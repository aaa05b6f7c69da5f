package netwatch

import (
	"context"
	"net"
	"slices"
	"testing"
)

func TestContainerAndVPNInterfacesDoNotCountAsOnline(t *testing.T) {
	for name, want := range map[string]bool{
		"eth0": true, "wlp3s0": true, "en0": true, "br0": true, "Wi-Fi": true, "ppp0": true,
		"docker0": false, "br-1f2e": false, "vEthernet (WSL)": false, "utun3": false, "wg0": false, "Tailscale": false,
	} {
		kind := kindOf(net.Interface{Name: name})
		if got := (State{{Kind: kind, Running: true}, {Kind: Loopback, Running: true}}).Online(); got != want {
			t.Errorf("with %s: online = %t", name, got)
		}
	}
	if (State{{Kind: Default}, {Kind: Default, Tunnelled: true, Running: true}}).Online() {
		t.Error("online without a cable, by the default route of a VPN")
	}
}

func TestWakeFromSleepIsReportedEvenIfAddressesAreUnchanged(t *testing.T) {
	w := New()
	ctx, stop := context.WithCancel(t.Context())
	w.Woke()
	w.Run(ctx, func(old, now State) {
		if stop(); old != nil || !slices.ContainsFunc(now, func(a Addr) bool { return a.Kind == Loopback }) {
			t.Errorf("from %v to %v", old, now)
		}
	})
}
