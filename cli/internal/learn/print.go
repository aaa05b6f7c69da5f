package learn

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/internal/lab"
	"tertulia/internal/lab/timeline"
)

// catalogLine is a line of `tertulia lab --list --json`.
type catalogLine struct {
	Kind     string `json:"kind"` // "lesson" or "rule"
	Name     string `json:"name"`
	Title    string `json:"title"`
	About    string `json:"about"`
	Rule     string `json:"rule,omitempty"`     // the rule that a lesson depends on
	Ordering string `json:"ordering,omitempty"` // the only order in which a rule matters
}

func printCatalog(out io.Writer, json bool) error {
	catalog, w := lab.Load(), bufio.NewWriter(out)
	var lines []catalogLine
	for _, l := range catalog.Lessons {
		lines = append(lines, catalogLine{
			Kind:  "lesson",
			Name:  l.Name,
			Title: l.Title,
			About: l.Question,
			Rule:  l.Rule,
		})
	}
	for _, r := range catalog.Rules {
		lines = append(lines, catalogLine{
			Kind:     "rule",
			Name:     r.Name,
			Title:    r.Title,
			About:    r.About,
			Ordering: r.Ordering,
		})
	}
	headings := map[int]string{
		0:                    "Lessons:\n",
		len(catalog.Lessons): "\nRules for --break, and what the nodes do instead:\n",
	}
	for i, line := range lines {
		if line.Rule != "" && !json {
			line.Title += " (try --break " + line.Rule + ")"
		}
		if !json {
			fmt.Fprintf(w, "%s  %-19s %s\n", headings[i], line.Name, line.Title)
		} else if err := jsonline.Write(w, line); err != nil {
			return err
		}
	}
	return w.Flush()
}

// eventLine is a line of `tertulia lab NAME --json`.
type eventLine struct {
	timeline.Event
	Ordering string `json:"ordering"` // distinguishes the two runs of a scene with ordering=both
}

func eventsOf(runs []timeline.Run) (lines []eventLine) {
	for _, run := range runs {
		for _, step := range run.Steps {
			for _, e := range step.Events {
				lines = append(lines, eventLine{e, run.Ordering})
			}
		}
	}
	return lines
}

func printEvents(out io.Writer, runs []timeline.Run) error {
	w := bufio.NewWriter(out)
	for _, e := range eventsOf(runs) {
		if err := jsonline.Write(w, e); err != nil {
			return err
		}
	}
	return w.Flush()
}

// verdict returns an error if an invariant broke. It describes a difference between two final lists, which is
// the easiest to understand, or else the first violation.
func verdict(runs []timeline.Run) error {
	broken := slices.DeleteFunc(eventsOf(runs), func(e eventLine) bool { return e.Kind != timeline.Violation })
	if len(broken) == 0 {
		return nil
	}
	e := broken[max(0, slices.IndexFunc(broken, func(e eventLine) bool { return e.Divergence != nil }))]
	detail, _, _ := strings.Cut(e.Detail, "\n")
	if d := e.Divergence; d != nil {
		detail = fmt.Sprintf("position %d has %q at %s, but %q at %s",
			d.Position, d.Entries[0].Text, d.Nodes[0], d.Entries[1].Text, d.Nodes[1])
	}
	return chat.Errorf(chat.CodeConflict, "Invariant %s was violated after %.0f ms with %s ordering: %s.",
		e.Invariant, e.Time, e.Ordering, strings.TrimSuffix(detail, "."))
}
