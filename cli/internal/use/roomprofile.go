package use

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
)

func roomDescribeCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "describe NAME [TEXT]",
		Short: "Show or set a room's description",
		Long:  `Without a text, shows the description. An administrator can set it, or remove it with "".`,
	}
	flags := addClientFlags(cmd)
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, id string, args []string) error {
		if len(args) > 0 {
			if err := c.SetRoomDescription(ctx, id, args[0]); err != nil {
				return err
			}
		}
		room, err := c.Room(ctx, id)
		switch {
		case err != nil:
			return err
		case flags.json:
			return jsonline.Write(env.Out, map[string]any{
				"room":        room.Name,
				"room_id":     room.ID,
				"description": room.Description,
			})
		case room.Description == "":
			fmt.Fprintf(env.Out, "%s has no description.\n", terminal.Escape(room.Name))
		}
		for line := range strings.Lines(room.Description) {
			fmt.Fprintln(env.Out, terminal.Escape(strings.TrimRight(line, "\r\n")))
		}
		return nil
	})
	return cmd
}

func roomPictureCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "picture NAME FILE|off",
		Short: "Set or remove a room's picture",
		Long: "The JPEG, PNG or GIF is cropped to its centre and scaled down. " +
			"Only an administrator can change the picture.",
	}
	flags := addClientFlags(cmd)
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, id string, args []string) error {
		var jpeg []byte
		done := "%s has no picture now.\n"
		room, err := c.Room(ctx, id)
		if err == nil && args[0] != "off" {
			jpeg, err = readPortrait(args[0])
			done = "%s has a new picture.\n"
		}
		if err == nil {
			err = c.SetRoomPicture(ctx, id, jpeg)
		}
		if err != nil {
			return err
		}
		if flags.json {
			return jsonline.Write(env.Out, map[string]any{
				"room":    room.Name,
				"room_id": room.ID,
				"picture": jpeg != nil,
			})
		}
		_, err = fmt.Fprintf(env.Out, done, terminal.Escape(room.Name))
		return err
	})
	return cmd
}
