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

type daemon struct {
	bus          *dbus.Conn
	account, uri string
	joined       atomic.Bool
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
	if m.number > 0 { // the first member has nobody to announce itself to
		_, err := d.awaitDetail(ctx, "getVolatileAccountDetails", "Account.deviceAnnounced", func(v string) bool {
			return v == "true"
		})
		return err
	}
	return d.call(ctx, "startConversation", d.account).Store(&j.conversation)
}

func (j *jami) join(ctx context.Context, m *member) error {
	first, d := &j.daemons[0], &j.daemons[m.number]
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

func (d *daemon) start(ctx context.Context, m *member, file string) error {
	socket := "unix:path=/run/bus" + strconv.Itoa(m.number)
	if _, err := m.start(m.command(ctx, "dbus-daemon", "--session", "--nofork", "--address", socket)); err != nil {
		return err
	}
	err := await(ctx, func() (err error) {
		d.bus, err = dbus.Connect(socket, dbus.WithContext(ctx), dbus.WithSignalHandler(dbus.NewSequentialSignalHandler()))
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
	names := httptest.NewServer(http.NotFoundHandler())
	context.AfterFunc(ctx, names.Close)
	want := settings(names.URL)
	if err := d.call(ctx, "addAccount", want).Store(&d.account); err != nil {
		return err
	}
	got, err := d.awaitDetail(ctx, "getAccountDetails", "Account.username", func(uri string) bool { return uri != "" })
	if err != nil {
		return err
	}
	d.uri = strings.TrimPrefix(got["Account.username"], "ring:")
	for key, value := range want {
		if has, known := got[key]; has != value && (known || !strings.HasPrefix(key, "STUN.")) { // non-SIP accounts may omit the STUN settings
			return fmt.Errorf("the setting %s is %q, not %q", key, has, value)
		}
	}
	return nil
}

// awaitDetail polls the account details until good accepts the value for key, and returns the details.
func (d *daemon) awaitDetail(ctx context.Context, method, key string, good func(string) bool) (details map[string]string, _ error) {
	err := await(ctx, func() error {
		if err := d.call(ctx, method, d.account).Store(&details); err != nil || good(details[key]) {
			return err
		}
		return fmt.Errorf("%s is %q", key, details[key])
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
			m.see(message["body"])
		}
	case "messageReceived":
		var message map[string]string
		err = dbus.Store(s.Body, &account, &conversation, &message)
		m.see(message["body"])
	}
	return err
}
