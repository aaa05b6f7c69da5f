package upkeep

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime"
	"slices"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/cli/systemd"
	"tertulia/client"
	"tertulia/node"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

// doctorAccess returns the credentials for checking the data. On a terminal, it prompts for the passphrase if
// one is needed.
func doctorAccess(ctx context.Context, env command.Env, data, file string, json bool) (datakey.Access, error) {
	access, err := env.Access(file)
	place, _ := datakey.Where(data)
	needsPassphrase := place == datakey.Passphrase && file == ""
	if needsPassphrase && !json && command.IsTerminal(env.In) {
		access.Passphrase, _ = env.ReadPassphrase(ctx,
			"Passphrase to unlock the data (press Enter to skip the data check): ") // an error skips the check
	}
	return access, err
}

// examineOwner checks the owner and permissions of dir. It returns false if the current user cannot read it.
func (x *examination) examineOwner(dir string) bool {
	info, err := os.Stat(dir)
	if err != nil {
		x.failed("data", err)
		return false
	}
	owner, err := systemd.Owner(dir)
	switch open := info.Mode().Perm()&0o077 != 0 && runtime.GOOS != "windows"; {
	case open && !x.machine.hasPermissions(dir):
		x.findings = append(x.findings, finding{
			Check:  "data",
			advice: true,
			Message: fmt.Sprintf(
				"The file system of %s does not support permissions, "+
					"so other users of this computer can access the directory.", dir),
			Hint: "Set a passphrase so that other users cannot read the data: " +
				"tertulia passphrase --data " + client.ShellWord(dir),
		})
	case open:
		x.problem("data", fmt.Sprintf("Other users of this computer can access %s.", dir),
			"Restrict access: chmod 700 "+client.ShellWord(dir))
	case err == nil && os.Geteuid() != 0 && owner != command.SystemUsername():
		x.problem("data", fmt.Sprintf("%s belongs to %s, not to you.", dir, owner),
			fmt.Sprintf("Run this as %s: sudo -u %s tertulia doctor --data %s", owner, owner, client.ShellWord(dir)))
		return false
	}
	return true
}

// examineData checks the key, database and journal by the same rules as a starting node.
func (x *examination) examineData(ctx context.Context, dir string, access datakey.Access) {
	x.key, _ = datakey.Where(dir) // node.Examine reports the error
	err := node.Examine(ctx, dir, access)
	switch ofKey := errors.Is(err, storage.ErrKey); {
	case ofKey && x.key == datakey.Passphrase && access.Passphrase == "":
		x.skipped("data", "The data was not checked for damage, because the check needs the passphrase.",
			"Specify a file that contains the passphrase with --passphrase-file FILE.")
	case ofKey && chat.CodeOf(err) == chat.CodeUnreachable && storage.InUse(dir):
		// The running node could open the keyring.
		x.skipped("data",
			"The data was not checked for damage, because the keyring that holds its key cannot be opened here.",
			"Run this command with the desktop build of Tertulia, in the desktop session where the node runs.")
	case ofKey:
		x.problem("data", "A node cannot start with this data, because of a problem with an encryption key.", "")
		x.failed("key", err)
		return
	case err != nil:
		x.failed("data", err)
	case slices.ContainsFunc(x.findings, func(f finding) bool { return f.Check == "data" }):
		// examineOwner has reported loose permissions.
	case x.key == "" && !storage.Exists(dir):
		x.pass("data", "%s, not accessible to other users; there is no database yet", dir)
	default:
		x.pass("data", "%s, not accessible to other users and not damaged", dir)
	}
	switch x.key {
	case datakey.Passphrase:
		x.pass("key", "the data is protected by a passphrase")
	case datakey.InKeyring:
		x.pass("key", "stored in the system keyring")
	case datakey.InFile:
		x.pass("key",
			"stored next to the data, so anybody with the disk can read everything. Set a passphrase to prevent that")
	default:
		x.pass("key", "no key has been created yet")
	}
}

// skipped records that a check could not run.
func (x *examination) skipped(check, message, hint string) {
	x.findings = append(x.findings, finding{Check: check, OK: true, Skipped: true, Message: message, Hint: hint})
}
