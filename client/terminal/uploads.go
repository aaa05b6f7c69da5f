package terminal

import (
	"context"
	"fmt"
	"slices"
	"time"

	"tertulia/chat"
)

func uploadWarning(file string) (message, hint string) {
	return fmt.Sprintf("No member is known to have all of %s yet.", file),
		"Stay online until somebody has downloaded the file."
}

// mailWait is how long to wait for a file to reach a mailbox before warning the sender.
const mailWait = 2 * time.Second

// Values of jsonline.Sent.Unmailed, the reason why a file is not at a mailbox.
const (
	mailboxFull    = "full"
	mailboxPending = "pending"
)

// awaitMailbox waits up to mailWait for the file of message id to reach a mailbox. It returns the reason if
// it has not, and "" if it has or the room has no mailbox.
func (t *transfers) awaitMailbox(ref, id string) string {
	ctx, cancel := context.WithTimeout(t.ctx, mailWait)
	defer cancel()
	room, _ := t.node.Room(ctx, ref)
	if len(room.Mailboxes) == 0 {
		return ""
	}
	hasSpace := func(b chat.Mailbox) bool { return b.Full == "" }
	for changes, open := t.node.Changes(ctx), true; open; _, open = <-changes {
		// An error counts as not yet mailed.
		page, _ := t.node.Page(ctx, chat.PageQuery{Room: ref, Around: id, Limit: 1})
		if slices.ContainsFunc(page.Messages, func(m chat.Message) bool { return m.ID == id && m.Mailed }) {
			return ""
		}
		if now, err := t.node.Room(ctx, ref); err == nil {
			room = now
		}
		if !slices.ContainsFunc(room.Mailboxes, func(b chat.Mailbox) bool { return b.Online }) {
			break
		}
	}
	if !slices.ContainsFunc(room.Mailboxes, hasSpace) {
		return mailboxFull
	}
	return mailboxPending
}

// watchUploads starts warning the user about sent files for which this computer must stay online.
func (t *transfers) watchUploads() {
	if t.watching {
		return
	}
	t.watching = true
	t.spawn(func() {
		var told []string
		for changed := range t.node.Changes(t.ctx) {
			if !changed.All && !changed.Node {
				continue
			}
			view, err := t.node.View(t.ctx)
			if err != nil {
				continue
			}
			var now []string
			for _, w := range view.Warnings {
				if w.Kind == chat.WarnUpload {
					now = append(now, w.File)
				}
			}
			before := told
			told = now
			t.post(t.ctx, func() { t.print.uploads(before, now) })
		}
	})
}

// uploads prints a notice for each file that has entered or left the list of pending uploads.
func (p *Printer) uploads(before, now []string) {
	for _, file := range now {
		if !slices.Contains(before, file) {
			message, hint := uploadWarning(file)
			p.status(message + " " + hint)
		}
	}
	for _, file := range before {
		if !slices.Contains(now, file) {
			p.status("You need not stay online for " + file + " any more.")
		}
	}
}
