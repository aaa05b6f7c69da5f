package main

import (
	"context"
	"errors"
	"strconv"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// stream is the name and the subject of the stream that all messages go to.
const stream = "messages"

// jetStream is a NATS cluster with one stream, of which each node has a copy.
type jetStream struct {
	nodes
	clients [size]jetstream.JetStream
}

// serveNATS starts one NATS node in this process. It syncs every write, like the other programs, instead of
// every two minutes as NATS does by default.
func serveNATS(number int, dir string, clientPorts, peerPorts []int) error {
	o := &server.Options{
		ServerName: "n" + strconv.Itoa(number),
		Host:       "127.0.0.1",
		Port:       clientPorts[number],
		JetStream:  true,
		StoreDir:   dir,
		SyncAlways: true,
		NoLog:      true,
		NoSigs:     true,
		Cluster:    server.ClusterOpts{Name: "compare", Host: "127.0.0.1", Port: peerPorts[number]},
	}
	for _, port := range peerPorts {
		o.Routes = append(o.Routes, server.RoutesFromStr("nats://"+loopbackAddr(port))...)
	}
	s, err := server.NewServer(o)
	if err != nil {
		return err
	}
	s.Start()
	if !s.ReadyForConnections(time.Minute) {
		return errors.New("NATS takes no connections")
	}
	return nil
}

// startNATS starts a NATS cluster with its data in dir, and waits until the stream has a leader.
func startNATS(ctx context.Context, dir string) (cluster, error) {
	j := &jetStream{nodes: nodes{dir: dir}}
	ports, err := j.startEmbedded("nats")
	if err != nil {
		return j, err
	}
	for i, port := range ports {
		conn, err := nats.Connect("nats://"+loopbackAddr(port),
			nats.RetryOnFailedConnect(true),
			nats.MaxReconnects(-1),
			nats.ReconnectWait(100*time.Millisecond),
			nats.IgnoreDiscoveredServers(), // pin each client to one node
		)
		if err != nil {
			return j, err
		}
		j.clients[i], err = jetstream.New(conn)
		if err != nil {
			return j, err
		}
	}
	_, err = j.await(ctx, func(ctx context.Context) (int, error) {
		return 0, j.createStream(ctx)
	})
	if err != nil {
		return j, err
	}
	_, err = j.leader(ctx)
	return j, err
}

// createStream makes one attempt to create the stream, with a replica on each node.
func (j *jetStream) createStream(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second) // requests get no reply until the cluster has formed
	defer cancel()
	cfg := jetstream.StreamConfig{
		Name:     stream,
		Subjects: []string{stream},
		Replicas: size,
		Storage:  jetstream.FileStorage,
	}
	_, err := j.clients[0].CreateOrUpdateStream(ctx, cfg)
	return err
}

func (j *jetStream) write(ctx context.Context, node int) error {
	_, err := j.clients[node].Publish(ctx, stream, []byte(text), jetstream.WithRetryAttempts(0))
	return err
}

func (j *jetStream) leader(ctx context.Context) (int, error) { return j.await(ctx, j.findLeader) }

// findLeader returns the index of the stream's leader. It fails if there is no leader, or if a replica lags behind.
func (j *jetStream) findLeader(ctx context.Context) (int, error) {
	s, err := j.clients[0].Stream(ctx, stream)
	if err != nil {
		return 0, err
	}
	c := s.CachedInfo().Cluster
	if c == nil || c.Leader == "" {
		return 0, errors.New("nobody leads")
	}
	for _, r := range c.Replicas {
		if !r.Current {
			return 0, errors.New("a node has not caught up")
		}
	}
	return strconv.Atoi(c.Leader[1:]) // a node's name is "n" followed by its index
}

func (j *jetStream) end() {
	for _, c := range j.clients {
		if c != nil {
			c.Conn().Close()
		}
	}
	j.nodes.end()
}
