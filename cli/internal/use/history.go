package use

import (
	"bufio"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/search"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/convert/transcript"
	"tertulia/internal/earlier"
)

func historyCommand(env command.Env) *cobra.Command {
	var q client.HistoryQuery
	var last uint64
	var days bool
	cmd := &cobra.Command{
		Use:   "history",
		Short: "Print the final messages of a room",
	}
	flags := addClientFlags(cmd)
	roomArgument(cmd, &q.Room)
	cmd.Flags().Uint64Var(&q.From, "from", 1, "start at the message with this `INDEX`")
	cmd.Flags().Uint64Var(&q.Limit, "limit", 0, "print at most this many final messages; 0 = all")
	cmd.Flags().Uint64Var(&last, "last", 0, "print only this many of the latest messages")
	cmd.Flags().BoolVar(&q.Tentative, "tentative", false,
		"also print messages that are not final yet, in their current order")
	cmd.Flags().BoolVar(&days, "days", false, "print the date before each day's messages; always on in a terminal")
	cmd.RunE = env.Action(func(ctx context.Context, _ []string) error {
		if last > 0 && (cmd.Flags().Changed("from") || cmd.Flags().Changed("limit")) {
			return chat.Errorf(chat.CodeInvalid, "--last cannot be combined with --from or --limit.")
		}
		c, err := flags.open(ctx)
		if err != nil {
			return err
		}
		defer c.Close()
		q.Room, err = roomID(ctx, env, c, q.Room)
		if err != nil {
			return err
		}
		out := bufio.NewWriter(env.Out)
		width := terminalWidth(env.Out)
		print := terminal.Printer{
			Out:    out,
			JSON:   flags.json,
			Colour: useColour(width),
			Width:  width,
			Advice: env.Adapt,
			Days:   days || command.IsTerminal(env.Out),
		}
		tell := func(m chat.Message) error {
			print.Message(m)
			return print.Err
		}
		if last > 0 {
			err = c.Last(ctx, q.Room, last, q.Tentative, tell)
		} else {
			err = printHistory(ctx, env, c, q, !flags.json, tell)
		}
		// What came before a failure is printed too.
		if flushErr := out.Flush(); err == nil {
			err = flushErr
		}
		if err == nil && !q.Tentative && reachesLastFinal(ctx, c, q) {
			tellTentative(ctx, env, c, q.Room)
		}
		return err
	})
	return cmd
}

// printHistory calls each for the messages that q selects. For people, a whole history begins with the rooms that the room
// continues. Programs do not get those messages, because their indexes belong to other orders.
func printHistory(
	ctx context.Context,
	env command.Env,
	c *client.Client,
	q client.HistoryQuery,
	forPeople bool,
	each func(chat.Message) error,
) error {
	if q.From > 1 {
		return c.History(ctx, q, each)
	}
	room, err := c.Room(ctx, q.Room)
	switch {
	case err != nil:
	case forPeople && q.Limit == 0:
		err = readEarlier(ctx, c, &room, each)
	case len(room.Continues) > 0:
		env.Tell("The messages from before the room was continued are left out.",
			fmt.Sprintf("To see them: tertulia history --room %.12s --tentative", room.Continues[0]))
	}
	if err != nil {
		return err
	}
	return c.History(ctx, q, each)
}

// readEarlier calls each for the messages of the rooms that room continues, oldest first. It includes the tentative ones,
// which may never become final.
func readEarlier(ctx context.Context, c *client.Client, room *chat.Room, each func(chat.Message) error) error {
	for i, id := range slices.Backward(room.Continues) {
		err := c.History(ctx, client.HistoryQuery{Room: id, Tentative: true}, func(m chat.Message) error {
			earlier.Show(&m, room.ID, i+1)
			return each(m)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// reachesLastFinal reports whether the range that q selects extends to the room's newest final message, so that
// tentative messages would come next. If the node does not answer, it reports true.
func reachesLastFinal(ctx context.Context, c *client.Client, q client.HistoryQuery) bool {
	if q.Limit == 0 {
		return true
	}
	room, err := c.Room(ctx, q.Room)
	skipped := max(q.From, 1) - 1
	return err != nil || room.FinalIndex <= skipped || room.FinalIndex-skipped <= q.Limit
}

// tellTentative prints how many visible messages were omitted because they are not final yet, if any. It reports
// whether it printed anything.
func tellTentative(ctx context.Context, env command.Env, c *client.Client, room string) bool {
	tail, err := transcript.Tentative(ctx, c, room)
	switch {
	case err != nil: // the command has succeeded even without the count
		env.Tell("Any messages that are not final yet were left out. Add --tentative to include them.", "")
	case len(tail) > 0:
		env.Tell(fmt.Sprintf(
			"Messages left out because they are not final yet: %d. Add --tentative to include them.", len(tail)), "")
	}
	return err != nil || len(tail) > 0
}

const defaultFound = 50 // messages that `search` prints

var searchFilters = []struct{ name, usage string }{
	{"from", "only messages from the person with this `NAME`"},
	{"has", "only messages with this `CONTENT`: file, picture, document or link"},
	{"on", "only messages from this `DAY`: 2026-03-01, 1 Mar 2026, today or 7 days ago"},
	{"since", "only messages from this `DAY` or later"},
	{"until", "only messages from this `DAY` or earlier"},
}

func searchCommand(env command.Env) *cobra.Command {
	q := chat.SearchQuery{}
	cmd := &cobra.Command{
		Use:   "search [WORD]...",
		Short: "Find messages by words, person, day or content",
		Long: "Print the newest messages that contain all these words, or words that begin with them, newest last.\n" +
			"Case and accents are ignored, and file names are searched too. With a filter, no word is needed.",
		Example: "  tertulia search soup --from Ana\n  tertulia search --has picture --since 2026-03-01",
	}
	flags := addClientFlags(cmd)
	cmd.Flags().StringVar(&q.Room, "room", "",
		"`NAME` or id of a room (at least 6 characters of the id); empty = all rooms")
	cmd.Flags().IntVar(&q.Limit, "limit", defaultFound, fmt.Sprintf("print at most `N` messages, up to %d",
		chat.MaxPage))
	for _, f := range searchFilters {
		cmd.Flags().String(f.name, "", f.usage)
	}
	cmd.PreRunE = func(_ *cobra.Command, args []string) error {
		if q.Limit < 1 || q.Limit > chat.MaxPage {
			return chat.Errorf(chat.CodeInvalid, "--limit must be between 1 and %d.", chat.MaxPage)
		}
		return readQuery(&q, cmd, args)
	}
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, _ []string) error {
		var err error
		if q.Room != "" {
			q.Room, err = roomID(ctx, env, c, q.Room)
			if err != nil {
				return err
			}
		}
		found, err := c.Search(ctx, q)
		if err != nil {
			return err
		}
		slices.Reverse(found)
		width := terminalWidth(env.Out)
		print := terminal.Printer{
			Out:    env.Out,
			JSON:   flags.json,
			Colour: useColour(width),
			Width:  width,
			Advice: env.Adapt,
			Query:  q.Text,
		}
		print.Found(found)
		switch {
		case !q.Until.IsZero() && !q.Since.Before(q.Until):
			env.Tell("The --since date must not be later than the --until date.", "Swap the two dates.")
		case print.Err != nil || flags.json:
		case len(found) == 0:
			env.Tell("No message was found.", searchHint(q.Text, command.IsTerminal(env.Out)))
		case len(found) == q.Limit && q.Limit < chat.MaxPage:
			env.Tell("There may be older matches.", fmt.Sprintf("To see more, add: --limit %d", chat.MaxPage))
		}
		return print.Err
	})
	return cmd
}

// searchHint says why a text may have found nothing.
func searchHint(text string, atTerminal bool) string {
	switch {
	case text != "" && len(search.Words(text)) == 0:
		return "Only words and numbers are searched, not emoji or symbols."
	case text != "" && atTerminal:
		return `The search matches the beginnings of words: "birth" finds "birthday", but "day" does not.`
	}
	return ""
}

// readQuery adds the words and the filters of a command line to q.
func readQuery(q *chat.SearchQuery, cmd *cobra.Command, words []string) error {
	err := search.Parse(q, strings.Join(words, " "), time.Now())
	for _, f := range searchFilters {
		if flag := cmd.Flag(f.name); flag.Changed && err == nil {
			err = search.Filter(q, f.name, flag.Value.String(), time.Now())
		}
	}
	if err == nil && q.Empty() {
		return chat.Errorf(chat.CodeInvalid, "There is nothing to search for.").
			WithHint("Add a word, or a filter such as: --has file")
	}
	return err
}
