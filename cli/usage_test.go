package cli

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"tertulia/cli/internal/command"
	"tertulia/client"
)

func TestUsageErrorsPrintMessageAndHint(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	dir := t.TempDir()
	file := filepath.Join(dir, "file")
	if err := os.WriteFile(file, []byte("x"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ args, told, hint string }{
		{"nonsense", `There is no command "nonsense".`, "See: tertulia --help"},
		{"stauts", `There is no command "stauts".`, "Did you mean: tertulia status"},
		{"chta --username Ana", `There is no command "chta".`, "Did you mean: tertulia chat"},
		{"join", `There is no command "join".`, "Did you mean: tertulia devices join, or tertulia rooms join"},
		{"headless", `There is no command "headless".`, "Did you mean: tertulia --headless"},
		{"rooms lst", `There is no command "rooms lst".`, "Did you mean: tertulia rooms list"},
		{"send --help", `There is no command "send".`, "See: tertulia --help"},
		{"rooms lst -h", `There is no command "rooms lst".`, "Did you mean: tertulia rooms list"},
		{"picture red.png --data d", `There is no command "picture red.png".`, "See: tertulia picture --help"},
		{"help nonsense", `There is no command "nonsense".`, "See: tertulia --help"},
		{"--no-such-flag", "`tertulia` has no flag --no-such-flag.", "See: tertulia --help"},
		{"chat --usrname Ana", "`tertulia chat` has no flag --usrname.", "Did you mean: --username"},
		{"chat --rom x", "`tertulia chat` has no flag --rom.", "Did you mean: --room"},
		{"-port 4", "`tertulia` has no flag -p.", "Did you mean: --port"},
		{"--mailbox false", `There is no command "false".`, "If this is the value of a flag, join the two with an equals sign: --FLAG=false"},
		{"chat -x", "`tertulia chat` has no flag -x.", "See: tertulia chat --help"},
		{"chat --room", "--room needs a value.", "Usage: --room NAME"},
		{"chat hello world", `Unexpected extra argument "world".`, "Usage: tertulia chat [ROOM] (put quotes around an argument that contains spaces)."},
		{"chat hello --room lobby", "The room is specified twice: hello and lobby.", "Leave out --room."},
		{"invite revok 12ab", `There is no command "invite revok".`, "Did you mean: tertulia invite revoke"},
		{"invite --expires soon", `--expires cannot be "soon".`, "The value must be a duration, such as 90m, 24h, 30d or 1y, or 0 for no expiry."},
		{"--headless --data /proc/new", "The directory /proc/new cannot be created at that location.", "Choose another directory with --data."},
		{"rooms create", "NAME is missing.", "Usage: tertulia rooms create NAME"},
		{"rooms create my room", `Unexpected extra argument "room".`, "Usage: tertulia rooms create NAME (put quotes around an argument that contains spaces)."},
		{"rooms switch lobby", "--ordering is missing.", "Write: --ordering lamport, or: --ordering leader"},
		{"members remove lobby", "NODE is missing.", "Usage: tertulia members remove ROOM NODE"},
		{"history --from x", `--from cannot be "x".`, "The value must be a whole number, 0 or greater."},
		{"history --last 5 --from 1 --data " + dir, "--last cannot be combined with --from or --limit.", ""},
		{"status --watch=perhaps", `--watch cannot be "perhaps".`, "The value must be true or false."},
		{"status --data " + file, file + " is not a directory.", "Choose another directory with --data DIR."},
		{"--headless --data " + file, file + " is not a directory.", "Choose another directory with --data DIR."},
		{"--headless --data " + file + "/below", file + "/below is not a directory.",
			"Choose another directory with --data DIR."},
		{"--headless --data=", "--data is empty.", "Specify a directory with --data DIR, or omit the flag."},
		{"status --data=", "--data is empty.", "Specify a directory with --data DIR, or omit the flag."},
		{"--headless --port many", `--port cannot be "many".`, "The value must be a whole number."},
		{"--headless --log error --listen 0.0.0.0:4001 --data " + dir + "/new", `The node cannot listen on "0.0.0.0:4001", because the address is invalid.`,
			"Use an address such as /ip4/0.0.0.0/tcp/4001 or /ip4/0.0.0.0/udp/4001/quic-v1."},
		{"--headless --leader-hold soon", `--leader-hold cannot be "soon".`, "The value must be a duration, such as 90s, 30m or 24h."},
		{"--headless --join @nowhere", "The link cannot be read from nowhere.", "There is no such file."},
		{"invite --expires 6M", `"6M" can mean 6min or 6months.`, "Enter the value that you mean."},
		{"search --since 01/02/2024", `"01/02/2024" can mean 2024-02-01 or 2024-01-02.`,
			"Enter the value that you mean."},
		{"chat --wait 1min --until x", "--until must be `sent` or `final`, not `x`.", ""},
		{"bench --interval 0,1sec --csv " + dir, dir + " is a folder, not a file.",
			"Specify a file inside the folder."},
		{"--headless --api 8081", `The --api address "8081" is invalid.`,
			"Write the address as host:port, such as 127.0.0.1:8080."},
		{"--headless --metrics 9465", `The --metrics address "9465" is invalid.`,
			"Write the address as host:port, such as 127.0.0.1:8080."},
		{"--json", "--json needs --headless.", ""},
	} {
		code, out, told := commands.Run(t, strings.Fields(c.args)...)
		want := c.told + "\n"
		if c.hint != "" {
			want += "hint: " + c.hint + "\n"
		}
		if code != command.ExitUsage || out+told != want {
			t.Errorf("tertulia %s\nexits %d, tells %s\nwant  %d       %s", c.args, code, out+told, command.ExitUsage, want)
		}
	}
}

func TestRoomsLeaveRejectsEmptyName(t *testing.T) {
	if code, _, told := commands.Run(t, "rooms", "leave", ""); code != command.ExitUsage || !strings.HasPrefix(told, "NAME is empty.") {
		t.Errorf("exits %d, tells %s", code, told)
	}
}

func TestDataFlagIsRequiredWithoutHomeDirectory(t *testing.T) {
	t.Setenv("HOME", "")
	t.Setenv("XDG_DATA_HOME", "")
	for _, args := range [][]string{{"--headless"}, {"status"}} {
		if code, _, told := commands.Run(t, args...); code != command.ExitUsage || !strings.Contains(told, "--data DIR") {
			t.Errorf("%q exits %d, tells %s", args, code, told)
		}
	}
}

func TestSuggestedCommandsKeepDataAndConnectFlags(t *testing.T) {
	for _, c := range []struct{ args, text, want string }{
		{"status", "See: tertulia status", "See: tertulia status"},
		{"status --data /x", "See: tertulia status", "See: tertulia status --data /x"},
		{"status --data=/x", "(tertulia members verify), or `tertulia rooms leave ID`.", "(tertulia members verify --data /x), or `tertulia rooms leave --data /x ID`."},
		{"status --data /x", "warning: a\nhint: tertulia invite. Or: tertulia attach-link list", "warning: a\nhint: tertulia invite --data /x. Or: tertulia attach-link list --data /x"},
		{"status --data /x", "Start a node with: tertulia --headless --data /y", "Start a node with: tertulia --headless --data /y"},
		{"status --data /x", "Use it with: tertulia chat --connect LINK", "Use it with: tertulia chat --connect LINK"},
		{"status --data /x", "On the other computer, create one with: tertulia attach-link", "On the other computer, create one with: tertulia attach-link"},
		{"chat --data /x", "If it was not you on another computer, check who it was: tertulia members 0f", "If it was not you on another computer, check who it was: tertulia members --data /x 0f"},
		{"status --data /x", "Compare: tertulia verify FILE OTHER", "Compare: tertulia verify FILE OTHER"},
		{"status --data /x", "See: tertulia --help", "See: tertulia --help"},
		{"status --config c", "See: tertulia status", "See: tertulia status --config c"},
		{"status --data x", "The node that created the room can: tertulia rooms recover a", "The node that created the room can: tertulia rooms recover a"},
		{"status --connect @link", "See: tertulia status", "See: tertulia status --connect @link"},
		{"status --connect tertulia-attach:secret", "See: tertulia status", "See: tertulia status --connect @FILE"},
	} {
		if got := (command.Env{Name: "tertulia", Args: strings.Fields(c.args), Commands: commands}).Adapt(c.text); got != c.want {
			t.Errorf("%s: got %q, want %q", c.args, got, c.want)
		}
	}
	env := command.Env{Name: "tertulia", Args: []string{"chat", "--data", "my data", "--", "--data", "x"}, Commands: commands}
	if got, want := env.Adapt("tertulia status"), "tertulia status --data "+client.ShellWord("my data"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEveryCommandReadsDataDirectoryFromConfigFile(t *testing.T) {
	config := filepath.Join(t.TempDir(), "config.toml")
	if err := os.WriteFile(config, []byte("data = '"+config+"'\njson = true\nheadless = true\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	var walk func(cmd *cobra.Command)
	walk = func(cmd *cobra.Command) {
		for _, sub := range cmd.Commands() {
			walk(sub)
		}
		if cmd.Flags().Lookup("data") == nil {
			return
		}
		if cmd.Flags().Lookup("config") == nil {
			t.Fatalf("%s has no --config", cmd.CommandPath())
		}
		if cmd.Name() == "install" { // it hands the file to the service
			return
		}
		env := command.Env{Getenv: func(name string) (string, bool) { return config, name == "TERTULIA_CONFIG" }}
		err := env.Action(func(context.Context, []string) error { return nil })(cmd, nil)
		if json := cmd.Flag("json"); cmd.HasParent() && (err != nil || cmd.Flag("data").Value.String() != config || json != nil && json.Changed) {
			t.Errorf("%s has the data in %s: %v", cmd.CommandPath(), cmd.Flag("data").Value, err)
		}
	}
	walk(Commands())
	other := filepath.Join(config, "other")
	for dir, args := range map[string][]string{config: {"status"}, other: {"rooms", "list", "--data", other}} {
		if _, _, told := commands.Run(t, append(args, "--config", config)...); !strings.HasPrefix(told, dir+" is not a directory.") {
			t.Errorf("%s tells %s", args, told)
		}
	}
}

func TestLegacyChatProgramFlagsGetEquivalentCommandsAsHints(t *testing.T) {
	for args, want := range map[string][]string{
		"--id 2 --port=50052 --peers 1:localhost:50051": {
			": tertulia --headless --data node-2 --node-id 2 --port 50052 --bootstrap --ordering leader\n",
			": tertulia --headless --data node-2 --node-id 2 --port 50052 --join INVITE\n",
		},
		"--peers a b": {"--peers is a flag of an older chat program.", " --data node-1 --join INVITE\n"},
		"chat --bootstrap --node-port=5001 --node-id a;b --username Ana --data d": {
			": tertulia --headless --data d --node-id " + client.ShellWord("a;b") + " --port 5001 --bootstrap\n", ": tertulia chat --data d --username Ana\n",
		},
		"chat --servers a:1,b:2 --username Ana": {": tertulia attach-link --username Ana\n", ": tertulia chat --connect LINK,LINK\n"},
		"status --id 1":                         {"has no flag --id."},
	} {
		code, out, told := commands.Run(t, strings.Fields(args)...)
		for _, line := range want {
			if code != command.ExitUsage || out != "" || !strings.Contains(told, line) {
				t.Errorf("%s exits %d, and tells\n%swithout %q", args, code, told, line)
			}
		}
	}
}

func TestHelpFlagWorksBesideCommandsAndArguments(t *testing.T) {
	for _, args := range []string{"--help rooms", "rooms --help list", "members lobby --help", "rooms create a b --help", "help rooms"} {
		code, out, told := commands.Run(t, strings.Fields(args)...)
		if code != command.ExitDone || !strings.Contains(out, "Usage:") {
			t.Errorf("tertulia %s exits %d, tells %s", args, code, out+told)
		}
	}
}
