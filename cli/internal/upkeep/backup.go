package upkeep

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"path/filepath"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/node"
	"tertulia/storage"
	"tertulia/storage/backup"
	"tertulia/storage/datakey"
)

// backupFlags are the flags of `tertulia backup`.
type backupFlags struct {
	data       string
	phrase     string
	recipients []string
	replace    bool
}

func backupCommand(env command.Env) *cobra.Command {
	var f backupFlags
	cmd := &cobra.Command{
		Use:   "backup FILE",
		Short: "Write an encrypted copy of all data to a file",
		Long: `Writes an encrypted copy of all data to a new file, or to stdout if FILE is -.
The node may run meanwhile, and people may go on writing. The copy opens on every
computer, with the passphrase that you choose now. It is an age file, so a backup
that is made every night needs no secret: --recipient names a public key of
age-keygen.`,
	}
	command.PathFlag(cmd, &f.data, "data", command.DefaultData(), "copy the data in this `DIR`")
	command.PathFlag(cmd, &f.phrase, "passphrase-file", "", "the copy opens with the passphrase in this `FILE`")
	cmd.Flags().StringArrayVar(&f.recipients, "recipient", nil, "the copy opens with the secret key to this public `KEY`; may be repeated")
	cmd.Flags().BoolVar(&f.replace, "replace", false, "write over a file that is there already")
	cmd.RunE = env.Action(func(ctx context.Context, args []string) error { return backUp(ctx, env, f, args[0]) })
	return cmd
}

func backUp(ctx context.Context, env command.Env, f backupFlags, file string) error {
	if file == "-" && command.IsTerminal(env.Out) {
		return chat.Errorf(chat.CodeInvalid, "A terminal cannot show a backup.").
			WithHint("Name a file, or lead the output into a program.")
	}
	if err := command.CheckData(f.data); err != nil {
		return err
	}
	if file != "-" { // fail before prompting for a passphrase
		if err := backup.MaySave(file, f.replace); err != nil {
			return err
		}
	}
	dir, err := filepath.Abs(f.data)
	if err != nil {
		return err
	}
	write, err := copyOf(ctx, env, dir)
	if err != nil {
		return err
	}
	lock := backup.Lock{Recipients: f.recipients}
	switch {
	case len(f.recipients) > 0 && f.phrase != "":
		return chat.Errorf(chat.CodeInvalid, "A backup opens with a passphrase or with keys, not with both.")
	case f.phrase != "":
		lock.Passphrase, err = command.ReadPassphraseFile(f.phrase)
	case len(f.recipients) == 0:
		lock.Passphrase, err = newPassphrase(ctx, env, "Passphrase of the backup: ")
	}
	if err != nil {
		return err
	}
	progress := newProgress(env, "copying")
	watched := func(w io.Writer) error { return write(io.MultiWriter(w, progress)) }
	var size int64
	err = withCleanup(ctx, func() (err error) {
		if file == "-" {
			return lock.Encrypt(env.Out, watched)
		}
		size, err = backup.Save(file, f.replace, lock, watched)
		return err
	})
	progress.end()
	switch {
	case err != nil && ctx.Err() != nil:
		env.Tell("Interrupted. No backup was made.", "")
		return ctx.Err()
	case err == nil && file != "-":
		fmt.Fprintf(env.Out, "The backup is in %s (%.1f MB).\n", file, float64(size)/1e6)
	}
	return err
}

// copyOf returns a function that writes a copy of the data in dir. If a node is running there, the node makes
// the copy, since it already has the key.
func copyOf(ctx context.Context, env command.Env, dir string) (func(io.Writer) error, error) {
	c, err := client.Local(dir)
	if err == nil {
		return func(w io.Writer) error {
			defer c.Close()
			return backup.Fetch(dir, w, func(keyFile string, w io.Writer) error {
				return c.SealedBackup(ctx, keyFile, w)
			})
		}, nil
	}
	if chat.CodeOf(err) != chat.CodeUnreachable {
		return nil, err
	}
	if encrypted, err := storage.Encrypted(dir); err != nil {
		return nil, err
	} else if !encrypted {
		noData := chat.Errorf(chat.CodeNotFound, "There is no data in %s.", dir).
			WithHint("Name its directory with --data DIR.")
		return nil, command.WithServiceHint(ctx, noData, dir)
	}
	access := datakey.Access{Keyring: env.Build.Keyring}
	place, err := datakey.Where(dir)
	if err == nil && place == datakey.Passphrase {
		access.Passphrase, err = env.ReadPassphrase(ctx, "Passphrase of the data: ")
	}
	return func(w io.Writer) error { return node.Backup(ctx, w, dir, access) }, err
}

func restoreCommand(env command.Env) *cobra.Command {
	var data, phrase, identity string
	cmd := &cobra.Command{
		Use:   "restore FILE",
		Short: "Make a new data directory from a backup",
		Long: `Makes a new data directory from a backup, or from stdin if FILE is -. The whole file
is checked first, and data that is there already is never touched. The node goes on
as the same member, and gets from the others what came after the backup. Never
start the old data directory again.`,
	}
	command.PathFlag(cmd, &data, "data", command.DefaultData(), "make this `DIR`")
	command.PathFlag(cmd, &phrase, "passphrase-file", "", "the backup opens with the passphrase in this `FILE`")
	command.PathFlag(cmd, &identity, "identity", "",
		"the backup opens with the secret key in this `FILE`, as age-keygen writes it")
	cmd.RunE = env.Action(func(ctx context.Context, args []string) error {
		dir, err := command.AbsData(data)
		if err != nil {
			return err
		}
		if err := backup.MayRestore(dir); err != nil { // fail before prompting for the passphrase
			return err
		}
		in := env.In
		if args[0] != "-" {
			f, err := command.OpenFile(args[0])
			if err != nil {
				return err
			}
			defer f.Close()
			in = f
		}
		from := bufio.NewReader(in)
		secret, err := backupSecret(ctx, env, from, args[0] == "-", phrase, identity)
		if err != nil {
			return err
		}
		progress := newProgress(env, "unpacking")
		err = withCleanup(ctx, func() error {
			counted := io.TeeReader(from, progress)
			return backup.Restore(ctx, dir, counted, secret, datakey.Access{Keyring: env.Build.Keyring})
		})
		progress.end()
		if err != nil && ctx.Err() != nil {
			env.Tell("Interrupted. Nothing was restored.", "")
			return ctx.Err()
		}
		if err != nil {
			return command.InFile(err)
		}
		fmt.Fprintf(env.Out, "The data is in %s. Start Tertulia with it, and never again with the data that the backup was made of.\n", dir)
		env.Tell("It does not know who was removed since the backup, until it has met a member who does.",
			"Ask for a new invite to each group that you joined or made since. Notes that you began since are not restored.")
		if place, err := datakey.Where(dir); err == nil && place == datakey.Passphrase {
			fmt.Fprintln(env.Out, "It opens with the passphrase that it had there.")
		}
		return nil
	})
	return cmd
}

// backupSecret returns the passphrase or secret key that decrypts a backup, from a file or the terminal.
func backupSecret(
	ctx context.Context,
	env command.Env,
	from *bufio.Reader,
	fromInput bool,
	phrase, identity string,
) (string, error) {
	byKey, err := backup.NeedsKey(from)
	switch {
	case err != nil:
		return "", command.InFile(err)
	case identity != "":
		return command.ReadSecret("key", identity)
	case phrase != "":
		return command.ReadPassphraseFile(phrase)
	case byKey:
		return "", chat.Errorf(chat.CodeInvalid, "This backup opens with a secret key.").
			WithHint("Name the file that has it with --identity FILE.")
	case fromInput:
		return "", chat.Errorf(chat.CodeInvalid, "The passphrase of the backup is missing.").
			WithHint("Name the file that has it with --passphrase-file FILE.")
	}
	return env.ReadPassphrase(ctx, "Passphrase of the backup: ")
}
