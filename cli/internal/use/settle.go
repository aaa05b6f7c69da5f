package use

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/sync/errgroup"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client"
)

const (
	votesWait         = 15 * time.Second       // default --wait; a node votes only after --leader-stability
	votesPollInterval = 250 * time.Millisecond // interval for polling the voters

	maxConcurrentRecoveries = 16 // rooms recovered concurrently; each takes seconds

	lostUsage = "continue without a permanently lost node, as tertulia rooms recover does"
)

// settleFlags are the flags of the commands that change a room's voters.
type settleFlags struct {
	force bool
	wait  time.Duration
}

func (f *settleFlags) add(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&f.force, "force", false,
		"settle even if some members need to update first; until they do, their messages may not show as final")
	command.DurationFlag(cmd, &f.wait, "wait", votesWait,
		"`TIME` to wait for the voters to change; the change can still happen later")
}

type settleLine struct {
	Name      string `json:"name"`
	Room      string `json:"room"`
	RoomID    string `json:"room_id"`
	Settles   bool   `json:"settles"`
	Votes     bool   `json:"votes"`
	Recovered bool   `json:"recovered"`
}

func settleCommand(env command.Env) *cobra.Command {
	var off, lost bool
	var flags settleFlags
	cmd := &cobra.Command{
		Use:   "settle WHO",
		Short: "Let an always-on mailbox or member make a room's messages final (administrators only)",
		Long: `Messages become final while a majority of the room's voters are online at the same time.
This command replaces the voters with a mailbox, or with a member on a server. One node
votes, or three if you choose that many. A message is then final as soon as its author
reaches them. While these nodes cannot be reached, people can still send and read
messages, but no message becomes final.

If such a node was restored from an older backup, use --lost: the room stops waiting for
the earlier copy, and the restored node settles the order again. Messages that became
final after the backup may change position.`,
	}
	cmd.Flags().BoolVar(&off, "off", false, "stop this mailbox or member from settling the order")
	cmd.Flags().BoolVar(&lost, "lost", false,
		"after the node was restored from a backup, stop waiting for its earlier copy; with --off, "+lostUsage)
	flags.add(cmd)
	inRoomOrPersonal(env, cmd, func(ctx context.Context, m mailboxScope, args []string) (err error) {
		who, err := m.settler(ctx, args[0])
		switch {
		case err != nil:
			return err
		case lost && !off:
			return m.resettleAfterRestore(ctx, who.Name)
		case m.room.ID == "" && who.PeerID == "":
			return chat.Errorf(chat.CodeInvalid, "--room is missing, or %q is not one of your mailboxes.", args[0]).
				WithHint("Usage: tertulia mailbox settle WHO --room ROOM")
		}
		options := chat.SettleOptions{Room: m.room.ID, Who: args[0], On: !off, Force: flags.force}
		if err := m.node.Settle(ctx, options); err != nil {
			return err
		}
		line := settleLine{Name: who.Name, Room: m.room.Name, RoomID: m.room.ID, Settles: !off}
		words := "%s no longer settles the order of %s."
		switch {
		case !off:
			words = "%s has been chosen to settle the order of %s."
			line.Votes, err = m.awaitVotes(ctx, who.PeerID, who.Name, flags.wait)
			if line.Votes {
				words = "%s settles the order of %s."
			}
		case lost && m.room.ID == "":
			var rooms []string
			rooms, err = m.privateRoomsOf(ctx, who)
			if err == nil {
				line.Recovered, err = m.recoverPrivate(ctx, who.Name, rooms, func(room string) error {
					return m.node.Settle(ctx, chat.SettleOptions{Room: room, Who: who.PeerID})
				})
			}
		case lost:
			line.Recovered, err = m.recoverOrder(ctx, who.Name)
		case who.Votes && !who.Online:
			line.Votes = true
			defer m.tellAway(who.Name, "settle "+client.ShellWord(args[0])+" --off")
		}
		if err != nil {
			return err
		}
		if !off {
			defer m.tellCost()
		}
		return printResult(env, m.json, line, words, who.Name, m.about())
	})
	return cmd
}

// settler returns the current state of the mailbox or member with the given name or peer id. For a member,
// Votes is set only once every voting member is a settler. For an unknown name, only Name is set.
func (m *mailboxScope) settler(ctx context.Context, name string) (chat.Mailbox, error) {
	boxes, err := m.node.Mailboxes(ctx, m.room.ID)
	box, known := mailboxCalled(boxes, name)
	if known || err != nil || m.room.ID == "" {
		return box, err
	}
	members, err := m.node.Members(ctx, m.room.ID)
	called := chat.MembersCalled(members, name)
	if len(called) != 1 {
		return box, err
	}
	who := called[0]
	voters, err := m.voters(ctx)
	others := slices.ContainsFunc(members, func(o chat.Member) bool {
		return !o.Settles && slices.Contains(voters, o.Name)
	})
	return chat.Mailbox{
		Name:    who.Title,
		PeerID:  who.PeerID,
		Online:  who.Self || who.State == chat.PeerConnected,
		Settles: who.Settles,
		Votes:   !others && slices.Contains(voters, who.Name),
	}, err
}

// voters returns the node ids of those that vote in the room.
func (m *mailboxScope) voters(ctx context.Context) ([]string, error) {
	status, err := m.node.Status(ctx)
	for _, r := range status.Rooms {
		if r.ID == m.room.ID {
			return r.Voters, err
		}
	}
	return nil, err
}

// tellCost warns that nothing becomes final while the settling nodes are unreachable.
func (m *mailboxScope) tellCost() {
	m.env.Tell(
		"While the nodes that settle the order cannot be reached, people can still send and read messages, "+
			"but no message becomes final.", "")
}

// awaitVotes waits up to wait for peer to become a voter, and reports whether it did. If not, it prints the
// reason.
func (m *mailboxScope) awaitVotes(ctx context.Context, peer, name string, wait time.Duration) (bool, error) {
	if m.room.ID == "" {
		return false, nil
	}
	room, err := m.node.Room(ctx, m.room.ID)
	if err != nil {
		return false, err
	}
	votes := func(name string) bool {
		who, _ := m.settler(ctx, name) // the polling loop reports errors
		return who.Votes && who.PeerID != peer
	}
	for until := time.Now().Add(wait); ; {
		who, err := m.settler(ctx, peer)
		if err != nil || who.Votes {
			return who.Votes, err
		}
		if who.Full == chat.FullForAll { // a recovery would not help
			m.env.Tell(name+" is full, and cannot make messages final until it has free space.",
				"To see what the mailbox's owner can do: tertulia status")
			return false, nil
		}
		if len(room.Settlers) == 2 && slices.ContainsFunc(room.Settlers, votes) {
			m.env.Tell(
				"When two nodes settle the order, only one of them is a voter. "+
					"Add a third node to make all three voters.", "")
			return false, nil
		}
		if !time.Now().Before(until) {
			break
		}
		if !command.WaitFor(ctx, nil, votesPollInterval) {
			return false, ctx.Err()
		}
	}
	m.env.Tell(name+" is not a voter yet. "+
		"The change takes effect the next time that most of the current voters are online together.",
		fmt.Sprintf(
			"If those voters are permanently lost, continue without them: tertulia rooms recover %.12s", m.room.ID))
	return false, nil
}

// recoverOrder recovers the room without a lost voter, and reports whether recovery was needed.
func (m *mailboxScope) recoverOrder(ctx context.Context, name string) (bool, error) {
	return m.tellRecovery(name, m.node.RecoverRoom(ctx, m.room.ID))
}

// tellRecovery prints the outcome of a RecoverRoom call that returned err, and reports whether a recovery
// took place.
func (m *mailboxScope) tellRecovery(name string, err error) (bool, error) {
	subject := cmp.Or(m.room.Name, "Each private conversation")
	if m.room.Kind == chat.Direct {
		subject = "The conversation with " + subject
	}
	switch {
	case err == nil:
		m.env.Tell(subject+" continues without "+name+". Messages can become final again.", "")
		m.env.Tell(
			"If that node comes back, messages that became final on it in the meantime may change position. "+
				"Messages that only that node has may never arrive.", "")
		return true, nil
	case chat.CodeOf(err) == chat.CodeInvalid:
		m.env.Tell("The room did not need --lost: enough voters can be reached.", "")
		return false, nil
	}
	m.env.Tell(name+" no longer settles the order, "+
		"but the room has not been able to continue without that voter yet.", "")
	return false, err
}

// tellAway warns that an unreachable voter cannot hand back its vote. again is the subcommand to repeat with
// --lost.
func (m *mailboxScope) tellAway(name, again string) {
	m.env.Tell(name+" is a voter, and cannot be reached. "+
		"Messages may not become final until it is back online and hands over its vote.",
		"If that node is permanently lost: tertulia mailbox "+again+roomInHint(m.room.ID)+" --lost")
}

// privateRoomsOf returns the ids of the notes and direct rooms in which box is a voter, even if it has been
// removed.
func (m *mailboxScope) privateRoomsOf(ctx context.Context, box chat.Mailbox) (ids []string, err error) {
	rooms, err := m.node.Rooms(ctx)
	if err != nil {
		return nil, err
	}
	status, err := m.node.Status(ctx)
	for _, r := range rooms {
		in, _ := mailboxCalled(r.Mailboxes, cmp.Or(box.PeerID, box.Name))
		name := in.Name
		if in.PeerID == "" {
			name = box.Name
		}
		votesHere := func(s chat.RoomStatus) bool { return s.ID == r.ID && slices.Contains(s.Voters, name) }
		if !r.Private() || !slices.ContainsFunc(status.Rooms, votesHere) {
			continue
		}
		members, err := m.node.Members(ctx, r.ID)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(members, func(o chat.Member) bool { return o.Name == name }) {
			ids = append(ids, r.ID)
		}
	}
	return ids, err
}

// recoverPrivate recovers the given private rooms without a lost mailbox. takeBack withdraws the mailbox's
// role in one room.
func (m *mailboxScope) recoverPrivate(
	ctx context.Context,
	name string,
	rooms []string,
	takeBack func(room string) error,
) (bool, error) {
	var all errgroup.Group
	var recovered atomic.Bool
	all.SetLimit(maxConcurrentRecoveries)
	for _, id := range rooms {
		all.Go(func() error {
			err := takeBack(id) // the node also does this, but possibly later
			if err != nil && chat.CodeOf(err) != chat.CodeNotFound {
				return err
			}
			if err = m.node.RecoverRoom(ctx, id); err == nil {
				recovered.Store(true)
			} else if chat.CodeOf(err) != chat.CodeInvalid {
				return err
			}
			return nil
		})
	}
	if err := all.Wait(); err != nil || recovered.Load() {
		return m.tellRecovery(name, err)
	}
	m.env.Tell("No private conversation needed --lost.", "")
	return false, nil
}
