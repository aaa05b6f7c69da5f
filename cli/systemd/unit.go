package systemd

import (
	"context"
	_ "embed"
	"os/exec"
	"strings"
	"text/template"
)

// Name is the name of the unit.
const Name = "tertulia.service"

// Unit says how systemd starts a node.
type Unit struct {
	System   bool     // a system unit rather than a user unit
	Command  []string // the program and its arguments
	Packaged bool     // shipped in the server package
	// For a system unit, Data is the data directory and User is its owner. If User is empty, systemd
	// allocates a user. If Data is empty, systemd creates StateDirectory.
	User, Data string
	// Passphrase is the path of a passphrase file that only root can read, or "". systemd copies it to
	// PassphraseCopy.
	Passphrase string
}

const (
	// StateDirectory is the default data directory of the system unit.
	StateDirectory = "/var/lib/tertulia"
	// PackagedFile is the path of the system unit that the server package installs.
	PackagedFile = "/usr/lib/systemd/system/" + Name
	// PassphraseCopy is the path by which Command refers to systemd's copy of the passphrase file.
	PassphraseCopy = "${CREDENTIALS_DIRECTORY}/passphrase"
)

// HasFailed reports whether the system unit's last run failed.
func HasFailed(ctx context.Context) bool {
	result, err := exec.CommandContext(ctx, "systemctl", "show", "--property=Result", "--value", Name).Output()
	return err == nil && strings.TrimSpace(string(result)) != "success"
}

// Packaged returns the server package's system unit or user unit.
func Packaged(system bool) Unit {
	u := Unit{System: system, Packaged: true, Command: []string{"/usr/bin/tertulia", "--headless"}}
	if system {
		u.User, u.Command = "tertulia", append(u.Command, "--data", StateDirectory, "--config", "/etc/tertulia.toml")
	}
	return u
}

//go:embed tertulia.service
var unitText string

var unit = template.Must(template.New(Name).
	Funcs(template.FuncMap{"quote": quote, "argument": argument}).
	Parse(unitText))

// String returns the content of the unit file.
func (u Unit) String() string {
	var b strings.Builder
	if err := unit.Execute(&b, u); err != nil {
		panic(err) // a bug in the embedded template
	}
	return b.String()
}

// argument escapes one command-line argument for a unit file.
func argument(word string) string {
	if word != PassphraseCopy {
		word = strings.ReplaceAll(word, `$`, `$$`)
	}
	return quote(word)
}

// quote escapes one element of a space-separated list in a unit file.
func quote(word string) string {
	word = strings.NewReplacer(`\`, `\\`, `"`, `\"`, `%`, `%%`).Replace(word)
	if strings.ContainsAny(word, " \t'\"\\;") || word == "" {
		return `"` + word + `"`
	}
	return word
}
