package cli

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"tertulia/chat"
	"tertulia/node"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

// access returns what can open the data: the keyring, where there is one, and the
// passphrase in a file, unless its name is "".
func (p program) access(file string) (datakey.Access, error) {
	a := datakey.Access{Keyring: p.build.Keyring}
	if file == "" {
		return a, nil
	}
	var err error
	a.Passphrase, err = readPassphraseFile(file)
	return a, err
}

func readPassphraseFile(name string) (string, error) {
	passphrase, err := readSecret("passphrase", name)
	if err == nil && passphrase == "" {
		err = chat.Errorf(chat.CodeInvalid, "There is no passphrase in %s.", name)
	}
	return passphrase, err
}

func (p program) passphraseCommand() *cobra.Command {
	var data string
	var remove bool
	cmd := &cobra.Command{
		Use:   "passphrase",
		Short: "Set, change or remove the passphrase that opens the data",
		Long: "Set, change or remove the passphrase that opens the data. A node may run meanwhile.\n" +
			"Without a terminal, stdin has the passphrase now, if there is one, and then the new one, each on a line.",
	}
	pathFlag(cmd, &data, "data", defaultData(), "the data in this `DIR`")
	cmd.Flags().BoolVar(&remove, "remove", false, "let the data open without a passphrase")
	cmd.RunE = p.action(func(ctx context.Context, _ []string) error {
		if err := checkData(data); err != nil {
			return err
		}
		dir, err := filepath.Abs(data)
		if err != nil {
			return err
		}
		return p.setPassphrase(ctx, dir, remove)
	})
	return cmd
}

func (p program) setPassphrase(ctx context.Context, dir string, remove bool) error {
	place, err := datakey.Where(dir)
	if err != nil {
		return err
	}
	encrypted, err := storage.Encrypted(dir)
	if err != nil {
		return err
	}
	if place == "" && !encrypted {
		return chat.Errorf(chat.CodeNotFound, "There is no encrypted data in %s yet.", dir).WithHint("Start Tertulia there first.")
	}
	a := datakey.Access{Keyring: p.build.Keyring}
	if place == datakey.Passphrase {
		if a.Passphrase, err = p.readPassphrase(ctx, "Passphrase now: "); err != nil {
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
		fmt.Fprintln(p.out, "The data opens without a passphrase now.")
		place, err := datakey.Where(dir)
		if place == datakey.InFile {
			fmt.Fprintln(p.out, "There is no keyring here, so anybody who has the directory can read the data from now on.")
		}
		return err
	}
	next, err := p.newPassphrase(ctx, "New passphrase: ")
	if err != nil {
		return err
	}
	if err := a.SetPassphrase(dir, next); err != nil {
		return err
	}
	fmt.Fprintln(p.out, "The data opens with the new passphrase now. If you forget it, the data is lost.\n"+
		"An older copy of key.json still opens the data with what it needed then.\n"+
		"A node that starts without a window or a terminal now needs --passphrase-file FILE.\n"+
		"If it has such a file already, write the new passphrase into it: with the old one it will not start again.")
	return nil
}

// newPassphrase reads a passphrase, from a terminal twice.
func (p program) newPassphrase(ctx context.Context, prompt string) (string, error) {
	next, err := p.readPassphrase(ctx, prompt)
	if err != nil || !isTerminal(p.in) {
		return next, err
	}
	again, err := p.readPassphrase(ctx, "Once more: ")
	if err == nil && again != next {
		err = chat.Errorf(chat.CodeInvalid, "The two are not the same.").WithHint("Nothing was changed.")
	}
	return next, err
}

// readPassphrase reads a line, which a terminal does not show.
func (p program) readPassphrase(ctx context.Context, prompt string) (text string, err error) {
	if isTerminal(p.in) {
		fd := int(p.in.(*os.File).Fd())
		shown, _ := term.GetState(fd)
		fmt.Fprint(p.err, prompt)
		text, err = unlessEnded(ctx, func() (string, error) {
			b, err := term.ReadPassword(fd)
			return string(b), err
		})
		term.Restore(fd, shown) //nolint:errcheck // there is nothing left to try
		fmt.Fprintln(p.err)
	} else {
		text, err = readLine(ctx, p.in)
	}
	if errors.Is(err, bufio.ErrTooLong) || len(text) >= maxSecretBytes { // with the end of its line, a file could not have it
		return "", chat.Errorf(chat.CodeInvalid, "A passphrase is shorter than %d bytes.", maxSecretBytes).WithHint("Nothing was changed.")
	}
	if errors.Is(err, io.EOF) || err == nil && strings.TrimSpace(text) == "" {
		err = chat.Errorf(chat.CodeInvalid, "No passphrase was entered.").WithHint("Nothing was changed.")
	}
	return text, err
}

// unlock has a person enter the passphrase to the data where it is needed. It returns
// false when the person gave up. A headless node asks at its terminal, if it has one.
// Otherwise a window asks, in a process of its own: the toolkit runs once in each.
func (p program) unlock(ctx context.Context, cfg *node.Config, headless bool) (bool, error) {
	place, err := datakey.Where(cfg.Dir)
	if err != nil || place != datakey.Passphrase || cfg.Access.Passphrase != "" {
		return err == nil, err
	}
	if headless {
		if isTerminal(p.in) {
			cfg.Access.Passphrase, err = p.readPassphrase(ctx, "Passphrase: ")
		}
		if ctx.Err() != nil {
			err = nil
		}
		return err == nil && ctx.Err() == nil, err
	}
	own, err := os.Executable()
	if err != nil {
		return false, err
	}
	ask := exec.CommandContext(ctx, own, "unlock", "--data", cfg.Dir)
	ask.Stderr = p.err
	answer, err := ask.Output()
	if err != nil && ctx.Err() == nil {
		return false, fmt.Errorf("ask for the passphrase: %w", err)
	}
	cfg.Access.Passphrase = strings.TrimSuffix(string(answer), "\n")
	return cfg.Access.Passphrase != "", nil
}

// unlockCommand is what unlock starts. It prints the passphrase.
func (p program) unlockCommand() *cobra.Command {
	var data string
	cmd := &cobra.Command{Use: "unlock", Hidden: true}
	cmd.Flags().StringVar(&data, "data", "", "")
	cmd.RunE = p.action(func(context.Context, []string) error {
		if err := p.build.mayOpenWindow(); err != nil {
			return err
		}
		passphrase, err := p.build.AskPassphrase(data, func(entered string) error {
			_, err := datakey.Access{Passphrase: entered}.Open(data, false)
			return err
		})
		if err != nil {
			return err
		}
		_, err = fmt.Fprintln(p.out, passphrase)
		return err
	})
	return cmd
}
