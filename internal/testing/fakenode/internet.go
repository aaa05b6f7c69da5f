package fakenode

import (
	"context"
	"fmt"

	"tertulia/chat"
)

// SetInternet implements chat.Internet.
func (n *Node) SetInternet(_ context.Context, on bool) error {
	return n.Do(fmt.Sprintf("internet %t", on), func() {
		n.State.SuggestInternet = false
		n.State.Internet = chat.InternetOff
		if on {
			n.State.Internet = chat.InternetReady
		}
	})
}

// LinkReach implements chat.Internet, for a node behind a router. The scope is unknown until State.Internet is set.
func (n *Node) LinkReach(context.Context, string) (chat.LinkReach, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	reach := chat.LinkReach{Internet: n.State.Internet}
	if reach.Internet == chat.InternetReady {
		reach.Scope = chat.ScopeSearch
	} else if reach.Internet != "" {
		reach.Scope = chat.ScopeNetwork
	}
	return reach, nil
}
