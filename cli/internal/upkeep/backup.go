package upkeep

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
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
		Short: "Write an encrypted backup of all data to a file",
		Long: `Writes an encrypted backup of all data to a new file, or to stdout if FILE is -.
The node can keep running, and people can keep chatting. You can restore the backup
on any computer, with the passphrase that you choose now. The backup is an age file,
so automatic backups need no stored secret: pass a public key from age-keygen
with --recipient.

If the data has a passphrase and no node is running, the command also asks for
that passphrase, or reads it from stdin.`,
	}
	command.PathFlag(cmd, &f.data, "data", command.DefaultData(), "back up the data in this `DIR`")
	command.PathFlag(cmd, &f.phrase, "passphrase-file", "", "encrypt the backup with the passphrase in this `FILE`")
	cmd.Flags().StringArrayVar(&f.recipients, "recipient", nil,
		"encrypt the backup to this age public `KEY`; may be repeated")
	cmd.Flags().BoolVar(&f.replace, "replace", false, "overwrite the file if it already exists")
	cmd.RunE = env.Action(func(ctx context.Context, args []string) error {
		if err := env.ProtectSettings(cmd, args[0]); err != nil {
			return err
		}
		return backUp(ctx, env, f, args[0])
	})
	return cmd
}

func backUp(ctx context.Context, env command.Env, f backupFlags, file string) error {
	if file == "-" && command.IsTerminal(env.Out) {
		return chat.Errorf(chat.CodeInvalid, "A backup cannot be written to a terminal.").
			WithHint("Specify a file, or pipe the output to a program.")
	}
	if err := command.CheckData(f.data); err != nil {
		return err
	}
	if file != "-" { // fail before prompting for a passphrase
		if err := f.checkTarget(file); err != nil {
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
		return chat.Errorf(chat.CodeInvalid,
			"A backup can be encrypted with a passphrase or with keys, but not with both.")
	case f.phrase != "":
		lock.Passphrase, err = command.ReadPassphraseFile(f.phrase)
	case len(f.recipients) == 0:
		lock.Passphrase, err = newPassphrase(ctx, env, "Backup passphrase: ")
		err = withScriptHint(env, err, "No backup was made. In a script, use --passphrase-file FILE or --recipient KEY.")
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
		fmt.Fprintf(env.Out, "Saved the backup to %s (%.1f MB).\n", file, float64(size)/1e6)
	}
	return err
}

// checkTarget returns an error if the backup must not be saved under the name file.
func (f backupFlags) checkTarget(file string) error {
	if err := backup.MaySave(file, f.replace); err != nil {
		return err
	}
	if command.IsSameFile(file, f.phrase) {
		return chat.Errorf(chat.CodeInvalid, "%s contains the passphrase of the backup, and was not replaced.", file).
			WithHint("Choose another name for the backup.")
	}
	return command.ProtectNodeFile(file)
}

// withScriptHint replaces the hint of an error from a passphrase prompt if there is no terminal, where nobody has seen
// the prompt. err may be nil.
func withScriptHint(env command.Env, err error, hint string) error {
	refusal, ok := errors.AsType[*chat.Error](err)
	if !ok || command.IsTerminal(env.In) {
		return err
	}
	return refusal.WithHint("%s", hint)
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
	database, err := os.Stat(filepath.Join(dir, storage.DatabaseFile))
	isMissing := errors.Is(err, fs.ErrNotExist)
	if err != nil && !isMissing {
		return nil, err
	}
	if isMissing || database.Size() == 0 {
		noData := chat.Errorf(chat.CodeNotFound, "There is no data in %s.", dir).
			WithHint("Specify the data directory with --data DIR.")
		return nil, command.WithServiceHint(ctx, noData, dir)
	}
	access := datakey.Access{Keyring: env.Build.Keyring}
	place, err := datakey.Where(dir)
	if err == nil && place == datakey.Passphrase {
		access.Passphrase, err = env.ReadPassphrase(ctx, "Passphrase to unlock the data: ")
		err = withScriptHint(env, err, "No node is running, so the data's own passphrase is needed too. "+
			"Pass it on stdin, as in `tertulia backup … < FILE`, or start the node.")
	}
	return func(w io.Writer) error { return node.Backup(ctx, w, dir, access) }, err
}

func restoreCommand(env command.Env) *cobra.Command {
	var data, phrase, identity string
	cmd := &cobra.Command{
		Use:   "restore FILE",
		Short: "Restore a backup into a new data directory",
		Long: `Restores a backup into a new data directory. If FILE is -, the backup is read from stdin.
The whole file is checked first, and existing data is never overwritten. The node
continues as the same member, and gets newer messages from the other members. Never
start a node with the old data directory again.`,
	}
	command.PathFlag(cmd, &data, "data", command.DefaultData(), "restore into this new `DIR`")
	command.PathFlag(cmd, &phrase, "passphrase-file", "", "decrypt the backup with the passphrase in this `FILE`")
	command.PathFlag(cmd, &identity, "identity", "",
		"decrypt the backup with the secret key in this `FILE`, created by age-keygen")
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
		fmt.Fprintf(env.Out,
			"Restored the data to %s. "+
				"Start Tertulia with this directory, and never use the original data directory again.\n", dir)
		env.Tell(
			"Members who were removed after the backup still count as members here, "+
				"until this node syncs with an up-to-date member.",
			"Ask for a new invite to each group that you joined or created after the backup. "+
				"Notes that you started after the backup are not restored. Block again whoever you have blocked since.")
		env.Tell("Attach links, webhooks, codes for phones and a mailbox's links work again, even if you have revoked them after the backup.",
			"Revoke those again at once. They are listed by: attach-link list, webhook list, phones list, mailbox links")
		if place, err := datakey.Where(dir); err == nil && place == datakey.Passphrase {
			fmt.Fprintln(env.Out, "The restored data has the same passphrase as the original data.")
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
		return "", chat.Errorf(chat.CodeInvalid, "A secret key is needed to decrypt this backup.").
			WithHint("Specify the key file with --identity FILE.")
	case fromInput:
		return "", chat.Errorf(chat.CodeInvalid, "The passphrase of the backup is missing.").
			WithHint("Specify a file that contains the passphrase with --passphrase-file FILE.")
	}
	passphrase, err := env.ReadPassphrase(ctx, "Backup passphrase: ")
	return passphrase, withScriptHint(env, err, "Nothing was changed. In a script, use --passphrase-file FILE.")
}
