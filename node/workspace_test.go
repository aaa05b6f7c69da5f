package node

import (
	"maps"
	"reflect"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
)

// desk stands for the window of a node. It keeps the base of the next exchange.
type desk struct {
	*rig
	base chat.Workspace
}

// edit changes the window's workspace, exchanges it with the node, and waits for the other devices.
func (d *desk) edit(change func(*chat.Workspace)) chat.Workspace {
	edited := chat.Workspace{Drafts: map[string]string{}, Folders: d.base.Folders}
	maps.Copy(edited.Drafts, d.base.Drafts)
	change(&edited)
	d.base = must(d.SyncWorkspace(d.t.Context(), d.base, edited))(d.t)
	time.Sleep(meetingTime)
	return d.base
}

func (d *desk) write(room, text string) { d.edit(func(w *chat.Workspace) { w.Drafts[room] = text }) }

func (d *desk) look() chat.Workspace { return d.edit(func(*chat.Workspace) {}) }

func (d *desk) wantDraft(room, want string) {
	d.t.Helper()
	if got := d.look().Drafts[room]; got != want {
		d.t.Errorf("%s has the draft %q, want %q", d.NodeID(), got, want)
	}
}

func TestDraftsFollowThePersonAndNoTextIsLost(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		home := &desk{rig: acquainted(t, "Ana", "Bob")[1]}
		room := home.state(lobby).ID
		home.write(room, "from before the link")
		laptop := &desk{rig: home.linkNew(home.NodeID())} // two computers can have the same host name
		home.look()
		laptop.wantDraft(room, "from before the link")
		laptop.write(room, "")
		home.wantDraft(room, "")

		switchOff(laptop.rig)
		home.write(room, "at home")
		switchOff(home.rig)
		switchOn(laptop.rig)
		laptop.write(room, "on the train")
		switchOn(home.rig)
		time.Sleep(meetingTime)
		home.wantDraft(room, "at home\non the train")
		laptop.wantDraft(room, "at home\non the train")

		noError(t, home.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		for _, d := range []*desk{home, laptop} {
			if kept := must(d.host.Store.Get(t.Context(), host.SettingDrafts))(t); string(kept) != "{}" {
				t.Errorf("after leaving, %s keeps %s", d.NodeID(), kept)
			}
		}
	})
}

func TestDraftPassesThroughThePersonalMailbox(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		home := &desk{rig: acquainted(t, "Ana")[0]}
		laptop := &desk{rig: home.linkNew("laptop")}
		_, link := postOffice(t, "box")
		home.announces(link, false)
		time.Sleep(meetingTime)
		switchOff(laptop.rig)
		time.Sleep(meetingTime)
		room := home.state(lobby).ID
		home.write(room, "to be finished")
		switchOff(home.rig)
		switchOn(laptop.rig)
		time.Sleep(meetingTime)
		laptop.wantDraft(room, "to be finished")
	})
}

func TestFoldersFollowThePersonThroughAnotherMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, home := all[0], &desk{rig: all[1]}
		laptop := &desk{rig: home.linkNew("laptop")}
		time.Sleep(meetingTime)
		switchOff(laptop.rig)
		time.Sleep(meetingTime)
		folders := []chat.Folder{{Name: "Work ✅", Rooms: []string{home.state(lobby).ID}}, {Name: "Empty"}}
		folders = home.edit(func(w *chat.Workspace) { w.Folders = folders }).Folders
		switchOff(home.rig)
		switchOn(laptop.rig)
		time.Sleep(meetingTime)
		if got := laptop.look().Folders; len(got) != 2 || got[0].Name != "Work ✅" || !reflect.DeepEqual(got, folders) {
			t.Fatalf("the laptop has the folders %v", got)
		}

		want := []chat.Folder{{ID: folders[1].ID, Name: "Job"}}
		laptop.edit(func(w *chat.Workspace) { w.Folders = want })
		switchOff(laptop.rig, ana)
		switchOn(home.rig)
		rooms := folders[0].Rooms
		home.edit(func(w *chat.Workspace) {
			w.Folders = []chat.Folder{folders[0], {ID: folders[1].ID, Name: "Empty", Rooms: rooms}}
		})
		switchOn(ana)
		time.Sleep(meetingTime)
		want = []chat.Folder{{ID: folders[1].ID, Name: "Job", Rooms: rooms}}
		if got := home.look().Folders; !reflect.DeepEqual(got, want) {
			t.Errorf("after a rename, a deletion and an addition, the first device has the folders %v", got)
		}
	})
}

func TestRoomReportsThatThisComputerHasItsOnlyCopy(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana")[0]
		if !ana.state(lobby).OnlyCopy {
			t.Error("a room with one computer does not report it")
		}
		ana.linkNew("laptop")
		time.Sleep(meetingTime)
		if ana.state(lobby).OnlyCopy {
			t.Error("a room with a linked device reports only one copy")
		}
	})
}
