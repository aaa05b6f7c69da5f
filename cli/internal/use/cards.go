package use

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/client/terminal/cards"
	"tertulia/internal/earlier"
	"tertulia/internal/locale"
	"tertulia/internal/meeting/card"
)

func cardsCommand(env command.Env) *cobra.Command {
	var q chat.CardQuery
	var csv bool
	var language string
	cmd := &cobra.Command{
		Use:   "cards [ROOM] [ID]",
		Short: "List the polls, elections, lists and minutes of a room, or show one",
		Long: fmt.Sprintf(
			"List a room's voter roll, its open votes, lists and minutes, and its %d newest cards. "+
				"The cards from before the room was continued come first. "+
				"With an ID, show that card with all names.", chat.MaxCards),
	}
	flags := addClientFlags(cmd)
	cmd.Flags().BoolVar(&csv, "csv", false, "print the card with the given ID as CSV, for a spreadsheet")
	cmd.Flags().StringVar(&language, "language", "",
		"the `LANGUAGE` of --csv: en (with commas) or pt-BR (with semicolons); empty = the card's language")
	cmd.Flags().StringVar(&q.Username, "username", "",
		"mark the votes of the person with this `NAME`; empty = your name on this node")
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) error {
		one := len(args) == 2
		if csv && (!one || flags.json) {
			return chat.Errorf(chat.CodeInvalid,
				"--csv needs a room and a card id, and cannot be combined with --json.").
				WithHint("tertulia cards ROOM lists the ids.")
		}
		if err := checkLanguage(cmp.Or(language, "en")); err != nil {
			return err
		}
		id, err := roomID(ctx, env, c, append(args, "")[0])
		if err != nil {
			return err
		}
		room, err := c.Room(ctx, id)
		if err != nil {
			return err
		}
		q.Room = id
		if one {
			q.IDs = []string{strings.TrimPrefix(args[1], "#")}
			q.Names = true
		} else {
			q.Open = true
			q.Roll = true
			q.Newest = chat.MaxCards
			q.IDs, err = earlierCardIDs(ctx, c, room.Continues)
			if err != nil {
				return err
			}
		}
		found, err := cards.Read(ctx, c, q)
		switch {
		case err != nil:
			return err
		case one && len(found) == 0:
			return card.ErrNoCard
		case csv:
			return card.CSV(env.Out, &found[0], cmp.Or(language, found[0].Language))
		case len(found) == 0 && !flags.json:
			env.Tell("The room has no polls, lists or minutes.", "")
		}
		describe := func(c chat.Card) string { return cardWords(&c, one) }
		return printAll(env, flags.json, found, describe, func(all []chat.Card) (lines []jsonline.Card) {
			for i := range all {
				lines = append(lines, jsonline.CardOf(&all[i], room.Name))
			}
			return lines
		})
	})
	return cmd
}

// checkLanguage returns an error unless the value of a --language flag names a language of the program.
func checkLanguage(language string) error {
	var tags []string
	for _, lang := range locale.Languages() {
		if string(lang) == language {
			return nil
		}
		tags = append(tags, "`"+string(lang)+"`")
	}
	return chat.Errorf(chat.CodeInvalid, "--language is %s, not `%s`.", strings.Join(tags, " or "), language)
}

func cardWords(c *chat.Card, whole bool) string {
	if !whole {
		return terminal.Escape(cards.Head(c, c.ID+" "))
	}
	lines := cards.Whole(c, c.ID+" ")
	for i := range lines {
		lines[i] = terminal.Escape(lines[i])
	}
	return strings.Join(lines, "\n")
}

// earlierCardIDs returns the IDs under which a successor shows the newest cards of the given earlier rooms, which are ordered newest
// first. It omits voter rolls, because the successor has a copy.
func earlierCardIDs(ctx context.Context, node chat.Cards, rooms []string) (ids []string, err error) {
	for _, room := range rooms {
		found, err := node.Cards(ctx, chat.CardQuery{Room: room, Newest: chat.MaxCards})
		if err != nil {
			return nil, err
		}
		for _, c := range slices.Backward(found) {
			if c.Type != chat.CardRoll && len(ids) < chat.MaxCards {
				ids = append(ids, earlier.ID(c.ID, room))
			}
		}
	}
	return ids, nil
}
