package upkeep

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/adrg/xdg"
	"github.com/natefinch/atomic"
	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/cli/systemd"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/file/bounded"
	"tertulia/internal/file/userfile"
)

// serviceFlags select the systemd unit and the settings of its node.
type serviceFlags struct {
	system, user bool
	data         string
	config       string
	phrase       string
	replace      bool
	print        bool
}

func serviceCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{Use: "service", Short: "Run a node as a systemd service that starts with the computer"}
	cmd.RunE = func(*cobra.Command, []string) error { return cmd.Help() }
	var f serviceFlags
	add := func(use, short string, do func(context.Context, service) error) *cobra.Command {
		sub := &cobra.Command{Use: use, Short: short}
		sub.Flags().BoolVar(&f.system, "system", false, "use the system-wide service; the default for root")
		sub.Flags().BoolVar(&f.user, "user", false,
			"use this user's own service; the default for users other than root")
		sub.RunE = env.Action(func(ctx context.Context, _ []string) error {
			if _, err := os.Stat("/run/systemd/system"); err != nil && !f.print { // see sd_booted(3)
				none := chat.Errorf(chat.CodeNotFound, "This computer does not run systemd.")
				if use == "install" {
					dataDir := cmp.Or(f.data, command.DefaultData(), "DIR")
					args := append([]string{env.Name}, nodeArguments(dataDir, f.config, f.phrase)...)
					return none.WithHint("Configure your init system to run: %s", strings.Join(args, " "))
				}
				return none
			}
			s, err := newService(env, &f)
			if err != nil {
				return err
			}
			return do(ctx, s)
		})
		cmd.AddCommand(sub)
		return sub
	}
	install := add("install", "Install the systemd unit, and start the node now and whenever the computer starts",
		func(ctx context.Context, s service) error { return s.install(ctx) })
	command.PathFlag(install, &f.data, "data", "",
		"store all data in this `DIR`; empty = the setting in --config, or else "+systemd.StateDirectory+
			", or the user's default data directory for a user service")
	command.ShareSetting(install, "data") // the unit always has --data, which would override the file
	command.PathFlag(install, &f.config, "config", "", "make the node read its settings from this TOML `FILE`")
	command.PathFlag(install, &f.phrase, "passphrase-file", "",
		"make the node unlock its data with the passphrase in this `FILE`")
	install.Flags().BoolVar(&f.replace, "replace", false,
		"overwrite an existing unit file, discarding any changes made to it")
	install.Flags().BoolVar(&f.print, "print", false, "print the unit file and change nothing")
	add("uninstall",
		"Stop the node and remove the systemd unit; the data is kept", func(ctx context.Context, s service) error {
			return s.uninstall(ctx)
		})
	add("status",
		"Show the systemd status of the node, and its latest log lines", func(ctx context.Context, s service) error {
			if s.systemctl(ctx, "status", systemd.Name) != nil {
				return terminal.ErrRefused // not running; systemctl has printed that
			}
			return nil
		})
	return cmd
}

// service is a unit of systemd.
type service struct {
	env command.Env
	*serviceFlags
	file string // path of the unit file
}

// newService chooses between the system unit and the user unit, and checks permissions.
func newService(env command.Env, f *serviceFlags) (service, error) {
	if f.system && f.user {
		return service{}, chat.Errorf(chat.CodeInvalid, "--system and --user cannot be used together.")
	}
	f.system = f.system || !f.user && os.Geteuid() == 0
	s := service{env: env, serviceFlags: f, file: filepath.Join(xdg.ConfigHome, "systemd/user", systemd.Name)}
	if f.system {
		s.file = filepath.Join("/etc/systemd/system", systemd.Name)
	}
	if f.print {
		return s, nil
	}
	if f.system && os.Geteuid() != 0 {
		return s, chat.Errorf(chat.CodeForbidden, "Only root can change system-wide services.").
			WithHint("Use sudo, or add --user for a service under your own account.")
	}
	return s, nil
}

// packaged reports whether systemd uses the unit installed by the server package.
func (s service) packaged() bool {
	_, ofPackage := os.Stat(systemd.PackagedFile)
	_, own := os.Stat(s.file)
	return s.system && ofPackage == nil && own != nil
}

func (s service) install(ctx context.Context) error {
	unit, err := s.unit()
	if err != nil {
		return err
	}
	text := unit.String()
	if s.print {
		_, err := fmt.Fprint(s.env.Out, text)
		return err
	}
	if s.packaged() {
		return chat.Errorf(chat.CodeConflict, "The service is already installed by the Tertulia package.").
			WithHint("Its settings are in /etc/tertulia.toml. Start it with: sudo systemctl enable --now tertulia")
	}
	old, err := bounded.ReadFile(s.file, bounded.SmallFile)
	switch {
	case err == nil && string(old) != text && !s.replace:
		return chat.Errorf(chat.CodeConflict, "%s already exists with different content.", s.file).
			WithHint("To overwrite the file and discard any changes made to it, add --replace.")
	case err != nil && !errors.Is(err, os.ErrNotExist):
		return &chat.Error{
			Code:    chat.CodeDisk,
			Message: fmt.Sprintf("%s cannot be read.", s.file),
			Hint:    command.ReadHint(err),
			Err:     err,
		}
	}
	if err = os.MkdirAll(filepath.Dir(s.file), 0o755); err == nil {
		err = atomic.WriteFile(s.file, strings.NewReader(text))
	}
	if err == nil {
		err = os.Chmod(s.file, 0o644)
	}
	if err != nil {
		return &chat.Error{Code: chat.CodeDisk, Message: fmt.Sprintf("%s cannot be written.", s.file), Err: err}
	}
	fmt.Fprintf(s.env.Out, "Wrote %s\n", s.file)
	for _, args := range [][]string{{"daemon-reload"}, {"enable", systemd.Name}, {"restart", systemd.Name}} {
		if err := s.systemctl(ctx, args...); err != nil {
			return err
		}
	}
	fmt.Fprintf(s.env.Out, "The node is running, and will start with the computer. Its data is in %s\n\n", s.data)
	where := ""
	if s.data != command.DefaultData() {
		where = " --data " + client.ShellWord(s.data)
	}
	name := s.env.Name
	if s.system {
		name = "sudo " + name
	}
	fmt.Fprintf(s.env.Out, "Check its status:  %s status%s\n", name, where)
	fmt.Fprintf(s.env.Out, "Invite others:     %s invite%s\n", name, where)
	if s.system {
		fmt.Fprintln(s.env.Out, "Read its log:      sudo journalctl -u tertulia")
		return nil
	}
	fmt.Fprintln(s.env.Out, "Read its log:      journalctl --user -u tertulia")
	fmt.Fprintln(s.env.Out, "Keep the node running while you are logged out: loginctl enable-linger")
	return nil
}

// unit builds the systemd unit from the flags and the path of this executable.
func (s service) unit() (systemd.Unit, error) {
	u := systemd.Unit{System: s.system}
	own, err := os.Executable()
	if err != nil {
		return u, fmt.Errorf("find this program: %w", err)
	}
	for _, path := range []*string{&s.data, &s.config, &s.phrase} {
		if *path == "" {
			continue
		}
		*path, err = filepath.Abs(*path)
		if err != nil {
			return u, err
		}
		if _, err := os.Stat(*path); err != nil && path != &s.data {
			return u, &chat.Error{
				Code:    chat.CodeInvalid,
				Message: fmt.Sprintf("%s cannot be read.", *path),
				Hint:    command.ReadHint(err),
				Err:     err,
			}
		}
	}
	if err := cmp.Or(userfile.NoFolder(s.config), userfile.NoFolder(s.phrase)); err != nil {
		return u, err
	}
	phrase := s.phrase
	switch {
	case !s.system && s.data == "":
		s.data = command.DefaultData()
	case s.system:
		if !worldExecutable(own) {
			return u, chat.Errorf(chat.CodeInvalid, "The service runs as another user, who cannot access %s.", own).
				WithHint("Copy the program first: install %s /usr/local/bin/tertulia", own)
		}
		if s.data == "" || s.data == systemd.StateDirectory {
			s.data = systemd.StateDirectory
		} else if u.User, err = systemd.Owner(s.data); err != nil || u.User == "root" {
			return u, chat.Errorf(chat.CodeInvalid,
				"%s must belong to a user other than root, because the service runs as that user.", s.data).
				WithHint(
					"Change the owner (chown -R USER %s), or move the directory to %s and omit --data.",
					s.data, systemd.StateDirectory)
		} else {
			u.Data = s.data
		}
		u.Passphrase = s.phrase
		if s.phrase != "" {
			phrase = systemd.PassphraseCopy
		}
	}
	u.Command = append([]string{own}, nodeArguments(s.data, s.config, phrase)...)
	return u, nil
}

// nodeArguments returns the arguments that start the node of a service.
func nodeArguments(data, config, phrase string) []string {
	args := []string{"--headless", "--data", data}
	if config != "" {
		args = append(args, "--config", config)
	}
	if phrase != "" {
		args = append(args, "--passphrase-file", phrase)
	}
	return args
}

// worldExecutable reports whether every user can run the program at path.
func worldExecutable(path string) bool {
	for {
		info, err := os.Stat(path)
		if err != nil || info.Mode()&0o001 == 0 {
			return false
		}
		if path == filepath.Dir(path) {
			return true
		}
		path = filepath.Dir(path)
	}
}

func (s service) uninstall(ctx context.Context) error {
	if s.packaged() {
		return chat.Errorf(chat.CodeConflict,
			"The service was installed by the Tertulia package, so this command cannot remove it.").
			WithHint("To stop and disable the service: sudo systemctl disable --now tertulia")
	}
	if _, err := os.Stat(s.file); err != nil {
		return &chat.Error{Code: chat.CodeNotFound, Message: fmt.Sprintf(
			"The service is not installed: %s was not found.", s.file), Err: err}
	}
	if err := s.systemctl(ctx, "disable", "--now", systemd.Name); err != nil {
		return err
	}
	if err := os.Remove(s.file); err != nil {
		return &chat.Error{Code: chat.CodeDisk, Message: fmt.Sprintf("%s cannot be removed.", s.file), Err: err}
	}
	fmt.Fprintf(s.env.Out, "Removed %s. The data was not deleted.\n", s.file)
	return s.systemctl(ctx, "daemon-reload")
}

// systemctl prints a systemctl command and runs it.
func (s service) systemctl(ctx context.Context, args ...string) error {
	if !s.system {
		args = append([]string{"--user"}, args...)
	}
	line := "systemctl " + strings.Join(args, " ")
	fmt.Fprintln(s.env.Out, "Running: "+line)
	cmd := exec.CommandContext(ctx, "systemctl", args...)
	cmd.Stdout, cmd.Stderr = s.env.Out, s.env.Err
	if err := cmd.Run(); err != nil {
		return &chat.Error{
			Code:    chat.CodeInternal,
			Message: fmt.Sprintf("`%s` failed.", line),
			Hint:    "See the log for the cause: " + s.env.Name + " service status",
			Err:     err,
		}
	}
	return nil
}
