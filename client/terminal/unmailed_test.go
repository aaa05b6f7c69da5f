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

func TestSenderIsWarnedWhenMailboxHasNotStoredFile(t *testing.T) {
	inFolder(t)
	for full, want := range map[chat.Fullness]string{chat.FullForFiles: "a.txt was not stored because the mailbox is full", "": "a.txt has not reached the mailbox"} {
		if got := answerTo(t, withMailbox{newFileNode(func(context.Context) {}), chat.Mailbox{Full: full}}, "/file a.txt"); !strings.Contains(got, want) {
			t.Error(got)
		}
	}
}

func TestMessageNumberInPipedCommandGetsHintToUseID(t *testing.T) {
	for _, line := range []string{"/delete 7", "/get 6"} {
		if got := answerTo(t, apitest.New(), line); !strings.Contains(got, "history --json") {
			t.Errorf("%s: %s", line, got)
		}
	}
}

// changedRooms is a node whose rooms a test changes.
type changedRooms struct {
	chat.Node
	change func(*chat.Room)
}

func (n changedRooms) Room(ctx context.Context, ref string) (chat.Room, error) {
	room, err := n.Node.Room(ctx, ref)
	room.Members, room.Online, room.Last = 2, 1, &chat.Message{Mine: true, Received: 1}
	n.change(&room)
	return room, err
}

func TestPipedChatWarnsWhenLastMessageIsUndelivered(t *testing.T) {
	for name, change := range map[string]func(*chat.Room){
		"away":            func(*chat.Room) {},
		"away, full box":  func(r *chat.Room) { r.Mailboxes = []chat.Mailbox{{Online: true, Full: chat.FullForAll}} },
		"online":          func(r *chat.Room) { r.Online = 2 },
		"received":        func(r *chat.Room) { r.Last.Received = 2 },
		"at own keeper":   func(r *chat.Room) { r.KeeperDelivers = true },
		"at the mailbox":  func(r *chat.Room) { r.Last.Mailed = true },
		"a mailbox is on": func(r *chat.Room) { r.Mailboxes = []chat.Mailbox{{Online: true}} },
	} {
		got := answerTo(t, changedRooms{apitest.New(), change}, "hello")
		if strings.Contains(got, "Nobody else has received your last message in lobby") != strings.HasPrefix(name, "away") {
			t.Errorf("%s: %s", name, got)
		}
	}
}

func TestPipedChatWarnsWhenAMemberWhoIsOnlineLacksTheFile(t *testing.T) {
	for undelivered := range 2 {
		change := func(r *chat.Room) { r.Online, r.Last.File, r.UndeliveredFiles = 2, &chat.File{}, undelivered }
		got := answerTo(t, changedRooms{apitest.New(), change}, "hello")
		if strings.Contains(got, "No member is known to have all of your file in lobby") != (undelivered > 0) {
			t.Errorf("with %d undelivered files: %s", undelivered, got)
		}
	}
}

func TestJSONSentEventReportsWhyMailboxHasNotStoredFile(t *testing.T) {
	inFolder(t)
	for full, want := range map[chat.Fullness]string{chat.FullForFiles: "full", "": "pending"} {
		v := talk(t, apitest.Serve(t, withMailbox{newFileNode(func(context.Context) {}), chat.Mailbox{Full: full}}), terminal.Config{JSON: true})
		v.say(`{"file":"a.txt"}`)
		if sent := v.until("sent"); sent["unmailed"] != want {
			t.Errorf("got %s, want unmailed: %s", sent, want)
		}
	}
}
