package node

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/status"
)

// occupy has another program listen on a loopback address until free is called.
func occupy(t *testing.T, addr string) (free func()) {
	t.Helper()
	other, err := socketsOf(t).Listen("127.0.0.1:" + addr[strings.LastIndex(addr, "/")+1:])
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { other.Close() })
	return func() { other.Close() }
}

func TestANodeKeepsThePortOfItsFirstStart(t *testing.T) {
	t.Parallel()
	cfg := loopback(t, "n1")
	cfg.Listen = append(cfg.Listen, "/ip4/127.0.0.1/udp/0/quic-v1")
	first := start(t, cfg)
	_, port, _ := strings.Cut(first.addr, "/tcp/")
	if addrs := first.Addrs(); !slices.ContainsFunc(addrs, func(a string) bool { return host.WithoutPeer(a) == "/ip4/127.0.0.1/udp/"+port+"/quic-v1" }) {
		t.Errorf("TCP and UDP have different ports: %v", addrs)
	}
	first.stop()
	free := occupy(t, first.addr)
	second := start(t, cfg)
	second.stop()
	if second.addr == first.addr {
		t.Errorf("%s has two listeners", first.addr)
	}
	free()
	if third := start(t, cfg); third.addr != first.addr {
		t.Errorf("first at %s, in the end at %s", first.addr, third.addr)
	}
}

func TestOpenFailsIfConfiguredPortIsInUse(t *testing.T) {
	t.Parallel()
	taken := start(t, loopback(t, "n1")).addr
	cfg := loopback(t, "n2")
	cfg.Port, _ = strconv.Atoi(taken[strings.LastIndex(taken, "/")+1:])
	_, err := Open(cfg)
	wantCode(t, err, chat.CodeUnreachable)
	if want := "Port " + strconv.Itoa(cfg.Port) + " is in use by another program."; err == nil || !strings.HasPrefix(status.InWords(err), want) {
		t.Errorf("told %v, want %q", err, want)
	}
	for listen, code := range map[string]chat.Code{taken: chat.CodeUnreachable, "nonsense": chat.CodeInvalid} {
		cfg.Listen, cfg.Port = []string{listen}, 0
		_, err := Open(cfg)
		wantCode(t, err, code)
	}
}

func TestNewInviteReconnectsMembersWhosePortsChanged(t *testing.T) {
	t.Parallel()
	nodes := party(t, "n1", "n2")
	a, b := nodes[0], nodes[1]
	a.stop()
	b.stop()
	defer occupy(t, a.addr)()
	defer occupy(t, b.addr)()
	a, b = a.again(), b.again()
	must(b.JoinRoom(t.Context(), a.invite(chat.InviteOptions{})))(t)
	allConnected(a, b)
}
