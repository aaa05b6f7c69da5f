package upkeep

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

func passphraseCommand(env command.Env) *cobra.Command {
	var data string
	var remove bool
	cmd := &cobra.Command{
		Use:   "passphrase",
		Short: "Set, change or remove the passphrase that protects the data",
		Long: "Set, change or remove the passphrase that protects the data. The node can keep running.\n" +
			"Without a terminal, pass the current passphrase (if any) and then the new passphrase on stdin, " +
			"one per line.",
	}
	command.PathFlag(cmd, &data, "data", command.DefaultData(), "change the passphrase of the data in this `DIR`")
	cmd.Flags().BoolVar(&remove, "remove", false, "remove the passphrase")
	cmd.RunE = env.Action(func(ctx context.Context, _ []string) error {
		dir, err := command.AbsData(data)
		if err != nil {
			return err
		}
		return setPassphrase(ctx, env, dir, remove)
	})
	return cmd
}

func setPassphrase(ctx context.Context, env command.Env, dir string, remove bool) error {
	place, err := datakey.Where(dir)
	if err != nil {
		return err
	}
	encrypted, err := storage.Encrypted(dir)
	if err != nil {
		return err
	}
	if place == "" && !encrypted {
		return chat.Errorf(chat.CodeNotFound, "There is no encrypted data in %s yet.", dir).
			WithHint("Start Tertulia with this data directory first.")
	}
	a := datakey.Access{Keyring: env.Build.Keyring}
	if place == datakey.Passphrase {
		a.Passphrase, err = env.ReadPassphrase(ctx, "Current passphrase: ")
		if err != nil {
			return err
		}
	}
	if _, err := a.Open(dir, false); err != nil {
		return err
	}
	if remove {
		if err := a.SetPassphrase(dir, ""); err != nil {
			return err
		}
		fmt.Fprintln(env.Out, "The passphrase has been removed.")
		place, err := datakey.Where(dir)
		if place == datakey.InFile {
			fmt.Fprintln(env.Out,
				"No system keyring is available, so anybody with access to the directory can now read the data.")
		}
		return err
	}
	next, err := newPassphrase(ctx, env, "New passphrase: ")
	if err != nil {
		return err
	}
	if err := a.SetPassphrase(dir, next); err != nil {
		return err
	}
	fmt.Fprintln(env.Out,
		"The new passphrase is set. If you forget it, the data is lost.\n"+
			"An older copy of key.json can still unlock the data without the new passphrase.\n"+
			"A node that starts without a window or a terminal now needs --passphrase-file FILE.\n"+
			"If the node already uses such a file, put the new passphrase in it, or the node will not start again.")
	return nil
}

// newPassphrase reads a new passphrase. On a terminal, it asks a second time to confirm.
func newPassphrase(ctx context.Context, env command.Env, prompt string) (string, error) {
	next, err := env.ReadPassphrase(ctx, prompt)
	if err != nil || !command.IsTerminal(env.In) {
		return next, err
	}
	again, err := env.ReadPassphrase(ctx, "Repeat the passphrase: ")
	if err == nil && again != next {
		err = chat.Errorf(chat.CodeInvalid, "The passphrases do not match.").WithHint("Nothing was changed.")
	}
	return next, err
}
