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
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/sync/errgroup"

	"tertulia/chat"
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
	"tertulia/node/internal/roomview"
	"tertulia/node/internal/status"
	"tertulia/node/internal/unarchive"
	"tertulia/node/internal/unmute"
	core "tertulia/ordering/room"
	"tertulia/p2p"
	"tertulia/storage"
	"tertulia/storage/datakey"
	"tertulia/storage/files"
)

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
	DNSName       string         // NAME or NAME:PORT under which others reach the node; links and invites carry it
	Bootstrap     bool           // serves as bootstrap and relay, and keeps a lobby
	Relay         bool           // relays for everybody, and is in no room
	Mailbox       bool           // keeps rooms for their members, and is a member of none; the directory stays a mailbox's
	UseRelay      []string       // full multiaddrs of such nodes, through which this one can be found; empty: those of the last start
	Ordering      chat.Order
	Join          []string // invites
	NoMDNS, NoDHT bool
	Keep          core.Keep // of each room's control log, behind what is final; zero fields mean the defaults
	Web           WebConfig
	Version       string
	Log           *slog.Logger // nil: none

	answers  func(handler) p2p.Handler // set by tests, for a member that lies
	noMail   bool                      // set by tests, for a member whose program has no mailboxes
	diskFits func(bytes uint64) bool   // set by tests, for a mailbox whose disk fills up

	lookupIP func(context.Context, string) ([]net.IPAddr, error) // set by tests, in place of a name server
}

// Node is a node. Use Open, then Run.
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
	cards    *cards.Keeper
	usher    *cards.Usher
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
	desk     *mailbox.Desk
	courier  *mailing.Courier

	nearby    nearby
	relays    []string // full multiaddrs
	ready     chan struct{}
	comparing chan struct{}      // held while a code is computed
	lobby     string             // written before ready is closed
	runRooms  chan *replica.Room // made or joined while running

	disk     errgroup.Group // the committer, from Open on
	stopDisk func()

	// telling is held from looking at the rooms until the network was told of
	// them, so that what it was told last is the newest. It comes before the lock of the connections.
	telling    sync.Mutex
	tieChanges atomic.Uint64 // calls of membersChanged
	tiesTold   uint64        // how many of them the network knows of; telling guards it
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
	if err := cmp.Or(checkMailbox(cfg, cfg.Mailbox), checkDNSName(cfg.DNSName), checkFirst(cfg)); err != nil {
		return nil, err
	}
	store, err := storage.Open(cfg.Dir, cfg.Access)
	if err != nil {
		return nil, storage.StartError(cfg.Dir, err)
	}
	n := &Node{
		Key: store.Key, cfg: cfg, store: store, guests: access.NewGuests(), nearby: nearby{asking: make(chan struct{}, 1)},
		ready: make(chan struct{}), comparing: make(chan struct{}, 1), runRooms: make(chan *replica.Room, max(registry.MaxRooms, mailbox.MaxRooms)),
	}
	sealed, err := files.Open(filepath.Join(cfg.Dir, files.Dir))
	if err != nil {
		return nil, errors.Join(storage.FileError(cfg.Dir, err), store.Close())
	}
	// A first start writes, so the committer runs from now on.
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

// assemble makes the parts, and gives each what it needs of the others.
func (n *Node) assemble(ctx context.Context, sealed *files.Store) error {
	rooms := &registry.Registry{}
	h, err := host.New(ctx, n.cfg.Dir, n.cfg.NodeID, n.store, n.cfg.Log.With("pkg", "room"), rooms.IsPrivate)
	if err != nil {
		return err
	}
	if h.Mailbox, err = mailbox.Claim(ctx, n.store, n.cfg.Mailbox); err != nil {
		return err
	}
	if err := checkMailbox(n.cfg, h.Mailbox); err != nil {
		return err
	}
	p, err := people.Load(ctx, h)
	rooms.Host, n.host, n.people, n.rooms = h, h, p, rooms
	n.cache = filecache.New(h, p, rooms, sealed)
	n.history = history.New(h, p, rooms, n.cache)
	n.eraser = erasure.New(h, rooms, n.history, n.cache)
	n.directs = direct.New(h, p, rooms, n.history, backend{n, rooms})
	n.devices = devices.New(h, p, rooms, backend{n, rooms})
	n.mailbox = mailbox.New(h, rooms, n.cache, backend{n, rooms})
	if n.cfg.diskFits != nil {
		n.mailbox.DiskFits = n.cfg.diskFits
	}
	n.courier = mailing.NewCourier(h, rooms, n.cache, n.eraser)
	n.mailbox.OnNews, n.cache.OnWhole = n.courier.News, n.courier.FileCame
	if h.Mailbox {
		n.cache.OnWhole = n.mailbox.FileCame
	}
	n.mailing = mailing.New(h, p, rooms)
	n.desk = mailbox.NewDesk(h, rooms)
	n.cards = cards.New(h, p, rooms, n.history)
	n.history.Count, n.usher = n.cards.Count, cards.NewUsher(n.cards)
	n.sender = compose.New(h, p, rooms, n.history, n.cache, n.cards, n.directs.Successor)
	n.reporter = status.New(h, p, rooms, n.cache, n.cfg.Version, n.cfg.Bootstrap || h.Mailbox)
	n.env = &replica.Env{
		Host: h, People: p, Siblings: backend{n, rooms}, Directs: n.directs, Metrics: replica.NewMetrics(), OnDeletion: n.eraser.LookAtTexts,
		OnCommit: func(r *replica.Room, w *storage.Write) {
			n.cache.Came(r, w)
			n.cards.Came(r, w)
			n.usher.Came(r, w)
			n.mailbox.Came(r, w)
			n.courier.Came(r, w)
		},
		Order: core.Config{Priority: int32(n.cfg.Priority), Waits: core.Waits{Stable: n.cfg.Stability, Hold: n.cfg.Hold}, Keep: n.cfg.Keep},
	}
	n.archives = portable.NewArchives(n.env, rooms, n.cache, n.eraser.Erase)
	n.archives.Misstates = n.history.Misstates
	if err := errors.Join(err, n.grants.LoadGrants(ctx, n.store)); err != nil {
		return err
	}
	if n.personal, err = mailing.LoadPersonal(ctx, n.mailing, n.directs, n.membersChanged); err != nil {
		return err
	}
	n.directs.UsesMailbox = n.personal.Uses
	n.directs.OnWake = func() {
		n.desk.Wake()
		n.personal.Wake()
	}
	n.phones, err = phones.Load(ctx, h, p, rooms, phones.Config(n.cfg.Web), n.SetUsername)
	n.history.Complete = n.phones.Complete
	return err
}

// load reads the rooms, and opens the network.
func (n *Node) load(ctx context.Context) error {
	metas, err := n.host.Store.Rooms(ctx)
	if err != nil {
		return err
	}
	for _, m := range metas {
		if portable.IsHidden(m.State) {
			continue
		}
		if m.State == string(chat.Archived) {
			r, err := portable.Open(ctx, n.env, m)
			if err != nil {
				return err
			}
			n.rooms.PutArchive(r)
			continue
		}
		r := replica.New(n.env, m)
		if err := r.Reopen(ctx); err != nil {
			return err
		}
		n.rooms.Register(r)
	}
	if n.host.Moved {
		if err := n.rooms.LeaveOriginal(ctx); err != nil {
			return err
		}
	}
	if n.cfg.Relay && len(metas) > 0 {
		return chat.Errorf(chat.CodeInvalid, "A relay is in no room, and this data directory has rooms.").WithHint("Name another directory with --data.")
	}
	if err := n.mailbox.Load(ctx); err != nil {
		return err
	}
	if n.relays, err = n.chooseRelays(ctx); err != nil {
		return err
	}
	network := p2p.Config{
		Key: n.host.Key, Instance: n.host.Opened.Instance, Name: n.host.NodeID, Version: n.cfg.Version,
		Listen: n.cfg.Listen, DNSName: n.cfg.DNSName, LookupIP: n.cfg.lookupIP, Bootstrap: n.cfg.Bootstrap || n.cfg.Relay,
		Mailbox: n.host.Mailbox, NoMDNS: n.cfg.NoMDNS, NoDHT: n.cfg.NoDHT, BootstrapAddrs: append(slices.Clone(n.relays), n.bootstraps()...),
		Log: n.cfg.Log.With("pkg", "p2p"), Handler: handler{n}, Mail: n.mailbox.Serve, CausesChanged: func() { n.host.Notify(chat.Changes{Node: true}) },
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
	return err
}

// Run runs the node until ctx ends, then says goodbye and closes the storage. It
// is called once after each Open.
func (n *Node) Run(ctx context.Context) error {
	n.reporter.Started = time.Now()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	netCtx, stopNet := context.WithCancel(context.WithoutCancel(ctx))
	defer stopNet()

	rooms, roomsCtx := errgroup.WithContext(ctx)
	n.host.Ctx = roomsCtx // before the network, whose handler starts tasks
	var network errgroup.Group
	network.Go(func() error { return n.host.Net.Run(netCtx) })
	rooms.Go(func() error { return n.superviseRooms(roomsCtx, rooms) })
	rooms.Go(func() error { return n.seek(roomsCtx) })
	rooms.Go(func() error { return n.directs.Run(roomsCtx) })
	rooms.Go(func() error { return n.desk.Run(roomsCtx) })
	rooms.Go(func() error { return n.watchClocks(roomsCtx) })
	rooms.Go(func() error { return n.eraser.Run(roomsCtx, n.ready) })
	rooms.Go(func() error { return n.cache.KeepLimits(roomsCtx) })
	rooms.Go(func() error { return n.mailbox.Run(roomsCtx, n.ready) })
	rooms.Go(func() error { return n.courier.Run(roomsCtx) })
	rooms.Go(func() error { return n.phones.Run(roomsCtx) })
	rooms.Go(func() error { return n.cards.Run(roomsCtx, n.ready, n.Send) })
	rooms.Go(func() error { return n.usher.Run(roomsCtx, n.ready, n.Send) })
	rooms.Go(func() error { return unarchive.Run(roomsCtx, n.host, n.rooms, n.history) })
	rooms.Go(func() error { return unmute.Run(roomsCtx, n.host, n.rooms) })

	err := n.greet(roomsCtx)
	if err == nil {
		close(n.ready)
		n.host.Go(n.devices.Run)
		n.host.Go(n.personal.Run)
		<-roomsCtx.Done()
	} else if roomsCtx.Err() != nil {
		err = nil // it was interrupted
	}
	n.host.Draining.Store(true)
	n.rooms.TellHealth()
	stop()
	// Rooms first, so that their last words go out; then the network; then the
	// disk, which holds all of it.
	err = errors.Join(err, rooms.Wait())
	stopNet()
	n.host.WaitForTasks()
	err = errors.Join(err, network.Wait())
	err = errors.Join(err, n.closeDisk())
	n.host.Watchers.Close()
	return err
}

// superviseRooms runs each room, those of the disk and those that come.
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

// greet does what a start asks for: known peers, the lobby, the invites.
func (n *Node) greet(ctx context.Context) error {
	peers, err := n.host.Store.Peers(ctx)
	if err != nil {
		return err
	}
	for _, p := range peers {
		n.host.Net.Remember(p.Device, p.Addrs)
	}
	signed, err := n.host.Store.Settings(ctx, host.SettingSignedAddrs)
	if err != nil {
		return err
	}
	for _, envelope := range signed {
		n.host.Net.RestoreSignedAddrs(envelope)
	}
	for _, r := range n.rooms.All() {
		n.startRoom(r)
	}
	if err := n.archives.DiscardHidden(ctx); err != nil {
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

// Lobby returns the id of the room that a bootstrap node keeps, once Ready is
// closed; "" at nodes without one.
func (n *Node) Lobby() string { return n.lobby }

// startRoom hands a room to its goroutine.
func (n *Node) startRoom(r *replica.Room) {
	if r.Start() {
		n.runRooms <- r // has place for all rooms there may be
	}
}

// Ready is closed when listeners answer.
func (n *Node) Ready() <-chan struct{} { return n.ready }

// NodeID returns the name fixed at the first start.
func (n *Node) NodeID() string { return n.host.NodeID }

// PeerID returns the libp2p peer id.
func (n *Node) PeerID() string { return n.host.PeerID() }

// Addrs returns the multiaddrs under which this node may be reached.
func (n *Node) Addrs() []string { return n.host.Net.Addrs() }

// Collectors returns the metrics that the node measures itself. Status has the others.
func (n *Node) Collectors() []prometheus.Collector {
	return []prometheus.Collector{n.host.Store.Commits, n.env.Metrics.Tentative, n.env.Metrics.Final}
}
