package serve

import (
	"context"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"tertulia/api"
	"tertulia/chat"
	"tertulia/cli/internal/command"
)

// metricsSource is what the metrics need of a node.
type metricsSource interface {
	Status(ctx context.Context) (chat.Status, error)
	Collectors() []prometheus.Collector
	Check(ctx context.Context) error
}

// metricsHandler serves the health endpoints, and the metrics of the process and of n at /metrics. On a
// loopback address, /metrics requires a loopback Host header, because it exposes room names.
func metricsHandler(n metricsSource, b command.Build, address string) http.Handler {
	own := prometheus.NewRegistry() // the default registry also holds libraries' metrics
	own.MustRegister(
		collectors.NewGoCollector(),
		collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}),
		nodeCollector{n, b},
	)
	own.MustRegister(n.Collectors()...)
	mux := http.NewServeMux()
	metrics := promhttp.HandlerFor(own, promhttp.HandlerOpts{})
	host, _, err := net.SplitHostPort(address)
	local := err == nil && loopback(host)
	mux.HandleFunc("/metrics", func(w http.ResponseWriter, r *http.Request) {
		if local && !toLocalhost(r) {
			refusal := chat.Errorf(chat.CodeForbidden, "The metrics are only available from this computer.").
				WithHint("Connect to 127.0.0.1, or start the node with another --metrics address.")
			api.WriteError(w, http.StatusForbidden, refusal)
			return
		}
		metrics.ServeHTTP(w, r)
	})
	api.HandleHealth(mux, n.Check)
	return mux
}

// collectWait is how long a scrape waits for the node.
const collectWait = 2 * time.Second

// nodeCollector reads the metrics from the node's status.
type nodeCollector struct {
	node  metricsSource
	build command.Build
}

// Node and room metrics. Room metrics are labelled with the room's name and an id prefix.
var (
	buildDesc = prometheus.NewDesc("tertulia_build_info",
		"Always 1; the labels give the version and commit.", []string{"version", "commit"}, nil)
	diskFreeDesc = prometheus.NewDesc("tertulia_disk_free_bytes",
		"Free bytes on the disk of the data directory.", nil, nil)
	diskUsedDesc = prometheus.NewDesc("tertulia_disk_used_bytes", "Size of the data directory in bytes.", nil, nil)
	refusedDesc  = prometheus.NewDesc("tertulia_refused_total", "Entries refused, by reason.", []string{"reason"}, nil)
	warningsDesc = prometheus.NewDesc("tertulia_warnings",
		"Warnings shown by `tertulia status`, by kind.", []string{"kind"}, nil)
	messagesDesc = prometheus.NewDesc("tertulia_messages_total", "Messages held in all rooms.", nil, nil)
	peersDesc    = prometheus.NewDesc("tertulia_peers", "Peers known, by state.", []string{"state"}, nil)
	finalDesc    = roomDesc("final_index", "Index of the last final message.")
	backlogDesc  = roomDesc("backlog_messages", "Messages that are not final yet.")
	termDesc     = roomDesc("term", "Term of the leader's election.")
	leaderDesc   = roomDesc("leader", "1 if this node leads, else 0.")
	votersDesc   = roomDesc("voters", "Members that vote.")
)

// Mailbox metrics. Rooms are labelled only with an id prefix.
var (
	keptRoomsDesc = prometheus.NewDesc("tertulia_mailbox_rooms", "Rooms that this mailbox keeps.", nil, nil)
	keptBytesDesc = prometheus.NewDesc("tertulia_mailbox_room_bytes",
		"Bytes stored for a room, by kind: entries or files.", []string{"room_id", "kind"}, nil)
	quotaDesc = prometheus.NewDesc("tertulia_mailbox_room_quota_bytes",
		"Storage quota of a room in bytes.", []string{"room_id"}, nil)
	fullDesc = prometheus.NewDesc("tertulia_mailbox_room_full",
		"0 while a room has space, 1 if it has none for files, 2 if it has none at all.", []string{"room_id"}, nil)
)

var fullness = map[chat.Fullness]float64{chat.FullForFiles: 1, chat.FullForAll: 2}

func collectMailbox(metrics chan<- prometheus.Metric, s *chat.MailboxStatus) {
	gauge := func(desc *prometheus.Desc, value float64, labels ...string) {
		metrics <- prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, value, labels...)
	}
	gauge(keptRoomsDesc, float64(len(s.Rooms)))
	for _, r := range s.Rooms {
		id := r.ID[:min(12, len(r.ID))]
		gauge(keptBytesDesc, float64(r.EntryBytes), id, "entries")
		gauge(keptBytesDesc, float64(r.FileBytes), id, "files")
		gauge(quotaDesc, float64(r.Limits.Bytes), id)
		gauge(fullDesc, fullness[r.Full], id)
	}
}

func roomDesc(name, help string) *prometheus.Desc {
	return prometheus.NewDesc("tertulia_room_"+name, help, []string{"room", "room_id"}, nil)
}

// Describe sends nothing: what there is to collect depends on the rooms.
func (nodeCollector) Describe(chan<- *prometheus.Desc) {}

func (c nodeCollector) Collect(metrics chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), collectWait)
	defer cancel()
	status, err := c.node.Status(ctx)
	if err != nil {
		metrics <- prometheus.NewInvalidMetric(messagesDesc, err)
		return
	}
	tell := func(desc *prometheus.Desc, kind prometheus.ValueType, value float64, labels ...string) {
		for i := range labels {
			labels[i] = strings.ToValidUTF8(labels[i], "\uFFFD") // Prometheus rejects invalid UTF-8
		}
		metrics <- prometheus.MustNewConstMetric(desc, kind, value, labels...)
	}
	tell(buildDesc, prometheus.GaugeValue, 1, c.build.Version, c.build.Commit)
	tell(diskFreeDesc, prometheus.GaugeValue, float64(status.Free))
	tell(diskUsedDesc, prometheus.GaugeValue, float64(status.Used))
	warnings := make(map[chat.WarningKind]float64)
	for _, w := range status.Warnings {
		warnings[w.Kind]++
	}
	for _, kind := range chat.WarningKinds { // include zero counts, for alert rules
		tell(warningsDesc, prometheus.GaugeValue, warnings[kind], string(kind))
	}
	for reason, count := range status.Refused {
		tell(refusedDesc, prometheus.CounterValue, float64(count), reason)
	}
	peers := map[chat.PeerState]int{chat.PeerJoined: 0, chat.PeerConnected: 0, chat.PeerSuspected: 0, chat.PeerLeft: 0}
	for _, p := range status.Peers {
		peers[p.State]++
	}
	for state, count := range peers {
		tell(peersDesc, prometheus.GaugeValue, float64(count), string(state))
	}
	if status.Mailbox != nil {
		collectMailbox(metrics, status.Mailbox)
	}
	var messages uint64
	for _, r := range status.Rooms {
		messages += r.FinalIndex + r.Tentative
		gauge := func(desc *prometheus.Desc, value float64) {
			tell(desc, prometheus.GaugeValue, value, r.Name, r.ID[:min(12, len(r.ID))])
		}
		gauge(finalDesc, float64(r.FinalIndex))
		gauge(backlogDesc, float64(r.Tentative))
		gauge(termDesc, float64(r.Term))
		gauge(votersDesc, float64(len(r.Voters)))
		leads := 0.0
		if r.Leads {
			leads = 1
		}
		gauge(leaderDesc, leads)
	}
	tell(messagesDesc, prometheus.CounterValue, float64(messages))
}
