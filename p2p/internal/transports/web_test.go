package transports

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/protocol/ping"
	ma "github.com/multiformats/go-multiaddr"
)

var unresolvable = ma.StringCast("/dns/box.invalid/tcp/80/ws")

func newHost(t *testing.T) host.Host {
	t.Helper()
	h, err := libp2p.New(append(Options(time.Minute, nil), libp2p.NoListenAddrs)...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { h.Close() })
	return h
}

// useProxy sends WebSocket dials to a proxy that hands each CONNECT request to serve. It does not set the environment,
// which net/http reads only once.
func useProxy(t *testing.T, serve func(target string, client net.Conn)) {
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		client, _, _ := http.NewResponseController(w).Hijack()
		defer client.Close()
		serve(r.Host, client)
	}))
	websocket.DefaultDialer.Proxy = func(*http.Request) (*url.URL, error) { return url.Parse(proxy.URL) }
	t.Cleanup(func() {
		websocket.DefaultDialer.Proxy = http.ProxyFromEnvironment
		proxy.Close()
	})
}

func TestWebSocketDialLetsProxyResolveHostName(t *testing.T) {
	box, member := newHost(t), newHost(t)
	handler, err := ListenWeb(box.Network(), unresolvable)
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(handler)
	defer server.Close()
	useProxy(t, func(target string, client net.Conn) {
		onward, err := net.Dial("tcp", server.Listener.Addr().String())
		if err != nil || target != "box.invalid:80" {
			t.Errorf("the proxy was asked for %s: %v", target, err)
			return
		}
		defer onward.Close()
		io.WriteString(client, "HTTP/1.1 200 OK\r\n\r\n")
		go io.Copy(client, onward)
		io.Copy(onward, client)
	})
	if err := member.Connect(t.Context(), *host.InfoFromHost(box)); err != nil {
		t.Fatal(err)
	}
	if result := <-ping.Ping(t.Context(), member, box.ID()); result.Error != nil {
		t.Error(result.Error)
	}
	if got := member.Network().ConnsToPeer(box.ID())[0].RemoteMultiaddr(); !got.Equal(unresolvable) {
		t.Errorf("the connection's address is %s", got)
	}
}

func TestProxyRefusalWithoutAReasonIsAnError(t *testing.T) {
	useProxy(t, func(_ string, client net.Conn) { io.WriteString(client, "HTTP/1.1 403\r\n\r\n") })
	box := peer.AddrInfo{ID: newHost(t).ID(), Addrs: []ma.Multiaddr{unresolvable}}
	if newHost(t).Connect(t.Context(), box) == nil {
		t.Error("connected")
	}
}
