package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/client"
	"tertulia/client/terminal"
)

func (p program) memberVerifyCommand() *cobra.Command {
	var flags clientFlags
	var username string
	var match, undo bool
	cmd := &cobra.Command{
		Use:   "verify ROOM PERSON",
		Short: "Show a code to compare with a person, to be sure who that is",
		Long: "Show a code to compare with a person of a room, by phone or side by side. If both of you see the same\n" +
			"digits, mark the person as verified with --match. The mark stays on this node.",
	}
	flags.add(cmd)
	cmd.Flags().BoolVar(&match, "match", false, "both see the same code: mark the person as verified")
	cmd.Flags().BoolVar(&undo, "undo", false, "take the mark back")
	cmd.Flags().StringVar(&username, "username", "", "the `NAME` under which you write; needed only if several people write on this node")
	cmd.RunE = p.aboutRoom(&flags, func(ctx context.Context, c *client.Client, room string, args []string) error {
		if match && undo {
			return chat.Errorf(chat.CodeInvalid, "--match and --undo are opposites.").WithHint("Leave out one of them.")
		}
		if match || undo {
			if err := c.SetVerified(ctx, room, args[0], match); err != nil || flags.json {
				return err
			}
			words := "%s is verified.\n"
			if undo {
				words = "%s is not marked as verified any more.\n"
			}
			fmt.Fprintf(p.out, words, terminal.Escape(args[0]))
			return nil
		}
		name, err := writer(ctx, c, room, username)
		if err != nil {
			return err
		}
		found, err := c.Compare(ctx, room, name, args[0])
		if err != nil {
			return err
		}
		if flags.json {
			return jsonline.Write(p.out, comparisonLine{found.Person.Name, found.Person.ID, found.Code, found.Person.Verified})
		}
		fmt.Fprint(p.out, comparisonWords(found))
		return nil
	})
	return cmd
}

// speaker returns the name under which a person writes who gives username: "" for the one chosen in the window,
// else that of the only human on the node, else the system's.
func speaker(ctx context.Context, c *client.Client, username string) (string, error) {
	if username != "" {
		return username, nil
	}
	view, err := c.View(ctx)
	if err != nil || view.Username != "" {
		return view.Username, err
	}
	rooms, err := c.Rooms(ctx)
	var names []string
	for _, r := range rooms {
		here, _ := humansHere(ctx, c, r.ID) // a room that is not joined has none
		names = append(names, here...)
	}
	if names = slices.Compact(names); len(names) == 1 {
		return names[0], nil
	}
	return systemUsername(), err
}

// humansHere returns the names of those who write in a room on this node, without bots.
func humansHere(ctx context.Context, c *client.Client, room string) (names []string, err error) {
	members, err := c.Members(ctx, room)
	for _, m := range members {
		for _, p := range m.People {
			if m.Self && !p.Bot {
				names = append(names, p.Name)
			}
		}
	}
	return names, err
}

// writer returns the name under which a person who gives username writes in a room. Without a username it is
// the usual one or, if nobody wrote under that, the only one on the node.
func writer(ctx context.Context, c *client.Client, room, username string) (string, error) {
	usual, err := speaker(ctx, c, username)
	if err != nil || username != "" {
		return usual, err
	}
	names, err := humansHere(ctx, c, room)
	switch {
	case err != nil || len(names) == 0 || slices.Contains(names, usual):
		return usual, err
	case len(names) == 1:
		return names[0], nil
	}
	return "", chat.Errorf(chat.CodeAmbiguous, "Several people write on this node: %s.", strings.Join(names, ", ")).
		WithHint("Say who you are, with --username.")
}

// comparisonLine is a chat.Comparison as JSON.
type comparisonLine struct {
	Name     string `json:"name"`
	ID       string `json:"sender_id"`
	Code     string `json:"code"`
	Verified bool   `json:"verified"`
}

// comparisonWords shows a code, and says what to do with it.
func comparisonWords(c chat.Comparison) string {
	name := terminal.Escape(c.Person.Called())
	if c.Person.Verified {
		return fmt.Sprintf("%s\n%s is verified.\n", c.Code, name)
	}
	return fmt.Sprintf("%s\nCompare this code with %s, by phone or side by side, not by messages: anybody could answer.\n"+
		"A click on your name shows it there.\n"+
		"If it is the same, repeat the command with --match.\n", c.Code, name)
}
