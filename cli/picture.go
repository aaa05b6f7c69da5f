package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/chat/picture"
	"tertulia/client"
	"tertulia/client/terminal"
)

func (p program) pictureCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "picture",
		Short: "Set or remove your profile picture",
		Long: `The members of all your rooms see your profile picture in their windows. It is the middle of a
JPEG, PNG or GIF, made small, and says nothing of the place or the camera.`,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(
		p.portraitCommand("set FILE", "Make a picture your profile picture", "%s has a new profile picture.\n"),
		p.portraitCommand("remove", "Remove your profile picture", "%s has no profile picture now.\n"),
	)
	return cmd
}

// portraitCommand sets the picture that its argument names, or removes it if it takes none.
func (p program) portraitCommand(use, short, done string) *cobra.Command {
	var flags clientFlags
	cmd := &cobra.Command{Use: use, Short: short}
	flags.add(cmd)
	username := cmd.Flags().String("username", "", "the `NAME` that you talk under; empty = that of the node's person, else the system's")
	cmd.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, args []string) error {
		var jpeg []byte
		name, err := speaker(ctx, c, *username)
		if err == nil && len(args) > 0 {
			jpeg, err = readPortrait(args[0])
		}
		if err == nil {
			err = c.SetPortrait(ctx, name, jpeg)
		}
		if err != nil {
			return err
		}
		if flags.json {
			return jsonline.Write(p.out, map[string]any{"username": name, "picture": jpeg != nil})
		}
		_, err = fmt.Fprintf(p.out, done, terminal.Escape(name))
		return err
	})
	return cmd
}

func readPortrait(name string) ([]byte, error) {
	file, err := openFile(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	jpeg, err := picture.Portrait(file)
	if err != nil {
		return nil, inFile{&chat.Error{Code: chat.CodeInvalid, Message: name + " cannot be read as a picture.", Hint: "Take a JPEG, PNG or GIF of up to 20 MB.", Err: err}}
	}
	return jpeg, nil
}
