package cli

import (
	"errors"
	"os/exec"
	"runtime/debug"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"tertulia/cli/internal/command/commandtest"
)

var commands = commandtest.Program(Build{}.env().Commands)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"tertulia": func() { Main(Build{Version: "test"}) }})
}

func TestCommandLineScriptsInTestdataPass(t *testing.T) {
	testscript.Run(t, testscript.Params{
		Dir: "testdata",
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			// exits STATUS ARG... runs tertulia and wants that exit status.
			"exits": func(ts *testscript.TestScript, _ bool, args []string) {
				err := ts.Exec("tertulia", args[1:]...)
				var exit *exec.ExitError
				if !errors.As(err, &exit) || strconv.Itoa(exit.ExitCode()) != args[0] {
					ts.Fatalf("tertulia %s ended with %v, want exit status %s", strings.Join(args[1:], " "), err, args[0])
				}
			},
		},
	})
}

func TestBuiltFromReadsCommitFromBuildInfo(t *testing.T) {
	for want, settings := range map[string][]debug.BuildSetting{
		"unknown":      {{Key: "GOOS", Value: "linux"}},
		"12ab":         {{Key: "vcs.revision", Value: "12ab"}, {Key: "vcs.modified", Value: "false"}},
		"12ab+changes": {{Key: "vcs.revision", Value: "12ab"}, {Key: "vcs.modified", Value: "true"}},
	} {
		if got := builtFrom(&debug.BuildInfo{Settings: settings}, true); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
