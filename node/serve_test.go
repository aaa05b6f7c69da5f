package node

import (
	"strings"
	"testing"
	"time"

	"tertulia/node/internal/fetchlimit"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

func TestAMemberThatFetchedTooMuchIsSlowedAndNotRefused(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		for range 10 {
			a.say(strings.Repeat("x", ordering.MaxBody/2))
		}
		fetch := func() (runs, bytes int, took time.Duration) {
			began := time.Now()
			_, err := b.host.Net.Fetch(t.Context(), a.device(), wire.FetchRequest{Room: a.inner().ID, Wants: []ordering.Want{{Origin: a.host.Opened}}}, func(run ordering.Run) error {
				runs++
				bytes += run.Size()
				return nil
			})
			if err != nil {
				t.Error(err)
			}
			return runs, bytes, time.Since(began)
		}
		runs, bytes, _ := fetch()
		s := a.inner().Probe().Served
		s.Mu.Lock()
		s.Bytes[b.device()] = fetchlimit.FreeBytes
		s.Mu.Unlock()
		again, _, took := fetch()
		if least := time.Duration(bytes) * time.Second / fetchlimit.SlowBytes; again != runs || runs < 10 || took < least {
			t.Errorf("%d runs, then %d in %s, want at least %s", runs, again, took, least)
		}
		if size, err := a.host.Store.Size(t.Context(), a.inner().ID); size < bytes/2 || size > bytes*2 || err != nil {
			t.Errorf("the room has %d bytes, of which %d were fetched: %v", size, bytes, err)
		}
	})
}
