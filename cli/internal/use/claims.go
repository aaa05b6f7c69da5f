package use

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
)

// claimCommands returns the subcommands of `members` for people who use several browsers.
func claimCommands(env command.Env) []*cobra.Command {
	return []*cobra.Command{
		claimsCommand(env),
		claimCommand(env, "confirm ROOM NAME NUMBER",
			"Confirm that a new browser belongs to a phone user, with the number that the browser shows",
			func(ctx context.Context, c *client.Client, room string, args []string) (string, error) {
				return continuesAs(args[0]), c.ConfirmClaim(ctx, room, args[0], args[1])
			}),
		claimCommand(env, "deny ROOM NAME", "Refuse requests from new browsers to continue as a phone user",
			func(ctx context.Context, c *client.Client, room string, args []string) (string, error) {
				return "Refused all requests from new browsers to continue as " + args[0] + ".",
					c.RefuseClaim(ctx, room, args[0])
			}),
		claimCommand(env, "sign-out ROOM NAME [NUMBER]",
			"Sign out a person's lost phone without removing the person; NUMBER confirms their new browser", signOut),
		claimCommand(env, "merge ROOM NAME INTO",
			"Merge a phone user's duplicate entry into their other entry; this cannot be undone",
			func(ctx context.Context, c *client.Client, room string, args []string) (string, error) {
				done := args[0] + " has been merged into " + args[1] + ". The results of closed votes do not change."
				return done, c.MergePeople(ctx, room, args[0], args[1])
			}),
	}
}

func continuesAs(name string) string {
	return "The new browser now continues as " + name + ". " +
		"If all computers that this person has connected through are offline, " +
		"the browser has to wait for their key."
}

func signOut(ctx context.Context, c *client.Client, room string, args []string) (done string, err error) {
	name := args[0]
	if len(args) > 1 {
		done = continuesAs(name) + " Their other browsers are signed out."
		return done, c.SignOut(ctx, room, name, args[1])
	}
	const (
		howToReturn = "To sign in again, they enter their name in a new browser and choose “That is me”, " +
			"and an administrator confirms the request."
		finderRisk = "Whoever has the lost phone can still join under another name, " +
			"unless newcomers need approval or you revoke the code."
	)
	done = fmt.Sprintf("The browsers of %s are signed out. %s %s", name, howToReturn, finderRisk)
	return done, c.SignOut(ctx, room, name, "")
}

// claimCommand returns a command that runs decide, and prints its message if it succeeds.
func claimCommand(
	env command.Env,
	use, short string,
	decide func(ctx context.Context, c *client.Client, room string, args []string) (done string, err error),
) *cobra.Command {
	cmd := &cobra.Command{Use: use, Short: short}
	flags := addClientFlags(cmd)
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, room string, args []string) error {
		done, err := decide(ctx, c, room, args)
		if err == nil && !flags.json {
			fmt.Fprintln(env.Out, terminal.Escape(done))
		}
		return err
	})
	return cmd
}

// claimLine is a chat.Claim as JSON.
type claimLine struct {
	Name     string `json:"name"`
	PersonID string `json:"sender_id"`
	Through  string `json:"through"`
}

func claimLines(claims []chat.Claim) (lines []claimLine) {
	for _, c := range claims {
		lines = append(lines, claimLine(c))
	}
	return lines
}

func claimsCommand(env command.Env) *cobra.Command {
	var room string
	cmd := &cobra.Command{
		Use:   "claims",
		Short: "List requests from new browsers to continue as an existing person (administrators only)",
	}
	flags := addClientFlags(cmd)
	roomArgument(cmd, &room)
	cmd.RunE = inRoom(env, flags, &room, func(ctx context.Context, c *client.Client, id string, _ []string) error {
		room, err := c.Room(ctx, id)
		if err != nil {
			return err
		}
		if !room.Admin {
			return chat.Errorf(chat.CodeForbidden, "Only administrators of %s can see these requests.", room.Name).
				WithHint("To see who the administrators are: tertulia members %.12s", room.ID)
		}
		return printAll(env, flags.json, room.Claims, func(c chat.Claim) string {
			return terminal.Escape(fmt.Sprintf("%-16s %s, through the computer of %s", c.Name, c.PersonID, c.Through))
		}, claimLines)
	})
	return cmd
}
