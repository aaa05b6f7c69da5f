package use

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client/terminal"
	"tertulia/internal/convert/chatexport"
)

// importedDay is a date layout that leaves no doubt about day and month.
const importedDay = "2 January 2006"

func importCommand(env command.Env) *cobra.Command {
	var dates string
	cmd := &cobra.Command{
		Use:   "import FILE",
		Short: "Import an exported chat as a read-only archive",
		Long: `Creates an archive for each conversation in FILE. An archive is a room that you can read and search,
but not write in. FILE is a file, a folder, a zip, or - for stdin. These exports are supported,
including their attachments:

  WhatsApp          the text of "Export chat", from Android or iOS
  Telegram Desktop  result.json, of one chat or of the account
  Slack             the export, the folder of a channel, or one day
  Tertulia          an export as json or jsonl
  older programs    the JSON history

Importing again adds only new messages. Nobody else sees an archive. To delete it: tertulia rooms leave ID`,
	}
	flags := addClientFlags(cmd)
	cmd.Flags().StringVar(&dates, "date-order", "",
		"`ORDER` of day, month and year in WhatsApp's dates: dmy, mdy or ymd; empty = detect from the dates")
	cmd.RunE = env.Action(func(ctx context.Context, args []string) error {
		order := chatexport.Order(strings.ToLower(dates))
		if order != "" && !slices.Contains(chatexport.Orders(), order) {
			return chat.Errorf(chat.CodeInvalid, "--date-order must be `dmy`, `mdy` or `ymd`, not `%s`.", dates)
		}
		x, err := openExport(ctx, env, args[0])
		if err != nil {
			return err
		}
		defer x.Close()
		c, err := flags.open(ctx)
		if err != nil {
			return err
		}
		defer c.Close()
		datesAmbiguous := order == "" && x.Doubt != nil
		if datesAmbiguous && args[0] != "-" && command.IsTerminal(env.In) {
			order, err = askOrder(ctx, env, x.Doubt)
			if err != nil {
				return err
			}
		}
		report, err := x.Import(ctx, c, order)
		if len(report.Archives) == 0 {
			return command.InFile(err)
		}
		if order == "" && x.Doubt != nil {
			tellDoubt(env, x.Doubt, report.Archives[0].Room)
		}
		printed := printImport(env, flags.json, report)
		if err != nil {
			imported := command.Count(len(report.Archives), "conversation")
			env.Tell(fmt.Sprintf("The import stopped after %s.", imported), "")
			return command.InFile(err)
		}
		return printed
	})
	return cmd
}

func openExport(ctx context.Context, env command.Env, name string) (x *chatexport.Export, err error) {
	if name == "-" {
		x, err = chatexport.OpenStream(ctx, env.In)
	} else {
		x, err = chatexport.Open(ctx, name)
	}
	_, told := errors.AsType[*chat.Error](err)
	switch {
	case err == nil:
		return x, nil
	case told || ctx.Err() != nil:
		return nil, command.InFile(err)
	case errors.Is(err, fs.ErrNotExist):
		return nil, chat.Errorf(chat.CodeNotFound, "The file %s does not exist.", name)
	}
	return nil, &chat.Error{
		Code:    chat.CodeForbidden,
		Message: fmt.Sprintf("%s cannot be read.", name),
		Hint:    command.ReadHint(err),
		Err:     err,
	}
}

// askOrder asks the user to choose between two interpretations of an ambiguous date, until the answer is
// valid.
func askOrder(ctx context.Context, env command.Env, d *chatexport.DateAmbiguity) (chatexport.Order, error) {
	for {
		first := d.Readings[0].Day.Format(importedDay)
		second := d.Readings[1].Day.Format(importedDay)
		fmt.Fprintf(env.Err, "Does the date %s mean (1) %s or (2) %s? ", terminal.Escape(d.Written), first, second)
		answer, err := command.ReadLine(ctx, env.In)
		if errors.Is(err, io.EOF) {
			return "", chat.Errorf(chat.CodeInvalid, "Nothing was imported.").
				WithHint("Answer 1 or 2, or use --date-order.")
		}
		if err != nil {
			return "", err
		}
		if i := slices.Index([]string{"1", "2"}, answer); i >= 0 {
			return d.Readings[i].Order, nil
		}
	}
}

func tellDoubt(env command.Env, d *chatexport.DateAmbiguity, room chat.Room) {
	taken, other := d.Readings[0], d.Readings[1]
	env.Tell(fmt.Sprintf("The dates are ambiguous: they do not show the order of day, month and year. "+
		"%s was read as %s.", d.Written, taken.Day.Format(importedDay)),
		fmt.Sprintf(
			"If the correct date is %s, import again with --date-order %s, and delete this archive: "+
				"tertulia rooms leave %.12s", other.Day.Format(importedDay), other.Order, room.ID))
}

// printImport prints the imported archives, and notes anything that was skipped or adjusted.
func printImport(env command.Env, json bool, report chatexport.Report) error {
	var rooms []chat.Room
	for _, a := range report.Archives {
		rooms = append(rooms, a.Room)
		if a.Added == 0 && report.Files > 0 {
			env.Tell(fmt.Sprintf(
				"The archive %s already contains all of these messages. "+
					"Any missing files were added.", a.Room.Name), "")
		} else if a.Added == 0 {
			env.Tell(fmt.Sprintf("The archive %s already contains everything in this export.", a.Room.Name), "")
		} else if a.Added > a.Room.Total && !json {
			env.Tell(fmt.Sprintf(
				"Read %d messages. "+
					"The archive shows %d, because edits, reactions and similar entries are not counted separately.",
				a.Added, a.Room.Total), "")
		} else if a.Added < a.Room.Total && !json {
			added := command.Count(int(a.Added), "message")
			env.Tell(fmt.Sprintf("Added %s to the archive %s.", added, a.Room.Name), "")
		}
	}
	if report.Missing > 0 {
		env.Tell(fmt.Sprintf(
			"The export is missing %s that its messages refer to.", command.Count(report.Missing, "file")),
			"Attachments are imported only if they are next to the export or in its zip. Nothing is downloaded.")
	}
	if report.TooLarge > 0 {
		env.Tell(fmt.Sprintf("Skipped %s larger than 1 GiB.", command.Count(report.TooLarge, "file")), "")
	}
	if report.Undated > 0 {
		undated := command.Count(report.Undated, "message")
		env.Tell(fmt.Sprintf(
			"Found %s with an unreadable date. The time of the previous message was used instead.", undated), "")
	}
	if report.Pasted > 0 {
		pasted := command.Count(report.Pasted, "line")
		env.Tell(fmt.Sprintf("Found %s with a date in what looks like pasted text or an agenda. "+
			"Each is kept as a part of the message before it.", pasted), "")
	}
	return printRooms(env, json, rooms...)
}
