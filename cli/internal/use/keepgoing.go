package use

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/locale/words"
)

func roomKeepGoingCommand(env command.Env) *cobra.Command {
	var settle bool
	cmd := &cobra.Command{
		Use:   "keep-going NAME [on|off]",
		Short: "Show or set whether this computer, which stays on, keeps a group going",
		Long: `With "on", this node keeps all files of the group within the quota of tertulia space carry,
and answers more of its invites. Members who are never online together then reach each other
through it. Use it on a computer that stays on, with --internet if the members are elsewhere.

If this node is an administrator or settles the order, it also holds the direct messages
between the members. It cannot read them, but sees who writes to whom. With "off", it deletes
those messages; their senders still have them.`,
		Example: "  tertulia rooms keep-going family on --settle",
	}
	flags := addClientFlags(cmd)
	cmd.Flags().BoolVar(&settle, "settle", false,
		`with "on", also settle the order here, so that no message becomes final while this computer is off`)
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, room string, args []string) error {
		k, err := changeKeeping(ctx, c, chat.KeepOptions{Room: room, Settle: settle}, args)
		if err != nil {
			return err
		}
		if flags.json {
			return jsonline.Write(env.Out, map[string]any{
				"room_id":       room,
				"on":            k.On,
				"settles":       k.Settles,
				"settles_later": k.SettlesLater,
				"awaited":       append([]string{}, k.Awaited...),
				"holds_direct":  k.HoldsDirect,
				"mailbox_port":  k.MailboxPort,
				"file_bytes":    k.FileBytes,
				"reach":         k.Reach.Scope,
				"others":        append([]string{}, k.Others...),
			})
		}
		for _, line := range words.Keeping(&k) {
			fmt.Fprintln(env.Out, terminal.Escape(env.Adapt(line)))
		}
		return nil
	})
	return cmd
}

// changeKeeping applies the optional argument "on" or "off", and returns the resulting state.
func changeKeeping(ctx context.Context, c *client.Client, o chat.KeepOptions, args []string) (chat.Keeping, error) {
	o.On = len(args) > 0 && args[0] == "on"
	switch {
	case len(args) > 0 && !o.On && args[0] != "off":
		return chat.Keeping{}, chat.Errorf(chat.CodeInvalid, "The value must be on or off, not %q.", args[0])
	case o.Settle && !o.On:
		return chat.Keeping{}, chat.Errorf(chat.CodeInvalid, "--settle needs the value on.")
	case len(args) == 0:
		return c.Keeping(ctx, o.Room)
	}
	return c.KeepGoing(ctx, o)
}
