package phones

import (
	"cmp"
	"context"
	"math/rand/v2"
	"net"
	"net/netip"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/storage"
)

// The page's port is chosen at random from this range, which is below the ephemeral ports.
const (
	lowestPort  = 20_000
	highestPort = 32_767
	portTries   = 100
)

const loopback = "127.0.0.1"

// endpoint is the scheme, host and port on which the page is served.
type endpoint struct {
	scheme string
	public string // configured public URL without a trailing slash, or ""
	host   string // host to listen on; "" for all interfaces
	fixed  bool   // the port was configured explicitly
	port   atomic.Uint32

	failing bool // binding failed and was logged; guarded by addressBook.changing
	always  bool // the port is bound even without an address; guarded by addressBook.changing
}

func (p *endpoint) load(ctx context.Context, store *storage.Store, cfg Config) error {
	p.scheme = schemeOf(cfg.TLS)
	p.public = strings.TrimRight(cfg.URL, "/")
	if cfg.URL != "" && !isBase(p.public) {
		return chat.Errorf(chat.CodeInvalid, "%q is not a valid address for the web page.", cfg.URL).
			WithHint("Use an address such as https://chat.example.org.")
	}
	name, digits, err := net.SplitHostPort(cmp.Or(cfg.Listen, ":"))
	port, portErr := strconv.ParseUint(cmp.Or(digits, "0"), 10, 16)
	if err != nil || portErr != nil {
		return chat.Errorf(chat.CodeInvalid, "The web page cannot be served at %q.", cfg.Listen).
			WithHint("Use an address such as 192.168.1.7:8080, or :8080 for all networks.")
	}
	switch ip, _ := netip.ParseAddr(name); {
	case name == "localhost":
		p.host = loopback
	case !ip.IsUnspecified():
		p.host = name
	}
	p.fixed = port != 0
	if !p.fixed {
		kept, err := store.Get(ctx, host.SettingPagePort)
		if err != nil {
			return err
		}
		port, _ = strconv.ParseUint(string(kept), 10, 16) // 0 if no port is saved yet
	}
	p.port.Store(uint32(port))
	return nil
}

func schemeOf(tls bool) string {
	if tls {
		return "https"
	}
	return "http"
}

// isBase reports whether text is a valid base URL for the page.
func isBase(text string) bool {
	u, err := url.Parse(text)
	if err != nil || len(text) > ordering.MaxPageURL {
		return false
	}
	isWeb := u.Scheme == "http" || u.Scheme == "https"
	hasPlainHost := u.Hostname() != "" && u.User == nil
	return isWeb && hasPlainHost && !strings.ContainsAny(text, "?# ;,'\"\\*")
}

func drawPort() uint32 { return lowestPort + rand.Uint32N(highestPort-lowestPort+1) }

func (p *endpoint) at(host string) string {
	return net.JoinHostPort(host, strconv.Itoa(int(p.port.Load())))
}

// toBind returns the host:port pairs needed to serve addresses.
func (p *endpoint) toBind(addresses []*address) []string {
	needsLoopback := false
	needsNetwork := p.always
	for _, a := range addresses {
		if a.Local {
			needsLoopback = true
		} else {
			needsNetwork = true
		}
	}
	var addrs []string
	if needsNetwork {
		addrs = append(addrs, p.at(p.host))
	}
	coversLoopback := needsNetwork && (p.host == "" || p.host == loopback)
	if needsLoopback && !coversLoopback {
		addrs = append(addrs, p.at(loopback))
	}
	return addrs
}

// named returns the page's URL if a URL or host was configured, or else "".
func (p *endpoint) named() string {
	if p.public == "" && p.host != "" {
		return p.urlAt(p.host)
	}
	return p.public
}

func (p *endpoint) urlAt(host string) string { return p.scheme + "://" + p.at(host) }

// bases returns the base URLs at which phones can currently reach the page, best first.
func (p *endpoint) bases() (urls []string) {
	if named := p.named(); named != "" {
		return []string{named}
	}
	for _, ip := range p2p.PhoneIPs() {
		urls = append(urls, p.urlAt(ip.String()))
	}
	return urls
}

// listen binds the ports for addresses and persists a new port number. unknown means that no existing address
// uses the port, so other random ports may be tried if binding fails.
func (p *endpoint) listen(
	ctx context.Context,
	store *storage.Store,
	l *Listener,
	addresses []*address,
	unknown bool,
) error {
	kept := p.port.Load()
	p.port.Store(cmp.Or(kept, drawPort()))
	err := l.listenOn(p.toBind(addresses))
	mayChangePort := unknown && !p.fixed
	for try := 1; err != nil && mayChangePort && try < portTries; try++ {
		p.port.Store(drawPort())
		err = l.listenOn(p.toBind(addresses))
	}
	if err != nil {
		p.port.Store(cmp.Or(kept, p.port.Load()))
		addr := p.toBind(addresses)[0]
		err = chat.Errorf(chat.CodeUnreachable, "The node cannot listen for phones on %s.", addr).WithCause(err).
			WithHint("Another program may be using the port, or the address does not belong to this computer.")
	} else if p.port.Load() != kept {
		err = store.Put(ctx, host.SettingPagePort, []byte(strconv.Itoa(int(p.port.Load()))))
	}
	if err != nil {
		p.port.Store(kept)
	}
	return err
}
