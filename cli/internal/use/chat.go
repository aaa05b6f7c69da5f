package use

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
)

// defaultWait is the default of --wait. It limits how long a non-interactive `chat` waits for a join, and how
// long `chat` waits after its input ends for messages to be sent (or final, with --until final).
const defaultWait = 10 * time.Second

func chatCommand(env command.Env) *cobra.Command {
	var cfg terminal.Config
	var until string
	cmd := &cobra.Command{
		Use:   "chat",
		Short: "Chat in a room of a running node",
		Long: "Chat in a room of a running node. Each line of stdin is sent as a message; /help lists the commands.\n" +
			"With --json, events are printed to stdout, one per line, and a line of stdin can be\n" +
			"{\"text\":\"…\",\"client_id\":\"…\",\"reply_to\":\"ID\"}.",
	}
	flags := addClientFlags(cmd)
	roomArgument(cmd, &cfg.Room)
	cmd.Flags().StringVar(&cfg.Username, "username", "",
		"the `NAME` to chat under; empty = your name on this node, or else your login name")
	cmd.Flags().BoolVar(&cfg.Bot, "bot", false, "mark the sender as a bot, which others see next to the name")
	cmd.Flags().BoolVar(&cfg.Quiet, "quiet", false, "print only errors, for example in a cron job")
	command.DurationFlag(cmd, &cfg.Wait, "wait", defaultWait,
		"`TIME` to wait before exiting for unfinished commands and messages, except active file transfers; "+
			"in scripts, also the time to wait for a room to be joined")
	cmd.Flags().StringVar(&until, "until", "sent",
		"the state that every message must reach before the command exits: sent or final")
	cmd.Flags().BoolVar(&cfg.Follow, "follow", false, "keep printing new messages after stdin ends")
	cmd.Flags().Uint64Var(&cfg.From, "from", 0, "first print the final messages, starting at this `INDEX`")
	cmd.RunE = env.Action(func(ctx context.Context, _ []string) error {
		switch until {
		case "sent":
		case "final":
			cfg.UntilFinal = true
		default:
			return chat.Errorf(chat.CodeInvalid, "--until must be `sent` or `final`, not `%s`.", until)
		}
		wantsMessages := flags.json || cfg.Follow || cmd.Flags().Changed("from")
		if cfg.Quiet && wantsMessages {
			return chat.Errorf(chat.CodeInvalid,
				"--quiet prints no messages, so it cannot be combined with --json, --follow or --from.")
		}
		c, err := flags.open(ctx)
		if err != nil {
			return err
		}
		defer c.Close()
		cfg.Room, err = roomID(ctx, env, c, cfg.Room)
		if err != nil {
			return err
		}
		cfg.Username, err = chatUsername(ctx, c, cfg.Room, cfg.Username, cfg.Bot)
		if err != nil {
			return err
		}
		if flags.remote != nil {
			if err := flags.remote.KeepUnsent(); err != nil {
				return err
			}
		}
		cfg.In = env.In
		cfg.Out = env.Out
		cfg.JSON = flags.json
		cfg.Width = terminalWidth(env.Out)
		cfg.Advice = env.Adapt
		if !flags.json && !cfg.Quiet {
			cfg.Console = console(env)
		}
		cfg.Colour = useColour(cfg.Width)
		cfg.Replay = cmd.Flags().Changed("from")
		if !flags.json && !cfg.Quiet {
			if !cfg.Bot && flags.remote == nil {
				tellOfSystemName(ctx, env, c, cfg.Room, cfg.Username)
			}
			tellCauses(ctx, env, c, cfg.Room)
		}
		if err = terminal.Run(ctx, c, cfg); err != nil && cfg.Quiet {
			tellCauses(ctx, env, c, cfg.Room)
		}
		return err
	})
	return cmd
}

// tellCauses prints the warnings that may explain why a room's messages are not delivered. It prints nothing
// if the node is unreachable.
func tellCauses(ctx context.Context, env command.Env, c *client.Client, room string) {
	view, _ := c.View(ctx)
	for _, w := range view.Warnings {
		if w.RoomID == "" || w.RoomID == room {
			env.Tell(terminal.WarningWords(w))
		}
	}
}
