package cli

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/client/terminal"
)

func (p program) roomKeepCommand() *cobra.Command {
	var flags clientFlags
	cmd := &cobra.Command{
		Use:   "keep NAME TIME",
		Short: "Erase the texts of a room here after a time, as 1y or 90d; forever = never",
		Long: `Has this node erase the texts of messages that are older than TIME: 90d, 6w, 1y, or
forever to erase none. They can be read and found here no longer. Each message keeps
its place, and its encrypted form, which new members need. Other members may keep
their texts.`,
	}
	flags.add(cmd)
	cmd.RunE = p.aboutRoom(&flags, func(ctx context.Context, c *client.Client, id string, args []string) error {
		days, err := parseKeep(args[0])
		if err != nil {
			return err
		}
		room, err := c.Room(ctx, id)
		if err != nil {
			return err
		}
		settings := room.Settings
		settings.KeepDays = days
		if err := c.SetRoomSettings(ctx, id, settings); err != nil {
			return err
		}
		if days == 0 {
			fmt.Fprintf(p.out, "This node keeps all texts of %s from now on.\n", terminal.Escape(room.Name))
		} else {
			fmt.Fprintf(p.out, "This node erases the texts of %s after %d days. Other members may keep theirs.\n", terminal.Escape(room.Name), days)
		}
		return nil
	})
	return cmd
}

// parseKeep reads a time in days, weeks or years. 0 stands for ever.
func parseKeep(text string) (days int, err error) {
	if text == "forever" {
		return 0, nil
	}
	if days, ok := daysIn(text); ok && days > 0 {
		return days, nil
	}
	return 0, chat.Errorf(chat.CodeInvalid, "%q is no length of time.", text).WithHint("Write 90d, 6w, 1y or forever.")
}

const maxDays = 100 * 365 // of a time that somebody writes

// daysIn reads a number of days, weeks or years.
func daysIn(text string) (days int, ok bool) {
	for unit, length := range map[string]int{"d": 1, "w": 7, "y": 365} {
		if number, found := strings.CutSuffix(text, unit); found {
			n, err := strconv.ParseUint(number, 10, 16)
			days = int(n) * length
			return days, err == nil && days <= maxDays
		}
	}
	return 0, false
}
