package terminal

import (
	"fmt"
	"slices"

	"tertulia/chat"
)

func uploadWarning(file string) (message, hint string) {
	return fmt.Sprintf("No member has all of %s yet.", file), "Stay online until it has been sent."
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
			p.status("No member is fetching " + file + " from this computer any more.")
		}
	}
}
