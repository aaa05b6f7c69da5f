package api_test

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"

	"tertulia/api"
	"tertulia/api/apitest"
	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
	"tertulia/client"
)

var (
	mailbox       = chat.Mailbox{Name: "pi", PeerID: "12D3m", Online: true, Settles: true, Votes: true, Full: chat.FullForFiles, Keeper: "Ana"}
	mailboxStatus = chat.MailboxStatus{Limits: chat.MailboxLimits{Bytes: 1, FileDays: -1}, Rooms: []chat.KeptRoom{{
		ID: "ab", Name: "x", Link: "l1", Members: 1, Online: 2, Entries: 3, EntryBytes: 4, Files: 5, FileBytes: 6, Requests: 7,
		Limits: chat.MailboxLimits{Bytes: 8, FileDays: 9}, Full: chat.FullForAll, Votes: true,
	}}}
)

func withMailboxes() apitest.Mailboxes {
	return apitest.Mailboxes{
		Node: apitest.New(), OfRooms: []chat.Mailbox{mailbox}, Personal: []chat.Mailbox{{Name: "own"}},
		Links: []chat.MailboxLink{{ID: "l1", Label: "club", Link: "tertulia-mailbox:x", Made: apitest.Start, Rooms: 2}},
	}
}

func TestMailboxCallsSurviveTheAPIRoundTrip(t *testing.T) {
	ctx, n := t.Context(), withMailboxes()
	c := client.New(apitest.Serve(t, n).Dial)
	defer c.Close()
	got := []any{
		must(c.AddMailbox(ctx, chat.MailboxOptions{Link: "l", Room: "lobby", Settle: true, Force: true}))(t),
		must(c.Mailboxes(ctx, "lobby"))(t), must(c.Mailboxes(ctx, ""))(t), must(c.NewMailboxLink(ctx, "club"))(t), must(c.MailboxLinks(ctx))(t),
		c.RemoveMailbox(ctx, "", "own"), c.Settle(ctx, chat.SettleOptions{Room: "lobby", Who: "pi", On: true, Force: true}),
		c.RevokeMailboxLink(ctx, "l1"), c.SetMailboxLimits(ctx, "", chat.MailboxLimits{Bytes: 5, FileDays: -1}), c.DropKeptRoom(ctx, "ab"),
	}
	if want := []any{mailbox, n.OfRooms, n.Personal, n.Links[0], n.Links, nil, nil, nil, nil, nil}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
	want := []string{
		"add mailbox {Link:l Room:lobby Settle:true Force:true}", "new link club", `remove mailbox own of ""`,
		"settle {Room:lobby Who:pi On:true Force:true}", "revoke link l1", `limits "" {Bytes:5 FileDays:-1}`, "drop ab",
	}
	if got := n.Calls(); !slices.Equal(got, want) {
		t.Errorf("the node was asked %q, want %q", got, want)
	}
	for _, kind := range []chat.Kind{chat.KindMailboxAdded, chat.KindMailboxRemoved, chat.KindSettles, chat.KindUnsettled} {
		if got := schema.ChatMessage(schema.Message(chat.Message{Kind: kind})).Kind; got != kind {
			t.Errorf("a line of the kind %s comes out as %s", kind, got)
		}
	}
}

func TestMailboxCallsOnUnsupportingNodeAskForNewerVersion(t *testing.T) {
	c, _ := start(t, apitest.New())
	_, list := c.Mailboxes(t.Context(), "")
	for _, err := range []error{list, c.DropKeptRoom(t.Context(), "ab")} {
		if chat.CodeOf(err) != chat.CodeLater || err.Error() != schema.ErrNoMailboxes.Error() {
			t.Errorf("got %v", err)
		}
	}
}

func TestOnlyAGuestWithAnOwnersLinkReachesTheCallsForMailboxes(t *testing.T) {
	handler := api.NewHandler(withMailboxes(), slog.New(slog.DiscardHandler))
	services := pb.File_tertulia_v1_tertulia_proto.Services()
	for _, service := range []protoreflect.ServiceDescriptor{services.ByName("MailboxService"), services.ByName("MailboxAdminService")} {
		for i := range service.Methods().Len() {
			path := "/" + string(service.FullName()) + "/" + string(service.Methods().Get(i).Name())
			for owner, want := range map[bool]int{false: http.StatusForbidden, true: http.StatusOK} {
				ctx := chat.WithGuest(t.Context(), &chat.Guest{Grant: chat.Grant{Owner: owner}})
				r := httptest.NewRequestWithContext(ctx, http.MethodPost, path, strings.NewReader(`{"mailbox":"pi"}`))
				r.Header.Set("Content-Type", "application/json")
				w := httptest.NewRecorder()
				if handler.ServeHTTP(w, r); w.Code != want {
					t.Errorf("%s, owner %v: %d %s", path, owner, w.Code, w.Body)
				}
			}
		}
	}
}
