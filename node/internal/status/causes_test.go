package status

import (
	"testing"

	"tertulia/p2p"
)

func TestOnlyResponsiveMemberCountsAsEvidenceOfWorkingNetwork(t *testing.T) {
	silentMember := p2p.Peer{Member: true, State: p2p.Suspected}
	stranger := p2p.Peer{State: p2p.Connected}
	member := p2p.Peer{Member: true, State: p2p.Connected}
	if anyMemberAnswers([]p2p.Peer{silentMember, stranger}) {
		t.Error("a silent member or a stranger counts")
	}
	if !anyMemberAnswers([]p2p.Peer{silentMember, member}) {
		t.Error("an answering member does not count")
	}
}
