package use

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/cli/internal/reach"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/locale/words"
)

func roomsCommand(env command.Env) *cobra.Command {
	var flags clientFlags
	cmd := &cobra.Command{
		Use:   "rooms",
		Short: "List, create, join, rename, switch and leave rooms",
		RunE: withClient(env, &flags, func(ctx context.Context, c *client.Client, _ []string) error {
			rooms, err := c.Rooms(ctx)
			if err != nil {
				return err
			}
			if !flags.json {
				defer tellJoinCauses(ctx, env, c, rooms) // below the list
				view, _ := c.View(ctx)                   // on error, list the rooms without warnings
				defer tellStopped(env, view.Warnings, "")
				for i, r := range rooms {
					if r.Waiting.Reason == chat.WaitAnswer && stopped(view.Warnings, r.ID) {
						rooms[i].Waiting = chat.Waiting{} // misleading here; tellStopped prints the real cause
					}
				}
			}
			return printRooms(env, flags.json, rooms...)
		}),
	}
	flags.add(cmd)
	list := &cobra.Command{Use: "list", Short: "List the rooms", RunE: cmd.RunE}
	flags.add(list)
	cmd.AddCommand(
		roomFetchCommand(env),
		roomDeleteCommand(env),
		roomDisappearCommand(env),
		roomDescribeCommand(env),
		roomPictureCommand(env),
	)
	cmd.AddCommand(
		list,
		roomCreateCommand(env),
		roomJoinCommand(env),
		roomLeaveCommand(env),
		roomRenameCommand(env),
		roomKeepCommand(env),
		roomSwitchCommand(env),
		roomAskCommand(env),
		roomClassCommand(env),
		roomPhonesCommand(env),
		roomKeepGoingCommand(env),
		roomRecoverCommand(env),
		roomContinueCommand(env),
		roomFollowCommand(env),
	)
	cmd.AddCommand(directCommands(env)...)
	return cmd
}

func roomCreateCommand(env command.Env) *cobra.Command {
	var ordering string
	var class bool
	cmd := &cobra.Command{Use: "create NAME", Short: "Create a room"}
	flags := addClientFlags(cmd)
	cmd.Flags().BoolVar(&class, "class", false, "only administrators invite people; see tertulia rooms class --help")
	cmd.Flags().StringVar(&ordering, "ordering", string(chat.Lamport),
		"how the room orders its messages: lamport or leader")
	cmd.RunE = env.Action(func(ctx context.Context, args []string) error {
		order, err := command.ParseOrder(ordering)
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
				notice := fmt.Sprintf("There are %d rooms called %s now. Their ids tell them apart: %s.",
					len(same), room.Name, idsOf(same))
				env.Tell(notice,
					fmt.Sprintf("Refer to the new room by the start of its id: --room %.12s", room.ID))
			}
		}
		return printRooms(env, flags.json, room)
	})
	return cmd
}

func roomJoinCommand(env command.Env) *cobra.Command {
	var wait time.Duration
	var username string
	cmd := &cobra.Command{
		Use:   "join INVITE",
		Short: "Join a room with an invite; use @FILE to read the invite from a file",
	}
	flags := addClientFlags(cmd)
	cmd.Flags().StringVar(&username, "username", "",
		"your `NAME`, shown to the people who approve your request; empty = your name on this node")
	command.DurationFlag(cmd, &wait, "wait", defaultWait,
		"`TIME` to wait for the result; after that, joining continues in the background")
	cmd.RunE = env.Action(func(ctx context.Context, args []string) error {
		invite, err := command.ReadLink(args[0])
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
		neededApproval := false
		if err == nil && wait > 0 {
			room, err = terminal.AwaitRoom(ctx, c, room.ID, wait, func(room chat.Room) {
				if room.Waiting.Reason == chat.WaitApproval {
					neededApproval = true
					env.Tell(terminal.WaitingWords(room.ID, room.Waiting), "")
				}
			})
		}
		if err != nil {
			return err
		}
		if neededApproval && room.State == chat.Joined {
			env.Tell("You have been let in.", "")
		}
		if room.State == chat.Joining {
			env.Tell("The node is still joining the room, and keeps trying while it runs; see: tertulia rooms", "")
			tellCauses(ctx, env, c, room.ID)
		}
		return printRooms(env, flags.json, room)
	})
	return cmd
}

func roomSwitchCommand(env command.Env) *cobra.Command {
	var ordering string
	cmd := &cobra.Command{
		Use:   "switch NAME --ordering ORDER",
		Short: "Change how a room orders its messages (administrators only)",
		Long: `Changes how a room orders its messages. With lamport, all online members agree on the
order. With leader, one member decides the order and a majority stores it. Final
messages keep their positions, and nobody has to wait. The new ordering takes effect
once the message that announces it is final and enough members can be reached.`,
	}
	flags := addClientFlags(cmd)
	cmd.Flags().StringVar(&ordering, "ordering", "", "the new `ORDER`: lamport or leader")
	cmd.RunE = env.Action(func(ctx context.Context, args []string) error {
		order, err := command.ParseOrder(ordering)
		if err != nil {
			return err
		}
		c, err := flags.open(ctx)
		if err != nil {
			return err
		}
		defer c.Close()
		room, err := roomID(ctx, env, c, args[0])
		if err != nil {
			return err
		}
		if err := c.SwitchOrder(ctx, room, order); err != nil {
			return err
		}
		tellIfSwitchWaits(ctx, env, c, room)
		return nil
	})
	return cmd
}

const recoveryRisk = `If one of those computers comes back, it adopts the room's current order. Messages that
became final on that computer in the meantime may change position. No message is lost,
except what a removed voter wrote and no member has received.`

func roomRecoverCommand(env command.Env) *cobra.Command {
	var sure bool
	cmd := &cobra.Command{
		Use:   "recover NAME",
		Short: "Let a room continue without computers that are permanently lost",
		Long: `Messages only become final while a majority of the room's voters can be reached.
If too many voters are permanently lost, this command lets the room continue without
them. Only the room's creator can run it, or an administrator who took the voter role
back from a lost mailbox. The creator can also use it to give all members the same
order again, if restoring a backup has left them with two different orders. If the
creator's own computer is lost, see: tertulia rooms continue --help

` + recoveryRisk,
	}
	flags := addClientFlags(cmd)
	cmd.Flags().BoolVar(&sure, "yes", false,
		"confirm the recovery; without this flag, the command only shows whom the room is waiting for")
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, room string, _ []string) error {
		status, err := c.Status(ctx)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(status.Warnings, func(w chat.Warning) bool {
			return w.RoomID == room && callsForRecovery(&w)
		})
		switch {
		case i < 0:
			return chat.Errorf(chat.CodeInvalid,
				"The room does not need recovery: enough computers can be reached to make messages final.")
		case !sure:
			status.Warnings[i].Time = words.LostAfter // selects the wording that explains recovery
			status.Warnings[i].Barrier = ""
			message, hint := terminal.WarningWords(status.Warnings[i])
			if w := status.Warnings[i]; w.Creator && w.Kind != chat.WarnOldVoter && w.Kind != chat.WarnSplit {
				hint = fmt.Sprintf(
					"If too many of these computers are permanently lost, and not just unreachable, "+
						"continue without them: tertulia rooms recover %.12s --yes", room)
			}
			return chat.Errorf(chat.CodeInvalid, "%s", message).WithHint("%s", hint)
		}
		if err := c.RecoverRoom(ctx, room); err != nil {
			return err
		}
		if status.Warnings[i].Kind == chat.WarnSplit {
			env.Tell("All members will adopt this node's message order.", "")
			return nil
		}
		lost := strings.Join(status.Warnings[i].Members, ", ")
		if former := status.Warnings[i].Former; len(former) > 0 { // Members may only have taken over these votes
			lost = strings.Join(former, ", ")
		}
		if status.Warnings[i].Kind == chat.WarnOldVoter {
			lost = "the earlier copy of " + cmp.Or(lost, "this node")
		}
		env.Tell(fmt.Sprintf("The room continues without %s. Messages can become final again.", lost), "")
		return nil
	})
	return cmd
}

// callsForRecovery reports whether a recovery can end the problem that a warning describes.
func callsForRecovery(w *chat.Warning) bool {
	kinds := []chat.WarningKind{
		chat.WarnMajority,
		chat.WarnOldVoter,
		chat.WarnSplit,
		chat.WarnMailboxAway,
		chat.WarnMailboxRestored,
	}
	return slices.Contains(kinds, w.Kind) || w.Kind == chat.WarnMailboxDropped && w.Enough > 0
}

func roomRenameCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{Use: "rename NAME NEW", Short: "Rename a room (administrators only)"}
	flags := addClientFlags(cmd)
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, room string, args []string) error {
		return c.RenameRoom(ctx, room, args[0])
	})
	return cmd
}

// tellIfSwitchWaits prints that a change of the ordering mode is delayed, if the room is waiting for members.
func tellIfSwitchWaits(ctx context.Context, env command.Env, c *client.Client, room string) {
	rooms, err := c.Rooms(ctx)
	if err != nil {
		return
	}
	i := slices.IndexFunc(rooms, func(r chat.Room) bool { return r.ID == room })
	if i < 0 || len(rooms[i].Waiting.Members) == 0 {
		return
	}
	awaited := strings.Join(rooms[i].Waiting.Members, ", ")
	env.Tell("The new ordering takes effect when enough members can be reached, such as "+awaited+".", "")
}

func roomDeleteCommand(env command.Env) *cobra.Command {
	var force bool
	cmd := &cobra.Command{Use: "delete NAME", Short: "Delete the messages and files of a room that this node has left"}
	flags := addClientFlags(cmd)
	cmd.Flags().BoolVar(&force, "force", false, "delete even if other members may still need this copy")
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) error {
		if err := c.DeleteRoom(ctx, args[0], force); err != nil || flags.json {
			return err
		}
		fmt.Fprintf(env.Out, "%s has been deleted from this node.\n", terminal.Escape(args[0]))
		return nil
	})
	return cmd
}

// printRooms prints one line per room, adapting suggested commands to this invocation.
func printRooms(env command.Env, json bool, rooms ...chat.Room) error {
	describe := func(r chat.Room) string { return env.Adapt(terminal.RoomWords(r)) }
	return printAll(env, json, rooms, describe, terminal.RoomLines)
}

// tellJoinCauses prints any known reasons why joins are stalled.
func tellJoinCauses(ctx context.Context, env command.Env, c *client.Client, rooms []chat.Room) {
	if !slices.ContainsFunc(rooms, func(r chat.Room) bool { return r.State == chat.Joining }) {
		return
	}
	view, _ := c.View(ctx) // without an answer, no cause is known
	for _, words := range reach.JoinCauses(rooms, view.Warnings) {
		env.Tell(words, "")
	}
}

// ruleWords holds the texts of a rule's command. on and off describe the rule's state, with %s for the room's
// name.
type ruleWords struct{ short, long, on, off string }

func roomAskCommand(env command.Env) *cobra.Command {
	return ruleCommand(env, chat.RuleAsk, ruleWords{
		short: "Show or set whether newcomers need an administrator's approval",
		long: `With "on", people with an invite also need an administrator's approval to join. With "off",
the invite is enough. Only an administrator can change this.`,
		on:  "Newcomers to %s need an administrator's approval.",
		off: "Whoever has an invite can join %s.",
	})
}

func roomClassCommand(env command.Env) *cobra.Command {
	return ruleCommand(env, chat.RuleClass, ruleWords{
		short: "Show or set whether only administrators can invite people",
		long: `With "on", only administrators can invite people, and only their computers settle the
order of messages, so nobody else can disrupt it. Other members' open invites are revoked.
Messages become final while an administrator's computer is online. With "off", all
members can invite people, and the order does not depend on a single computer. Only an
administrator can change this.`,
		on:  "Only administrators can invite people to %s.",
		off: "Every member of %s may invite people.",
	})
}

func roomPhonesCommand(env command.Env) *cobra.Command {
	return ruleCommand(env, chat.RulePhones, ruleWords{
		short: "Show or set whether phones can connect through any member's computer",
		long: `With "on", phones keep working and get their notifications while any member's computer
is on. You must trust every member: the computer that serves a phone stores its key, and
could write and vote as that person. With "off", phones can only connect through computers
that have created a code for phones. Only an administrator can change this.`,
		on: "Phones can connect to %s through any member's computer. " +
			"That computer could write and vote as the people who have used it.",
		off: "Phones can connect to %s only through computers that have created a code for phones.",
	})
}

// ruleCommand returns a command that sets or shows one rule of a room.
func ruleCommand(env command.Env, rule chat.Rule, words ruleWords) *cobra.Command {
	cmd := &cobra.Command{Use: string(rule) + " NAME [on|off]", Short: words.short, Long: words.long}
	flags := addClientFlags(cmd)
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, id string, args []string) error {
		var waiting []chat.Newcomer
		if len(args) > 0 {
			if args[0] != "on" && args[0] != "off" {
				return chat.Errorf(chat.CodeInvalid, "The value must be on or off, not %q.", args[0])
			}
			before, err := c.Room(ctx, id)
			if err != nil {
				return err
			}
			waiting = before.Newcomers
			if err := c.SetRule(ctx, id, rule, args[0] == "on"); err != nil {
				return err
			}
		}
		room, err := c.Room(ctx, id)
		if err != nil {
			return err
		}
		has := slices.Contains(room.Rules, rule)
		if flags.json {
			return jsonline.Write(env.Out, map[string]any{"room": room.Name, "room_id": room.ID, string(rule): has})
		}
		text := words.off
		if has {
			text = words.on
		}
		fmt.Fprintf(env.Out, text+"\n", terminal.Escape(room.Name))
		if isChange := len(args) > 0; isChange && room.Online < room.Members {
			env.Tell("The computers of absent members apply the change only once they have received it.", "")
		}
		if rule == chat.RuleAsk && !has {
			for _, n := range waiting {
				if slices.ContainsFunc(room.Newcomers, func(still chat.Newcomer) bool { return still.PeerID == n.PeerID }) {
					hint := env.Adapt("see: tertulia members requests" + roomInHint(room.ID))
					fmt.Fprintf(env.Out, "%q still needs your approval; %s\n", n.Name, hint)
					continue
				}
				fmt.Fprintf(env.Out, "%q was waiting for approval, and can now join.\n", n.Name)
			}
		}
		return nil
	})
	return cmd
}
