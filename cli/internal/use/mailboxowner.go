package use

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/text/userinput"
)

// The commands for the owner of a mailbox.

type mailboxLinkLine struct {
	ID    string `json:"id"`
	Label string `json:"label"`
	Link  string `json:"link"`
	Made  string `json:"made"`
	Rooms int    `json:"rooms"`
}

func mailboxLinkLines(links []chat.MailboxLink) (lines []mailboxLinkLine) {
	for _, l := range links {
		lines = append(lines, mailboxLinkLine{l.ID, l.Label, l.Link, jsonline.Time(l.Made), l.Rooms})
	}
	return lines
}

func mailboxLinkWords(l chat.MailboxLink) string {
	summary := fmt.Sprintf("%s  %s, used by %s", l.ID, cmp.Or(l.Label, "no label"), command.Count(l.Rooms, "room"))
	return terminal.Escape(summary) + "\n  " + terminal.Escape(l.Link)
}

func mailboxLinksCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{Use: "links", Short: "On a mailbox: list, create and revoke its access links"}
	create := &cobra.Command{Use: "new LABEL", Short: "Create a new link; only you can see its label"}
	revoke := &cobra.Command{
		Use:   "revoke ID",
		Short: "Revoke a link by its id or label; rooms that were added with it are kept",
	}
	var flags clientFlags
	for _, each := range []*cobra.Command{cmd, create, revoke} {
		flags.add(each)
	}
	cmd.RunE = withClient(env, &flags, func(ctx context.Context, c *client.Client, _ []string) error {
		links, err := c.MailboxLinks(ctx)
		if err != nil {
			return err
		}
		if len(links) == 0 && !flags.json {
			env.Tell("This mailbox has no links.", "Create a link: tertulia mailbox links new LABEL")
		}
		return printAll(env, flags.json, links, mailboxLinkWords, mailboxLinkLines)
	})
	create.RunE = withClient(env, &flags, func(ctx context.Context, c *client.Client, args []string) error {
		link, err := c.NewMailboxLink(ctx, args[0])
		if err != nil {
			return err
		}
		return printResult(env, flags.json, mailboxLinkLines([]chat.MailboxLink{link})[0], "%s", link.Link)
	})
	revoke.RunE = withClient(env, &flags, func(ctx context.Context, c *client.Client, args []string) error {
		id, err := linkID(ctx, c, args[0])
		if err != nil {
			return err
		}
		if err := c.RevokeMailboxLink(ctx, id); err != nil {
			return err
		}
		return printResult(env, flags.json, map[string]string{"revoked": id},
			"The link %s has been revoked. %s", id, env.Adapt(
				"Rooms that were added with this link are kept. To delete a room: tertulia mailbox drop ROOM"))
	})
	cmd.AddCommand(create, revoke)
	return cmd
}

type limitsLine struct {
	Quota    int64 `json:"quota_bytes"`
	FileDays int   `json:"file_days"` // 0: for ever
}

func newLimitsLine(l chat.MailboxLimits) limitsLine { return limitsLine{l.Bytes, max(0, l.FileDays)} }

func mailboxLimitWords(l chat.MailboxLimits) string {
	if l.FileDays < 0 {
		return "up to " + chat.SizeText(l.Bytes) + ", and files are kept forever"
	}
	return "up to " + chat.SizeText(l.Bytes) + ", and files are kept for " + command.Count(l.FileDays, "day")
}

type keptLine struct {
	Name       string        `json:"name"`
	ID         string        `json:"id"`
	Link       string        `json:"link_id"`
	Members    int           `json:"members"`
	Online     int           `json:"online"`
	Entries    uint64        `json:"entries"`
	EntryBytes int64         `json:"entry_bytes"`
	Files      int           `json:"files"`
	FileBytes  int64         `json:"file_bytes"`
	Requests   int           `json:"requests"`
	Full       chat.Fullness `json:"full"`
	Votes      bool          `json:"votes"`
	limitsLine
}

func keptLines(rooms []chat.KeptRoom) []keptLine {
	lines := make([]keptLine, len(rooms))
	for i, r := range rooms {
		lines[i] = keptLine{
			Name:       r.Name,
			ID:         r.ID,
			Link:       r.Link,
			Members:    r.Members,
			Online:     r.Online,
			Entries:    r.Entries,
			EntryBytes: r.EntryBytes,
			Files:      r.Files,
			FileBytes:  r.FileBytes,
			Requests:   r.Requests,
			Full:       r.Full,
			Votes:      r.Votes,
			limitsLine: newLimitsLine(r.Limits),
		}
	}
	return lines
}

func keptName(r chat.KeptRoom) string {
	return fmt.Sprintf("%s (%.12s)", cmp.Or(r.Name, "a private conversation"), r.ID)
}

func keptWords(r chat.KeptRoom, warnings []chat.Warning) string {
	used := chat.SizeText(r.EntryBytes + r.FileBytes)
	quota := chat.SizeText(r.Limits.Bytes)
	text := fmt.Sprintf("%s: %s of %s%s, %s, %d of %s online", keptName(r), used, quota,
		fullWords[r.Full], command.Count(r.Files, "file"), r.Online, command.Count(r.Members, "device"))
	if r.Link != "" {
		text += ", added with link " + r.Link
	}
	if r.Requests > 0 {
		text += ", " + command.Count(r.Requests, "request") + " waiting"
	}
	if stopped(warnings, r.ID) {
		text += ", messages cannot become final at the moment"
	} else if r.Votes {
		text += ", order settled by this mailbox"
	}
	return text
}

// statusMailbox is the mailbox section of `status --json`.
type statusMailbox struct {
	limitsLine
	Rooms []keptLine `json:"rooms"`
}

func newStatusMailbox(s *chat.MailboxStatus) *statusMailbox {
	if s == nil {
		return nil
	}
	return &statusMailbox{newLimitsLine(s.Limits), keptLines(s.Rooms)}
}

func sayMailbox(say func(format string, args ...any), s *chat.MailboxStatus, warnings []chat.Warning) {
	say("mailbox: stores %s; each can use %s", command.Count(len(s.Rooms), "room"), mailboxLimitWords(s.Limits))
	for _, r := range s.Rooms {
		say("  %s", keptWords(r, warnings))
		sayWarnings(say, "    ", warnings, r.ID)
	}
}

var errMailbox = chat.Errorf(chat.CodeNotFound, "This node is a mailbox, so it is not a member of any room.").
	WithHint("To list the rooms that the mailbox stores: tertulia mailbox rooms")

func isMailbox(ctx context.Context, c *client.Client) bool {
	_, err := mailboxContents(ctx, c)
	return err == nil
}

// linkID resolves ref, a mailbox link's id or unique label, to the id.
func linkID(ctx context.Context, c *client.Client, ref string) (string, error) {
	links, err := c.MailboxLinks(ctx)
	if err != nil || slices.ContainsFunc(links, func(l chat.MailboxLink) bool { return l.ID == ref }) {
		return ref, err
	}
	const hint = "Specify the link by its id. See: tertulia mailbox links"
	links = slices.DeleteFunc(links, func(l chat.MailboxLink) bool { return l.Label != ref })
	switch len(links) {
	case 0:
		return "", chat.Errorf(chat.CodeNotFound, "This mailbox has no link %q.", ref).WithHint(hint)
	case 1:
		return links[0].ID, nil
	}
	return "", chat.Errorf(chat.CodeAmbiguous, "%d links have the label %q.", len(links), ref).WithHint(hint)
}

// mailboxContents returns the mailbox's limits and stored rooms. It fails if the node is not a mailbox.
func mailboxContents(ctx context.Context, c *client.Client) (*chat.MailboxStatus, error) {
	status, err := mailboxStatus(ctx, c)
	return status.Mailbox, err
}

// mailboxStatus returns the status of a node that is a mailbox, and an error for any other.
func mailboxStatus(ctx context.Context, c *client.Client) (chat.Status, error) {
	status, err := c.Status(ctx)
	if err == nil && status.Mailbox == nil {
		err = chat.Errorf(chat.CodeInvalid, "This node is not a mailbox.").
			WithHint(
				"Run this command on the mailbox. To list the mailboxes that this node uses: tertulia mailbox list")
	}
	return status, err
}

// keptRoom finds a room stored on the mailbox. Ids take precedence over names, which untrusted users choose.
func keptRoom(ctx context.Context, c *client.Client, ref string) (chat.KeptRoom, error) {
	box, err := mailboxContents(ctx, c)
	if err != nil {
		return chat.KeptRoom{}, err
	}
	var named, unnamed []chat.Room
	for _, r := range box.Rooms {
		named, unnamed = append(named, chat.Room{ID: r.ID, Name: r.Name}), append(unnamed, chat.Room{ID: r.ID})
	}
	meant := matching(unnamed, ref)
	if len(meant) == 0 {
		meant = matching(named, ref)
	}
	switch len(meant) {
	case 0:
		return chat.KeptRoom{}, chat.Errorf(chat.CodeNotFound, "This mailbox does not store a room %q.", ref).
			WithHint("See: tertulia mailbox rooms")
	case 1:
		return box.Rooms[slices.IndexFunc(box.Rooms, func(r chat.KeptRoom) bool { return r.ID == meant[0].ID })], nil
	}
	return chat.KeptRoom{}, chat.Errorf(chat.CodeAmbiguous, "%q matches %d rooms: %s.",
		ref, len(meant), idsOf(meant)).
		WithHint("Specify the room by at least the first 6 characters of its id.")
}

func keptRoomsCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{Use: "rooms", Short: "On a mailbox: list the stored rooms"}
	flags := addClientFlags(cmd)
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, _ []string) error {
		status, err := mailboxStatus(ctx, c)
		if err != nil {
			return err
		}
		box := status.Mailbox
		if len(box.Rooms) == 0 && !flags.json {
			env.Tell(
				"This mailbox does not store any rooms yet.",
				"To add this mailbox to a room, people need one of its links: tertulia mailbox links")
		}
		if !flags.json {
			defer tellStopped(env, status.Warnings, "")
		}
		describe := func(r chat.KeptRoom) string { return terminal.Escape(keptWords(r, status.Warnings)) }
		return printAll(env, flags.json, box.Rooms, describe, keptLines)
	})
	return cmd
}

func mailboxLimitsCommand(env command.Env) *cobra.Command {
	var ref, quota string
	var days int
	cmd := &cobra.Command{
		Use:   "limits",
		Short: "On a mailbox: show or set the storage limits of rooms",
		Long: "When a room reaches its quota, its members are notified. " +
			"The mailbox does not make space by deleting data that it has confirmed.",
	}
	flags := addClientFlags(cmd)
	cmd.Flags().StringVar(&ref, "room", "",
		"`NAME` or id of one room; if omitted: all rooms that have no limits of their own")
	cmd.Flags().StringVar(&quota, "quota", "",
		"maximum total `SIZE` of a room's messages and files, such as 500MB or 2GB")
	cmd.Flags().IntVar(&days, "file-days", 0, "delete files after this many `DAYS`; 0 = keep them forever")
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, _ []string) error {
		set, err := parseLimits(flags.given, quota, days)
		if err != nil {
			return err
		}
		room, err := roomWithLimits(ctx, c, ref)
		if err == nil && set != (chat.MailboxLimits{}) {
			if err = c.SetMailboxLimits(ctx, room.ID, set); err == nil {
				room, err = roomWithLimits(ctx, c, room.ID)
			}
		}
		if err != nil {
			return err
		}
		subject := "Each room without limits of its own"
		if room.ID != "" {
			subject = keptName(room)
		}
		err = printResult(env, flags.json, struct {
			RoomID string `json:"room_id"`
			limitsLine
		}{room.ID, newLimitsLine(room.Limits)}, "%s can use %s.", subject, mailboxLimitWords(room.Limits))
		if err != nil || flags.json || room.ID != "" {
			return err
		}
		return printOwnLimits(ctx, env, c)
	})
	return cmd
}

// printOwnLimits lists the rooms whose limits differ from the mailbox's defaults.
func printOwnLimits(ctx context.Context, env command.Env, c *client.Client) error {
	box, err := mailboxContents(ctx, c)
	if err != nil {
		return err
	}
	own := slices.DeleteFunc(box.Rooms, func(r chat.KeptRoom) bool { return r.Limits == box.Limits })
	return printAll(env, false, own, func(r chat.KeptRoom) string {
		return terminal.Escape(keptName(r) + " can use " + mailboxLimitWords(r.Limits) + ".")
	}, keptLines)
}

// roomWithLimits returns the stored room that ref names. If ref is "", the result holds only the default limits.
func roomWithLimits(ctx context.Context, c *client.Client, ref string) (chat.KeptRoom, error) {
	if ref != "" {
		return keptRoom(ctx, c, ref)
	}
	box, err := mailboxContents(ctx, c)
	if err != nil {
		return chat.KeptRoom{}, err
	}
	return chat.KeptRoom{Limits: box.Limits}, nil
}

// parseLimits returns the limits that the flags set; the others are zero.
func parseLimits(given func(flag string) bool, quota string, days int) (l chat.MailboxLimits, err error) {
	if days < 0 {
		return l, chat.Errorf(chat.CodeInvalid, "--file-days cannot be %d.", days).
			WithHint("To keep files forever, use 0.")
	}
	if given("file-days") {
		l.FileDays = cmp.Or(days, -1)
	}
	if given("quota") {
		l.Bytes, err = userinput.Size(quota)
		if err != nil || l.Bytes <= 0 {
			err = chat.Errorf(chat.CodeInvalid, "--quota cannot be %q.", quota).
				WithHint("The quota must be a size greater than 0 with a unit, such as 500MB or 2GB.")
		}
	}
	return l, err
}

func dropCommand(env command.Env) *cobra.Command {
	var sure bool
	cmd := &cobra.Command{
		Use:   "drop ROOM",
		Short: "On a mailbox: delete all stored data of a room",
		Long: "Deletes all stored data of a room from this mailbox. " +
			"Messages and files that no other member has downloaded yet\n" +
			"remain only on their authors' computers.",
	}
	flags := addClientFlags(cmd)
	cmd.Flags().BoolVar(&sure, "yes", false,
		"confirm the deletion; without this flag, the command only shows what would be lost")
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) error {
		room, err := keptRoom(ctx, c, args[0])
		if err != nil {
			return err
		}
		if !sure {
			cost := "Messages and files that no member has downloaded yet " +
				"would remain only on their authors' computers."
			if room.Votes {
				cost += " This mailbox settles the order, " +
					"so no message would become final until an administrator removes the mailbox from the room."
			}
			return chat.Errorf(chat.CodeInvalid, "This would delete %s from the mailbox. %s", keptName(room), cost).
				WithHint("To confirm: tertulia mailbox drop %.12s --yes", room.ID)
		}
		if err := c.DropKeptRoom(ctx, room.ID); err != nil {
			return err
		}
		if room.Votes {
			env.Tell(
				"This mailbox settled the order of the room. "+
					"Ask an administrator of the room to remove the mailbox with --lost.", "")
		}
		result := map[string]string{"dropped": room.ID}
		return printResult(env, flags.json, result, "%s has been deleted from this mailbox.", keptName(room))
	})
	return cmd
}
