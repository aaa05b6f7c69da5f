package ui

import (
	"context"
	"maps"
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/rowview"
)

// linkedNode has a workspace, which a test changes as a linked device would.
type linkedNode struct {
	*fakenode.Node
	capability.Extended
	shared   chat.Workspace
	followed string
}

func (n *linkedNode) SyncWorkspace(_ context.Context, base, edited chat.Workspace) (chat.Workspace, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	if !maps.Equal(base.Drafts, edited.Drafts) {
		n.shared.Drafts = edited.Drafts
	}
	if !sameFolders(base.Folders, edited.Folders) {
		n.shared.Folders = edited.Folders
	}
	return n.shared, nil
}

func (n *linkedNode) FollowRoom(_ context.Context, _, successor string) (chat.Room, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	n.followed = successor
	return chat.Room{ID: "b"}, nil
}

func (n *linkedNode) changeElsewhere(w chat.Workspace) {
	n.Mu.Lock()
	n.shared = w
	n.Mu.Unlock()
	n.Report(chat.Changes{Node: true})
}

// holds returns a condition that is checked under the node's lock.
func (n *linkedNode) holds(condition func() bool) func() bool {
	return func() bool {
		n.Mu.Lock()
		defer n.Mu.Unlock()
		return condition()
	}
}

func withLinkedNode(t *testing.T) (*linkedNode, *stage) {
	t.Helper()
	n := &linkedNode{Node: fakenode.New()}
	fakenode.Populate(n.Node)
	s := newStage(t, n)
	s.Until("the first room", func() bool { return s.loadedRoom() == "a" })
	return n, s
}

func TestWindowExchangesDraftsAndFoldersWithLinkedDevices(t *testing.T) {
	n, s := withLinkedNode(t)
	editor, folders := s.win.room.Editor, s.win.rooms.Folders
	editor.SetReply(rowview.Quote{ID: s.win.shown.Messages[0].ID})
	n.changeElsewhere(chat.Workspace{
		Drafts:  map[string]string{"a": "begun elsewhere", "b": "for later"},
		Folders: []chat.Folder{{Name: "Work", Rooms: []string{"a"}}},
	})
	s.Until("the draft", func() bool { return editor.Field.Text == "begun elsewhere" })
	if saved := s.stateNow(); saved.Rooms["b"].Draft != "for later" || saved.Rooms["b"].SharedDraft != "for later" || len(s.tabs()) != 2 {
		t.Errorf("the state is %+v, and the tabs are %q", saved, s.tabs())
	}
	if editor.Reply.To.ID != "" {
		t.Error("a draft from another computer has become a reply")
	}
	editor.Field.SetText("")
	s.Until("the node knows that the draft is gone", n.holds(func() bool { return len(n.shared.Drafts) == 1 }))

	folders.Select("Work")
	menu := folders.ItemsFor("b")
	n.changeElsewhere(chat.Workspace{})
	s.Until("the folder is gone", func() bool { return !folders.Root.Visible() })
	menu[0].Action()
	folders.AskFor("b", fyne.Position{})
	s.enterName("Home")
	s.Until("the node has the new folder alone", n.holds(func() bool {
		return sameFolders(n.shared.Folders, []chat.Folder{{Name: "Home", Rooms: []string{"b"}}})
	}))
}

func TestDraftMovesToTheSuccessorOfItsRoom(t *testing.T) {
	n, s := inRooms(t)
	editor := s.win.room.Editor
	editor.Field.SetText("from the laptop")
	editor.AddToDraft("earlier", "typed here")
	s.change(n, func(r *chat.Room) { r.Continues = []string{"earlier"} })
	s.Until("both texts", func() bool { return editor.Field.Text == "from the laptop\ntyped here" })
}

func TestDraftSurvivesTheMergeOfTwoDirectConversations(t *testing.T) {
	n, s := inRooms(t)
	makeDirect := func(r *chat.Room) { r.Kind, r.With = chat.Direct, chat.Person{ID: "bruno", Name: "Bruno"} }
	s.change(n, makeDirect)
	s.Until("a direct conversation", func() bool { return s.win.shown.OpenedRoomRef().Kind == chat.Direct })
	editor := s.win.room.Editor
	editor.Field.SetText("typed here")
	n.Mu.Lock()
	n.ChangeRoom("b", makeDirect)
	n.State.Rooms = slices.DeleteFunc(slices.Clone(n.State.Rooms), func(r chat.Room) bool { return r.ID == "a" })
	n.Mu.Unlock()
	n.Signal()
	s.Until("the text is in the other room", func() bool { return s.win.shown.Room == "b" && editor.Field.Text == "typed here" })
}

func TestOfferToContinueIsFollowedFromTheAdviceBar(t *testing.T) {
	n, s := withLinkedNode(t)
	s.change(n.Node, func(r *chat.Room) {
		r.Offers = []chat.Offer{{Successor: "b", By: "Bruno", LeftOut: []string{"Carla"}, Included: true}}
	})
	s.Until("the offer", s.win.room.Advice.Root.Visible)
	s.win.room.Advice.Action.OnTapped()
	s.Until("the node follows", n.holds(func() bool { return n.followed == "b" }))
}

func TestWindowSaysThatAGroupOfPhonesDependsOnThisComputer(t *testing.T) {
	n, s := inRooms(t)
	s.change(n, func(r *chat.Room) { r.OnlyCopy, r.Phones, r.Total = true, 2, adviceAfter })
	s.reopen()
	s.Until("the advice", func() bool { return s.win.room.Advice.Text.String() == phrase.OnlyCopy })
	s.win.room.Advice.Close.OnTapped()
	if !s.stateNow().Rooms["a"].AdvisedCopy {
		t.Error("the closed advice is not remembered")
	}
}
