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
		Short: "Talk in a room of a running node",
		Long: "Talk in a room of a running node. Every line of stdin is a message; /help lists the commands.\n" +
			"With --json, stdout carries one event a line, and a line of stdin may be\n" +
			"{\"text\":\"…\",\"client_id\":\"…\",\"reply_to\":\"ID\"}.",
	}
	flags := addClientFlags(cmd)
	roomArgument(cmd, &cfg.Room)
	cmd.Flags().StringVar(&cfg.Username, "username", "", "the `NAME` to talk under; empty = that of the node's person, else the system's")
	cmd.Flags().BoolVar(&cfg.Bot, "bot", false, "a program writes: others see a mark beside its name")
	cmd.Flags().BoolVar(&cfg.Quiet, "quiet", false, "print only what goes wrong, as for cron")
	command.DurationFlag(cmd, &cfg.Wait, "wait", defaultWait,
		"`TIME` to wait at the end for what is not done or not final, apart from files that move; programs also wait that long for a room that is being joined")
	cmd.Flags().StringVar(&until, "until", "sent", "what every line waits for at the end: sent or final")
	cmd.Flags().BoolVar(&cfg.Follow, "follow", false, "go on listening after the end of stdin")
	cmd.Flags().Uint64Var(&cfg.From, "from", 0, "first show the final messages from this `INDEX` on")
	cmd.RunE = env.Action(func(ctx context.Context, _ []string) error {
		switch until {
		case "sent":
		case "final":
			cfg.UntilFinal = true
		default:
			return chat.Errorf(chat.CodeInvalid, "--until is `sent` or `final`, not `%s`.", until)
		}
		wantsMessages := flags.json || cfg.Follow || cmd.Flags().Changed("from")
		if cfg.Quiet && wantsMessages {
			return chat.Errorf(chat.CodeInvalid, "--quiet prints no messages, so it does not go with --json, --follow or --from.")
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
