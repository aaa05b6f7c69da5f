package cli

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client"
)

// legacyFlags are flags of the two programs that Tertulia replaces.
var legacyFlags = []string{"--servers", "--node-port", "--id", "--peers"}

// explainLegacyFlags handles a command line written for the programs that Tertulia replaces, by explaining the
// equivalent commands. It returns nil if none of [legacyFlags] was given.
func explainLegacyFlags(env command.Env, cmd *cobra.Command) error {
	given := flagValues(env.Args)
	i := slices.IndexFunc(legacyFlags, func(name string) bool {
		_, ok := given[name]
		return ok
	})
	if i < 0 || cmd.HasParent() && cmd.Name() != "chat" {
		return nil
	}
	with := func(flag, value string) string {
		if value == "" {
			return ""
		}
		return " " + flag + " " + client.ShellWord(value)
	}
	name := with("--username", cmp.Or(given["--username"], given["--name"]))
	env.Tell(legacyFlags[i]+" is a flag of an older chat program.", "")
	if legacyFlags[i] == "--servers" {
		links := strings.Repeat(",LINK", strings.Count(given["--servers"], ",")+1)[1:]
		env.Tell(
			"Use an attach link instead of a server address. "+
				"Create a link on each server: tertulia attach-link"+name, "")
		serverData := with("--data", cmp.Or(given["--data"], "DIR"))
		return chat.Errorf(chat.CodeInvalid, "Then start chatting: tertulia chat --connect %s", links).
			WithHint("On the server itself, you only need: tertulia chat%s%s", serverData, name)
	}
	id := cmp.Or(given["--id"], given["--node-id"])
	port := cmp.Or(given["--node-port"], given["--port"])
	if _, err := strconv.ParseUint(port, 10, 16); err != nil {
		port = ""
	}
	data := with("--data", cmp.Or(given["--data"], "node-"+cmp.Or(id, port, "1")))
	node := "tertulia --headless" + data + with("--node-id", id) + with("--port", port)
	order := ""
	if legacyFlags[i] != "--node-port" { // flags of the legacy program that elects a leader
		order = " --ordering leader"
	}
	env.Tell("Start the first node: "+node+" --bootstrap"+order, "")
	return chat.Errorf(chat.CodeInvalid,
		"The first node prints an invite, which you use instead of addresses. "+
			"Start each other node with: %s --join INVITE", node).
		WithHint("Then start chatting: tertulia chat%s%s", data, name)
}

// flagValues returns the flags in args, each with what follows it.
func flagValues(args []string) map[string]string {
	values := map[string]string{}
	for i, arg := range args {
		if arg == "--" {
			break
		}
		name, value, whole := strings.Cut(arg, "=")
		if !whole && i+1 < len(args) && !strings.HasPrefix(args[i+1], "--") {
			value = args[i+1]
		}
		values[name] = value
	}
	return values
}
