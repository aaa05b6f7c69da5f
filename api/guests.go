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

// mainMethod names the method of a node that serves a call, for the calls that are open to
// guests and have another name.
var mainMethod = map[string]string{"SendMessage": "Send", "SendMessages": "SendAll", "Messages": "Finals", "History": "Finals"}

// guestGate answers a guest's request before it is read, if the node would refuse it. The plain
// form of the service is not for guests.
func guestGate(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		call := strings.TrimPrefix(r.URL.Path, "/"+tertuliav1connect.ChatServiceName+"/")
		call = strings.TrimPrefix(call, "/"+tertuliav1connect.CardServiceName+"/")
		if guest.May(chat.GuestOf(r.Context()), cmp.Or(mainMethod[call], call)) {
			next.ServeHTTP(w, r)
			return
		}
		// An error that cannot be written has no reader.
		_ = connect.NewErrorWriter().Write(w, r, schema.Error(guest.ErrRefused))
	})
}

// withGuest notes in the context of a connection which guest it belongs to, if any. The
// address of a guest says that.
func withGuest(ctx context.Context, c net.Conn) context.Context {
	if g, ok := c.RemoteAddr().(interface{ Guest() *chat.Guest }); ok {
		return chat.WithGuest(ctx, g.Guest())
	}
	return ctx
}
