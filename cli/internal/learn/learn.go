// Package learn implements `tertulia lab`, which plays scenes in the simulator and shows them in a browser or
// prints them. It uses no node and no data directory.
package learn

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/browser"
	"tertulia/cli/internal/command"
	"tertulia/client/terminal"
	"tertulia/internal/lab"
	"tertulia/internal/lab/server"
	"tertulia/internal/lab/shiviz"
)

const listHint = "See: tertulia lab --list"

type flags struct {
	list, json, shiviz, scene, print, child bool
	rule                                    string
}

// Command returns `tertulia lab`.
func Command(env command.Env) *cobra.Command {
	var f flags
	cmd := &cobra.Command{
		Use:   "lab [NAME|FILE]",
		Short: "Watch Lamport clocks and Bully elections in a simulator, and break them",
		Long: "Open a lesson or a scene file in this computer's browser. " +
			"If FILE is -, the scene is read from stdin.\n" +
			"The lab runs until you press Ctrl+C, and uses none of your data.\n" +
			"With --json or --shiviz, the exit status is 1 if an invariant was violated. " +
			"It is 2 if the scene cannot be played.",
		Example: "  tertulia lab bully\n" +
			"  tertulia lab lamport --json --break own-clock\n" +
			"  tertulia lab ties --scene > mine.scene",
	}
	set := cmd.Flags()
	set.BoolVar(&f.list, "list", false, "list the lessons, and the rules that can be switched off")
	set.StringVar(&f.rule, "break", "", "switch this `RULE` off")
	set.BoolVar(&f.json, "json", false, "print the events as JSON, one object per line")
	set.BoolVar(&f.shiviz, "shiviz", false, "print a log for ShiViz")
	set.BoolVar(&f.scene, "scene", false, "print the scene")
	set.BoolVar(&f.print, "print", false, "print the page's address without opening a browser")
	set.BoolVar(&f.child, childFlag, false, "run as a child process of the window")
	set.Lookup(childFlag).Hidden = true
	cmd.RunE = env.Action(func(ctx context.Context, args []string) error {
		if f.child {
			return serveParent(ctx, env)
		}
		name := strings.Join(args, "") // there is at most one
		if err := f.check(name); err != nil {
			return err
		}
		if f.list {
			return printCatalog(env.Out, f.json)
		}
		return run(ctx, env, f, cmp.Or(name, lab.Load().Lessons[0].Name))
	})
	return cmd
}

// check returns an error if the flags do not fit each other or the argument.
func (f flags) check(name string) error {
	var modes []string
	given := map[string]bool{
		"list":   f.list,
		"json":   f.json && !f.list,
		"shiviz": f.shiviz,
		"scene":  f.scene,
		"print":  f.print,
	}
	for mode, on := range given {
		if on {
			modes = append(modes, mode)
		}
	}
	slices.Sort(modes)
	needsScene := f.json || f.shiviz || f.scene
	switch {
	case len(modes) > 1:
		return chat.Errorf(chat.CodeInvalid, "--%s and --%s cannot be used together.", modes[0], modes[1])
	case f.list && (name != "" || f.rule != ""):
		return chat.Errorf(chat.CodeInvalid, "--list cannot be combined with a lesson, file or rule.")
	case name == "" && !f.list && needsScene:
		return chat.Errorf(chat.CodeInvalid, "--%s needs a lesson or a file.", modes[0]).WithHint(listHint)
	case f.rule != "" && !slices.ContainsFunc(lab.Load().Rules, func(r lab.Rule) bool { return r.Name == f.rule }):
		return chat.Errorf(chat.CodeInvalid, "There is no rule %q.", f.rule).WithHint(listHint)
	}
	return nil
}

// run plays a lesson or a file, and shows it as the flags say. A broken scene is thus reported in the terminal
// before any browser opens.
func run(ctx context.Context, env command.Env, f flags, name string) error {
	start, err := load(ctx, env.In, name)
	if err != nil {
		return err
	}
	if f.rule != "" {
		start.Scene, err = lab.WithRule(start.Scene, f.rule)
		if err != nil {
			return badScene(name, err)
		}
	}
	result, err := lab.Play(start.Scene)
	if err != nil {
		return badScene(name, err)
	}
	for _, rule := range lab.Load().Rules {
		first := result.Runs[0]
		inOtherOrder := rule.Ordering != "" && rule.Ordering != first.Ordering
		if len(result.Runs) == 1 && rule.Name == first.Rule && inOtherOrder {
			message := fmt.Sprintf("The rule %s only affects %s ordering, but this scene starts with %s ordering.",
				rule.Name, rule.Ordering, first.Ordering)
			env.Tell(message, "")
		}
	}
	switch {
	case f.scene:
		_, err = io.WriteString(env.Out, start.Scene)
		return err
	case f.shiviz:
		_, err = io.WriteString(env.Out, shiviz.Log(result.Runs))
	case f.json:
		err = printEvents(env.Out, result.Runs)
	default:
		return showPage(ctx, env, start, !f.print)
	}
	return cmp.Or(err, verdict(result.Runs))
}

// load returns the scene of the lesson with that name or number, or else of the file. The name "-" reads stdin.
func load(ctx context.Context, in io.Reader, name string) (server.Start, error) {
	for i, lesson := range lab.Load().Lessons {
		if name == lesson.Name || name == strconv.Itoa(i+1) {
			return server.Start{Lesson: lesson.Name, Scene: lesson.Scene}, nil
		}
	}
	if name != "-" {
		file, err := command.OpenFile(name)
		if err != nil {
			message, hint := terminal.Words(err)
			if chat.CodeOf(err) == chat.CodeNotFound {
				message, hint = fmt.Sprintf("There is no lesson or file %s.", name), listHint
			}
			return server.Start{}, &chat.Error{Code: chat.CodeInvalid, Message: message, Hint: hint}
		}
		defer file.Close()
		in = file
	}
	scene, err := command.ReadUntilDone(ctx, func() (string, error) { return server.ReadScene(in) })
	if err != nil {
		return server.Start{}, badScene(name, err)
	}
	return server.Start{Scene: scene}, nil
}

// badScene adds the file's name to err. Other commands exit with 1 for a bad file, but here that status means
// a broken invariant, so badScene returns a usage error.
func badScene(name string, err error) error {
	if name == "-" {
		name = "stdin"
	}
	message, hint := terminal.Words(err)
	return &chat.Error{Code: chat.CodeInvalid, Message: name + ": " + message, Hint: hint, Err: err}
}

// showPage prints the page's address and serves the page until ctx ends. A missing browser is not an error,
// because the user can open the address by hand.
func showPage(ctx context.Context, env command.Env, start server.Start, openBrowser bool) error {
	s, err := server.Listen(start)
	if err != nil {
		return err
	}
	served := make(chan error, 1)
	go func() { served <- s.Serve(ctx) }()
	fmt.Fprintln(env.Out, s.URL())
	env.Tell("The lab runs until you press Ctrl+C. Keep this terminal open.", "")
	if openBrowser {
		if err := browser.Open(ctx, s.OneTimeURL(), env.Getenv); err != nil {
			env.Tell(browser.Explain(err))
		}
	}
	return <-served
}
