package use

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/folder"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/convert/transcript"
	"tertulia/internal/earlier"
	"tertulia/internal/file/userfile"
)

func exportCommand(env command.Env) *cobra.Command {
	var format, output string
	var tentative, noFiles, noDisappearing bool
	cmd := &cobra.Command{
		Use:   "export [ROOM]",
		Short: "Write the history of a room to a file",
		Long: `Exports the final messages of a room, with proof that nobody has changed them. The formats
json and jsonl (one object per line) are for programs, and for tertulia import and verify. The
formats txt and html are for reading. The format history is the JSON of the two older chat programs,
without signatures. With --output, the attachments stored on this node are saved in a folder next to
the export. Disappearing messages stay in the export, unless you pass --no-disappearing.`,
	}
	flags := addClientFlags(cmd)
	cmd.Flags().StringVar(&format, "format", "",
		"`FORMAT`: json, jsonl, txt, html or history; empty = from the extension of --output, or else json")
	command.PathFlag(cmd, &output, "output", "",
		"create or replace this `FILE`, leaving no partial file on failure; empty = stdout")
	cmd.Flags().BoolVar(&tentative, "tentative", false, "also include messages that are not final yet")
	cmd.Flags().BoolVar(&noFiles, "no-files", false, "leave out attached files")
	cmd.Flags().BoolVar(&noDisappearing, "no-disappearing", false, "leave out disappearing messages and their files")
	cmd.RunE = env.Action(func(ctx context.Context, args []string) error {
		f := transcript.Format(cmp.Or(format, formatOf(output)))
		if !slices.Contains(transcript.Formats(), f) && f != transcript.History {
			return chat.Errorf(chat.CodeInvalid,
				"--format must be `json`, `jsonl`, `txt`, `html` or `history`, not `%s`.", format)
		}
		if err, ok := errors.AsType[*chat.Error](userfile.NoFolder(output)); ok {
			err.Code = chat.CodeDisk // same code as for any other unwritable output
			return err
		}
		if err := env.ProtectSettings(cmd, output); err != nil {
			return err
		}
		c, err := flags.open(ctx)
		if err != nil {
			return err
		}
		defer c.Close()
		id, err := roomID(ctx, env, c, strings.Join(args, ""))
		if err != nil {
			return err
		}
		room, err := c.Room(ctx, id)
		if err != nil {
			return err
		}
		x := &export{node: c, room: room, tentative: tentative, noDisappearing: noDisappearing}
		if output != "" && !noFiles {
			x.folder = folder.Beside(output)
		}
		if err := writeTo(env, output, func(out io.Writer) error { return x.write(ctx, f, out) }); err != nil {
			return err
		}
		if err := x.writeEarlierParts(ctx, env, f, output); err != nil {
			return err
		}
		if _, known := transcript.FormatOf(output); !known && output != "" && format == "" {
			env.Tell(fmt.Sprintf(
				"The export is in JSON format, because the extension of %s is not recognized.", output),
				"For a readable export, use a file name that ends in .txt or .html, or choose a format with --format.")
		}
		if !tentative {
			x.tellOmitted(ctx, env, f)
		}
		x.tellDisappearing(env)
		if x.folder == "" {
			return nil
		}
		return exportFiles(ctx, env, x)
	})
	return cmd
}

// export holds the parameters and state of one export.
type export struct {
	node      *client.Client
	room      chat.Room
	tentative bool
	folder    string      // destination of attached files; "" to skip them
	files     folder.List // files attached to the messages read so far

	noDisappearing bool
	disappearing   int // number of disappearing messages read so far
}

// writeEarlierParts writes a signed export of each room that the room continues, beside output. Signatures hold only
// within one room, so those messages cannot be in the same file.
func (x *export) writeEarlierParts(ctx context.Context, env command.Env, f transcript.Format, output string) error {
	if f.ForPeople() || f == transcript.History {
		return nil
	}
	for i, id := range x.room.Continues {
		if output == "" || userfile.IsSpecial(output) {
			env.Tell("The messages from before the room was continued are left out.",
				fmt.Sprintf("Use --output, or export them separately: tertulia export %.12s --tentative", id))
			continue
		}
		part := &export{node: x.node, room: chat.Room{ID: id}, tentative: true, noDisappearing: x.noDisappearing}
		name := earlier.FileName(output, i+1)
		if err := writeTo(env, name, func(out io.Writer) error { return part.write(ctx, f, out) }); err != nil {
			return err
		}
		env.Tell(fmt.Sprintf("Saved the messages from before the room was continued in %s.", name), "")
	}
	return nil
}

// tellOmitted says what an export without tentative messages lacks. A signed export also has a record for each edit,
// reaction and vote, so it can be incomplete although every visible message is final.
func (x *export) tellOmitted(ctx context.Context, env command.Env, f transcript.Format) {
	told := tellTentative(ctx, env, x.node, x.room.ID)
	if told || f.ForPeople() || f == transcript.History {
		return
	}
	status, _ := x.node.Status(ctx) // the export has succeeded even without the count
	for _, r := range status.Rooms {
		if r.ID == x.room.ID && r.Tentative > 0 {
			env.Tell(fmt.Sprintf(
				"Edits, reactions and other changes left out because they are not final yet: %d. "+
					"Add --tentative to include them.", r.Tentative), "")
		}
	}
}

// tellDisappearing says what the export did with disappearing messages, if there are any.
func (x *export) tellDisappearing(env command.Env) {
	count := command.Count(x.disappearing, "disappearing message")
	switch {
	case x.disappearing == 0:
	case x.noDisappearing:
		env.Tell(fmt.Sprintf("Left out %s.", count), "")
	default:
		env.Tell(fmt.Sprintf("The export permanently keeps %s.", count), "--no-disappearing leaves such messages out.")
	}
}

func exportFiles(ctx context.Context, env command.Env, x *export) error {
	saved, missing, err := x.files.Save(ctx, x.node, x.folder)
	if _, ofFile := errors.AsType[*fs.PathError](err); ofFile {
		return cannotWrite(x.folder, err)
	}
	if saved > 0 {
		env.Tell(fmt.Sprintf("Saved %s in %s.", command.Count(saved, "attached file"), x.folder), "")
	}
	if missing > 0 {
		leftOut := command.Count(missing, "file")
		env.Tell(fmt.Sprintf("Left out %s that this node does not have.", leftOut),
			"Download the files that you need with /get in `tertulia chat`, and export again.")
	}
	return err
}

// formatOf returns the format for a file name's extension, defaulting to JSON.
func formatOf(name string) string {
	if f, known := transcript.FormatOf(name); known {
		return string(f)
	}
	return string(transcript.JSON)
}

// write writes the history in a format.
func (x *export) write(ctx context.Context, f transcript.Format, out io.Writer) error {
	if f.ForPeople() {
		return transcribe(ctx, x, out, f == transcript.Page)
	}
	if f == transcript.History {
		return transcript.WriteHistory(out, x.room, func(each func(chat.Message) error) error {
			return x.read(ctx, each)
		})
	}
	return transcript.WriteObjects(out, f, func(each func([]byte) error) error { return x.readSigned(ctx, each) })
}

// timerType is the type of the signed records that set a timer, as it appears in JSON.
const timerType = `"` + chat.KindUnknown + `"`

// readSigned calls each with the records that the node encodes. Records do not describe files or timers, so it
// then also reads the messages, if files are wanted or the room may have had a timer.
func (x *export) readSigned(ctx context.Context, each func(object []byte) error) error {
	records := x.node.Export
	if x.noDisappearing {
		records = x.node.ExportLasting
	}
	needsMessages := x.folder != "" || x.room.Timer > 0
	err := records(ctx, x.room.ID, x.tentative, func(object []byte) error {
		needsMessages = needsMessages || bytes.Contains(object, []byte(timerType))
		return each(object)
	})
	if err != nil || !needsMessages {
		return err
	}
	return x.read(ctx, func(chat.Message) error { return nil })
}

func (x *export) read(ctx context.Context, each func(chat.Message) error) error {
	take := func(m chat.Message) error {
		if m.WillDisappear() && m.Kind.Said() && !m.Deleted() {
			x.disappearing++
		}
		if m.WillDisappear() && x.noDisappearing {
			return nil
		}
		x.files.Add(&m)
		return each(m)
	}
	if err := readEarlier(ctx, x.node, &x.room, take); err != nil {
		return err
	}
	return x.node.History(ctx, client.HistoryQuery{Room: x.room.ID, Tentative: x.tentative}, take)
}

func transcribe(ctx context.Context, x *export, out io.Writer, page bool) error {
	t, err := terminal.NewTranscript(out, x.room.Name, page)
	if err == nil {
		_, t.Folder = filepath.Split(x.folder)
		err = x.read(ctx, t.Add)
	}
	if err == nil {
		err = t.End()
	}
	return err
}
