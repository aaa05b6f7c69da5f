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
	System   bool     // for the machine; else for one user
	Command  []string // the program and its arguments
	Packaged bool     // it comes with the package for servers
	// Of a unit for the machine: the data directory and the user that has it. Without a
	// user, systemd makes one. Without Data, it makes StateDirectory.
	User, Data string
	Passphrase string // a file that only root can read, or "". Its copy is PassphraseCopy.
}

const (
	// StateDirectory is where systemd keeps data of a unit for the machine.
	StateDirectory = "/var/lib/tertulia"
	// PackagedFile is the unit for the machine that the package for servers has.
	PackagedFile = "/usr/lib/systemd/system/" + Name
	// PassphraseCopy is what Command calls the passphrase's file.
	PassphraseCopy = "${CREDENTIALS_DIRECTORY}/passphrase"
)

// HasFailed reports whether the last run of the unit for the machine has ended with an error.
func HasFailed(ctx context.Context) bool {
	result, err := exec.CommandContext(ctx, "systemctl", "show", "--property=Result", "--value", Name).Output()
	return err == nil && strings.TrimSpace(string(result)) != "success"
}

// Packaged returns a unit of the package for servers: the one for the machine, or the one for any user.
func Packaged(system bool) Unit {
	u := Unit{System: system, Packaged: true, Command: []string{"/usr/bin/tertulia", "--headless"}}
	if system {
		u.User, u.Command = "tertulia", append(u.Command, "--data", StateDirectory, "--config", "/etc/tertulia.toml")
	}
	return u
}

//go:embed tertulia.service
var unitText string

var unit = template.Must(template.New(Name).Funcs(template.FuncMap{"quote": quote, "argument": argument}).Parse(unitText))

// String returns the unit as its file has it.
func (u Unit) String() string {
	var b strings.Builder
	if err := unit.Execute(&b, u); err != nil {
		panic(err) // the template is ours
	}
	return b.String()
}

// argument writes a word of a command.
func argument(word string) string {
	if word != PassphraseCopy {
		word = strings.ReplaceAll(word, `$`, `$$`)
	}
	return quote(word)
}

// quote writes a word of a list.
func quote(word string) string {
	word = strings.NewReplacer(`\`, `\\`, `"`, `\"`, `%`, `%%`).Replace(word)
	if strings.ContainsAny(word, " \t'\"\\;") || word == "" {
		return `"` + word + `"`
	}
	return word
}
