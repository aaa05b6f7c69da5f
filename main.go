// Tertulia is a group chat without a server: every participant runs a node,
// and all nodes show the same messages in the same order.
package main

import (
	_ "embed"

	"github.com/BurntSushi/toml"

	"tertulia/cli"
	"tertulia/desktop"
)

// appFile is the application metadata, and the single source of the version number.
//
//go:embed FyneApp.toml
var appFile string

// commit is set by the linker: -ldflags "-X main.commit=…".
var commit string

func main() {
	build := cli.Build{Version: version(), Commit: commit, Keyring: desktop.HasKeyring()}
	addWindow(&build)
	cli.Main(build)
}

func version() string {
	var app struct{ Details struct{ Version string } }
	if _, err := toml.Decode(appFile, &app); err != nil {
		panic(err) // the file is embedded, so this is a bug
	}
	return app.Details.Version
}
