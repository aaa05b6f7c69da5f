package terminal_test

import (
	"context"
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/client/terminal"
)

// withMailbox is a node whose rooms have a mailbox.
type withMailbox struct {
	chat.Node
	box chat.Mailbox
}

func (n withMailbox) Room(ctx context.Context, ref string) (chat.Room, error) {
	room, err := n.Node.Room(ctx, ref)
	room.Mailboxes = []chat.Mailbox{n.box}
	return room, err
}

// answerTo returns all that a piped chat prints for a line.
func answerTo(t *testing.T, n chat.Node, line string) string {
	t.Helper()
	v := talk(t, apitest.Serve(t, n), terminal.Config{})
	v.line()
	v.say(line)
	v.stdin.Close()
	var all strings.Builder
	for printed := range v.stdout {
		all.WriteString(printed)
	}
	<-v.done
	return all.String()
}

func TestASenderIsToldThatAFileDoesNotWaitAtTheMailbox(t *testing.T) {
	inFolder(t)
	for full, want := range map[chat.Fullness]string{chat.FullForFiles: "a.txt does not wait at the mailbox", "": "a.txt has not reached the mailbox"} {
		if got := answerTo(t, withMailbox{newFileNode(func(context.Context) {}), chat.Mailbox{Full: full}}, "/file a.txt"); !strings.Contains(got, want) {
			t.Error(got)
		}
	}
}

func TestAPipeIsToldToNameAMessageByItsID(t *testing.T) {
	for _, line := range []string{"/delete 7", "/get 6"} {
		if got := answerTo(t, apitest.New(), line); !strings.Contains(got, "history --json") {
			t.Errorf("%s: %s", line, got)
		}
	}
}
