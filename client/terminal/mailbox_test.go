package terminal_test

import (
	"testing"

	"tertulia/api/apitest"
)

func TestMessageStoredAtMailboxShowsDeliveredTick(t *testing.T) {
	t.Parallel()
	n := apitest.New()
	p := sit(t, apitest.Serve(t, n), 60, 12)
	p.until("-- in lobby")
	p.press("hello" + enter)
	p.until("Ana: hello …\n")
	awaitSaid(t, n, "Ana: hello")
	n.SetMailed("lobby", "n1/1")
	p.until("Ana: hello ✓\n")
}
