package serve

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/cli/internal/command/commandtest"
)

var commands = commandtest.Program(func(env command.Env) *cobra.Command { return Command(env, Desktop{}) })

// A data directory that is left behind would pass for a node that works.
func TestARefusedFirstStartLeavesNothingBehind(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	_, port, err := net.SplitHostPort(taken.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{
		{"--join", "tertulia:nonsense"},
		{"--port", port, "--listen", "/ip4/127.0.0.1/tcp/" + port},
		{"--api", taken.Addr().String()},
		{"--metrics", taken.Addr().String()},
		{"--web", taken.Addr().String()},
		{"--domain", "chat.example.test", "--acme-url", "https://127.0.0.1:1/dir", "--web", taken.Addr().String()},
		{"--web-cert", "nowhere", "--web-key", "nowhere"},
		{"--node-id", "a~b"},
		{"--use-relay", "nobody"},
	} {
		if !slices.Contains(args, "--listen") {
			args = append(args, "--listen", "/ip4/127.0.0.1/tcp/0")
		}
		dir := filepath.Join(t.TempDir(), "data")
		status, out, told := commands.Run(t, append(args, "--headless", "--no-mdns", "--no-dht", "--data", dir)...)
		if status == command.ExitDone || out != "" || !strings.Contains(told, "hint: ") {
			t.Errorf("%v: exits %d, tells %s%s", args, status, out, told)
		}
		if _, err := os.Stat(dir); !os.IsNotExist(err) {
			t.Errorf("%v: a directory is left, %v", args, err)
		}
	}
}

func TestAnEmptyPassphraseFileIsRefused(t *testing.T) {
	file := filepath.Join(t.TempDir(), "passphrase")
	if err := os.WriteFile(file, []byte(" \n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{file, file + "s"} {
		if status, _, stderr := commands.Run(t, "--headless", "--data", t.TempDir(), "--passphrase-file", name); status != command.ExitUsage || !strings.Contains(stderr, "passphrase") {
			t.Errorf("%s: %d, %s", name, status, stderr)
		}
	}
}

// settled returns the node's flags after args, environment and file.
func settled(t *testing.T, file string, env map[string]string, args ...string) (*pflag.FlagSet, error) {
	t.Helper()
	flags := Command(command.Env{}, Desktop{}).Flags()
	if err := flags.Parse(args); err != nil {
		t.Fatal(err)
	}
	if file != "" {
		name := filepath.Join(t.TempDir(), "config.toml")
		if err := os.WriteFile(name, []byte(file), 0o600); err != nil {
			t.Fatal(err)
		}
		if env == nil {
			env = make(map[string]string)
		}
		env["TERTULIA_CONFIG"] = name
	}
	return flags, command.ApplyConfig(flags, func(name string) (string, bool) {
		value, ok := env[name]
		return value, ok
	})
}

func TestAFlagBeatsTheEnvironmentWhichBeatsTheFile(t *testing.T) {
	file := "node-id = \"file\"\nport = 1\npriority = 1\nleader-hold = \"3s\"\nno-mdns = true\nlisten = [\"/ip4/a\", \"/ip4/b\"]\njoin = \"x\"\n"
	env := map[string]string{"TERTULIA_NODE_ID": "env", "TERTULIA_PORT": "2", "TERTULIA_LOG": "", "TERTULIA_JOIN": "y,z", "TERTULIA_LEADER_STABILITY": "2s"}
	flags, err := settled(t, file, env, "--node-id", "flag")
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{
		"node-id":          "flag",
		"port":             "2",
		"priority":         "1",
		"leader-hold":      "3s",
		"leader-stability": "2s",
		"no-mdns":          "true",
		"no-dht":           "false",
		"log":              "info",
		"listen":           "[/ip4/a,/ip4/b]",
		"join":             "[y,z]",
	} {
		if got := flags.Lookup(name).Value.String(); got != want {
			t.Errorf("%s is %s, want %s", name, got, want)
		}
	}
}

func TestInvalidSettingErrorNamesTheSetting(t *testing.T) {
	for _, test := range []struct {
		file string
		env  map[string]string
		want string
	}{
		{file: "colour = 1\n", want: `"colour"`},
		{file: "config = \"x\"\n", want: `"config"`},
		{file: "[port]\nx = 1\n", want: "port"},
		{file: "port = \"many\"\n", want: "port"},
		{file: "= 1\n", want: "TOML"},
		{env: map[string]string{"TERTULIA_PORT": "many"}, want: "TERTULIA_PORT"},
		{env: map[string]string{"TERTULIA_CONFIG": "/nowhere/at/all"}, want: "/nowhere/at/all"},
	} {
		_, err := settled(t, test.file, test.env)
		told, ok := errors.AsType[*chat.Error](err)
		if !ok || told.Code != chat.CodeInvalid || !strings.Contains(told.Message+told.Hint, test.want) {
			t.Errorf("%q %v: got %v", test.file, test.env, err)
		}
	}
}

func TestATildeIsTheHomeDirectory(t *testing.T) {
	t.Setenv("HOME", "/home/ana")
	t.Setenv("USERPROFILE", "/home/ana")
	for want, path := range map[string]string{"/home/ana/office": "~/office", "/home/ana": "~", "~ben/office": "~ben/office", "a/~/b": "a/~/b"} {
		given, err := settled(t, "", nil, "--data="+path)
		if err != nil {
			t.Fatal(err)
		}
		written, err := settled(t, "data = \""+path+"\"\n", nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, flags := range []*pflag.FlagSet{given, written} {
			if got := flags.Lookup("data").Value.String(); got != filepath.FromSlash(want) {
				t.Errorf("%s is %s", path, got)
			}
		}
	}
}

// stopAt is a stdout that ends the node once it has a text.
type stopAt struct {
	said strings.Builder
	text string
	stop func()
}

func (s *stopAt) Write(b []byte) (int, error) {
	if s.said.Write(b); strings.Contains(s.said.String(), s.text) {
		s.stop()
	}
	return len(b), nil
}

func TestANodeInNoRoomSaysHowToGetIntoOne(t *testing.T) {
	for _, c := range []struct{ flag, last, want string }{
		{"--log=error", " --data ",
			"This node is not in any room yet."}, {"--json", "ready", `"no_room":true`}, {"--bootstrap", " --data ", "Start chatting"},
	} {
		ctx, stop := context.WithCancel(t.Context())
		out := &stopAt{text: c.last, stop: stop}
		commands.RunIn(ctx, command.Env{In: strings.NewReader(""), Out: out, Err: io.Discard, Args: []string{
			c.flag, "--headless", "--no-mdns", "--no-dht", "--listen", "/ip4/127.0.0.1/tcp/0", "--data", filepath.Join(t.TempDir(), "data"),
		}})
		if stop(); !strings.Contains(out.said.String(), c.want) {
			t.Errorf("with %s it says %s", c.flag, &out.said)
		}
	}
}
