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
	count   atomic.Int64
}

// serveEtcd starts one etcd node in this process, with default settings.
func serveEtcd(number int, dir string, clients, peers []int) error {
	cfg := embed.NewConfig()
	cfg.Name, cfg.Dir, cfg.LogLevel = "n"+strconv.Itoa(number), dir, "fatal"
	here := func(port int) url.URL { return url.URL{Scheme: "http", Host: local(port)} }
	cfg.ListenClientUrls = []url.URL{here(clients[number])}
	cfg.ListenPeerUrls = []url.URL{here(peers[number])}
	cfg.AdvertiseClientUrls, cfg.AdvertisePeerUrls = cfg.ListenClientUrls, cfg.ListenPeerUrls
	var members []string
	for i, port := range peers {
		peer := here(port)
		members = append(members, fmt.Sprintf("n%d=%s", i, &peer))
	}
	cfg.InitialCluster = strings.Join(members, ",")
	_, err := embed.StartEtcd(cfg)
	return err
}

func local(port int) string { return "127.0.0.1:" + strconv.Itoa(port) }

func startEtcd(ctx context.Context, dir string) (cluster, error) {
	e := &etcd{nodes: nodes{dir: dir}}
	ports, err := e.startOwn("etcd")
	if err != nil {
		return e, err
	}
	for i, port := range ports {
		cfg := clientv3.Config{Endpoints: []string{local(port)}, Logger: zap.NewNop()}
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
