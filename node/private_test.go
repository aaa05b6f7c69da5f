package node

import (
	"bytes"
	"crypto/rand"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomkey"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// founds makes a private room of any two persons, as a changed program could.
func (r *rig) founds(from, to *rig) *replica.Room {
	a, _ := from.people.Profile()
	b, _ := to.people.Profile()
	made := must(r.createFromGenesis(r.t.Context(), ordering.Genesis{Name: "x", Mode: ordering.Lamport, Pair: ordering.Pair{From: a.Person, To: b.Person}}))(r.t)
	return must(r.rooms.Find(r.t.Context(), made.ID))(r.t)
}

func TestJoiningForeignPrivateRoomByInviteFails(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes, ctx := acquainted(t, "Ana", "Bob", "Eve"), t.Context()
		ana, eve := nodes[0], nodes[2]
		for _, from := range nodes[:2] {
			trap := eve.founds(from, ana)
			id := must(ana.JoinRoom(ctx, must(invites.Of(trap).InviteLinkedDevice(ctx, ana.device(), "Ana"))(t).String()))(t).ID
			ana.until("joining ends", func() bool { return ana.state(id).State != chat.Joining })
			if room := ana.state(id); room.State != chat.Failed || room.Private() {
				t.Errorf("the room is %s, of kind %q", room.State, room.Kind)
			}
		}
	})
}

// foundsNotes makes notes whose id begins with a byte. The lowest take the place of the others.
func (r *rig) foundsNotes(first byte) *replica.Room {
	own, _ := r.people.Profile()
	g := ordering.Genesis{Name: "x", NodeName: "x", Mode: ordering.Lamport, Pair: ordering.Pair{From: own.Person, To: own.Person}}
	for {
		rand.Read(g.Salt[:])
		run := core.Found(r.host.Origin(), r.host.Key, g, time.Now()).Run()
		if id := entrytext.RoomOf(run.First()); id[0] == first {
			must(r.open(r.t.Context(), &storage.Write{
				Room: id, Meta: &storage.Room{ID: id, Name: g.Name, State: string(chat.Joined), Mode: g.Mode},
				Entries: []storage.Entry{{Entry: run.First(), Run: 1, Sig: run.Sig}}, Keys: []ordering.RoomKey{roomkey.New()},
			}))(r.t)
			return r.rooms.Room(id)
		}
	}
}

func TestNotesAreNotMergedIntoRoomContainingOutsiders(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana")[0]
		next := ana.foundsNotes(0)
		must(invites.Of(next).InviteLinkedDevice(t.Context(), start(t, loopback(t, "Eve")).device(), "Eve"))(t)
		ana.until("Eve is named", func() bool { return ana.state(next.ID.String()).Outsiders != nil })
		old := ana.foundsNotes(1)
		ana.succeeds(ana.directs.Merge(t.Context(), old))
		if must(replica.Inspect(t.Context(), old, func(*core.Core) bool { return old.Probe().Meta.State == roomview.StateLeft }))(t) {
			t.Error("the notes were merged")
		}
	})
}

func TestMergingNotesKeepsSettingsAndOmitsHiddenAndErasedMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, ctx := acquainted(t, "Ana")[0], t.Context()
		old, settings := ana.foundsNotes(1), chat.RoomSettings{KeepDays: 7}
		ref, hidden := ana.writeTo("", "hidden")
		_, erased := ana.writeTo("", "erased")
		ana.writeTo("", "kept")
		ana.succeeds(ana.Hide(ctx, ref, []string{hidden}))
		ana.succeeds(ana.eraser.Forget(ctx, []storage.Row{must(ana.Node.history.Row(ctx, old, erased))(t)}))
		ana.succeeds(ana.SetRoomSettings(ctx, ref, settings))
		next := ana.foundsNotes(0).ID.String()
		ana.directs.Wake()
		ana.until("they are merged", func() bool { return old.View().Meta.Reason == roomview.ReasonMerged })
		if got := ana.untilDirect(next, "", "kept").Settings; got != settings {
			t.Errorf("the settings are %+v", got)
		}
	})
}

func TestADeletionWhileNotesAreMergedErasesTheCopy(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, ctx := acquainted(t, "Ana")[0], t.Context()
		old, to := ana.foundsNotes(1), ana.inner()
		ref, id := ana.writeTo("", strings.Repeat("secret", 50))
		row := must(ana.Node.history.Row(ctx, old, id))(t)
		ana.succeeds(ana.directs.RepostAll(ctx, old, to))
		copied, _, err := ana.host.Store.Client(ctx, to.ID, row.ClientKey, row.ClientID)
		ana.succeeds(err)
		must(ana.Send(ctx, chat.Draft{Room: ref, Kind: chat.KindDeleted, ReplyTo: id}))(t)
		ana.succeeds(ana.directs.RepostAll(ctx, old, to))
		ana.until("the copy is erased", func() bool {
			e, _, err := ana.host.Store.Entry(ctx, to.ID, copied.ID)
			return err == nil && e.Erased
		})
	})
}

func TestGuestsSeeNoRoomThatMayBePrivate(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, ctx := acquainted(t, "Ana")[0], t.Context()
		notes, _ := ana.writeTo("", "secret")
		ana.until("it is final", func() bool { return ana.state(notes).Last.State == chat.Final })
		imported, _, err := ana.Import(ctx, "", bytes.NewReader(bytes.Join(ana.exported(notes), []byte("\n"))))
		ana.succeeds(err)
		coming := invite.Link{Room: ordering.RoomID{1}, Name: "Bob", Peers: []invite.Peer{{Device: ana.linkNew("laptop").device()}}}
		ana.succeeds(ana.devices.Edit(ctx, func(b devicebook.Book, now time.Time) {
			b.Observe(people.ChoiceOf(people.ChoiceRoom, coming.Room), people.Chosen, now)
		}))
		for _, room := range []chat.Room{imported, must(ana.JoinRoom(ctx, coming.String()))(t)} {
			if _, err := ana.Room(chat.WithGuest(ctx, &chat.Guest{}), room.ID); err == nil || !ana.rooms.IsPrivate(room.ID) {
				t.Errorf("a guest sees %s", room.Name)
			}
		}
	})
}

func TestClearFilesKeepsFileForwardedToNotes(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes, ctx, data := acquainted(t, "Ana", "Bob"), t.Context(), randomBytes(1000)
		ana, id := nodes[0], nodes[1].sends("plan", data, "").ID
		ana.untilShown(id)
		ana.receives(id, data)
		ana.until("it is here", func() bool { return ana.shown(id).File.State == chat.FileHere })
		notes, _ := ana.writeTo("", "keep")
		must(ana.Send(ctx, chat.Draft{Room: notes, Forward: chat.Source{Room: lobby, ID: id}}))(t)
		if c := must(ana.ClearFiles(ctx, chat.Clearing{Room: lobby}))(t); c.Files != 0 || c.Kept != 1 {
			t.Errorf("%+v", c)
		}
	})
}
