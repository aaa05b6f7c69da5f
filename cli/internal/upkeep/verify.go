package upkeep

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/node"
	"tertulia/node/archive"
	"tertulia/storage/datakey"
)

func verifyCommand(env command.Env) *cobra.Command {
	var phrase string
	var asJSON, askedJSON bool
	cmd := &cobra.Command{
		Use:   "verify DIR|FILE [OTHER]",
		Short: "Verify a data directory, an export or minutes, or compare two histories",
		Long: `Checks that nothing was changed or lost in a data directory that is not in use, or in a file from
tertulia export. With OTHER, it compares the two and shows the first message that differs. The exit
status is 0 if everything is intact and no message differs, even if one history is shorter, and
otherwise 1. The number of messages includes joins, edits, reactions and votes, so it can exceed
what tertulia history shows. After a crash, verify first recovers the database from the files next
to it, as a node does at startup.

For a file of minutes, it recounts the votes, lists the signers, and finds the line that was
changed, if any. This needs no node and no data directory.`,
	}
	command.PathFlag(cmd, &phrase, "passphrase-file", "",
		"unlock the data directory with the passphrase in this `FILE`")
	cmd.Flags().BoolVar(&asJSON, "json", false, "print the result of verifying minutes as JSON")
	cmd.PreRun = func(*cobra.Command, []string) { askedJSON = asJSON } // runs before the environment can set the flag
	cmd.RunE = env.Action(func(ctx context.Context, args []string) error {
		for _, path := range args {
			switch isPage, err := isMinutes(path); {
			case err != nil:
				return err
			case command.IsAgeFile(path):
				return errEncrypted(path)
			case isPage && len(args) > 1:
				return chat.Errorf(chat.CodeInvalid,
					"%s contains minutes, which cannot be compared with another file.", path).
					WithHint("Specify only the file with the minutes.")
			case isPage:
				return verifyMinutes(env, path, asJSON)
			}
		}
		if askedJSON {
			return chat.Errorf(chat.CodeInvalid,
				"--json only works with minutes, and %s is not a file of minutes.", args[0])
		}
		saved := make([][]*node.SavedRoom, len(args))
		for i, path := range args {
			rooms, done, err := openSaved(ctx, env, path, phrase)
			if err != nil {
				return err
			}
			defer done() //nolint:errcheck // nothing was written
			saved[i] = rooms
		}
		if len(args) == 1 {
			return verify(ctx, env, args[0], saved[0])
		}
		return compare(ctx, env, args, saved)
	})
	return cmd
}

func errEncrypted(path string) error {
	err := chat.Errorf(chat.CodeInvalid, "%s is a backup or another encrypted file, and was not checked.", path).
		WithHint("To check a backup, restore it into an empty directory with `tertulia restore --data DIR FILE`, " +
			"and verify that directory. Then delete that copy without starting a node in it, and keep using your data.")
	return command.InFile(err)
}

func openSaved(ctx context.Context, env command.Env, path, phrase string) ([]*node.SavedRoom, func() error, error) {
	var access datakey.Access
	info, err := os.Stat(path)
	isDir := err == nil && info.IsDir()
	if isDir {
		access, err = env.Access(phrase)
		if err != nil {
			return nil, nil, err
		}
		if opened, err := env.Unlock(ctx, path, &access); !opened || err != nil {
			return nil, nil, errors.Join(err, ctx.Err())
		}
	}
	rooms, done, err := node.OpenSaved(ctx, path, access)
	if busy, ok := errors.AsType[*chat.Error](err); ok && busy.Code == chat.CodeBusy {
		// The suggested command must reach that node, and verify has no --data for Env.Adapt to copy.
		export := "tertulia export --data " + client.ShellWord(path)
		err = busy.WithHint("%s", strings.Replace(busy.Hint, "tertulia export", export, 1))
	}
	if err != nil && !isDir {
		err = command.InFile(err)
	}
	return rooms, done, err
}

func verify(ctx context.Context, env command.Env, path string, rooms []*node.SavedRoom) error {
	if len(rooms) == 0 {
		fmt.Fprintln(env.Out, "No rooms were found.")
	}
	sound := true
	for _, r := range rooms {
		progress := newProgress(env, "checking")
		found := r.Check(ctx, progress.checked)
		progress.end()
		if ctx.Err() != nil {
			return ctx.Err()
		}
		sound = report(env, nameOf(r, path), found, r.Name == "") && sound
		if r.Differs > 0 {
			sound = false
			fmt.Fprintf(env.Out,
				"  From message %d on, another member has the messages in a different order. "+
					"To see the difference, get an\n"+
					"  export from that member, then run: %s\n", r.Differs, env.Adapt("tertulia verify "+path+" OTHER"))
		}
	}
	if !sound {
		return terminal.ErrRefused // the failure was already printed
	}
	return nil
}

// nameOf returns the name of a room, or of the file that it is in.
func nameOf(r *node.SavedRoom, path string) string { return terminal.Escape(cmp.Or(r.Name, path)) }

// report prints the result of a check and reports whether the room passed. An unsigned file fails, because
// anybody could have written it. An archive imported from such a file passes.
func report(env command.Env, name string, found node.Checked, isFile bool) bool {
	switch {
	case found.Err != nil:
		message, hint := terminal.Words(found.Err)
		fmt.Fprintf(env.Out, "%s: verification failed after message %d. %s %s\n",
			name, found.Messages, terminal.Escape(message), terminal.Escape(hint))
		return false
	case found.Messages > 0 && found.OrderHash == "":
		fmt.Fprintf(env.Out, "%s: %d messages. They are not signed, so they cannot be checked for changes.\n",
			name, found.Messages)
		return !isFile
	}
	fmt.Fprintf(env.Out, "%s: %d messages, all intact. Order hash: %s\n", name, found.Messages, found.OrderHash)
	return true
}

// compare compares the histories of the rooms that both paths contain.
func compare(ctx context.Context, env command.Env, paths []string, saved [][]*node.SavedRoom) error {
	compared, equal := 0, true
	for _, a := range saved[0] {
		for _, b := range saved[1] {
			if a.ID != b.ID {
				continue
			}
			compared++
			progress := newProgress(env, "checking")
			foundA, foundB, d := node.Compare(ctx, a, b, progress.checked)
			progress.end()
			if ctx.Err() != nil {
				return ctx.Err()
			}
			roomNames := [2]string{nameOf(a, paths[0]), nameOf(b, paths[1])}
			checked := [2]node.Checked{foundA, foundB}
			equal = reportBoth(env, paths, roomNames, checked, d) && equal
		}
	}
	if compared == 0 {
		fmt.Fprintf(env.Out, "%s and %s have no room in common.\n", paths[0], paths[1])
	}
	if compared == 0 || !equal {
		return terminal.ErrRefused // the failure was already printed
	}
	return nil
}

// reportBoth prints how two histories of a room compare, and reports whether they agree.
func reportBoth(env command.Env, paths []string, names [2]string, found [2]node.Checked, d *node.Difference) bool {
	sound := true
	for i, f := range found {
		if f.Err != nil {
			sound = report(env, locate(names[i], paths[i]), f, true) && sound
		}
	}
	both := min(found[0].Messages, found[1].Messages)
	switch {
	case d == nil && !sound:
	case d != nil:
		fmt.Fprintf(env.Out, "%s: the same up to message %d. Message %d differs:\n", names[0], d.Index-1, d.Index)
		for i, r := range []*archive.Record{d.A, d.B} {
			fmt.Fprintf(env.Out, "  %s: %s\n", paths[i], recordWords(r))
		}
		return false
	case found[0].Messages != found[1].Messages:
		longer := 0
		if found[1].Messages > both {
			longer = 1
		}
		fmt.Fprintf(env.Out, "%s: the same up to message %d. %s has %d more.\n",
			names[0], both, paths[longer], found[longer].Messages-both)
	default:
		fmt.Fprintf(env.Out, "%s: the same %d messages in both.\n", names[0], both)
	}
	return sound
}

// locate adds the path to a name from nameOf, unless the name is already that path.
func locate(name, path string) string {
	path = terminal.Escape(path)
	if name == path {
		return name
	}
	return name + " in " + path
}

// recordWords formats a message's author, time and text.
func recordWords(r *archive.Record) string {
	at := time.UnixMilli(int64(r.Timestamp * 1000)).Format("2 January 2006 15:04:05")
	if r.Type != archive.Chat && r.OrderHash != "" {
		return terminal.Escape(fmt.Sprintf("%s, %s: %s", r.Type, at, cmp.Or(r.Sender, r.Message)))
	}
	return terminal.Escape(fmt.Sprintf("%s, %s: %s", r.Sender, at, r.Message))
}
