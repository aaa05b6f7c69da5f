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
func (s *session) watchUploads() {
	if s.watching || s.cfg.JSON || s.cfg.Quiet {
		return
	}
	s.watching = true
	s.spawn(func() {
		var told []string
		for changed := range s.node.Changes(s.ctx) {
			if !changed.All && !changed.Node {
				continue
			}
			view, err := s.node.View(s.ctx)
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
			s.post(s.ctx, func() { s.print.uploads(before, now) })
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
