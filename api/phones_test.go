package api_test

import (
	"context"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/api"
	"tertulia/api/apitest"
	"tertulia/api/schema"
	"tertulia/chat"
	"tertulia/client"
)

func TestPhoneCallsSurviveTheAPIRoundTrip(t *testing.T) {
	ctx := t.Context()
	n := apitest.Phones{Node: apitest.New(), Installers: []string{"a.deb", "b\xff.exe"}, Addresses: []chat.PhoneAddress{{
		ID: "ab12", URL: "http://10.0.0.1:9/#code", Others: []string{"http://10.0.1.1:9/#code"}, Room: "lobby", RoomID: "0f",
		Mine: true, Local: true, Expires: apitest.Start, Installers: "/srv", Anywhere: "https://box.example.org/#code", AnywhereDown: true,
		People: []chat.Visitor{{Person: chat.Person{Name: "Kim", ID: "00ff", Phone: true}, Came: apitest.Start, Online: true, Waiting: true}},
	}}}
	c := client.New(apitest.Serve(t, n).Dial)
	defer c.Close()
	for _, o := range []chat.PhoneOptions{{Expires: time.Hour}, {Mine: true, Local: true, Expires: chat.NeverExpires}} {
		if got, err := c.OpenPhones(ctx, o); err != nil || !reflect.DeepEqual(got, n.Addresses[0]) {
			t.Errorf("%+v opens %+v, %v", o, got, err)
		}
	}
	if got, err := c.PhoneAddresses(ctx); err != nil || !reflect.DeepEqual(got, n.Addresses) {
		t.Errorf("lists %+v, %v", got, err)
	}
	if got, err := c.OfferInstallers(ctx, "/srv"); err != nil || !slices.Equal(got, []string{"a.deb", "b\uFFFD.exe"}) {
		t.Errorf("offers %q, %v", got, err)
	}
	if err := c.RevokePhones(ctx, "ab12"); err != nil {
		t.Error(err)
	}
	want := []string{
		"open phones {Room:lobby Mine:false Local:false Expires:1h0m0s Projector:false}", "open phones {Room: Mine:true Local:true Expires:-1ms Projector:false}",
		`offer "/srv"`, "revoke phones ab12",
	}
	if got := n.Calls(); !slices.Equal(got, want) {
		t.Errorf("the node was asked %q, want %q", got, want)
	}
}

func TestPhoneCallsOnUnsupportingNodeAskForNewerVersion(t *testing.T) {
	older := httptest.NewUnstartedServer(http.NotFoundHandler())
	older.Config.Protocols = new(http.Protocols)
	older.Config.Protocols.SetUnencryptedHTTP2(true)
	older.Start()
	defer older.Close()
	dialOlder := func(ctx context.Context) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "tcp", older.Listener.Addr().String())
	}
	for _, c := range []*client.Client{client.New(dialOlder), client.New(apitest.Serve(t, apitest.New()).Dial)} {
		_, open := c.OpenPhones(t.Context(), chat.PhoneOptions{})
		_, list := c.PhoneAddresses(t.Context())
		_, offer := c.OfferInstallers(t.Context(), "")
		for _, err := range []error{open, list, offer, c.RevokePhones(t.Context(), "ab12")} {
			if chat.CodeOf(err) != chat.CodeLater || err.Error() != schema.ErrNoPhones.Error() {
				t.Errorf("got %v", err)
			}
		}
		c.Close()
	}
}

func TestOnlyLocalCallersMayOfferInstallersOrOpenLocalAddress(t *testing.T) {
	handler := api.NewHandler(apitest.Phones{Node: apitest.New(), Addresses: make([]chat.PhoneAddress, 1)}, slog.New(slog.DiscardHandler))
	overTCP := context.WithValue(t.Context(), http.LocalAddrContextKey, &net.TCPAddr{IP: net.ParseIP("192.0.2.1"), Port: 80})
	for _, c := range []struct {
		ctx  context.Context
		from string
		here int
	}{
		{t.Context(), "@", http.StatusOK},
		{overTCP, "127.0.0.1:5", http.StatusOK},
		{overTCP, "192.0.2.1:5", http.StatusOK},
		{overTCP, "192.0.2.2:5", http.StatusForbidden},
		{chat.WithGuest(t.Context(), &chat.Guest{Grant: chat.Grant{Owner: true}}), "guest", http.StatusForbidden},
	} {
		for request, want := range map[string]int{`OpenPhones {"mine":true}`: http.StatusOK, `OpenPhones {"mine":true,"local":true}`: c.here, `OfferInstallers {}`: c.here} {
			call, body, _ := strings.Cut(request, " ")
			r := httptest.NewRequestWithContext(c.ctx, http.MethodPost, "/tertulia.v1.PhoneService/"+call, strings.NewReader(body))
			r.RemoteAddr = c.from
			r.Header.Set("Content-Type", "application/json")
			w := httptest.NewRecorder()
			if handler.ServeHTTP(w, r); w.Code != want {
				t.Errorf("%s from %s: %d %s, want %d", request, c.from, w.Code, w.Body, want)
			}
		}
	}
}
