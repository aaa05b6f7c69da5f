package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/client/terminal"
)

func (p program) membersCommand() *cobra.Command {
	var flags clientFlags
	var room string
	cmd := &cobra.Command{Use: "members", Short: "List who may write in a room, with fingerprints"}
	flags.add(cmd)
	roomArgument(cmd, &room)
	list := &cobra.Command{Use: "list", Short: cmd.Short}
	cmd.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, _ []string) error {
		id, err := p.roomID(ctx, c, room)
		if err != nil {
			return err
		}
		members, err := c.Members(ctx, id)
		if err != nil {
			return err
		}
		return printAll(p, flags.json, members, terminal.MemberWords, terminal.MemberLines)
	})
	flags.add(list)
	roomArgument(list, &room)
	list.RunE = cmd.RunE
	cmd.AddCommand(
		list,
		p.aboutMember("remove ROOM NODE", "Remove a member; all open invites end with it", "Removed %s (node id %s). Open invites ended with it; to make a new one: tertulia invite\n", (*client.Client).RemoveMember),
		p.aboutMember("promote ROOM NODE", "Make a member an administrator, who may do all that you may", "%s (node id %s) is an administrator now.\n", (*client.Client).PromoteMember),
		p.aboutMember("demote ROOM NODE", "Withdraw the rights of an administrator", "%s (node id %s) is no administrator any more.\n", (*client.Client).DemoteMember),
		p.memberVerifyCommand(), p.requestsCommand(),
		p.answerCommand("accept ROOM NAME", "Let somebody in who asks to join", "%s may come in.\n", (*client.Client).AcceptNewcomer),
		p.answerCommand("refuse ROOM NAME", "Refuse somebody who asks to join", "%s was refused.\n", (*client.Client).RefuseNewcomer),
	)
	cmd.AddCommand(p.blockCommands()...)
	return cmd
}

// aboutMember returns a command by which an administrator decides about a member. Done says that it
// did, with the member's name and node id.
func (p program) aboutMember(use, short, done string, decide func(c *client.Client, ctx context.Context, room, member string) error) *cobra.Command {
	var flags clientFlags
	cmd := &cobra.Command{Use: use, Short: short}
	flags.add(cmd)
	cmd.RunE = p.aboutRoom(&flags, func(ctx context.Context, c *client.Client, room string, args []string) error {
		members, err := c.Members(ctx, room)
		if err != nil {
			return err
		}
		called := chat.MembersCalled(members, args[0])
		if len(called) != 1 {
			return decide(c, ctx, room, args[0]) // the node says what is wrong with the name
		}
		if err := decide(c, ctx, room, called[0].PeerID); err != nil || flags.json {
			return err
		}
		fmt.Fprint(p.out, p.named(fmt.Sprintf(done, terminal.Escape(called[0].Title), terminal.Escape(called[0].Name))))
		return nil
	})
	return cmd
}
