package use

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/api"
	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
)

const attachLinkLife = 30 * 24 * time.Hour // by default

func attachLinkCommand(env command.Env) *cobra.Command {
	o := chat.GrantOptions{Kind: chat.GrantClient, Expires: attachLinkLife}
	cmd := &cobra.Command{
		Use:   "attach-link",
		Short: "Create a link for using this node from another computer; list and revoke such links",
		Long: "Create a link that lets a client on another computer use this node, for example:\n" +
			"tertulia chat --connect LINK\n" +
			"Anybody with the link can read all groups of the node, and send messages under one name.\n" +
			"They also get the signing key of that name, so use --username if the link is for another person.",
	}
	flags := addClientFlags(cmd)
	cmd.Flags().StringVar(&o.Username, "username", "",
		"the `NAME` of the person who will use the link; "+
			"empty = the name chosen in the window, or else your login name")
	cmd.Flags().Var((*lifetime)(&o.Expires), "expires", "`TIME` until the link expires, such as 24h or 30d; 0 = never")
	cmd.Flags().BoolVar(&o.Owner, "owner", false,
		"give the link the same rights as this computer, for your own device; "+
			"without --expires, the link is valid until revoked")
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, _ []string) error {
		if o.Username == "" {
			view, err := c.View(ctx)
			if err != nil {
				return err
			}
			o.Username = cmp.Or(view.Username, command.SystemUsername())
		}
		if o.Owner && !flags.given("expires") {
			o.Expires = 0
		}
		o.Expires = max(0, o.Expires) // 0 = for ever
		granted, link, err := c.Grant(ctx, o)
		if err != nil {
			return err
		}
		if flags.json {
			line := terminal.GrantLines([]chat.Grant{granted})[0]
			line.Link = link
			return jsonline.Write(env.Out, line)
		}
		_, err = fmt.Fprintln(env.Out, link)
		printExpiry(env, "link", granted.Expires, o.Expires)
		return err
	})
	cmd.AddCommand(
		grantListCommand(env, chat.GrantClient, "List the valid attach links"),
		grantRevokeCommand(env, "Revoke an attach link, and disconnect the clients that use it"),
	)
	return cmd
}

func webhookCommand(env command.Env) *cobra.Command {
	o := chat.GrantOptions{Kind: chat.GrantHook}
	expires := lifetime(chat.NeverExpires)
	cmd := &cobra.Command{
		Use:   "webhook",
		Short: "Create a URL that lets another program post to a room; list and revoke such URLs",
		Long: "Create a URL that lets another program post to a room: plain text, JSON with \"text\", or a Slack\n" +
			"webhook payload. Anybody with the URL can post to that room under one name, and do nothing else.",
	}
	flags := addClientFlags(cmd)
	cmd.Flags().Lookup("connect").Hidden = true // --connect is rejected below, with an explanation
	roomArgument(cmd, &o.Room)
	cmd.Flags().StringVar(&o.Username, "username", "webhook", "the `NAME` under which the program posts")
	cmd.Flags().Var(&expires, "expires", "`TIME` until the webhook expires, such as 24h or 30d; 0 = never")
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, _ []string) error {
		if flags.remote != nil {
			return chat.Errorf(chat.CodeInvalid, "A webhook can only be created on the node's own computer.").
				WithHint("Run this command on the node's computer, without --connect.")
		}
		served, err := client.LocalAddress(flags.data)
		if err != nil {
			return err
		}
		o.Room, err = roomID(ctx, env, c, o.Room)
		if err != nil {
			return err
		}
		o.Expires = max(0, time.Duration(expires))
		granted, token, err := c.Grant(ctx, o)
		if err != nil {
			return err
		}
		url, socket := hookURL(served, token)
		if flags.json {
			return jsonline.Write(env.Out, struct {
				ID      string `json:"id"`
				URL     string `json:"url"`
				Socket  string `json:"socket,omitempty"` // unix socket, if the API has no TCP port
				Expires string `json:"expires,omitempty"`
			}{granted.ID, url, socket, terminal.GrantLines([]chat.Grant{granted})[0].Expires})
		}
		fmt.Fprintln(env.Out, url)
		printExpiry(env, "address", granted.Expires, o.Expires)
		if socket == "" {
			env.Tell("The address is shown only once. Try it: curl -d 'It works.' "+url, "")
		} else {
			env.Tell(
				"The address is shown only once. "+
					"It only works if the node listens on a port: start the node with --api "+hookPort+".",
				"Until then, curl can post through the socket: curl --unix-socket '"+socket+"' -d 'It works.' "+url)
		}
		return nil
	})
	cmd.AddCommand(
		grantListCommand(env, chat.GrantHook, "List the active webhooks"),
		grantRevokeCommand(env, "Revoke a webhook, so that its URL stops working"),
	)
	return cmd
}

// hookPort is the --api address suggested for a node that has no TCP port yet.
const hookPort = "127.0.0.1:8080"

// hookURL returns a webhook's URL for a node whose API address is served. For a unix socket, it returns a URL
// on hookPort, which also works through the socket, and the socket's path.
func hookURL(served, token string) (url, socket string) {
	if path, ok := strings.CutPrefix(served, "unix:"); ok {
		return "http://" + hookPort + api.HookPath + token, path
	}
	if at, err := netip.ParseAddrPort(served); err == nil && at.Addr().IsUnspecified() {
		served = net.JoinHostPort("127.0.0.1", fmt.Sprint(at.Port()))
	}
	return "http://" + served + api.HookPath + token, ""
}

// grantListCommand lists the grants of a kind that are valid now.
func grantListCommand(env command.Env, kind chat.GrantKind, short string) *cobra.Command {
	cmd := &cobra.Command{Use: "list", Short: short}
	flags := addClientFlags(cmd)
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, _ []string) error {
		grants, err := c.Grants(ctx, kind)
		if err != nil {
			return err
		}
		rooms, err := c.Rooms(ctx)
		if err != nil {
			return err
		}
		for i := range grants {
			if at := slices.IndexFunc(rooms, func(r chat.Room) bool { return r.ID == grants[i].Room }); at >= 0 {
				grants[i].Room = rooms[at].Name
			}
		}
		return printAll(env, flags.json, grants, terminal.GrantWords, terminal.GrantLines)
	})
	return cmd
}

func grantRevokeCommand(env command.Env, short string) *cobra.Command {
	cmd := &cobra.Command{Use: "revoke ID", Short: short}
	flags := addClientFlags(cmd)
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) error {
		return c.RevokeGrant(ctx, args[0])
	})
	return cmd
}
