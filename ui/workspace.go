package ui

import (
	"context"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/view/present"
)

// typingPause is how long a draft must stay unchanged before it is passed on to the user's linked devices.
const typingPause = 2 * time.Second

// workspaceSync is the state of the exchange of drafts and folders with a node.
type workspaceSync struct {
	seen    chat.Workspace // the window's workspace at the last check
	edits   int            // counts the changes to seen, so that only the last one's timer acts
	running bool
	again   bool // another exchange is due after the running one
}

// workspace returns the window's current drafts and folders.
func (w *Window) workspace() chat.Workspace {
	return chat.Workspace{Drafts: w.room.Editor.Texts(), Folders: w.viewState.folders}
}

// noteWorkspace schedules an exchange if the user has changed a draft or a folder. Only typing waits for a pause.
func (w *Window) noteWorkspace() {
	l := w.session
	if capability.Of(l.source.Node).Extended == nil {
		return
	}
	before, now := l.workspace.seen, w.workspace()
	hasSameFolders := sameFolders(before.Folders, now.Folders)
	if hasSameFolders && maps.Equal(before.Drafts, now.Drafts) {
		return
	}
	l.workspace.seen = now
	l.workspace.edits++
	wait := typingPause
	if !hasSameFolders || len(now.Drafts) < len(before.Drafts) {
		wait = 0
	}
	edit := l.workspace.edits
	l.later(wait, func() {
		if l == w.session && l.workspace.edits == edit {
			w.syncWorkspace()
		}
	})
}

// syncWorkspace hands the user's changes to the node, and takes over those from linked devices. After a failure the window keeps
// its own workspace, and the next exchange has the same changes.
func (w *Window) syncWorkspace() {
	l := w.session
	node := capability.Of(l.source.Node).Extended
	if _, isOpen := w.shown.OpenedRoom(); node == nil || !isOpen {
		return
	}
	if l.workspace.running {
		l.workspace.again = true
		return
	}
	l.workspace.running, l.workspace.again = true, false
	base, sent := w.viewState.shared, w.workspace()
	exchange := func(ctx context.Context) (chat.Workspace, error) { return node.SyncWorkspace(ctx, base, sent) }
	present.Fetch(l.Calls, exchange, func(merged chat.Workspace, err error) {
		if l == w.session && err == nil {
			w.adoptWorkspace(sent, merged)
		}
		l.workspace.running = false
		if l == w.session && l.workspace.again {
			w.syncWorkspace()
		}
	})
}

// adoptWorkspace shows the node's answer to sent, except where the user has made another change meanwhile.
func (w *Window) adoptWorkspace(sent, merged chat.Workspace) {
	now := w.workspace()
	base := chat.Workspace{Drafts: map[string]string{}, Folders: sent.Folders}
	for _, room := range w.shown.View.Rooms {
		id := room.ID
		text := sent.Drafts[id]
		if now.Drafts[id] == text && merged.Drafts[id] != text {
			if text == "" || merged.Drafts[id] == "" { // the reply belonged to another draft
				w.room.Editor.EndReply(id)
			}
			text = merged.Drafts[id]
			w.room.Editor.ReplaceText(id, text)
		}
		if text != "" {
			base.Drafts[id] = text
		}
	}
	if sameFolders(now.Folders, sent.Folders) && !sameFolders(merged.Folders, sent.Folders) {
		base.Folders = merged.Folders
		w.viewState.folders = merged.Folders
		w.rooms.Folders.Restore(merged.Folders)
	}
	isNew := !maps.Equal(base.Drafts, w.viewState.shared.Drafts) || !sameFolders(base.Folders, w.viewState.shared.Folders)
	if isNew {
		w.viewState.shared = base
		w.listRooms()
		w.saveState()
	}
}

func sameFolders(a, b []chat.Folder) bool {
	return slices.EqualFunc(a, b, func(x, y chat.Folder) bool {
		return x.ID == y.ID && x.Name == y.Name && slices.Equal(x.Rooms, y.Rooms)
	})
}
