package cli

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/client/terminal"
)

func (p program) importCommand() *cobra.Command {
	var flags clientFlags
	cmd := &cobra.Command{
		Use:   "import FILE",
		Short: "Show the history in a file as an archive",
		Long: `Makes a room of the history in a file, which you can read and search but not write in. The file
is one that tertulia export has written as json or jsonl, or the JSON history of an earlier program.
Nobody else sees the archive. To delete it: tertulia rooms leave ID`,
	}
	flags.add(cmd)
	cmd.RunE = p.action(func(ctx context.Context, args []string) error {
		file, err := openFile(args[0])
		if err != nil {
			return err
		}
		defer file.Close()
		c, err := flags.open(ctx)
		if err != nil {
			return err
		}
		defer c.Close()
		base := filepath.Base(args[0])
		room, added, err := c.Import(ctx, strings.TrimSuffix(base, filepath.Ext(base)), file)
		if err != nil {
			return inFile{err}
		}
		if added == 0 {
			p.tell(fmt.Sprintf("The archive %s has all of this already.", room.Name), "")
		} else if added > room.Total && !flags.json {
			p.tell(fmt.Sprintf("Read %d messages. The archive counts %d: edits, reactions and the like have no line of their own.", added, room.Total), "")
		}
		return printAll(p, flags.json, []chat.Room{room}, p.roomWords, terminal.RoomLines)
	})
	return cmd
}

// inFile is an error about what a file has: the command was called rightly.
type inFile struct{ error }

func (e inFile) Unwrap() error { return e.error }
