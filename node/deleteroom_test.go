package node

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage/files"
)

func TestInterruptedRoomDeletionCompletesAtNextStart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, ctx := party(t, "n1")[0], t.Context()
		a.sends("plan.pdf", randomBytes(1000), "")
		id := a.inner().ID
		a.succeeds(a.LeaveRoom(ctx, lobby))
		must(a.retire(ctx, lobby, true))(t)
		a.stop()
		a = a.again()
		a.until("nothing is left", func() bool {
			rows, _ := a.host.Store.Since(ctx, id, 0, 1)
			return len(rows)+len(a.rooms.All())+len(must(os.ReadDir(filepath.Join(a.cfg.Dir, files.Dir)))(t)) == 0
		})
	})
}

func TestReplayedRequestDoesNotRecreateDeletedDirectRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes, ctx := acquainted(t, "Ana", "Bob"), t.Context()
		ana, bob := nodes[0], nodes[1]
		id, _ := ana.writeTo("Bob", "oi")
		bob.untilDirect(id, chat.WaitRequest, "oi")
		r := ana.rooms.All()[1]
		request := wire.DirectRequest{Genesis: must(r.GenesisRun(ctx))(t)}
		bob.succeeds(bob.LeaveRoom(ctx, id))
		bob.succeeds(bob.DeleteRoom(ctx, id, true))
		handler{bob.Node}.ServeDirect(ctx, ana.device(), request)
		if len(bob.rooms.All()) != 1 {
			t.Error("it is back")
		}
		if !bob.takes(ana, ana, 1) {
			t.Error("a new request is not taken")
		}
	})
}

func TestUnacceptedDirectRequestDownloadsNoFiles(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes, ctx := acquainted(t, "Ana", "Bob"), t.Context()
		ana, bob := nodes[0], nodes[1]
		id, _ := ana.writeTo("Bob", "oi")
		file := must(ana.AddFile(ctx, "f", strings.NewReader("x"), chat.FileOptions{}))(t)
		sent := must(ana.Send(ctx, chat.Draft{Room: id, Text: "file", File: file}))(t)
		bob.untilDirect(id, chat.WaitRequest, "oi", "file")
		ana.writeTo("Bob", "later")
		bob.untilDirect(id, chat.WaitRequest, "oi", "file", "later")
		if f := must(bob.Info(ctx, id, sent.ID))(t).Message.File; f.State != chat.FileElsewhere {
			t.Errorf("the file is %s", f.State)
		}
	})
}

func TestInterruptedLeaveCompletesAtNextStart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, ctx := party(t, "n1")[0], t.Context()
		a.succeeds(a.inner().WriteAndWait(ctx, replica.PlainEntry(ordering.KindLeave, nil, nil)))
		a.stop()
		a = a.again()
		a.succeeds(a.DeleteRoom(ctx, lobby, false))
	})
}

func TestLeaveCompletesDespiteCancelledContext(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		a.succeeds(a.LeaveRoom(ctx, lobby))
		a.succeeds(a.DeleteRoom(t.Context(), lobby, false))
	})
}

func TestPendingMessageIsStillDeliveredAfterAuthorLeaves(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		ana, bob := all[0], all[1]
		bob.stop()
		sent := ana.say("goodbye")
		ana.succeeds(ana.LeaveRoom(t.Context(), lobby))
		bob = bob.again()
		bob.host.Net.Meet(ana.Addrs())
		bob.untilShown(sent.ID)
	})
}
