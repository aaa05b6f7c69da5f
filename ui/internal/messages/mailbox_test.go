package messages

import (
	"slices"
	"testing"

	"tertulia/internal/testing/fakenode"
	"tertulia/internal/text/markup"
)

func TestAMailboxLinkInATextIsALinkUnlessItIsCode(t *testing.T) {
	link := fakenode.MailboxLink()
	text := "use " + link + ", or `" + link + "`"
	passages := markup.Parse(text)
	linkMailboxes(passages)
	var links []string
	for _, s := range passages[0].Spans {
		if links = append(links, s.Link); text[s.At:s.At+len(s.Text)] != s.Text {
			t.Errorf("%q is not at %d", s.Text, s.At)
		}
	}
	if !slices.Equal(links, []string{"", link, "", ""}) {
		t.Errorf("the links are %q", links)
	}
}
