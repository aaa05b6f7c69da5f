package testenv

import (
	"net"
	"net/http"
	"os/exec"
	"testing"
	"time"
)

// PublicHost is an address outside the special-purpose ranges. [ServePublic] routes it to the test itself.
const PublicHost = "11.22.33.44"

// ServePublic serves h on port 80 of PublicHost, and of every other address of the test's own network, until the test
// ends.
func ServePublic(t testing.TB, h http.Handler) {
	t.Helper()
	NeedsOwnNetwork(t)
	addRoute := exec.CommandContext(t.Context(), "ip", "route", "replace", "local", PublicHost, "dev", "lo")
	if out, err := addRoute.CombinedOutput(); err != nil {
		Lacks(t, "only root can add a route: %s", out)
	}
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", ":80")
	if err != nil {
		t.Fatal(err)
	}
	server := &http.Server{Handler: h, ReadHeaderTimeout: time.Minute}
	go server.Serve(listener) //nolint:errcheck // it ends with the test
	t.Cleanup(func() {
		server.Close()
		listener.Close() // in case Serve has not started yet
	})
}
