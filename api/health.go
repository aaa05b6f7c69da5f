package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"

	"connectrpc.com/connect"
	"connectrpc.com/grpchealth"

	"tertulia/api/tertulia/v1/tertuliav1connect"
	"tertulia/chat"
)

// Limits on the cost of health checks, which need no authentication.
const (
	checkTimeout   = 5 * time.Second // timeout for one check
	checkCacheTime = time.Second     // how long a result is cached
)

// HandleHealth serves /healthz, /readyz and gRPC's health service, which reveal only whether the node works.
// check must return nil if it does; see node.Node.Check.
func HandleHealth(mux *http.ServeMux, check func(context.Context) error) {
	h := &health{check: check}
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintln(w, "The process works.")
	})
	mux.HandleFunc("GET /readyz", h.serveReady)
	mux.Handle(grpchealth.NewHandler(h, connect.WithReadMaxBytes(maxRequestBytes)))
}

// health caches the result of the last check briefly, to limit disk load.
type health struct {
	check func(context.Context) error

	mu  sync.Mutex
	at  time.Time
	err error
}

// ready returns nil if the disk is writable and all rooms respond.
func (h *health) ready() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if time.Since(h.at) < checkCacheTime {
		return h.err
	}
	ctx, cancel := context.WithTimeout(context.Background(), checkTimeout)
	defer cancel()
	h.err = h.check(ctx)
	h.at = time.Now()
	return h.err
}

func (h *health) serveReady(w http.ResponseWriter, _ *http.Request) {
	switch err := h.ready(); {
	case err == nil:
		fmt.Fprintln(w, "The node is ready.")
	case chat.CodeOf(err) == chat.CodeDisk:
		http.Error(w, "The disk is not writable.", http.StatusServiceUnavailable)
	case chat.CodeOf(err) == chat.CodeUnreachable:
		http.Error(w, "The node is stopping.", http.StatusServiceUnavailable)
	default:
		http.Error(w, "The node is not responding.", http.StatusServiceUnavailable)
	}
}

// Check implements grpchealth.Checker.
func (h *health) Check(_ context.Context, req *grpchealth.CheckRequest) (*grpchealth.CheckResponse, error) {
	switch req.Service {
	case "", tertuliav1connect.ChatServiceName, grpchealth.HealthV1ServiceName:
	default:
		return nil, connect.NewError(connect.CodeNotFound, errors.New("no such service"))
	}
	resp := &grpchealth.CheckResponse{Status: grpchealth.StatusServing}
	if h.ready() != nil {
		resp.Status = grpchealth.StatusNotServing
	}
	return resp, nil
}
