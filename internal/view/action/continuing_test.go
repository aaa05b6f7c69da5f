package action

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/testing/fakenode"
)

// continuingNode records the offers that it is asked to make.
type continuingNode struct {
	*fakenode.Node
	capability.Extended
	offers  []chat.ContinueOptions
	leftOut []string
}

func (n *continuingNode) ContinueRoom(_ context.Context, o chat.ContinueOptions) (chat.Room, error) {
	if o.Preview {
		return chat.Room{Offers: []chat.Offer{{LeftOut: n.leftOut}}}, nil
	}
	n.offers = append(n.offers, o)
	return chat.Room{ID: "b"}, nil
}

func TestContinuingTicksTheLostComputerAndPassesOnTheTimeOfItsLoss(t *testing.T) {
	r := newRig(t)
	node := &continuingNode{Node: r.node}
	r.Node, r.room().Members = node, 3
	lost := r.node.People[1].PeerID
	offer := r.continueWithout(r.room(), lost)
	for _, o := range r.follow(offer, nil).Dialog.Field("without").Options {
		if o.Chosen != (o.Key == lost) {
			t.Errorf("the option is %+v", o)
		}
	}

	since := fakenode.Start.Add(-time.Hour).Truncate(time.Minute)
	r.follow(offer, Values{"without": {lost}, "lost-since": {since.Format("2006-01-02 15:04")}}, "submit")
	if _, err := r.Follow(t.Context(), offer, []string{"submit"}, Values{"without": {lost}, "lost-since": {"soon"}}); err == nil {
		t.Error("an unreadable time is accepted")
	}
	if len(node.offers) != 1 || !node.offers[0].LostSince.Equal(since) || !slices.Equal(node.offers[0].Without, []string{lost}) {
		t.Errorf("the offers are %+v", node.offers)
	}
}

func TestContinuingAsksBeforeItLeavesOutAComputerThatWasNotTicked(t *testing.T) {
	r := newRig(t)
	node := &continuingNode{Node: r.node, leftOut: []string{"lost", "guest"}}
	r.Node, r.room().Members = node, 3
	values := Values{"without": {r.node.People[1].PeerID}}
	question := r.follow(r.Continue(r.room()), values, "submit").Dialog
	if question == nil || !strings.Contains(question.Text, "lost and guest") || len(node.offers) > 0 {
		t.Fatalf("the question is %+v, and the offers are %+v", question, node.offers)
	}
	if !question.Field("without").Options[0].Chosen {
		t.Error("the form has lost the tick")
	}
	values[fieldLeftOut] = []string{question.Field(fieldLeftOut).Value}
	if result := r.follow(r.Continue(r.room()), values, "submit"); result.Room != "b" {
		t.Errorf("the result is %+v", result)
	}
}
