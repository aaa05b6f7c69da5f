package use

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
)

func nameCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "name [NAME]",
		Short: "Show or change the name under which you write",
		Long: `Changes the name under which you write, and by which the members of your rooms list
this node. They are told of the change. Without NAME, the command prints the name.`,
	}
	flags := addClientFlags(cmd)
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) error {
		if len(args) > 0 {
			if err := rename(ctx, c, args[0]); err != nil {
				return err
			}
		}
		name, err := speaker(ctx, c, "")
		if err != nil {
			return err
		}
		if flags.json {
			return jsonline.Write(env.Out, map[string]string{"name": name})
		}
		_, err = fmt.Fprintln(env.Out, terminal.Escape(name))
		return err
	})
	return cmd
}

// rename gives the node's person a name. If the name is new, the person keeps their key, and with
// it their messages. If somebody has written under the name on this node, that person takes over,
// and the previous person leaves the rooms that list the node by the previous name.
func rename(ctx context.Context, c *client.Client, name string) error {
	view, err := c.View(ctx)
	if err != nil {
		return err
	}
	rooms, err := c.Rooms(ctx)
	if err != nil {
		return err
	}
	previous, taken := view.Username, false
	owners := make(map[string][]string) // by room id
	for _, r := range rooms {
		if r.State != chat.Joined || r.Private() {
			continue
		}
		members, err := c.Members(ctx, r.ID)
		if err != nil {
			return err
		}
		for _, m := range members {
			for _, p := range m.People {
				taken = taken || m.Self && !p.Phone && p.Name == name
				if m.Self && p.Owner {
					owners[r.ID], previous = append(owners[r.ID], p.Name), cmp.Or(previous, p.Name)
				}
			}
		}
	}
	if !taken && view.Username == "" && previous != "" { // only a chosen name passes its key on
		if err := c.SetUsername(ctx, previous); err != nil {
			return err
		}
	}
	if err := c.SetUsername(ctx, name); err != nil || !taken || previous == name {
		return err
	}
	for room, names := range owners {
		if slices.Contains(names, previous) {
			if err := c.LeaveUser(ctx, room, previous); err != nil {
				return err
			}
		}
	}
	return nil
}

// tellOfSystemName tells a person who first writes in a room under a name that the members list
// this node by the name of the system's account, and how to change that.
func tellOfSystemName(ctx context.Context, env command.Env, c *client.Client, room, username string) {
	view, _ := c.View(ctx) // the chat reports a node that does not answer
	names, _ := humansHere(ctx, c, room)
	if listed := append(names, username)[0]; view.Username == "" && listed == command.SystemUsername() && !slices.Contains(names, username) {
		env.Tell("The members list this node as "+terminal.Escape(listed)+", the name of your account.", "To change that: tertulia name NAME")
	}
}
