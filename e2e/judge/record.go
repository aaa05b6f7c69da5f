package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io/fs"
	"path"
	"strings"
)

const maxLine = 1 << 20 // bytes

// line is one JSON line of client input or program output.
type line struct {
	Event      string  `json:"event"`
	ID         string  `json:"id"`
	Origin     string  `json:"origin"`
	Sender     string  `json:"sender"`
	Text       string  `json:"text"`
	State      string  `json:"state"`
	ClientID   string  `json:"client_id"`
	Index      uint64  `json:"index"`
	FinalIndex uint64  `json:"final_index"`
	OrderHash  string  `json:"order_hash"`
	Lamport    uint64  `json:"lamport_ts"`
	Epoch      uint64  `json:"epoch"`
	LeaderID   string  `json:"leader_id"`
	Late       bool    `json:"late"`
	Unreadable bool    `json:"unreadable"` // the room's key has not arrived
	File       present `json:"file"`

	source string // source location, as file:line
}

// present records whether a JSON field is set, regardless of its type. The file field needs this, because it
// is a path in a client's input and an object in its output.
type present bool

// UnmarshalJSON implements json.Unmarshaler.
func (p *present) UnmarshalJSON(value []byte) error {
	var v any
	err := json.Unmarshal(value, &v)
	*p = v != nil
	return err
}

// isFinal reports whether l assigns a message or a room change its position in the final order.
func (l line) isFinal() bool { return l.State == "final" }

func (l line) isMessage() bool { return l.Event == "message" }

// String formats l for the report of a violation.
func (l line) String() string {
	text := l.Text
	if len(text) > 40 {
		text = text[:40] + "…"
	}
	return fmt.Sprintf("%s %q of %s at index %d (%s)", l.ID, text, l.Sender, l.Index, l.source)
}

// author identifies a client by member node and user name. The same name on another node is a different
// author.
type author struct{ member, name string }

// client holds the input and output of one client process.
type client struct {
	author
	process string // process number from the file name
	in, out []line
}

// record holds everything that was observed in a test run.
type record struct {
	members []string          // sorted by name
	clients []client          // each author's processes are in the order they ran
	seen    map[string][]line // all client and history output, by member
	end     map[string][]line // history at the end of the run, by member
	files   fs.FS
}

// finalHistory returns the first member's history at the end of the run. Other rules check that all members agree.
func (r *record) finalHistory() []line { return r.end[r.members[0]] }

// read loads the files of a test run. The package comment describes their names.
func read(dir fs.FS) (*record, error) {
	r := &record{
		seen:  make(map[string][]line),
		end:   make(map[string][]line),
		files: dir,
	}
	names, err := fs.Glob(dir, "*.*")
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		// A .out file is read together with its .in file. Other files are not checked.
		switch path.Ext(name) {
		case ".in":
			err = r.addClient(name)
		case ".history", ".end":
			err = r.addHistory(name)
		}
		if err != nil {
			return nil, err
		}
	}
	if len(r.members) == 0 {
		return nil, fmt.Errorf("no history from the end: there is no file *.end")
	}
	return r, nil
}

// addClient reads the input file MEMBER.USER.PROCESS.in of a client process, and the matching output file.
func (r *record) addClient(name string) error {
	in, err := readLines(r.files, name)
	if err != nil {
		return err
	}
	out, err := readLines(r.files, strings.TrimSuffix(name, ".in")+".out")
	if err != nil {
		return err
	}
	parts := strings.Split(name, ".")
	member := parts[0]
	r.clients = append(r.clients, client{
		author:  author{member: member, name: parts[1]},
		process: parts[2],
		in:      in,
		out:     out,
	})
	r.seen[member] = append(r.seen[member], out...)
	return nil
}

// addHistory reads a member's history dump, from during the run or from its end.
func (r *record) addHistory(name string) error {
	lines, err := readLines(r.files, name)
	if err != nil {
		return err
	}
	member, _, _ := strings.Cut(name, ".")
	if path.Ext(name) == ".end" {
		r.members = append(r.members, member)
		r.end[member] = lines
	}
	r.seen[member] = append(r.seen[member], lines...)
	return nil
}

// readLines reads a file of JSON lines. It ignores a malformed last line, because a process that was killed may have
// written only part of it.
func readLines(dir fs.FS, name string) (lines []line, err error) {
	file, err := dir.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	scanner := bufio.NewScanner(file)
	scanner.Buffer(nil, maxLine)
	var parseErr error // of the previous line
	for number := 1; scanner.Scan(); number++ {
		if parseErr != nil {
			return nil, parseErr
		}
		l := line{source: fmt.Sprintf("%s:%d", name, number)}
		parseErr = json.Unmarshal(scanner.Bytes(), &l)
		if parseErr != nil {
			parseErr = fmt.Errorf("%s: %w", l.source, parseErr)
			continue
		}
		lines = append(lines, l)
	}
	return lines, scanner.Err()
}

// summary summarizes how much data was checked.
func (r *record) summary() string {
	var submitted, sent int
	for _, c := range r.clients {
		submitted += len(c.in)
		for _, l := range c.out {
			if l.Event == "sent" {
				sent++
			}
		}
	}
	saved, _ := fs.ReadDir(r.files, "files/"+r.members[0]) // the directory is missing if no files were sent
	return fmt.Sprintf("%d members, %d processes of clients, %d lines handed in, %d sent, %d final, %d files",
		len(r.members), len(r.clients), submitted, sent, len(r.finalHistory()), len(saved))
}
