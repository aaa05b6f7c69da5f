package cli

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"time"

	"golang.org/x/sync/errgroup"

	"tertulia/api"
	"tertulia/chat"
	"tertulia/node"
)

// stopWait is how long the node may take to say goodbye and close its storage. The API
// ends before, within a second, so that a node stops within 5 s.
const stopWait = 4 * time.Second

// server runs a node with its API, its metrics, and either its window or its events on
// stdout.
type server struct {
	program
	flags nodeFlags
	dir   string
	link  string // an invite that the window offers to accept, or ""
	guard guard
	node  *node.Node
	log   *slog.Logger

	opened bool // the window, which a process can do once
}

// run runs everything until ctx ends, the window is closed or the node fails. The API
// ends first, while the node still holds the lock of its directory. Otherwise it could
// remove the socket of the next node.
func (s *server) run(ctx context.Context) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	nodeCtx, stopNode := context.WithCancel(context.WithoutCancel(ctx))
	defer stopNode()
	events := s.node.Events(ctx) // before the node runs, to miss none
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
	socket, err := listenAPI(s.dir, s.flags.api, s.flags.tokenFile)
	if err != nil {
		return err
	}
	defer socket.remove()
	g, ctx := errgroup.WithContext(ctx)
	log := s.log.With("pkg", "api")
	service := api.NewHandler(s.node, log)
	handler := http.NewServeMux()
	handler.Handle("/", s.guard.wrap(service))
	handler.Handle(api.HookPath, api.NewHookHandler(s.node, log)) // not guarded: each has a token of its own
	api.HandleHealth(handler, s.node.Check)
	g.Go(func() error { return api.Serve(ctx, socket.listener, handler) })
	g.Go(func() error { return api.Serve(ctx, s.node.Guests(), service) })
	if s.flags.metrics != "" {
		l, err := listen("--metrics", s.flags.metrics)
		if err != nil {
			stop()
			return errors.Join(err, g.Wait())
		}
		g.Go(func() error { return api.Serve(ctx, l, metricsHandler(s.node, s.build, s.flags.metrics)) })
	}
	g.Go(func() error { return s.tellSystemd(ctx) })
	if s.flags.headless {
		g.Go(func() error { return s.announce(ctx, socket.address, events) })
		<-ctx.Done()
	} else {
		err = s.openWindow(ctx)
	}
	stop()
	if groupErr := g.Wait(); groupErr != nil {
		return groupErr
	}
	return err
}
