//go:build e2e

package e2e

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"
)

var labSteps = flag.Int("lab-steps", 0, "how many steps of the lab a measurement takes in each direction")

const labLessons = 8

// tour visits every lesson and dialog, faults with all layers, a broken rule, and a run of seven nodes.
func (p *labPage) tour(visit func(name string)) {
	visit("start")
	for i := 1; i <= labLessons; i++ {
		p.clicks(labLesson(i))
		steps := ask[int](p.webPage, "evaluate", `Number(document.querySelector("[type=range]").max)`)
		p.do("fill", named("slider", "Step"), strconv.Itoa(steps*2/3))
		visit(fmt.Sprint("lesson-", i))
	}
	p.clicks(labLesson(7))
	p.stepsTo(labCaption("n1 writes B"))
	p.clicks(labCard("n2").with(button("Freeze")), named("checkbox", "Raft"), named("checkbox", "Background"))
	p.clicks(button("Step forward"), button("Step forward"), labMessage("n3", "Hold-back queue", "A"))
	visit("faults")
	p.clicks(named("checkbox", "Raft"), named("checkbox", "Background"))
	p.clicks(labLesson(1), labSwitch, labJump)
	visit("broken")
	for _, dialog := range []string{"New run", "Switch a rule off", "Scene", "Save and open", "Glossary", "Partition"} {
		p.clicks(button(dialog))
		visit("dialog-" + strings.Fields(dialog)[0])
		p.do("press", "Escape")
	}
	p.clicks(button("New run"), named("radio", "7"), button("Run"))
	p.clicks(labCard("n5").with(button("Write")), labCard("n1").with(button("Write")))
	p.stepsTo(labCaption("becomes final"))
	visit("seven")
}

func (p *labPage) fitsAProjector(screen string) {
	p.t.Helper()
	if size := ask[[2]int](p.webPage, "evaluate", `[document.body.scrollWidth, document.body.scrollHeight]`); size != [2]int{1280, 720} {
		p.t.Errorf("%s needs %v pixels", screen, size)
	}
	for _, pair := range ask[[]string](p.webPage, "overlaps", ".diagram:first-child :is(.mark text, .tip, .time)") {
		p.t.Errorf("%s: labels overlap: %s", screen, pair)
	}
}

func TestTheLabIsAccessibleAndFitsAProjector(t *testing.T) {
	p := openLab(t, "lamport")
	p.tour(func(screen string) {
		p.fitsAProjector(screen)
		for _, theme := range themes {
			p.do("theme", theme)
			for _, finding := range ask[[]string](p.webPage, "axe", true) {
				t.Errorf("%s, %s: %s", screen, theme, finding)
			}
		}
	})
	p.openTab(p.browser, p.address, "pt-BR")
	for i := 1; i <= labLessons; i++ {
		p.clicks(labLesson(i), button("Ir ao fim"))
		p.fitsAProjector(fmt.Sprint("Portuguese lesson ", i))
	}
	p.clicks(button("English"), button("Dark theme"))
	p.do("reload")
	p.sees(labSound)
	p.do("holds", `document.documentElement.lang == "en" && getComputedStyle(document.body).colorScheme == "dark"`)
}

func TestShotsOfTheLab(t *testing.T) {
	folder := os.Getenv("E2E_SHOTS")
	if folder == "" {
		t.Skip("make lab-shots runs it")
	}
	p := openLab(t, "lamport")
	shot := func(name string) { p.do("shot", filepath.Join(folder, name+".png")) }
	p.tour(shot)
	p.clicks(labLesson(1))
	p.stepsTo(labCaption("becomes final"))
	p.clicks(named("group", "Hold-back queue").with(button("")))
	shot("lab")
	p.clicks(labLesson(5), button("To the end"), button("Save and open"))
	p.do("download", buttonFrom("Save the diagram"), filepath.Join(folder, "bully.svg"))
	p.clicks(button("Close"), button("Show the answer"), button("Dark theme"), button("Português"))
	shot("dark-portuguese")
}

// TestMeasureLabSteps prints how long a step takes, including the paint, with all layers shown.
func TestMeasureLabSteps(t *testing.T) {
	if *labSteps == 0 {
		t.Skip("make lab-steps runs it")
	}
	t.Run("3 nodes", func(t *testing.T) { measureLabSteps(t, 3, 60, 500) })
	t.Run("7 nodes", func(t *testing.T) { measureLabSteps(t, 7, 40, 50) })
}

func measureLabSteps(t *testing.T, nodes, messages, intervalMs int) {
	t.Helper()
	var scene strings.Builder
	fmt.Fprintf(&scene, "nodes %d ordering=lamport\n", nodes)
	for i := range messages {
		fmt.Fprintf(&scene, "at %dms\nsay n%d \"M%d\"\n", intervalMs*(i+1), i%nodes+1, i)
	}
	file := sceneFile(t, scene.String()+"finish\n")
	lines, err := exec.Command(built(t, "E2E_HEADLESS"), "lab", file, "--json").Output()
	must(t, err)
	events := strings.Count(string(lines), "\n")
	if events < 2000 {
		t.Fatalf("the run has only %d events", events)
	}
	p := openLab(t, file)
	p.clicks(named("checkbox", "Raft"), named("checkbox", "Background"), button("To the end"))
	for _, key := range []string{"ArrowLeft", "ArrowRight"} {
		took := make([]time.Duration, *labSteps)
		for i := range took {
			took[i] = ask[time.Duration](p.webPage, "timeKey", key)
		}
		t.Logf("%s in a run of %d events: %s", key, events, percentiles(took))
	}
}

// labFaults steps through the open lesson, and lists what a student would miss or be confused by.
const labFaults = `(async (isFirst) => {
	const faults = new Set();
	const slider = document.querySelector("[type=range]");
	const scrolls = (box) => box.scrollHeight > box.clientHeight + 1;
	for (let step = 0; step <= Number(slider.max); step++) {
		const text = document.querySelector("main").textContent;
		if (!document.querySelector(".caption .reason")?.textContent) faults.add("no reason in step " + step);
		if (/\b(U|L-|P-)\d+\b/.test(document.querySelector("main").innerText)) faults.add("a code");
		if (isFirst && /leader|follower|\bterm |Raft|Bully/.test(text)) faults.add("leaders in the first lesson");
		if (document.querySelector(".mark.bully .count")) faults.add("a clock in an election");
		if (document.body.scrollHeight > innerHeight) faults.add("the page needs " + document.body.scrollHeight + " px");
		for (const name of [".caption", ".cards"]) if (scrolls(document.querySelector(name))) faults.add(name + " is cut off");
		dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight" }));
		await new Promise((resolve) => setTimeout(resolve));
	}
	return [...faults];
})(%t)`

func TestEachStepOfALessonGivesItsReasonAndFitsALaptop(t *testing.T) {
	p := openLab(t, "lamport")
	p.do("resize", 1366, 640)
	for i := 1; i <= labLessons; i++ {
		for _, open := range []part{labLesson(i), labSwitch} {
			p.clicks(open)
			for _, fault := range ask[[]string](p.webPage, "evaluate", fmt.Sprintf(labFaults, i == 1)) {
				t.Errorf("lesson %d, after %v: %s", i, open, fault)
			}
		}
	}
}

func TestTheLabShowsTheTextbooksClockTimeoutsAndThePacketThatMadeAMessageFinal(t *testing.T) {
	p := openLab(t, "lamport")
	p.stepsTo(labCaption("receive A from"))
	p.sees(labCaption("clock is 4; with the textbook's numbers it is max(3, 4) + 1 = 5"), labCard("n2").with(wording("textbook 5")))
	p.clicks(labLesson(5))
	p.stepsTo(labCaption("becomes final"))
	p.sees(labCaption("receive APPEND from n3"))
	p.stepsTo(labCaption("A timer runs out"))
	p.do("holds", `document.querySelector(".drawing .wait") && document.querySelector(".mark.timeout")`)
}
