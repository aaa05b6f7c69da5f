package weeks

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strconv"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
)

var (
	firstSeed  = flag.Uint64("from", 1, "the first seed of TestWeeks, TestLongRotas and TestYears")
	seedCount  = flag.Uint64("seeds", 2, "the number of seeds that each of those tests plays")
	shiftCount = flag.Int("shifts", 0, "the number of shifts up to which TestSmallRotas plays all rotas; 0 plays a sample")
	replays    = flag.Int("shorten", 100, "the number of replays to spend on shortening a story that fails")
	storyFile  = flag.String("story", "", "the file that TestStory plays")
	logLevel   = flag.String("log", "", "the level of the nodes' logs in TestStory, such as debug")
)

func TestWeeks(t *testing.T) {
	t.Parallel()
	for seed := *firstSeed; seed < *firstSeed+testenv.Rounds(*seedCount); seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			checkStory(t, plan(seed))
		})
	}
}

func TestLongRotas(t *testing.T) {
	t.Parallel()
	for seed := *firstSeed; seed < *firstSeed+testenv.Rounds(*seedCount); seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			checkStory(t, planRota(seed))
		})
	}
}

func TestSmallRotas(t *testing.T) {
	t.Parallel()
	const shiftsInCommon = 2 // longer rotas are branches of these, because a story with branches runs on one processor
	rotas := smallRotas(min(*shiftCount, shiftsInCommon))
	if *shiftCount == 0 {
		rotas = []smallRota{{order: chat.Lamport, shifts: []pair{{"cai", "bob"}, {"cai", "dee"}}}}
	}
	for _, rota := range rotas {
		t.Run(rota.String(), func(t *testing.T) {
			t.Parallel()
			checkStory(t, rota.story(*shiftCount))
		})
	}
}

// checkStory plays a story. If the story fails, checkStory shortens it, and saves it with its trace.
func checkStory(t *testing.T, s story) {
	t.Helper()
	failed := playInProcess(t, s)
	if failed == nil {
		return
	}
	s, failed = shortenFailure(t, s, failed)
	saved := filepath.Join(t.ArtifactDir(), path.Base(t.Name()))
	writeFile(t, saved+".story", s.String())
	writeFile(t, saved+".trace", failed.trace)
	t.Errorf("%s\nTo play this story again: make weeks STORY=%s.story\n%s", failed.summary, saved, s)
}

// Each story in testdata reproduces a fault that is fixed. The stories of rotas are short, and the others are long tests.
func TestSavedRegressionStoriesPass(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	pattern := "testdata/rota-*.story"
	if testenv.Long() {
		pattern = "testdata/*.story"
	}
	files, err := filepath.Glob(pattern)
	if err != nil || len(files) == 0 {
		t.Fatal("no stories:", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			if failed := playInProcess(t, parseStory(t, readFile(t, file))); failed != nil {
				t.Error(failed.trace)
			}
		})
	}
}

func TestStory(t *testing.T) {
	if *storyFile == "" {
		t.Skip("the other tests run this one in a process of its own, with -story")
	}
	s := parseStory(t, readFile(t, *storyFile))
	go panicOnHang(t.Context())
	synctest.Test(t, func(t *testing.T) { newWorld(t).play(s) })
}

// observations counts the calls of world.observe.
var observations atomic.Uint64

// panicOnHang prints all goroutines if virtual time stands still. That happens if a goroutine spins, or waits for a
// mutex whose holder waits for a timer.
func panicOnHang(ctx context.Context) {
	for {
		before := observations.Load()
		select {
		case <-ctx.Done():
			return
		case <-time.After(30 * time.Second):
		}
		if observations.Load() == before {
			debug.SetTraceback("all")
			panic("virtual time stands still")
		}
	}
}

func readFile(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func writeFile(t *testing.T, file, text string) {
	t.Helper()
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// failure describes a story that failed.
type failure struct {
	promise string // empty after a panic or a hang
	steps   int    // how many steps were played
	summary string
	trace   string // the steps with their times, and what the devices showed at the end
}

var brokenPromise = regexp.MustCompile(`after step (\d+), this promise is broken: (.*)\n.*`)

// playInProcess plays a story in a new process, and returns nil if it passes. The process contains a panic or a hang,
// and starts without libp2p's global sequence number, which holds the latest date of any earlier story.
func playInProcess(t *testing.T, s story) *failure {
	t.Helper()
	return playWith(t, s, os.Args[0])
}

// playWith is like playInProcess, for another build of these tests and additional environment variables.
func playWith(t *testing.T, s story, program string, env ...string) *failure {
	t.Helper()
	dir := t.TempDir()
	file := filepath.Join(dir, "story")
	writeFile(t, file, s.String())
	child := exec.CommandContext(t.Context(), program, "-test.run=^TestStory$", "-test.v", "-story", file)
	// One thread is faster than several, because virtual time advances only when all goroutines wait.
	child.Env = append(os.Environ(), "GOMAXPROCS=1", "GOGC=400", "TMPDIR="+dir)
	child.Env = append(child.Env, env...)
	output, err := child.CombinedOutput()
	if err == nil {
		return nil
	}
	trace := string(output) + err.Error()
	failed := &failure{steps: len(s), summary: trace, trace: trace}
	if match := brokenPromise.FindStringSubmatch(trace); match != nil {
		failed.summary = match[0]
		failed.steps, _ = strconv.Atoi(match[1])
		failed.promise = match[2]
	}
	return failed
}

// shortenFailure returns a part of s that breaks the same promise, and the failure of that part.
func shortenFailure(t *testing.T, s story, failed *failure) (story, *failure) {
	t.Helper()
	if failed.promise == "" { // each replay of a hang would take a minute
		return s, failed
	}
	s = s[:failed.steps].straightened().shorten(*replays, func(shorter story) bool {
		again := playInProcess(t, shorter)
		if again == nil || again.promise != failed.promise {
			return false
		}
		failed = again
		return true
	})
	return s, failed
}
