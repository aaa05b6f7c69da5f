package use

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/chat/picture"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/locale/zone"
	"tertulia/internal/view/roster"
)

func devicesCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{Use: "devices", Short: "List, link and remove your devices"}
	flags := addClientFlags(cmd)
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, _ []string) error {
		devices, err := c.Devices(ctx)
		if err != nil {
			return err
		}
		return printAll(env, flags.json, devices, deviceWords, deviceLines)
	})
	cmd.AddCommand(deviceLinkCommand(env), deviceJoinCommand(env), deviceCompareCommand(env), deviceRemoveCommand(env))
	return cmd
}

func deviceLinkCommand(env command.Env) *cobra.Command {
	var username string
	cmd := &cobra.Command{
		Use:   "link",
		Short: "Print a code for linking a new device, which gets your rooms and uses your identity",
	}
	flags := addClientFlags(cmd)
	cmd.Flags().StringVar(&username, "username", "", "your `NAME`, if several people use this node")
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, _ []string) error {
		code, err := c.LinkCode(ctx, username)
		if err != nil {
			return err
		}
		line := map[string]string{"code": code}
		reach := addReach(ctx, c, code, line)
		if flags.json {
			return jsonline.Write(env.Out, line)
		}
		_, err = fmt.Fprintln(env.Out, code)
		env.Tell("Anybody with this code can read and write as you. The code works once, and expires in ten minutes.",
			"Start a node on the new device, and use the command `devices join CODE` there.")
		tellReach(env, reach)
		return err
	})
	return cmd
}

func deviceJoinCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "join CODE",
		Short: "Link this node to your other devices, with a code from one of them (or from @FILE)",
	}
	flags := addClientFlags(cmd)
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) error {
		code, err := command.ReadLink(args[0])
		if err != nil {
			return err
		}
		if err := c.LinkDevice(ctx, code); err != nil {
			return err
		}
		return tellLinked(ctx, env, c)
	})
	return cmd
}

func tellLinked(ctx context.Context, env command.Env, c *client.Client) error {
	view, err := c.View(ctx)
	if err == nil {
		env.Tell("This device is now linked to "+terminal.Escape(view.Username)+". "+
			"Keep both devices running until the rooms have synced.", "To see the progress: tertulia devices")
	}
	return err
}

func deviceRemoveCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use: "remove DEVICE",
		Short: "Remove one of your other devices from your rooms; " +
			"first download any large files that only that device has",
	}
	flags := addClientFlags(cmd)
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) error {
		devices, _ := c.Devices(ctx) // a missing warning must not prevent the removal
		if roster.IsStillLoading(devices) {
			env.Tell("This device is still loading rooms.",
				"What only the other device has, such as the rest of your notes, can no longer arrive after the removal.")
			if command.IsTerminal(env.In) && command.IsTerminal(env.Err) {
				if err := confirm(ctx, env, "Remove it anyway?", "The device is still linked."); err != nil {
					return err
				}
			}
		}
		err := c.RemoveDevice(ctx, args[0])
		if err == nil {
			env.Tell(terminal.Escape(args[0])+" has been removed from your rooms. "+
				"The device keeps the data that it already has. Invites that it may have seen have been revoked.",
				"Keep this node running until it has been online together with a member or a mailbox of each room. "+
					"Members who have not received the removal still accept the device.")
		}
		return err
	})
	return cmd
}

func deviceWords(d chat.Device) string {
	state := "away"
	if d.Self {
		state = "this device"
	} else if d.Online {
		state = "online"
	}
	if !d.Linked.IsZero() {
		state += ", linked on " + zone.Local(d.Linked).Format(time.DateOnly)
	}
	if !d.Linked.IsZero() && d.Groups.Have < d.Groups.Want {
		state += fmt.Sprintf(", rooms so far: %d of %d", d.Groups.Have, d.Groups.Want)
	}
	return fmt.Sprintf("%-18s %s", terminal.Escape(d.Name), state)
}

type deviceLine struct {
	NodeID string `json:"node_id"`
	PeerID string `json:"peer_id"`
	Self   bool   `json:"self"`
	Online bool   `json:"online"`
}

func deviceLines(devices []chat.Device) (lines []deviceLine) {
	for _, d := range devices {
		lines = append(lines, deviceLine{d.Name, d.PeerID, d.Self, d.Online})
	}
	return lines
}

func pictureCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "picture",
		Short: "Set or remove your profile picture",
		Long: `The members of all your rooms see your profile picture in their windows. A JPEG, PNG or GIF is
cropped to its centre and scaled down. Location and camera data are removed.`,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(
		portraitCommand(env, "set FILE", "Set your profile picture", "%s has a new profile picture.\n"),
		portraitCommand(env, "remove", "Remove your profile picture", "%s has no profile picture now.\n"),
	)
	return cmd
}

// portraitCommand returns a command that sets the profile picture from its FILE argument or, without an
// argument, removes it.
func portraitCommand(env command.Env, use, short, done string) *cobra.Command {
	cmd := &cobra.Command{Use: use, Short: short}
	flags := addClientFlags(cmd)
	username := cmd.Flags().String("username", "",
		"the `NAME` that you chat under; empty = your name on this node, or else your login name")
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) error {
		var jpeg []byte
		name, err := resolveUsername(ctx, c, *username)
		if err == nil && len(args) > 0 {
			jpeg, err = readPortrait(args[0])
		}
		if err == nil {
			err = c.SetPortrait(ctx, name, jpeg)
		}
		if err != nil {
			return err
		}
		if flags.json {
			return jsonline.Write(env.Out, map[string]any{"username": name, "picture": jpeg != nil})
		}
		_, err = fmt.Fprintf(env.Out, done, terminal.Escape(name))
		return err
	})
	return cmd
}

func readPortrait(name string) ([]byte, error) {
	file, err := command.OpenFile(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	jpeg, err := picture.Portrait(file)
	if err != nil {
		return nil, command.InFile(&chat.Error{
			Code:    chat.CodeInvalid,
			Message: name + " cannot be read as a picture.",
			Hint:    "Use a JPEG, PNG or GIF of up to 20 MB.",
			Err:     err,
		})
	}
	return jpeg, nil
}
