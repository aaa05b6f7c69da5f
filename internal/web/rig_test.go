package web

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/web/view"
	"tertulia/internal/web/webtest"
	"tertulia/node"
)

type object = webtest.Object

// host is a real node with a room, and the server of its page.
type host struct {
	*node.Node
	t       *testing.T
	ctx     context.Context // ends when the test has waited too long
	room    chat.Room
	address chat.PhoneAddress
	stop    func() // stops the node; may be called twice
}

// startNode runs a node on loopback, and the server of its page, until the test ends. Each adapt may change how the
// page is served.
func startNode(t *testing.T, cfg node.Config, adapt ...func(Node, *Config) Node) *host {
	t.Helper()
	cfg.Dir, cfg.Listen, cfg.NoMDNS, cfg.NoDHT = t.TempDir(), []string{"/ip4/127.0.0.1/tcp/0"}, true, true
	n := must(node.Open(cfg))
	h := &host{Node: n, t: t}
	var (
		cancel  context.CancelFunc
		serving sync.WaitGroup
		running sync.WaitGroup
	)
	h.ctx, cancel = context.WithTimeout(context.Background(), 5*time.Minute) // under the race detector, encrypting a backup can take over a minute
	nodeCtx, stop := context.WithCancel(context.Background())
	running.Go(func() { h.ok(n.Run(nodeCtx)) })
	<-n.Ready()
	served, how := Node(n), Config{Log: slog.New(slog.DiscardHandler)}
	for _, f := range adapt {
		served = f(served, &how)
	}
	serving.Go(func() { h.ok(Serve(h.ctx, served, how)) })
	h.stop = func() {
		cancel()
		serving.Wait()
		stop()
		running.Wait()
	}
	t.Cleanup(h.stop)
	return h
}

func newHost(t *testing.T, adapt ...func(Node, *Config) Node) *host {
	t.Helper()
	t.Parallel()
	h := startNode(t, node.Config{NodeID: "desk", Web: node.WebConfig{Listen: "127.0.0.1:0"}}, adapt...)
	n := h.Node
	h.ok(n.SetUsername(h.ctx, "Ana"))
	h.room = must(n.CreateRoom(h.ctx, "Garden", chat.Lamport))
	h.until("the room knows Ana", func(chat.Room) bool { return must(n.Members(h.ctx, h.room.ID))[0].Title == "Ana" })
	h.address = must(n.OpenPhones(h.ctx, chat.PhoneOptions{Room: h.room.ID}))
	return h
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func (h *host) ok(err error) {
	h.t.Helper()
	if err != nil {
		h.t.Error(err)
	}
}

func (h *host) say(text string) string {
	return must(h.Send(h.ctx, chat.Draft{Room: h.room.ID, Text: text})).ID
}

// until waits until something holds at the node.
func (h *host) until(what string, holds func(chat.Room) bool) {
	h.t.Helper()
	ctx, cancel := context.WithCancel(h.ctx)
	defer cancel()
	for changes := h.Changes(ctx); !holds(must(h.Room(ctx, h.room.ID))); {
		if _, open := <-changes; !open {
			h.t.Fatalf("waited in vain until %s", what)
		}
	}
}

type phone struct {
	*webtest.Page
	t *testing.T
}

// enter returns a page that shows its first view.
func (h *host) enter(url string, who webtest.Person) phone {
	h.t.Helper()
	p := phone{must(webtest.Open(h.ctx, url, who)), h.t}
	p.until("it is in", func() bool { return p.Aim.Kind != "" })
	return p
}

func (h *host) phone(name string) phone {
	h.t.Helper()
	return h.enter(h.address.URL, webtest.Person{Name: name})
}

func (h *host) mine() phone {
	h.t.Helper()
	return h.enter(must(h.OpenPhones(h.ctx, chat.PhoneOptions{Mine: true})).URL, webtest.Person{Key: "own"})
}

func (p phone) until(what string, holds func() bool) {
	p.t.Helper()
	if err := p.Until(holds); err != nil {
		p.t.Fatalf("waited in vain until %s: %v; head %+v, rows %+v", what, err, p.Head, p.Rows)
	}
}

// final returns the row with a text once it has its place.
func (p phone) final(text string) view.Row {
	p.t.Helper()
	p.until(text+" is final", func() bool { return p.Row(text) != nil && !p.Row(text).Tail })
	return *p.Row(text)
}

func (p phone) call(c object) webtest.Answer {
	p.t.Helper()
	a, err := p.Call(c)
	if err != nil {
		p.t.Fatalf("%v: %v", c["call"], err)
	}
	return a
}

func (p phone) send(text string) { p.call(object{"call": "send", "draft": p.Draft(text)}) }

func (p phone) change(kind, of, text string) error {
	_, err := p.Call(object{"call": "send", "draft": object{"clientId": kind + of + text, "room": p.Head.Room, "kind": kind, "replyTo": of, "text": text}})
	return err
}

func codeOf(err error) chat.Code {
	if r, ok := errors.AsType[*webtest.Refusal](err); ok {
		return chat.Code(r.Code)
	}
	return ""
}
