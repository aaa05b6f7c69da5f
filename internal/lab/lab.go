// Package lab lets students experiment with the ordering algorithms. It plays scenes in the simulator, which
// runs the real ordering core, and provides the lessons and the rules that can be switched off.
//
// The lab keeps no state. A scene's text determines its run completely, so an action in the middle of a run
// just rewrites the scene, which is then played again from the start.
package lab

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"tertulia/internal/lab/timeline"
	"tertulia/ordering/mutant"
	"tertulia/ordering/sim"
)

// Result is a scene and what happened in it.
type Result struct {
	Scene string         `json:"scene"`
	Runs  []timeline.Run `json:"runs"` // two if the scene has ordering=both: Lamport, then leader
	Step  int            `json:"step"` // after an Action, the step of its run at which it took effect
}

// NewScene returns a scene in which nothing happens yet. ordering is "lamport", "leader" or "both".
func NewScene(nodes int, ordering string) string {
	return fmt.Sprintf("nodes %d ordering=%s\n", nodes, ordering)
}

// Play plays a scene. An error names the line and the cause. A broken invariant is an event, not an error.
func Play(scene string) (Result, error) {
	if len(scene) > timeline.MaxSceneSize {
		return Result{}, fmt.Errorf("a scene can have at most %d KiB", timeline.MaxSceneSize>>10)
	}
	rules := make(map[string]mutant.Mutant)
	for _, r := range Load().Rules {
		rules[r.Name] = mutant.Mutant(cmp.Or(r.Mutant, r.Name))
	}
	result := Result{Scene: strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(scene)}
	for _, text := range variants(result.Scene) {
		run, err := sim.Record(text, rules)
		if err != nil {
			return Result{}, err
		}
		result.Runs = append(result.Runs, run)
	}
	return result, nil
}

// variants returns the scenes to play: one for each order if scene has ordering=both, or else only scene.
func variants(scene string) []string {
	before, header, after := splitHeader(scene)
	if !slices.Contains(strings.Fields(header), "ordering=both") {
		return []string{scene}
	}
	return []string{
		before + setOption(header, "ordering", "lamport") + after,
		before + setOption(header, "ordering", "leader") + after,
	}
}

// WithRule returns the scene with the named rule switched off, and all others on. rule may be empty.
func WithRule(scene, rule string) (string, error) {
	if rule != "" && !slices.ContainsFunc(Load().Rules, func(r Rule) bool { return r.Name == rule }) {
		return "", fmt.Errorf("no rule is called %.40q", rule)
	}
	before, header, after := splitHeader(scene)
	if header == "" {
		return scene, nil // Play explains what is wrong
	}
	return before + setOption(header, "mutant", rule) + after, nil
}

// splitHeader splits a scene around its header, the command that creates the room. The header excludes a comment on
// its line, and is "" if the scene has no such command.
func splitHeader(scene string) (before, header, after string) {
	pattern := regexp.MustCompile(`(?:^|[\r\n])[\t\pZ]*((?:nodes|room)\b[^#\r\n]*[^#\s])`)
	at := pattern.FindStringSubmatchIndex(scene)
	if at == nil {
		return scene, "", ""
	}
	start, end := at[2], at[3]
	return scene[:start], scene[start:end], scene[end:]
}

// setOption replaces key=value in a command, or removes it if value is empty.
func setOption(command, key, value string) string {
	option := regexp.MustCompile(`[\s\pZ]+` + key + `=("[^"]*"|[^\s\pZ]*)`)
	command = option.ReplaceAllString(command, "")
	if value == "" {
		return command
	}
	return command + " " + key + "=" + value
}
