//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
)

// homeKind describes how a home is connected to the internet.
type homeKind struct {
	name string
	nat  router
	upnp bool // the router runs miniupnpd
	// A careless router tracks unsolicited packets instead of dropping them. If a peer's packet arrives
	// before the first outgoing one, the router therefore maps the outgoing one to another port.
	careless bool
	double   bool   // the provider has a second NAT in front of the router
	ipv6     bool   // the computer has a global IPv6 address behind the router's firewall
	outgoing string // an nftables condition for the packets that may leave; "": all
}

var (
	upnpHome     = homeKind{name: "upnp", nat: homeRouter, upnp: true}
	plainHome    = homeKind{name: "plain", nat: homeRouter}
	carelessHome = homeKind{name: "careless", nat: homeRouter, careless: true}
	doubleHome   = homeKind{name: "double", nat: homeRouter, double: true}
	randomHome   = homeKind{name: "random", nat: strictRouter}
	ipv6Home     = homeKind{name: "ipv6", nat: strictRouter, ipv6: true}
	webHome      = homeKind{name: "web", nat: homeRouter, outgoing: "tcp dport { 80, 443 }"}

	homeKinds = []homeKind{upnpHome, plainHome, carelessHome, doubleHome, randomHome, ipv6Home, webHome}
)

// connectsTo reports whether a direct connection between two kinds of home is possible.
func (k homeKind) connectsTo(other homeKind) bool {
	if k.outgoing != "" || other.outgoing != "" {
		return false
	}
	oneIsReachable := k.upnp || other.upnp
	oneKeepsPorts := k.nat == homeRouter || other.nat == homeRouter
	bothHaveIPv6 := k.ipv6 && other.ipv6
	return oneIsReachable || oneKeepsPorts || bothHaveIPv6
}

// routerRules takes the verdict on unsolicited packets, the condition for outgoing packets, and the NAT.
// The names of the table and of the empty chains are those that miniupnpd expects.
const routerRules = `flush ruleset
table inet filter {
	chain miniupnpd {}
	chain prerouting_miniupnpd {}
	chain postrouting_miniupnpd {}
	chain input {
		type filter hook input priority filter
		iifname "wan" ct state new %s
	}
	chain forward {
		type filter hook forward priority filter; policy drop
		iifname "lan" %s accept
		ct state { established, related } accept
		jump miniupnpd
	}
	chain prerouting {
		type nat hook prerouting priority -100
		jump prerouting_miniupnpd
	}
	chain postrouting {
		type nat hook postrouting priority 100
		jump postrouting_miniupnpd
		oifname "wan" meta nfproto ipv4 %s
	}
}
table ip traffic {
	counter total {}
	counter dht {}
	chain received {
		type filter hook prerouting priority raw
		iifname "wan" counter name total udp sport ` + dhtPort + ` counter name dht
	}
	chain sent {
		type filter hook postrouting priority filter
		oifname "wan" counter name total udp dport ` + dhtPort + ` counter name dht
	}
}
`

const upnpConfig = `listening_ip=lan
ext_ifname=wan
enable_natpmp=yes
secure_mode=yes
uuid=7e27011a-0000-4000-8000-000000000000
allow 1024-65535 192.168.1.0/24 1024-65535
deny 0-65535 0.0.0.0/0 0-65535
`

// upnpScript runs miniupnpd in the foreground, in a mount namespace of its own. Without a syslog daemon its debug
// log would go to the system console, and a serial console delays each answer by seconds.
const upnpScript = `[ ! -e /dev/console ] || mount --bind /dev/null /dev/console
exec miniupnpd -d -f "$0" -P "$1"`

// routerIP is the local address of every home's router. As in real homes, the local networks overlap.
const routerIP = "192.168.1.1"

// addRouter puts a new router in front of the home's outermost namespace, which is connected by its
// interface plug. The two addresses are in one /24 network.
func (h *home) addRouter(plug, ip, gatewayIP string) {
	h.t.Helper()
	inner, outer := h.edge(), h.world.routerNamespace()
	h.world.cable(inner, plug, outer, "lan")
	h.world.configure(outer, "address add "+gatewayIP+"/24 dev lan")
	h.world.configure(inner,
		"address add "+ip+"/24 broadcast + dev "+plug,
		"route add default via "+gatewayIP)
	h.routers = append(h.routers, outer)
}

// addIPv6 routes a prefix to a home that has one router.
func (h *home) addIPv6() {
	h.t.Helper()
	prefix := fmt.Sprintf("3fff:0:%x::", h.world.nextNumber())
	h.world.configure(h.world.provider,
		"address add fe80::1/64 dev "+h.port,
		"route add "+prefix+"/64 via fe80::2 dev "+h.port+" table "+customerTable)
	h.world.configure(h.edge(),
		"address add fe80::2/64 dev wan",
		"address add "+prefix+"1/64 dev lan",
		"route add ::/0 via fe80::1 dev wan")
	h.world.configure(h.computer,
		"address add "+prefix+"2/64 dev cable nodad",
		"route add ::/0 via "+prefix+"1")
}

func (h *home) startRouters() {
	h.t.Helper()
	unsolicited := "drop"
	if h.kind.careless {
		unsolicited = "accept"
	}
	rules := fmt.Sprintf(routerRules, unsolicited, h.kind.outgoing, h.kind.nat)
	for _, namespace := range h.routers {
		run(h.t, rules, "ip", "netns", "exec", namespace, "nft", "-f", "-")
	}
	if h.kind.upnp {
		h.startUPnP()
	}
}

func (h *home) startUPnP() {
	h.t.Helper()
	config := fileWith(h.t, "miniupnpd.conf", []byte(upnpConfig))
	pidFile := filepath.Join(h.t.TempDir(), "pid")
	h.upnpd = exec.Command("ip", "netns", "exec", h.routers[0], "unshare", "--mount", "sh", "-ec", upnpScript,
		config, pidFile)
	beside(h.t, h.upnpd)
	eventually(h.t, "miniupnpd listens", func() bool {
		return strings.Contains(h.world.output(h.routers[0], "ss", "-lun"), ":1900")
	})
}

// restartRouters clears their connections and port mappings, as a night without traffic does.
func (h *home) restartRouters() {
	h.t.Helper()
	if h.upnpd != nil {
		h.upnpd.Process.Kill()
		h.upnpd.Wait()
	}
	h.startRouters()
	for _, namespace := range h.routers {
		h.world.output(namespace, "conntrack", "--flush")
	}
}

// traffic returns the bytes of the IPv4 packets that the outermost router has exchanged with the DHT and with
// the rest of the internet since its start.
func (h *home) traffic() (dht, other int) {
	h.t.Helper()
	var list struct {
		Nftables []struct {
			Counter struct {
				Name  string
				Bytes int
			}
		}
	}
	must(h.t, json.Unmarshal([]byte(h.world.output(h.edge(), "nft", "--json", "list", "counters")), &list))
	counted := make(map[string]int)
	for _, item := range list.Nftables {
		counted[item.Counter.Name] = item.Counter.Bytes
	}
	return counted["dht"], counted["total"] - counted["dht"]
}
