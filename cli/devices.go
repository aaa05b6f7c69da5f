package cli

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/client"
	"tertulia/client/terminal"
)

func (p program) devicesCommand() *cobra.Command {
	var flags clientFlags
	cmd := &cobra.Command{Use: "devices", Short: "List your devices; link and remove one"}
	flags.add(cmd)
	cmd.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, _ []string) error {
		devices, err := c.Devices(ctx)
		if err != nil {
			return err
		}
		return printAll(p, flags.json, devices, deviceWords, deviceLines)
	})
	cmd.AddCommand(p.deviceLinkCommand(), p.deviceJoinCommand(), p.deviceRemoveCommand())
	return cmd
}

func (p program) deviceLinkCommand() *cobra.Command {
	var flags clientFlags
	var username string
	cmd := &cobra.Command{Use: "link", Short: "Print a code by which a new device gets your rooms and writes as you"}
	flags.add(cmd)
	cmd.Flags().StringVar(&username, "username", "", "your `NAME`, if several people write on this node")
	cmd.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, _ []string) error {
		code, err := c.LinkCode(ctx, username)
		if err != nil {
			return err
		}
		if flags.json {
			return jsonline.Write(p.out, map[string]string{"code": code})
		}
		_, err = fmt.Fprintln(p.out, code)
		p.tell("Anybody with this code can read and write as you. It is good once, for ten minutes.", "Start a node on the new device, and use the command `devices join CODE` there.")
		return err
	})
	return cmd
}

func (p program) deviceJoinCommand() *cobra.Command {
	var flags clientFlags
	cmd := &cobra.Command{Use: "join CODE", Short: "Make this node one of your devices, with a code from another one, or @FILE"}
	flags.add(cmd)
	cmd.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, args []string) error {
		code, err := readLink(args[0])
		if err != nil {
			return err
		}
		if err := c.LinkDevice(ctx, code); err != nil {
			return err
		}
		view, err := c.View(ctx)
		if err == nil {
			p.tell("This is a device of "+terminal.Escape(view.Username)+" now. Leave both running until the rooms are here.", "")
		}
		return err
	})
	return cmd
}

func (p program) deviceRemoveCommand() *cobra.Command {
	var flags clientFlags
	cmd := &cobra.Command{Use: "remove DEVICE", Short: "Remove another one of your devices from your rooms; first get the large files that only it has"}
	flags.add(cmd)
	cmd.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, args []string) error {
		err := c.RemoveDevice(ctx, args[0])
		if err == nil {
			p.tell(terminal.Escape(args[0])+" is removed from your rooms. It keeps what it has already. Invites that it may know have ended.", "")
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
		state += ", linked on " + d.Linked.Local().Format(time.DateOnly)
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
