package cli

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/client"
	"tertulia/client/terminal"
)

func (p program) roomFetchCommand() *cobra.Command {
	var flags clientFlags
	cmd := &cobra.Command{
		Use:   "fetch NAME [SIZE]",
		Short: "Fetch the files of a room at once below a size, as 50MB; none = on request",
		Long: `Has this node fetch new files at once if they are smaller than SIZE: 500kB, 50MB, 2GB, or
none. Others come when somebody asks for them. At first it is 8MiB. Without SIZE, the
command says what it is now.`,
	}
	flags.add(cmd)
	cmd.RunE = p.aboutRoom(&flags, func(ctx context.Context, c *client.Client, id string, args []string) error {
		room, err := c.Room(ctx, id)
		if err != nil {
			return err
		}
		if len(args) > 0 {
			size, err := parseSize(args[0])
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
			return jsonline.Write(p.out, map[string]any{"room": room.Name, "room_id": id, "fetch_below": below})
		case below == 0:
			fmt.Fprintf(p.out, "Files of %s are only fetched when somebody asks for them.\n", terminal.Escape(room.Name))
		default:
			fmt.Fprintf(p.out, "Files of %s are fetched at once below %s.\n", terminal.Escape(room.Name), chat.SizeText(below))
		}
		return nil
	})
	return cmd
}

const maxSize = 1e15 // bytes that somebody may write

// parseSize reads a number of bytes with its unit. 0 stands for none.
func parseSize(text string) (int64, error) {
	if text == "none" {
		return 0, nil
	}
	for unit, bytes := range map[string]float64{"kb": 1e3, "mb": 1e6, "gb": 1e9, "tb": 1e12, "kib": 1 << 10, "mib": 1 << 20, "gib": 1 << 30} {
		number, found := strings.CutSuffix(strings.ToLower(text), unit)
		if n, err := strconv.ParseFloat(strings.TrimSpace(number), 64); found && err == nil && n*bytes >= 1 && n*bytes <= maxSize {
			return int64(n * bytes), nil
		}
	}
	return 0, chat.Errorf(chat.CodeInvalid, "%q is no size.", text).WithHint("Write 500kB, 50MB, 2GB or none.")
}
