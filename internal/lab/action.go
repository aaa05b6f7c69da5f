package lab

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"tertulia/internal/lab/timeline"
)

// Action is something that a student does after a step. The steps that followed are discarded.
type Action struct {
	Run  int `json:"run"` // index in Result.Runs
	Step int `json:"step"`
	// Do is "write" (Nodes[0], Text), "crash", "restart", "freeze", "thaw" (Nodes), "partition" (Nodes against
	// the others), "heal", "hold", "drop", "deliver" (Packet; not with ordering=both) or "wait" (one second).
	Do     string   `json:"do"`
	Nodes  []string `json:"nodes"`
	Text   string   `json:"text"`
	Packet int      `json:"packet"`
}

// Act cuts a scene off after the action's step, appends the action, and plays the new scene. Comment lines
// from the discarded part move to the end.
func Act(scene string, a Action) (Result, error) {
	old, err := Play(scene)
	if err != nil {
		return Result{}, err
	}
	if !hasStep(old.Runs, a.Run, a.Step) {
		return Result{}, errors.New("the run has no such step")
	}
	run := &old.Runs[a.Run]
	if run.Stopped && a.Step >= len(run.Steps)-2 {
		return Result{}, errors.New("the run has stopped at a broken invariant; step back first")
	}
	command, err := a.command(run)
	if err != nil {
		return Result{}, err
	}
	lines := append(linesUpTo(old.Scene, run, a.Step), command)
	discarded := strings.Split(old.Scene, "\n")[len(lines)-1:]
	comments := slices.DeleteFunc(discarded, func(line string) bool {
		return !strings.HasPrefix(strings.TrimSpace(line), "#")
	})
	rewritten := slices.Concat(lines, []string{"finish"}, comments)
	result, err := Play(strings.Join(rewritten, "\n") + "\n")
	if err != nil {
		return Result{}, err
	}
	for i, step := range result.Runs[a.Run].Steps {
		if step.Line <= len(lines) {
			result.Step = i
		}
	}
	return result, nil
}

// hasStep reports whether the indexes of a run and of a step in it are in range.
func hasStep(runs []timeline.Run, run, step int) bool {
	if run < 0 || run >= len(runs) {
		return false
	}
	return step >= 0 && step < len(runs[run].Steps)
}

// linesUpTo returns the lines of a scene that plays run up to the given step and no further.
func linesUpTo(scene string, run *timeline.Run, step int) []string {
	lines := strings.Split(scene, "\n")[:run.Steps[step].Line]
	last := len(lines) - 1
	verb := strings.Fields(lines[last])[0]
	if !slices.Contains([]string{"at", "run", "until", "expect", "finish"}, verb) {
		return lines // the command takes no time
	}
	endsWait := func(e timeline.Event) bool { return e.Kind == timeline.Waited }
	for _, s := range run.Steps[:step+1] {
		if s.Line == len(lines) && slices.ContainsFunc(s.Events, endsWait) {
			return lines // the command has ended
		}
	}
	ms := timeAfter(run, step)
	at := time.Duration(math.Round(ms * float64(time.Millisecond)))
	lines[last] = "at " + at.String()
	return lines
}

// timeAfter returns a time, in milliseconds, at which a step has happened. It rounds the time of the step up to a
// whole millisecond or microsecond, if the result is still before the next step.
func timeAfter(run *timeline.Run, step int) float64 {
	ms := run.Steps[step].Time
	isLast := step+1 == len(run.Steps)
	for _, unitsPerMs := range []float64{1, 1000} {
		rounded := math.Ceil(ms*unitsPerMs) / unitsPerMs
		if isLast || rounded < run.Steps[step+1].Time {
			return rounded
		}
	}
	return ms
}

// command returns the action as a line of a scene.
func (a *Action) command(run *timeline.Run) (string, error) {
	others := slices.DeleteFunc(slices.Clone(run.Nodes), func(n string) bool { return slices.Contains(a.Nodes, n) })
	if len(others)+len(a.Nodes) != len(run.Nodes) {
		return "", errors.New("the run has no such node")
	}
	nodes := strings.Join(a.Nodes, ",")
	switch a.Do {
	case "write":
		escape := strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", " ", "\r", " ")
		return "say " + nodes + ` "` + escape.Replace(a.Text) + `"`, nil
	case "crash":
		return "kill " + nodes, nil
	case "restart", "freeze", "thaw":
		return a.Do + " " + nodes, nil
	case "partition":
		return "split " + nodes + " " + strings.Join(others, ","), nil
	case "heal":
		return "heal", nil
	case "wait":
		return "run 1s", nil
	case "hold", "drop", "deliver":
		name, err := packetName(run.Steps[:a.Step+1], a.Packet)
		return a.Do + " " + name, err
	}
	return "", fmt.Errorf("no action is called %.30q", a.Do)
}

// inFlight returns the packets that are in flight after the given steps, oldest first.
func inFlight(steps []timeline.Step) (packets []*timeline.Packet) {
	for _, step := range steps {
		for _, e := range step.Events {
			if e.Kind == timeline.Send {
				packets = append(packets, e.Packet)
			}
			if e.Kind == timeline.Receive || e.Kind == timeline.Lose {
				packets = slices.DeleteFunc(packets, func(p *timeline.Packet) bool { return p.ID == e.Packet.ID })
			}
		}
	}
	return packets
}

// packetName names a packet as scenes do: by link, type, and rank among such packets in flight. Unlike the
// ID, that name usually stays valid when the scene is edited or a rule is switched off.
func packetName(steps []timeline.Step, id int) (string, error) {
	count := make(map[string]int)
	for _, p := range inFlight(steps) {
		name := p.From + ">" + p.To + " " + p.Type
		count[name]++
		if count[name] > 1 {
			name = fmt.Sprint(name, " ", count[name])
		}
		if p.ID == id {
			return name, nil
		}
	}
	return "", errors.New("that packet is not in flight")
}
