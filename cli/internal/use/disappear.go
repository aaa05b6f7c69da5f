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

var timerLimits = fmt.Sprintf(`Each person has a message for the whole time, from when it reaches their computer.
A phone shows it only during that time; you are warned if its user missed it.
For a computer that is away, members and mailboxes keep it encrypted for %s; a
computer that is off or alone erases that copy later.
Polls, other cards and minutes stay. Nothing can erase copies, forwarded messages,
screenshots, backups, exports, or what a modified program keeps.`, jsonline.TimerWords(chat.DeliveryLimit))

func roomDisappearCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "disappear NAME [TIME|off]",
		Short: "Make new messages disappear for everybody after a time",
		Long: `Makes the messages that are written from now on disappear for everybody after a
time from 5 seconds to 365 days, such as 1h, 1d or 1w. Their files go with them.
Earlier messages keep the timer that they were written under, also after "off".
Without a time, shows the setting. Only an administrator, or either person of a
direct conversation, can change it.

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
			fmt.Fprintf(env.Out, "These members have an older version, which keeps some or all of the messages: %s.\n", outdated)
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
