package command

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/internal/text/charset/charsettest"
	"tertulia/storage/datakey"
)

func fileWith(t *testing.T, content string) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

func TestPipedPassphrasesAreDecodedFromEverySupportedEncoding(t *testing.T) {
	for _, in := range charsettest.Spellings("green apple\n你好\n") {
		env := Env{answers: newPromptReader(strings.NewReader(in))}
		for _, want := range []string{"green apple", "你好"} {
			if got, err := env.ReadPassphrase(t.Context(), ""); datakey.Typed(got) != want || err != nil {
				t.Errorf("%q gives %q, %v; want %q", in, got, err, want)
			}
		}
	}
}

func TestPassphraseFromPipeOrFileKeepsItsRawBytes(t *testing.T) {
	for _, file := range append(charsettest.Spellings("green apple\n"), "ma\xe7\xe3 verde\r\n") {
		piped, err := Env{In: strings.NewReader(file)}.ReadPassphrase(t.Context(), "")
		access, failure := Env{}.Access(fileWith(t, file))
		if piped != file || access.Passphrase != file || err != nil || failure != nil {
			t.Errorf("%q: from a pipe %q, %v; from a file %q, %v", file, piped, err, access.Passphrase, failure)
		}
	}
}

func TestAPromptReadsOneLineAndNoByteMore(t *testing.T) {
	for _, line := range []string{"2\n", "2\r\n", "\ufeff2\r\n", charsettest.LE("\ufeff2\r\n"), charsettest.BE("2\n")} {
		in := strings.NewReader(line + "rest")
		if got, err := ReadLine(t.Context(), in); got != "2" || err != nil || in.Len() != len("rest") {
			t.Errorf("%q gives %q, %v, and leaves %d bytes", line, got, err, in.Len())
		}
	}
}

func TestLinkAndConfigFilesAreDecodedFromEverySupportedEncoding(t *testing.T) {
	apply := func(content string) (string, error) {
		flags := new(cobra.Command).Flags()
		flags.String("config", fileWith(t, content), "")
		name := flags.String("node-id", "", "")
		err := ApplyConfig(flags, func(string) (string, bool) { return "", false })
		return *name, err
	}
	const text = "# the office\nnode-id = \"São João\""
	for _, content := range charsettest.Spellings(text + "\n") {
		if got, err := ReadLink("@" + fileWith(t, content)); got != text || err != nil {
			t.Errorf("as a link, %q gives %q, %v", content, got, err)
		}
		if got, err := apply(content); got != "São João" || err != nil {
			t.Errorf("as settings, %q gives %q, %v", content, got, err)
		}
	}
	if _, err := apply("\nnode-id = \"S\xe3o\""); chat.CodeOf(err) != chat.CodeInvalid || !strings.Contains(err.Error(), "Line 2 is not UTF-8") {
		t.Errorf("Windows-1252: %v", err)
	}
	_, err := ReadLink("@" + t.TempDir())
	if e, ok := errors.AsType[*chat.Error](err); !ok || !strings.Contains(e.Hint, "That path is a folder") {
		t.Errorf("a folder: %v", err)
	}
}

func TestArgumentsMustBeUTF8ExceptFilePaths(t *testing.T) {
	const bad = "S\xe3o"
	for _, c := range []struct {
		use, variable string
		args          []string
		want          int
	}{
		{"create NAME", "", []string{"São", "--username", "João"}, ExitDone},
		{"create NAME", "", []string{bad}, ExitUsage},
		{"create NAME", "", []string{"x", "--username", bad}, ExitUsage},
		{"create NAME", "TERTULIA_USERNAME", []string{"x"}, ExitUsage},
		{"join INVITE", "", []string{"@" + bad, "--data", bad}, ExitDone},
		{"import FILE", "", []string{bad}, ExitDone},
	} {
		var told strings.Builder
		env := Env{Out: io.Discard, Err: &told, Getenv: func(name string) (string, bool) { return bad, name == c.variable }}
		env.Args = slices.Concat(strings.Fields(c.use)[:1], c.args)
		env.Commands = func(env Env) *cobra.Command {
			root, cmd := &cobra.Command{Use: "tertulia"}, &cobra.Command{Use: c.use, Args: cobra.ArbitraryArgs}
			cmd.RunE = env.Action(func(context.Context, []string) error { return nil })
			cmd.Flags().String("username", "", "")
			PathFlag(cmd, new(string), "data", "", "")
			root.AddCommand(cmd)
			return root
		}
		if got := env.Run(t.Context()); got != c.want || got != ExitDone && !strings.Contains(told.String(), "not UTF-8") {
			t.Errorf("%q: %d, %s", env.Args, got, &told)
		}
	}
}

func TestDoubleQuotedWindowsPathInConfigGetsBackslashHint(t *testing.T) {
	for line, refused := range map[string]bool{
		`data = "C:\Users\ana"`: true, `data = "D:\chat"`: true, `data = "C:\temp\new"`: true, `join = ["@C:\temp"]`: true,
		`data = 'C:\temp\new'`: false, `data = "C:\\temp"`: false, `join = ["tertulia:a\nb"]`: false,
	} {
		cmd := new(cobra.Command)
		cmd.Flags().String("config", fileWith(t, line), "")
		cmd.Flags().StringArray("join", nil, "")
		PathFlag(cmd, new(string), "data", "", "")
		err := ApplyConfig(cmd.Flags(), func(string) (string, bool) { return "", false })
		if e, ok := errors.AsType[*chat.Error](err); ok != refused || ok && !strings.Contains(e.Hint, backslashHint) {
			t.Errorf("%s: %#v", line, err)
		}
	}
}

func TestFilePathGivenAsLinkGetsHintToPrefixItWithAtSign(t *testing.T) {
	name := fileWith(t, "tertulia:abc")
	_, err := ReadLink(name)
	if e, ok := errors.AsType[*chat.Error](err); !ok || !strings.HasSuffix(e.Hint, "@"+name) {
		t.Errorf("got %v", err)
	}
}
