package terminal

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tertulia/chat"
)

const (
	maxNamed       = 10 // lines that an error names
	maxQuotedRunes = 40 // of each
)

// verdict returns nil if everything was sent (with UntilFinal: is final), else an
// error that names what was not. A person at a terminal has seen what was refused.
func (s *session) verdict() error {
	open := slices.Concat(s.sending, s.queue)
	if s.cfg.UntilFinal {
		open = nil
		for _, l := range s.own.inOrder() {
			open = append(open, l.input)
		}
		open = append(open, s.queue...)
	}
	open = slices.DeleteFunc(open, func(in input) bool { return in.command != "" })
	refused := ""
	if s.cfg.JSON && s.refusals > 0 {
		refused = "Refused and not sent: " + list(s.refused, s.refusals) + "."
	}
	switch {
	case len(open) > 0:
		return s.unsent(open, refused)
	case s.refusals == 0 || s.pane != nil:
		if s.cfg.UntilFinal && s.own.count > 0 && !s.cfg.JSON && !s.cfg.Quiet {
			s.print.status("all your messages are final")
		}
		return nil
	case s.cfg.JSON:
		return chat.Errorf(chat.CodeForbidden, "%s", refused)
	}
	return ErrRefused
}

func (s *session) unsent(lines []input, refused string) error {
	var names []string
	for _, in := range lines[:min(len(lines), maxNamed)] {
		names = append(names, s.named(in))
	}
	count, goal := "1 message is", "sent"
	if len(lines) > 1 {
		count = fmt.Sprintf("%d messages are", len(lines))
	}
	hint := "Send them again with the same client_id: messages that had arrived are not repeated."
	switch {
	case s.node.Keeps():
		if s.cfg.UntilFinal {
			goal = "final"
		}
		hint = "Do not send them again: they are kept here, and go out with the next `chat` to this node."
	case s.cfg.UntilFinal:
		goal = "final"
		hint = "A message on the node becomes final when enough members can be reached; see: tertulia status. " + hint
	case s.pane != nil:
		hint = "See what arrived with: tertulia history --tentative --last 20"
	}
	if !s.ended && s.full() && s.pane == nil {
		refused += fmt.Sprintf(" The input after %s was not read.", s.named(lines[len(lines)-1]))
	}
	text := fmt.Sprintf("%s not known to be %s: %s. %s", count, goal, list(names, len(lines)), strings.TrimSpace(refused))
	return chat.Errorf(chat.CodeUnreachable, "%s", strings.TrimSpace(text)).WithHint("%s", hint)
}

// list joins the names of count lines, of which names has the first.
func list(names []string, count int) string {
	if more := count - len(names); more > 0 {
		names = append(slices.Clone(names), fmt.Sprintf("and %d more", more))
	}
	return strings.Join(names, ", ")
}

// named returns the beginning of a line, as an error names it.
func (s *session) named(in input) string {
	name := fmt.Sprintf("“%s”", Escape(quote(cmp.Or(in.text, strings.TrimSpace(in.command+" "+in.argument)))))
	if s.pane == nil && in.clientID != "" {
		name += fmt.Sprintf(" (%s)", Escape(in.clientID))
	}
	return name
}

func quote(text string) string {
	runes := []rune(text)
	if len(runes) > maxQuotedRunes {
		runes = append(runes[:maxQuotedRunes], '…')
	}
	return string(runes)
}
