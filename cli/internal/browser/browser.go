// Package browser opens a web page in this computer's browser. It starts no shell.
package browser

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"tertulia/chat/weblink"
)

// failWait is how long to wait for a launcher to fail. A process that runs longer is assumed to be the
// browser itself.
const failWait = 2 * time.Second

// Open opens link with the commands in $BROWSER, falling back to the system's default browser. The browser
// outlives this process.
func Open(ctx context.Context, link string, getenv func(string) (string, bool)) error {
	u, err := weblink.ForBrowser(link)
	if err != nil {
		return err
	}
	var failures []error
	list, _ := getenv("BROWSER")
	for _, entry := range filepath.SplitList(list) {
		if strings.TrimSpace(entry) == "" {
			continue
		}
		err := start(ctx, commandOf(entry, u.String()))
		if err == nil {
			return nil
		}
		failures = append(failures, err)
	}
	if err := openDefault(ctx, u.String(), getenv); err != nil {
		return errors.Join(append(failures, err)...)
	}
	return nil
}

// Explain returns a message and a hint for an error of [Open].
func Explain(err error) (message, hint string) {
	causes := strings.ReplaceAll(err.Error(), "\n", "; ")
	message = fmt.Sprintf("No browser could be started: %s.", causes)
	return message, "Open the address in a browser on this computer."
}

// commandOf builds the command line for one entry of $BROWSER. link replaces a %s in the arguments, or else
// is appended.
func commandOf(entry, link string) []string {
	if _, err := exec.LookPath(entry); err == nil { // its path may have spaces
		return []string{entry, link}
	}
	words := strings.Fields(entry)
	i := slices.IndexFunc(words[1:], func(word string) bool { return strings.Contains(word, "%s") })
	if i < 0 {
		return append(words, link)
	}
	words[i+1] = strings.Replace(words[i+1], "%s", link, 1)
	return words
}

// start runs a command, and returns an error if that fails within failWait.
func start(ctx context.Context, words []string) error {
	cmd := exec.Command(words[0], words[1:]...)
	cmd.SysProcAttr = detached()
	if err := cmd.Start(); err != nil {
		return err
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }() // ends with the browser
	select {
	case err := <-ended:
		if err != nil {
			return fmt.Errorf("%s: %w", words[0], err)
		}
	case <-time.After(failWait):
	case <-ctx.Done():
	}
	return nil
}
