package main

import (
	"bytes"
	"fmt"
	"io/fs"
)

// rule is one guarantee to check.
type rule struct {
	statement string               // the guarantee, as it is printed
	check     func(*record) string // describes the first violation, or returns "" if the rule holds
}

// rules lists the guarantees in the order in which they are checked. A check may assume that the earlier rules hold.
var rules = []rule{
	{"What is final at a member never changes, also across restarts.", checkFinalIsStable},
	{"All members have the same list, as far as each has it.", checkMembersAgree},
	{"A message has one place in the list.", checkOneIndexPerMessage},
	{"Each place in the list has an order hash of its own.", checkOrderHashes},
	{"In the end all members have the whole list.", checkHistoriesComplete},
	{"A client hears what is final in the order of the list, without a gap, each once.", checkNoGaps},
	{"A client hears a message as tentative once at most, and not after it was final.", checkTentativeOnlyFirst},
	{"Nothing appears that nobody wrote.", checkNothingInvented},
	{"A client id stands for one message, however often it is handed in.", checkNoDuplicates},
	{"What a client was handed is sent or refused, unless the client was killed.", checkAllAnswered},
	{"What was refused does not appear.", checkRefusedAreAbsent},
	{"A message that was reported as sent is final at every member in the end.", checkNothingLost},
	{"The messages of one author stand in the order in which they were written.", checkAuthorOrder},
	{"The file of a message arrives at every member, byte for byte.", checkFilesIntact},
}

// sameAs reports whether two final lines describe the same message. If either is not yet decryptable, only
// the ID and the order hash are compared.
func (l line) sameAs(other line) bool {
	if l.Unreadable || other.Unreadable {
		return l.ID == other.ID && l.OrderHash == other.OrderHash
	}
	l.source = ""
	other.source = ""
	return l == other
}

// firstConflict adds the final lines to list by index. It describes the first line that conflicts with one already
// there, or returns "".
func firstConflict(list map[uint64]line, lines []line) string {
	for _, l := range lines {
		if !l.isFinal() {
			continue
		}
		if other, ok := list[l.Index]; ok && !l.sameAs(other) {
			return fmt.Sprintf("%s\n%s", other, l)
		}
		list[l.Index] = l
	}
	return ""
}

// checkFinalIsStable finds a member that reported two different final lines for one index.
func checkFinalIsStable(r *record) string {
	for _, member := range r.members {
		if violation := firstConflict(make(map[uint64]line), r.seen[member]); violation != "" {
			return violation
		}
	}
	return ""
}

// checkMembersAgree finds an index for which two members reported different final lines.
func checkMembersAgree(r *record) string {
	list := make(map[uint64]line)
	for _, member := range r.members {
		if violation := firstConflict(list, r.seen[member]); violation != "" {
			return violation
		}
	}
	return ""
}

// checkOneIndexPerMessage finds a message that was reported as final at two different indexes.
func checkOneIndexPerMessage(r *record) string {
	byID := make(map[string]line)
	for _, member := range r.members {
		for _, l := range r.seen[member] {
			if !l.isFinal() {
				continue
			}
			if other, ok := byID[l.ID]; ok && l.Index != other.Index {
				return fmt.Sprintf("%s\n%s", other, l)
			}
			byID[l.ID] = l
		}
	}
	return ""
}

// checkOrderHashes finds an order hash that is malformed or occurs twice in the final history.
func checkOrderHashes(r *record) string {
	const hashDigits = 64
	byHash := make(map[string]line)
	for _, l := range r.finalHistory() {
		other, isDuplicate := byHash[l.OrderHash]
		if isDuplicate || len(l.OrderHash) != hashDigits {
			return fmt.Sprintf("%q is the hash of %s\n%s", l.OrderHash, l, other)
		}
		byHash[l.OrderHash] = l
	}
	return ""
}

// checkHistoriesComplete finds a member whose history at the end has a gap, a tentative or unreadable line, or another
// length than that of the first member. It also finds a history that was longer earlier in the run.
func checkHistoriesComplete(r *record) string {
	length := len(r.finalHistory())
	for _, member := range r.members {
		list := r.end[member]
		for i, l := range list {
			isSettled := l.isFinal() && !l.Unreadable
			if !isSettled || l.Index != uint64(i+1) {
				return fmt.Sprintf("place %d of %s has %s", i+1, member, l)
			}
		}
		if len(list) != length {
			return fmt.Sprintf("%s has %d lines, %s has %d", r.members[0], length, member, len(list))
		}
		for _, l := range r.seen[member] {
			if l.isFinal() && l.Index > uint64(length) {
				return fmt.Sprintf("%s had %d lines in the end, and before that %s", member, length, l)
			}
		}
	}
	return ""
}

// checkNoGaps finds a client whose final lines do not have consecutive indexes, starting after the index at which it
// first attached.
func checkNoGaps(r *record) string {
	for _, c := range r.clients {
		var last uint64
		attached := false
		for _, l := range c.out {
			if l.Event == "attached" && !attached { // after a reconnect, the client resumes where it left off
				last = l.FinalIndex
				attached = true
			}
			if !l.isFinal() {
				continue
			}
			if l.Index != last+1 {
				return fmt.Sprintf("after index %d came %s", last, l)
			}
			last = l.Index
		}
	}
	return ""
}

// checkTentativeOnlyFirst finds a client that reported a message as tentative after it had already reported it.
func checkTentativeOnlyFirst(r *record) string {
	for _, c := range r.clients {
		reported := make(map[string]line)
		for _, l := range c.out {
			if l.ID == "" || l.State == "" {
				continue
			}
			if before, ok := reported[l.ID]; ok && !l.isFinal() {
				return fmt.Sprintf("%s: %s\n%s: %s", before.State, before, l.State, l)
			}
			reported[l.ID] = l
		}
	}
	return ""
}

// written returns each author's messages without duplicates, in order of first submission.
func (r *record) written() map[author][]line {
	written := make(map[author][]line)
	known := make(map[string]bool)
	for _, c := range r.clients {
		for _, l := range c.in {
			key := fmt.Sprintf("%q %q %q", c.author, l.ClientID, l.Text)
			if !known[key] {
				known[key] = true
				written[c.author] = append(written[c.author], l)
			}
		}
	}
	return written
}

// checkNothingInvented finds a readable message that matches no input of its author.
func checkNothingInvented(r *record) string {
	type message struct {
		submission
		text string
	}
	written := make(map[message]bool)
	for by, lines := range r.written() {
		for _, l := range lines {
			written[message{submission{by, l.ClientID}, l.Text}] = true
		}
	}
	for _, member := range r.members {
		for _, l := range r.seen[member] {
			if !l.isMessage() || l.Unreadable {
				continue
			}
			if !written[message{l.submission(), l.Text}] {
				return fmt.Sprintf("%s has %s, and %s was not handed that", member, l, l.Origin)
			}
		}
	}
	return ""
}

// submission identifies a message as its author submitted it. A retry has the same client id.
type submission struct {
	by       author
	clientID string
}

// submission returns the submission from which the message in an output line originates.
func (l line) submission() submission {
	return submission{
		by:       author{member: l.Origin, name: l.Sender},
		clientID: l.ClientID,
	}
}

// contentKey returns a key that is the same for an input line and for the message that results from it.
func (l line) contentKey() string { return l.Text + "\n" + l.ClientID }

// refusals returns the last error event of each submission that was refused at least once.
func (r *record) refusals() map[submission]line {
	refusals := make(map[submission]line)
	for _, c := range r.clients {
		for _, l := range c.out {
			if l.Event == "error" {
				refusals[submission{c.author, l.ClientID}] = l
			}
		}
	}
	return refusals
}

// checkNoDuplicates finds a submission that resulted in two messages, in the final history or in the clients' reports.
func checkNoDuplicates(r *record) string {
	final := make(map[submission]line)
	for _, l := range r.finalHistory() {
		key := l.submission()
		if other, ok := final[key]; ok && l.isMessage() {
			return fmt.Sprintf("%s\n%s", other, l)
		}
		final[key] = l
	}
	sent := make(map[submission]line)
	for _, c := range r.clients {
		for _, l := range c.out {
			if l.Event != "sent" {
				continue
			}
			key := submission{c.author, l.ClientID}
			if other, ok := sent[key]; ok && other.ID != l.ID {
				return fmt.Sprintf("%s was sent as %s (%s), and then as %s (%s)",
					l.ClientID, other.ID, other.source, l.ID, l.source)
			}
			sent[key] = l
		}
	}
	return ""
}

// checkAllAnswered finds an input line for which the client reported neither success nor an error.
func checkAllAnswered(r *record) string {
	newest := make(map[author]client) // each author's last process; earlier ones were killed
	for _, c := range r.clients {
		newest[c.author] = c
	}
	for _, c := range r.clients {
		if c.process != newest[c.author].process {
			continue
		}
		answered := make(map[string]bool)
		for _, l := range c.out {
			if l.Event == "sent" || l.Event == "error" {
				answered[l.ClientID] = true
			}
		}
		for _, l := range c.in {
			if !answered[l.ClientID] {
				return fmt.Sprintf("%q has no answer (%s)", l.ClientID, l.source)
			}
		}
	}
	return ""
}

// checkRefusedAreAbsent finds a message that appeared although it was refused, and never reported as sent.
func checkRefusedAreAbsent(r *record) string {
	refusals := r.refusals()
	for _, c := range r.clients {
		for _, l := range c.out {
			if l.Event == "sent" { // another submission with this client id succeeded
				delete(refusals, submission{c.author, l.ClientID})
			}
		}
	}
	for _, member := range r.members {
		for _, l := range r.seen[member] {
			if refusal, ok := refusals[l.submission()]; ok && l.isMessage() {
				return fmt.Sprintf("%s has %s, which was refused (%s)", member, l, refusal.source)
			}
		}
	}
	return ""
}

// checkNothingLost finds a message that was reported as sent, but is missing from a member's history at the end.
func checkNothingLost(r *record) string {
	for _, member := range r.members {
		has := make(map[string]bool)
		for _, l := range r.end[member] {
			has[l.ID] = true
		}
		for _, c := range r.clients {
			for _, l := range c.out {
				if l.Event == "sent" && !has[l.ID] {
					return fmt.Sprintf("%s lacks %s (%s)", member, l.ID, l.source)
				}
			}
		}
	}
	return ""
}

// checkAuthorOrder finds two messages of one author whose final order differs from the order of their submission.
func checkAuthorOrder(r *record) string {
	final := make(map[string]line) // by contentKey
	for _, l := range r.finalHistory() {
		final[l.contentKey()] = l
	}
	refusals := r.refusals()
	written := r.written()
	for _, c := range r.clients {
		var last line
		for _, in := range written[c.author] {
			l, isFinal := final[in.contentKey()]
			// A refused message is ordered only when it is resubmitted, so it may follow later messages.
			_, wasRefused := refusals[submission{c.author, in.ClientID}]
			if !isFinal || wasRefused {
				continue
			}
			if l.Index < last.Index {
				return fmt.Sprintf("%s was written after %s", l, last)
			}
			last = l
		}
	}
	return ""
}

// checkFilesIntact finds an attached file that a member did not save, or saved with other content.
func checkFilesIntact(r *record) string {
	withFile := make(map[string]bool) // by contentKey
	for _, c := range r.clients {
		for _, l := range c.in {
			withFile[l.contentKey()] = bool(l.File)
		}
	}
	for _, member := range r.members {
		for _, l := range r.end[member] {
			if !withFile[l.contentKey()] {
				continue
			}
			sent, err := fs.ReadFile(r.files, "files/sent/"+l.ClientID)
			if err != nil {
				return err.Error()
			}
			saved, err := fs.ReadFile(r.files, "files/"+member+"/"+l.ClientID)
			if err != nil {
				return fmt.Sprintf("%s lacks the file of %s", member, l)
			}
			if !bytes.Equal(saved, sent) {
				return fmt.Sprintf("%s has other bytes (%d, not %d) as the file of %s",
					member, len(saved), len(sent), l)
			}
		}
	}
	return ""
}
