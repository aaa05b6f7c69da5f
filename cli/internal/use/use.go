// Package use implements the commands that call a running node, local or remote. They access the node only
// through a client.Client.
package use

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"tertulia/chat/jsonline"
	"tertulia/cli/internal/attach"
	"tertulia/cli/internal/command"
	"tertulia/client"
)

// Commands returns the commands that use a node.
func Commands(env command.Env) []*cobra.Command {
	return []*cobra.Command{
		chatCommand(env),
		statusCommand(env),
		historyCommand(env),
		searchCommand(env),
		exportCommand(env),
		importCommand(env),
		minutesCommand(env),
		roomsCommand(env),
		membersCommand(env),
		inviteCommand(env),
		phonesCommand(env),
		devicesCommand(env),
		nameCommand(env),
		pictureCommand(env),
		attachLinkCommand(env), webhookCommand(env), spaceCommand(env), cardsCommand(env), mailboxCommand(env),
	}
}

// clientFlags are the flags of every command that talks to a running node.
type clientFlags struct {
	data    string
	connect string
	json    bool
	remote  *attach.Remote // set by open if the node is remote
	given   func(flag string) bool
}

func addClientFlags(cmd *cobra.Command) *clientFlags {
	f := new(clientFlags)
	f.add(cmd)
	return f
}

func (f *clientFlags) add(cmd *cobra.Command) {
	command.NodeFlags(cmd, &f.data, &f.json)
	cmd.Flags().StringVar(&f.connect, "connect", "",
		"use remote nodes through these comma-separated attach `LINKS`, or read the links from @FILE")
	other := f.given // set if another command shares these flags
	f.given = func(flag string) bool { return cmd.Flags().Changed(flag) || other != nil && other(flag) }
}

// open returns the client of the node that the flags name.
func (f *clientFlags) open(ctx context.Context) (*client.Client, error) {
	if err := command.CheckData(f.data); err != nil {
		return nil, err
	}
	links, err := command.ReadLink(f.connect)
	if !f.given("connect") && !f.given("data") {
		links, err = attach.SavedLinks(f.data)
	}
	if err != nil {
		return nil, err
	}
	if links == "" && !f.given("connect") {
		return command.AwaitLocal(ctx, f.data)
	}
	f.remote, err = attach.Open(links, f.data)
	if err != nil {
		return nil, err
	}
	return f.remote.Client, nil
}

// withClient returns an action that talks to the node that f names.
func withClient(
	env command.Env,
	f *clientFlags,
	do func(context.Context, *client.Client, []string) error,
) func(*cobra.Command, []string) error {
	return env.Action(func(ctx context.Context, args []string) error {
		c, err := f.open(ctx)
		if err != nil {
			return err
		}
		defer c.Close()
		return do(ctx, c, args)
	})
}

// printAll prints one line per item, as text or as JSON.
func printAll[T, L any](env command.Env, json bool, all []T, words func(T) string, lines func([]T) []L) error {
	if !json {
		for _, x := range all {
			fmt.Fprintln(env.Out, words(x))
		}
		return nil
	}
	for _, line := range lines(all) {
		if err := jsonline.Write(env.Out, line); err != nil {
			return err
		}
	}
	return nil
}
