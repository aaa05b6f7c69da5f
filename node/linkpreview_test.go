package node

import (
	"reflect"
	"strings"
	"testing"

	"tertulia/chat"
)

func TestALinkPreviewStaysWithItsMessageWhileTheTextHasTheLink(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _, _ := mailboxOfTwo(t, false)
		ctx := t.Context()
		preview := &chat.LinkPreview{URL: "https://example.org/a", Title: "A", Description: "About zebras", Picture: square(t, 64)}
		draft := chat.Draft{Room: lobby, Text: "see https://example.org/a", LinkPreview: preview, ClientID: "once"}
		id := must(ana.Send(ctx, draft))(t).ID
		if again := must(ana.Send(ctx, draft))(t); !again.Duplicate {
			t.Error("the same draft was sent twice")
		}
		has := func(r *rig, id string, want *chat.LinkPreview) {
			t.Helper()
			r.until("the preview is as expected", func() bool { return reflect.DeepEqual(r.untilShown(id).LinkPreview, want) })
		}
		has(bob, id, preview)
		bob.stop()
		bob = bob.again()
		has(bob, id, preview)
		copied := must(bob.Send(ctx, chat.Draft{Room: lobby, Forward: chat.Source{Room: lobby, ID: id}}))(t).ID
		has(ana, copied, preview)
		found := func(r *rig) int { return len(must(r.Search(ctx, chat.SearchQuery{Text: "zebra"}))(t)) }
		if hits := found(ana); hits != 2 {
			t.Errorf("a search finds %d of two previews", hits)
		}
		ana.does(chat.KindEdited, id, "see https://example.org/b")
		has(bob, id, nil)
		bob.does(chat.KindDeleted, copied, "")
		has(ana, copied, nil)
		ana.until("no preview is found", func() bool { return found(ana) == 0 })

		smallest := &chat.LinkPreview{URL: "http://a.co", Title: "A", Picture: []byte{}}
		has(bob, must(ana.Send(ctx, chat.Draft{Room: lobby, Text: smallest.URL, ReplyTo: id, LinkPreview: smallest}))(t).ID, smallest)
		longest := preview.URL + " " + strings.Repeat("x", chat.MaxTextBytes-len(preview.URL)-1)
		has(bob, must(ana.Send(ctx, chat.Draft{Room: lobby, Text: longest, LinkPreview: preview}))(t).ID, nil)

		for _, wrong := range []chat.LinkPreview{
			{URL: "https://bank.example/", Title: "Another link"},
			{URL: preview.URL},
			{URL: preview.URL, Title: strings.Repeat("x", chat.MaxPreviewTitle+1)},
			{URL: preview.URL, Title: "\xff"},
			{URL: preview.URL, Title: "A", Picture: []byte("<svg/>")},
		} {
			_, err := ana.Send(ctx, chat.Draft{Room: lobby, Text: draft.Text, LinkPreview: &wrong})
			wantCode(t, err, chat.CodeInvalid)
		}
	})
}
