package weeks

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"testing/synctest"
	"time"

	"filippo.io/age"

	"tertulia/chat"
	"tertulia/internal/testing/dhttest"
	"tertulia/internal/testing/memnet"
	"tertulia/internal/wallclock"
	"tertulia/node"
	"tertulia/p2p"
	"tertulia/storage/backup"
	"tertulia/storage/datakey"
)

// This file has the actions of computers: they start, stop, crash, lose their network and are restored.

// device is a person's computer, or the mailbox.
type device struct {
	name, person string
	dir          string
	port         int
	peerID       string
	dataKey      datakey.Key
	isCut        bool // the device is on the smaller side of a partition
	backup       *savedBackup
	place        string // the name of its local network, or ""

	// These times are zero if the event has never happened.
	ranUntil       time.Time
	wrongDateSince time.Time // the last start with a wrong date
	wrongDateUntil time.Time
	// doubtUntil is the end of the run that followed a wrong date, with its restarts. Until then, the device may not know which date was right.
	doubtUntil       time.Time
	followsWrongDate bool
	aheadUntil       time.Time // like wrongDateUntil, but only for dates in the future
	misledUntil      time.Time // the end of the last run in which only peers with dates in the future were met
	restoredAt       time.Time
	refetchedAt      map[*room]time.Time

	session // zero while the device is off
}

// session is the state of a running device.
type session struct {
	node       *node.Node
	ctx        context.Context // ends with the node
	stop       func() error
	host       *memnet.Host
	clockError time.Duration

	metFutureDate   bool
	rightPeersSince time.Time // when members with the right date were first online
	knowsDate       bool      // those members have stayed long enough to confirm the date

	changes <-chan chat.Changes
	events  <-chan chat.Event
	phones  map[*room]chat.Visit
	screens map[*room]*screen // nil if they must be read again
}

type savedBackup struct {
	at       time.Time
	isBehind bool // the device's date was in the past
	data     bytes.Buffer
	secret   string
	rooms    set[*room] // the rooms of which the backup has more than a preview
}

// farFuture stands for the end of a period that has not ended yet.
var farFuture = time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC)

func (w *world) device(name string) *device {
	return find(w.devices, func(d *device) bool { return d.name == name })
}

// running returns the device with that name, or nil if it is off.
func (w *world) running(name string) *device {
	return find(w.devices, func(d *device) bool { return d.name == name && d.node != nil })
}

// computers returns the running devices, except for the mailbox. The model does not cover those in a story of years.
func (w *world) computers() []*device {
	if w.years != nil {
		return nil
	}
	return filter(w.devices, func(d *device) bool { return d.node != nil && d.name != mailboxName })
}

func (w *world) devicesOf(person string) []*device {
	return filter(w.devices, func(d *device) bool { return d.person == person })
}

func (d *device) reaches(other *device) bool {
	return other != nil && other.node != nil && other.isCut == d.isCut
}

func (d *device) wasRestored() bool { return !d.restoredAt.IsZero() }

func (w *world) newDevice(name string) *device {
	d := &device{
		name:   name,
		person: personOf(name),
		dir:    filepath.Join(w.t.TempDir(), name),
		port:   4001 + len(w.devices),

		refetchedAt: map[*room]time.Time{},
	}
	w.devices = append(w.devices, d)
	return d
}

func (w *world) start(s step) bool {
	d := w.device(s.actor)
	isNew := d == nil
	needsLink := isNew && personOf(s.actor) != s.actor
	if needsLink || w.running(s.actor) != nil {
		return false
	}
	if isNew {
		d = w.newDevice(s.actor)
	}
	w.boot(d, w.duration(s.args[0]))
	if isNew && d.name != mailboxName {
		w.must(d.node.SetUsername(w.ctx, d.person))
	}
	return true
}

func (w *world) boot(d *device, clockError time.Duration) {
	sockets := w.plugIn(d)
	cfg := node.Config{
		Dir:     d.dir,
		NodeID:  d.name,
		Mailbox: d.name == mailboxName,
		Listen:  []string{fmt.Sprint("/ip4/127.0.0.1/tcp/", d.port)},
		Web:     node.WebConfig{Listen: fmt.Sprint("127.0.0.1:", d.port+1000)},
		NoMDNS:  true,
		NoDHT:   true,
		Log:     w.logger(d),

		InternetSeeds: []string{dhttest.Seed},
		ConfirmCopy:   func(string) error { return nil },
	}
	n, err := node.Open(cfg.Simulated(sockets, wallclock.Clock{Offset: clockError}))
	w.must(err)
	ctx, cancel := context.WithCancel(w.ctx)
	done := make(chan error, 1)
	go func() { done <- n.Run(ctx) }()
	select {
	case <-n.Ready():
	case err := <-done:
		w.must(fmt.Errorf("%s does not start: %w", d.name, err))
	}
	if w.dht != nil {
		w.must(n.SetInternet(ctx, true))
	}
	d.node = n
	d.ctx = ctx
	d.phones = map[*room]chat.Visit{}
	d.peerID = n.PeerID()
	d.dataKey = n.Key
	isRestart := time.Since(d.ranUntil) <= time.Minute
	d.followsWrongDate = !d.ranUntil.IsZero() && d.wrongDateUntil.Equal(d.ranUntil) || d.followsWrongDate && isRestart
	d.clockError = clockError
	if clockError != 0 {
		d.wrongDateSince = time.Now()
	}
	d.changes = n.Changes(ctx)
	d.events = n.Events(ctx)
	d.stop = func() error {
		cancel()
		return <-done
	}
	for r, at := range d.refetchedAt {
		if d.ranUntil.Sub(at) < timerSlack { // the device stopped before it had shown all of the room again
			d.refetchedAt[r] = time.Now()
		}
	}
	d.runsUntil(farFuture)
	w.observe()
}

// plugIn connects a starting device to the network. With the internet search, the device gets a new address each time.
func (w *world) plugIn(d *device) p2p.Sockets {
	defer w.rewire()
	if w.dht == nil {
		d.host = w.network.NewHost()
		if d.place != "" {
			return localSockets{Sockets: d.host, network: d.place}
		}
		return d.host
	}
	home := w.network.NewHome(uint16(d.port), w.answerDHT)
	d.host = home.Host
	return home
}

func (w *world) logger(d *device) *slog.Logger {
	if *logLevel == "" {
		return nil
	}
	var level slog.Level
	w.must(level.UnmarshalText([]byte(*logLevel)))
	return slog.New(slog.NewTextHandler(w.t.Output(), &slog.HandlerOptions{Level: level})).With("device", d.name)
}

func (d *device) runsUntil(end time.Time) {
	d.ranUntil = end
	if d.clockError != 0 {
		d.wrongDateUntil = end
	}
	if d.clockError != 0 || d.followsWrongDate {
		d.doubtUntil = end
	}
	if d.clockError > 0 {
		d.aheadUntil = end
	}
}

func (w *world) quit(s step) bool {
	d := w.running(s.actor)
	if d == nil {
		return false
	}
	w.recordUnobservedArrivals(d)
	d.node = nil
	w.must(w.during(d.stop))
	d.runsUntil(time.Now())
	if d.metFutureDate && !d.knowsDate {
		d.misledUntil = time.Now()
	}
	d.session = session{}
	return true
}

// crash ends a node without a goodbye. Only what it has written to its files so far survives.
func (w *world) crash(s step) bool {
	d := w.running(s.actor)
	if d == nil {
		return false
	}
	synctest.Wait()
	image := d.dir + ".crashed"
	w.must(os.CopyFS(image, os.DirFS(d.dir)))
	d.host.Mute()
	began := time.Now()
	w.quit(s)
	w.crashes = append(w.crashes, interval{from: began, to: time.Now()})
	w.must(os.RemoveAll(d.dir))
	w.must(os.Rename(image, d.dir))
	return true
}

func (w *world) sleep(s step) bool {
	w.switchOff(w.duration(s.args[0]))
	return true
}

// switchOff stops all devices for a time. Virtual time costs nothing then.
func (w *world) switchOff(pause time.Duration) {
	for _, d := range w.devices {
		w.quit(step{actor: d.name})
	}
	w.heal(step{})
	time.Sleep(pause)
}

// stopAll ends the nodes without observing them, so it also works after a failure.
func (w *world) stopAll() {
	for _, d := range w.devices {
		if d.node == nil {
			continue
		}
		if err := d.stop(); err != nil {
			w.t.Error(err)
		}
		d.session = session{}
	}
}

func (w *world) cut(s step) bool {
	d := w.running(s.actor)
	if d == nil {
		return false
	}
	d.isCut = true
	w.rewire()
	return true
}

func (w *world) heal(step) bool {
	for _, d := range w.devices {
		d.isCut = false
	}
	w.rewire()
	return true
}

func (w *world) rewire() {
	var side []*memnet.Host
	for _, d := range w.devices {
		if d.isCut {
			side = append(side, d.host)
		}
	}
	w.network.Partition(side...)
}

func (w *world) backup(s step) bool {
	d := w.running(s.actor)
	if d == nil {
		return false
	}
	key, err := age.GenerateHybridIdentity()
	w.must(err)
	d.backup = &savedBackup{at: time.Now(), isBehind: d.clockError < 0, secret: key.String()}
	d.backup.rooms = set[*room]{}
	for r, in := range d.screens {
		d.backup.rooms[r] = !in.showsPreview()
	}
	lock := backup.Lock{Recipients: []string{key.Recipient().String()}}
	w.must(lock.Encrypt(&d.backup.data, func(to io.Writer) error { return d.node.Backup(w.ctx, to) }))
	return true
}

// renewBackup replaces an existing backup after the device has changed who is in a room. The model can lose messages
// in a restore, but not memberships.
func (w *world) renewBackup(d *device) {
	if d.backup != nil {
		w.observe()
		w.backup(step{actor: d.name})
	}
}

// restore replaces the disk of a device with its backup, and leaves the device off.
func (w *world) restore(s step) bool {
	d := w.device(s.actor)
	if d == nil || d.backup == nil {
		return false
	}
	w.crash(s)
	w.must(os.RemoveAll(d.dir))
	w.must(backup.Restore(w.ctx, d.dir, &d.backup.data, d.backup.secret, datakey.Access{}))
	for _, r := range w.rooms {
		if d.backup.rooms[r] {
			r.rollBack(d, d.backup.at)
			continue
		}
		r.rollBack(d, time.Time{})
		r.forgottenBy[d] = true
	}
	d.restoredAt = time.Now()
	if d.backup.isBehind { // the backup may not know that, and then takes the right date for one in the future
		d.aheadUntil = time.Now()
	}
	d.refetchedAt = map[*room]time.Time{}
	d.backup = nil
	return true
}

// link gives the owner of a device a second one.
func (w *world) link(s step) bool {
	first := w.running(s.actor)
	if first == nil || len(w.devicesOf(first.person)) > 1 {
		return false
	}
	second := w.newDevice(first.person + linkedSuffix)
	second.isCut = first.isCut
	for _, r := range w.rooms {
		r.recordNewcomer(second, first)
		r.strays[second] = r.removed[first.person] && !r.members[first.person]
	}
	w.boot(second, 0)
	code, err := first.node.LinkCode(w.ctx, w.username(first))
	w.must(err)
	w.must(w.during(func() error { return second.node.LinkDevice(w.ctx, code) }))
	w.renewBackup(first)
	return true
}
