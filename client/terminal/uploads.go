package terminal

import (
	"context"
	"fmt"
	"slices"
	"time"

	"tertulia/chat"
)

func uploadWarning(file string) (message, hint string) {
	return fmt.Sprintf("No member has all of %s yet.", file), "Stay online until somebody has downloaded it."
}

// mailWait is how long a mailbox has to take a file, before its sender is told that it is not there.
const mailWait = 2 * time.Second

// The reasons why a file is not at a mailbox, as jsonline.Sent.Unmailed has them.
const (
	mailboxFull    = "full"
	mailboxPending = "pending"
)

// awaitMailbox returns the reason why the file of an own message does not wait at a mailbox; "" if it does, or the room has none.
func (t *transfers) awaitMailbox(ref, id string) string {
	ctx, cancel := context.WithTimeout(t.ctx, mailWait)
	defer cancel()
	room, _ := t.node.Room(ctx, ref)
	if len(room.Mailboxes) == 0 {
		return ""
	}
	hasSpace := func(b chat.Mailbox) bool { return b.Full == "" }
	for changes, open := t.node.Changes(ctx), true; open; _, open = <-changes {
		page, _ := t.node.Page(ctx, chat.PageQuery{Room: ref, Around: id, Limit: 1}) // after an error, nothing is known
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

// watchUploads tells a person from now on of the files that need this computer to stay online.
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

// uploads tells of the warnings that have come and gone.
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
