package serve

import (
	"context"
	"encoding/json"
	"net/http/httptest"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/node"
)

type fixedStatus chat.Status

func (s fixedStatus) Status(context.Context) (chat.Status, error) { return chat.Status(s), nil }
func (fixedStatus) Collectors() []prometheus.Collector            { return nil }
func (fixedStatus) Check(context.Context) error                   { return nil }

func scrape(t *testing.T, n metricsSource) string {
	t.Helper()
	w := httptest.NewRecorder()
	metricsHandler(n, command.Build{Version: "1.2"}, ":9464").ServeHTTP(w, httptest.NewRequest("GET", "/metrics", nil))
	if w.Code != 200 {
		t.Fatalf("%d: %s", w.Code, w.Body)
	}
	return w.Body.String()
}

// A page at evil.example can have that name lead to this computer.
func TestLoopbackMetricsRejectForeignHostHeader(t *testing.T) {
	for _, test := range []struct {
		address, host string
		want          int
	}{
		{"127.0.0.1:9464", "evil.example:9464", 403},
		{"localhost:9464", "evil.example", 403},
		{"127.0.0.1:9464", "127.0.0.1:9464", 200},
		{"[::1]:9464", "localhost:9464", 200},
		{"0.0.0.0:9464", "node.example:9464", 200},
		{":9464", "node.example:9464", 200},
	} {
		r := httptest.NewRequest("GET", "/metrics", nil)
		r.Host = test.host
		w := httptest.NewRecorder()
		metricsHandler(fixedStatus{}, command.Build{}, test.address).ServeHTTP(w, r)
		if w.Code != test.want {
			t.Errorf("%+v: got %d", test, w.Code)
		}
	}
}

func TestMetricsReflectNodeStatus(t *testing.T) {
	got := scrape(t, fixedStatus{
		Peers: []chat.Peer{{State: chat.PeerConnected}, {State: chat.PeerConnected}},
		Rooms: []chat.RoomStatus{
			{Name: "lobby", ID: "0123456789abcdef", FinalIndex: 3, Tentative: 4, Term: 7, Leads: true, Voters: []string{"a", "b"}},
			{Name: "not \xff UTF-8", Tentative: 5},
		},
		Refused: map[string]uint64{"fork": 2},
		Free:    1 << 20,
	})
	for _, want := range []string{
		`tertulia_refused_total{reason="fork"} 2`,
		"tertulia_messages_total 12",
		`tertulia_peers{state="connected"} 2`,
		`tertulia_peers{state="left"} 0`,
		`tertulia_build_info{commit="",version="1.2"} 1`,
		"tertulia_disk_free_bytes 1.048576e+06",
		`tertulia_room_backlog_messages{room="lobby",room_id="0123456789ab"} 4`,
		`tertulia_room_leader{room="lobby",room_id="0123456789ab"} 1`,
		`tertulia_room_term{room="lobby",room_id="0123456789ab"} 7`,
		`tertulia_room_voters{room="lobby",room_id="0123456789ab"} 2`,
		`tertulia_room_leader{room="not � UTF-8",room_id=""} 0`,
		"go_goroutines",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no %s in\n%s", want, got)
		}
	}
}

// realNode runs a node with a lobby until the test ends.
func realNode(t *testing.T) *node.Node {
	t.Helper()
	n, err := node.Open(node.Config{
		Dir: t.TempDir(), NodeID: "n1", Listen: []string{"/ip4/127.0.0.1/tcp/0"}, NoMDNS: true, NoDHT: true, Bootstrap: true, Version: "test",
	})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- n.Run(ctx) }()
	t.Cleanup(func() {
		stop()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	<-n.Ready()
	return n
}

// A name in a query that the node does not serve would be an empty panel for ever.
func TestDashboardQueriesUseOnlyMetricsThatNodeExports(t *testing.T) {
	n := realNode(t)
	ctx := t.Context()
	finals := n.Changes(ctx)
	if _, err := n.Send(ctx, chat.Draft{Room: chat.DefaultRoom, Username: "Ana", Text: "hello"}); err != nil {
		t.Fatal(err)
	}
	for {
		if room, err := n.Room(ctx, chat.DefaultRoom); err != nil {
			t.Fatal(err)
		} else if room.FinalIndex == room.Total {
			break
		}
		<-finals
	}
	served := scrape(t, n)
	if !strings.Contains(served, "tertulia_final_latency_seconds_count 1\n") || !strings.Contains(served, "tertulia_tentative_latency_seconds_count 1\n") {
		t.Errorf("the message was not timed:\n%s", served)
	}
	file, err := os.ReadFile("../../../docs/grafana.json")
	if err != nil {
		t.Fatal(err)
	}
	var dashboard struct {
		Panels []struct {
			Title   string
			Targets []struct{ Expr, LegendFormat string }
		}
	}
	if err := json.Unmarshal(file, &dashboard); err != nil || len(dashboard.Panels) == 0 {
		t.Fatalf("%d panels, %v", len(dashboard.Panels), err)
	}
	metric := regexp.MustCompile(`\b(tertulia|process|go)_\w+`)
	label := regexp.MustCompile(`{{(\w+)}}`)
	for _, p := range dashboard.Panels {
		for _, target := range p.Targets {
			name := metric.FindString(target.Expr)
			i := slices.IndexFunc(strings.Split(served, "\n"), func(l string) bool {
				return strings.HasPrefix(l, name+" ") || strings.HasPrefix(l, name+"{")
			})
			if name == "" || i < 0 {
				t.Errorf("%s: no metric %q is served", p.Title, name)
				continue
			}
			for _, l := range label.FindAllStringSubmatch(target.LegendFormat, -1) {
				if l[1] != "instance" && !strings.Contains(strings.Split(served, "\n")[i], l[1]+`="`) {
					t.Errorf("%s: %s has no label %s", p.Title, name, l[1])
				}
			}
		}
	}
}
