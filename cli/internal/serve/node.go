// Package serve runs a node. It reads the settings, sets up the API, metrics and log, and then opens the
// window or prints events. It imports neither the GUI toolkit nor the other command packages.
package serve

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/node"
	"tertulia/node/invite"
	"tertulia/storage"
	"tertulia/storage/backup"
	"tertulia/storage/datakey"
)

// nodeFlags are the settings of a node. Each is also a variable TERTULIA_… of
// the environment and a key of the file that --config names; a flag beats the
// environment, which beats the file.
type nodeFlags struct {
	headless  bool
	tray      bool
	json      bool
	config    string
	data      string
	nodeID    string
	priority  int
	port      int
	listen    []string
	dnsName   string
	bootstrap bool
	relay     bool
	mailbox   bool
	useRelay  []string
	ordering  string
	stability time.Duration
	hold      time.Duration
	join      []string
	noMDNS    bool
	noDHT     bool
	internet  bool
	seeds     []string
	phrase    string
	api       string
	tokenFile string
	metrics   string
	web       webFlags
	log       string

	// whenUp is not a flag. If set, a headless node calls it once it is ready, instead of printing events.
	whenUp func(context.Context, chat.Phones) error
}

// Command returns `tertulia` itself, which runs a node.
func Command(env command.Env, desktop Desktop) *cobra.Command {
	var f nodeFlags
	cmd := &cobra.Command{
		Use:   "tertulia",
		Short: "Group chat without a server",
		Long: "Tertulia is a group chat without a server. " +
			"Without a command, it runs a node: in a window, or with --headless.\n" +
			"Every flag can also be set as an environment variable (--node-id is TERTULIA_NODE_ID) " +
			"or as a key in the\n" +
			"--config file (node-id). Flags override the environment, which overrides the file.",
		Args: linkOrNothing,
	}
	flags := cmd.Flags()
	flags.BoolVar(&f.headless, "headless", false, "run a node without a window")
	flags.BoolVar(&f.tray, "tray", false, "start hidden in the system tray, if there is one")
	flags.BoolVar(&f.json, "json", false, "with --headless: print events to stdout as JSON lines")
	command.PathFlag(cmd, &f.config, "config", "", "read settings from this TOML `FILE`")
	command.PathFlag(cmd, &f.data, "data", command.DefaultData(), "store all data in this `DIR`")
	flags.StringVar(&f.nodeID, "node-id", "", "the node's `NAME`, fixed at the first start; empty = the host name")
	flags.IntVar(&f.priority, "priority", 0,
		"priority in leader elections; the highest wins, and the highest node id breaks a tie")
	flags.IntVar(&f.port, "port", 0, "TCP and QUIC port; 0 = reuse the port chosen at the first start")
	flags.StringArrayVar(&f.listen, "listen", nil,
		"listen on this `MULTIADDR` instead of all interfaces; may be repeated")
	flags.StringVar(&f.dnsName, "dns-name", "",
		"the DNS `NAME` of this computer, or NAME:PORT; "+
			"included in links and invites, so that members can find the node after its IP address changes")
	flags.BoolVar(&f.bootstrap, "bootstrap", false,
		"act as a bootstrap node and relay, and create the room \"lobby\" if it does not exist")
	flags.BoolVar(&f.relay, "relay", false,
		"with --headless: only relay traffic between nodes that cannot connect directly; join no room")
	flags.BoolVar(&f.mailbox, "mailbox", false,
		"with --headless: store encrypted messages and files for offline members, and act as their relay; join no room")
	flags.StringArrayVar(&f.useRelay, "use-relay", nil,
		"be reachable through the relay at this `ADDR`, which the relay prints at startup; "+
			"remembered until you pass an empty value; may be repeated")
	flags.StringVar(&f.ordering, "ordering", string(chat.Lamport),
		"ordering of the room \"lobby\" when it is created: lamport or leader")
	command.DurationFlag(cmd, &f.stability, "leader-stability", 10*time.Second,
		"how long a member must be continuously online before it can become a voter in rooms with leader ordering")
	command.DurationFlag(cmd, &f.hold, "leader-hold", 10*time.Second,
		"how long a member with higher priority must be online before it replaces the leader; "+
			"doubles if that member keeps disconnecting")
	flags.StringArrayVar(&f.join, "join", nil,
		"join a room with this `INVITE`, or read the invite from @FILE; may be repeated")
	flags.BoolVar(&f.noMDNS, "no-mdns", false, "do not look for peers on the local network")
	flags.BoolVar(&f.noDHT, "no-dht", false,
		"do not ask other Tertulia nodes for the addresses of members; --internet is a separate setting")
	flags.BoolVar(&f.internet, "internet", false,
		"find members in other networks through the public BitTorrent DHT, whose nodes see this computer's address")
	flags.StringArrayVar(&f.seeds, "internet-seed", nil,
		"join the BitTorrent DHT through `HOST:PORT` instead of the built-in seeds; does not imply --internet; "+
			"may be repeated")
	command.PathFlag(cmd, &f.phrase, "passphrase-file", "",
		"unlock the data with the passphrase in this `FILE`; also sets the passphrase if the data has none")
	flags.StringVar(&f.api, "api", "", "serve the HTTP API on this `ADDR`; empty = a unix socket in the data directory")
	command.PathFlag(cmd, &f.tokenFile, "api-token-file", "",
		"require the token in this `FILE` for API calls; needed if other computers can reach --api")
	flags.StringVar(&f.metrics, "metrics", "", "serve Prometheus metrics on this `ADDR`")
	f.web.add(cmd)
	flags.StringVar(&f.log, "log", "info",
		"log `LEVEL` (debug, info, warn, error), or levels by package: p2p=debug,room=info")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := command.ApplyConfig(cmd.Flags(), env.Getenv); err != nil {
			return err
		}
		return runNode(cmd.Context(), env, desktop, f, inviteIn(strings.Join(args, "")))
	}
	cmd.AddCommand(openCommand(env, &f), unlockCommand(env, desktop), confirmCopyCommand(env, desktop))
	return cmd
}

// linkOrNothing accepts either no arguments or a single invite, which the desktop passes when the user clicks
// a link.
func linkOrNothing(cmd *cobra.Command, args []string) error {
	if len(args) == 0 || len(args) == 1 && inviteIn(args[0]) != "" {
		return nil
	}
	return command.Unknown(cmd, args[0])
}

// inviteIn returns the invite in arg, or "". It also returns a malformed invite, so that the window can
// explain the problem.
func inviteIn(arg string) string {
	if link, err := invite.Parse(arg, time.Time{}); err == nil {
		return link.String()
	}
	if scheme, rest, ok := strings.Cut(arg, ":"); ok && strings.EqualFold(scheme, "tertulia") {
		return "tertulia:" + rest
	}
	return ""
}

// runNode opens the node and runs it until ctx ends or its window is closed. The
// window offers to accept the invite link, unless that is "". If the directory has a
// window already, runNode raises that one instead.
func runNode(ctx context.Context, env command.Env, desktop Desktop, f nodeFlags, link string) error {
	if f.headless && link != "" {
		return chat.Errorf(chat.CodeInvalid,
			"An invite link cannot be passed as an argument with --headless.").WithHint(
			"Pass the invite with --join instead.")
	}
	cfg, err := nodeConfig(env, f)
	if err != nil {
		return err
	}
	slog.SetDefault(cfg.Log) // also for what libraries print
	access, err := newGuard(f.api, f.tokenFile)
	if err != nil {
		return err
	}
	page, err := f.web.setUp(cfg.Dir, cfg.Log.With("pkg", "web"))
	if err != nil {
		return err
	}
	cfg.Web = page.place
	if f.tray && link == "" && storage.InUse(cfg.Dir) {
		slog.Info("it runs already", "dir", cfg.Dir)
		return nil
	}
	if !f.headless && storage.InUse(cfg.Dir) { // a copied directory has the address of the original's window
		if raised, err := raiseWindow(ctx, cfg.Dir, link); raised || err != nil {
			return err
		}
	}
	if !f.headless {
		if err := desktop.mayOpenWindow(); err != nil {
			return err
		}
	}
	if err := backup.Place(cfg.Dir); err != nil { // install a backup that the window unpacked before restarting
		return err
	}
	if opened, err := unlock(ctx, env, &cfg, f.headless); !opened || err != nil {
		return err
	}
	if !storage.Exists(cfg.Dir) { // check first, so that a failed first start leaves no data behind
		if err := checkPorts(f, page); err != nil {
			return err
		}
	}
	if !f.headless && desktop.AskAboutCopy != nil {
		cfg.ConfirmCopy = func(owner string) error { return askAboutCopy(ctx, env, cfg.Dir, owner) }
	}
	n, err := node.Open(cfg)
	if chat.CodeOf(err) == chat.CodeBusy && !f.headless {
		if awaitWindow(ctx, cfg.Dir, link) {
			return nil
		}
		n, err = node.Open(cfg) // by now a window that was closing has ended
	}
	if errors.Is(err, errUnanswered) {
		return nil
	}
	if errors.Is(err, errNotOwner) {
		if err = setCopyAside(cfg.Dir, time.Now()); err == nil {
			return runNode(ctx, env, desktop, f, link)
		}
	}
	err = namePassphraseFile(err, f.phrase)
	s := &server{
		env:     env,
		desktop: desktop,
		flags:   f,
		dir:     cfg.Dir,
		link:    link,
		guard:   access,
		page:    page,
		node:    n,
		log:     cfg.Log,
	}
	if err == nil {
		err = s.run(ctx)
	}
	if errors.Is(err, ErrStartEmpty) {
		err = cmp.Or(setCopyAside(cfg.Dir, time.Now()), ErrStartAnew)
	}
	if errors.Is(err, ErrStartAnew) {
		return restart()
	}
	failedBeforeWindow := err != nil && !f.headless && !s.opened
	if failedBeforeWindow && !command.IsTerminal(env.Err) { // stderr is not visible, so show a dialog
		err = errors.Join(err, desktop.ShowError(cfg.Dir, err))
	}
	return err
}

// namePassphraseFile adds the name of the passphrase file to an error about a wrong passphrase. err may be nil.
func namePassphraseFile(err error, file string) error {
	refusal, ok := errors.AsType[*chat.Error](err)
	isWrongPassphrase := ok && refusal.Code == chat.CodeForbidden
	if !isWrongPassphrase || refusal.Hint != "" || file == "" {
		return err
	}
	return refusal.WithHint("The passphrase was read from %s. If you have changed it, update that file.", file)
}

func nodeConfig(env command.Env, f nodeFlags) (node.Config, error) {
	if f.json && !f.headless {
		return node.Config{}, chat.Errorf(chat.CodeInvalid, "--json needs --headless.")
	}
	if f.tray && f.headless {
		return node.Config{}, chat.Errorf(chat.CodeInvalid, "--tray and --headless cannot be used together.")
	}
	if f.port < 0 || f.port > 65535 {
		return node.Config{}, chat.Errorf(chat.CodeInvalid, "--port must be between 0 and 65535, not %d.", f.port)
	}
	if f.stability < time.Millisecond || f.hold < time.Millisecond {
		return node.Config{}, chat.Errorf(chat.CodeInvalid,
			"--leader-stability and --leader-hold must be at least 1ms.")
	}
	if _, _, err := net.SplitHostPort(f.metrics); f.metrics != "" && err != nil {
		return node.Config{}, chat.Errorf(chat.CodeInvalid, "The --metrics address %q is invalid.", f.metrics).
			WithCause(err).
			WithHint(addressHint)
	}
	if err := checkRelay(f); err != nil {
		return node.Config{}, err
	}
	order, err := command.ParseOrder(f.ordering)
	if err != nil {
		return node.Config{}, err
	}
	log, err := newLogger(env.Err, f.log)
	if err != nil {
		return node.Config{}, err
	}
	if err := command.CheckData(f.data); err != nil {
		return node.Config{}, err
	}
	dir, err := filepath.Abs(f.data)
	if err != nil {
		return node.Config{}, &chat.Error{
			Code:    chat.CodeInvalid,
			Message: "--data is not a valid directory path.",
			Err:     err,
		}
	}
	access, err := env.Access(f.phrase)
	if err != nil {
		return node.Config{}, err
	}
	var invites []string
	for _, arg := range f.join {
		link, err := command.ReadLink(arg)
		if err != nil {
			return node.Config{}, err
		}
		invites = append(invites, link)
	}
	return node.Config{
		Dir:       dir,
		Access:    access,
		NodeID:    f.nodeID,
		Priority:  f.priority,
		Port:      f.port,
		Listen:    f.listen,
		DNSName:   f.dnsName,
		Bootstrap: f.bootstrap,
		Relay:     f.relay,
		Mailbox:   f.mailbox,
		UseRelay:  f.useRelay,
		Ordering:  order,
		Stability: f.stability,
		Hold:      f.hold,
		Join:      invites,
		NoMDNS:    f.noMDNS,
		NoDHT:     f.noDHT,
		Version:   env.Build.Version,
		Log:       log,

		Internet:      f.internet,
		InternetSeeds: f.seeds,
	}, nil
}

// checkRelay returns an error unless the flags of relays and mailboxes go together.
func checkRelay(f nodeFlags) error {
	switch {
	case f.mailbox && !f.headless:
		return chat.Errorf(chat.CodeInvalid, "--mailbox needs --headless.").
			WithHint(
				"A mailbox has no conversations to show in a window. " +
					"To add a mailbox that runs elsewhere: tertulia mailbox add LINK")
	case f.mailbox && f.relay:
		return chat.Errorf(chat.CodeInvalid, "--mailbox and --relay cannot be used together.").
			WithHint("Omit --relay: a mailbox already acts as a relay for its rooms.")
	case f.mailbox && (f.bootstrap || len(f.join) > 0):
		return chat.Errorf(chat.CodeInvalid, "A mailbox cannot create or join rooms.").
			WithHint("Omit either --mailbox, or --bootstrap and --join.")
	case f.relay && !f.headless:
		return chat.Errorf(chat.CodeInvalid, "--relay needs --headless.").
			WithHint("A relay has no conversations to show in a window.")
	case f.relay && (f.bootstrap || len(f.join) > 0):
		return chat.Errorf(chat.CodeInvalid, "A relay cannot create or join rooms.").
			WithHint("Omit either --relay, or --bootstrap and --join.")
	case f.relay && !f.mailbox && f.web.domain != "":
		return errDomainWithoutPage
	}
	return nil
}

// unlock asks for the data's passphrase if one is needed, and returns false if the user cancels. A headless
// node prompts on its terminal, if any. Otherwise a child process shows a dialog, because the GUI toolkit can
// run only once per process.
func unlock(ctx context.Context, env command.Env, cfg *node.Config, headless bool) (bool, error) {
	if headless {
		return env.Unlock(ctx, cfg.Dir, &cfg.Access)
	}
	place, err := datakey.Where(cfg.Dir)
	if err != nil || place != datakey.Passphrase || cfg.Access.Passphrase != "" {
		return err == nil, err
	}
	own, err := os.Executable()
	if err != nil {
		return false, err
	}
	ask := exec.CommandContext(ctx, own, "unlock", "--data", cfg.Dir)
	ask.Stderr = env.Err
	answer, err := ask.Output()
	if err != nil && ctx.Err() == nil {
		return false, fmt.Errorf("ask for the passphrase: %w", err)
	}
	cfg.Access.Passphrase = strings.TrimSuffix(string(answer), "\n")
	return cfg.Access.Passphrase != "", nil
}

// unlockCommand returns the hidden command that unlock runs. It shows the dialog and prints the passphrase.
func unlockCommand(env command.Env, desktop Desktop) *cobra.Command {
	var data string
	cmd := &cobra.Command{Use: "unlock", Hidden: true}
	command.PathFlag(cmd, &data, "data", "", "")
	cmd.RunE = env.Action(func(context.Context, []string) error {
		if err := desktop.mayOpenWindow(); err != nil {
			return err
		}
		passphrase, err := desktop.AskPassphrase(data, func(entered string) error {
			_, err := datakey.Access{Passphrase: entered}.Open(data, false)
			return err
		})
		if err != nil {
			return err
		}
		_, err = fmt.Fprintln(env.Out, passphrase)
		return err
	})
	return cmd
}
