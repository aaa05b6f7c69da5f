package upkeep

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/cli/internal/reach"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/file/userfile"
	"tertulia/internal/locale/words"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

const (
	doctorWait  = 10 * time.Second       // for the node to answer
	durableSize = 4 << 10                // bytes of a write that is timed
	durableRuns = 9                      // writes that are timed; the median counts
	slowDisk    = 100 * time.Millisecond // a slower synced write is reported as a problem
	lostAfter   = time.Hour              // uptime before suggesting that unreachable members are lost
)

// finding is the result of one check by `tertulia doctor`.
type finding struct {
	Check   string `json:"check"`
	OK      bool   `json:"ok"`
	Message string `json:"message"`
	Hint    string `json:"hint,omitempty"`
	Skipped bool   `json:"skipped,omitempty"` // the check could not run; OK is also set

	advice bool // only a note, not a fault, although OK is false
}

func (f finding) mark() string {
	switch {
	case f.Skipped:
		return "?"
	case f.OK:
		return "ok"
	case f.advice:
		return "note"
	}
	return "WRONG"
}

func doctorCommand(env command.Env, m machine) *cobra.Command {
	var json bool
	var data, bundle, phrase string
	cmd := &cobra.Command{
		Use:   "doctor",
		Short: "Check the data, disk, network and clock, and suggest fixes",
		Long: "Checks the data, disk, network and clock, and suggests fixes.\n" +
			"The exit status is 1 if a line is marked \"WRONG\" or \"note\".",
	}
	command.NodeFlags(cmd, &data, &json)
	command.PathFlag(cmd, &bundle, "bundle", "",
		"write a diagnostic report to this `FILE`, without names, message texts, addresses or secrets")
	command.PathFlag(cmd, &phrase, "passphrase-file", "",
		"unlock the data for checking with the passphrase in this `FILE`")
	command.ShareSetting(cmd, "passphrase-file")
	cmd.RunE = env.Action(func(ctx context.Context, _ []string) error {
		if err := command.CheckData(data); err != nil {
			return err
		}
		access, err := doctorAccess(ctx, env, data, phrase, json)
		if err != nil {
			return err
		}
		x := examine(ctx, env, m, data, access)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		for _, f := range x.findings {
			if json {
				if err := jsonline.Write(env.Out, f); err != nil {
					return err
				}
				continue
			}
			fmt.Fprintf(env.Out, "%-5s  %-9s %s\n", f.mark(), f.Check, terminal.Escape(f.Message))
			if f.Hint != "" {
				fmt.Fprintf(env.Out, "%17s%s\n", "", terminal.Escape(env.Adapt(f.Hint)))
			}
		}
		if bundle != "" {
			if err := writeBundle(env, bundle, x); err != nil {
				return err
			}
		}
		if slices.ContainsFunc(x.findings, func(f finding) bool { return !f.OK }) {
			return terminal.ErrRefused // the failure was already printed
		}
		return nil
	})
	return cmd
}

// examination collects the findings and measurements of `tertulia doctor`.
type examination struct {
	machine  machine
	findings []finding
	key      datakey.Place
	used     uint64        // bytes
	free     uint64        // bytes
	write    time.Duration // latency of a synced write; 0 if writing failed
	status   *chat.Status  // nil: no node answers
}

func (x *examination) pass(check, format string, args ...any) {
	x.findings = append(x.findings, finding{Check: check, OK: true, Message: fmt.Sprintf(format, args...)})
}

func (x *examination) problem(check, message, hint string) {
	x.findings = append(x.findings, finding{Check: check, Message: message, Hint: hint})
}

// note records a finding that is not a fault.
func (x *examination) note(check, message, hint string) {
	x.findings = append(x.findings, finding{Check: check, Message: message, Hint: hint, advice: true})
}

// failed records a failed check with the message and hint of err.
func (x *examination) failed(check string, err error) {
	message, hint := terminal.Words(err)
	x.problem(check, message, hint)
}

func examine(ctx context.Context, env command.Env, m machine, dir string, access datakey.Access) *examination {
	x := &examination{machine: m}
	x.pass("program", "%s, %s/%s", env.Build, runtime.GOOS, runtime.GOARCH)
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
		x.problem("data", fmt.Sprintf("There is no data in %s yet.", dir),
			"Start a node: tertulia --headless --data "+client.ShellWord(dir))
		x.examineNetwork()
		return x
	}
	x.examineNetwork()
	if x.examineOwner(dir) {
		x.examineData(ctx, dir, access)
		x.examineDisk(dir)
		x.examineNode(ctx, dir)
	}
	return x
}

// examineDisk measures the disk by writing to it.
func (x *examination) examineDisk(dir string) {
	var err error
	x.used, x.free, err = storage.Space(dir)
	if err != nil {
		x.failed("disk", err)
		return
	}
	x.write, err = x.machine.durableWrite(dir)
	if err != nil {
		cause := cmp.Or(errors.Unwrap(err), err)
		x.problem("disk", fmt.Sprintf("The disk is not writable: %v.", cause),
			"Free some space, or check the permissions of "+dir)
		return
	}
	if x.free < storage.LowSpace {
		x.problem("disk", fmt.Sprintf("The disk is nearly full: %d MB are free.", x.free/1e6), "Free some space.")
		return
	}
	rounded := x.write.Round(10 * time.Microsecond)
	if x.write > slowDisk {
		x.problem("disk", fmt.Sprintf(
			"The disk is slow: a synced write takes %s, which delays every message.", rounded),
			"Move the data to a faster disk. Memory cards are slow.")
		return
	}
	x.pass("disk", "%d MB free, a synced write takes %s", x.free/1e6, rounded)
}

// durableWrite returns the median latency of a small write and fsync in dir.
func durableWrite(dir string) (time.Duration, error) {
	f, err := os.CreateTemp(dir, "doctor-")
	if err != nil {
		return 0, err
	}
	defer os.Remove(f.Name())
	defer f.Close()
	var took []time.Duration
	for range durableRuns {
		began := time.Now()
		if _, err := f.Write(make([]byte, durableSize)); err != nil {
			return 0, err
		}
		if err := f.Sync(); err != nil {
			return 0, err
		}
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	return took[len(took)/2], nil
}

// examineNetwork checks that this computer has a network address.
func (x *examination) examineNetwork() {
	all := x.machine.addrs()
	var addrs []string
	for _, ip := range all {
		if ip.IsGlobalUnicast() {
			addrs = append(addrs, ip.String())
		}
	}
	switch {
	case len(all) == 0:
		message, hint := terminal.WarningWords(chat.Warning{Kind: chat.WarnNoNetwork})
		x.problem("network", message, hint)
	case len(addrs) == 0:
		x.pass("network",
			"no router has assigned this computer an address, so it can only reach members on the same cable or Wi-Fi")
	default:
		x.pass("network", "this computer's addresses: %s", strings.Join(addrs, ", "))
	}
}

// examineNode queries the running node, if any, to check ports, members and warnings.
func (x *examination) examineNode(ctx context.Context, dir string) {
	ctx, cancel := context.WithTimeout(ctx, doctorWait)
	defer cancel()
	c, err := client.Local(dir)
	if chat.CodeOf(err) == chat.CodeUnreachable {
		if failure := command.ServiceFailure(ctx, dir); failure != nil {
			x.failed("node", failure)
			return
		}
		x.skipped("node", "not running, so ports, members and clock were not checked", "")
		return
	}
	if err != nil {
		x.failed("node", err)
		return
	}
	defer c.Close()
	s, err := c.Status(ctx)
	if err != nil {
		x.failed("node", err)
		return
	}
	x.status = &s
	x.pass("node", "%s has been running for %s", s.NodeID, s.Uptime.Round(time.Second))
	ports := strings.Join(portsOf(s.Addrs), ", ")
	switch s.Outside {
	case chat.OutsideYes:
		x.pass("ports", "%s; other networks can reach this node", ports)
	case chat.OutsideNo:
		x.problem("ports", "Other networks cannot reach this node: a router (NAT) or a firewall is in between.",
			"Members in other networks can only connect indirectly, or not at all. "+
				"Open these ports in the router and the firewall: "+ports)
	default:
		x.pass("ports", "%s; reachability from other networks has not been tested", ports)
	}
	x.examineInternet(words.InternetState(s.Internet))
	x.examineInternet(words.Announcements(s.Announcements))
	rooms, _ := c.Rooms(ctx) // on error, stalled joins are not reported
	x.examinePeers(&s, rooms, membersAmong(ctx, c, &s), ports)
	x.examineWarnings(&s)
	x.examineOffers(rooms)
}

// examineOffers reports the open offers to continue a room.
func (x *examination) examineOffers(rooms []chat.Room) {
	for i := range rooms {
		if offers := terminal.OfferWords(&rooms[i]); offers != "" {
			x.note("offer", rooms[i].Name+": "+offers, "")
		}
	}
}

// examineInternet reports a fact about the search for members in other networks. A hint means that the search is hindered.
// That is only advice, because the members may be reached in other ways.
func (x *examination) examineInternet(message, hint string) {
	switch {
	case hint != "":
		x.note("internet", message, hint)
	case message != "":
		x.pass("internet", "%s", message)
	}
}

// adviceKinds are the warnings that are informational, not faults.
var adviceKinds = []chat.WarningKind{
	chat.WarnLoneAdmin,
	chat.WarnNewcomer,
	chat.WarnOlder,
	chat.WarnNewer,
	chat.WarnUndelivered,
	chat.WarnEditUndelivered,
}

func (x *examination) examineWarnings(s *chat.Status) {
	for _, w := range s.Warnings {
		if w.Kind == chat.WarnNoNetwork {
			continue // already reported by examineNetwork
		}
		message, hint := terminal.WarningWords(w)
		if w.Kind == chat.WarnCertificate {
			x.problem("domain", message, hint)
			continue
		}
		waits := w.Kind == chat.WarnMajority || w.Kind == chat.WarnMailboxAway
		// Do not suggest recovery while there is no sign that the voters are lost for good.
		early := w.Kind == chat.WarnMajority && w.Barrier == "" && s.Uptime < lostAfter
		if early || waits && reach.NamesCause(s.Warnings) {
			hint = "People can keep sending messages, which become final when enough voters are online together."
		}
		x.findings = append(x.findings, finding{
			Check:   "warning",
			Message: strings.TrimSpace(message + " " + inRoom(w)),
			Hint:    hint,
			advice:  reach.IsAbsence(w) || slices.Contains(adviceKinds, w.Kind),
		})
	}
}

func inRoom(w chat.Warning) string {
	if w.Room == "" {
		return ""
	}
	return "(" + w.Room + ")"
}

// mailboxesOf returns the user's personal mailboxes and those of all rooms, ignoring errors.
func mailboxesOf(ctx context.Context, c *client.Client) []chat.Mailbox {
	all, _ := c.Mailboxes(ctx, "")
	rooms, _ := c.Rooms(ctx)
	for _, r := range rooms {
		all = append(all, r.Mailboxes...)
	}
	return all
}

// membersAmong returns the peers that are members or mailboxes, omitting unrelated nodes on the local
// network.
func membersAmong(ctx context.Context, c *client.Client, s *chat.Status) (peers []chat.Peer) {
	states := make(map[string]chat.PeerState) // by peer id
	for _, r := range s.Rooms {
		members, _ := c.Members(ctx, r.ID) // the room may have been deleted meanwhile
		for _, m := range members {
			states[m.PeerID] = m.State
		}
	}
	for _, b := range mailboxesOf(ctx, c) {
		states[b.PeerID] = chat.PeerSuspected
		if b.Online {
			states[b.PeerID] = chat.PeerConnected
		}
	}
	for _, p := range s.Peers {
		state, member := states[p.PeerID]
		if member && p.State == chat.PeerSuspected {
			p.State = state // a member counts as connected during a brief outage
		}
		// The node lists an absent peer only if it is a member.
		if member || p.State != chat.PeerConnected && p.State != chat.PeerSuspected {
			peers = append(peers, p)
		}
	}
	return peers
}

// examinePeers reports which members are connected, and how. ports lists this node's ports, for the firewall
// hint.
func (x *examination) examinePeers(s *chat.Status, rooms []chat.Room, members []chat.Peer, ports string) {
	reached, away := []string{}, 0
	for _, p := range members {
		if p.State == chat.PeerConnected {
			reached = append(reached, cmp.Or(p.Title, p.Name)+" "+reach.Route(p))
		} else {
			away++
		}
	}
	firewall := "A firewall may also be blocking the connection. " +
		"Open these ports in this computer's firewall: " + ports + ", and 5353/udp (mDNS)."
	asking := slices.IndexFunc(rooms, func(r chat.Room) bool { return r.Waiting.Reason == chat.WaitInviters && !r.Waiting.Removed })
	if asking >= 0 && !reach.NamesCause(s.Warnings) {
		x.problem("joining", fmt.Sprintf("None of the members in the invite to %s can be reached.", rooms[asking].Name),
			"Check that their nodes are running. On another network, both sides need --internet. "+firewall)
	}
	switch {
	case s.Mailbox != nil:
		x.pass("mailbox", "stores %s; the members may be offline", command.Count(len(s.Mailbox.Rooms), "room"))
	case len(members) == 0 && asking >= 0:
	case len(members) == 0:
		x.pass("members", "this node's rooms have no other members yet")
	case len(reached) == 0 && reach.NamesCause(s.Warnings): // a warning already gives the cause
	case len(reached) == 0:
		x.note("members", fmt.Sprintf("No other member is connected. Offline or out of reach: %d.", away),
			"That is normal while the other computers are off. If they are on, check this computer's connection. "+
				words.Elsewhere(s.Internet)+" "+firewall)
	default:
		x.pass("members", "reached: %s. Offline: %d", strings.Join(reached, "; "), away)
		if !slices.ContainsFunc(s.Warnings, func(w chat.Warning) bool { return w.Kind == chat.WarnClock }) {
			x.pass("clock", "matches the clocks of the other members")
		}
	}
}

// portsOf lists the ports in multiaddrs as a firewall names them: 4001/tcp.
func portsOf(addrs []string) (ports []string) {
	for _, a := range addrs {
		parts := strings.Split(a, "/")
		for i, name := range parts[:len(parts)-1] {
			if name != "tcp" && name != "udp" {
				continue
			}
			if port := parts[i+1] + "/" + name; !slices.Contains(ports, port) {
				ports = append(ports, port)
			}
			break
		}
	}
	slices.Sort(ports)
	return ports
}

// writeBundle writes the shareable diagnostic report to a new file that only its owner can read.
func writeBundle(env command.Env, name string, x *examination) error {
	name, err := filepath.Abs(name)
	if err != nil {
		return err
	}
	if err := userfile.NoFolder(name); err != nil {
		return err
	}
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return chat.Errorf(chat.CodeInvalid, "%s already exists.", name).WithHint(
			"Choose another file name with --bundle.")
	}
	if err == nil {
		err = errors.Join(jsonline.Write(f, bundleOf(env, x)), f.Close())
	}
	if err != nil {
		return &chat.Error{Code: chat.CodeDisk, Message: fmt.Sprintf("%s cannot be written.", name), Err: err}
	}
	fmt.Fprintf(env.Err,
		"Wrote %s. The report contains no names, message texts, addresses or secrets, "+
			"so you can attach it when you ask for help.\n", name)
	return nil
}
