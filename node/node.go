// Package node is one node of Tertulia: it composes the rooms' cores with the
// disk and the network, and offers people what package chat speaks of.
//
// A message's way: a client hands in a draft; Send stamps it and posts it to its
// room's goroutine; the core writes the entry; the storage makes it durable; the
// network pushes it; the view is published and whoever watches reads the new
// page. At another node the network verifies the run on the peer's goroutine,
// posts it to the room, and from there the way is the same.
package node

import (
	"context"
	"crypto/ed25519"
	"errors"
	"log/slog"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"tertulia/chat"
	"tertulia/node/signature"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p"
	"tertulia/storage"
	"tertulia/storage/datakey"
	"tertulia/storage/files"
)

// Limits of a node.
const (
	maxRooms   = 256
	maxClients = 1024 // usernames of one profile
	eventsKept = 256  // events a slow reader may lag behind
)

// stateLeft is a room that this device left: kept, but not listed.
const stateLeft = "left"

// Config says how a node is run. Zero values are sensible but for Dir.
type Config struct {
	Dir           string         // data directory, made when absent
	Access        datakey.Access // to the key that encrypts it
	NodeID        string         // "": the host's name, at the first start
	Priority      int            // comes before the node id in the rank by which leaders are chosen
	Stability     time.Duration  // up so long, a member may vote in a room with a leader; 0: 10 s
	Hold          time.Duration  // up so long, a higher rank takes over from the leader; 0: 10 s
	Port          int            // TCP and QUIC; 0: the node's own, that of its first start
	Listen        []string       // multiaddrs, with port 0 for Port; empty: all interfaces on Port
	Bootstrap     bool           // serves as bootstrap and relay, and keeps a lobby
	Relay         bool           // relays for everybody, and is in no room
	UseRelay      []string       // full multiaddrs of such nodes, through which this one can be found; empty: those of the last start
	Ordering      chat.Order
	Join          []string // invites
	NoMDNS, NoDHT bool
	Keep          core.Keep // of each room's control log, behind what is final; zero fields mean the defaults
	Version       string
	Log           *slog.Logger // nil: none

	answers func(handler) p2p.Handler // set by tests, for a member that lies
}

// Node is a node. Use Open, then Run.
type Node struct {
	Key datakey.Key // encrypts the files of the data directory

	persons               // the people that write here (identity.go)
	acquaintances         // what they know of others (acquaintances.go)
	grants                // who may use this node from outside (grants.go)
	guests        *guests // those that do just now
	watchers              // who waits for changes and events (watch.go)
	refusals              // of what others sent (watch.go)
	diskHealth            // whether the disk takes writes (health.go)
	registry              // the rooms (rooms.go)
	connections           // the connected nodes (peers.go)
	history               // the messages (history.go)
	nearby        nearby
	offers        offers
	directs       directs
	blocks        blocks
	stalls        stalls
	signatures    signature.Verifier
	metrics       metrics // how long messages take (metrics.go)

	cfg       Config
	log       *slog.Logger
	id        identity
	store     *storage.Store
	net       *p2p.Network
	cabinet   *cabinet
	devices   *devices // of the same person (devices.go)
	relays    []string // full multiaddrs
	started   time.Time
	ctx       context.Context // of Run: ends the rooms and what goFor started
	ready     chan struct{}
	comparing chan struct{}  // held while a code is computed
	lobby     string         // written before ready is closed
	tasks     sync.WaitGroup // what goFor started

	disk     errgroup.Group // the committer, from Open on
	stopDisk func()

	instance atomic.Pointer[ordering.Instance] // of the directory
	renewing sync.Mutex                        // held while another is drawn, or a room is made under it

	runRooms chan *room  // made or joined while running
	draining atomic.Bool // about to leave

	forgetting chan struct{} // one place: somebody texts may have to be erased

	// telling is held from looking at the rooms until the network was told of
	// them, so that what it was told last is the newest. It comes before connections.mu.
	telling sync.Mutex

	entering  sync.Mutex // held while a room is made or joined, one at a time
	importing sync.Mutex // held while an archive is made or removed
	mu        sync.Mutex // guards what follows
	stopping  bool       // no more tasks
}

// Open locks the data directory and reads what is in it. The error is a
// *chat.Error where there is something a person can do.
func Open(cfg Config) (*Node, error) {
	ctx := context.Background()
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	if cfg.Ordering == "" {
		cfg.Ordering = chat.Lamport
	}
	if err := checkFirst(cfg); err != nil {
		return nil, err
	}
	store, err := storage.Open(cfg.Dir, cfg.Access)
	if err != nil {
		return nil, storage.StartError(cfg.Dir, err)
	}
	n := &Node{
		Key: store.Key, cfg: cfg, store: store, ctx: ctx,
		log:           cfg.Log.With("pkg", "room"),
		ready:         make(chan struct{}),
		comparing:     make(chan struct{}, 1),
		runRooms:      make(chan *room, maxRooms),
		forgetting:    make(chan struct{}, 1),
		persons:       persons{store: store, clients: make(map[string]ed25519.PrivateKey), own: make(map[ordering.PersonKey]ed25519.PrivateKey)},
		guests:        newGuests(),
		acquaintances: newAcquaintances(store),
		grants:        grants{store: store, open: make(map[string]openGrant)},
		metrics:       newMetrics(),
		offers:        offers{made: make(map[ordering.InviteKey]offer)},
		nearby:        nearby{asking: make(chan struct{}, 1)},
		connections:   connections{peers: make(map[ordering.DeviceKey]peer)},
		watchers:      watchers{changes: make(map[chan chat.Changes]bool), events: make(map[chan chat.Event]bool)},
	}
	n.directs, n.watchers.private = directs{n: n, news: make(chan struct{}, 1)}, n.isPrivate
	sealed, err := files.Open(filepath.Join(cfg.Dir, files.Dir))
	if err != nil {
		return nil, errors.Join(storage.FileError(cfg.Dir, err), store.Close())
	}
	n.cabinet = newCabinet(n, sealed)
	n.history = history{files: n.cabinet, store: store, registry: &n.registry, persons: &n.persons, acquaintances: &n.acquaintances, blocks: &n.blocks}
	n.devices = &devices{n: n, linked: make(chan struct{}, 1)}
	// A first start writes, so the committer runs from now on.
	diskCtx, stop := context.WithCancel(ctx)
	n.stopDisk = stop
	n.disk.Go(func() error { return store.Run(diskCtx) })
	if err := n.load(ctx); err != nil {
		return nil, errors.Join(storage.StartError(cfg.Dir, err), n.closeDisk())
	}
	return n, nil
}

// closeDisk ends the committer and releases the directory.
func (n *Node) closeDisk() error {
	n.stopDisk()
	return errors.Join(n.disk.Wait(), n.store.Close())
}

// load reads identity and rooms, and opens the network.
func (n *Node) load(ctx context.Context) error {
	var err error
	if n.id, err = loadIdentity(ctx, n.cfg.Dir, n.cfg.NodeID, n.store); err != nil {
		return err
	}
	n.instance.Store(&n.id.origin.Instance)
	if err := errors.Join(n.loadPersons(ctx), n.loadAcquaintances(ctx), n.blocks.load(ctx, n.store), n.loadGrants(ctx), n.devices.load(ctx)); err != nil {
		return err
	}
	metas, err := n.store.Rooms(ctx)
	if err != nil {
		return err
	}
	for _, m := range metas {
		if isHidden(m.State) {
			continue
		}
		if m.State == string(chat.Archived) {
			r, err := n.archiveOf(ctx, m)
			if err != nil {
				return err
			}
			n.putArchive(r)
			continue
		}
		r := newRoom(n, m)
		if err := r.load(ctx); err != nil {
			return err
		}
		r.separation.restored()
		r.views.show()
		n.register(r)
	}
	if n.id.moved {
		if err := n.leaveOriginal(ctx); err != nil {
			return err
		}
	}
	if n.cfg.Relay && len(metas) > 0 {
		return chat.Errorf(chat.CodeInvalid, "A relay is in no room, and this data directory has rooms.").WithHint("Name another directory with --data.")
	}
	if n.relays, err = n.chooseRelays(ctx); err != nil {
		return err
	}
	network := p2p.Config{
		Key: n.id.key, Instance: n.id.origin.Instance, Name: n.id.nodeID, Version: n.cfg.Version,
		Listen: n.cfg.Listen, Bootstrap: n.cfg.Bootstrap || n.cfg.Relay,
		NoMDNS: n.cfg.NoMDNS, NoDHT: n.cfg.NoDHT, BootstrapAddrs: append(slices.Clone(n.relays), n.bootstraps()...),
		Log: n.cfg.Log.With("pkg", "p2p"), Handler: handler{n}, CausesChanged: func() { n.notify(chat.Changes{Node: true}) },
	}
	if n.cfg.answers != nil {
		network.Handler = n.cfg.answers(handler{n})
	}
	if err := n.choosePort(ctx, &network); err != nil {
		return err
	}
	n.net, err = p2p.New(network)
	return err
}

// Run runs the node until ctx ends, then says goodbye and closes the storage. It
// is called once after each Open.
func (n *Node) Run(ctx context.Context) error {
	n.started = time.Now()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	netCtx, stopNet := context.WithCancel(context.WithoutCancel(ctx))
	defer stopNet()

	rooms, roomsCtx := errgroup.WithContext(ctx)
	n.ctx = roomsCtx // before the network, whose handler starts tasks
	var network errgroup.Group
	network.Go(func() error { return n.net.Run(netCtx) })
	rooms.Go(func() error { return n.superviseRooms(roomsCtx, rooms) })
	rooms.Go(func() error { return n.seek(roomsCtx) })
	rooms.Go(func() error { return n.directs.run(roomsCtx) })
	rooms.Go(func() error { return n.watchClocks(roomsCtx) })
	rooms.Go(func() error { return n.forgetTexts(roomsCtx) })
	rooms.Go(func() error { return n.cabinet.keepLimits(roomsCtx) })

	err := n.greet(roomsCtx)
	if err == nil {
		close(n.ready)
		n.goFor(n.devices.run)
		<-roomsCtx.Done()
	} else if roomsCtx.Err() != nil {
		err = nil // it was interrupted
	}
	n.draining.Store(true)
	n.tellHealth()
	stop()
	// Rooms first, so that their last words go out; then the network; then the
	// disk, which holds all of it.
	err = errors.Join(err, rooms.Wait())
	stopNet()
	n.mu.Lock()
	n.stopping = true
	n.mu.Unlock()
	n.tasks.Wait()
	err = errors.Join(err, network.Wait())
	err = errors.Join(err, n.closeDisk())
	n.watchers.close()
	return err
}

// superviseRooms runs each room, those of the disk and those that come.
func (n *Node) superviseRooms(ctx context.Context, g *errgroup.Group) error {
	for {
		select {
		case r := <-n.runRooms:
			g.Go(func() error { return r.run(ctx) })
		case <-ctx.Done():
			return nil
		}
	}
}

// greet does what a start asks for: known peers, the lobby, the invites.
func (n *Node) greet(ctx context.Context) error {
	peers, err := n.store.Peers(ctx)
	if err != nil {
		return err
	}
	for _, p := range peers {
		n.net.Remember(p.Device, p.Addrs)
	}
	for _, r := range n.all() {
		n.startRoom(r)
	}
	if err := n.discardHidden(ctx); err != nil {
		return err
	}
	n.membersChanged()
	if len(n.relays) > 0 {
		n.awaitRelay(ctx)
	}
	for _, link := range n.cfg.Join {
		if _, err := n.JoinRoom(ctx, link); err != nil {
			return err
		}
	}
	if n.cfg.Bootstrap {
		return n.keepLobby(ctx)
	}
	return nil
}

// keepLobby finds the room a bootstrap node offers, and creates it when the node
// is in no room: one that joins the lobby of others has none of its own.
func (n *Node) keepLobby(ctx context.Context) error {
	alone := true
	for _, r := range n.all() {
		v := r.view.Load()
		if v.meta.State == stateLeft || v.private() {
			continue
		}
		alone = false
		if v.meta.Name != chat.DefaultRoom || v.meta.State != string(chat.Joined) {
			continue
		}
		if orderOf(v.mode()) != n.cfg.Ordering {
			n.log.Warn("the lobby has another order; to change it: tertulia rooms switch lobby --ordering "+string(n.cfg.Ordering),
				"ordering", string(orderOf(v.mode())))
		}
		n.lobby = r.id.String()
		return nil
	}
	if !alone {
		return nil
	}
	room, err := n.CreateRoom(ctx, chat.DefaultRoom, n.cfg.Ordering)
	n.lobby = room.ID
	return err
}

// Lobby returns the id of the room that a bootstrap node keeps, once Ready is
// closed; "" at nodes without one.
func (n *Node) Lobby() string { return n.lobby }

// startRoom hands a room to its goroutine and, if it is still to be admitted,
// starts asking.
func (n *Node) startRoom(r *room) {
	if r.started.Swap(true) {
		return // a room has one goroutine
	}
	n.runRooms <- r // has place for all rooms there may be
	if m := r.view.Load().meta; m.State == string(chat.Joining) && m.Via == (ordering.DeviceKey{}) {
		n.goFor(r.joining.askToJoin)
	}
}

// goFor runs a task that ends with the node; Run waits for it.
func (n *Node) goFor(task func(context.Context)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if !n.stopping {
		n.tasks.Go(func() { task(n.ctx) })
	}
}

// Ready is closed when listeners answer.
func (n *Node) Ready() <-chan struct{} { return n.ready }

// NodeID returns the name fixed at the first start.
func (n *Node) NodeID() string { return n.id.nodeID }

// PeerID returns the libp2p peer id.
func (n *Node) PeerID() string { return p2p.PeerIDOf(n.id.origin.Device) }

// Addrs returns the multiaddrs under which this node may be reached.
func (n *Node) Addrs() []string { return n.net.Addrs() }

func orderOf(m ordering.Mode) chat.Order {
	if m == ordering.Leader {
		return chat.Leader
	}
	return chat.Lamport
}

func modeOf(o chat.Order) (ordering.Mode, error) {
	switch o {
	case chat.Lamport:
		return ordering.Lamport, nil
	case chat.Leader:
		return ordering.Leader, nil
	}
	return 0, chat.Errorf(chat.CodeInvalid, "There is no order %q.", o).WithHint("A room's order is lamport or leader.")
}
