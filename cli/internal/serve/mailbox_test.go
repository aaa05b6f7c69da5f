package serve

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/node/invite"
)

func TestMailboxFlagRejectsIncompatibleModes(t *testing.T) {
	for _, args := range []string{"", "--headless --relay", "--headless --bootstrap", "--headless --join x"} {
		status, _, told := commands.Run(t, append(strings.Fields(args), "--mailbox", "--data", t.TempDir())...)
		if status != command.ExitUsage || !strings.Contains(told, "--mailbox") {
			t.Errorf("%s: exits %d, tells %s", args, status, told)
		}
	}
}

func TestPackagedConfigStartsMailboxAfterOneLineChange(t *testing.T) {
	packaged, err := os.ReadFile("../../../packaging/linux/tertulia.toml")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	settings := filepath.Join(dir, "tertulia.toml")
	if err := os.WriteFile(settings, []byte(strings.Replace(string(packaged), "\nbootstrap = true", "\nmailbox = true", 1)), 0o600); err != nil {
		t.Fatal(err)
	}
	startsAsMailbox(t, dir, "--config", settings)
	startsAsMailbox(t, dir) // the directory stays a mailbox's
}

func startsAsMailbox(t *testing.T, dir string, flags ...string) {
	t.Helper()
	var err error
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	printed, out := io.Pipe()
	go func() {
		defer out.Close()
		commands.RunIn(ctx, command.Env{Out: out, Err: io.Discard, Args: append([]string{
			"--headless", "--json", "--data", filepath.Join(dir, "data"),
			"--no-mdns", "--no-dht", "--port=0", "--metrics=", "--listen", "/ip4/127.0.0.1/tcp/0",
		}, flags...)})
	}()
	var ready readyLine
	for lines := bufio.NewScanner(printed); lines.Scan(); stop() {
		if ready.Event == "" {
			err = json.Unmarshal(lines.Bytes(), &ready)
		}
	}
	if _, wrong := invite.ParseMailbox(ready.Mailbox); err != nil || wrong != nil || ready.Invite != "" || ready.NoRoom {
		t.Errorf("%+v: %v, %v", ready, err, wrong)
	}
}

func TestRemovalEventOnMailboxNodeUsesMailboxWording(t *testing.T) {
	e := chat.Event{Type: chat.EventRoom, State: chat.StateRemoved, Waiting: chat.Waiting{Reason: chat.WaitRemoved}}
	if words := eventWords((&server{mailbox: true}).forDisplay(e)); !strings.Contains(words, "this mailbox was removed") {
		t.Error(words)
	}
}

func TestMetricsReportMailboxRoomUsageAndQuota(t *testing.T) {
	got := scrape(t, fixedStatus{Mailbox: &chat.MailboxStatus{Rooms: []chat.KeptRoom{
		{ID: "0123456789abcdef", EntryBytes: 3, FileBytes: 4, Limits: chat.MailboxLimits{Bytes: 8}, Full: chat.FullForFiles}, {ID: "ff"},
	}}})
	for _, want := range []string{
		"tertulia_mailbox_rooms 2",
		`tertulia_mailbox_room_bytes{kind="entries",room_id="0123456789ab"} 3`,
		`tertulia_mailbox_room_bytes{kind="files",room_id="0123456789ab"} 4`,
		`tertulia_mailbox_room_quota_bytes{room_id="0123456789ab"} 8`,
		`tertulia_mailbox_room_full{room_id="0123456789ab"} 1`,
		`tertulia_mailbox_room_full{room_id="ff"} 0`,
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no %s in\n%s", want, got)
		}
	}
}
