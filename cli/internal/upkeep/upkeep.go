// Package upkeep implements the maintenance commands: backup, restore, passphrase, verify, doctor, service,
// bench and version. They open no window and never write to the user's rooms.
package upkeep

import (
	"net/netip"
	"time"

	"github.com/spf13/cobra"

	"tertulia/cli/internal/command"
	"tertulia/p2p"
	"tertulia/storage"
)

// Commands returns the maintenance commands.
func Commands(env command.Env) []*cobra.Command {
	return commandsOn(env, machine{p2p.NetworkAddrs, durableWrite, storage.HasPermissions})
}

func commandsOn(env command.Env, m machine) []*cobra.Command {
	return []*cobra.Command{
		backupCommand(env), restoreCommand(env), passphraseCommand(env), verifyCommand(env),
		doctorCommand(env, m), serviceCommand(env), benchCommand(env), versionCommand(env),
	}
}

// machine holds the system probes of `tertulia doctor`, so that tests can replace them.
type machine struct {
	addrs          func() []netip.Addr
	durableWrite   func(dir string) (time.Duration, error)
	hasPermissions func(dir string) bool
}
