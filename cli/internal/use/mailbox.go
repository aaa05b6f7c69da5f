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
	"tertulia/node/invite"
)

// personal describes what a personal mailbox (one added without --room) stores.
const personal = "your direct conversations, notes and devices"

func mailboxCommand(env command.Env) *cobra.Command {
	cmd := mailboxListCommand(env)
	cmd.Use, cmd.Short = "mailbox", "Use or manage a mailbox, a server that stores messages for offline members"
	cmd.Long = `A mailbox stores the encrypted messages and files of rooms, so members do not have to be
online at the same time. It cannot read them. To run a mailbox: tertulia --headless --mailbox

Members use add, list, remove and settle. The owner of a mailbox uses links, rooms,
limits and drop.`
	cmd.AddCommand(mailboxAddCommand(env), mailboxListCommand(env), mailboxRemoveCommand(env), settleCommand(env))
	cmd.AddCommand(mailboxLinksCommand(env), keptRoomsCommand(env), mailboxLimitsCommand(env), dropCommand(env))
	return cmd
}

// inRoomOrPersonal adds the client flags and --room to cmd, and sets do as its action. Without --room, do
// gets a zero room, which selects the user's personal mailboxes.
func inRoomOrPersonal(
	env command.Env,
	cmd *cobra.Command,
	do func(ctx context.Context, m mailboxScope, args []string) error,
) {
	var ref string
	flags := addClientFlags(cmd)
	cmd.Flags().StringVar(&ref, "room", "",
		"`NAME` or id of the room (at least 6 characters of the id); if omitted: "+personal)
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) error {
		m := mailboxScope{env: env, node: c, json: flags.json}
		if flags.given("room") && ref == "" {
			return chat.Errorf(chat.CodeInvalid, "--room is empty.").
				WithHint("Specify a room, or omit --room for %s.", personal)
		}
		if ref != "" {
			id, err := roomID(ctx, env, c, ref)
			if err != nil {
				return err
			}
			m.room, err = c.Room(ctx, id)
			if err != nil {
				return err
			}
		}
		return do(ctx, m, args)
	})
}

// mailboxScope is the context of a command on a room's mailboxes, or on the user's personal ones.
type mailboxScope struct {
	env  command.Env
	node *client.Client
	room chat.Room // zero for the personal mailboxes
	json bool
}

// about names the command's room, or the personal scope, for use in a sentence.
func (m *mailboxScope) about() string { return roomCalled(&m.room) }

// roomCalled names a room for use in a sentence. A direct room is called "the conversation with" the other
// person.
func roomCalled(r *chat.Room) string {
	if r.Kind == chat.Direct {
		return "the conversation with " + r.Name
	}
	return cmp.Or(r.Name, personal)
}

// printResult prints a command's result: line in JSON mode, otherwise the formatted text.
func printResult(env command.Env, json bool, line any, format string, args ...any) error {
	if json {
		return jsonline.Write(env.Out, line)
	}
	_, err := fmt.Fprintln(env.Out, terminal.Escape(fmt.Sprintf(format, args...)))
	return err
}

// mailboxLine is a mailbox as JSON. The room fields are empty for a personal mailbox.
type mailboxLine struct {
	Name    string        `json:"name"`
	PeerID  string        `json:"peer_id"`
	Room    string        `json:"room"`
	RoomID  string        `json:"room_id"`
	Online  bool          `json:"online"`
	Settles bool          `json:"settles"`
	Votes   bool          `json:"votes"`
	Full    chat.Fullness `json:"full"`
	Dropped bool          `json:"dropped"`
	Keeper  string        `json:"keeper,omitempty"` // the member whose computer runs the mailbox

	stopped string // remark if the mailbox is a voter but makes nothing final
}

func mailboxLines(room *chat.Room, boxes ...chat.Mailbox) (lines []mailboxLine) {
	for _, b := range boxes {
		lines = append(lines, mailboxLine{
			Name:    b.Name,
			PeerID:  b.PeerID,
			Room:    room.Name,
			RoomID:  room.ID,
			Online:  b.Online,
			Settles: b.Settles,
			Votes:   b.Votes,
			Full:    b.Full,
			Dropped: false,
			Keeper:  b.Keeper,
			stopped: "",
		})
	}
	return lines
}

// markDropped uses warnings to mark the mailboxes that have dropped their room or stopped making messages
// final. A personal mailbox's line covers all private rooms.
func markDropped(lines []mailboxLine, warnings []chat.Warning, rooms []chat.Room) []mailboxLine {
	for i, l := range lines {
		for _, w := range warnings {
			if !slices.Contains(w.Members, l.Name) {
				continue
			}
			private := slices.ContainsFunc(rooms, func(r chat.Room) bool { return r.ID == w.RoomID && r.Private() })
			switch {
			case l.RoomID == "" && private && w.StopsSettling():
				lines[i].stopped = ", cannot make messages final in some conversations"
			case w.RoomID != l.RoomID:
			case w.Kind == chat.WarnMailboxDropped:
				lines[i].Dropped = true
			case w.StopsSettling():
				lines[i].stopped = cmp.Or(stoppedWords[w.Kind], stoppedWords[chat.WarnMailboxWaits])
			}
		}
	}
	return lines
}

var stoppedWords = map[chat.WarningKind]string{
	chat.WarnMailboxWaits:    ", cannot make messages final at the moment",
	chat.WarnMailboxRestored: ", was restored from an older backup",
}

// stopped reports whether a warning shows that the room's settler (the always-on node that holds its votes)
// has stopped making messages final.
func stopped(warnings []chat.Warning, room string) bool {
	return slices.ContainsFunc(warnings, func(w chat.Warning) bool { return w.RoomID == room && w.StopsSettling() })
}

// tellStopped prints the warnings about settlers that have stopped making messages final, for one room, or
// for all if room is "".
func tellStopped(env command.Env, warnings []chat.Warning, room string) {
	for _, w := range warnings {
		if w.StopsSettling() && (room == "" || w.RoomID == room) {
			message, hint := terminal.WarningWords(w)
			env.Tell(fmt.Sprintf("%s: %s", cmp.Or(w.Room, w.RoomID[:min(len(w.RoomID), 12)]), message), hint)
		}
	}
}

func (l mailboxLine) words() string {
	about := personal
	if l.RoomID != "" {
		about = fmt.Sprintf("%s (%.12s)", l.Room, l.RoomID)
	}
	return terminal.Escape(fmt.Sprintf("%-18s %-10s for %s%s", l.Name, l.state(), about, l.remarks()))
}

func (l mailboxLine) state() string {
	if l.Online || l.Dropped {
		return "online"
	}
	return "no contact"
}

func (l mailboxLine) remarks() string {
	switch full := fullWords[l.Full]; {
	case l.Dropped:
		return ", no longer stores the room"
	case l.Keeper != "" && !l.Settles && !l.Votes:
		return ", on " + l.Keeper + "'s computer" + full
	case l.stopped != "":
		return l.stopped + full
	case l.Settles && l.Votes:
		return ", settles the order" + full
	case l.Settles && l.RoomID == "":
		return ", will settle the order of your conversations" + full
	case l.Settles:
		return ", chosen to settle the order, but not a voter yet" + full
	case l.Votes:
		return ", still a voter until it hands back its vote" + full
	default:
		return full
	}
}

var fullWords = map[chat.Fullness]string{chat.FullForFiles: ", no space for files", chat.FullForAll: ", full"}

func mailboxListCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "list",
		Short: "List the mailboxes of a room; without --room, list your personal mailboxes and those of all groups",
	}
	inRoomOrPersonal(env, cmd, func(ctx context.Context, m mailboxScope, _ []string) error {
		boxes, err := m.node.Mailboxes(ctx, m.room.ID)
		if err != nil {
			return err
		}
		lines, rooms := mailboxLines(&m.room, boxes...), []chat.Room{m.room}
		if m.room.ID == "" {
			rooms, err = m.node.Rooms(ctx)
			if err != nil {
				return err
			}
			for _, r := range rooms {
				isKeepers := func(b chat.Mailbox) bool { return b.Keeper != "" }
				if !r.Private() || slices.ContainsFunc(r.Mailboxes, isKeepers) {
					lines = append(lines, mailboxLines(&r, r.Mailboxes...)...)
				}
			}
		}
		switch {
		case m.json || len(lines) > 0:
		case isMailbox(ctx, m.node):
			env.Tell("This node is a mailbox itself, and does not use other mailboxes.", errMailbox.Hint)
		default:
			env.Tell(cmp.Or(m.room.Name, "This node")+" does not use a mailbox.",
				"Add a mailbox: tertulia mailbox add LINK --room ROOM. "+
					"Without --room, the mailbox is used for "+personal+".")
		}
		view, _ := m.node.View(ctx) // on error, a mailbox that dropped the room is shown as away
		lines = markDropped(lines, view.Warnings, rooms)
		if !m.json {
			defer tellMoved(env, lines)
			defer tellStopped(env, view.Warnings, m.room.ID)
			defer tellSettlers(env, slices.DeleteFunc(rooms, func(r chat.Room) bool {
				return r.Private() && m.room.ID == "" || stopped(view.Warnings, r.ID)
			}))
		}
		return printAll(env, m.json, lines, mailboxLine.words, slices.Clone[[]mailboxLine])
	})
	return cmd
}

// tellMoved prints a hint for the first unreachable mailbox, in case its address has changed.
func tellMoved(env command.Env, lines []mailboxLine) {
	if i := slices.IndexFunc(lines, func(l mailboxLine) bool { return !l.Online && !l.Dropped && l.Keeper == "" }); i >= 0 {
		env.Tell(lines[i].Name+" cannot be reached.",
			"If the mailbox has a new address, add its new link: tertulia mailbox add LINK"+roomInHint(lines[i].RoomID))
	}
}

// roomInHint returns the --room flag for a suggested command, or "" for personal mailboxes.
func roomInHint(id string) string {
	if id == "" {
		return ""
	}
	return fmt.Sprintf(" --room %.12s", id)
}

// tellSettlers prints which members, as opposed to mailboxes, settle the order of each room.
func tellSettlers(env command.Env, rooms []chat.Room) {
	for _, r := range rooms {
		for _, name := range r.Settlers {
			if _, mailbox := mailboxCalled(r.Mailboxes, name); !mailbox {
				env.Tell(fmt.Sprintf("The member %s settles the order of %s.", name, roomCalled(&r)), "")
			}
		}
	}
}

func mailboxAddCommand(env command.Env) *cobra.Command {
	var settle, lost bool
	var flags settleFlags
	cmd := &cobra.Command{
		Use:   "add LINK",
		Short: "Add a mailbox by its link; use @FILE to read the link from a file, or - for stdin",
		Long: `With --room, an administrator adds the mailbox to a group, and all members use it.
Without --room, the mailbox stores ` + personal + `.

If a mailbox has a new address, any member can add its new link. Other members get
the new address when they connect to that member.`,
	}
	cmd.Flags().BoolVar(&settle, "settle", false,
		"also let the mailbox settle the order of messages; see tertulia mailbox settle --help")
	cmd.Flags().BoolVar(&lost, "lost", false,
		"add a mailbox again that has lost the room, for example after a restore from an older backup; "+
			"runs remove --lost first")
	flags.add(cmd)
	inRoomOrPersonal(env, cmd, func(ctx context.Context, m mailboxScope, args []string) error {
		link, err := readMailboxLink(ctx, env, args[0])
		if err == nil && lost {
			err = m.removeLostCopy(ctx, link)
		}
		if err != nil {
			return err
		}
		before, err := m.node.Mailboxes(ctx, m.room.ID)
		if err != nil {
			return err
		}
		added, err := m.node.AddMailbox(ctx, chat.MailboxOptions{
			Link:   link,
			Room:   m.room.ID,
			Settle: settle,
			Force:  flags.force,
		})
		if err != nil {
			return err
		}
		settles := ""
		if settle {
			added.Votes, err = m.awaitVotes(ctx, added.PeerID, added.Name, flags.wait)
			if err != nil {
				return err
			}
			settles = " It will become a voter automatically, and then settle the order."
			if added.Votes {
				settles = " It settles the order."
			}
			defer m.tellCost()
		}
		words := "%s is now a mailbox for %s. It stores messages and files, but cannot read them.%s"
		if hasMailbox(before, link) {
			words = "%s was reached, and is still a mailbox for %s. Members get its address when they connect to you.%s"
		}
		return printResult(env, m.json, mailboxLines(&m.room, added)[0], words, added.Name, m.about(), settles)
	})
	return cmd
}

// hasMailbox reports whether link is a valid link to one of boxes.
func hasMailbox(boxes []chat.Mailbox, link string) bool {
	parsed, err := invite.ParseMailbox(link)
	if err != nil {
		return false
	}
	return slices.ContainsFunc(boxes, func(b chat.Mailbox) bool { return b.PeerID == parsed.PeerID() })
}

// removeLostCopy removes the link's mailbox as lost and recovers without its vote, so that it can be added
// again.
func (m *mailboxScope) removeLostCopy(ctx context.Context, link string) error {
	l, err := invite.ParseMailbox(link)
	if err != nil {
		return err
	}
	boxes, err := m.node.Mailboxes(ctx, m.room.ID)
	if err != nil {
		return err
	}
	b, known := mailboxCalled(boxes, l.PeerID())
	if !known {
		return chat.Errorf(chat.CodeNotFound, "%s is not a mailbox for %s.", l.Username, m.about()).
			WithHint("To add the mailbox, omit --lost.")
	}
	_, _, err = m.removeAndRecover(ctx, b.Name, true)
	return err
}

func readMailboxLink(ctx context.Context, env command.Env, arg string) (string, error) {
	if arg != "-" {
		return command.ReadLink(arg)
	}
	link, err := command.ReadLinkInput(ctx, env.In, func(text string) bool {
		_, err := invite.ParseMailbox(text)
		return err == nil
	})
	if err == nil && link == "" {
		return "", chat.Errorf(chat.CodeInvalid, "The input contains no link.")
	}
	return link, err
}

func mailboxRemoveCommand(env command.Env) *cobra.Command {
	var lost bool
	cmd := &cobra.Command{
		Use:   "remove NAME",
		Short: "Stop using a mailbox",
		Long: `A mailbox that settles the order must hand the voter role back to the members. If the
mailbox is permanently lost, use --lost: the room then continues without the voters
that cannot be reached.

` + recoveryRisk,
	}
	cmd.Flags().BoolVar(&lost, "lost", false, lostUsage)
	inRoomOrPersonal(env, cmd, func(ctx context.Context, m mailboxScope, args []string) error {
		was, recovered, err := m.removeAndRecover(ctx, args[0], lost)
		if err != nil {
			return err
		}
		if !lost && was.Votes && !was.Online {
			defer m.tellAway(was.Name, "remove "+client.ShellWord(was.Name))
		}
		line := removedLine{Name: was.Name, Room: m.room.Name, RoomID: m.room.ID, Recovered: recovered}
		return printResult(env, m.json, line, "%s is no longer a mailbox for %s.", was.Name, m.about())
	})
	return cmd
}

type removedLine struct {
	Name      string `json:"name"`
	Room      string `json:"room"`
	RoomID    string `json:"room_id"`
	Recovered bool   `json:"recovered"`
}

// removeAndRecover removes a mailbox. If lost is set, it also recovers the affected rooms without the
// mailbox's vote.
func (m *mailboxScope) removeAndRecover(
	ctx context.Context,
	name string,
	lost bool,
) (was chat.Mailbox, recovered bool, err error) {
	was, private, err := m.remove(ctx, name, lost)
	switch {
	case err != nil || !lost:
	case m.room.ID == "":
		recovered, err = m.recoverPrivate(ctx, was.Name, private, func(room string) error {
			return m.node.RemoveMailbox(ctx, room, cmp.Or(was.PeerID, was.Name))
		})
	default:
		recovered, err = m.recoverOrder(ctx, was.Name)
	}
	return was, recovered, err
}

// remove removes a mailbox and returns its previous state. With lost, it accepts a mailbox that was already
// removed but is still a voter. For a lost personal mailbox, private lists the rooms in which it votes.
func (m *mailboxScope) remove(
	ctx context.Context,
	name string,
	lost bool,
) (was chat.Mailbox, private []string, err error) {
	boxes, err := m.node.Mailboxes(ctx, m.room.ID)
	if err != nil {
		return was, nil, err
	}
	was, known := mailboxCalled(boxes, name)
	if !known && slices.Contains(m.room.Settlers, name) {
		return was, nil, chat.Errorf(chat.CodeNotFound, "%s is a member, not a mailbox.", name).
			WithHint(
				"To stop this member from settling the order: tertulia mailbox settle %s --room %.12s --off. "+
					"If its computer is permanently lost, add --lost.", client.ShellWord(name), m.room.ID)
	}
	if lost && m.room.ID == "" {
		private, err = m.privateRoomsOf(ctx, was)
		if err != nil || !known && len(private) > 0 {
			return was, private, err
		}
	} else if !known && lost {
		if voters, err := m.voters(ctx); err != nil || slices.Contains(voters, name) {
			return was, nil, err
		}
	}
	return was, private, m.node.RemoveMailbox(ctx, m.room.ID, name)
}

// mailboxCalled returns the mailbox with a name or peer id. If there is none, the result has only that name.
func mailboxCalled(boxes []chat.Mailbox, name string) (chat.Mailbox, bool) {
	for _, b := range boxes {
		if b.PeerID == name || strings.EqualFold(b.Name, name) {
			return b, true
		}
	}
	return chat.Mailbox{Name: name}, false
}
