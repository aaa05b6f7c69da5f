package ui

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/rowview"
	"tertulia/node/invite"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func attachLink(name string) string {
	return invite.Attach{Secret: "secret", Username: name}.String()
}

// abroad is a node elsewhere, and what a window keeps for it.
type abroad struct {
	*fakenode.Node
	mu     sync.Mutex
	held   []string
	closed bool
}

func newAbroad() *abroad {
	n := &abroad{Node: fakenode.New()}
	fakenode.TwoRooms(n.Node)
	n.State.PeerID = "peer-n1"
	n.Changed <- chat.Changes{All: true}
	return n
}

func (n *abroad) source() Source {
	return Source{Node: n.Node, Close: func() { n.closed = true }, Hold: func(drafts ...chat.Draft) error {
		n.mu.Lock()
		defer n.mu.Unlock()
		for _, d := range drafts {
			n.held = append(n.held, d.Text)
		}
		return nil
	}}
}

// lose cuts the connection, or with nil brings it back.
func (n *abroad) lose(why error) {
	n.Node.Mu.Lock()
	n.Fail = why
	n.Node.Mu.Unlock()
	n.Report(chat.Changes{All: true, Lost: why})
}

// connection is what stands below the conversations.
func (s *stage) connection() string { return s.win.rooms.Network.Text.String() }

func (s *stage) rowsThatSay(text string) (found []rowview.Row) {
	for _, r := range s.win.shown.Rows {
		if r.Body == text {
			found = append(found, r)
		}
	}
	return found
}

func TestFreshWindowAttachesToRemoteNodeAndReturnsToLocal(t *testing.T) {
	n, own := newAbroad(), fakenode.New()
	answers := []error{chat.Errorf(chat.CodeForbidden, "The link is a guest's."), chat.Errorf(chat.CodeExpired, "The link was revoked."), chat.Errorf(chat.CodeUnreachable, "The node is silent."), nil}
	s := newStageWith(t, own, Config{Use: func(_ context.Context, links string) (Source, error) {
		if links == "" {
			return Source{Node: own}, nil
		}
		err := answers[0]
		answers = answers[1:]
		return n.source(), err
	}})
	s.Until("the first step", func() bool { return s.win.onboarding.Root.Visible() })
	s.win.onboarding.Return.OnTapped()
	s.Press(kit.Tr(phrase.Elsewhere))
	field := sheetstest.OnTop[*kit.Entry](s)[0]
	for text, told := range map[string]string{
		"hello": "This is not an attach link.", attachLink("Ana") + " " + attachLink("Bob"): "for different people: Ana and Bob.",
		fakenode.SomeInvite(fakenode.Start): "This is an invite to a conversation, not an attach link.",
	} {
		field.SetText(text)
		s.Press(kit.Tr(phrase.ElsewhereUse))
		if !s.Reads(told) {
			t.Errorf("%.30q is not refused with %q", text, told)
		}
	}
	field.SetText(attachLink("Ana") + "\n" + attachLink("Ana"))
	for _, told := range []string{"The link is a guest's.", "The link was revoked.", "The node is silent."} {
		s.Press(kit.Tr(phrase.ElsewhereUse))
		s.Until(told, func() bool { return s.Reads(told) })
	}
	s.Press(kit.Tr(phrase.ElsewhereUse))
	s.Until("the conversations elsewhere", func() bool { return s.loadedRoom() == "a" && len(s.win.shown.Rows) > 0 })
	if said := s.connection(); said != "Connected to n1." {
		t.Errorf("the window says %q", said)
	}

	s.win.showSettings()
	if s.Button(phrase.YourName) != nil || s.Button(phrase.BackupMake) != nil {
		t.Error("the settings offer what only this computer has")
	}
	s.Press(kit.Tr(phrase.OwnNode))
	s.Until("the window as it was", func() bool { return s.win.onboarding.Root.Visible() && n.closed })
}

func TestMessagesWrittenWhileNodeIsUnreachableAreSentOnce(t *testing.T) {
	n := newAbroad()
	s := newStageWith(t, nil, Config{Source: n.source()})
	s.Until("a room", func() bool { return s.loadedRoom() == "a" && len(s.win.shown.Rows) > 0 })
	n.lose(chat.Errorf(chat.CodeUnreachable, "silent"))
	s.Until("the window says so", func() bool { return strings.HasPrefix(s.connection(), "n1 is not responding.") })
	if room, _ := s.win.shown.OpenedRoom(); room.Online != 0 {
		t.Errorf("while the node is silent, %d are shown online", room.Online)
	}
	s.win.room.Editor.Send("one")
	s.win.room.Editor.Send("two")
	s.Until("the messages are in the list", func() bool { return len(s.rowsThatSay("one")) == 1 && len(s.rowsThatSay("two")) == 1 })
	s.Until("and on the disk", func() bool {
		n.mu.Lock()
		defer n.mu.Unlock()
		return slices.Equal(n.held, []string{"one", "two"})
	})

	n.Node.Mu.Lock()
	n.State.NodeID, n.State.PeerID = "n2", "peer-n2"
	n.Node.Mu.Unlock()
	n.lose(nil)
	s.Until("the next node", func() bool {
		return strings.HasPrefix(s.connection(), "Connected to n2 since") && strings.HasSuffix(s.connection(), "when n1 stopped answering.")
	})
	s.Until("the next node has them", func() bool {
		one, two := s.rowsThatSay("one"), s.rowsThatSay("two")
		return len(one) == 1 && len(two) == 1 && strings.HasPrefix(one[0].Key, "sent/") && strings.HasPrefix(two[0].Key, "sent/")
	})
	if read := n.CallsWithPrefix("read b"); len(read) == 0 {
		t.Error("the next node does not know that the other room was read")
	}
}

func TestWindowShowsConnectingScreenUntilRemoteNodeAnswers(t *testing.T) {
	n := newAbroad()
	<-n.Changed
	s := newStageWith(t, nil, Config{Source: n.source()})
	if s.win.connecting.Title.String() != kit.Tr(phrase.NodeSeeking) || !s.win.connecting.Root.Visible() {
		t.Error("the window does not say that it connects")
	}
	for why, told := range map[chat.Code]string{chat.CodeUnreachable: phrase.NodeMissing, chat.CodeForbidden: phrase.NodeRefuses} {
		n.lose(chat.Errorf(why, "no"))
		s.Until(told, func() bool { return s.win.connecting.Title.String() == kit.Tr(told) })
	}
	n.lose(nil)
	s.Until("a room", func() bool { return s.loadedRoom() == "a" && !s.win.connecting.Root.Visible() })
}

func TestDifferentMessageOrderAfterFailoverShowsWarning(t *testing.T) {
	n := newAbroad()
	all := n.Messages["a"]
	for i := range all {
		all[i].State, all[i].Index, all[i].Hash = chat.Final, uint64(i)+1, "one"
	}
	s := newStageWith(t, nil, Config{Source: n.source()})
	s.Until("a room", func() bool { return s.loadedRoom() == "a" && len(s.win.shown.Rows) > 0 })
	move := func(peer, hash string) {
		n.lose(chat.Errorf(chat.CodeUnreachable, "silent")) // so that no look at the old node is under way
		s.Until("the node is lost", func() bool { return strings.Contains(s.connection(), "is not responding") })
		n.Node.Mu.Lock()
		n.State.PeerID, n.Messages["a"] = peer, slices.Clone(all)
		n.Messages["a"][len(all)-1].Hash = hash
		n.Node.Mu.Unlock()
		n.lose(nil)
		s.Until("the next node", func() bool { return s.win.shown.View.PeerID == peer })
	}
	move("peer-n2", "one")
	if text := s.win.room.Waiting.Text.String(); text != "" {
		t.Errorf("with the same order the window says %q", text)
	}
	move("peer-n3", "another")
	if text := s.win.room.Waiting.Text.String(); text != kit.Tr(phrase.WaitDiffers) {
		t.Errorf("with another order it says %q", text)
	}
}

func TestAddingAttachLinkWhileNodeIsUnreachableDeliversQueuedMessage(t *testing.T) {
	first, second := newAbroad(), newAbroad()
	used := attachLink("Ana")
	s := newStageWith(t, nil, Config{Source: first.source(), Links: func() string { return used }, Use: func(_ context.Context, links string) (Source, error) {
		used = links
		return second.source(), nil
	}})
	s.Until("a room", func() bool { return s.loadedRoom() == "a" && len(s.win.shown.Rows) > 0 })
	first.lose(chat.Errorf(chat.CodeUnreachable, "silent"))
	s.Until("the window says so", func() bool { return strings.HasPrefix(s.connection(), "n1 is not responding.") })
	s.win.room.Editor.Send("waiting")
	s.Until("the message is in the list", func() bool { return len(s.rowsThatSay("waiting")) == 1 })
	s.win.showSettings()
	s.Press(kit.Tr(phrase.Elsewhere))
	sheetstest.OnTop[*kit.Entry](s)[0].Append(invite.Attach{Secret: "another", Username: "Ana"}.String())
	s.Press(kit.Tr(phrase.ElsewhereUse))
	s.Until("the next node has the message", func() bool {
		rows := s.rowsThatSay("waiting")
		return len(rows) == 1 && strings.HasPrefix(rows[0].Key, "sent/")
	})
	if links, err := invite.ParseAttachLinks(used, fakenode.Start); err != nil || len(links) != 2 {
		t.Errorf("the window uses %d links: %v", len(links), err)
	}
}
