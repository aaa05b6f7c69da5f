package netaddr

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	ma "github.com/multiformats/go-multiaddr"
)

// MaxName is the maximum length of a DNS name in bytes. It ensures that the name's addresses fit into the
// entry that adds a mailbox to a room.
const MaxName = 77

// hostName matches a host name whose last label is not a number, which excludes IPv4 addresses.
var hostName = regexp.MustCompile(`^([a-z0-9_][a-z0-9_-]{0,62}\.)*[a-z][a-z0-9-]{0,62}$`)

// SplitName parses NAME or NAME:PORT. The port is "" if s has none.
func SplitName(s string) (name, port string, err error) {
	name, port, hasPort := strings.Cut(strings.ToLower(s), ":")
	name = strings.TrimSuffix(name, ".")
	number, err := strconv.ParseUint(port, 10, 16)
	badPort := hasPort && (err != nil || number == 0)
	if badPort || len(name) > MaxName || !hostName.MatchString(name) {
		return "", "", fmt.Errorf("netaddr: %q is not a DNS name of at most %d bytes with an optional port", s, MaxName)
	}
	return name, port, nil
}

// Name returns the DNS name with which a direct address begins, or "".
func Name(a ma.Multiaddr) string {
	if len(a) == 0 || IsRelayed(a) {
		return ""
	}
	if code := a[0].Code(); code != ma.P_DNS && code != ma.P_DNS4 && code != ma.P_DNS6 {
		return ""
	}
	return a[0].Value()
}

// named returns the addresses under the DNS name of the node, TCP first.
func (o *Own) named() (addrs []ma.Multiaddr) {
	name, port, err := SplitName(o.Name)
	if err != nil {
		return nil
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, transport := range []int{ma.P_TCP, ma.P_UDP} {
		for _, l := range o.listen {
			if len(l) < 2 || l[1].Code() != transport {
				continue
			}
			text := "/dns/" + name + "/" + l[1].Protocol().Name + "/" + cmp.Or(port, l[1].Value())
			if a, err := ma.NewMultiaddr(text); err == nil {
				addrs = append(addrs, append(a, l[2:]...))
			}
			break
		}
	}
	return addrs
}
