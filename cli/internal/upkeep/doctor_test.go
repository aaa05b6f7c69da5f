package upkeep

import (
	"errors"
	"net/netip"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/cli/internal/command/commandtest"
)

// commands run on a machine with a network and a fast disk, whatever this one has.
var commands = commandtest.Of(func(env command.Env) []*cobra.Command {
	return commandsOn(env, machine{
		addrs:          func() []netip.Addr { return []netip.Addr{netip.MustParseAddr("192.0.2.1")} },
		hasPermissions: func(dir string) bool { return filepath.Base(dir) != "exfat" },
		durableWrite: func(dir string) (time.Duration, error) {
			_, err := durableWrite(dir)
			return time.Millisecond, err
		},
	})
})

func TestTheDoctorAdvisesNoChmodOnAFileSystemWithoutPermissions(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "exfat")
	if err := errors.Join(os.Mkdir(dir, 0o700), os.Chmod(dir, 0o777)); err != nil {
		t.Fatal(err)
	}
	if _, out, _ := commands.Run(t, "doctor", "--data", dir); strings.Contains(out, "chmod") || !strings.Contains(out, "tertulia passphrase") {
		t.Error(out)
	}
}

func TestTheDoctorNamesTheCauseOfAMissingCertificate(t *testing.T) {
	dir, n := t.TempDir(), apitest.New()
	n.Answers.Status.Warnings = []chat.Warning{{Kind: chat.WarnCertificate, Cause: "DNS", Detail: "NXDOMAIN", Hint: "Add a record."}}
	if err := os.WriteFile(filepath.Join(dir, "api"), []byte(apitest.Serve(t, n).Address()+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, out, _ := commands.Run(t, "doctor", "--data", dir); !strings.Contains(out, "WRONG  domain") || !strings.Contains(out, "(cause: DNS): NXDOMAIN") || !strings.Contains(out, "Add a record.") {
		t.Error(out)
	}
}

func TestDoctorBundleOmitsNamesAddressesAndPaths(t *testing.T) {
	const secret = "Ana-of-10.1.2.3"
	n := apitest.New()
	spread(reflect.ValueOf(&n.Answers.Status).Elem(), secret)
	n.Answers.Status.Rooms[0].FinalIndex = 4711
	file := filepath.Join(t.TempDir(), "report.json")
	status, out, errs := commands.Ask(t, n, "doctor", "--bundle", file)
	if status != command.ExitFailed || !strings.Contains(out, "WRONG  warning") || !strings.Contains(out, secret) {
		t.Errorf("%d: %s%s", status, out, errs)
	}
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(b), `"final_index":4711`) || strings.Contains(string(b), "Ana") || strings.Contains(string(b), "10.1.2.3") || strings.Contains(string(b), filepath.Dir(file)) {
		t.Errorf("%s", b)
	}
	if _, _, errs := commands.Ask(t, n, "doctor", "--bundle", file); !strings.Contains(errs, "already exists") {
		t.Errorf("a file was replaced: %s", errs)
	}
}

// spread puts text wherever v has room for what people chose: in each string that has no
// type of its own. Lists and maps get one item.
func spread(v reflect.Value, text string) {
	switch v.Kind() {
	case reflect.String:
		if v.Type() == reflect.TypeFor[string]() {
			v.SetString(text)
		}
	case reflect.Struct:
		for _, field := range v.Fields() {
			if field.CanSet() {
				spread(field, text)
			}
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		spread(v.Index(0), text)
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(reflect.ValueOf(text), reflect.New(v.Type().Elem()).Elem())
	}
}

func TestDoctorChecksDataDirectoryWithoutRunningNode(t *testing.T) {
	dir := t.TempDir()
	if err := os.Chmod(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	status, out, _ := commands.Run(t, "doctor", "--data", dir)
	if status != command.ExitFailed || !strings.Contains(out, "chmod 700 "+dir) || !strings.Contains(out, "a synced write takes") {
		t.Errorf("%d: %s", status, out)
	}
	if err := os.Chmod(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	if status, out, _ = commands.Run(t, "doctor", "--data", dir); status != command.ExitDone || strings.Contains(out, "WRONG") {
		t.Errorf("%d: %s", status, out)
	}
}

func TestPortsOfListsUniquePortsAsNumberSlashProtocol(t *testing.T) {
	got := portsOf([]string{"/ip4/10.0.0.1/udp/4001/quic-v1/p2p/x", "/ip4/10.0.0.1/tcp/4001/p2p/x", "/ip6/::1/tcp/4001/p2p/x", ""})
	if strings.Join(got, " ") != "4001/tcp 4001/udp" {
		t.Error(got)
	}
}

func TestDoctorListsOnlyMembersAndSeparatesNotesFromFaults(t *testing.T) {
	n := apitest.New()
	n.Answers.Members = []chat.Member{{PeerID: "eva"}}
	n.Answers.Status = chat.Status{
		Addrs: []string{"/ip4/10.0.0.1/tcp/14002"}, Uptime: 20 * time.Second, Rooms: []chat.RoomStatus{{ID: chat.DefaultRoom}},
		Peers:    []chat.Peer{{Title: "Eva", PeerID: "eva", State: chat.PeerConnected}, {Title: "~stranger", PeerID: "x", State: chat.PeerConnected}},
		Warnings: []chat.Warning{{Kind: chat.WarnLoneAdmin}, {Kind: chat.WarnMajority, Members: []string{"Ben"}, Creator: true}},
	}
	status, out, _ := commands.Ask(t, n, "doctor")
	if status != command.ExitFailed || !strings.Contains(out, "reached: Eva") || !strings.Contains(out, "note   warning   Only this node") ||
		strings.Contains(out, "~stranger") || strings.Contains(out, "rooms recover") {
		t.Errorf("%d: %s", status, out)
	}
	n.Answers.Status.Peers[0].State, n.Answers.Status.Uptime = chat.PeerLeft, lostAfter
	if _, out, _ = commands.Ask(t, n, "doctor"); !strings.Contains(out, "firewall: 14002/tcp") || !strings.Contains(out, "rooms recover") {
		t.Error(out)
	}
}

func TestDoctorDoesNotCallAbsenceWrong(t *testing.T) {
	n := apitest.New()
	n.Answers.Members = []chat.Member{{PeerID: "eva"}}
	n.Answers.Status = chat.Status{
		Rooms:    []chat.RoomStatus{{ID: chat.DefaultRoom}},
		Peers:    []chat.Peer{{Title: "Eva", PeerID: "eva", State: chat.PeerLeft}},
		Warnings: []chat.Warning{{Kind: chat.WarnMajority, Members: []string{"Eva"}}, {Kind: chat.WarnNeedsMailbox}},
	}
	status, out, _ := commands.Ask(t, n, "doctor")
	if status != command.ExitFailed || !strings.Contains(out, "note   members") || strings.Count(out, "note   warning") != 2 {
		t.Errorf("%d: %s", status, out)
	}
}

func TestDoctorDoesNotSuggestLostMailboxWhileOffline(t *testing.T) {
	n := apitest.New()
	away := chat.Warning{Kind: chat.WarnMailboxAway, Members: []string{"attic"}, Time: lostAfter}
	for lost, warnings := range map[bool][]chat.Warning{true: {away}, false: {{Kind: chat.WarnNoNetwork}, away}} {
		n.Answers.Status = chat.Status{Uptime: lostAfter, Warnings: warnings}
		if _, out, _ := commands.Ask(t, n, "doctor"); !strings.Contains(out, "attic") || strings.Contains(out, "--lost") != lost {
			t.Error(out)
		}
	}
}

func TestDoctorReportsJoinWithUnreachableInviters(t *testing.T) {
	n := apitest.New()
	n.AddRoom("trip", chat.Joining)
	n.SetWaiting("trip", chat.WaitInviters)
	n.Answers.Status = chat.Status{Addrs: []string{"/ip4/10.0.0.1/tcp/14002"}}
	status, out, _ := commands.Ask(t, n, "doctor")
	if status != command.ExitFailed || !strings.Contains(out, "invite to trip") || !strings.Contains(out, "firewall: 14002/tcp") || strings.Contains(out, "no other members yet") {
		t.Errorf("%d: %s", status, out)
	}
}

func TestDoctorMentionsAnOpenOffer(t *testing.T) {
	n := apitest.New()
	n.AddRoom("choir", chat.Joined)
	n.SetOffers("choir", chat.Offer{By: "Eva", Included: true})
	if _, out, _ := commands.Ask(t, n, "doctor"); !strings.Contains(out, "choir: Eva") || !strings.Contains(out, "rooms follow") {
		t.Error(out)
	}
}
