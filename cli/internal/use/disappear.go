package use

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/text/userinput"
)

var timerLimits = fmt.Sprintf(`For each person, the timer starts when the message reaches their computer.
A phone shows the message only while the timer runs; you are warned if its user missed it.
Members and mailboxes keep an encrypted copy for offline computers for %s. A computer
that is switched off or disconnected erases that copy later.
Polls, other cards and minutes do not disappear. Tertulia cannot erase copies, forwarded
messages, screenshots, backups, exports, or anything that a modified program keeps.`,
	jsonline.TimerWords(chat.DeliveryLimit))

func roomDisappearCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "disappear NAME [TIME|off]",
		Short: "Make new messages disappear for everybody after a time",
		Long: `Makes new messages and their files disappear for everybody after a time between
5 seconds and 365 days, such as 1h, 1d or 1w. Earlier messages keep the timer that
they were sent with, even after "off". Without a time, shows the current setting.
Only an administrator, or either person in a direct conversation, can change it.

` + timerLimits,
	}
	flags := addClientFlags(cmd)
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, id string, args []string) error {
		if len(args) > 0 {
			d, err := parseTimer(args[0])
			if err == nil {
				err = c.SetTimer(ctx, id, d)
			}
			if err != nil {
				return err
			}
		}
		room, err := c.Room(ctx, id)
		if err != nil {
			return err
		}
		ignoring, err := c.IgnoringTimer(ctx, id)
		switch {
		case err != nil && len(args) > 0:
			return err
		case flags.json: // a guest or an older node can still tell the setting
			return jsonline.Write(env.Out, map[string]any{
				"room":              room.Name,
				"room_id":           room.ID,
				"disappear_seconds": int(room.Timer.Seconds()),
				"ignored_by":        append([]string{}, ignoring...),
			})
		case room.Timer == 0:
			fmt.Fprintf(env.Out, "New messages in %s do not disappear.\n", terminal.Escape(room.Name))
			return nil
		}
		fmt.Fprintf(env.Out, "New messages in %s disappear after %s.\n%s\n",
			terminal.Escape(room.Name), jsonline.TimerWords(room.Timer), timerLimits)
		if len(ignoring) > 0 {
			outdated := terminal.Escape(strings.Join(ignoring, ", "))
			fmt.Fprintf(env.Out, "These members have an older version, which keeps some or all of the messages: %s.\n",
				outdated)
		}
		return nil
	})
	return cmd
}

// parseTimer parses the timer of disappearing messages. It returns 0 for "off".
func parseTimer(text string) (time.Duration, error) {
	if strings.EqualFold(text, "off") || userinput.Forever(text) {
		return 0, nil
	}
	d, err := userinput.Duration(text)
	if err != nil {
		return 0, err
	}
	return d, chat.CheckTimer(d)
}
