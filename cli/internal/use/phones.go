package use

import (
	"context"
	"fmt"
	"net"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/locale/zone"
)

const wifiAdvice = "Scan the code with the Camera app of a phone on the same Wi-Fi. " +
	"If the Wi-Fi has no internet access, stay connected to it and turn mobile data off."

func phonesCommand(env command.Env) *cobra.Command {
	var o chat.PhoneOptions
	var folder string
	var keep bool
	expires := lifetime(chat.InviteLife)
	cmd := &cobra.Command{
		Use:   "phones",
		Short: "Show a QR code for joining a room from a phone; list and revoke codes",
		Long: "Show an address and a QR code for joining a room from a phone or another browser. " +
			"This node serves the web page.\n" +
			"Without --expires, the previous address is reused while it is valid.\n" +
			"For a room that is named list or revoke, use --room.",
	}
	flags := addClientFlags(cmd)
	roomArgument(cmd, &o.Room)
	cmd.Flags().Var(&expires, "expires",
		"`TIME` until a new address expires, such as 2h or 30d; 0 = never, which is the default with --mine")
	cmd.Flags().BoolVar(&keep, "keep", false,
		"make the room's addresses permanent, so that the people who use them keep their access")
	cmd.Flags().BoolVar(&o.Mine, "mine", false,
		"create an address for your own phone, which opens all your conversations as you")
	cmd.Flags().BoolVar(&o.Projector, "projector", false,
		"create an address for a projector, which shows the join code, the open poll, the speakers and the questions")
	command.PathFlag(cmd, &folder, "installers", "",
		"offer the installers in this `DIR` on the web page; empty = stop offering them; "+
			"without a room, no address is created")
	var named bool // a room was given on the command line, not by the environment
	takeRoom := cmd.PreRunE
	cmd.PreRunE = func(cmd *cobra.Command, args []string) error {
		named = len(args) > 0 || flags.given("room")
		return takeRoom(cmd, args)
	}
	cmd.RunE = env.Action(func(ctx context.Context, _ []string) error {
		if o.Mine && named {
			return chat.Errorf(chat.CodeInvalid, "--mine opens all your conversations, not only %s.", o.Room).
				WithHint("Omit either the room or --mine.")
		}
		if o.Mine && o.Projector {
			return chat.Errorf(chat.CodeInvalid,
				"--projector shows one room, and --mine opens all your conversations.").
				WithHint("Omit one of these flags.")
		}
		hasAddressOptions := o.Mine || o.Projector || flags.given("expires")
		if keep && hasAddressOptions {
			return chat.Errorf(chat.CodeInvalid, "--keep cannot be combined with --mine, --projector or --expires.").
				WithHint("Omit one of these flags.")
		}
		if flags.given("expires") {
			o.Expires = time.Duration(expires)
		}
		c, err := flags.open(ctx)
		if err != nil {
			return err
		}
		defer c.Close()
		wantsAddress := named || keep || hasAddressOptions
		onlyOffer := flags.given("installers") && !wantsAddress
		if o.Mine {
			o.Room = ""
		} else if !onlyOffer {
			o.Room, err = roomID(ctx, env, c, o.Room)
			if err != nil {
				return err
			}
		}
		if flags.given("installers") {
			if err := offerInstallers(ctx, env, c, folder, flags.json && onlyOffer); err != nil || onlyOffer {
				return err
			}
		}
		var address chat.PhoneAddress
		if keep {
			address, err = c.KeepPhones(ctx, o.Room)
		} else {
			address, err = c.OpenPhones(ctx, o)
		}
		if err != nil {
			return err
		}
		return showAddress(env, address, flags.json)
	})
	cmd.AddCommand(phonesListCommand(env), phonesRevokeCommand(env))
	return cmd
}

// offerInstallers makes the web page offer the installers in folder, or none if folder is "", and prints
// their names.
func offerInstallers(ctx context.Context, env command.Env, c *client.Client, folder string, json bool) (err error) {
	if folder != "" {
		folder, err = filepath.Abs(folder)
		if err != nil { // the node has another working directory
			return err
		}
	}
	if !utf8.ValidString(folder) {
		return chat.Errorf(chat.CodeInvalid, "The path %q is not UTF-8.", folder).
			WithHint("Move the installers to another folder.")
	}
	names, err := c.OfferInstallers(ctx, folder)
	switch {
	case err != nil:
		return err
	case json:
		return jsonline.Write(env.Out, map[string]any{"installers": folder, "files": command.OrEmpty(names)})
	case folder == "":
		env.Tell("The web page no longer offers installers.", "")
	default:
		env.Tell("The web page offers these installers: "+strings.Join(names, ", "), "")
	}
	return nil
}

// showAddress prints an address with its QR code. Notes for the node's owner go to stderr.
func showAddress(env command.Env, a chat.PhoneAddress, json bool) error {
	if a.URL == "" {
		return chat.Errorf(chat.CodeUnreachable,
			"The node's computer is not connected to a network, so phones cannot reach it.").
			WithHint("Connect the computer to Wi-Fi or to a phone's hotspot, and repeat the command.")
	}
	if a.Mine {
		defer env.Tell(
			"Keep this code secret: anybody who has it can read all your conversations and send messages as you.", "")
	}
	if json {
		return jsonline.Write(env.Out, addressLines([]chat.PhoneAddress{a})[0])
	}
	fmt.Fprintln(env.Out, terminal.Escape(a.URL))
	kind, _ := env.Getenv("TERM")
	if err := writeQR(env.Out, a.URL, command.IsTerminal(env.Out) && kind != "dumb"); err != nil {
		return err
	}
	if u, err := url.Parse(a.URL); err == nil && isNearby(u.Hostname()) && !a.Projector {
		fmt.Fprintln(env.Out, wifiAdvice)
	}
	if a.Projector {
		env.Tell(
			"Open the address in a browser on the projector's computer. "+
				"The page shows a code that lets anybody join. The node must keep running.", "")
	} else if !a.Mine {
		env.Tell(
			"Anybody who has the code can join and read the whole room, unless newcomers need approval. "+
				"The node must be running when they join.", "")
	}
	if a.AnywhereDown {
		env.Tell("The room's mailbox cannot be reached, so its address does not work now: "+a.Anywhere,
			"See why: tertulia status")
	} else if a.Anywhere != "" {
		env.Tell("Address that works from anywhere, through the room's mailbox: "+a.Anywhere, "")
	}
	for _, other := range a.Others {
		env.Tell("Address on another network of this computer: "+other, "")
	}
	left := time.Until(a.Expires).Round(time.Second)
	if left > time.Hour/2 {
		left = left.Round(time.Minute)
	}
	printExpiry(env, "address", a.Expires, left)
	if !a.Expires.IsZero() && !a.Mine && !a.Projector {
		env.Tell(
			"When the address expires, everybody who uses it needs a new address. To prevent that, add --keep.", "")
	}
	if a.Expires.IsZero() && !a.Mine && !a.Projector {
		env.Tell(
			"A room setting controls whether phones keep working while this computer is off; "+
				"see: tertulia rooms phones --help", "")
	}
	return nil
}

// isNearby reports whether a host may be reachable only from its own network.
func isNearby(host string) bool {
	return net.ParseIP(host) != nil || strings.HasSuffix(host, ".local")
}

func phonesListCommand(env command.Env) *cobra.Command {
	var room string
	cmd := &cobra.Command{Use: "list", Short: "List the valid addresses for phones, and who has joined with them"}
	flags := addClientFlags(cmd)
	roomArgument(cmd, &room)
	cmd.Flag("room").Usage = "only the addresses of the room with this `NAME` or id; empty = all"
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, _ []string) error {
		addresses, err := c.PhoneAddresses(ctx)
		if err != nil {
			return err
		}
		if room != "" {
			id, err := roomID(ctx, env, c, room)
			if err != nil {
				return err
			}
			addresses = slices.DeleteFunc(addresses, func(a chat.PhoneAddress) bool { return a.RoomID != id })
		}
		return printAll(env, flags.json, addresses, addressWords, addressLines)
	})
	return cmd
}

func phonesRevokeCommand(env command.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "revoke ID",
		Short: "Revoke an address for phones, and disconnect the browsers that use it",
	}
	flags := addClientFlags(cmd)
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, args []string) error {
		if err := c.RevokePhones(ctx, args[0]); err != nil || flags.json {
			return err
		}
		env.Tell(
			"The code has been revoked on this node. "+
				"Other members' computers that serve this code accept it until the revocation reaches them.", "")
		return nil
	})
	return cmd
}

// addressLine is a chat.PhoneAddress as JSON.
type addressLine struct {
	URL        string        `json:"url"` // "": the computer has no network
	ID         string        `json:"id"`
	Anywhere   string        `json:"anywhere,omitempty"`
	Down       bool          `json:"anywhere_down,omitempty"`
	Others     []string      `json:"other_urls,omitempty"`
	Room       string        `json:"room,omitempty"`
	RoomID     string        `json:"room_id,omitempty"`
	Mine       bool          `json:"mine,omitempty"`
	Local      bool          `json:"local,omitempty"`
	Projector  bool          `json:"projector,omitempty"`
	Full       bool          `json:"full,omitempty"`
	Expires    string        `json:"expires,omitempty"` // absent: never
	Installers string        `json:"installers,omitempty"`
	People     []visitorLine `json:"people"`
}

// visitorLine is a chat.Visitor as JSON.
type visitorLine struct {
	Name    string `json:"name"`
	ID      string `json:"sender_id"`
	Came    string `json:"came"`
	Online  bool   `json:"online"`
	Waiting bool   `json:"waiting"`

	Elsewhere bool `json:"elsewhere,omitempty"` // online through another address or member
}

func addressLines(all []chat.PhoneAddress) []addressLine {
	lines := make([]addressLine, len(all))
	for i, a := range all {
		l := addressLine{
			URL:        a.URL,
			ID:         a.ID,
			Anywhere:   a.Anywhere,
			Down:       a.AnywhereDown,
			Others:     a.Others,
			Room:       a.Room,
			RoomID:     a.RoomID,
			Mine:       a.Mine,
			Local:      a.Local,
			Projector:  a.Projector,
			Full:       a.Full,
			Installers: a.Installers,
			People:     []visitorLine{},
		}
		if !a.Expires.IsZero() {
			l.Expires = jsonline.Time(a.Expires)
		}
		for _, v := range a.People {
			l.People = append(l.People, visitorLine{
				Name:      v.Name,
				ID:        v.ID,
				Came:      jsonline.Time(v.Came),
				Online:    v.Online,
				Waiting:   v.Waiting,
				Elsewhere: !v.Online && (v.Here || v.Elsewhere),
			})
		}
		lines[i] = l
	}
	return lines
}

// addressWords describes an address, with one line for each person who joined through it. It omits the secret
// URL of an address that opens all conversations.
func addressWords(a chat.PhoneAddress) string {
	opens, end := a.Room, "never expires"
	switch {
	case a.Local:
		opens = "all your conversations, in this computer's browser"
	case a.Mine:
		opens = "all your conversations"
	case a.Projector:
		opens += ", on a projector"
	}
	if !a.Expires.IsZero() {
		end = "expires on " + zone.Local(a.Expires).Format(minuteLayout)
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%s  %s, %s", a.ID, terminal.Escape(opens), end)
	if a.Full {
		b.WriteString(", admits no more people")
	} else if len(a.People) == 0 && !a.Projector { // A projector has no people, even while it is open.
		b.WriteString(", not used yet")
	}
	if !a.Mine && a.URL != "" {
		b.WriteString("  " + terminal.Escape(a.URL))
	}
	for _, v := range a.People {
		state := "away"
		switch {
		case v.Waiting:
			state = "waiting for approval"
		case v.Online:
			state = "here"
		case v.Here:
			state = "here through another address"
		case v.Elsewhere:
			state = "here through another member"
		}
		fmt.Fprintf(&b, "\n  %s, %s", terminal.PersonWords(v.Person), state)
	}
	return b.String()
}
