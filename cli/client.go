package cli

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/client"
	"tertulia/storage"
)

const (
	startWait = 10 * time.Second       // for a node that is starting
	startPoll = 100 * time.Millisecond // between two tries to reach it
)

// clientFlags are the flags of every command that talks to a running node.
type clientFlags struct {
	data    string
	connect string
	json    bool
	remote  *remote // once open was called, if there is --connect
	given   func(flag string) bool
}

func (f *clientFlags) add(cmd *cobra.Command) {
	f.addLocal(cmd)
	cmd.Flags().StringVar(&f.connect, "connect", "", "nodes on other machines instead, by their attach `LINKS`, separated by commas; or @FILE")
	other := f.given // of another command with these flags
	f.given = func(flag string) bool { return cmd.Flags().Changed(flag) || other != nil && other(flag) }
}

// addLocal is add for a command that is about this computer.
func (f *clientFlags) addLocal(cmd *cobra.Command) {
	pathFlag(cmd, &f.data, "data", defaultData(), "the node that runs on this `DIR`")
	cmd.Flags().BoolVar(&f.json, "json", false, "one JSON object a line")
}

// open returns the client of the node that the flags name.
func (f *clientFlags) open(ctx context.Context) (*client.Client, error) {
	if err := checkData(f.data); err != nil {
		return nil, err
	}
	links, err := readLink(f.connect)
	if !f.given("connect") && !f.given("data") {
		links, err = keptLinks(f.data)
	}
	if err != nil {
		return nil, err
	}
	if links == "" && !f.given("connect") {
		return awaitLocal(ctx, f.data)
	}
	if f.remote, err = newRemote(links, attachedDir(f.data)); err != nil {
		return nil, err
	}
	return f.remote.Client, nil
}

// awaitLocal returns the client of the node that runs on dir. It waits for one that is starting.
func awaitLocal(ctx context.Context, dir string) (*client.Client, error) {
	for limit := time.Now().Add(startWait); ; {
		c, err := client.Local(dir)
		if chat.CodeOf(err) != chat.CodeUnreachable {
			return c, err
		}
		if !storage.InUse(dir) {
			return nil, withService(ctx, err, dir)
		}
		if time.Now().After(limit) {
			return nil, chat.Errorf(chat.CodeUnreachable, "A program uses %s, but does not answer yet.", dir).
				WithHint("If it is a node that starts, try again in a moment.")
		}
		if !waitFor(ctx, nil, startPoll) {
			return nil, ctx.Err()
		}
	}
}

// asking returns an action that talks to the node that f names.
func (p program) asking(f *clientFlags, do func(context.Context, *client.Client, []string) error) func(*cobra.Command, []string) error {
	return p.action(func(ctx context.Context, args []string) error {
		c, err := f.open(ctx)
		if err != nil {
			return err
		}
		defer c.Close()
		return do(ctx, c, args)
	})
}

// printAll prints a line for each item of a list: words, or JSON.
func printAll[T, L any](p program, json bool, all []T, words func(T) string, lines func([]T) []L) error {
	if !json {
		for _, x := range all {
			fmt.Fprintln(p.out, words(x))
		}
		return nil
	}
	for _, line := range lines(all) {
		if err := jsonline.Write(p.out, line); err != nil {
			return err
		}
	}
	return nil
}
