package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/user"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/adrg/xdg"
	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/systemd"
	"tertulia/client/terminal"
)

// Exit statuses.
const (
	exitDone        = 0
	exitFailed      = 1   // it could not be done
	exitUsage       = 2   // wrong usage
	exitInterrupted = 130 // as shells have it for Ctrl+C
)

// run runs the command that args name and returns the exit status.
func (p program) run(ctx context.Context, args []string) int {
	p.node = nodeIn(args)
	root := p.rootCommand()
	root.SetArgs(args)
	root.SetIn(p.in)
	root.SetOut(p.out)
	root.SetErr(p.err)
	err := root.ExecuteContext(ctx)
	if err := systemd.HandBack(systemd.StateDirectory); err != nil {
		p.tell(fmt.Sprintf("The service may not be able to read all of its data: %v.", err), "Run: sudo chown -R --reference="+systemd.StateDirectory+" "+systemd.StateDirectory+"/")
	}
	if err == nil {
		return exitDone
	}
	if errors.Is(err, terminal.ErrRefused) || errors.Is(err, errUnsound) {
		return exitFailed
	}
	if ctx.Err() != nil && errors.Is(err, context.Canceled) {
		return exitInterrupted // a person who did that knows why
	}
	message, hint := terminal.Words(err)
	p.tell(message, hint)
	if _, ok := errors.AsType[inFile](err); ok {
		return exitFailed
	}
	switch chat.CodeOf(err) {
	case chat.CodeInvalid, chat.CodeLater:
		return exitUsage
	case chat.CodeNotFound, chat.CodeAmbiguous, chat.CodeConflict, chat.CodeExpired, chat.CodeForbidden,
		chat.CodeUnreachable, chat.CodeDisk, chat.CodeBusy, chat.CodeInternal:
	}
	return exitFailed
}

// tell writes a message for people to stderr.
func (p program) tell(message, hint string) {
	fmt.Fprintln(p.err, terminal.Escape(p.named(message)))
	if hint != "" {
		fmt.Fprintln(p.err, "hint: "+terminal.Escape(p.named(hint)))
	}
}

// action returns do as a command runs it: flags that were not given take their values
// from the environment first.
func (p program) action(do func(ctx context.Context, args []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		if err := settle(cmd.Flags(), p.getenv, nil); err != nil {
			return err
		}
		return do(cmd.Context(), args)
	}
}

func (p program) rootCommand() *cobra.Command {
	root := p.nodeCommand()
	root.SilenceErrors = true
	root.SilenceUsage = true
	root.Version = p.build.String()
	root.SetVersionTemplate("{{.Version}}\n")
	root.CompletionOptions.HiddenDefaultCmd = true
	root.AddCommand(
		p.chatCommand(),
		p.statusCommand(),
		p.historyCommand(),
		p.searchCommand(),
		p.inviteCommand(),
		p.devicesCommand(),
		p.attachLinkCommand(),
		p.webhookCommand(),
		p.roomsCommand(),
		p.membersCommand(),
		p.pictureCommand(),
		p.spaceCommand(),
		p.backupCommand(),
		p.restoreCommand(),
		p.exportCommand(),
		p.importCommand(),
		p.verifyCommand(),
		p.passphraseCommand(),
		p.doctorCommand(),
		p.serviceCommand(),
		p.unlockCommand(),
		p.benchCommand(),
		p.versionCommand(),
	)
	root.SetHelpCommand(helpCommand())
	explainUsage(root)
	return root
}

// defaultData returns the directory where this system keeps data of programs, or ""
// when the user has no home directory. For root it is that of the computer's service, if
// there is one.
func defaultData() string {
	if _, err := os.Stat(systemd.StateDirectory); err == nil && os.Geteuid() == 0 {
		return systemd.StateDirectory
	}
	if _, err := os.UserHomeDir(); err != nil && os.Getenv("XDG_DATA_HOME") == "" {
		return ""
	}
	return filepath.Join(xdg.DataHome, "tertulia")
}

// checkData returns an error when dir cannot be a data directory.
func checkData(dir string) error {
	if dir == "" && defaultData() != "" {
		return chat.Errorf(chat.CodeInvalid, "--data is empty.").WithHint("Name a directory with --data DIR, or leave it out.")
	}
	if dir == "" {
		return chat.Errorf(chat.CodeInvalid, "There is no home directory to keep data in.").WithHint("Name a directory with --data DIR, or set HOME.")
	}
	info, err := os.Stat(dir)
	if err == nil && !info.IsDir() || errors.Is(err, syscall.ENOTDIR) {
		return chat.Errorf(chat.CodeInvalid, "%s is not a directory.", dir).WithHint("Name another with --data DIR.")
	}
	return nil
}

// systemUsername is the name of the operating system's user.
func systemUsername() string {
	name := os.Getenv("USER")
	if u, err := user.Current(); err == nil {
		name = u.Username
	}
	name = name[strings.LastIndexByte(name, '\\')+1:] // DOMAIN\user
	if name == "" {
		return "somebody"
	}
	return name
}
