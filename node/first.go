package node

import (
	"cmp"
	"errors"
	"strings"
	"time"
	"unicode"

	"tertulia/chat"
	"tertulia/node/internal/naming"
	"tertulia/node/invite"
	"tertulia/p2p"
	"tertulia/storage"
)

// checkFirst validates cfg for a first start. Open calls it before creating the data directory, so that a
// failed start leaves none behind.
func checkFirst(cfg Config) error {
	if storage.Exists(cfg.Dir) {
		return nil
	}
	if cfg.NodeID != "" {
		if _, err := naming.OfNode(cfg.NodeID); err != nil {
			return err
		}
	}
	if _, err := readRelays(cfg.UseRelay); err != nil {
		return err
	}
	for _, link := range cfg.Join {
		if _, err := readInvite(link, cfg.clock.Now()); err != nil {
			return err
		}
	}
	if cfg.Port == 0 && len(cfg.Listen) == 0 {
		return nil // the node will pick a free port
	}
	network := p2p.Config{Port: cfg.Port, Listen: cfg.Listen, Sockets: cfg.sockets}
	if refused, is := errors.AsType[*p2p.ListenError](p2p.CheckListen(network)); is {
		return cannotListen(refused, &network)
	}
	return nil
}

// readRelays returns the full multiaddrs in texts, each of which may have several. It drops
// invisible characters, and punctuation around an address.
func readRelays(texts []string) (relays []string, err error) {
	visible := func(r rune) rune {
		if unicode.Is(unicode.Cf, r) || r == '>' { // '>' comes from quoted email
			return -1
		}
		return r
	}
	for word := range strings.FieldsSeq(strings.Map(visible, strings.Join(texts, " "))) {
		addr := cmp.Or(strings.Trim(word, "<()\"'`“”‘’«».,;"), word)
		if !p2p.IsFullAddr(addr) {
			return nil, chat.Errorf(chat.CodeInvalid, "%q is not the address of a relay.", addr).
				WithHint("Copy the address that the relay prints when it starts, such as /ip4/203.0.113.5/tcp/4001/p2p/12D3KooW….")
		}
		relays = append(relays, addr)
	}
	return relays, nil
}

// readInvite parses and validates the invite in text. An expired invite is returned together with the error.
func readInvite(text string, now time.Time) (invite.Link, error) {
	l, err := invite.Parse(text, now)
	if err != nil {
		return l, err
	}
	for _, p := range l.Peers {
		for _, a := range p.Addrs {
			if p2p.CheckAddr(a) != nil {
				return l, chat.Errorf(chat.CodeInvalid, "This invite contains an invalid address: %q.", a).
					WithHint("Ask for a new invite.")
			}
		}
	}
	if len(l.Peers) == 0 {
		return l, chat.Errorf(chat.CodeInvalid, "This invite contains no member to connect to.").
			WithHint("Ask for a new invite from a node that is connected to a network.")
	}
	return l, nil
}
