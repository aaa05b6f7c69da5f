package learn

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"tertulia/cli/internal/command"
	"tertulia/cli/internal/command/commandtest"
)

var program = commandtest.Of(func(env command.Env) []*cobra.Command { return []*cobra.Command{Command(env)} })

// TestMain lets the test binary act as the child process.
func TestMain(m *testing.M) {
	if args := os.Args[1:]; len(args) > 0 && args[0] == "lab" {
		env := command.Env{In: os.Stdin, Out: os.Stdout, Err: os.Stderr, Getenv: os.LookupEnv, Name: "tertulia", Args: args, Commands: program}
		os.Exit(env.Run(context.Background()))
	}
	m.Run()
}

// visit opens an address as a browser does. It returns the page's final address and what the page shows first.
func visit(t *testing.T, url string) (page, start string) {
	t.Helper()
	answer, err := http.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	answer.Body.Close()
	at := answer.Request.URL
	r, _ := http.NewRequest(http.MethodGet, "http://"+at.Host+"/api/start", nil)
	r.Header.Set("Authorization", "Bearer "+at.Fragment)
	if answer, err = http.DefaultClient.Do(r); err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	if err != nil || answer.StatusCode != http.StatusOK {
		t.Fatalf("%s: %s, %v", url, body, err)
	}
	return at.String(), string(body)
}

func TestAnOversizedSceneIsAUsageError(t *testing.T) {
	var told bytes.Buffer
	in := strings.NewReader(strings.Repeat("# comment\n", 100_000))
	status := program.RunIn(t.Context(), command.Env{In: in, Out: &told, Err: &told, Args: []string{"lab", "-", "--json"}})
	if status != command.ExitUsage || told.String() != "stdin: the scene is larger than 64 KiB\n" || in.Len() == 0 {
		t.Errorf("status %d with %d bytes unread: %s", status, in.Len(), &told)
	}
}

func TestTheWindowReusesItsLabAndReplacesADeadOne(t *testing.T) {
	var l Launcher
	open := func() string {
		url, err := l.URL(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		page, _ := visit(t, url)
		return page
	}
	first := open()
	if second := open(); second != first {
		t.Errorf("the second click opens %s instead of %s", second, first)
	}
	if err := l.child.cmd.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	_, _ = io.Copy(io.Discard, l.child.stdout) // wait until it is dead
	open()

	l.child.stdin.(io.Closer).Close() // as the system does when the window's process ends
	if err := l.child.cmd.Wait(); err != nil {
		t.Error(err)
	}
}

func TestALabThatCannotStartReportsWhy(t *testing.T) {
	t.Setenv("TERTULIA_LIST", "perhaps")
	if _, err := new(Launcher).URL(t.Context()); err == nil || !strings.Contains(err.Error(), "TERTULIA_LIST") {
		t.Errorf("got %v", err)
	}
}
