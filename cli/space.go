package cli

import (
	"context"
	"fmt"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/client"
	"tertulia/client/terminal"
)

func (p program) spaceCommand() *cobra.Command {
	var flags clientFlags
	cmd := &cobra.Command{Use: "space", Short: "Show what takes the disk, and clear files"}
	flags.add(cmd)
	cmd.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, _ []string) error {
		s, err := c.Space(ctx)
		if err != nil {
			return err
		}
		if flags.json {
			return jsonline.Write(p.out, spaceLine(s))
		}
		return p.printSpace(s)
	})
	cmd.AddCommand(p.spaceClearCommand(), p.spaceLimitCommand())
	return cmd
}

func spaceLine(s chat.Space) any {
	type object = map[string]any
	rooms, largest := []object{}, []object{}
	for _, r := range s.Rooms {
		rooms = append(rooms, object{"name": r.Name, "id": r.ID, "left": r.Left, "message_bytes": r.Messages, "file_bytes": r.Files})
	}
	for _, f := range s.Largest {
		largest = append(largest, object{"room": f.Room, "room_id": f.RoomID, "id": f.Message, "name": f.Name, "bytes": f.Size})
	}
	return object{"used_bytes": s.Used, "free_bytes": s.Free, "limit_days": s.Limits.Days, "limit_bytes": s.Limits.Bytes, "rooms": rooms, "largest": largest}
}

func (p program) printSpace(s chat.Space) error {
	size := chat.SizeText
	w := tabwriter.NewWriter(p.out, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "This node takes %s, and %s are free.\n%s\n\nMESSAGES\tFILES\tROOM\n", size(s.Used), size(s.Free), limitWords(s.Limits))
	for _, r := range s.Rooms {
		name := terminal.Escape(r.Name)
		if r.Left {
			name += p.named(fmt.Sprintf(", which you left: tertulia rooms delete %.12s", r.ID))
		}
		fmt.Fprintf(w, "%s\t%s\t%s\n", size(r.Messages), size(r.Files), name)
	}
	if len(s.Largest) > 0 {
		fmt.Fprint(w, "\nSIZE\tROOM\tMESSAGE\tFILE\n")
	}
	for _, f := range s.Largest {
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\n", size(f.Size), terminal.Escape(f.Room), f.Message, terminal.Escape(f.Name))
	}
	return w.Flush()
}

func limitWords(l chat.FileLimits) string {
	var when []string
	if l.Days > 0 {
		when = append(when, fmt.Sprintf("after %dd without use", l.Days))
	}
	if l.Bytes > 0 {
		when = append(when, "when they take more than "+chat.SizeText(l.Bytes))
	}
	if len(when) == 0 {
		return "Files stay until you clear them."
	}
	return "Files of others are cleared " + strings.Join(when, ", and ") + "."
}

func (p program) spaceClearCommand() *cobra.Command {
	var flags clientFlags
	var force bool
	cmd := &cobra.Command{
		Use:   "clear ROOM [MESSAGE]",
		Short: "Take the files of a room off this disk, or that of one message",
		Long: `Takes files off this disk. Their messages stay, and /get fetches a file again. A file
stays unless a member that is online has it, too.`,
	}
	flags.add(cmd)
	cmd.Flags().BoolVar(&force, "force", false, "also files that may be nowhere else")
	cmd.RunE = p.aboutRoom(&flags, func(ctx context.Context, c *client.Client, room string, args []string) error {
		cleared, err := c.ClearFiles(ctx, chat.Clearing{Room: room, Message: strings.Join(args, ""), Force: force})
		if err != nil {
			return err
		}
		return p.printCleared(cleared, flags.json)
	})
	return cmd
}

func (p program) spaceLimitCommand() *cobra.Command {
	var flags clientFlags
	cmd := &cobra.Command{
		Use:   "limit TIME SIZE",
		Short: "Clear files that were not used for a time, or that take too much, as 90d 5GB",
		Long: `Has this node clear files that were not used for TIME (90d, 6w, 1y or forever), and the
oldest ones while all take more than SIZE (500MB, 5GB or none). It keeps the files that
it has sent, and those that no member that is online has.`,
	}
	flags.add(cmd)
	cmd.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, args []string) (err error) {
		var l chat.FileLimits
		if l.Days, err = parseKeep(args[0]); err != nil {
			return err
		}
		if l.Bytes, err = parseSize(args[1]); err != nil {
			return err
		}
		cleared, err := c.SetFileLimits(ctx, l)
		if err != nil {
			return err
		}
		if !flags.json {
			fmt.Fprintln(p.out, limitWords(l))
		}
		return p.printCleared(cleared, flags.json)
	})
	return cmd
}

func (p program) printCleared(c chat.Cleared, json bool) error {
	if json {
		return jsonline.Write(p.out, map[string]any{"cleared": c.Files, "bytes": c.Bytes, "kept": c.Kept})
	}
	fmt.Fprintf(p.out, "Cleared %s (%s).\n", someFiles(c.Files), chat.SizeText(c.Bytes))
	if c.Kept > 0 {
		p.tell(fmt.Sprintf("Kept %s: no member that is online has a copy.", someFiles(c.Kept)), "To risk losing a file for good: tertulia space clear ROOM --force")
	}
	return nil
}

func someFiles(n int) string {
	if n == 1 {
		return "1 file"
	}
	return fmt.Sprintf("%d files", n)
}
