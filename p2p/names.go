package p2p

import (
	"context"
	"fmt"

	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	ma "github.com/multiformats/go-multiaddr"
	madns "github.com/multiformats/go-multiaddr-dns"

	"tertulia/p2p/internal/netaddr"
)

// MaxDNSName is the maximum length of Config.DNSName, in bytes.
const MaxDNSName = netaddr.MaxName

// CheckDNSName returns an error unless s can be a Config.DNSName.
func CheckDNSName(s string) error {
	_, _, err := netaddr.SplitName(s)
	return err
}

// DNSNameIn returns the first DNS name among some multiaddrs, or "". The names of relays do not count.
func DNSNameIn(addrs []string) string {
	for _, s := range addrs {
		if a, err := ma.NewMultiaddr(s); err == nil && netaddr.Name(a) != "" {
			return netaddr.Name(a)
		}
	}
	return ""
}

// dnsName returns the name that a node announces, or "".
func dnsName(cfg Config) string {
	if cfg.DNSName != "" {
		return cfg.DNSName
	}
	return DNSNameIn(cfg.Listen)
}

// newResolver returns the libp2p option that resolves DNS names with a netaddr.Resolver.
func (b *base) newResolver() (libp2p.Option, error) {
	spawn := func(query func(context.Context)) { b.spawn(func() { query(b.ctx) }) }
	r, err := madns.NewResolver(madns.WithDefaultResolver(netaddr.NewResolver(b.cfg.LookupIP, spawn)))
	if err != nil {
		return nil, fmt.Errorf("p2p: start the resolver: %w", err)
	}
	return libp2p.MultiaddrResolver(swarm.ResolverFromMaDNS{Resolver: r}), nil
}
