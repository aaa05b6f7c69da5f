package action

import (
	"context"
	"errors"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
)

// keepingNode is an administrator's node behind an ordinary router.
type keepingNode struct {
	*fakenode.Node
	capability.Extended
	options chat.KeepOptions
}

func (n *keepingNode) KeepGoing(ctx context.Context, o chat.KeepOptions) (chat.Keeping, error) {
	n.options = o
	return n.Keeping(ctx, o.Room)
}

func (n *keepingNode) Keeping(ctx context.Context, _ string) (chat.Keeping, error) {
	reach, err := n.LinkReach(ctx, "")
	return chat.Keeping{On: n.options.On, Settles: n.options.Settle, HoldsDirect: n.options.On, FileBytes: 1, Reach: reach}, err
}

func TestOneSwitchTurnsOnTheSearchTheVoteAndTheStartAtLogin(t *testing.T) {
	r := newRig(t)
	node := &keepingNode{Node: r.node}
	r.Node, r.node.State.Internet = node, chat.InternetUnasked
	starts := 0
	r.StartAtLogin = func() error {
		starts++
		return errors.New("read-only home")
	}
	defaults := Values{}
	for _, f := range r.follow(r.KeepGoing(r.room()), nil).Dialog.Fields {
		defaults[f.ID] = []string{f.Value}
	}
	state := r.follow(r.KeepGoing(r.room()), defaults, "submit").Dialog
	if node.options != (chat.KeepOptions{Room: "a", On: true, Settle: true}) || starts != 1 {
		t.Errorf("the options are %+v, after %d calls of StartAtLogin", node.options, starts)
	}
	if !strings.HasPrefix(state.Text, phrase.ReachedBySearch) || !strings.HasSuffix(state.Text, phrase.KeepNoAutostart) {
		t.Errorf("the dialog is %+v", state)
	}
	r.follow(r.KeepGoing(r.room()), nil, "off", "submit")
	if node.options.On {
		t.Error("the switch is still on")
	}
}
