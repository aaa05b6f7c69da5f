package gate

import (
	"encoding/binary"
	"testing"

	"tertulia/ordering"
)

func TestGateReservesOneStreamPerMember(t *testing.T) {
	g := New()
	who := func(i int) (d ordering.DeviceKey) {
		binary.BigEndian.PutUint32(d[:], uint32(i))
		return d
	}
	fill := func(from, peers int, known bool) (served int, release []func()) {
		for i := range peers {
			for range totalStreams {
				if r, ok := g.Enter(who(from+i), known); ok {
					served++
					release = append(release, r)
				}
			}
		}
		return served, release
	}
	strangers, out := fill(0, 100, false)
	if strangers != strangerStreams {
		t.Errorf("%d streams of strangers are served, want %d", strangers, strangerStreams)
	}
	if one, _ := fill(1000, 1, true); one != perPeerStreams {
		t.Errorf("%d streams of one member are served, want %d", one, perPeerStreams)
	}
	fill(2000, 20, true)
	if late, _ := fill(3000, 1, true); late != 1 {
		t.Errorf("%d streams of a member that comes last are served, want its one", late)
	}
	for _, r := range out {
		r()
	}
	if g.strangers != 0 || len(g.in) != 22 {
		t.Errorf("%d strangers, %d peers after all strangers are gone", g.strangers, len(g.in))
	}
}
