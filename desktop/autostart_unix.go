//go:build unix

package desktop

import (
	"bytes"
	"errors"
	"fmt"
	"html"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/natefinch/atomic"

	"tertulia/internal/file/bounded"
)

// Autostarts reports whether the desktop runs command when the person logs in.
func Autostarts(command []string) bool {
	e, err := autostartEntry(runtime.GOOS, command)
	if err != nil {
		return false
	}
	text, err := bounded.ReadFile(e.file, bounded.SmallFile)
	if err != nil {
		return false
	}
	// The desktop's settings app disables an entry by adding one of these lines.
	isDisabled := bytes.Contains(text, []byte("\nHidden=true")) ||
		bytes.Contains(text, []byte("\nX-GNOME-Autostart-enabled=false"))
	return !isDisabled && bytes.Contains(text, []byte(e.command))
}

// SetAutostart enables or disables running command at login. Each user has a single autostart entry, so
// enabling replaces any previous command.
func SetAutostart(command []string, on bool) error {
	e, err := autostartEntry(runtime.GOOS, command)
	if err != nil {
		return err
	}
	if !on {
		err = os.Remove(e.file)
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return err
	}
	if err := os.MkdirAll(filepath.Dir(e.file), 0o700); err != nil {
		return err
	}
	return atomic.WriteFile(e.file, strings.NewReader(e.text))
}

// entry is an autostart file, which makes the desktop run a command at login.
type entry struct {
	file    string // path of the file
	text    string // content of the file
	command string // the substring of text that specifies the command
}

// autostartEntry returns the entry that runs command on an operating system, which is named as in runtime.GOOS.
func autostartEntry(system string, command []string) (entry, error) {
	if system == "darwin" {
		home, err := os.UserHomeDir()
		return launchAgent(home, command), err
	}
	config, err := os.UserConfigDir()
	return desktopEntry(config, command), err
}

// desktopEntry builds an entry according to the Desktop Application Autostart Specification. TryExec makes
// the desktop skip the entry after the program is uninstalled.
func desktopEntry(config string, command []string) entry {
	// The format escapes twice: first each argument of the command, and then the value of the key as a whole.
	argumentEscaper := strings.NewReplacer(`\`, `\\`, `"`, `\"`, "`", "\\`", `$`, `\$`, `%`, `%%`)
	valueEscaper := strings.NewReplacer(`\`, `\\`, "\n", `\n`)
	const needQuotes = " \t\n\"'\\><~|&;$*?#()`"
	arguments := make([]string, len(command))
	for i, argument := range command {
		arguments[i] = argumentEscaper.Replace(argument)
		if strings.ContainsAny(argument, needQuotes) {
			arguments[i] = `"` + arguments[i] + `"`
		}
	}
	execLine := "\nExec=" + valueEscaper.Replace(strings.Join(arguments, " ")) + "\n"
	text := "[Desktop Entry]\nType=Application\nName=Tertulia\nIcon=" + AppID +
		"\nTryExec=" + valueEscaper.Replace(command[0]) +
		execLine
	return entry{
		file:    filepath.Join(config, "autostart", AppID+".desktop"),
		text:    text,
		command: execLine,
	}
}

// launchAgent builds a macOS autostart entry in the format of launchd.plist(5).
func launchAgent(home string, command []string) entry {
	var arguments strings.Builder
	for _, word := range command {
		fmt.Fprintf(&arguments, "<string>%s</string>", html.EscapeString(word))
	}
	array := "<array>" + arguments.String() + "</array>"
	return entry{
		file: filepath.Join(home, "Library/LaunchAgents", AppID+".plist"),
		text: `<?xml version="1.0" encoding="UTF-8"?>
<plist version="1.0"><dict>
<key>Label</key><string>` + AppID + `</string>
<key>ProgramArguments</key>` + array + `
<key>ProcessType</key><string>Interactive</string>
<key>RunAtLoad</key><true/>
</dict></plist>
`,
		command: array,
	}
}
