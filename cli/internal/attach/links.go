package attach

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/natefinch/atomic"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client"
)

// attachedDir returns the subdirectory of data that holds the client state for remote nodes.
func attachedDir(data string) string { return filepath.Join(data, "attached") }

// linksFile returns the file with the attach links of the nodes that the window uses instead
// of its own. Commands use them too, unless they are told which node to use.
func linksFile(data string) string { return filepath.Join(attachedDir(data), "links") }

// formerLinksFile returns the file with the links that the window used before it went back to
// its own node.
func formerLinksFile(data string) string { return linksFile(data) + ".before" }

// SavedLinks returns the saved attach links, or "" if there are none.
func SavedLinks(data string) (string, error) { return readLinks(linksFile(data)) }

func readLinks(file string) (string, error) {
	if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	return command.ReadLinkFile(file)
}

// LastLinks returns the links that the window on data used last, "" if there are none.
func LastLinks(data string) string {
	links, err := SavedLinks(data)
	if links == "" && err == nil {
		links, _ = readLinks(formerLinksFile(data)) // on error, the user can paste them again
	}
	return links
}

// Resume returns a client for the saved links, or nil if there are none. The nodes need not be reachable.
func Resume(ctx context.Context, data string) (*client.Client, error) {
	links, err := SavedLinks(data)
	if links == "" || err != nil {
		return nil, err
	}
	r, err := Open(links, data)
	if err != nil {
		return nil, err
	}
	return r.withJournal(ctx)
}

// Use verifies links with their nodes, saves them and returns a client. Empty links deactivate the saved ones
// and return a nil client.
func Use(ctx context.Context, data, links string) (*client.Client, error) {
	if links == "" {
		return nil, putAside(data)
	}
	r, err := Open(links, data)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(r.check(ctx), ctx.Err()); err != nil {
		r.Close()
		return nil, err
	}
	if err := atomic.WriteFile(linksFile(data), strings.NewReader(links)); err != nil {
		r.Close()
		return nil, chat.Errorf(chat.CodeDisk,
			"The attach links cannot be saved in %s.", attachedDir(data)).WithCause(err)
	}
	return r.withJournal(ctx)
}

func putAside(data string) error {
	if err := os.Rename(linksFile(data), formerLinksFile(data)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return chat.Errorf(chat.CodeDisk, "%s cannot be moved.", linksFile(data)).WithCause(err)
	}
	return nil
}
