package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/client/terminal"
)

// maxInviteBytes limits a file that --join or `rooms join` reads.
const maxInviteBytes = 64 << 10

func (p program) roomsCommand() *cobra.Command {
	var flags clientFlags
	cmd := &cobra.Command{
		Use:   "rooms",
		Short: "List, create, join, rename, switch and leave rooms",
		RunE: p.asking(&flags, func(ctx context.Context, c *client.Client, _ []string) error {
			rooms, err := c.Rooms(ctx)
			if err != nil {
				return err
			}
			if !flags.json {
				defer p.tellJoinCauses(ctx, c, rooms) // below the list
			}
			return printAll(p, flags.json, rooms, p.roomWords, terminal.RoomLines)
		}),
	}
	flags.add(cmd)
	list := &cobra.Command{Use: "list", Short: "List the rooms", RunE: cmd.RunE}
	flags.add(list)
	cmd.AddCommand(p.roomFetchCommand(), p.roomDeleteCommand())
	cmd.AddCommand(list, p.roomCreateCommand(), p.roomJoinCommand(), p.roomLeaveCommand(), p.roomRenameCommand(), p.roomKeepCommand(), p.roomSwitchCommand(), p.roomAskCommand(), p.roomClassCommand(), p.roomRecoverCommand())
	cmd.AddCommand(p.directCommands()...)
	return cmd
}

func (p program) roomCreateCommand() *cobra.Command {
	var flags clientFlags
	var ordering string
	var class bool
	cmd := &cobra.Command{Use: "create NAME", Short: "Create a room"}
	flags.add(cmd)
	cmd.Flags().BoolVar(&class, "class", false, "only administrators invite people; see tertulia rooms class --help")
	cmd.Flags().StringVar(&ordering, "ordering", string(chat.Lamport), "how the room agrees on its order: lamport or leader")
	cmd.RunE = p.action(func(ctx context.Context, args []string) error {
		order, err := parseOrder(ordering)
		if err != nil {
			return err
		}
		c, err := flags.open(ctx)
		if err != nil {
			return err
		}
		defer c.Close()
		room, err := c.CreateRoom(ctx, args[0], order)
		if err == nil && class {
			if err = c.SetRule(ctx, room.ID, chat.RuleClass, true); err == nil {
				room, err = c.Room(ctx, room.ID)
			}
		}
		if err != nil {
			return err
		}
		if rooms, err := c.Rooms(ctx); err == nil {
			if same := roomsCalled(rooms, room.Name); len(same) > 1 {
				p.tell(fmt.Sprintf("There are %d rooms called %s now. Their ids tell them apart: %s.", len(same), room.Name, idsOf(same)),
					fmt.Sprintf("Name the new one by the beginning of its id: --room %.12s", room.ID))
			}
		}
		return printAll(p, flags.json, []chat.Room{room}, p.roomWords, terminal.RoomLines)
	})
	return cmd
}

// roomWords describes a room, with commands that work here.
func (p program) roomWords(r chat.Room) string { return p.named(terminal.RoomWords(r)) }

func parseOrder(name string) (chat.Order, error) {
	switch order := chat.Order(name); order {
	case chat.Lamport, chat.Leader:
		return order, nil
	case "":
		return "", chat.Errorf(chat.CodeInvalid, "--ordering is missing.").WithHint("Write: --ordering lamport, or: --ordering leader")
	}
	return "", chat.Errorf(chat.CodeInvalid, "--ordering is `lamport` or `leader`, not `%s`.", name)
}

func (p program) roomJoinCommand() *cobra.Command {
	var flags clientFlags
	var wait time.Duration
	var username string
	cmd := &cobra.Command{Use: "join INVITE", Short: "Join a room by an invite, or by @FILE that has one"}
	flags.add(cmd)
	cmd.Flags().StringVar(&username, "username", "", "the `NAME` of the person who joins, for those who let you in; empty = the one whom the node knows")
	cmd.Flags().DurationVar(&wait, "wait", defaultWait, "`TIME` to wait for the outcome; joining goes on after it")
	cmd.RunE = p.action(func(ctx context.Context, args []string) error {
		invite, err := readLink(args[0])
		if err != nil {
			return err
		}
		c, err := flags.open(ctx)
		if err != nil {
			return err
		}
		defer c.Close()
		room, err := c.JoinRoom(ctx, invite)
		if err == nil && username != "" {
			err = c.JoinUser(ctx, room.ID, username)
		}
		if err == nil && wait > 0 {
			room, err = terminal.AwaitRoom(ctx, c, room.ID, wait, func(room chat.Room) {
				if room.Waiting.Reason == chat.WaitApproval {
					p.tell(terminal.WaitingWords(room.ID, room.Waiting), "")
				}
			})
		}
		if err != nil {
			return err
		}
		if room.State == chat.Joining {
			p.tell("The room is still being joined. This goes on as long as the node runs; see: tertulia rooms", "")
			p.tellCauses(ctx, c, room.ID)
		}
		return printAll(p, flags.json, []chat.Room{room}, p.roomWords, terminal.RoomLines)
	})
	return cmd
}

// readLink returns arg, or what is in the file that @FILE names.
func readLink(arg string) (string, error) {
	name, ok := strings.CutPrefix(arg, "@")
	if !ok {
		return arg, nil
	}
	return readSmall("link", name, maxInviteBytes)
}

func (p program) roomSwitchCommand() *cobra.Command {
	var flags clientFlags
	var ordering string
	cmd := &cobra.Command{
		Use:   "switch NAME --ordering ORDER",
		Short: "Give a room another order; only an administrator can",
		Long: `Gives a room another order: lamport, where all members who are there agree, or
leader, where one of them decides and a majority stores it. Nothing that is final
moves, and nobody has to wait. The room has the new order once the line that says
so is final and enough members can be reached.`,
	}
	flags.add(cmd)
	cmd.Flags().StringVar(&ordering, "ordering", "", "the new `ORDER`: lamport or leader")
	cmd.RunE = p.action(func(ctx context.Context, args []string) error {
		order, err := parseOrder(ordering)
		if err != nil {
			return err
		}
		c, err := flags.open(ctx)
		if err != nil {
			return err
		}
		defer c.Close()
		room, err := p.roomID(ctx, c, args[0])
		if err != nil {
			return err
		}
		if err := c.SwitchOrder(ctx, room, order); err != nil {
			return err
		}
		p.tellIfLater(ctx, c, room, "The room gets the other order")
		return nil
	})
	return cmd
}

func (p program) roomRecoverCommand() *cobra.Command {
	var flags clientFlags
	var sure bool
	cmd := &cobra.Command{
		Use:   "recover NAME",
		Short: "Go on without computers that are lost for good; only the room's creator can",
		Long: `Messages only become final while most of the computers that vote can be reached.
If too many of them are lost for good, this lets the room go on without them.

If one of them was not lost after all, it takes over the order that the room has
then. What became final there in the meantime may get another place. No message
is lost.`,
	}
	flags.add(cmd)
	cmd.Flags().BoolVar(&sure, "yes", false, "do it; without this, the command only tells whom the room waits for")
	cmd.RunE = p.aboutRoom(&flags, func(ctx context.Context, c *client.Client, room string, _ []string) error {
		status, err := c.Status(ctx)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(status.Warnings, func(w chat.Warning) bool { return w.Kind == chat.WarnMajority && w.RoomID == room })
		switch {
		case i < 0:
			return chat.Errorf(chat.CodeInvalid, "The room does not need this: enough computers can be reached to make messages final.")
		case !sure:
			message, hint := terminal.WarningWords(status.Warnings[i])
			if status.Warnings[i].Creator {
				hint = fmt.Sprintf("If too many of these computers are lost for good, go on without them: tertulia rooms recover %.12s --yes", room)
			}
			return chat.Errorf(chat.CodeInvalid, "%s", message).WithHint("%s", hint)
		}
		if err := c.RecoverRoom(ctx, room); err != nil {
			return err
		}
		p.tell(fmt.Sprintf("The room goes on without %s. Messages become final again.", strings.Join(status.Warnings[i].Members, ", ")), "")
		return nil
	})
	return cmd
}

func (p program) roomRenameCommand() *cobra.Command {
	var flags clientFlags
	cmd := &cobra.Command{Use: "rename NAME NEW", Short: "Give a room another name; only an administrator can"}
	flags.add(cmd)
	cmd.RunE = p.aboutRoom(&flags, func(ctx context.Context, c *client.Client, room string, args []string) error {
		if err := c.RenameRoom(ctx, room, args[0]); err != nil {
			return err
		}
		p.tellIfLater(ctx, c, room, "The room gets the new name")
		return nil
	})
	return cmd
}

// tellIfLater says that a change of a room takes effect later, if messages do not become final now.
func (p program) tellIfLater(ctx context.Context, c *client.Client, room, what string) {
	rooms, err := c.Rooms(ctx)
	if i := slices.IndexFunc(rooms, func(r chat.Room) bool { return r.ID == room }); err == nil && i >= 0 && len(rooms[i].Waiting.Members) > 0 {
		p.tell(what+" when enough members can be reached, such as "+strings.Join(rooms[i].Waiting.Members, ", ")+".", "")
	}
}

func (p program) roomLeaveCommand() *cobra.Command {
	var flags clientFlags
	var erase bool
	cmd := &cobra.Command{Use: "leave NAME", Short: "Leave a room for good"}
	cmd.Flags().BoolVar(&erase, "delete", false, "also delete its messages and files from this node")
	flags.add(cmd)
	cmd.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, args []string) error {
		room, err := p.roomToLeave(ctx, c, args[0])
		if err != nil {
			return err
		}
		was, err := c.Room(ctx, room)
		if err != nil {
			return err
		}
		if err := c.LeaveRoom(ctx, room); err != nil || !erase || was.State == chat.Archived {
			return err
		}
		return c.DeleteRoom(ctx, room, false)
	})
	return cmd
}

func (p program) roomDeleteCommand() *cobra.Command {
	var flags clientFlags
	var force bool
	cmd := &cobra.Command{Use: "delete NAME", Short: "Delete the messages and files of a room that this node has left"}
	flags.add(cmd)
	cmd.Flags().BoolVar(&force, "force", false, "also if the members may still need this copy")
	cmd.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, args []string) error {
		if err := c.DeleteRoom(ctx, args[0], force); err != nil || flags.json {
			return err
		}
		fmt.Fprintf(p.out, "%s is deleted from this node.\n", terminal.Escape(args[0]))
		return nil
	})
	return cmd
}
