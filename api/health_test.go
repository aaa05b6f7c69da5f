package api

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"tertulia/chat"
)

func TestHealthEndpointsReportReadinessWithoutErrorDetails(t *testing.T) {
	for _, c := range []struct {
		err    error
		status int
		text   string
		grpc   string
	}{
		{nil, 200, "The node is ready.", "SERVING"},
		{chat.Errorf(chat.CodeDisk, "This user may not write /home/ana."), 503,
			"The disk is not writable.", "NOT_SERVING"},
		{context.DeadlineExceeded, 503, "The node is not responding.", "NOT_SERVING"},
	} {
		mux, checks := http.NewServeMux(), 0
		HandleHealth(mux, func(context.Context) error { checks++; return c.err })
		ask := func(r *http.Request) (int, string) {
			w := httptest.NewRecorder()
			mux.ServeHTTP(w, r)
			return w.Code, strings.TrimSpace(w.Body.String())
		}
		if status, _ := ask(httptest.NewRequest("GET", "/healthz", nil)); status != 200 {
			t.Errorf("/healthz: %d", status)
		}
		if status, text := ask(httptest.NewRequest("GET", "/readyz", nil)); status != c.status || text != c.text {
			t.Errorf("/readyz with %v: %d %q", c.err, status, text)
		}
		r := httptest.NewRequest("POST", "/grpc.health.v1.Health/Check", strings.NewReader("{}"))
		r.Header.Set("Content-Type", "application/json")
		if status, text := ask(r); status != 200 || !strings.Contains(text, "_STATUS_"+c.grpc+`"`) {
			t.Errorf("gRPC health with %v: %d %q", c.err, status, text)
		}
		if checks != 1 {
			t.Errorf("three questions at once cost %d checks", checks)
		}
	}
}
