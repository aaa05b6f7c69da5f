package use

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/locale/words"
)

const whereUsage = "`NAME` of the room in which to look for the person; empty = all rooms"

// directCommands returns the subcommands of `rooms` for direct conversations and notes.
func directCommands(env command.Env) []*cobra.Command {
	var room string
	direct := openCommand(env, "direct MEMBER",
		"Open a direct conversation with a person; you can send messages right away", &room)
	direct.Flags().StringVar(&room, "room", "", whereUsage)
	return []*cobra.Command{
		direct,
		openCommand(env, "notes", "Open your notes, a private room just for you", &room),
		requestCommand(env, "accept ID", "Accept a request for a direct conversation",
			"Accepted. You can now send messages in this conversation.", true),
		requestCommand(env, "refuse ID",
			"Refuse a request for a direct conversation; the person cannot ask again for a week",
			"Refused. That person cannot ask again for a week.", false),
	}
}

func openCommand(env command.Env, use, short string, where *string) *cobra.Command {
	var username string
	cmd := &cobra.Command{Use: use, Short: short}
	flags := addClientFlags(cmd)
	cmd.Flags().StringVar(&username, "username", "", "your `NAME`; needed only if several people use this node")
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) error {
		person := ""
		if len(args) > 0 {
			person = args[0]
			if person == "" {
				return chat.Errorf(chat.CodeInvalid, "The name of the member is empty.")
			}
		}
		room, err := c.OpenDirect(ctx, *where, username, person)
		if err != nil {
			return err
		}
		if !flags.json {
			defer env.Tell(fmt.Sprintf("To send messages: tertulia chat %.12s", room.ID), "")
		}
		return printRooms(env, flags.json, room)
	})
	return cmd
}

func requestCommand(env command.Env, use, short, done string, accept bool) *cobra.Command {
	cmd := &cobra.Command{Use: use, Short: short}
	flags := addClientFlags(cmd)
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, room string, _ []string) error {
		if _, err := terminal.AwaitRoom(ctx, c, room, defaultWait, func(chat.Room) {}); err != nil && accept {
			return err
		}
		if err := c.AnswerRequest(ctx, room, accept); err != nil || flags.json {
			return err
		}
		fmt.Fprintln(env.Out, done)
		return nil
	})
	return cmd
}

// blockCommands returns the subcommands of `members` for blocking people.
func blockCommands(env command.Env) []*cobra.Command {
	list := &cobra.Command{Use: "blocked", Short: "List the people you have blocked"}
	flags := addClientFlags(list)
	list.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, _ []string) error {
		view, err := c.View(ctx)
		if err != nil {
			return err
		}
		return printAll(env, flags.json, view.Blocked, terminal.PersonWords, terminal.PersonLines)
	})
	return []*cobra.Command{
		list,
		blockCommand(env, "block PERSON", "Block a person's direct messages, and hide their messages in groups",
			"%s is blocked.\n", true),
		blockCommand(env, "unblock PERSON", "Unblock a person", "%s is unblocked.\n", false),
	}
}

func blockCommand(env command.Env, use, short, done string, blocked bool) *cobra.Command {
	var room string
	cmd := &cobra.Command{Use: use, Short: short}
	flags := addClientFlags(cmd)
	cmd.Flags().StringVar(&room, "room", "", whereUsage)
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) error {
		if err := c.SetBlocked(ctx, room, args[0], blocked); err != nil || flags.json {
			return err
		}
		fmt.Fprintf(env.Out, done, terminal.Escape(args[0]))
		rooms, _ := c.Rooms(ctx) // a missing warning does not undo the block
		for i := range rooms {
			if blocked && words.IsHeldByBlock(&rooms[i]) {
				held := "Your last message, edit or deletion does not reach " + rooms[i].Name + " while the block lasts."
				env.Tell(terminal.Escape(held), "")
			}
		}
		return nil
	})
	return cmd
}
