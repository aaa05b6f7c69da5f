package use

import (
	"cmp"
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/internal/text/userinput"
)

func spaceCarryCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "carry [SIZE]",
		Short: "Set the space for large files that this node passes on to other members, such as 5GB or none",
		Long: `This node downloads the large files of its groups without being asked, so that members who are
never online together with the sender can get them. SIZE (500MB, 5GB or none) is the space
that these files may use. When it is full, the oldest ones are deleted. Files that you sent,
requested or opened do not count. The default is 2GB. Without SIZE, the command shows the
current setting.`,
	}
	flags := addClientFlags(cmd)
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) error {
		if len(args) > 0 {
			if err := setCarryQuota(ctx, c, args[0]); err != nil {
				return err
			}
		}
		s, err := c.Space(ctx)
		if err != nil {
			return err
		}
		if flags.json {
			return jsonline.Write(env.Out, map[string]any{"carried_bytes": s.Carried, "carry_bytes": s.CarryQuota})
		}
		fmt.Fprintln(env.Out, carryWords(s))
		return nil
	})
	return cmd
}

// setCarryQuota changes the quota for carried files, and keeps the other limits.
func setCarryQuota(ctx context.Context, c *client.Client, text string) error {
	size, err := userinput.Size(text)
	if err != nil {
		return err
	}
	s, err := c.Space(ctx)
	if err != nil {
		return err
	}
	s.Limits.Carry = cmp.Or(size, chat.CarryNothing)
	_, err = c.SetFileLimits(ctx, s.Limits)
	return err
}

func carryWords(s chat.Space) string {
	if s.CarryQuota == 0 && s.Carried > 0 {
		return fmt.Sprintf("This node takes no more files for other members. It keeps %s of files whose senders are no longer members, "+
			"because there may be no other copy.", chat.SizeText(s.Carried))
	}
	if s.CarryQuota == 0 {
		return "This node carries no files for other members."
	}
	return fmt.Sprintf("Files carried for other members use %s of at most %s. Partly downloaded files count in full.",
		chat.SizeText(s.Carried), chat.SizeText(s.CarryQuota))
}
