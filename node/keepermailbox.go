package node

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/storage/datakey"
)

// A keeper holds the direct conversations of other people. It must not get their keys, and they must not appear among its own
// rooms. The keeper therefore runs an ordinary mailbox, as a second node with its own key, port and directory.
//
// The two nodes stay connected, and the keeper treats its mailbox like a member of the kept groups in the network layer: it
// passes the mailbox's addresses on, and relays for it. A member that reaches the keeper therefore reaches the mailbox too.

// keeperMailbox is the running mailbox of a keeper.
type keeperMailbox struct {
	node   *Node
	cancel context.CancelFunc
	done   chan struct{} // closed when the node has stopped

	users atomic.Pointer[[]ordering.DeviceKey] // the members of the groups that it serves
	links map[string]string                    // the announced links by label; nil until they are read
}

func (n *Node) keeperMailboxDir() string { return filepath.Join(n.host.Dir, "mailbox") }

// startKeeperMailbox starts the mailbox, and creates its directory if necessary.
func (n *Node) startKeeperMailbox(ctx context.Context) (*keeperMailbox, error) {
	m := &keeperMailbox{done: make(chan struct{})}
	m.users.Store(new([]ordering.DeviceKey))
	cfg := n.keeperMailboxConfig()
	cfg.users = func() []ordering.DeviceKey { return *m.users.Load() }
	var err error
	m.node, err = Open(cfg)
	if chat.CodeOf(err) == chat.CodeForbidden { // the directory is from before a restore, which has replaced its key
		if err := os.RemoveAll(cfg.Dir); err != nil {
			return nil, err
		}
		m.node, err = Open(cfg)
	}
	if err != nil {
		return nil, err
	}
	ctx, m.cancel = context.WithCancel(ctx)
	go func() {
		defer close(m.done)
		if err := m.node.Run(ctx); err != nil {
			cfg.Log.Error("the keeper's mailbox has stopped", "err", err)
		}
	}()
	select {
	case <-m.node.ready:
		return m, nil
	case <-m.done:
		m.cancel()
		return nil, errors.New("node: the keeper's mailbox has stopped during its start")
	}
}

var listenPort = regexp.MustCompile(`/(tcp|udp)/(\d+)`)

// listeningPortIn returns the port of the last multiaddr that is not relayed, or 0. The addresses at a router come first, and may have another port.
func listeningPortIn(addrs []string) int {
	for _, addr := range slices.Backward(addrs) {
		if match := listenPort.FindStringSubmatch(addr); match != nil && !strings.Contains(addr, "/p2p-circuit") {
			port, _ := strconv.Atoi(match[2]) // the match has only digits
			return port
		}
	}
	return 0
}

func (n *Node) keeperMailboxConfig() Config {
	const maxNameRunes = 24 // of this node's id, so that the mailbox's id is not too long
	passphrase := hmac.New(sha256.New, n.Key[:])
	passphrase.Write([]byte("tertulia keeper mailbox 1"))
	cfg := Config{
		Dir:           n.keeperMailboxDir(),
		Access:        datakey.Access{Passphrase: hex.EncodeToString(passphrase.Sum(nil))},
		NodeID:        fmt.Sprintf("%.*s-mailbox", maxNameRunes, n.host.NodeID),
		Mailbox:       true,
		NoMDNS:        n.cfg.NoMDNS,
		NoDHT:         n.cfg.NoDHT,
		InternetSeeds: n.cfg.InternetSeeds,
		UseRelay:      n.host.Relays,
		Version:       n.cfg.Version,
		Log:           n.cfg.Log.With("node", "mailbox"),
		lookupIP:      n.cfg.lookupIP,
		sockets:       n.cfg.sockets,
		clock:         n.cfg.clock,
		keeper:        n.host,
	}
	for _, addr := range n.cfg.Listen {
		cfg.Listen = append(cfg.Listen, listenPort.ReplaceAllString(addr, "/$1/0"))
	}
	// The port depends only on this device, so that a firewall's rule outlasts the mailbox's directory.
	port := lowestPort + int(binary.BigEndian.Uint16(n.host.Device[:]))%(highestPort-lowestPort+1)
	if p2p.CheckListen(p2p.Config{Port: port, Listen: cfg.Listen, Sockets: cfg.sockets}) == nil {
		cfg.Port = port
	}
	return cfg
}

// tieCompanion adds the connections between a keeper and its mailbox to ties, and returns the other of the two nodes, or zero.
// The mailbox also seeks the users that are connected with the keeper, because a relayed connection needs both sides.
func (n *Node) tieCompanion(ties map[ordering.DeviceKey]p2p.LinkPriority) (companion ordering.DeviceKey) {
	if n.cfg.keeper == nil {
		for _, r := range n.rooms.All() {
			if mailbox, isOffered := r.View().OwnKeeperMailbox(); isOffered {
				ties[mailbox], companion = p2p.Calm, mailbox
			}
		}
		return companion
	}
	keeper := n.cfg.keeper.Device
	ties[keeper] = p2p.Calm
	n.host.Net.Remember(keeper, n.cfg.keeper.Net.Addrs())
	users := n.cfg.users()
	for _, d := range n.cfg.keeper.Net.ConnectedMembers() {
		if slices.Contains(users, d) {
			ties[d] = max(ties[d], p2p.Calm)
		}
	}
	return keeper
}

// stop waits until the mailbox has stopped. m may be nil.
func (m *keeperMailbox) stop() {
	if m != nil {
		m.cancel()
		<-m.done
	}
}

// serve makes the mailbox usable for the members of the given groups, and announces a link in each.
func (m *keeperMailbox) serve(ctx context.Context, groups []*replica.Room, usesInternet bool) (errs error) {
	if isOn, _ := m.node.host.InternetChoice(); isOn != usesInternet {
		errs = m.node.host.ChooseInternet(ctx, usesInternet)
	}
	m.setUsers(groups)
	byLabel := make(map[string]*replica.Room)
	for _, r := range groups {
		byLabel[linkLabel(r)] = r
	}
	if err := m.renewLinks(ctx, slices.Sorted(maps.Keys(byLabel))); err != nil {
		return errors.Join(errs, err)
	}
	for label, r := range byLabel {
		errs = errors.Join(errs, r.AnnounceKeeping(ctx, m.links[label]))
	}
	return errs
}

// linkLabel returns the label of a group's link. It changes whenever a device is removed or left behind, so that this device
// cannot add more rooms.
func linkLabel(r *replica.Room) string {
	v := r.View()
	barred := 0
	for d := range v.Member {
		if v.Bars(d) {
			barred++
		}
	}
	return fmt.Sprintf("%.16s-%d-%d", r.ID, len(v.RemovalIDs), barred)
}

func (m *keeperMailbox) setUsers(groups []*replica.Room) {
	var users []ordering.DeviceKey
	for _, r := range groups {
		v := r.View()
		for d := range v.Member {
			if !v.Bars(d) && d != v.Origin.Device && !v.HasSameOwner(d) {
				users = append(users, d)
			}
		}
	}
	slices.SortFunc(users, ordering.DeviceKey.Compare)
	users = slices.Compact(users)
	if !slices.Equal(users, *m.users.Swap(&users)) {
		m.node.membersChanged()
		m.node.host.Notify(chat.Changes{Node: true})
	}
}

// renewLinks gives the mailbox one link for each of the sorted labels, and revokes its other links. The links keep the addresses
// of that moment, so that a change of address causes no announcement; the members learn those from the network.
func (m *keeperMailbox) renewLinks(ctx context.Context, labels []string) error {
	if slices.Equal(labels, slices.Sorted(maps.Keys(m.links))) {
		return nil
	}
	stored, err := m.node.MailboxLinks(ctx)
	if err != nil {
		return err
	}
	links := make(map[string]string)
	for _, l := range stored {
		if slices.Contains(labels, l.Label) {
			links[l.Label] = l.Link
		} else if err := m.node.mailbox.Revoke(ctx, l.ID); err != nil {
			return err
		}
	}
	for _, label := range labels {
		if links[label] != "" {
			continue
		}
		l, err := m.node.mailbox.NewLink(ctx, label)
		if err != nil {
			return err
		}
		links[label] = l.Link
	}
	m.links = links
	return nil
}
