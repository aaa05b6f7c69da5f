package cli

import (
	"cmp"
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/client/terminal"
)

const whereUsage = "`NAME` of a room in which the person writes; empty = any"

// directCommands are those of `rooms` for direct conversations and notes.
func (p program) directCommands() []*cobra.Command {
	var room string
	direct := p.openCommand("direct MEMBER", "Open the conversation with one person; you can write there at once", &room)
	direct.Flags().StringVar(&room, "room", "", whereUsage)
	return []*cobra.Command{
		direct,
		p.openCommand("notes", "Open your notes, a room for you alone", &room),
		p.requestCommand("accept ID", "Accept a direct conversation that somebody asks for", "Accepted. You can write there now.", true),
		p.requestCommand("refuse ID", "Refuse one; that person cannot ask again for a week", "Refused. That person cannot ask again for a week.", false),
	}
}

func (p program) openCommand(use, short string, where *string) *cobra.Command {
	var flags clientFlags
	var username string
	cmd := &cobra.Command{Use: use, Short: short}
	flags.add(cmd)
	cmd.Flags().StringVar(&username, "username", "", "the `NAME` under which you write; needed only if several people write on this node")
	cmd.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, args []string) error {
		person := ""
		if len(args) > 0 {
			if person = args[0]; person == "" {
				return chat.Errorf(chat.CodeInvalid, "The name of the member is empty.")
			}
		}
		room, err := c.OpenDirect(ctx, *where, username, person)
		if err != nil {
			return err
		}
		if !flags.json {
			defer p.tell(fmt.Sprintf("Write there: tertulia chat %.12s", room.ID), "")
		}
		return printAll(p, flags.json, []chat.Room{room}, p.roomWords, terminal.RoomLines)
	})
	return cmd
}

func (p program) requestCommand(use, short, done string, accept bool) *cobra.Command {
	var flags clientFlags
	cmd := &cobra.Command{Use: use, Short: short}
	flags.add(cmd)
	cmd.RunE = p.aboutRoom(&flags, func(ctx context.Context, c *client.Client, room string, _ []string) error {
		if _, err := terminal.AwaitRoom(ctx, c, room, defaultWait, func(chat.Room) {}); err != nil && accept {
			return err
		}
		if err := c.AnswerRequest(ctx, room, accept); err != nil || flags.json {
			return err
		}
		fmt.Fprintln(p.out, done)
		return nil
	})
	return cmd
}

// blockCommands are those of `members` for blocking.
func (p program) blockCommands() []*cobra.Command {
	var flags clientFlags
	list := &cobra.Command{Use: "blocked", Short: "List the people whom you have blocked"}
	flags.add(list)
	list.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, _ []string) error {
		view, err := c.View(ctx)
		if err != nil {
			return err
		}
		return printAll(p, flags.json, view.Blocked, terminal.PersonWords, terminal.PersonLines)
	})
	return []*cobra.Command{
		list,
		p.blockCommand("block PERSON", "Get no direct messages from a person, and hide what they write in groups", "%s is blocked.\n", true),
		p.blockCommand("unblock PERSON", "Hear from a blocked person again", "%s is not blocked any more.\n", false),
	}
}

func (p program) blockCommand(use, short, done string, blocked bool) *cobra.Command {
	var flags clientFlags
	var room string
	cmd := &cobra.Command{Use: use, Short: short}
	flags.add(cmd)
	cmd.Flags().StringVar(&room, "room", "", whereUsage)
	cmd.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, args []string) error {
		if err := c.SetBlocked(ctx, room, args[0], blocked); err != nil || flags.json {
			return err
		}
		fmt.Fprintf(p.out, done, terminal.Escape(args[0]))
		return nil
	})
	return cmd
}

// speakerIn is speaker, but a private room has one person on this node, and a bot does not take the name of the only person.
func speakerIn(ctx context.Context, c *client.Client, room, username string, bot bool) (string, error) {
	if r, err := c.Room(ctx, room); err == nil && r.Private() {
		return writer(ctx, c, room, "")
	}
	if bot && username == "" {
		view, err := c.View(ctx)
		return cmp.Or(view.Username, systemUsername()), err
	}
	return speaker(ctx, c, username)
}
