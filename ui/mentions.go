package ui

import (
	"cmp"
	"slices"
	"strings"

	"tertulia/chat"
)

const maxMentions = 64 // "@" signs of one message that are looked at

// mention says whom a span names.
type mention uint8

const (
	mentionNone mention = iota
	mentionOther
	mentionMe
)

// mentioned has the names after "@" in a message. Rows are compared, so it is no slice.
type mentioned struct {
	names string // one a line
	me    string // the name of the person who reads
}

// people returns the people of the open room: the last to write first, then the others by name.
func (s *state) people() []chat.Person {
	last := map[string]int{}
	for i := range s.messages {
		last[s.messages[i].SenderID] = i + 1
	}
	var all []chat.Person
	for id, p := range s.names {
		if p.ID = id; id != "" && p.Name != "" {
			all = append(all, p)
		}
	}
	slices.SortFunc(all, func(a, b chat.Person) int {
		return cmp.Or(last[b.ID]-last[a.ID], cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return all
}

// mentionedIn returns those of the book, and me, that a text names after "@".
func (b nameBook) mentionedIn(text, me string) mentioned {
	if !strings.Contains(text, "@") {
		return mentioned{}
	}
	names := []string{me}
	for _, p := range b {
		names = append(names, p.Name)
	}
	m := mentioned{me: me}
	for from, to := range chat.Addressed(text, names, maxMentions) {
		m.names += text[from+1:to] + "\n"
	}
	return m
}

// mark gives each mention in plain text a span of its own.
func (m mentioned) mark(passages []passage) {
	if m.names == "" {
		return
	}
	names := strings.Split(m.names, "\n")
	for i := range passages {
		var spans []span
		for _, s := range passages[i].spans {
			spans = append(spans, m.split(s, names)...)
		}
		passages[i].spans = spans
	}
}

func (m mentioned) split(s span, names []string) (parts []span) {
	if s.manner != mannerPlain {
		return []span{s}
	}
	done := 0
	upTo := func(end int, whom mention) {
		if end > done {
			parts = append(parts, span{text: s.text[done:end], at: s.at + done, emphasis: s.emphasis, mention: whom})
		}
		done = end
	}
	for from, to := range chat.Addressed(s.text, names, maxMentions) {
		upTo(from, mentionNone)
		if strings.EqualFold(s.text[from+1:to], m.me) {
			upTo(to, mentionMe)
		} else {
			upTo(to, mentionOther)
		}
	}
	upTo(len(s.text), mentionNone)
	return parts
}
