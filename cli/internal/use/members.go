package use

import (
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
	"tertulia/internal/locale"
	"tertulia/internal/locale/words"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
)

func membersCommand(env command.Env) *cobra.Command {
	var flags clientFlags
	var room string
	cmd := &cobra.Command{Use: "members", Short: "List the members of a room, with their fingerprints"}
	flags.add(cmd)
	roomArgument(cmd, &room)
	list := &cobra.Command{Use: "list", Short: cmd.Short}
	cmd.RunE = inRoom(env, &flags, &room, func(ctx context.Context, c *client.Client, id string, _ []string) error {
		members, err := c.Members(ctx, id)
		if err != nil {
			return err
		}
		if r, err := c.Room(ctx, id); err == nil && r.State == chat.Joining {
			notice := fmt.Sprintf("This node is still joining %s, so the member list is incomplete. %s",
				r.Name, terminal.WaitingWords(id, r.Waiting))
			env.Tell(terminal.Escape(notice), "")
		} else if err == nil && r.Waiting.Reason == chat.WaitRemoved {
			notice := fmt.Sprintf(
				"This device was removed from %s. The list shows the members at the time of removal.", r.Name)
			env.Tell(terminal.Escape(notice), "")
		} else if err == nil && r.State == chat.Failed && len(members) == 0 {
			notice := fmt.Sprintf("%s could not be joined, so its members are not known. %s",
				r.Name, terminal.WaitingWords(id, r.Waiting))
			env.Tell(terminal.Escape(notice), "")
		}
		if !flags.json {
			members = withPhoneUsersOnce(members)
		}
		return printAll(env, flags.json, members, terminal.MemberWords, terminal.MemberLines)
	})
	flags.add(list)
	roomArgument(list, &room)
	list.RunE = cmd.RunE
	cmd.AddCommand(
		list,
		removeCommand(env),
		roleCommand(env, "promote ROOM NODE", "Make a member an administrator, with the same rights as you", true),
		roleCommand(env, "demote ROOM NODE", "Remove a member's administrator rights", false),
		memberVerifyCommand(env), requestsCommand(env),
		answerCommand(env, "accept ROOM NAME", "Accept a request to join a room", "%s can now join.\n",
			(*client.Client).AcceptNewcomer),
		answerCommand(env, "refuse ROOM NAME", "Refuse a request to join a room", "%s was refused.\n",
			(*client.Client).RefuseNewcomer),
	)
	cmd.AddCommand(claimCommands(env)...)
	cmd.AddCommand(blockCommands(env)...)
	return cmd
}

// withPhoneUsersOnce lists each phone user under one of the members that have served that person, as the window does.
func withPhoneUsersOnce(members []chat.Member) []chat.Member {
	served := make(map[*chat.Member][]chat.Person)
	self := slices.IndexFunc(members, func(m chat.Member) bool { return m.Self })
	for _, p := range roster.OnPhones(members) {
		if p.Here && self >= 0 { // the person may not have written through this node yet
			p.Host = &members[self]
		}
		served[p.Host] = append(served[p.Host], p.Person)
	}
	list := make([]chat.Member, len(members))
	for i := range members {
		list[i] = *roster.WithoutPhones(&members[i])
		list[i].People = append(list[i].People, served[&members[i]]...)
	}
	return list
}

// roleCommand returns a command that grants a member the rights of an administrator, or takes them away.
func roleCommand(env command.Env, use, short string, grants bool) *cobra.Command {
	decide, done, unchanged := (*client.Client).DemoteMember, "is no longer an administrator", "is not an administrator"
	if grants {
		decide, done, unchanged = (*client.Client).PromoteMember, "is now an administrator", "is already an administrator"
	}
	cmd := &cobra.Command{Use: use, Short: short}
	flags := addClientFlags(cmd)
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, room string, args []string) error {
		members, err := c.Members(ctx, room)
		if err != nil {
			return err
		}
		called := chat.MembersCalled(members, args[0])
		member := args[0] // the node resolves a name with several devices, or reports the error
		if len(called) == 1 {
			member = called[0].PeerID
		}
		if err := decide(c, ctx, room, member); err != nil || flags.json || len(called) == 0 {
			return err
		}
		outcome := done
		if isAdmin := called[0].Admin > 0; isAdmin == grants {
			outcome = unchanged + ", as far as this computer knows. Nothing was changed"
		}
		message := fmt.Sprintf("%s (node id %s) %s.\n",
			terminal.Escape(called[0].Title), terminal.Escape(called[0].Name), outcome)
		fmt.Fprint(env.Out, env.Adapt(message))
		if !grants {
			tellOfUnseenDecisions(env, called)
		}
		return nil
	})
	return cmd
}

// tellOfUnseenDecisions warns if one of the devices that have just lost their rights was an absent administrator.
func tellOfUnseenDecisions(env command.Env, devices []chat.Member) {
	isAbsentAdmin := func(m chat.Member) bool { return m.Admin > 0 && !m.Self && m.State != chat.PeerConnected }
	if slices.ContainsFunc(devices, isAbsentAdmin) {
		env.Tell("What that member did as an administrator is undone, unless this computer has already heard of it.",
			"The history marks such changes when they arrive, and you can repeat them. "+
				"A deleted message returns, except on computers that have already erased it. A closed poll stays closed.")
	}
}

// tellIfStillLinked warns if a member that was removed from one room is one of the user's linked devices.
func tellIfStillLinked(ctx context.Context, env command.Env, c *client.Client, peerID string) {
	devices, _ := c.Devices(ctx) // the command has succeeded even without the list
	if slices.ContainsFunc(devices, func(d chat.Device) bool { return d.PeerID == peerID }) {
		env.Tell("That computer is still linked to you, and still gets your other conversations.",
			"To remove it from all of them: tertulia devices remove "+peerID)
	}
}

// recoveryHint says who can continue a room without the computer of a removed voter.
func recoveryHint(room string, members []chat.Member) string {
	if !slices.ContainsFunc(members, func(m chat.Member) bool { return m.Creator }) {
		return fmt.Sprintf("If that computer will not return, any member can go on in a new room: tertulia rooms continue %.12s", room)
	}
	who := "the room's creator"
	if slices.ContainsFunc(members, func(m chat.Member) bool { return m.Self && m.Creator }) {
		who = "this node"
	}
	return fmt.Sprintf("If that computer will not return, %s can go on without it: tertulia rooms recover %.12s", who, room)
}

func removeCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "remove ROOM NODE",
		Short: "Remove a member and revoke all open invites, or remove a phone user",
	}
	flags := addClientFlags(cmd)
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, room string, args []string) error {
		members, err := c.Members(ctx, room)
		if err != nil {
			return err
		}
		id, done, err := toRemove(room, members, args[0])
		if err != nil {
			return err
		}
		stopsOrder := roster.RemovalStopsOrder(ctx, c, room, members, id)
		before, err := c.Room(ctx, room)
		if err != nil {
			return err
		}
		if err := c.RemoveMember(ctx, room, id); err != nil {
			return err
		}
		isDevice := len(chat.MembersCalled(members, id)) > 0
		if names := roster.RequestsEndedByRemoval(&before); len(names) > 0 && isDevice {
			env.Tell("The waiting requests to join have ended too: "+words.List(names)+".", "They need new invites.")
		}
		tellOfStrandedRequest(ctx, env, c, chat.MembersCalled(members, id))
		tellOfUnseenDecisions(env, chat.MembersCalled(members, id))
		tellIfStillLinked(ctx, env, c, id)
		if slices.ContainsFunc(chat.MembersCalled(members, id), func(m chat.Member) bool { return m.State != chat.PeerConnected }) {
			env.Tell("The removed computer is not connected. Until it learns of its removal, it can still let in the holders of earlier invites, "+
				"who then meet only that computer.", "Send a new invite to whoever has yet to join.")
		}
		if stopsOrder {
			env.Tell("As far as this node knows, the order of messages depends on that member's computer, which is offline. "+
				"New messages still arrive, but become final only when that computer is online once more.",
				recoveryHint(room, members))
		}
		if flags.json || done == "" {
			return nil
		}
		fmt.Fprintln(env.Out, terminal.Escape(env.Adapt(done)))
		for _, note := range cardview.RemovalNotes(ctx, c, room, locale.English) {
			fmt.Fprintln(env.Out, note)
		}
		return nil
	})
	return cmd
}

// toRemove resolves name to the id of a member or phone user, and returns the success message. A name that
// matches nobody, or several members, is returned unchanged for the node to handle.
func toRemove(room string, members []chat.Member, name string) (id, done string, err error) {
	devices := chat.MembersCalled(members, name)
	var phones []chat.Person
	if len(devices) != 1 || devices[0].PeerID != name {
		phones = phonesCalled(members, name)
	}
	revoked := "All open invites were revoked; to create a new invite: tertulia invite" + roomInHint(room)
	switch {
	case len(phones) == 0 && len(devices) == 1:
		m := devices[0]
		return m.PeerID, fmt.Sprintf("Removed %s (node id %s). %s", m.Title, m.Name, revoked), nil
	case len(phones) == 0 && len(chat.ByPerson(devices)) == 1:
		return name, fmt.Sprintf("Removed %s, with %d devices. %s", devices[0].Title, len(devices), revoked), nil
	case len(phones) == 0:
		return name, "", nil
	case len(phones) == 1 && (len(devices) == 0 || phones[0].ID == name):
		return phones[0].ID, "Removed " + phones[0].Called() + ", who was on a phone.", nil
	}
	var ids []string
	for _, m := range devices {
		ids = append(ids, m.PeerID+" (a computer)")
	}
	for _, p := range phones {
		ids = append(ids, p.ID+" (on a phone)")
	}
	return "", "", chat.Errorf(chat.CodeAmbiguous,
		"%d people are called %q: %s.", len(ids), name, strings.Join(ids, ", ")).
		WithHint("Specify the person by id.")
}

// phonesCalled returns the distinct phone users that match name. A match by id returns only that person.
func phonesCalled(members []chat.Member, name string) (called []chat.Person) {
	for _, m := range members {
		for _, p := range m.People {
			switch {
			case !p.Phone || slices.ContainsFunc(called, func(c chat.Person) bool { return c.ID == p.ID }):
			case p.ID == name:
				return []chat.Person{p}
			case p.Name == name || p.HasKey(name):
				called = append(called, p)
			}
		}
	}
	return called
}

func requestsCommand(env command.Env) *cobra.Command {
	var room string
	cmd := &cobra.Command{
		Use:   "requests",
		Short: "List pending and refused requests to join a room (administrators only)",
	}
	flags := addClientFlags(cmd)
	roomArgument(cmd, &room)
	cmd.RunE = inRoom(env, flags, &room, func(ctx context.Context, c *client.Client, id string, _ []string) error {
		room, err := c.Room(ctx, id)
		if err != nil {
			return err
		}
		if !room.Admin {
			return chat.Errorf(chat.CodeForbidden, "Only administrators of %s can see requests to join.", room.Name).
				WithHint("To see who the administrators are: tertulia members %.12s", room.ID)
		}
		return printAll(env, flags.json, append(room.Newcomers, room.Refused...),
			terminal.NewcomerWords, terminal.NewcomerLines)
	})
	return cmd
}

// answerCommand returns a command that accepts or refuses a join request. done is the format of the success
// message.
func answerCommand(
	env command.Env,
	use, short, done string,
	answer func(c *client.Client, ctx context.Context, room, newcomer string) error,
) *cobra.Command {
	cmd := &cobra.Command{Use: use, Short: short}
	flags := addClientFlags(cmd)
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, room string, args []string) error {
		ended, err := roster.RequestsEndedBy(ctx, c, room, func() error { return answer(c, ctx, room, args[0]) })
		if err != nil {
			return err
		}
		if !flags.json {
			fmt.Fprintf(env.Out, done, terminal.Escape(args[0]))
		}
		if len(ended) > 0 {
			env.Tell(terminal.Escape(words.RanOut(ended)), "")
		}
		return nil
	})
	return cmd
}

func memberVerifyCommand(env command.Env) *cobra.Command {
	var username string
	var match, undo bool
	cmd := &cobra.Command{
		Use:   "verify ROOM PERSON",
		Short: "Verify a person's identity by comparing a code with them",
		Long: "Show a code to compare with a person in a room, in a phone call or in person. " +
			"If you both see the same\n" +
			"digits, mark the person as verified with --match. The mark is stored only on this node.",
	}
	flags := addClientFlags(cmd)
	cmd.Flags().BoolVar(&match, "match", false, "mark the person as verified, after you both saw the same code")
	cmd.Flags().BoolVar(&undo, "undo", false, "remove the verified mark")
	cmd.Flags().StringVar(&username, "username", "", "your `NAME`; needed only if several people use this node")
	cmd.RunE = withRoom(env, flags, func(ctx context.Context, c *client.Client, room string, args []string) error {
		if match && undo {
			return chat.Errorf(chat.CodeInvalid,
				"--match and --undo cannot be used together.").WithHint("Omit one of these flags.")
		}
		if match || undo {
			if err := c.SetVerified(ctx, room, args[0], match); err != nil || flags.json {
				return err
			}
			words := "%s is verified.\n"
			if undo {
				words = "%s is no longer marked as verified.\n"
			}
			fmt.Fprintf(env.Out, words, terminal.Escape(args[0]))
			return nil
		}
		name, err := usernameInRoom(ctx, c, room, username)
		if err != nil {
			return err
		}
		found, err := c.Compare(ctx, room, name, args[0])
		if err != nil {
			return err
		}
		if flags.json {
			return jsonline.Write(env.Out, comparisonLine{
				Name:     found.Person.Name,
				ID:       found.Person.ID,
				Code:     found.Code,
				Verified: found.Person.Verified,
			})
		}
		fmt.Fprint(env.Out, comparisonWords(found))
		return nil
	})
	return cmd
}

// comparisonLine is a chat.Comparison as JSON.
type comparisonLine struct {
	Name     string `json:"name"`
	ID       string `json:"sender_id"`
	Code     string `json:"code"`
	Verified bool   `json:"verified"`
}

// comparisonWords shows a code, and says what to do with it.
func comparisonWords(c chat.Comparison) string {
	name := terminal.Escape(c.Person.Called())
	if c.Person.Verified {
		return fmt.Sprintf("%s\n%s is verified.\n", c.Code, name)
	}
	return fmt.Sprintf(
		"%s\nCompare this code with %s in a phone call or in person. "+
			"Do not use the chat, where an impostor could answer.\n"+
			"They can see the code by clicking your name.\n"+
			"If the codes match, repeat the command with --match.\n", c.Code, name)
}

// tellOfStrandedRequest warns if the user's request for a direct conversation may not have reached a member who was just removed.
func tellOfStrandedRequest(ctx context.Context, env command.Env, c *client.Client, removed []chat.Member) {
	rooms, _ := c.Rooms(ctx) // the removal has succeeded even without the list
	if len(removed) > 0 && roomtext.AwaitsRequestTo(rooms, &removed[0]) {
		env.Tell("That person has not accepted your request for a direct conversation.",
			"If it has not arrived yet, it arrives only while you share a group.")
	}
}
