// Package node implements a Tertulia node. It connects the rooms' ordering cores to storage and the network,
// and provides the interfaces of package chat to front ends.
//
// Call [Open] to load a data directory, and then [Node.Run]. Each room runs on its own goroutine, and the
// methods of [Node] may be called concurrently. Most of them delegate to the packages under node/internal.
//
// [Node.Send] signs a draft and queues it for the room's goroutine, whose core turns it into an entry. The
// entry is persisted and then pushed to peers. Finally the room publishes a new snapshot and notifies
// readers. A receiving node verifies the entry on the peer's goroutine and queues it for the room, which
// continues in the same way.
package node

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/sync/errgroup"

	"tertulia/chat"
	"tertulia/internal/wallclock"
	"tertulia/node/internal/access"
	"tertulia/node/internal/cards"
	"tertulia/node/internal/compose"
	"tertulia/node/internal/devices"
	"tertulia/node/internal/direct"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/erasure"
	"tertulia/node/internal/filecache"
	"tertulia/node/internal/history"
	"tertulia/node/internal/host"
	"tertulia/node/internal/mailbox"
	"tertulia/node/internal/mailing"
	"tertulia/node/internal/people"
	"tertulia/node/internal/phones"
	"tertulia/node/internal/portable"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomsettings"
	"tertulia/node/internal/roomview"
	"tertulia/node/internal/status"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p"
	"tertulia/storage"
	"tertulia/storage/datakey"
	"tertulia/storage/files"
)

// Config configures a node. Only Dir is required.
type Config struct {
	Dir           string         // data directory, created if missing
	Access        datakey.Access // how to obtain the data directory's encryption key
	NodeID        string         // fixed at the first start; defaults to the host name
	Priority      int            // rank in leader elections; the node id breaks ties
	Stability     time.Duration  // uptime before a member may vote in leader mode; default 10 s
	Hold          time.Duration  // uptime before a higher rank replaces the leader; default 10 s
	Port          int            // for TCP and QUIC; 0 reuses the port of the first start
	Listen        []string       // multiaddrs, where port 0 means Port; default all interfaces
	DNSName       string         // public NAME or NAME:PORT, included in links and invites
	Bootstrap     bool           // act as bootstrap node and relay, and host a lobby room
	Relay         bool           // relay for anybody, and join no rooms
	Mailbox       bool           // store rooms for their members without joining; permanent for Dir
	UseRelay      []string       // full multiaddrs of relays; empty reuses those of the last start
	Ordering      chat.Order
	Join          []string // invite links to join at startup
	NoMDNS, NoDHT bool
	Internet      bool      // use the public DHT, whatever the user chose in an earlier run
	InternetSeeds []string  // HOST:PORT of DHT nodes that replace the built-in seeds
	Keep          core.Keep // retention of each room's control log; zero fields use defaults
	Web           WebConfig
	Version       string
	Log           *slog.Logger // nil disables logging

	// ConfirmCopy, if it is not nil, is called by Open if Dir has conversations and comes from another computer. It returns
	// nil if the user is owner, whose data that is. Open returns any other result. Without ConfirmCopy, the node warns.
	ConfirmCopy func(owner string) error

	// users is set for the mailbox of a keeper. It returns the devices that must be able to find that mailbox.
	users func() []ordering.DeviceKey
	// keeper is set together with users, and is the host of that keeper.
	keeper *host.Host

	answers  func(handler) p2p.Handler // test hook: simulates a dishonest member
	noMail   bool                      // test hook: simulates a version without mailbox support
	diskFits func(bytes uint64) bool   // test hook: simulates a mailbox's disk filling up

	lookupIP func(context.Context, string) ([]net.IPAddr, error) // test hook: replaces DNS lookups
	sockets  p2p.Sockets                                         // test hook: replaces the network
	clock    wallclock.Clock                                     // test hook: simulates a wrong date
}

// Simulated returns the configuration of a node with its own network and clock. It is meant for this module's tests.
func (c Config) Simulated(sockets p2p.Sockets, clock wallclock.Clock) Config {
	c.sockets = sockets
	c.clock = clock
	return c
}

// Node is one peer of the chat network, backed by a data directory. Create it with Open, then call Run.
type Node struct {
	Key datakey.Key // encrypts the files of the data directory

	cfg   Config
	store *storage.Store

	host     *host.Host
	people   *people.People
	rooms    *registry.Registry
	env      *replica.Env
	cache    *filecache.Cache
	history  *history.History
	sender   *compose.Sender
	cards    *cards.Manager
	usher    *cards.SpeakerPruner
	eraser   *erasure.Eraser
	reporter *status.Reporter
	archives *portable.Archives
	directs  *direct.Conversations
	devices  *devices.Devices
	grants   access.Grants
	guests   *access.Guests
	offers   access.Offers
	phones   *phones.Service
	mailbox  *mailbox.Mailbox
	mailing  *mailing.Client
	personal *mailing.Personal
	desk     *mailbox.RequestQueue
	courier  *mailing.Uploader

	keeper     keeper
	nearby     nearby
	visibility *roomsettings.Visibility
	ready      chan struct{}
	comparing  chan struct{}      // held while a verification code is computed
	lobby      string             // written before ready is closed
	runRooms   chan *replica.Room // rooms waiting for their goroutine to be started

	webPeers http.Handler // nil unless the node is a mailbox with a web address

	disk     errgroup.Group // runs the storage committer, which Open starts
	stopDisk func()

	// peerConfigMu is held while the rooms' members are collected and passed to the network, so that an older
	// update cannot overwrite a newer one. Lock it before the connections' mutex.
	peerConfigMu      sync.Mutex
	peerConfigVersion atomic.Uint64 // number of calls of membersChanged
	peerConfigApplied uint64        // how many of those calls have been applied; guarded by [Node.peerConfigMu]
}

// Open locks and loads the data directory. Errors that the user can fix are of type *chat.Error.
func Open(cfg Config) (*Node, error) {
	ctx := context.Background()
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	if cfg.Ordering == "" {
		cfg.Ordering = chat.Lamport
	}
	if err := checkInternetSeeds(cfg.InternetSeeds); err != nil {
		return nil, err
	}
	if err := cmp.Or(checkMailbox(cfg, cfg.Mailbox), checkDNSName(cfg.DNSName), checkFirst(cfg)); err != nil {
		return nil, err
	}
	store, err := storage.Open(cfg.Dir, cfg.Access)
	if err != nil {
		return nil, storage.StartError(cfg.Dir, err)
	}
	store.Clock = cfg.clock
	n := &Node{
		Key:       store.Key,
		cfg:       cfg,
		store:     store,
		guests:    access.NewGuests(),
		nearby:    nearby{asking: make(chan struct{}, 1)},
		ready:     make(chan struct{}),
		comparing: make(chan struct{}, 1),
		runRooms:  make(chan *replica.Room, max(registry.MaxRooms, mailbox.MaxRooms)),
	}
	sealed, err := files.Open(filepath.Join(cfg.Dir, files.Dir))
	if err != nil {
		return nil, errors.Join(storage.FileError(cfg.Dir, err), store.Close())
	}
	// Start the committer now, because a first start writes during Open.
	diskCtx, stop := context.WithCancel(ctx)
	n.stopDisk = stop
	n.disk.Go(func() error { return store.Run(diskCtx) })
	if err = n.assemble(ctx, sealed); err == nil {
		err = n.load(ctx)
	}
	if err != nil {
		return nil, errors.Join(storage.StartError(cfg.Dir, err), n.closeDisk())
	}
	store.Reserve()
	return n, nil
}

// closeDisk ends the committer and releases the directory.
func (n *Node) closeDisk() error {
	n.stopDisk()
	return errors.Join(n.disk.Wait(), n.store.Close())
}

// assemble creates the node's components and wires them together.
func (n *Node) assemble(ctx context.Context, sealed *files.Store) error {
	if err := n.forgetClonedIdentity(ctx); err != nil {
		return err
	}
	rooms := &registry.Registry{}
	h, err := host.New(ctx, n.cfg.Dir, n.cfg.NodeID, n.store, n.cfg.Log.With("pkg", "room"), rooms.IsPrivate)
	if err != nil {
		return err
	}
	h.ChosenPort = n.cfg.Port
	h.Mailbox, err = mailbox.Claim(ctx, n.store, n.cfg.Mailbox)
	if err != nil {
		return err
	}
	if err := checkMailbox(n.cfg, h.Mailbox); err != nil {
		return err
	}
	if isKeepersMailbox := n.cfg.users != nil; !isKeepersMailbox { // that one starts with the search off, and then follows its keeper
		if err := h.LoadInternetChoice(ctx, n.cfg.Internet); err != nil {
			return err
		}
	}
	p, err := people.Load(ctx, h)
	rooms.Host = h
	n.host = h
	n.people = p
	n.rooms = rooms
	n.visibility = &roomsettings.Visibility{Host: h, Rooms: rooms, OnExpiry: n.withdrawOffers}
	n.cache = filecache.New(h, p, rooms, sealed)
	n.history = history.New(h, p, rooms, n.cache)
	n.cache.IsDeleted = func(ctx context.Context, r *replica.Room, row *storage.Row) bool {
		m := n.history.MessageOf(ctx, r, *row)
		return m.Deleted()
	}
	n.eraser = erasure.New(h, rooms, n.history, n.cache)
	n.directs = direct.New(h, p, rooms, n.history, backend{n, rooms})
	n.devices = devices.New(h, p, rooms, backend{n, rooms})
	n.devices.Files = n.cache.Deliveries
	n.mailbox = mailbox.New(h, rooms, n.cache, backend{n, rooms})
	if n.cfg.diskFits != nil {
		n.mailbox.DiskFits = n.cfg.diskFits
	}
	if n.cfg.users != nil {
		n.mailbox.TotalBytes = chat.KeeperMailboxBytes
	}
	n.courier = mailing.NewUploader(h, rooms, n.cache, n.eraser)
	n.mailbox.OnNews = n.courier.News
	n.cache.OnWhole = n.courier.Sync
	n.eraser.OnRelease = n.courier.Sync
	if h.Mailbox {
		n.cache.OnWhole = n.mailbox.OnFileComplete
	}
	n.mailing = mailing.New(h, p, rooms)
	n.desk = mailbox.NewRequestQueue(h, rooms)
	n.cards = cards.New(h, p, rooms, n.history)
	n.history.Count = n.cards.Count
	n.usher = cards.NewSpeakerPruner(n.cards)
	n.cards.Online = n.onlinePeople
	n.sender = compose.New(h, p, rooms, n.history, n.cache, n.cards, n.directs.Successor)
	n.reporter = status.New(h, p, rooms, n.cache, n.cfg.Version, n.cfg.Bootstrap || h.Mailbox)
	n.env = &replica.Env{
		Host:           h,
		People:         p,
		Siblings:       backend{n, rooms},
		Directs:        n.directs,
		Metrics:        replica.NewMetrics(),
		OnDeletion:     n.eraser.Wake,
		OnAgreed:       n.cache.FetchWaiting,
		OnPeersChanged: n.cache.OnPeersChanged,
		OnMarks:        func(r *replica.Room) { n.courier.MarksChanged(r) },
		OwesFiles:      n.cache.Deliveries.Owes,
		OnCommit: func(r *replica.Room, w *storage.Write) {
			n.cache.OnCommit(r, w)
			n.cards.OnCommit(r, w)
			n.usher.OnCommit(r, w)
			n.mailbox.OnCommit(r, w)
			n.courier.OnCommit(r, w)
		},
		Order: core.Config{
			Priority: int32(n.cfg.Priority),
			Waits:    core.Waits{Stable: n.cfg.Stability, Hold: n.cfg.Hold},
			Keep:     n.cfg.Keep,
		},
	}
	n.archives = portable.NewArchives(n.env, rooms, n.cache, n.eraser.Erase)
	n.archives.Misstates = n.history.Misstates
	if err := errors.Join(err, n.grants.LoadGrants(ctx, n.store)); err != nil {
		return err
	}
	n.personal, err = mailing.LoadPersonal(ctx, n.mailing, n.directs, n.membersChanged)
	if err != nil {
		return err
	}
	n.directs.UsesMailbox = func(d ordering.DeviceKey) bool { return n.personal.Uses(d) || n.personal.IsKeeperMailbox(d) }
	n.directs.OnWake = func() {
		n.desk.Wake()
		n.personal.Wake()
	}
	n.phones, err = phones.Load(ctx, h, p, rooms, phones.Config(n.cfg.Web), n.SetUsername)
	if err != nil {
		return err
	}
	n.history.Complete = n.completeRoom
	n.eraser.HasServed = n.phones.HasServed
	n.phones.OnLastingChange = n.courier.MarksChanged
	n.courier.Notices = n.phones
	n.phones.LinkOf = n.mailbox.LinkOf
	if n.cfg.sockets != nil {
		n.phones.Listener.Bind = n.cfg.sockets.Listen
	}
	return nil
}

// load reads the rooms, and opens the network.
func (n *Node) load(ctx context.Context) error {
	if err := n.confirmCopy(ctx); err != nil {
		return err
	}
	metas, err := n.host.Store.Rooms(ctx)
	if err != nil {
		return err
	}
	if n.host.Moved {
		if err := roomsettings.HideAll(ctx, n.host.Store); err != nil {
			return err
		}
	}
	release, err := n.host.Store.PreloadSettings(ctx)
	if err != nil {
		return err
	}
	defer release()
	if err := n.loadRooms(ctx, metas); err != nil {
		return err
	}
	n.eraser.ExpireNow(ctx)
	if n.host.Moved {
		if err := n.rooms.RenewCopiedInstance(ctx); err != nil {
			return err
		}
	}
	if n.cfg.Relay && len(metas) > 0 {
		return chat.Errorf(chat.CodeInvalid, "This data directory contains rooms, so it cannot be used for a relay.").
			WithHint("Use a different data directory with --data.")
	}
	if err := n.mailbox.Load(ctx); err != nil {
		return err
	}
	n.host.Relays, err = n.chooseRelays(ctx)
	if err != nil {
		return err
	}
	network := p2p.Config{
		Key:            n.host.Key,
		Instance:       n.host.Opened.Instance,
		Name:           n.host.NodeID,
		Version:        n.cfg.Version,
		Listen:         n.cfg.Listen,
		DNSName:        n.cfg.DNSName,
		LookupIP:       n.cfg.lookupIP,
		Bootstrap:      n.cfg.Bootstrap || n.cfg.Relay,
		Mailbox:        n.host.Mailbox,
		NoMDNS:         n.cfg.NoMDNS,
		NoDHT:          n.cfg.NoDHT,
		BootstrapAddrs: append(slices.Clone(n.host.Relays), n.bootstraps()...),
		Log:            n.cfg.Log.With("pkg", "p2p"),
		Handler:        handler{n},
		Mail:           n.serveCall,
		CausesChanged:  n.causesChanged,
		InternetSeeds:  n.cfg.InternetSeeds,
		Sockets:        n.cfg.sockets,
		Clock:          n.cfg.clock,
	}
	if n.host.Mailbox {
		network.Tunnel = n.phones.AdmitTunnel
	}
	if n.cfg.noMail {
		network.Mail = nil
	}
	if n.cfg.answers != nil {
		network.Handler = n.cfg.answers(handler{n})
	}
	if err := n.choosePort(ctx, &network); err != nil {
		return err
	}
	n.host.Net, err = p2p.New(network)
	if err != nil {
		return err
	}
	n.listenWeb()
	return nil
}

// loadRooms reads the rooms and archives from disk, and registers them in the given order.
func (n *Node) loadRooms(ctx context.Context, metas []storage.Room) error {
	var rooms []*replica.Room
	for _, m := range metas {
		if portable.IsHidden(m.State) {
			continue
		}
		if m.State != string(chat.Archived) {
			rooms = append(rooms, replica.New(n.env, m))
			continue
		}
		archive, err := portable.Open(ctx, n.env, m)
		if err != nil {
			return err
		}
		n.rooms.PutArchive(archive)
	}
	if err := replica.Load(ctx, rooms); err != nil {
		return err
	}
	for _, r := range rooms {
		r.Resume()
		n.rooms.Register(r)
	}
	return nil
}

// Run runs the node until ctx is done, then shuts down gracefully and closes the storage. Call it exactly
// once after Open.
func (n *Node) Run(ctx context.Context) error {
	n.reporter.Started = n.host.Now()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	netCtx, stopNet := context.WithCancel(context.WithoutCancel(ctx))
	defer stopNet()

	rooms, roomsCtx := errgroup.WithContext(ctx)
	n.host.Ctx = roomsCtx // set before the network starts, as its handler spawns tasks
	var network errgroup.Group
	network.Go(func() error { return n.host.Net.Run(netCtx) })
	rooms.Go(func() error { return n.superviseRooms(roomsCtx, rooms) })
	rooms.Go(func() error { return n.discoverPeers(roomsCtx) })
	rooms.Go(func() error { return n.directs.Run(roomsCtx) })
	rooms.Go(func() error { return n.desk.Run(roomsCtx) })
	rooms.Go(func() error { return n.watchClocks(roomsCtx) })
	rooms.Go(func() error { return n.eraser.Run(roomsCtx, n.ready) })
	rooms.Go(func() error { return n.eraser.RunExpiry(roomsCtx, n.ready) })
	rooms.Go(func() error { return n.cache.EnforceLimits(roomsCtx) })
	rooms.Go(func() error { return n.cache.Carry(roomsCtx, n.ready) })
	rooms.Go(func() error { return n.mailbox.Run(roomsCtx, n.ready) })
	rooms.Go(func() error { return n.courier.Run(roomsCtx) })
	rooms.Go(func() error { return n.phones.Run(roomsCtx) })
	rooms.Go(func() error { return n.cards.Run(roomsCtx, n.ready, n.sender.SendReserved) })
	rooms.Go(func() error { return n.usher.Run(roomsCtx, n.ready, n.Send) })
	rooms.Go(func() error { return roomsettings.RunUnarchive(roomsCtx, n.host, n.rooms, n.history) })
	rooms.Go(func() error { return roomsettings.RunUnmute(roomsCtx, n.host, n.rooms) })
	rooms.Go(func() error { return n.visibility.Run(roomsCtx) })

	err := n.startUp(roomsCtx)
	if err == nil {
		close(n.ready)
		n.host.Go(n.devices.Run)
		n.host.Go(n.personal.Run)
		n.host.Go(n.tendSuccessors)
		n.host.Go(n.runKeeper)
		<-roomsCtx.Done()
	} else if roomsCtx.Err() != nil {
		err = nil // startup was interrupted, which is not an error
	}
	n.host.Draining.Store(true)
	n.rooms.BroadcastHealth()
	stop()
	// Stop the rooms first, so that their last messages are sent, then the network, and last the storage,
	// which both use.
	err = errors.Join(err, rooms.Wait())
	stopNet()
	n.host.WaitForTasks()
	err = errors.Join(err, network.Wait())
	err = errors.Join(err, n.closeDisk())
	n.host.Watchers.Close()
	return err
}

// superviseRooms starts a goroutine for each room received on n.runRooms.
func (n *Node) superviseRooms(ctx context.Context, g *errgroup.Group) error {
	for {
		select {
		case r := <-n.runRooms:
			g.Go(func() error { return r.Run(ctx) })
		case <-ctx.Done():
			return nil
		}
	}
}

// startUp performs the startup tasks: it restores known peer addresses, starts the rooms, joins with the
// configured invites and sets up the lobby.
func (n *Node) startUp(ctx context.Context) error {
	if err := n.restoreAddrs(ctx); err != nil {
		return err
	}
	for _, r := range n.rooms.All() {
		n.startRoom(r)
	}
	if err := n.archives.DiscardHidden(ctx); err != nil {
		return err
	}
	n.membersChanged()
	if err := n.startInternet(ctx); err != nil {
		return err
	}
	if len(n.host.Relays) > 0 {
		n.awaitRelay(ctx)
	}
	for _, link := range n.cfg.Join {
		if _, err := n.joinRoom(ctx, link); err != nil {
			return err
		}
	}
	if n.cfg.Bootstrap {
		return n.ensureLobby(ctx)
	}
	return nil
}

// ensureLobby finds a bootstrap node's lobby room. It creates one only if the node is in no group, so a node
// that joins another node's lobby does not create a second.
func (n *Node) ensureLobby(ctx context.Context) error {
	alone := true
	for _, r := range n.rooms.All() {
		v := r.View()
		if v.Meta.State == roomview.StateLeft || v.Private() {
			continue
		}
		alone = false
		if v.Meta.Name != chat.DefaultRoom || v.Meta.State != string(chat.Joined) {
			continue
		}
		if entrytext.OrderOf(v.Mode()) != n.cfg.Ordering {
			n.host.Log.Warn("the lobby has another order; to change it: tertulia rooms switch lobby --ordering "+string(n.cfg.Ordering),
				"ordering", string(entrytext.OrderOf(v.Mode())))
		}
		n.lobby = r.ID.String()
		return nil
	}
	if !alone {
		return nil
	}
	room, err := n.CreateRoom(ctx, chat.DefaultRoom, n.cfg.Ordering)
	n.lobby = room.ID
	return err
}

// Lobby returns the id of a bootstrap node's lobby room, or "" if there is none. Call it only after Ready is
// closed.
func (n *Node) Lobby() string { return n.lobby }

// startRoom starts the room's goroutine, unless it was started before.
func (n *Node) startRoom(r *replica.Room) {
	if r.Start() {
		n.runRooms <- r // never blocks: the buffer fits the maximum number of rooms
	}
}

// Ready returns a channel that is closed once the node has started and accepts connections.
func (n *Node) Ready() <-chan struct{} { return n.ready }

// NodeID returns the name fixed at the first start.
func (n *Node) NodeID() string { return n.host.NodeID }

// PeerID returns the libp2p peer id.
func (n *Node) PeerID() string { return n.host.PeerID() }

// Addrs returns the multiaddrs under which this node may be reached.
func (n *Node) Addrs() []string { return n.host.Net.Addrs() }

// Collectors returns the node's Prometheus collectors. Other metrics are derived from Status.
func (n *Node) Collectors() []prometheus.Collector {
	return []prometheus.Collector{n.host.Store.Commits, n.env.Metrics.Tentative, n.env.Metrics.Final}
}
