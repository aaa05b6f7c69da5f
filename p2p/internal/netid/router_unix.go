//go:build !windows

package netid

import (
	"context"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"time"
)

const (
	discardPort = 9
	resolveWait = 200 * time.Millisecond // for a router's answer to ARP
	arpTimeout  = 2 * time.Second        // for the program arp
)

// routerHardware returns the hardware address of a router, or nil.
func routerHardware(router netip.Addr) net.HardwareAddr {
	if known := findInTable(neighbourTable(), router); known != nil {
		return known
	}
	// The system resolves the address only when it has a packet for the router.
	conn, err := net.DialUDP("udp4", nil, net.UDPAddrFromAddrPort(netip.AddrPortFrom(router, discardPort)))
	if err != nil {
		return nil
	}
	defer conn.Close()
	_, _ = conn.Write(nil) // a failure leaves the table unchanged
	time.Sleep(resolveWait)
	return findInTable(neighbourTable(), router)
}

// neighbourTable returns the system's ARP table as text, or "" if it cannot be read.
func neighbourTable() string {
	if runtime.GOOS == "linux" {
		table, _ := os.ReadFile("/proc/net/arp")
		return string(table)
	}
	ctx, cancel := context.WithTimeout(context.Background(), arpTimeout)
	defer cancel()
	table, _ := exec.CommandContext(ctx, "/usr/sbin/arp", "-an").Output()
	return string(table)
}

// hardwareText matches a hardware address. macOS omits leading zeros, which net.ParseMAC requires.
var hardwareText = regexp.MustCompile(`\b(?:[0-9a-f]{1,2}:){5}[0-9a-f]{1,2}\b`)

// findInTable returns the hardware address of ip in an ARP table in the format of Linux or BSD, or nil.
func findInTable(table string, ip netip.Addr) net.HardwareAddr {
	for line := range strings.Lines(table) {
		isOfIP := strings.HasPrefix(line, ip.String()+" ") || strings.Contains(line, "("+ip.String()+")")
		text := hardwareText.FindString(line)
		isResolved := strings.Trim(text, "0:") != ""
		if !isOfIP || !isResolved {
			continue
		}
		var address net.HardwareAddr
		for octet := range strings.SplitSeq(text, ":") {
			value, _ := strconv.ParseUint(octet, 16, 8) // hardwareText has checked the digits
			address = append(address, byte(value))
		}
		return address
	}
	return nil
}
