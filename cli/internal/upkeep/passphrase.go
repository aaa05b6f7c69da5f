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
		Short: "Set, change or remove the passphrase that opens the data",
		Long: "Set, change or remove the passphrase that opens the data. A node may run meanwhile.\n" +
			"Without a terminal, stdin has the passphrase now, if there is one, and then the new one, each on a line.",
	}
	command.PathFlag(cmd, &data, "data", command.DefaultData(), "the data in this `DIR`")
	cmd.Flags().BoolVar(&remove, "remove", false, "let the data open without a passphrase")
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
			WithHint("Start Tertulia there first.")
	}
	a := datakey.Access{Keyring: env.Build.Keyring}
	if place == datakey.Passphrase {
		a.Passphrase, err = env.ReadPassphrase(ctx, "Passphrase now: ")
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
		fmt.Fprintln(env.Out, "The data opens without a passphrase now.")
		place, err := datakey.Where(dir)
		if place == datakey.InFile {
			fmt.Fprintln(env.Out, "There is no keyring here, so anybody who has the directory can read the data from now on.")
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
	fmt.Fprintln(env.Out, "The data opens with the new passphrase now. If you forget it, the data is lost.\n"+
		"An older copy of key.json still opens the data with what it needed then.\n"+
		"A node that starts without a window or a terminal now needs --passphrase-file FILE.\n"+
		"If it has such a file already, write the new passphrase into it: with the old one it will not start again.")
	return nil
}

// newPassphrase reads a new passphrase. On a terminal, it asks a second time to confirm.
func newPassphrase(ctx context.Context, env command.Env, prompt string) (string, error) {
	next, err := env.ReadPassphrase(ctx, prompt)
	if err != nil || !command.IsTerminal(env.In) {
		return next, err
	}
	again, err := env.ReadPassphrase(ctx, "Once more: ")
	if err == nil && again != next {
		err = chat.Errorf(chat.CodeInvalid, "The two are not the same.").WithHint("Nothing was changed.")
	}
	return next, err
}
