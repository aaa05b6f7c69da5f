package use

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/internal/locale/words"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
)

func roomLeaveCommand(env command.Env) *cobra.Command {
	var erase, sure bool
	cmd := &cobra.Command{
		Use:   "leave NAME",
		Short: "Leave a room permanently",
		Long: `Leaves a room permanently, also on your linked devices. Its history can then no longer be read,
so export it first if you need it. Its data stays on the disk unless you add --delete.

In a terminal, the command asks first if you are the only administrator, if phones are
connected through this node, if this node holds the members' direct messages, if the room is a
request for a direct conversation that has not arrived, if a block holds back something that you
sent, or if leaving withdraws your offer to continue a room. In a script, it never asks.`,
	}
	cmd.Flags().BoolVar(&erase, "delete", false, "also delete the room's messages and files from this node")
	cmd.Flags().BoolVar(&sure, "yes", false, "do not ask for confirmation in a terminal")
	flags := addClientFlags(cmd)
	cmd.RunE = withOnlyRoom(env, flags, func(ctx context.Context, c *client.Client, room string, _ []string) error {
		was, err := c.Room(ctx, room)
		if err != nil {
			return err
		}
		members, err := c.Members(ctx, room)
		if err != nil && was.Admin {
			return err
		}
		// Never prompt in scripts, which expect success.
		asks := !sure && command.IsTerminal(env.In) && command.IsTerminal(env.Err)
		if was.LeaveReturns {
			return returnFromSuccessor(ctx, env, c, &was, asks, erase)
		}
		lastAdmin := was.Admin && chat.IsLastAdmin(members)
		servesPhones := roomtext.MayWrite(&was) && roster.ServesPhones(&was, members)
		if servesPhones {
			env.Tell(
				"People on phones may depend on your computer. "+
					"When you leave, they need a code from another member, unless their pages can switch to another computer.", "")
		}
		holdsDirect := was.KeptHere && warnKeeper(ctx, env, c, &was)
		if lastAdmin {
			warnLastAdmin(env, &was, asks)
		}
		view, _ := c.View(ctx) // a missing warning must not prevent leaving
		isHeld := words.IsHeldByBlock(&was)
		if isHeld {
			env.Tell(fmt.Sprintf("Your last message, edit or deletion has not reached %s, and may never arrive after you leave.", was.Name),
				"The block holds it back. To pass it on, first unblock them: tertulia members unblock PERSON")
		} else {
			warnUndelivered(env, &view, room)
		}
		hasConsequences := lastAdmin || servesPhones || holdsDirect || isHeld || roomtext.IsUndeliveredRequest(&was)
		if asks && hasConsequences {
			if err := confirmLeaving(ctx, env); err != nil {
				return err
			}
		}
		if err := c.LeaveRoom(ctx, room); err != nil {
			return err
		}
		isBlocked := was.Waiting.Reason == chat.WaitBlocked // the other person is not told
		isAlone := was.State == chat.Joined && was.Members > 1 && was.Online == 1 && !isBlocked
		switch {
		case isAlone && was.Kind == chat.Direct:
			env.Tell(fmt.Sprintf("You have left the conversation with %s, who is not online.", was.Name),
				"They learn of it when this node next reaches them or a mailbox.")
		case isAlone:
			env.Tell(fmt.Sprintf("You have left %s. No other member is online.", was.Name),
				"The members learn of it through the next member or mailbox that this node reaches.")
		case was.State == chat.Joining:
			env.Tell(fmt.Sprintf("You are no longer joining %s.", was.Name), "")
		case hasConsequences, isBlocked: // the warning alone could be taken for a refusal
			env.Tell(fmt.Sprintf("You have left %s.", was.Name), "")
		}
		if !erase || was.State == chat.Archived {
			return nil
		}
		return deleteLeft(ctx, env, c, room)
	})
	return cmd
}

// deleteLeft deletes a room that was left. A postponed deletion is no error.
func deleteLeft(ctx context.Context, env command.Env, c *client.Client, room string) error {
	err := c.DeleteRoom(ctx, room, false)
	if postponed, ok := errors.AsType[*chat.Error](err); ok && postponed.Code == chat.CodeConflict {
		env.Tell(postponed.Message, postponed.Hint)
		return nil
	}
	return err
}

// returnFromSuccessor leaves a room that has [chat.Room.LeaveReturns]. If asks is set, it asks first unless the room is still being joined.
func returnFromSuccessor(ctx context.Context, env command.Env, c *client.Client, successor *chat.Room, asks, erase bool) error {
	if successor.State == chat.Joined {
		env.Tell(fmt.Sprintf("Nobody else is known to have followed to the new %s, so leaving it withdraws an offer of yours.", successor.Name),
			"What you have written in it is lost: it reaches nobody, and is not moved to the earlier room.")
		if asks {
			if err := confirmLeaving(ctx, env); err != nil {
				return err
			}
		}
	}
	if err := c.LeaveRoom(ctx, successor.ID); err != nil {
		return err
	}
	env.Tell("You are back in the room that you had before, with all of its computers.", "")
	if !erase {
		return nil
	}
	return deleteLeft(ctx, env, c, successor.ID)
}

// warnUndelivered warns if the room has a message or file that has reached no other node.
func warnUndelivered(env command.Env, view *chat.View, id string) {
	room, ok := roomtext.FindRoom(roomtext.Undelivered(view), id)
	switch {
	case ok && roomtext.IsUndeliveredRequest(&room):
		env.Tell(fmt.Sprintf("Your last message has not reached %s yet.", room.Name),
			"Leaving withdraws your request. Its messages may still arrive only if their computer has the request already.")
	case ok && room.UndeliveredFiles > 0:
		env.Tell(fmt.Sprintf("No other member of %s has a file that you sent.", room.Name),
			"This node passes the file on the next time that it is online together with a member.")
	case ok && (room.UndeliveredChange || !room.Last.Kind.Said()):
		env.Tell(fmt.Sprintf("Nobody has received your last change in %s yet.", room.Name),
			"This node passes it on, with any other messages, the next time that it is online together with a member.")
	case ok:
		env.Tell(fmt.Sprintf("Nobody has received your last message in %s yet.", room.Name),
			"This node passes the message on the next time that it is online together with a member.")
	}
}

// warnKeeper warns if this node holds the direct messages between the members of a group, and reports whether it does.
func warnKeeper(ctx context.Context, env command.Env, c *client.Client, group *chat.Room) bool {
	keeping, _ := c.Keeping(ctx, group.ID) // a missing warning must not prevent leaving
	if keeping.HoldsDirect {
		env.Tell(fmt.Sprintf("This computer keeps %s going, and holds the direct messages between its members.", group.Name),
			"After you leave, a message that has not been delivered yet may wait until its sender and recipient are online together.")
	}
	return keeping.HoldsDirect
}

// warnLastAdmin explains the consequences of the only administrator leaving. If asks is set, a confirmation
// prompt follows, so it also suggests promoting someone first.
func warnLastAdmin(env command.Env, room *chat.Room, asks bool) {
	warning := fmt.Sprintf(
		"You are the only administrator of %s. Without you, nobody can rename the room, "+
			"remove members or close the votes that you leave open, and no more group decisions are possible. "+
			"Only the computer that created the room is an administrator again if it rejoins.", room.Name)
	if slices.Contains(room.Rules, chat.RuleAsk) {
		warning += " Newcomers will no longer need approval: anybody with an invite can join."
	}
	if slices.Contains(room.Rules, chat.RuleClass) {
		warning += " Every member can then invite people."
	}
	if slices.Contains(room.Rules, chat.RulePhones) {
		warning += " Only computers with a code then serve phones."
	}
	if !asks {
		env.Tell(warning, "")
		return
	}
	env.Tell(warning, fmt.Sprintf(
		"To make somebody else an administrator first: tertulia members promote %.12s MEMBER", room.ID))
}

func confirmLeaving(ctx context.Context, env command.Env) error {
	return confirm(ctx, env, "Leave anyway?", "You are still in the room.")
}

// confirm asks a question. Unless the user agrees, it returns an error that ends with the sentence otherwise.
func confirm(ctx context.Context, env command.Env, question, otherwise string) error {
	fmt.Fprint(env.Err, question+" [y/N] ")
	answer, err := command.ReadLine(ctx, env.In)
	if err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	if !slices.Contains([]string{"y", "yes"}, strings.ToLower(answer)) {
		return chat.Errorf(chat.CodeConflict, "Cancelled. %s", otherwise)
	}
	return nil
}
