package use

import (
	"bytes"
	"context"
	"encoding/hex"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/convert/transcript"
	"tertulia/internal/locale"
	"tertulia/internal/meeting/minutes"
	"tertulia/internal/view/cardview"
	"tertulia/ordering"
)

func minutesCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "minutes [ROOM] [ID]",
		Short: "Show, draw up, sign and save the minutes of a meeting",
		Long:  "Shows the newest minutes of a room, or those with this ID. tertulia cards lists the ids.",
	}
	flags := addClientFlags(cmd)
	cmd.RunE = withMinutes(env, flags, func(ctx context.Context, c *client.Client, m *chat.Card) error {
		var text strings.Builder
		if err := c.Minutes(ctx, m.RoomID, m.ID, chat.MinutesText, &text); err != nil {
			return err
		}
		if flags.json {
			return jsonline.Write(env.Out, minutesLine{m.ID, text.String()})
		}
		for line := range strings.Lines(text.String()) {
			fmt.Fprintln(env.Out, terminal.Escape(strings.TrimSuffix(line, "\n")))
		}
		hasSigned := slices.ContainsFunc(m.Items, func(signature chat.CardItem) bool { return signature.Own })
		if !hasSigned {
			sign := fmt.Sprintf("tertulia minutes sign %.12s %s", m.RoomID, m.ID)
			env.Tell("If the minutes are correct, sign them.", sign)
		}
		return nil
	})
	cmd.AddCommand(minutesNewCommand(env), minutesSignCommand(env), minutesSaveCommand(env))
	return cmd
}

// minutesLine is what the commands for minutes print as JSON.
type minutesLine struct {
	ID   string `json:"id"`
	Text string `json:"text,omitempty"`
}

// withMinutes returns an action that calls do with the minutes selected by the arguments ROOM and ID. Without
// an ID, it uses the newest minutes.
func withMinutes(
	env command.Env,
	f *clientFlags,
	do func(context.Context, *client.Client, *chat.Card) error,
) func(*cobra.Command, []string) error {
	return withClient(env, f, func(ctx context.Context, c *client.Client, args []string) error {
		room, err := roomID(ctx, env, c, append(args, "")[0])
		if err != nil {
			return err
		}
		q := chat.CardQuery{Room: room, Newest: chat.MaxCards}
		q.Username, _ = usernameInRoom(ctx, c, room, "") // the name only marks the user's own signature
		missing := chat.Errorf(chat.CodeNotFound, "There are no minutes among the newest cards of this room.")
		if len(args) > 1 {
			q.Newest = 0
			q.IDs = []string{strings.TrimPrefix(args[1], "#")}
			missing = chat.Errorf(chat.CodeNotFound, "This room has no minutes with the id %q.", args[1])
		}
		found, err := c.Cards(ctx, q)
		if err != nil {
			return err
		}
		for _, m := range slices.Backward(found) {
			if m.Type == chat.CardMinutes {
				return do(ctx, c, &m)
			}
		}
		if len(args) > 1 && strings.HasSuffix(args[1], ".html") {
			return missing.WithHint("To name a file, write `tertulia minutes save ROOM --output FILE`.")
		}
		return missing.WithHint("`tertulia cards ROOM` lists ids, and `tertulia minutes new ROOM TITLE` draws up minutes.")
	})
}

func minutesNewCommand(env command.Env) *cobra.Command {
	spec := chat.CardSpec{Type: chat.CardMinutes}
	var username string
	cmd := &cobra.Command{Use: "new ROOM TITLE", Short: "Draw up minutes, which the members can then sign"}
	flags := addClientFlags(cmd)
	cmd.Flags().StringVar(&spec.First, "first", "",
		"the `ID` of the first message that the minutes cover; empty = the start of the last meeting, or else of today")
	cmd.Flags().StringVar(&spec.Last, "last", "",
		"the `ID` of the last message that the minutes cover; "+
			"empty = the end of the meeting, or the newest final message")
	cmd.Flags().StringVar(&spec.Language, "language", "en", "the `LANGUAGE` of the minutes: en or pt-BR")
	cmd.Flags().StringVar(&spec.Place, "place", "", "the `PLACE` of the meeting")
	cmd.Flags().StringVar(&spec.ChairName, "chair", "", "the `NAME` of the person who chaired the meeting")
	cmd.Flags().StringVar(&spec.Secretary, "secretary", "", "the `NAME` of the meeting's secretary")
	cmd.Flags().BoolVar(&spec.Conversation, "conversation", false, "include the chat messages in the minutes")
	cmd.Flags().StringVar(&username, "username", "", "your `NAME`; needed only if several people use this node")
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, room string, args []string) error {
		if err := checkLanguage(spec.Language); err != nil {
			return err
		}
		name, err := usernameInRoom(ctx, c, room, username)
		if err != nil {
			return err
		}
		spec.Title = args[0]
		spec.First = strings.TrimPrefix(spec.First, "#")
		spec.Last = strings.TrimPrefix(spec.Last, "#")
		tentative, _ := transcript.Tentative(ctx, c, room) // an error only costs the notice
		sent, err := c.Send(ctx, chat.Draft{Room: room, Username: name, Card: &spec})
		if err != nil {
			return err
		}
		if spec.Last == "" && len(tentative) > 0 {
			env.Tell(fmt.Sprintf("Messages left out because they are not final yet: %d.", len(tentative)),
				"Minutes cover only final messages. If these belong to the meeting, draw up the minutes again later.")
		}
		if flags.json {
			return jsonline.Write(env.Out, minutesLine{ID: sent.ID})
		}
		fmt.Fprintln(env.Out, sent.ID)
		// The minutes exist, so an error only costs the warning.
		open, _ := c.Cards(ctx, chat.CardQuery{Room: room, Open: true})
		if warning := cardview.OpenVoteWarning(open, locale.English); warning != "" {
			env.Tell(warning, openVoteHint(open))
		}
		env.Tell("The minutes have been drawn up. Read them before you sign.",
			fmt.Sprintf("tertulia minutes %.12s %s", room, sent.ID))
		return nil
	})
	return cmd
}

// openVoteHint says what can be done about the newest open vote, which is the one that the warning names.
func openVoteHint(open []chat.Card) string {
	for _, c := range slices.Backward(open) {
		switch {
		case !c.Type.IsVote() || c.Closed:
		case c.Abandoned:
			return "Nobody can close the vote: its author has left, and the room has no administrator."
		default:
			return "Draw up the minutes again after the vote's author or an administrator has closed the vote."
		}
	}
	return ""
}

func minutesSignCommand(env command.Env) *cobra.Command {
	var username string
	cmd := &cobra.Command{Use: "sign ROOM ID", Short: "Sign minutes that you have read; this cannot be undone"}
	flags := addClientFlags(cmd)
	cmd.Flags().StringVar(&username, "username", "", "your `NAME`; needed only if several people use this node")
	cmd.RunE = withMinutes(env, flags, func(ctx context.Context, c *client.Client, m *chat.Card) error {
		name, err := usernameInRoom(ctx, c, m.RoomID, username)
		if err != nil {
			return err
		}
		signature := chat.Draft{
			Room:     m.RoomID,
			Username: name,
			Kind:     chat.KindMove,
			ReplyTo:  m.ID,
			Move:     &chat.Move{Do: chat.DoSign},
		}
		if _, err := c.Send(ctx, signature); err != nil {
			return err
		}
		if flags.json {
			return jsonline.Write(env.Out, minutesLine{ID: m.ID})
		}
		fmt.Fprintln(env.Out, terminal.Escape(fmt.Sprintf("%s has signed “%s”.", name, m.Title)))
		if digits := ownDigits(ctx, c, m.RoomID, name); digits != "" {
			env.Tell("Whoever checks the minutes may ask you for the digits of your key: "+digits, "")
		}
		return nil
	})
	return cmd
}

// ownDigits returns the digits that minutes print for the key of a person who writes on this node, or "" if they are
// not known.
func ownDigits(ctx context.Context, c *client.Client, room, name string) string {
	members, _ := c.Members(ctx, room) // the minutes are signed, whether or not this fails
	for _, m := range members {
		i := slices.IndexFunc(m.People, func(p chat.Person) bool { return p.Name == name && !p.Phone })
		if !m.Self || i < 0 {
			continue
		}
		var key ordering.PersonKey // a person's id is the part of the key that the digits show
		if start, err := hex.DecodeString(m.People[i].ID); err == nil {
			copy(key[:], start)
			return minutes.Digits(key)
		}
	}
	return ""
}

func minutesSaveCommand(env command.Env) *cobra.Command {
	var output string
	cmd := &cobra.Command{
		Use:   "save [ROOM] [ID]",
		Short: "Save minutes as a page that anybody can check with tertulia verify",
	}
	flags := addClientFlags(cmd)
	command.PathFlag(cmd, &output, "output", "",
		"create or replace this `FILE`, leaving no partial file on failure; empty = stdout")
	cmd.RunE = withMinutes(env, flags, func(ctx context.Context, c *client.Client, m *chat.Card) error {
		if err := env.ProtectSettings(cmd, output); err != nil {
			return err
		}
		var page bytes.Buffer
		if err := c.Minutes(ctx, m.RoomID, m.ID, chat.MinutesPage, &page); err != nil {
			return err
		}
		err := writeTo(env, output, func(out io.Writer) error {
			_, err := page.WriteTo(out)
			return err
		})
		if err != nil {
			return err
		}
		if format, _ := transcript.FormatOf(output); output != "" && format != transcript.Page {
			env.Tell("The minutes were saved as a web page, whatever the name of the file suggests.",
				"Use a name that ends in .html. For a PDF, print the page from a browser.")
		}
		if m.ReplacedBy != "" {
			saveCorrected := fmt.Sprintf("tertulia minutes save %.12s %s", m.RoomID, m.ReplacedBy)
			env.Tell(
				"These minutes have been replaced by a corrected version. "+
					"The saved file does not show this.", saveCorrected)
		} else if len(m.Items) == 0 {
			env.Tell("Nobody has signed these minutes yet.", "Save the minutes again after they have been signed.")
		}
		return nil
	})
	return cmd
}
