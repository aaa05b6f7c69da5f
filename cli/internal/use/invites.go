package use

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/locale/words"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/userinput"
	"tertulia/node/invite"
)

func inviteCommand(env command.Env) *cobra.Command {
	var uses uint64
	o := chat.InviteOptions{Expires: chat.InviteLife}
	cmd := &cobra.Command{
		Use:   "invite",
		Short: "Create an invite to a room; list and revoke invites",
		Long: `Prints an invite to a room. Without --uses, it prints an earlier invite again if that one
expires at about the same time. For an invite that you can revoke separately, pass --uses.`,
	}
	flags := addClientFlags(cmd)
	roomArgument(cmd, &o.Room)
	cmd.Flags().Var((*lifetime)(&o.Expires), "expires",
		"`TIME` until the invite expires, such as 24h or 30d; 0 = never")
	cmd.Flags().Uint64Var(&uses, "uses", 0, "maximum `NUMBER` of devices that can use the invite; 0 = no limit")
	cmd.RunE = inRoom(env, flags, &o.Room, func(ctx context.Context, c *client.Client, id string, _ []string) error {
		wasImplied := o.Room == ""
		o.Room, o.Uses = id, int(uses)
		link, err := c.Invite(ctx, o)
		if err != nil {
			return err
		}
		line := map[string]string{"invite": link}
		reach := addReach(ctx, c, link, line)
		var end time.Time
		if o.Expires > 0 {
			end = expiryOf(link, o.Expires)
			line["expires"] = jsonline.Time(end)
		}
		if flags.json {
			return jsonline.Write(env.Out, line)
		}
		_, err = fmt.Fprintln(env.Out, link)
		if wasImplied {
			tellImpliedRoom(ctx, env, c, id)
		}
		elapsed := (o.Expires - time.Until(end)).Truncate(time.Minute) // 0 unless the invite is reused
		printExpiry(env, "invite", end, o.Expires-elapsed)
		tellReach(env, reach)
		return err
	})
	cmd.AddCommand(inviteListCommand(env), inviteRevokeCommand(env))
	return cmd
}

// tellImpliedRoom names the room of an invite that the user has made without naming one, if there are several.
func tellImpliedRoom(ctx context.Context, env command.Env, c *client.Client, id string) {
	rooms, _ := c.Rooms(ctx) // the invite is printed already
	for _, room := range rooms {
		if room.ID == id && len(rooms) > 1 {
			env.Tell(fmt.Sprintf("This invite is for the room %q.", room.Name), "Choose another room with --room.")
		}
	}
}

// expiryOf returns when an invite expires. A reused invite expires before the requested lifetime has passed.
func expiryOf(link string, requested time.Duration) time.Time {
	parsed, err := invite.Parse(link, time.Time{})
	if err != nil { // the node may be newer than this program
		return time.Now().Add(requested)
	}
	return parsed.Expires
}

func inviteListCommand(env command.Env) *cobra.Command {
	var room string
	cmd := &cobra.Command{Use: "list", Short: "List the invites that are still valid"}
	flags := addClientFlags(cmd)
	roomArgument(cmd, &room)
	cmd.RunE = inRoom(env, flags, &room, func(ctx context.Context, c *client.Client, id string, _ []string) error {
		invites, err := c.Invites(ctx, id)
		if err != nil {
			return err
		}
		return printAll(env, flags.json, invites, terminal.InviteWords, terminal.InviteLines)
	})
	return cmd
}

func inviteRevokeCommand(env command.Env) *cobra.Command {
	var room string
	cmd := &cobra.Command{Use: "revoke ID", Short: "Revoke an invite, so that nobody else can join with it"}
	flags := addClientFlags(cmd)
	roomFlag(cmd, &room)
	cmd.RunE = inRoom(env, flags, &room, func(ctx context.Context, c *client.Client, id string, args []string) error {
		if err := c.RevokeInvite(ctx, id, args[0]); err != nil {
			return err
		}
		if now, err := c.Room(ctx, id); err == nil && now.Online < now.Members && !flags.json {
			env.Tell("The computers of absent members accept the invite until they have received this change.", "")
		}
		return nil
	})
	return cmd
}

// addReach returns from where a link works, and adds its scope to the JSON line. The scope is unknown if the node is
// older, or the caller is a guest.
func addReach(ctx context.Context, c *client.Client, link string, line map[string]string) chat.LinkReach {
	reach, err := c.LinkReach(ctx, link)
	if err == nil {
		line["reach"] = string(reach.Scope)
	}
	return reach
}

// tellReach prints from where a link works. It writes to stderr, because scripts read stdout.
func tellReach(env command.Env, reach chat.LinkReach) {
	if message, hint := words.LinkReach(reach); message != "" {
		env.Tell(message, hint)
	}
}

const minuteLayout = "2 January 2006 at 15:04"

// printExpiry prints when a new invite, link or address expires; the zero time means never. It writes to stderr,
// because scripts read stdout.
func printExpiry(env command.Env, what string, end time.Time, life time.Duration) {
	if end.IsZero() {
		env.Tell(fmt.Sprintf("The %s is valid until it is revoked.", what), "")
		return
	}
	date := zone.Local(end).Format(minuteLayout)
	env.Tell(fmt.Sprintf("The %s expires in %s, on %s.", what, lengthWords(life), date), "")
}

// lengthWords returns d as "1 hour 30 minutes".
func lengthWords(d time.Duration) string {
	var parts []string
	for _, unit := range []struct {
		name   string
		length time.Duration
	}{{"day", userinput.DayLength}, {"hour", time.Hour}, {"minute", time.Minute}, {"second", time.Second}} {
		if n := int(d / unit.length); n > 0 {
			parts = append(parts, command.Count(n, unit.name))
		}
		d %= unit.length
	}
	return cmp.Or(strings.Join(parts, " "), "less than a second")
}

// lifetime is the value of --expires: a duration, which may be in days, weeks or years.
type lifetime time.Duration

// Set parses s. 0 means that the invite never expires.
func (l *lifetime) Set(s string) error {
	if userinput.Forever(s) {
		s = "0"
	}
	d, err := userinput.Duration(s)
	switch {
	case err != nil:
		return err
	case d < 0 || d > 0 && d < time.Millisecond:
		return fmt.Errorf("%s is too short", d)
	case d == 0:
		d = chat.NeverExpires
	}
	*l = lifetime(d)
	return nil
}

// String returns the value as --help shows it.
func (l *lifetime) String() string {
	switch d := time.Duration(*l); {
	case d < 0:
		return "0"
	case d%(24*time.Hour) == 0:
		return fmt.Sprintf("%dd", d/(24*time.Hour))
	default:
		return d.String()
	}
}

// Type returns the kind of value, for pflag.
func (*lifetime) Type() string { return "life" }
