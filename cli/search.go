package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/search"
	"tertulia/client"
	"tertulia/client/terminal"
)

const defaultFound = 50 // messages that `search` prints

var searchFilters = []struct{ name, usage string }{
	{"from", "only messages of the person with this `NAME`"},
	{"has", "only messages with this `CONTENT`: file, picture, document or link"},
	{"on", "only messages of this `DAY`: 2026-03-01, today or yesterday"},
	{"since", "only messages of this `DAY` or later"},
	{"until", "only messages of this `DAY` or earlier"},
}

func (p program) searchCommand() *cobra.Command {
	var flags clientFlags
	q := chat.SearchQuery{}
	cmd := &cobra.Command{
		Use:   "search [WORD]...",
		Short: "Find messages by words, person, day or content",
		Long: "Print the newest messages that have all these words, or words that begin so, the newest last. Case\n" +
			"and accents do not matter, and names of files count. With a filter, no word is needed.",
		Example: "  tertulia search soup --from Ana\n  tertulia search --has picture --since 2026-03-01",
	}
	flags.add(cmd)
	cmd.Flags().StringVar(&q.Room, "room", "", "`NAME` of a room, its id or a unique beginning of that; empty = all rooms")
	cmd.Flags().IntVar(&q.Limit, "limit", defaultFound, fmt.Sprintf("print at most `N` messages, up to %d", chat.MaxPage))
	for _, f := range searchFilters {
		cmd.Flags().String(f.name, "", f.usage)
	}
	cmd.PreRunE = func(_ *cobra.Command, args []string) error {
		if q.Limit < 1 || q.Limit > chat.MaxPage {
			return chat.Errorf(chat.CodeInvalid, "--limit is a number from 1 to %d.", chat.MaxPage)
		}
		return readQuery(&q, cmd, args)
	}
	cmd.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, _ []string) error {
		var err error
		if q.Room != "" {
			if q.Room, err = p.roomID(ctx, c, q.Room); err != nil {
				return err
			}
		}
		found, err := c.Search(ctx, q)
		if err != nil {
			return err
		}
		slices.Reverse(found)
		width := terminalWidth(p.out)
		print := terminal.Printer{Out: p.out, JSON: flags.json, Colour: width > 0, Width: width, Advice: p.named}
		print.Found(found)
		switch {
		case print.Err != nil || flags.json:
		case len(found) == 0:
			p.tell("No message was found.", "")
		case len(found) == q.Limit && q.Limit < chat.MaxPage:
			p.tell("There may be older ones.", fmt.Sprintf("To see more, add: --limit %d", chat.MaxPage))
		}
		return print.Err
	})
	return cmd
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
		return chat.Errorf(chat.CodeInvalid, "There is nothing to search for.").WithHint("Add a word, or a filter such as: --has file")
	}
	return err
}
