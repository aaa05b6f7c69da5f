package main

import (
	"bytes"
	"fmt"
	"io/fs"
)

// rule is one guarantee to check. Its breach function describes a violation, or returns "" if the rule holds.
type rule struct {
	says   string
	breach func(*record) string
}

var rules = []rule{
	{"What is final at a member never changes, also across restarts.", changes},
	{"All members have the same list, as far as each has it.", differs},
	{"A message has one place in the list.", twice},
	{"Each place in the list has an order hash of its own.", hashes},
	{"In the end all members have the whole list.", incomplete},
	{"A client hears what is final in the order of the list, without a gap, each once.", gap},
	{"A client hears a message as tentative once at most, and not after it was final.", backwards},
	{"Nothing appears that nobody wrote.", invented},
	{"A client id stands for one message, however often it is handed in.", repeated},
	{"What a client was handed is sent or refused, unless the client was killed.", unanswered},
	{"What was refused does not appear.", refused},
	{"A message that was reported as sent is final at every member in the end.", lost},
	{"The messages of one author stand in the order in which they were written.", shuffled},
	{"The file of a message arrives at every member, byte for byte.", damaged},
}

// sameAs reports whether two final lines describe the same message. If either is not yet decryptable, only
// the ID and the order hash are compared.
func (l line) sameAs(other line) bool {
	if l.Unreadable || other.Unreadable {
		return l.ID == other.ID && l.OrderHash == other.OrderHash
	}
	l.place, other.place = "", ""
	return l == other
}

// clash adds the final lines to list by index. It describes the first line that conflicts with one already
// there, or returns "".
func clash(list map[uint64]line, lines []line) string {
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

func changes(r *record) string {
	for _, member := range r.members {
		if breach := clash(make(map[uint64]line), r.seen[member]); breach != "" {
			return breach
		}
	}
	return ""
}

func differs(r *record) string {
	list := make(map[uint64]line)
	for _, member := range r.members {
		if breach := clash(list, r.seen[member]); breach != "" {
			return breach
		}
	}
	return ""
}

func twice(r *record) string {
	places := make(map[string]line)
	for _, member := range r.members {
		for _, l := range r.seen[member] {
			if !l.isFinal() {
				continue
			}
			if other, ok := places[l.ID]; ok && l.Index != other.Index {
				return fmt.Sprintf("%s\n%s", other, l)
			}
			places[l.ID] = l
		}
	}
	return ""
}

func hashes(r *record) string {
	list := r.end[r.members[0]]
	of := make(map[string]line)
	for _, l := range list {
		if other, ok := of[l.OrderHash]; ok || len(l.OrderHash) != 64 {
			return fmt.Sprintf("%q is the hash of %s\n%s", l.OrderHash, l, other)
		}
		of[l.OrderHash] = l
	}
	return ""
}

func incomplete(r *record) string {
	length := len(r.end[r.members[0]])
	for _, member := range r.members {
		list := r.end[member]
		for i, l := range list {
			if !l.isFinal() || l.Unreadable || l.Index != uint64(i+1) {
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

func gap(r *record) string {
	for _, c := range r.clients {
		var last uint64
		attached := false
		for _, l := range c.out {
			if l.Event == "attached" && !attached { // after a reconnect, the client resumes where it left off
				last, attached = l.FinalIndex, true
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

func backwards(r *record) string {
	for _, c := range r.clients {
		heard := make(map[string]line)
		for _, l := range c.out {
			if l.ID == "" || l.State == "" {
				continue
			}
			if before, ok := heard[l.ID]; ok && !l.isFinal() {
				return fmt.Sprintf("%s: %s\n%s: %s", before.State, before, l.State, l)
			}
			heard[l.ID] = l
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
			if key := fmt.Sprintf("%q %q %q", c.author, l.ClientID, l.Text); !known[key] {
				known[key] = true
				written[c.author] = append(written[c.author], l)
			}
		}
	}
	return written
}

func invented(r *record) string {
	type message struct {
		by             author
		text, clientID string
	}
	written := make(map[message]bool)
	for by, lines := range r.written() {
		for _, l := range lines {
			written[message{by, l.Text, l.ClientID}] = true
		}
	}
	for _, member := range r.members {
		for _, l := range r.seen[member] {
			if l.isMessage() && !l.Unreadable && !written[message{author{l.Origin, l.Sender}, l.Text, l.ClientID}] {
				return fmt.Sprintf("%s has %s, and %s was not handed that", member, l, l.Origin)
			}
		}
	}
	return ""
}

type handed struct {
	by       author
	clientID string
}

func repeated(r *record) string {
	places := make(map[handed]line)
	for _, l := range r.end[r.members[0]] {
		key := handed{author{l.Origin, l.Sender}, l.ClientID}
		if other, ok := places[key]; ok && l.isMessage() {
			return fmt.Sprintf("%s\n%s", other, l)
		}
		places[key] = l
	}
	sent := make(map[handed]line)
	for _, c := range r.clients {
		for _, l := range c.out {
			if l.Event != "sent" {
				continue
			}
			key := handed{c.author, l.ClientID}
			if other, ok := sent[key]; ok && other.ID != l.ID {
				return fmt.Sprintf("%s was sent as %s (%s), and then as %s (%s)", l.ClientID, other.ID, other.place, l.ID, l.place)
			}
			sent[key] = l
		}
	}
	return ""
}

func unanswered(r *record) string {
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
				return fmt.Sprintf("%q has no answer (%s)", l.ClientID, l.place)
			}
		}
	}
	return ""
}

func refused(r *record) string {
	refusals := make(map[handed]line)
	for _, c := range r.clients {
		for _, l := range c.out {
			if l.Event == "error" {
				refusals[handed{c.author, l.ClientID}] = l
			}
		}
	}
	for _, c := range r.clients {
		for _, l := range c.out {
			if l.Event == "sent" { // another submission with this client id succeeded
				delete(refusals, handed{c.author, l.ClientID})
			}
		}
	}
	for _, member := range r.members {
		for _, l := range r.seen[member] {
			if refusal, ok := refusals[handed{author{l.Origin, l.Sender}, l.ClientID}]; ok && l.isMessage() {
				return fmt.Sprintf("%s has %s, which was refused (%s)", member, l, refusal.place)
			}
		}
	}
	return ""
}

func lost(r *record) string {
	for _, member := range r.members {
		has := make(map[string]bool)
		for _, l := range r.end[member] {
			has[l.ID] = true
		}
		for _, c := range r.clients {
			for _, l := range c.out {
				if l.Event == "sent" && !has[l.ID] {
					return fmt.Sprintf("%s lacks %s (%s)", member, l.ID, l.place)
				}
			}
		}
	}
	return ""
}

func shuffled(r *record) string {
	at := make(map[string]line) // final lines, by text and client id
	for _, l := range r.end[r.members[0]] {
		at[l.Text+"\n"+l.ClientID] = l
	}
	late := make(map[handed]bool) // refused messages, which are ordered only when resubmitted
	for _, c := range r.clients {
		for _, l := range c.out {
			if l.Event == "error" {
				late[handed{c.author, l.ClientID}] = true
			}
		}
	}
	written := r.written()
	for _, c := range r.clients {
		var last line
		for _, in := range written[c.author] {
			l, ok := at[in.Text+"\n"+in.ClientID]
			ok = ok && !late[handed{c.author, in.ClientID}]
			if ok && l.Index < last.Index {
				return fmt.Sprintf("%s was written after %s", l, last)
			}
			if ok {
				last = l
			}
		}
	}
	return ""
}

func damaged(r *record) string {
	withFile := make(map[string]bool) // keyed by text and client id
	for _, c := range r.clients {
		for _, l := range c.in {
			withFile[l.Text+"\n"+l.ClientID] = bool(l.File)
		}
	}
	for _, member := range r.members {
		for _, l := range r.end[member] {
			if !withFile[l.Text+"\n"+l.ClientID] {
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
				return fmt.Sprintf("%s has other bytes (%d, not %d) as the file of %s", member, len(saved), len(sent), l)
			}
		}
	}
	return ""
}
