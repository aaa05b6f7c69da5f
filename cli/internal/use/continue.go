package use

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/locale/words"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/userinput"
)

func roomContinueCommand(env command.Env) *cobra.Command {
	var without []string
	var lostSince string
	var sure bool
	cmd := &cobra.Command{
		Use:   "continue NAME",
		Short: "Offer to continue a group in a new room, without a lost computer",
		Long: `Creates a new room with the same name, settings, administrators, mailboxes and voter roll,
and offers it to the members. Use it if a computer that the group depends on is lost or
stolen. Any member can do this, and becomes the creator of the new room.

The earlier messages stay readable above the new ones, and the room's name then means the
new room. Each member decides whether to follow, with: tertulia rooms follow NAME
Invites and requests to join end.

Use --lost-since if somebody else may have the computer. Its messages since that time are
marked. Its edits, votes, removals and changes of settings are undone, and whoever has joined
through it or its invites is left out. A message that it has deleted may be gone for good.
Without the flag, everything that it has done until now counts as its owner's.

A computer of your own that you leave behind is also removed from your devices.`,
		Example: `  tertulia rooms continue family --without old-laptop --lost-since "yesterday 18:30" --yes`,
	}
	flags := addClientFlags(cmd)
	cmd.Flags().StringArrayVar(&without, "without", nil,
		"leave this `MEMBER` behind: a person's name for all their computers, or the node id of one; can be repeated")
	cmd.Flags().StringVar(&lostSince, "lost-since", "", "the `TIME` of the loss: a date, a time of day, or both")
	cmd.Flags().BoolVar(&sure, "yes", false, "make the offer; without this flag, the command only says what it would do")
	cmd.RunE = withOnlyRoom(env, flags, func(ctx context.Context, c *client.Client, room string, _ []string) error {
		since, err := userinput.PastMoment(lostSince, zone.Now())
		if err != nil {
			return err
		}
		o := chat.ContinueOptions{Room: room, Without: without, LostSince: since}
		if !sure {
			return previewContinuing(ctx, c, o)
		}
		successor, err := c.ContinueRoom(ctx, o)
		if err != nil {
			return err
		}
		env.Tell("The room continues. The other members see your offer when they next meet a member who has it.",
			"They agree in the window, or with: tertulia rooms follow NAME")
		tellCodesStay(ctx, env, c, room, successor.ID)
		tellOfLeftOutGuests(ctx, env, c, successor.ID)
		return printRooms(env, flags.json, successor)
	})
	return cmd
}

// tellOfLeftOutGuests prints the warning chat.WarnLeftOutGuests of a successor, if it has one.
func tellOfLeftOutGuests(ctx context.Context, env command.Env, c *client.Client, successor string) {
	view, _ := c.View(ctx) // no warnings after an error
	for _, w := range view.Warnings {
		if w.Kind == chat.WarnLeftOutGuests && w.RoomID == successor {
			env.Tell(terminal.WarningWords(w))
		}
	}
}

// previewContinuing returns the error that says what the command would do with --yes.
func previewContinuing(ctx context.Context, c *client.Client, o chat.ContinueOptions) error {
	o.Preview = true
	room, err := c.ContinueRoom(ctx, o)
	if err != nil {
		return err
	}
	offer := &room.Offers[0]
	sentences := []string{"This would offer to continue the room in a new one, " + words.WhoContinues(offer)}
	switch {
	case len(o.Without) == 0 && hasRemovedCreator(ctx, c, o.Room):
		sentences = append(sentences, "The changes that the removed computer of its creator has made are undone.")
	case len(o.Without) == 0:
	case o.LostSince.IsZero():
		sentences = append(sentences, "What was done there until now stays valid, unless you give the time of the loss with --lost-since.")
	default:
		sentences = append(sentences, "The lost computer's edits, votes, removals and changes of settings since then are undone.",
			"Whoever has joined through it since then is left out, even with another member's invite.",
			"A message that it has deleted may be gone for good.")
	}
	if len(offer.Unlinks) > 0 {
		sentences = append(sentences, "It would also remove "+words.List(offer.Unlinks)+" from your devices.")
	}
	return chat.Errorf(chat.CodeInvalid, "%s", strings.Join(sentences, " ")).WithHint("To make the offer, add --yes.")
}

// hasRemovedCreator reports whether a room has the warning chat.WarnRemovedCreator.
func hasRemovedCreator(ctx context.Context, c *client.Client, room string) bool {
	view, _ := c.View(ctx) // no warnings after an error
	return slices.ContainsFunc(view.Warnings, func(w chat.Warning) bool { return w.Kind == chat.WarnRemovedCreator && w.RoomID == room })
}

// tellCodesStay warns that the codes for phones of a room also open its successor.
func tellCodesStay(ctx context.Context, env command.Env, c *client.Client, room, successor string) {
	codes, _ := c.PhoneAddresses(ctx) // the command has succeeded even without the list
	if slices.ContainsFunc(codes, func(a chat.PhoneAddress) bool { return a.RoomID == room || a.RoomID == successor }) {
		env.Tell("The room's codes for phones stay valid.",
			"Revoke them if a computer that is left behind could know one; see: tertulia phones list")
	}
}

func roomFollowCommand(env command.Env) *cobra.Command {
	var from string
	var sure bool
	var wait time.Duration
	cmd := &cobra.Command{
		Use:   "follow NAME",
		Short: "Agree to a member's offer to continue a group in a new room",
		Long: `Follows a member who has offered to continue the group in a new room; see
tertulia rooms continue --help. Follow only if you agree with who is left out. The node
joins the new room as soon as it meets somebody who has followed, or the room's mailbox.`,
	}
	flags := addClientFlags(cmd)
	cmd.Flags().StringVar(&from, "from", "",
		"if there are several offers, follow the one of this `MEMBER`, or of the room whose id begins so")
	cmd.Flags().BoolVar(&sure, "yes", false, "follow; without this flag, the command only shows the offer")
	command.DurationFlag(cmd, &wait, "wait", defaultWait,
		"`TIME` to wait for the result; after that, joining continues in the background")
	cmd.RunE = withOnlyRoom(env, flags, func(ctx context.Context, c *client.Client, id string, _ []string) error {
		room, err := c.Room(ctx, id)
		if err != nil {
			return err
		}
		offer, err := chooseOffer(&room, from)
		if err != nil {
			return err
		}
		switch {
		case !sure && offer.Included:
			return chat.Errorf(chat.CodeInvalid, "%s", words.Offer(offer)).WithHint("To follow, add --yes.")
		case !sure:
			return chat.Errorf(chat.CodeForbidden, "%s", words.Offer(offer))
		}
		successor, err := c.FollowRoom(ctx, id, offer.Successor)
		if err == nil && wait > 0 {
			successor, err = terminal.AwaitRoom(ctx, c, successor.ID, wait, func(chat.Room) {})
		}
		if err != nil {
			return err
		}
		tellCodesStay(ctx, env, c, id, successor.ID)
		return printRooms(env, flags.json, successor)
	})
	return cmd
}

// chooseOffer returns the only offer of a room that from selects. An empty from selects all.
func chooseOffer(room *chat.Room, from string) (*chat.Offer, error) {
	var chosen []*chat.Offer
	var all []string
	for i := range room.Offers {
		o := &room.Offers[i]
		all = append(all, fmt.Sprintf("%.12s: %s", o.Successor, words.Offer(o)))
		if o.By == from || strings.HasPrefix(o.Successor, from) {
			chosen = append(chosen, o)
		}
	}
	switch {
	case len(chosen) == 1:
		return chosen[0], nil
	case len(all) == 0 && (len(room.Continues) > 0 || room.Successor != ""):
		return nil, chat.Errorf(chat.CodeNotFound, "This node has already followed an offer to continue %s, and no other has arrived.", room.Name).
			WithHint("Offers by the computers that it leaves behind are not listed. To follow one, join with the link in its message.")
	case len(all) == 0:
		return nil, chat.Errorf(chat.CodeNotFound, "No offer to continue %s has arrived.", room.Name).
			WithHint("An offer arrives like a message, when this node meets a member who has it.")
	}
	return nil, chat.Errorf(chat.CodeAmbiguous, "The offers are: %s", strings.Join(all, " ")).
		WithHint("Choose one by its member or its id: --from MEMBER")
}
