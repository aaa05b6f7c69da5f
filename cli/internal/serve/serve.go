package serve

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"time"

	"golang.org/x/sync/errgroup"

	"tertulia/api"
	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/cli/systemd"
	"tertulia/client/terminal"
	"tertulia/internal/web"
	"tertulia/node"
)

// stopWait is how long the node may take to notify its peers and close its storage. The API stops first,
// within a second, so shutdown takes at most 5 s.
const stopWait = 4 * time.Second

// server runs a node with its API, its page for phones, its metrics, and either its window
// or its events on stdout.
type server struct {
	mailbox bool // the node is a mailbox; set by announce

	env     command.Env
	desktop Desktop
	flags   nodeFlags
	dir     string
	link    string // an invite that the window offers to accept, or ""
	guard   guard
	page    pageSetup
	node    *node.Node
	log     *slog.Logger

	opened bool // the window was opened; possible only once per process
}

// run runs everything until ctx ends, the window is closed or the node fails. The API stops first, while the
// node still holds the directory lock. Otherwise it could remove the socket of the next node.
func (s *server) run(ctx context.Context) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	nodeCtx, stopNode := context.WithCancel(context.WithoutCancel(ctx))
	defer stopNode()
	events := s.node.Events(ctx) // subscribe before the node runs, to miss no event
	nodeDone := make(chan error, 1)
	go func() {
		nodeDone <- s.node.Run(nodeCtx)
		stop()
	}()
	var err error
	select {
	case <-s.node.Ready(): // the API serves a node only once it is set up
		err = s.serve(ctx, stop, events)
	case <-ctx.Done():
	}
	stopNode()
	limit := time.NewTimer(stopWait)
	defer limit.Stop()
	select {
	case nodeErr := <-nodeDone:
		if nodeErr != nil {
			return nodeErr
		}
	case <-limit.C:
		return chat.Errorf(chat.CodeInternal, "The node did not stop within %s.", stopWait)
	}
	return err
}

// serve runs everything but the node.
func (s *server) serve(ctx context.Context, stop context.CancelFunc, events <-chan chat.Event) error {
	s.openDomain(ctx)
	socket, err := listenAPI(s.dir, s.flags.api, s.flags.tokenFile)
	if err != nil {
		return err
	}
	defer socket.remove()
	g, ctx := errgroup.WithContext(ctx)
	log := s.log.With("pkg", "api")
	n := servedNode{s.node, s.page.server.Proxied, s.dir}
	service := api.NewHandler(n, log)
	handler := http.NewServeMux()
	handler.Handle("/", s.guard.wrap(service))
	handler.Handle(api.HookPath, api.NewHookHandler(s.node, log)) // not guarded: each webhook has its own token
	api.HandleHealth(handler, s.node.Check)
	g.Go(func() error { return api.Serve(ctx, socket.listener, handler) })
	g.Go(func() error { return api.Serve(ctx, s.node.Guests(), service) })
	g.Go(func() error { return web.Serve(ctx, s.node, s.page.server) })
	if s.page.domain != nil {
		g.Go(func() error { return s.page.domain.Run(ctx) })
	}
	if s.flags.metrics != "" {
		l, err := listen("--metrics", s.flags.metrics)
		if err != nil {
			stop()
			return errors.Join(err, g.Wait())
		}
		g.Go(func() error { return api.Serve(ctx, l, metricsHandler(n, s.env.Build, s.flags.metrics)) })
	}
	g.Go(func() error { return s.notifySystemd(ctx) })
	switch {
	case s.flags.whenUp != nil:
		g.Go(func() error { return s.flags.whenUp(ctx, n) })
		<-ctx.Done()
	case s.flags.headless:
		g.Go(func() error { return s.announce(ctx, socket.address, events) })
		<-ctx.Done()
	default:
		err = s.openWindow(ctx)
	}
	stop()
	if groupErr := g.Wait(); groupErr != nil {
		return groupErr
	}
	return err
}

// notifySystemd sends systemd the ready, watchdog and stopping notifications. systemd restarts a node that
// misses the watchdog.
func (s *server) notifySystemd(ctx context.Context) error {
	notify := func(state string) {
		if err := systemd.Notify(state); err != nil {
			s.log.Warn("systemd does not listen", "err", err)
		}
	}
	notify("READY=1\nSTATUS=" + s.statusLine(ctx))
	if every := systemd.Watchdog() / 2; every > 0 {
		heartbeat(ctx, every, s.node.Check, func() { notify("WATCHDOG=1\nSTATUS=" + s.statusLine(ctx)) })
	}
	<-ctx.Done()
	notify("STOPPING=1")
	return nil
}

// heartbeat calls alive at every interval in which check does not time out. A disk error still counts as
// alive, because a restart would not fix it and users can still read.
func heartbeat(ctx context.Context, every time.Duration, check func(context.Context) error, alive func()) {
	ticker := time.NewTicker(every)
	defer ticker.Stop()
	for {
		tryCtx, cancel := context.WithTimeout(ctx, every)
		err := check(tryCtx)
		cancel()
		if !errors.Is(err, context.DeadlineExceeded) {
			alive()
		}
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

// statusLine returns the one-line status that systemd displays.
func (s *server) statusLine(ctx context.Context) string {
	view, err := s.node.Overview(ctx)
	if err != nil {
		return "The node is not responding."
	}
	if !view.Healthy {
		return "The disk is not writable."
	}
	status := fmt.Sprintf("Node %s: rooms %d, members connected %d", view.NodeID, len(view.Rooms), view.Online)
	return terminal.Escape(status)
}
