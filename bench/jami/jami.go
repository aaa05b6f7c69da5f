package main

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/godbus/dbus/v5"
)

const (
	busName     = "cx.ring.Ring"
	manager     = busName + ".ConfigurationManager"
	managerPath = "/cx/ring/Ring/ConfigurationManager"
)

// jami is a set of Jami daemons in one swarm conversation. Each daemon needs a separate D-Bus, because all
// claim the same bus name.
type jami struct {
	file         string
	daemons      [size + 1]daemon
	conversation string
}

// daemon is the client of one Jami daemon.
type daemon struct {
	bus     *dbus.Conn
	account string      // the account's id within this daemon
	uri     string      // the account's public identity, by which others invite it
	joined  atomic.Bool // the daemon has reported that the conversation is ready
}

// settings returns account settings that use no public server. The members form a private DHT, which they
// discover by multicast. An empty address can select the default server, so every address points into the
// network namespace. stub is the URL of a server that always returns 404.
func settings(stub string) map[string]string {
	return map[string]string{
		"Account.type":            "RING",
		"Account.hostname":        address, // the bootstrap server
		"Account.peerDiscovery":   "true",
		"Account.upnpEnabled":     "false",
		"Account.proxyEnabled":    "false",
		"Account.proxyServer":     stub,
		"Account.dhtProxyListUrl": stub,
		"TURN.enable":             "false",
		"TURN.server":             address,
		"STUN.enable":             "false",
		"STUN.server":             address,
		"RingNS.uri":              stub, // the name server
	}
}

func (j *jami) start(ctx context.Context, m *member) error {
	d := &j.daemons[m.number]
	if err := d.start(ctx, m, j.file); err != nil {
		return err
	}
	if err := d.addAccount(ctx); err != nil {
		return err
	}
	// A new account computes Diffie-Hellman parameters in the background. Wait for them, so that this work is
	// not measured.
	err := await(ctx, func() error {
		_, err := os.Stat(filepath.Join(m.dir, ".cache/jami", d.account, "dhParams"))
		return err
	})
	if err != nil {
		return err
	}
	if m.number == 0 { // the first member has nobody to announce itself to
		return d.call(ctx, "startConversation", d.account).Store(&j.conversation)
	}
	isTrue := func(value string) bool { return value == "true" }
	_, err = d.awaitDetail(ctx, "getVolatileAccountDetails", "Account.deviceAnnounced", isTrue)
	return err
}

func (j *jami) join(ctx context.Context, m *member) error {
	first := &j.daemons[0]
	d := &j.daemons[m.number]
	if err := first.call(ctx, "addConversationMember", first.account, j.conversation, d.uri).Err; err != nil {
		return err
	}
	return await(ctx, func() error {
		if !d.joined.Load() {
			return fmt.Errorf("member %d has not joined", m.number)
		}
		return nil
	})
}

func (j *jami) send(ctx context.Context, text string) error {
	d := &j.daemons[0]
	return d.call(ctx, "sendMessage", d.account, j.conversation, text, "", int32(0)).Err
}

// call invokes a D-Bus method on the daemon, with D-Bus auto-start disabled.
func (d *daemon) call(ctx context.Context, method string, args ...any) *dbus.Call {
	return d.bus.Object(busName, managerPath).CallWithContext(ctx, manager+"."+method, dbus.FlagNoAutoStart, args...)
}

// start starts a private D-Bus and the Jami daemon on it, and waits until the daemon answers. file is the path of the
// daemon's executable.
func (d *daemon) start(ctx context.Context, m *member, file string) error {
	socket := "unix:path=/run/bus" + strconv.Itoa(m.number)
	if _, err := m.start(m.command(ctx, "dbus-daemon", "--session", "--nofork", "--address", socket)); err != nil {
		return err
	}
	err := await(ctx, func() (err error) {
		inOrder := dbus.WithSignalHandler(dbus.NewSequentialSignalHandler())
		d.bus, err = dbus.Connect(socket, dbus.WithContext(ctx), inOrder)
		return err
	})
	if err != nil {
		return err
	}
	if err := d.bus.AddMatchSignal(dbus.WithMatchInterface(manager)); err != nil {
		return err
	}
	signals := make(chan *dbus.Signal)
	d.bus.Signal(signals)
	m.tasks.Go(func() {
		for s := range signals {
			if err := d.handle(ctx, m, s); err != nil {
				m.fail(fmt.Errorf("%s at member %d: %w", s.Name, m.number, err))
			}
		}
	})
	cmd := m.command(ctx, file, "--console")
	cmd.Env = append(cmd.Env, "DBUS_SESSION_BUS_ADDRESS="+socket)
	m.pid, err = m.start(cmd)
	if err != nil {
		return err
	}
	return await(ctx, func() error { return d.call(ctx, "getAccountList").Err })
}

// addAccount creates an account and checks that the daemon applied its settings.
func (d *daemon) addAccount(ctx context.Context) error {
	stub := httptest.NewServer(http.NotFoundHandler())
	context.AfterFunc(ctx, stub.Close)
	want := settings(stub.URL)
	if err := d.call(ctx, "addAccount", want).Store(&d.account); err != nil {
		return err
	}
	isSet := func(uri string) bool { return uri != "" }
	got, err := d.awaitDetail(ctx, "getAccountDetails", "Account.username", isSet)
	if err != nil {
		return err
	}
	d.uri = strings.TrimPrefix(got["Account.username"], "ring:")
	for key, value := range want {
		actual, isKnown := got[key]
		if !isKnown && strings.HasPrefix(key, "STUN.") { // non-SIP accounts may omit the STUN settings
			continue
		}
		if actual != value {
			return fmt.Errorf("the setting %s is %q, not %q", key, actual, value)
		}
	}
	return nil
}

// awaitDetail polls the account details until accept returns true for the value of key, and returns the details.
func (d *daemon) awaitDetail(
	ctx context.Context, method, key string, accept func(string) bool,
) (map[string]string, error) {
	var details map[string]string
	err := await(ctx, func() error {
		if err := d.call(ctx, method, d.account).Store(&details); err != nil {
			return err
		}
		if !accept(details[key]) {
			return fmt.Errorf("%s is %q", key, details[key])
		}
		return nil
	})
	return details, err
}

// handle reacts to a daemon signal as a user's client would: it accepts invites, loads the history and
// records messages.
func (d *daemon) handle(ctx context.Context, m *member, s *dbus.Signal) (err error) {
	var account, conversation string
	switch strings.TrimPrefix(s.Name, manager+".") {
	case "conversationRequestReceived":
		err = d.call(ctx, "acceptConversationRequest", s.Body[0], s.Body[1]).Err
	case "conversationReady":
		d.joined.Store(true)
		err = d.call(ctx, "loadConversationMessages", s.Body[0], s.Body[1], "", uint32(0)).Err
	case "conversationLoaded":
		var loaded []map[string]string
		err = dbus.Store(s.Body, new(uint32), &account, &conversation, &loaded)
		for _, message := range loaded {
			m.recordArrival(message["body"])
		}
	case "messageReceived":
		var message map[string]string
		err = dbus.Store(s.Body, &account, &conversation, &message)
		m.recordArrival(message["body"])
	}
	return err
}
