package weeks

import (
	"slices"
	"strings"
	"testing"
)

// step is one line of a story, in the form "ACTOR VERB ARGS...".
type step struct {
	actor string // a device, a device followed by phoneSuffix, or everybody
	verb  string
	args  []string
}

const (
	everybody    = "all"
	mailboxName  = "box"
	phoneSuffix  = "/phone"    // "ana/phone" is a guest who uses the page of the device "ana"
	guestPrefix  = "guest of " // the name of that guest is "guest of ana"
	linkedSuffix = "2"         // "ana2" is the second device of the person "ana"
)

func (s step) String() string {
	return strings.Join(append([]string{s.actor, s.verb}, s.args...), " ")
}

// personOf returns the owner of a device.
func personOf(device string) string { return strings.TrimSuffix(device, linkedSuffix) }

// directName returns the name by which stories refer to the direct conversation of two people.
func directName(a, b string) string { return min(a, b) + "+" + max(a, b) }

func isDirect(room string) bool { return strings.Contains(room, "+") }

type story []step

func (s story) String() string {
	var text strings.Builder
	for _, step := range s {
		text.WriteString(step.String() + "\n")
	}
	return text.String()
}

// parseStory reads the result of String. It ignores empty lines, and comments that begin with "#".
func parseStory(t *testing.T, text string) story {
	t.Helper()
	var s story
	for line := range strings.Lines(text) {
		line, _, _ = strings.Cut(line, "#")
		words := strings.Fields(line)
		if len(words) == 0 {
			continue
		}
		if len(words) < 2 {
			t.Fatalf("the step %q has no verb", line)
		}
		a, known := actions[words[1]]
		if !known {
			t.Fatalf("the step %q has an unknown verb", line)
		}
		if len(words[2:]) != len(strings.Fields(a.args)) {
			t.Fatalf("the step %q needs the arguments %q", line, a.args)
		}
		s = append(s, step{actor: words[0], verb: words[1], args: words[2:]})
	}
	return s
}

// shorten removes steps for as long as the story still fails. It calls fails at most budget times. It first tries
// to remove whole actors and verbs, and then ever smaller ranges.
func (s story) shorten(budget int, fails func(story) bool) story {
	try := func(shorter story) {
		if budget == 0 || len(shorter) == len(s) {
			return
		}
		budget--
		if fails(shorter) {
			s = shorter
		}
	}
	for _, word := range s.actorsAndVerbs() {
		try(slices.DeleteFunc(slices.Clone(s), func(x step) bool { return x.actor == word || x.verb == word }))
	}
	for size := max(1, len(s)/8); size > 0; size /= 2 {
		for end := len(s); end > 0; end -= size {
			try(slices.Concat(s[:max(0, end-size)], s[end:]))
		}
	}
	return s
}

func (s story) actorsAndVerbs() []string {
	actors, verbs := set[string]{}, set[string]{}
	for _, step := range s {
		actors[step.actor] = true
		verbs[step.verb] = true
	}
	return append(sortedKeys(actors), sortedKeys(verbs)...)
}

func TestASeedDeterminesItsStory(t *testing.T) {
	text := plan(7).String()
	if again := plan(7).String(); again != text {
		t.Errorf("the stories differ:\n%s\n%s", text, again)
	}
	if parsed := parseStory(t, text).String(); parsed != text {
		t.Errorf("parsing changes the story to:\n%s", parsed)
	}
}

func TestStoriesUseEveryAction(t *testing.T) {
	used := set[string]{}
	for _, step := range parseStory(t, readFile(t, "testdata/rota-link-names-no-online-member.story")) {
		used[step.verb] = true // no planner shares a link
	}
	for seed := range uint64(50) {
		for _, step := range slices.Concat(plan(seed), planRota(seed), planYears(seed), smallRotas(0)[0].story(1)) {
			used[step.verb] = true
		}
	}
	for verb := range actions {
		if !used[verb] {
			t.Errorf("no story uses %q", verb)
		}
	}
}

func TestShrinkingStoryKeepsOnlyStepsNeededToReproduceFailure(t *testing.T) {
	needed := parseStory(t, "ana say g1 m900\nbob say g1 m901")
	long := slices.Concat(plan(1), needed[:1], plan(2), needed[1:])
	short := long.shorten(200, func(s story) bool {
		return strings.Contains(s.String(), "m900") && strings.Contains(s.String(), "m901")
	})
	if short.String() != needed.String() {
		t.Errorf("the shortened story is:\n%s", short)
	}
}
