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
		Short: "Show or change your display name",
		Long: `Changes your display name, which appears on your messages and in the member lists of your
rooms. The other members are notified. Without NAME, the command prints the current name.`,
	}
	flags := addClientFlags(cmd)
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) error {
		if len(args) > 0 {
			if err := rename(ctx, c, args[0]); err != nil {
				return err
			}
		}
		name, err := resolveUsername(ctx, c, "")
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

// rename sets the name of the node's user. With a new name, the user keeps their key, and thus their
// messages. If the name was already used on this node, that identity takes over, and the previous one leaves
// the rooms that list it as the node's owner.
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
				if m.Self && !p.Phone && p.Name == name {
					taken = true
				}
				if m.Self && p.Owner {
					owners[r.ID] = append(owners[r.ID], p.Name)
					previous = cmp.Or(previous, p.Name)
				}
			}
		}
	}
	// SetUsername carries the key over only from an explicitly set name, so set the previous name first.
	if !taken && view.Username == "" && previous != "" {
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

// tellOfSystemName warns, the first time username is used in a room, if members see this node under the
// operating system's account name. It explains how to change that.
func tellOfSystemName(ctx context.Context, env command.Env, c *client.Client, room, username string) {
	view, _ := c.View(ctx) // the chat session reports an unreachable node
	names, _ := humansHere(ctx, c, room)
	listed := username
	if len(names) > 0 {
		listed = names[0]
	}
	if view.Username == "" && listed == command.SystemUsername() && !slices.Contains(names, username) {
		env.Tell("Other members see this node as "+terminal.Escape(listed)+", your login name.",
			"To change the name: tertulia name NAME")
	}
}
