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
	if a.Run < 0 || a.Run >= len(old.Runs) || a.Step < 0 || a.Step >= len(old.Runs[a.Run].Steps) {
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
	comments := slices.DeleteFunc(strings.Split(old.Scene, "\n")[len(lines)-1:], func(line string) bool {
		return !strings.HasPrefix(strings.TrimSpace(line), "#")
	})
	result, err := Play(strings.Join(slices.Concat(lines, []string{"finish"}, comments), "\n") + "\n")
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

// linesUpTo returns the lines of a scene that plays run up to the given step and no further.
func linesUpTo(scene string, run *timeline.Run, step int) []string {
	lines := strings.Split(scene, "\n")[:run.Steps[step].Line]
	last := len(lines) - 1
	if !slices.Contains([]string{"at", "run", "until", "expect", "finish"}, strings.Fields(lines[last])[0]) {
		return lines // the command takes no time
	}
	for _, s := range run.Steps[:step+1] {
		if s.Line == len(lines) && slices.ContainsFunc(s.Events, func(e timeline.Event) bool { return e.Kind == timeline.Waited }) {
			return lines // the command has ended
		}
	}
	ms := run.Steps[step].Time
	for _, perMs := range []float64{1, 1000} { // prefer a round time, if no step comes before it
		if round := math.Ceil(ms*perMs) / perMs; step+1 == len(run.Steps) || round < run.Steps[step+1].Time {
			ms = round
			break
		}
	}
	lines[last] = "at " + time.Duration(math.Round(ms*float64(time.Millisecond))).String()
	return lines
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
