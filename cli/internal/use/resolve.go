package use

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
)

// roomFlag adds --room to a command that concerns one room.
func roomFlag(cmd *cobra.Command, ref *string) {
	cmd.Flags().StringVar(ref, "room", "",
		"`NAME` or id of the room (at least 6 characters of the id); empty = the only room, or else \"lobby\"")
}

// roomArgument adds --room and also accepts the room as a positional argument, which is what most users type.
func roomArgument(cmd *cobra.Command, ref *string) {
	roomFlag(cmd, ref)
	cmd.Use += " [ROOM]"
	cmd.PreRunE = func(_ *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		if cmd.Flags().Changed("room") {
			return chat.Errorf(chat.CodeInvalid, "The room is specified twice: %s and %s.", args[0], *ref).
				WithHint("Leave out --room.")
		}
		return cmd.Flags().Set("room", args[0])
	}
}

// inRoom returns an action that resolves the room in the flag value ref and calls do with its id.
func inRoom(
	env command.Env,
	f *clientFlags,
	ref *string,
	do func(ctx context.Context, c *client.Client, id string, args []string) error,
) func(*cobra.Command, []string) error {
	return withClient(env, f, func(ctx context.Context, c *client.Client, args []string) error {
		id, err := roomID(ctx, env, c, *ref)
		if err != nil {
			return err
		}
		return do(ctx, c, id, args)
	})
}

// withRoom returns an action that resolves the room in the first argument, and calls do with its id and the
// remaining arguments.
func withRoom(
	env command.Env,
	f *clientFlags,
	do func(ctx context.Context, c *client.Client, room string, args []string) error,
) func(*cobra.Command, []string) error {
	return withClient(env, f, func(ctx context.Context, c *client.Client, args []string) error {
		room, err := roomID(ctx, env, c, args[0])
		if err != nil {
			return err
		}
		return do(ctx, c, room, args[1:])
	})
}

// roomID resolves ref to a room id. An empty ref means the only room, or else the lobby. If several rooms
// match, it prompts on a terminal, and otherwise returns an error that lists them.
func roomID(ctx context.Context, env command.Env, c *client.Client, ref string) (string, error) {
	rooms, err := c.Rooms(ctx)
	if err != nil {
		return "", err
	}
	meant := roomsCalled(rooms, ref)
	switch {
	case len(rooms) == 0 && isMailbox(ctx, c):
		return "", errMailbox
	case len(rooms) == 0:
		return "", chat.Errorf(chat.CodeNotFound, "This node is not a member of any room.").
			WithHint("Join a room with `tertulia rooms join INVITE`, or create one with `tertulia rooms create NAME`.")
	case len(meant) == 1:
		return meant[0].ID, nil
	case len(meant) > 1 && command.IsTerminal(env.In) && command.IsTerminal(env.Err):
		return askRoom(ctx, env.In, env.Err, meant)
	case len(meant) > 1 && ref == "":
		return "", chat.Errorf(chat.CodeAmbiguous,
			"The command could mean any of %d rooms: %s.", len(meant), idsOf(meant)).
			WithHint("Choose a room with --room. If two have the same name, use the id.")
	}
	room, err := c.Room(ctx, ref) // let the node report what is wrong with ref
	return room.ID, err
}

// withOnlyRoom is withRoom for an action that cannot be undone. It refuses an ambiguous name.
func withOnlyRoom(
	env command.Env,
	f *clientFlags,
	do func(ctx context.Context, c *client.Client, room string, args []string) error,
) func(*cobra.Command, []string) error {
	return withClient(env, f, func(ctx context.Context, c *client.Client, args []string) error {
		room, err := onlyRoomID(ctx, env, c, args[0])
		if err != nil {
			return err
		}
		return do(ctx, c, room, args[1:])
	})
}

// onlyRoomID is like roomID, but returns an error if ref matches several rooms, archives included.
func onlyRoomID(ctx context.Context, env command.Env, c *client.Client, ref string) (string, error) {
	rooms, err := c.Rooms(ctx)
	if err != nil {
		return "", err
	}
	meant := matching(rooms, ref)
	switch len(meant) {
	case 0:
		return roomID(ctx, env, c, ref) // produces the not-found error
	case 1:
		return meant[0].ID, nil
	}
	return "", chat.Errorf(chat.CodeAmbiguous, "%q matches %d rooms: %s.", ref, len(meant), idsOf(meant)).
		WithHint("Specify the room by at least the first 6 characters of its id.")
}

// roomsCalled returns the rooms that match ref. Archives, and rooms that could not be joined,
// count only when no other room matches as closely: an exact name always wins.
func roomsCalled(rooms []chat.Room, ref string) []chat.Room {
	if ref != "" {
		rooms = matching(rooms, ref)
	}
	sound := slices.DeleteFunc(slices.Clone(rooms), func(r chat.Room) bool {
		return r.State == chat.Failed || r.State == chat.Archived
	})
	if meant := matching(sound, ref); len(meant) > 0 {
		return chat.MeantByName(meant, func(r chat.Room) *chat.Room { return &r })
	}
	return matching(rooms, ref)
}

// matching returns the rooms with the name ref, else those whose id begins with ref. If
// ref is "", it returns the only group, else every lobby, else all groups.
func matching(rooms []chat.Room, ref string) []chat.Room {
	rooms = slices.DeleteFunc(slices.Clone(rooms), func(r chat.Room) bool {
		if !r.Private() {
			return false
		}
		namedLikeID := chat.LooksLikeID(ref) && strings.EqualFold(r.Name, ref)
		return ref == "" || namedLikeID
	})
	if ref == "" && len(rooms) == 1 {
		return rooms
	}
	named := slices.DeleteFunc(slices.Clone(rooms), func(r chat.Room) bool {
		return r.Name != cmp.Or(ref, chat.DefaultRoom)
	})
	if len(named) == 0 {
		named = slices.DeleteFunc(slices.Clone(rooms), func(r chat.Room) bool {
			return !strings.EqualFold(r.Name, ref)
		})
	}
	if len(named) > 0 {
		return named
	}
	if ref == "" {
		return rooms
	}
	const shortest = 6 // minimum length of an id prefix
	return slices.DeleteFunc(slices.Clone(rooms), func(r chat.Room) bool {
		return len(ref) < shortest || !strings.HasPrefix(r.ID, strings.ToLower(ref))
	})
}

func idsOf(rooms []chat.Room) string {
	ids := make([]string, len(rooms))
	for i, r := range rooms {
		note := ""
		if r.State == chat.Archived {
			note = ", an archive"
		}
		ids[i] = fmt.Sprintf("%s (%.12s%s)", r.Name, r.ID, note)
	}
	return strings.Join(ids, ", ")
}

// askRoom asks a person to choose one of several rooms. The room with the most members
// comes first and is the default.
func askRoom(ctx context.Context, in io.Reader, out io.Writer, rooms []chat.Room) (string, error) {
	slices.SortStableFunc(rooms, func(a, b chat.Room) int { return b.Members - a.Members })
	for i, r := range rooms {
		members := fmt.Sprintf("members: %d", r.Members)
		if r.State == chat.Archived {
			members = "an archive"
		}
		fmt.Fprintf(out, "%3d  %s (%.12s), %s, messages: %d\n", i+1, terminal.Escape(r.Name), r.ID, members, r.Total)
	}
	for {
		fmt.Fprint(out, "Choose a room: [1] ")
		answer, err := command.ReadLine(ctx, in)
		if errors.Is(err, io.EOF) {
			err = chat.Errorf(chat.CodeAmbiguous, "No room was chosen.").WithHint("Choose a room with --room.")
		}
		if err != nil {
			return "", err
		}
		if n, err := strconv.Atoi(cmp.Or(answer, "1")); err == nil && n >= 1 && n <= len(rooms) {
			return rooms[n-1].ID, nil
		}
	}
}

// resolveUsername returns the name to write under. If username is "", it falls back to the node's configured
// username, then to the only human user on the node, then to the system account's name.
func resolveUsername(ctx context.Context, c *client.Client, username string) (string, error) {
	if username != "" {
		return username, nil
	}
	view, err := c.View(ctx)
	if err != nil || view.Username != "" {
		return view.Username, err
	}
	rooms, err := c.Rooms(ctx)
	var names []string
	for _, r := range rooms {
		here, _ := humansHere(ctx, c, r.ID) // a room that is not joined has none
		names = append(names, here...)
	}
	names = slices.Compact(names)
	if len(names) == 1 {
		return names[0], nil
	}
	return command.SystemUsername(), err
}

// humansHere returns the names of those who write in a room on this node, without bots and people on phones.
func humansHere(ctx context.Context, c *client.Client, room string) (names []string, err error) {
	members, err := c.Members(ctx, room)
	for _, m := range members {
		for _, p := range m.People {
			if m.Self && !p.Bot && !p.Phone {
				names = append(names, p.Name)
			}
		}
	}
	return names, err
}

// usernameInRoom is like [resolveUsername], but for one room. If the default name has not written there, it returns
// the only local user who has, and fails if there are several.
func usernameInRoom(ctx context.Context, c *client.Client, room, username string) (string, error) {
	usual, err := resolveUsername(ctx, c, username)
	if err != nil || username != "" {
		return usual, err
	}
	names, err := humansHere(ctx, c, room)
	switch {
	case err != nil || len(names) == 0 || slices.Contains(names, usual):
		return usual, err
	case len(names) == 1:
		return names[0], nil
	}
	return "", chat.Errorf(chat.CodeAmbiguous, "Several people use this node: %s.", strings.Join(names, ", ")).
		WithHint("Specify your name with --username.")
}

// chatUsername is like [resolveUsername], with two exceptions. A private room ignores username and uses its one local
// participant, and a bot never defaults to the name of the only human user.
func chatUsername(ctx context.Context, c *client.Client, room, username string, bot bool) (string, error) {
	if r, err := c.Room(ctx, room); err == nil && r.Private() {
		return usernameInRoom(ctx, c, room, "")
	}
	if bot && username == "" {
		view, err := c.View(ctx)
		return cmp.Or(view.Username, command.SystemUsername()), err
	}
	return resolveUsername(ctx, c, username)
}
