// Package upkeep has the commands that look after a node and its data: backups, passphrase, checks,
// the service, measurements and the version. It knows no window, and writes in no room of a person.
package upkeep

import (
	"net/netip"
	"time"

	"github.com/spf13/cobra"

	"tertulia/cli/internal/command"
	"tertulia/p2p"
	"tertulia/storage"
)

// Commands returns the commands that look after a node.
func Commands(env command.Env) []*cobra.Command {
	return commandsOn(env, machine{p2p.NetworkAddrs, durableWrite, storage.HasPermissions})
}

func commandsOn(env command.Env, m machine) []*cobra.Command {
	return []*cobra.Command{
		backupCommand(env), restoreCommand(env), passphraseCommand(env), verifyCommand(env),
		doctorCommand(env, m), serviceCommand(env), benchCommand(env), versionCommand(env),
	}
}

// machine is what the doctor measures of this computer.
type machine struct {
	addrs          func() []netip.Addr
	durableWrite   func(dir string) (time.Duration, error)
	hasPermissions func(dir string) bool
}
