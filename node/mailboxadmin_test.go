package node

import (
	"testing"

	"tertulia/chat"
)

// keeps returns what a mailbox says of its rooms.
func (r *rig) keeps() []chat.KeptRoom { return must(r.Status(r.t.Context()))(r.t).Mailbox.Rooms }

func TestTheOwnerOfAMailboxControlsItsLinksLimitsAndRooms(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx, ana := t.Context(), party(t, "n1")[0]
		box, link := postOffice(t, "box")
		ana.uses(link, false)
		links := must(box.MailboxLinks(ctx))(t)
		if len(links) != 2 || links[0].Link != must(box.MailboxLink(ctx))(t) || links[0].Rooms != 0 || links[1].Rooms != 1 {
			t.Fatalf("links: %+v", links)
		}
		for _, l := range links {
			must(0, box.RevokeMailboxLink(ctx, l.ID))(t)
		}
		wantCode(t, box.RevokeMailboxLink(ctx, links[0].ID), chat.CodeNotFound)
		_, err := ana.AddMailbox(ctx, chat.MailboxOptions{Room: ana.create("other").ID, Link: link})
		wantCode(t, err, chat.CodeForbidden)
		must(0, box.SetMailboxLimits(ctx, "", chat.MailboxLimits{Bytes: 7 << 20, FileDays: 3}))(t)
		must(0, box.SetMailboxLimits(ctx, lobby, chat.MailboxLimits{FileDays: -1}))(t)
		wantCode(t, box.SetMailboxLimits(ctx, "", chat.MailboxLimits{Bytes: -1}), chat.CodeInvalid)

		box.stop()
		box = box.again()
		if first := must(box.MailboxLink(ctx))(t); first != "" {
			t.Errorf("a restart has made the link %s", first)
		}
		if k := box.keeps(); len(k) != 1 || k[0].Name != lobby || k[0].Link != links[1].ID || k[0].EntryBytes == 0 || k[0].Limits != (chat.MailboxLimits{Bytes: 7 << 20, FileDays: -1}) {
			t.Errorf("it keeps %+v", k)
		}
		wantCode(t, box.DropKeptRoom(ctx, "other"), chat.CodeNotFound)
		must(0, box.DropKeptRoom(ctx, lobby))(t)
		if len(box.keeps()) > 0 || must(box.store.Size(ctx, ana.inner().ID))(t) > 0 {
			t.Error("the room is still there")
		}
		_, err = ana.MailboxLinks(ctx)
		wantCode(t, err, chat.CodeInvalid)
	})
}

func TestAMailboxBecomesAMemberOfNoRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx, ana := t.Context(), party(t, "n1")[0]
		box, _ := postOffice(t, "box")
		_, err := box.CreateRoom(ctx, "own", chat.Lamport)
		wantCode(t, err, chat.CodeForbidden)
		_, err = box.JoinRoom(ctx, ana.invite(chat.InviteOptions{}))
		wantCode(t, err, chat.CodeForbidden)
		_, err = box.OpenDirect(ctx, "", "ana", "")
		wantCode(t, err, chat.CodeForbidden)
		wantCode(t, box.LinkDevice(ctx, must(ana.LinkCode(ctx, "ana"))(t)), chat.CodeForbidden)
		box.stop()
		cfg := box.cfg
		cfg.Mailbox, cfg.Bootstrap = false, true // the directory stays a mailbox's
		_, err = Open(cfg)
		wantCode(t, err, chat.CodeForbidden)
	})
}
