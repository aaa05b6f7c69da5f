package api

import (
	"context"
	"net"
	"net/http"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	"tertulia/api/tertulia/v1/tertuliav1connect"
	"tertulia/chat"
)

// guestCalls are the calls that a client on another machine may make. A call that does not
// stand here is refused, unless the link is the owner's. An invite would outlive the link, so
// guests neither make nor see any.
var guestCalls = map[string]bool{
	tertuliav1connect.ChatServiceJoinUserProcedure:      true,
	tertuliav1connect.ChatServiceLeaveUserProcedure:     true,
	tertuliav1connect.ChatServiceSendMessageProcedure:   true,
	tertuliav1connect.ChatServiceSendMessagesProcedure:  true,
	tertuliav1connect.ChatServiceAddFileProcedure:       true,
	tertuliav1connect.ChatServiceFetchFileProcedure:     true,
	tertuliav1connect.ChatServiceCancelFileProcedure:    true,
	tertuliav1connect.ChatServiceReadFileProcedure:      true,
	tertuliav1connect.ChatServiceConfirmReadProcedure:   true,
	tertuliav1connect.ChatServiceMessagesProcedure:      true,
	tertuliav1connect.ChatServiceChangesProcedure:       true,
	tertuliav1connect.ChatServiceEventsProcedure:        true,
	tertuliav1connect.ChatServiceHistoryProcedure:       true,
	tertuliav1connect.ChatServicePageProcedure:          true,
	tertuliav1connect.ChatServiceSinceProcedure:         true,
	tertuliav1connect.ChatServiceFinalsProcedure:        true,
	tertuliav1connect.ChatServiceExportProcedure:        true,
	tertuliav1connect.ChatServiceSearchProcedure:        true,
	tertuliav1connect.ChatServiceInfoProcedure:          true,
	tertuliav1connect.ChatServicePinsProcedure:          true,
	tertuliav1connect.ChatServiceConfirmationsProcedure: true,
	tertuliav1connect.ChatServiceReadersProcedure:       true,
	tertuliav1connect.ChatServiceMembersProcedure:       true,
	tertuliav1connect.ChatServicePortraitProcedure:      true,
	tertuliav1connect.ChatServiceSetPortraitProcedure:   true,
	tertuliav1connect.ChatServiceCompareProcedure:       true,
	tertuliav1connect.ChatServiceRoomsProcedure:         true,
	tertuliav1connect.ChatServiceRoomProcedure:          true,
	tertuliav1connect.ChatServiceStatusProcedure:        true,
	tertuliav1connect.ChatServiceViewProcedure:          true,
}

// guestGate refuses the calls that a guest may not make.
func guestGate(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if g := chat.GuestOf(r.Context()); g == nil || g.Owner || guestCalls[r.URL.Path] {
			next.ServeHTTP(w, r)
			return
		}
		err := chat.Errorf(chat.CodeForbidden, "This attach link is for reading and writing alone.").
			WithHint("Do it on the node's own computer, or use a link made with: tertulia attach-link --owner")
		// An error that cannot be written has no reader.
		_ = connect.NewErrorWriter().Write(w, r, schema.Error(err))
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
