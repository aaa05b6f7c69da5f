package use

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/text/userinput"
)

func spaceCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{Use: "space", Short: "Show disk usage, and delete stored files"}
	flags := addClientFlags(cmd)
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, _ []string) error {
		s, err := c.Space(ctx)
		if err != nil {
			return err
		}
		if flags.json {
			return jsonline.Write(env.Out, spaceLine(s))
		}
		limits := limitWords(s.Limits) + "\n" + carryWords(s)
		if box, err := mailboxContents(ctx, c); err == nil {
			hint := env.Adapt("See: tertulia mailbox limits")
			limits = "Each room without limits of its own can use " + mailboxLimitWords(box.Limits) + ". " + hint
		}
		return printSpace(env, s, limits)
	})
	cmd.AddCommand(spaceClearCommand(env), spaceLimitCommand(env), spaceCarryCommand(env))
	return cmd
}

func spaceLine(s chat.Space) any {
	type object = map[string]any
	rooms, largest := []object{}, []object{}
	for _, r := range s.Rooms {
		rooms = append(rooms, object{
			"name":          r.Name,
			"id":            r.ID,
			"left":          r.Left,
			"earlier":       r.Earlier,
			"message_bytes": r.Messages,
			"file_bytes":    r.Files,
		})
	}
	for _, f := range s.Largest {
		largest = append(largest, object{
			"room":    f.Room,
			"room_id": f.RoomID,
			"id":      f.Message,
			"name":    f.Name,
			"bytes":   f.Size,
		})
	}
	line := object{
		"used_bytes":    s.Used,
		"free_bytes":    s.Free,
		"limit_days":    s.Limits.Days,
		"limit_bytes":   s.Limits.Bytes,
		"carried_bytes": s.Carried,
		"carry_bytes":   s.CarryQuota,
		"rooms":         rooms,
		"largest":       largest,
	}
	if s.Unconverted > 0 {
		line["unconverted_percent"] = s.Unconverted
	}
	return line
}

func printSpace(env command.Env, s chat.Space, limits string) error {
	size := chat.SizeText
	w := tabwriter.NewWriter(env.Out, 0, 0, 2, ' ', 0)
	if s.Unconverted > 0 {
		fmt.Fprintln(w, conversionWords(s.Unconverted))
	}
	fmt.Fprintf(w, "This node uses %s of disk space, and %s are free.\n%s\n\nMESSAGES\tFILES\tROOM\n",
		size(s.Used), size(s.Free), limits)
	for _, r := range s.Rooms {
		name := terminal.Escape(r.Name)
		if r.Earlier {
			name += fmt.Sprintf(" (before it was continued, %.12s)", r.ID)
		}
		if r.Left {
			name += env.Adapt(fmt.Sprintf(", which is no longer in your list; to delete it: tertulia rooms delete %.12s", r.ID))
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
		when = append(when, "when they use more than "+chat.SizeText(l.Bytes))
	}
	if len(when) == 0 {
		return "Files are kept until you clear them."
	}
	return "Files from other people are cleared " + strings.Join(when, ", and ") + "."
}

func spaceClearCommand(env command.Env) *cobra.Command {
	var force bool
	cmd := &cobra.Command{
		Use:   "clear ROOM [MESSAGE]",
		Short: "Delete the files of a room, or of one message, from this disk",
		Long: `Deletes files from this disk. Their messages are kept, and /get downloads a file again.
A file is only deleted if a member who is online keeps a lasting copy. A copy that a
member only carries for others does not count.`,
	}
	flags := addClientFlags(cmd)
	cmd.Flags().BoolVar(&force, "force", false, "also delete files that may have no other copy")
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, room string, args []string) error {
		cleared, err := c.ClearFiles(ctx, chat.Clearing{Room: room, Message: strings.Join(args, ""), Force: force})
		if err != nil {
			return err
		}
		return printCleared(env, cleared, flags.json)
	})
	return cmd
}

func spaceLimitCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "limit TIME SIZE",
		Short: "Automatically clear files that are unused for a time or exceed a total size, such as 90d 5GB",
		Long: `Makes this node clear files that have not been used for TIME (90d, 6w, 1y or forever), and
the oldest files while the total exceeds SIZE (500MB, 5GB or none). The node keeps files
that it sent, and files of which no online member keeps a lasting copy.`,
	}
	flags := addClientFlags(cmd)
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) (err error) {
		var l chat.FileLimits
		l.Days, err = parseKeep(args[0])
		if err != nil {
			return err
		}
		l.Bytes, err = userinput.Size(args[1])
		if err != nil {
			return err
		}
		cleared, err := c.SetFileLimits(ctx, l)
		if err != nil {
			return err
		}
		if !flags.json {
			fmt.Fprintln(env.Out, limitWords(l))
		}
		return printCleared(env, cleared, flags.json)
	})
	return cmd
}

func printCleared(env command.Env, c chat.Cleared, json bool) error {
	if json {
		return jsonline.Write(env.Out, map[string]any{"cleared": c.Files, "bytes": c.Bytes, "kept": c.Kept})
	}
	fmt.Fprintf(env.Out, "Cleared %s (%s).\n", command.Count(c.Files, "file"), chat.SizeText(c.Bytes))
	if c.Kept > 0 {
		env.Tell(fmt.Sprintf("Kept %s: no member that is online keeps a lasting copy.", command.Count(c.Kept, "file")),
			"To clear files even if they may be lost permanently: tertulia space clear ROOM --force")
	}
	return nil
}

func roomKeepCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "keep NAME TIME",
		Short: "Erase a room's message texts on this node after a time, such as 1y or 90d; forever = keep them",
		Long: `Makes this node erase the text of messages that are older than TIME: 90d, 6w, 1y, or
forever to erase none. Those messages can no longer be read or searched on this node.
Each message keeps its position and its encrypted form, which new members need. Other
members may keep their copies.`,
	}
	flags := addClientFlags(cmd)
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, id string, args []string) error {
		days, err := parseKeep(args[0])
		if err != nil {
			return err
		}
		room, err := c.Room(ctx, id)
		if err != nil {
			return err
		}
		settings := room.Settings
		settings.KeepDays = days
		if err := c.SetRoomSettings(ctx, id, settings); err != nil {
			return err
		}
		if days == 0 {
			fmt.Fprintf(env.Out, "This node keeps all message texts of %s from now on.\n", terminal.Escape(room.Name))
		} else {
			fmt.Fprintf(env.Out,
				"This node erases the message texts of %s after %s. Other members may keep their copies.\n",
				terminal.Escape(room.Name), command.Count(days, "day"))
		}
		return nil
	})
	return cmd
}

// parseKeep parses a retention period in whole days. It returns 0 for "forever".
func parseKeep(text string) (days int, err error) {
	if userinput.Forever(text) {
		return 0, nil
	}
	const hint = "Use a value such as 90d, 6w, 6 months, 1y or forever."
	d, err := userinput.Duration(text)
	if _, two := errors.AsType[userinput.AmbiguousError](err); two {
		return 0, err
	}
	switch {
	case d <= 0:
		return 0, chat.Errorf(chat.CodeInvalid, "%q is not a valid duration.", text).WithHint(hint)
	case d%userinput.DayLength != 0:
		return 0, chat.Errorf(chat.CodeInvalid,
			"%q is %s, but the duration must be a whole number of days.", text, lengthWords(d)).
			WithHint(hint)
	}
	return int(d / userinput.DayLength), nil
}

func roomFetchCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "fetch NAME [SIZE]",
		Short: "Download a room's files automatically below a size, such as 50MB; none = only on request",
		Long: `Makes this node download new files automatically if they are smaller than SIZE: 500kB, 50MB,
2GB, or none. Other files are downloaded on request, or to pass them on to other members (see
"tertulia space carry"). The default is 8MiB. With a smaller SIZE, the node carries none of
the room's files. Without SIZE, the command shows the current setting.`,
	}
	flags := addClientFlags(cmd)
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, id string, args []string) error {
		room, err := c.Room(ctx, id)
		if err != nil {
			return err
		}
		if len(args) > 0 {
			size, err := userinput.Size(args[0])
			if err != nil {
				return err
			}
			room.Settings.FetchBelow = cmp.Or(size, chat.FetchNothing)
			if err := c.SetRoomSettings(ctx, id, room.Settings); err != nil {
				return err
			}
		}
		switch below := max(0, cmp.Or(room.Settings.FetchBelow, chat.DefaultFetchBelow)); {
		case flags.json:
			return jsonline.Write(env.Out, map[string]any{"room": room.Name, "room_id": id, "fetch_below": below})
		case below == 0:
			fmt.Fprintf(env.Out, "Files in %s are only downloaded on request.\n",
				terminal.Escape(room.Name))
		default:
			fmt.Fprintf(env.Out, "Files in %s are downloaded automatically if they are smaller than %s.\n",
				terminal.Escape(room.Name), chat.SizeText(below))
		}
		return nil
	})
	return cmd
}

func conversionWords(percentLeft int) string {
	return fmt.Sprintf(
		"Converting older messages to use less space: %d%% done. You can keep using the node, or stop it.",
		100-percentLeft)
}
