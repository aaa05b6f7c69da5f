package attach

import (
	"testing"

	"tertulia/node/invite"
	"tertulia/ordering"
)

func TestAttachedUserKeepsOneIdentityKeyAcrossNodesAndRestarts(t *testing.T) {
	dir := t.TempDir()
	link := func(node byte, name string) string {
		return accountOf(invite.Attach{Node: invite.Peer{Device: ordering.DeviceKey{node}}, Username: name})
	}
	loaded := func(places ...string) *person {
		p := &person{dir: dir, accounts: places}
		if err := p.load(); err != nil {
			t.Fatal(err)
		}
		return p
	}
	ana := loaded(link(1, "Ana"), link(2, "Ana"))
	if same, err := ana.keep(link(1, "Ana"), personSeed{1}); !same || err != nil {
		t.Fatal(same, err)
	}
	if same, _ := ana.keep(link(2, "Ana"), personSeed{2}); same {
		t.Error("she took a second key from another node")
	}
	if same, err := ana.keep(link(2, "Ana"), personSeed{1}); !same || err != nil {
		t.Error(same, err)
	}
	if again := loaded(link(3, "Ana"), link(2, "Ana")); again.seed() != (personSeed{1}) {
		t.Errorf("after a restart her key is %x", again.seed())
	}
	for _, other := range []*person{loaded(link(1, "Bruno")), loaded(link(3, "Ana"))} {
		if other.seed() != (personSeed{}) {
			t.Errorf("%v has her key", other.accounts)
		}
	}
}
