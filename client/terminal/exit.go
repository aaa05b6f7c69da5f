package terminal

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale/words"
)

const (
	maxNamed       = 10 // lines listed in an error
	maxQuotedRunes = 40 // length of each quoted line

	maxArgumentRunes = 300 // length of a quoted command argument
)

// exitError prints the session's closing notices and returns the result of Run.
func (s *session) exitError() error {
	err := s.unfinished()
	allFinal := err == nil && s.cfg.UntilFinal && s.own.count > 0
	if allFinal && !s.cfg.JSON && !s.cfg.Quiet {
		s.print.status("all your messages are final")
	}
	if !s.cfg.JSON && !s.cfg.Quiet {
		s.tellUndelivered()
	}
	return err
}

// tellUndelivered warns about each room in which something that this session has sent is only on the local node. It prints
// nothing if the node is unreachable.
func (s *session) tellUndelivered() {
	ctx, cancel := context.WithTimeout(s.ctx, stallAfter)
	defer cancel()
	for _, id := range s.wroteIn {
		r, err := s.node.Room(ctx, id)
		if err != nil || r.Last == nil || r.KeeperDelivers {
			continue
		}
		if notice := cmp.Or(undeliveredNotice(&r), unfetchedNotice(&r)); notice != "" {
			s.print.status(notice)
		}
	}
}

// undeliveredNotice says that the last message or change in r waits because no recipient or mailbox is online, or returns "".
func undeliveredNotice(r *chat.Room) string {
	lastWaits := r.Last.Mine && r.Last.Received <= 1 && !r.Last.Mailed
	if !lastWaits && !r.UndeliveredChange {
		return ""
	}
	hasReaders := r.Members > 1 && r.Kind != chat.Notes || r.Kind == chat.Direct
	alone := r.Online <= 1 && r.PhonesHere == 0
	takes := func(b chat.Mailbox) bool { return b.Online && b.Full != chat.FullForAll }
	if !hasReaders || !alone || slices.ContainsFunc(r.Mailboxes, takes) {
		return ""
	}
	what := "change"
	if lastWaits {
		what = "message"
	}
	advice := "Leave the node running: it sends the " + what + " when somebody is online."
	if r.Waiting.Reason == chat.WaitConsent && r.Waiting.Removed {
		advice = "You no longer share a room, so it may not arrive until you share one again."
	}
	if words.IsLeftOut(r) {
		advice = words.LeftOut
	}
	if r.Waiting.Reason == chat.WaitUnaccepted {
		advice = words.Waiting(r.ID, r.Waiting)
	}
	return "Nobody else has received your last " + what + " in " + r.Name + " yet. " + advice
}

// unfetchedNotice says that nobody has the file that was sent last in r, or returns "". A member who is online may not download it.
func unfetchedNotice(r *chat.Room) string {
	if !r.Last.Mine || r.Last.File == nil || r.UndeliveredFiles == 0 {
		return ""
	}
	return "No member is known to have all of your file in " + r.Name + " yet. Leave the node running until somebody has."
}

// unfinished returns nil if everything was done (with UntilFinal: is final), else an
// error that names what was not.
func (s *session) unfinished() error {
	var commands []input
	for _, in := range s.background {
		commands = append(commands, *in)
	}
	commands = slices.DeleteFunc(slices.Concat(commands, s.sending, s.queue), func(in input) bool {
		return in.command == ""
	})
	var undone []string
	if len(commands) > 0 {
		undone = append(undone, "These commands may not have completed: "+s.names(commands)+".")
	}
	replayCutShort := s.expired && s.cfg.Replay && !s.listener.caughtUp
	if replayCutShort && s.console == nil {
		undone = append(undone, "Not all earlier messages were printed.")
	}
	if len(undone) == 0 {
		return s.unfinishedMessages()
	}
	hint := "Check that the node and other members can be reached: tertulia status. Use --wait to wait longer."
	if s.console != nil && !slices.ContainsFunc(commands, func(in input) bool { return in.command != "/get" }) {
		hint = "Message numbers change when chat restarts. " +
			"Find the file with /search NAME, and /get it again; the part already downloaded is kept."
	}
	if told, ok := errors.AsType[*chat.Error](s.unfinishedMessages()); ok {
		undone, hint = append(undone, told.Message), cmp.Or(told.Hint, hint)
	}
	return chat.Errorf(chat.CodeUnreachable, "%s", strings.Join(undone, " ")).WithHint("%s", hint)
}

// cutShort appends the list of unfinished lines to why, the error that aborts the session.
func (s *session) cutShort(why error) error {
	undone, ok := errors.AsType[*chat.Error](s.unfinished())
	if !ok {
		return why
	}
	message, hint := Words(why)
	return &chat.Error{Code: chat.CodeOf(why), Message: message + " " + undone.Message, Hint: hint, Err: why}
}

// unfinishedMessages returns an error for unsent messages and rejected lines, or nil. An interactive session
// ignores rejected lines, because the user has seen the errors.
func (s *session) unfinishedMessages() error {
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
	case s.refusals == 0 || s.console != nil:
		return nil
	case s.cfg.JSON:
		return chat.Errorf(chat.CodeForbidden, "%s", refused)
	}
	return ErrRefused
}

func (s *session) unsent(lines []input, refused string) error {
	count, goal := "1 message is", "sent"
	if len(lines) > 1 {
		count = fmt.Sprintf("%d messages are", len(lines))
	}
	hint := "Send the messages again with the same client_id; those that already arrived are not duplicated."
	if !s.cfg.JSON {
		hint = "Check which messages arrived with: tertulia history --tentative --last 20"
	}
	switch {
	case s.node.Keeps():
		if s.cfg.UntilFinal {
			goal = "final"
		}
		hint = "Do not send the messages again: " +
			"they are saved on this computer, and are sent the next time you run `chat` with this node."
	case s.cfg.UntilFinal:
		goal = "final"
		hint = "A message on the node becomes final when enough members can be reached; see: tertulia status. " + hint
	}
	if !s.ended && s.full() && s.console == nil {
		refused += fmt.Sprintf(" The input after %s was not read.", s.named(lines[len(lines)-1]))
	}
	text := fmt.Sprintf("%s not confirmed as %s: %s. %s", count, goal, s.names(lines), strings.TrimSpace(refused))
	return chat.Errorf(chat.CodeUnreachable, "%s", strings.TrimSpace(text)).WithHint("%s", hint)
}

// names lists up to maxNamed lines and counts the rest.
func (s *session) names(lines []input) string {
	var names []string
	for _, in := range lines[:min(len(lines), maxNamed)] {
		names = append(names, s.named(in))
	}
	return list(names, len(lines))
}

// list joins names, adding "and N more" if count exceeds len(names).
func list(names []string, count int) string {
	if more := count - len(names); more > 0 {
		names = append(slices.Clone(names), fmt.Sprintf("and %d more", more))
	}
	return strings.Join(names, ", ")
}

// named returns a short quotation of a line, for use in an error.
func (s *session) named(in input) string {
	text := quote(in.text)
	if in.card != nil {
		text = quote(in.card.Title)
	} else if in.move != nil {
		text = string(in.move.Do) + " " + quote(in.replyTo)
	} else if text == "" && in.kind != "" {
		text = quote(in.replyTo) + " " + string(in.kind)
	}
	if in.command != "" { // allow long arguments, because paths often differ only at the end
		argument := in.argument
		if in.number != "" { // show the number that was typed, instead of the message's id
			_, rest, _ := strings.Cut(argument, " ")
			argument = in.number + " " + rest
		}
		text = strings.TrimSpace(fmt.Sprintf("%s %.*s", in.command, maxArgumentRunes, argument))
	}
	name := fmt.Sprintf("“%s”", Escape(text))
	if s.cfg.JSON && in.clientID != "" {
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
