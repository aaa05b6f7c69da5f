//go:build e2e

package e2e

import (
	"fmt"
	"strconv"
)

// laptop is a computer in a village whose network can change. Its member has the default
// settings for the network: it listens everywhere, and looks for neighbours.
type laptop struct {
	*member
	village   *village
	namespace string
	port      string // of the switch
	adapters  int    // that it has had
}

// gateway is the default route of a village. No computer has that address.
const gateway = "192.168.78.254"

// switchPort is the port of the switch for a laptop. Laptops are counted from 0.
func switchPort(i int) string { return fmt.Sprintf("port%d", i+1) }

// laptop returns a new one that is connected with the switch. Its node does not run yet.
func (v *village) laptop(i int) *laptop {
	v.t.Helper()
	l := &laptop{village: v, namespace: v.namespace(), port: switchPort(i)}
	l.member = house{street: v.street, namespace: l.namespace}.member(nodeName(i))
	l.mdns = true
	l.addAdapter()
	return l
}

// ip runs that command on the laptop.
func (l *laptop) ip(args ...string) {
	l.t.Helper()
	l.village.ip(append([]string{"-n", l.namespace}, args...)...)
}

// adapter is the name of the interface that leads to the switch.
func (l *laptop) adapter() string { return "wifi" + strconv.Itoa(l.adapters) }

// addAdapter connects the laptop by a new interface. It must have no other adapter.
func (l *laptop) addAdapter() {
	l.t.Helper()
	l.adapters++
	l.village.cable(l.namespace, l.adapter(), l.village.centre, l.port)
	l.village.ip("-n", l.village.centre, "link", "set", l.port, "master", "switch")
	l.connect()
}

func (l *laptop) removeAdapter() { l.ip("link", "del", l.adapter()) }

// connect turns the adapter on, with an address that nobody has had.
func (l *laptop) connect() {
	l.t.Helper()
	l.village.leases++
	l.ip("link", "set", l.adapter(), "up")
	l.ip("address", "add", fmt.Sprintf("192.168.78.%d/24", l.village.leases), "dev", l.adapter())
	l.ip("route", "add", "default", "via", gateway)
}

// disconnect turns the adapter off, and takes its addresses away.
func (l *laptop) disconnect() {
	l.t.Helper()
	l.ip("address", "flush", "dev", l.adapter())
	l.ip("link", "set", l.adapter(), "down")
}

// addInterface adds one that leads to no other computer, as Docker and VPNs do.
func (l *laptop) addInterface(name, address string) {
	l.t.Helper()
	l.ip("link", "add", name, "up", "type", "veth", "peer", "name", name+"-end")
	l.ip("link", "set", name+"-end", "up")
	l.ip("address", "add", address, "dev", name)
}

// slowDown limits what the laptop sends.
func (l *laptop) slowDown(kbit int) { l.throttle(l.namespace, l.adapter(), kbit) }

func (l *laptop) speedUp() { l.unthrottle(l.namespace, l.adapter()) }

// slowDownSwitch limits what the laptop gets.
func (l *laptop) slowDownSwitch(kbit int) { l.throttle(l.village.centre, l.port, kbit) }

func (l *laptop) speedUpSwitch() { l.unthrottle(l.village.centre, l.port) }

func (l *laptop) throttle(namespace, device string, kbit int) {
	l.t.Helper()
	run(l.t, "", "tc", "-n", namespace, "qdisc", "add", "dev", device, "root",
		"tbf", "rate", fmt.Sprintf("%dkbit", kbit), "burst", "10kb", "latency", "500ms")
}

func (l *laptop) unthrottle(namespace, device string) {
	l.t.Helper()
	run(l.t, "", "tc", "-n", namespace, "qdisc", "del", "dev", device, "root")
}

// filter has the laptop follow these rules of nftables for what comes in.
func (l *laptop) filter(rules string) {
	l.t.Helper()
	run(l.t, "table inet laptop {\nchain input {\ntype filter hook input priority 0\n"+rules+"\n}\n}\n",
		"ip", "netns", "exec", l.namespace, "nft", "-f", "-")
}
