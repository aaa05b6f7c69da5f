package main

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"
)

// etcd is an etcd cluster that stores each message under a separate key. Every write is synced to disk.
type etcd struct {
	nodes
	clients [size]*clientv3.Client
	count   atomic.Int64 // messages written so far; makes each key unique
}

// serveEtcd starts one etcd node in this process, with default settings. The port lists cover the whole cluster, and
// number is this node's index in them.
func serveEtcd(number int, dir string, clientPorts, peerPorts []int) error {
	cfg := embed.NewConfig()
	cfg.Name = "n" + strconv.Itoa(number)
	cfg.Dir = dir
	cfg.LogLevel = "fatal"
	urlOf := func(port int) url.URL { return url.URL{Scheme: "http", Host: loopbackAddr(port)} }
	cfg.ListenClientUrls = []url.URL{urlOf(clientPorts[number])}
	cfg.ListenPeerUrls = []url.URL{urlOf(peerPorts[number])}
	cfg.AdvertiseClientUrls = cfg.ListenClientUrls
	cfg.AdvertisePeerUrls = cfg.ListenPeerUrls
	var members []string
	for i, port := range peerPorts {
		peer := urlOf(port)
		members = append(members, fmt.Sprintf("n%d=%s", i, &peer))
	}
	cfg.InitialCluster = strings.Join(members, ",")
	_, err := embed.StartEtcd(cfg)
	return err
}

func loopbackAddr(port int) string { return "127.0.0.1:" + strconv.Itoa(port) }

// startEtcd starts an etcd cluster with its data in dir, and waits until it has a leader.
func startEtcd(ctx context.Context, dir string) (cluster, error) {
	e := &etcd{nodes: nodes{dir: dir}}
	ports, err := e.startEmbedded("etcd")
	if err != nil {
		return e, err
	}
	for i, port := range ports {
		cfg := clientv3.Config{Endpoints: []string{loopbackAddr(port)}, Logger: zap.NewNop()}
		e.clients[i], err = clientv3.New(cfg)
		if err != nil {
			return e, err
		}
	}
	_, err = e.leader(ctx)
	return e, err
}

func (e *etcd) write(ctx context.Context, node int) error {
	_, err := e.clients[node].Put(ctx, "message/"+strconv.FormatInt(e.count.Add(1), 10), text)
	return err
}

func (e *etcd) leader(ctx context.Context) (int, error) { return e.await(ctx, e.findLeader) }

// findLeader returns the index of the leader. It fails if a node does not answer, or if there is no leader.
func (e *etcd) findLeader(ctx context.Context) (int, error) {
	leader := -1
	for i, c := range e.clients {
		s, err := c.Status(ctx, c.Endpoints()[0])
		if err != nil {
			return 0, err
		}
		if s.Leader == s.Header.MemberId {
			leader = i
		}
	}
	if leader < 0 {
		return 0, errors.New("nobody leads")
	}
	return leader, nil
}

func (e *etcd) end() {
	for _, c := range e.clients {
		if c != nil {
			c.Close()
		}
	}
	e.nodes.end()
}
