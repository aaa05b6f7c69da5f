package gateway

import (
	"net/http"
	"strconv"
	"testing"
)

func TestOneAddressOrMemberCannotUseUpWhatOthersNeed(t *testing.T) {
	g := &Gateway{members: map[string]*member{"ana": {byHost: map[string]int{}}, "bob": {byHost: map[string]int{}}}}
	want := func(key, host string, status int) {
		t.Helper()
		if _, got := g.acquire(key, host); got != status {
			t.Fatalf("a request of %s to %s is refused with %d, want %d", host, key, got, status)
		}
	}
	want("nobody", "a", http.StatusBadGateway)
	for range maxHostRequests {
		want("ana", "crowd", 0)
	}
	want("ana", "crowd", http.StatusServiceUnavailable)
	for i := range MaxMemberRequests - maxHostRequests {
		want("ana", strconv.Itoa(i), 0)
	}
	want("ana", "late", http.StatusServiceUnavailable)
	want("bob", "crowd", 0)
	g.release(g.members["ana"], "crowd")
	want("ana", "late", 0)
}
