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
		limits := limitWords(s.Limits)
		if box, err := mailboxContents(ctx, c); err == nil {
			hint := env.Adapt("See: tertulia mailbox limits")
			limits = "Each room without limits of its own may take " + mailboxLimitWords(box.Limits) + ". " + hint
		}
		return printSpace(env, s, limits)
	})
	cmd.AddCommand(spaceClearCommand(env), spaceLimitCommand(env))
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
		"used_bytes":  s.Used,
		"free_bytes":  s.Free,
		"limit_days":  s.Limits.Days,
		"limit_bytes": s.Limits.Bytes,
		"rooms":       rooms,
		"largest":     largest,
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
	fmt.Fprintf(w, "This node takes %s, and %s are free.\n%s\n\nMESSAGES\tFILES\tROOM\n",
		size(s.Used), size(s.Free), limits)
	for _, r := range s.Rooms {
		name := terminal.Escape(r.Name)
		if r.Left {
			name += env.Adapt(fmt.Sprintf(", which you left: tertulia rooms delete %.12s", r.ID))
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

func spaceClearCommand(env command.Env) *cobra.Command {
	var force bool
	cmd := &cobra.Command{
		Use:   "clear ROOM [MESSAGE]",
		Short: "Take the files of a room off this disk, or that of one message",
		Long: `Takes files off this disk. Their messages stay, and /get fetches a file again. A file
stays unless a member that is online has it, too.`,
	}
	flags := addClientFlags(cmd)
	cmd.Flags().BoolVar(&force, "force", false, "also files that may be nowhere else")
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
		Short: "Clear files that were not used for a time, or that take too much, as 90d 5GB",
		Long: `Has this node clear files that were not used for TIME (90d, 6w, 1y or forever), and the
oldest ones while all take more than SIZE (500MB, 5GB or none). It keeps the files that
it has sent, and those that no member that is online has.`,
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
		env.Tell(fmt.Sprintf("Kept %s: no member that is online has a copy.", command.Count(c.Kept, "file")),
			"To risk losing a file for good: tertulia space clear ROOM --force")
	}
	return nil
}

func roomKeepCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "keep NAME TIME",
		Short: "Erase the texts of a room here after a time, as 1y or 90d; forever = never",
		Long: `Has this node erase the texts of messages that are older than TIME: 90d, 6w, 1y, or
forever to erase none. They can be read and found here no longer. Each message keeps
its place, and its encrypted form, which new members need. Other members may keep
their texts.`,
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
			fmt.Fprintf(env.Out, "This node keeps all texts of %s from now on.\n", terminal.Escape(room.Name))
		} else {
			fmt.Fprintf(env.Out, "This node erases the texts of %s after %s. Other members may keep theirs.\n",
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
	const hint = "Write 90d, 6w, 6 months, 1y or forever."
	d, err := userinput.Duration(text)
	if _, two := errors.AsType[userinput.AmbiguousError](err); two {
		return 0, err
	}
	switch {
	case d <= 0:
		return 0, chat.Errorf(chat.CodeInvalid, "%q is no length of time.", text).WithHint(hint)
	case d%userinput.DayLength != 0:
		return 0, chat.Errorf(chat.CodeInvalid, "%q is %s, but this counts in whole days.", text, lengthWords(d)).
			WithHint(hint)
	}
	return int(d / userinput.DayLength), nil
}

func roomFetchCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "fetch NAME [SIZE]",
		Short: "Fetch the files of a room at once below a size, as 50MB; none = on request",
		Long: `Has this node fetch new files at once if they are smaller than SIZE: 500kB, 50MB, 2GB, or
none. Others come when somebody asks for them. At first it is 8MiB. Without SIZE, the
command says what it is now.`,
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
			fmt.Fprintf(env.Out, "Files of %s are only fetched when somebody asks for them.\n",
				terminal.Escape(room.Name))
		default:
			fmt.Fprintf(env.Out, "Files of %s are fetched at once below %s.\n",
				terminal.Escape(room.Name), chat.SizeText(below))
		}
		return nil
	})
	return cmd
}

func conversionWords(percentLeft int) string {
	return fmt.Sprintf("Converting older messages to take less space: %d%% done. You can use the node, or stop it.",
		100-percentLeft)
}
