package api

import (
	"cmp"
	"context"
	"net"
	"net/http"
	"strings"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	"tertulia/api/tertulia/v1/tertuliav1connect"
	"tertulia/chat"
	"tertulia/internal/remote/guest"
)

// nodeMethodOfRPC maps an RPC that guests may call to the node method that serves it, where the two names differ.
var nodeMethodOfRPC = map[string]string{
	"SendMessage":  "Send",
	"SendMessages": "SendAll",
	"Messages":     "Finals",
	"History":      "Finals",
}

// guestGate rejects calls that a guest (a client on another machine) may not make, before reading the request
// body. That includes the plain HTTP API.
func guestGate(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		call := strings.TrimPrefix(r.URL.Path, "/"+tertuliav1connect.ChatServiceName+"/")
		call = strings.TrimPrefix(call, "/"+tertuliav1connect.CardServiceName+"/")
		if guest.May(chat.GuestOf(r.Context()), cmp.Or(nodeMethodOfRPC[call], call)) {
			next.ServeHTTP(w, r)
			return
		}
		// If the write fails, the client is gone.
		_ = connect.NewErrorWriter().Write(w, r, schema.Error(guest.ErrRefused))
	})
}

// withGuest adds the connection's guest, if any, to ctx. A guest connection is identified by the type of its
// remote address.
func withGuest(ctx context.Context, c net.Conn) context.Context {
	if g, ok := c.RemoteAddr().(interface{ Guest() *chat.Guest }); ok {
		return chat.WithGuest(ctx, g.Guest())
	}
	return ctx
}
