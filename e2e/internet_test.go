//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"

	"tertulia/internal/testing/testenv"
)

// internet is a private imitation of the internet, with no link to any other network. Its addresses are
// from 11.0.0.0/8 and 3fff::/20, because libp2p and miniupnpd reject the usual ranges for documentation.
//
// Every customer has a cable to one provider. The provider routes a packet into the backbone, and again when
// the packet returns, so there are two hops between any two customers. Packets to unused addresses vanish.
type internet struct {
	*street
	*backbone
	provider string        // its namespace
	numbers  *atomic.Int32 // counts the cables and addresses given out
	dht      []string      // the IP addresses of the DHT's nodes
}

const (
	providerIP = "11.255.255.1"
	// customerTable is the provider's routing table for packets that have crossed the backbone.
	customerTable = "100"

	dhtPort  = "6881"
	smallDHT = 16 // nodes
	// systemPython is the interpreter for which Debian installs libtorrent.
	systemPython = "/usr/bin/python3"
)

// newInternet returns an internet without a DHT.
func newInternet(t *testing.T) *internet {
	t.Helper()
	for _, tool := range []string{"nft", "conntrack", "miniupnpd"} {
		if _, err := exec.LookPath(tool); err != nil {
			testenv.Lacks(t, "routers need %s, which .ci/packages test installs", tool)
		}
	}
	w := &internet{street: newStreet(t), numbers: new(atomic.Int32)}
	w.provider = w.routerNamespace()
	w.backbone = newBackbone(t, w.provider)
	w.configure(w.provider,
		"address add "+providerIP+" dev lo",
		fmt.Sprint("link set backbone up txqueuelen ", backboneQueue))
	for _, family := range []string{"-4", "-6"} {
		w.ip("-n", w.provider, family, "route", "add", "default", "dev", "backbone")
		w.ip("-n", w.provider, family, "route", "add", "blackhole", "default", "table", customerTable)
		w.ip("-n", w.provider, family, "rule", "add", "iif", "backbone", "table", customerTable)
		w.ip("-n", w.provider, family, "rule", "add", "iif", "lo", "table", customerTable)
	}
	return w
}

// withDHT starts so many libtorrent nodes, which stand in for the Mainline DHT.
func (w *internet) withDHT(nodes int) *internet {
	w.t.Helper()
	if err := exec.Command(systemPython, "-c", "import libtorrent").Run(); err != nil {
		testenv.Lacks(w.t, "the DHT needs python3-libtorrent, which .ci/packages test installs")
	}
	host := w.namespace()
	port := w.subscribe(host)
	for range nodes {
		w.dht = append(w.dht, w.assignIP(host, port))
	}
	args := append([]string{"netns", "exec", host, systemPython, "testdata/dht.py", dhtPort}, w.dht...)
	start(w.t, nil, "ip", args...).expect("DHT", 1, event("ready"))
	return w
}

// during returns the same internet for a subtest. Homes that the subtest adds end with it.
func (w *internet) during(t *testing.T) *internet {
	shared := *w
	shared.street = newStreet(t)
	return &shared
}

func (w *internet) nextNumber() int { return int(w.numbers.Add(1)) }

// unusedIP returns a public address in a /24 network of its own.
func (w *internet) unusedIP() string {
	n := w.nextNumber()
	return fmt.Sprintf("11.%d.%d.2", n%250, n/250)
}

// subscribe connects a namespace to the provider by the interface "wan". It returns the provider's interface.
func (w *internet) subscribe(namespace string) (port string) {
	w.t.Helper()
	port = fmt.Sprint("port", w.nextNumber())
	w.cable(namespace, "wan", w.provider, port)
	return port
}

// assignIP adds a new public address to a namespace that is subscribed at port.
func (w *internet) assignIP(namespace, port string) string {
	w.t.Helper()
	ip := w.unusedIP()
	w.configure(w.provider, "route add "+ip+" dev "+port+" table "+customerTable)
	w.configure(namespace,
		"address add "+ip+" dev wan",
		"route replace default via "+providerIP+" dev wan onlink")
	return ip
}

// withdrawIP makes a public address unreachable.
func (w *internet) withdrawIP(ip string) {
	w.t.Helper()
	w.configure(w.provider, "route del "+ip+" table "+customerTable)
}

// routerNamespace makes a namespace that forwards packets.
func (w *internet) routerNamespace() string {
	w.t.Helper()
	namespace := w.namespace()
	settings := map[string]string{
		"ipv4/ip_forward":              "1",
		"ipv4/conf/all/rp_filter":      "0",
		"ipv4/conf/default/rp_filter":  "0",
		"ipv6/conf/all/forwarding":     "1",
		"ipv6/conf/default/accept_dad": "0",
	}
	for name, value := range settings {
		must(w.t, inNamespace(namespace, func() error {
			return os.WriteFile("/proc/sys/net/"+name, []byte(value), 0)
		}))
	}
	return namespace
}

// configure runs commands of ip in a namespace.
func (w *internet) configure(namespace string, commands ...string) {
	w.t.Helper()
	run(w.t, strings.Join(commands, "\n")+"\n", "ip", "-n", namespace, "-batch", "-")
}

// output runs a program in a namespace, and returns what it prints.
func (w *internet) output(namespace string, command ...string) string {
	w.t.Helper()
	out, err := exec.Command("ip", append([]string{"netns", "exec", namespace}, command...)...).CombinedOutput()
	if err != nil {
		w.t.Fatalf("%v: %v: %s", command, err, out)
	}
	return string(out)
}
