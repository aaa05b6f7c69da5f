package node

import (
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
	"tertulia/p2p"
)

// warned reports whether the status of a node warns of a kind, and of whom.
func (r *rig) warned(kind chat.WarningKind) (of string, ok bool) {
	r.t.Helper()
	for _, w := range must(r.Status(r.t.Context()))(r.t).Warnings {
		if w.Kind == kind {
			return strings.Join(w.Members[:min(1, len(w.Members))], ""), true
		}
	}
	return "", false
}

// wantWarningInView checks the warnings from which the window and the page make their banners.
func (r *rig) wantWarningInView(kind chat.WarningKind) {
	r.t.Helper()
	for _, w := range must(r.View(r.t.Context()))(r.t).Warnings {
		if w.Kind == kind && w.RoomID != "" {
			return
		}
	}
	r.t.Errorf("the view of %s lacks the warning %q", r.NodeID(), kind)
}

func TestStatusWarnsOfOtherVersionsAndOfAMissingMajority(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		old, recent := loopback(t, "old"), loopback(t, "recent")
		old.Version, recent.Version = "v1.2.3-4-gabcdef", "1.10.0"
		nodes := gather(t, old, recent)
		if of, _ := nodes[0].warned(chat.WarnNewer); of != "recent" {
			t.Errorf("the old one warns of %q", of)
		}
		if of, _ := nodes[1].warned(chat.WarnOlder); of != "old" {
			t.Errorf("the recent one warns of %q", of)
		}
		if of, ok := nodes[1].warned(chat.WarnMajority); ok {
			t.Errorf("it waits for %s, which is here", of)
		}
		nodes[1].stop() // or it would get the vote
		nodes[0].stop() // the only voter of a room of two
		nodes[1] = nodes[1].again()
		nodes[1].say("is anybody here?")
		nodes[1].until("it warns that nothing becomes final", func() bool {
			of, _ := nodes[1].warned(chat.WarnMajority)
			return of == "old"
		})
	})
}

func TestInternetSearchIsSuggestedOnlyAfterADayWithoutAnyMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := allOff(t, "Ana", "Bob", "Cid")[0]
		ana.cfg.DNSName = "ana.example" // a node with only a loopback address suggests nothing
		for _, want := range []bool{false, true} {
			ana.workAlone(func() {
				time.Sleep(2 * time.Minute)
				if v := must(ana.View(t.Context()))(t); v.SuggestInternet != want {
					t.Errorf("the search is %q, and suggested: %t", v.Internet, v.SuggestInternet)
				}
			})
			time.Sleep(24 * time.Hour)
		}
	})
}

func TestLinkDoesNotWorkFromAnywhereThroughTheInvitersOwnRelay(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		link := must(invite.Parse(ana.invite(chat.InviteOptions{}), time.Now()))(t)
		for relay, want := range map[*rig]bool{ana: false, cid: true} {
			relayed := "/ip4/192.0.1.1/tcp/4001/p2p/" + relay.PeerID() + "/p2p-circuit"
			link.Peers = []invite.Peer{link.Peers[0], {Device: bob.device(), Addrs: []string{relayed}}}
			if reach := must(ana.LinkReach(t.Context(), link.String()))(t); (reach.Scope == chat.ScopeAnywhere) != want {
				t.Errorf("through %s, the scope is %q", relay.NodeID(), reach.Scope)
			}
		}
	})
}

func TestSearchThatIsOffIsSuggestedOnlyForAGroupWithMembersElsewhere(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := allOff(t, "Ana", "Bob", "Cid")
		ana, bob := all[0], all[1]
		ana.cfg.DNSName = "ana.example" // a node with only a loopback address suggests nothing
		wantSuggested := func(when string, want bool) {
			time.Sleep(2 * time.Minute)
			if v := must(ana.View(t.Context()))(t); v.SuggestInternet != want {
				t.Errorf("%s, the search is suggested: %t", when, v.SuggestInternet)
			}
		}
		ana.workAlone(func() { noError(t, ana.SetInternet(t.Context(), false)) })
		ana.workAlone(func() {
			wantSuggested("on one network", false)
			farBob := p2p.Peer{Device: bob.device(), Member: true, State: p2p.Connected, Addr: "/ip4/192.0.1.2/tcp/4001"}
			noError(t, ana.reporter.Elsewhere.Note(t.Context(), farBob))
		})
		ana.workAlone(func() {
			wantSuggested("with Bob at another home", true)
			noError(t, ana.SetInternet(t.Context(), false))
			wantSuggested("after declining", false)
		})
		meetBriefly(ana, bob)
		ana.workAlone(func() { wantSuggested("after Bob has come back", false) })
	})
}
