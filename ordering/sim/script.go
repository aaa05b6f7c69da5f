package sim

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"
	"unicode"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
	"tertulia/ordering/room"
)

// A script describes a scenario from docs/protocol.md as blocks of commands, each followed by its expected
// trace, like the interaction tests of etcd/raft.
//
//	# a comment
//	room n1 n2 n3
//	----
//	   0.000 at rest: voters n1,n2,n3, n3 leads term 3
//
//	kill n3
//	expect leader n2 within 1s
//	----
//	   0.000 n3 is dead
//	   ...
//
// Scripts use the same model and invariant checks as random worlds, but every random number is fixed at
// its midpoint and only commands cause faults. The trace shows what users and operators would see;
// "frames on" adds the messages between nodes.
//
// A script fails if a condition does not hold, a command cannot be carried out or an
// invariant is broken, whatever the expected trace says.

const maxScriptWait = time.Hour // per command, in virtual time

// RunScript runs a script. It returns the script's text with the actual traces filled in, and any failures.
func (l *Lab) RunScript(text string) (string, []error) {
	s := l.newScript()
	var out strings.Builder
	for _, b := range splitScript(text) {
		out.WriteString(b.before)
		if len(b.commands) == 0 {
			continue
		}
		for _, line := range b.commands {
			out.WriteString(line.text)
			out.WriteByte('\n')
			if len(line.words) > 0 {
				s.do(line)
			}
		}
		out.WriteString("----\n")
		trace := s.out.String()
		if trace == "" {
			trace = "ok\n"
		}
		out.WriteString(trace)
		s.out.Reset()
	}
	return out.String(), s.errs
}

// block is a block of commands.
type block struct {
	before   string // comments and empty lines
	commands []scriptLine
}

// scriptLine is one command of a script.
type scriptLine struct {
	number    int
	text      string
	words     []string
	openQuote bool // a closing quotation mark is missing
}

// splitScript parses a script, without the expected traces.
func splitScript(text string) (blocks []block) {
	var b block
	inTrace := false
	// A line of a trace begins with a time, a position, a node or a verdict. Any other line ends the trace.
	traceLinePattern := regexp.MustCompile(`^\s*(n?\d|ok$|FAILED )`)
	for i, line := range strings.Split(strings.TrimSuffix(text, "\n"), "\n") {
		isLeadingComment := strings.HasPrefix(line, "#") && len(b.commands) == 0
		switch {
		case inTrace && traceLinePattern.MatchString(line): // skip the expected trace
		case line == "----":
			blocks = append(blocks, b)
			b = block{}
			inTrace = true
		case line == "" || isLeadingComment:
			inTrace = false
			b.before += line + "\n"
		default:
			inTrace = false
			words, openQuote := splitWords(line)
			b.commands = append(b.commands, scriptLine{number: i + 1, text: line, words: words, openQuote: openQuote})
		}
	}
	if len(b.commands) > 0 || b.before != "" {
		blocks = append(blocks, b)
	}
	return blocks
}

// splitWords splits a command at spaces outside quotes. It drops the quotes and a comment. Inside quotes, a
// backslash protects the next character.
func splitWords(line string) (words []string, openQuote bool) {
	var word strings.Builder
	var quoted, escaped bool
	inWord := false // a word has begun, even if it is still empty, as in ""
	flush := func() {
		if inWord {
			words = append(words, word.String())
		}
		word.Reset()
		inWord = false
	}
	for _, r := range line {
		switch {
		case escaped:
			word.WriteRune(r)
			escaped = false
		case r == '\\' && quoted:
			escaped = true
		case r == '"':
			quoted = !quoted
			inWord = true
		case unicode.IsSpace(r) && !quoted:
			flush()
		case r == '#' && !quoted && !inWord:
			return words, false
		default:
			word.WriteRune(r)
			inWord = true
		}
	}
	flush()
	return words, quoted
}

// script is the state of a running script.
type script struct {
	lab          *Lab
	w            *World
	errs         []error
	texts        map[ordering.Hash]string // display text by entry hash
	images       map[*node]*disk          // saved by the image command
	imageHistory *canon                   // the history at the last image
	marked       mark
	heals        int           // how often heal was called
	lastAt       time.Duration // the argument of the last at command
	scriptTrace

	rec         *recorder                // set only by Record
	mutantNames map[string]mutant.Mutant // further names for mutant=
}

func (l *Lab) newScript() *script {
	return &script{lab: l, texts: make(map[ordering.Hash]string), images: make(map[*node]*disk)}
}

// mark is the state saved by the "mark" command, as a baseline for later conditions.
type mark struct {
	leaders  int      // Stats.Leaders
	messages int      // Stats.Messages
	term     uint64   // the highest term
	order    int      // length of the canonical final list
	index    []uint64 // length of each node's final list
}

// command implements a command of a script. args does not include the command's name.
type command = func(s *script, args []string) error

// commands returns the commands by name.
func commands() map[string]command {
	return map[string]command{
		// Setup, messages and time.
		"room":   (*script).room,
		"say":    (*script).say,
		"run":    (*script).runFor,
		"until":  (*script).until,
		"expect": (*script).expect,
		"mark":   (*script).mark,

		// Links.
		"cut":     linkwise((*World).cut),
		"mend":    linkwise((*World).uncut),
		"jam":     linkwise((*World).jam),
		"unjam":   linkwise((*World).unjam),
		"isolate": (*script).isolate,
		"split":   (*script).split,
		"chain":   (*script).chain,
		"heal":    (*script).heal,
		"toggle":  (*script).toggle,
		"nervous": (*script).nervous,

		// Processes and clocks.
		"kill":    (*script).kill,
		"restart": each((*node).revive),
		"freeze":  each((*node).freeze),
		"thaw":    each((*node).thaw),
		"sleep":   each((*node).sleep),
		"wake":    (*script).wake,
		"drain":   each(func(n *node) { n.drain(func() {}) }),
		"wall":    (*script).wall,

		// Disks and recovery.
		"full":    each(func(n *node) { n.setDisk(true, true) }),
		"low":     each(func(n *node) { n.setDisk(false, true) }),
		"free":    each(func(n *node) { n.setDisk(false, false) }),
		"image":   (*script).image,
		"restore": (*script).restore,
		"inherit": (*script).inherit,
		"copied":  each(func(n *node) { n.copied = true }),
		"wipe":    (*script).wipe,
		"recover": (*script).recover,
		"doomed":  (*script).doomed,

		// Members, administrators and mailboxes.
		"join":     (*script).join,
		"invite":   (*script).invite,
		"admit":    (*script).admit,
		"switch":   (*script).switchMode,
		"remove":   (*script).remove,
		"leave":    each(func(n *node) { n.post("leave", room.Draft{Kind: ordering.KindLeave}) }),
		"readmit":  (*script).readmit,
		"appoint":  decides(ordering.Appoint),
		"withdraw": decides(ordering.Withdraw),
		"expel":    decides(ordering.Expel),
		"unlink":   (*script).unlink,
		"ask":      restricts(ordering.Ask, "ask"),
		"class":    restricts(ordering.Class, "class"),
		"mailbox":  (*script).mailbox,
		"settle":   (*script).settle,

		// Misbehavior.
		"poison":   (*script).poison,
		"fork":     (*script).fork,
		"twin":     (*script).twin,
		"lie":      (*script).lie,
		"backdate": (*script).backdate,
		"crowd":    (*script).crowd,
		"claim":    (*script).claim,
		"released": each(func(n *node) { n.linksNoRemoved = true }),
		"stubborn": each(func(n *node) { n.ignoresRemoval = true }),

		// Output.
		"finals": (*script).finals,
		"status": (*script).status,
		"disk":   (*script).disk,
		"frames": (*script).setFrames,

		// The lab. The first three are aliases that match its buttons.
		"crash":     (*script).kill,
		"write":     (*script).say,
		"partition": (*script).split,
		"nodes":     (*script).nodes,
		"at":        (*script).runTo,
		"slow":      (*script).slow,
		"finish":    (*script).finish,
		"hold":      packetwise((*packet).hold),
		"drop":      packetwise((*packet).drop),
		"deliver":   packetwise((*packet).deliver),
	}
}

// execute runs one command, unless the world has failed.
func (s *script) execute(l scriptLine) error {
	name := l.words[0]
	f := commands()[name]
	creates := name == "room" || name == "nodes"
	takesNoArgs := name == "heal" || name == "finish" || name == "mark"
	switch {
	case f == nil:
		return fmt.Errorf("no command is called %.30q", name)
	case l.openQuote:
		return errors.New("a closing quotation mark is missing")
	case s.w == nil && !creates:
		return errors.New(`a scene begins with room or nodes, as in "nodes 3"`)
	case s.w != nil && creates:
		return errors.New("the room already exists")
	case takesNoArgs && len(l.words) > 1:
		return fmt.Errorf("%s takes no arguments", name)
	case s.failed():
		return nil
	}
	return f(s, l.words[1:])
}

func (s *script) failed() bool { return s.w != nil && s.w.fail != nil }

// do runs one command and traces the result.
func (s *script) do(l scriptLine) {
	failed := s.failed()
	err := s.execute(l)
	if failed && err == nil {
		return
	}
	if s.w != nil {
		s.traceChanges()
		s.flush(0)
		if s.w.fail != nil {
			err = s.w.fail
		}
	}
	if err != nil {
		s.errs = append(s.errs, fmt.Errorf("line %d: %s: %w", l.number, l.text, err))
		fmt.Fprintf(&s.out, "FAILED %s: %v\n", l.text, err)
	}
}

// advance advances virtual time event by event and traces the changes. It stops after d or when done returns
// true.
func (s *script) advance(d time.Duration, done func() bool) bool {
	w := s.w
	end := w.now + d
	for {
		if done != nil && done() {
			return true
		}
		if w.now >= end || w.fail != nil {
			return false
		}
		// Run until just after the next event or tick, and for at least a nanosecond.
		next := end
		if len(w.events) > 0 {
			next = min(next, w.events[0].at+1)
		}
		for _, n := range w.nodes {
			if n.nextTick >= 0 {
				next = min(next, n.nextTick+1)
			}
		}
		w.run(max(next, w.now+1)-w.now, nil)
		s.traceChanges()
	}
}
