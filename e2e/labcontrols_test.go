//go:build e2e

package e2e

import (
	"encoding/xml"
	"strings"
	"testing"
)

const oneMessageScene = "nodes 3 ordering=lamport\nslow n1>n3 40ms\nsay n1 \"A\"\nfinish\n"

func TestLabShowsInvariantViolationWhenRuleIsSwitchedOff(t *testing.T) {
	p := openLab(t, "lamport")
	p.sees(labSound)
	p.do("lacks", named("note", ""))
	p.clicks(button("Show the answer"))
	p.sees(named("note", ""))
	p.clicks(labSwitch, labJump)
	p.sees(labCaption("is broken"), labWhy.with(wording("It promises")), labWhy.with(wording("Position 1 at")))
	if n := ask[int](p.webPage, "count", buttonFrom("⚠")); n != 2 {
		t.Errorf("the cards mark %d diverging messages, want 2", n)
	}
	p.clicks(button("Switch a rule off"), buttonFrom("All rules on"))
	p.sees(labSound)
	p.clicks(button("Switch a rule off"), openDialog.with(saying("button", "own clock has passed")))
	p.sees(labJump)
	p.clicks(labSwitch)
	p.sees(labSound)
}

func TestTheLabStepsByButtonsAndKeys(t *testing.T) {
	p := openLab(t, sceneFile(t, oneMessageScene))
	first, second, last := labCaption("The nodes are ready"), labCaption("n1 writes A"), labCaption("The scene ends")
	shows := []part{second, first, last, first}
	for i, key := range []string{"ArrowRight", "ArrowLeft", "End", "Home"} {
		p.do("press", key)
		p.sees(shows[i])
	}
	p.clicks(button("To the start")) // Space must not repeat this click.
	p.do("press", "Space")
	p.sees(button("Pause"))
	p.do("press", "Space")
	p.sees(button("Play"))
	p.do("press", "Home")
	for i, name := range []string{"Step forward", "Step back", "To the end", "To the start"} {
		p.clicks(button(name))
		p.sees(shows[i])
	}
	p.do("lacks", labDiagram.with(button("")))
	p.clicks(button("Speed 1×"), button("Speed 2×"), button("Speed 4×"), button("Play"))
	p.sees(last, button("Play"), saying("group", "sends ACK"))
	p.clicks(named("checkbox", "ACKs"))
	p.do("lacks", saying("group", "sends ACK"))

	p.do("fill", named("slider", "Step"), "1")
	p.sees(second)
	p.do("reload")
	p.sees(second)
	p.stepsTo(labCaption("n1 sends A to n2 and n3."))
}

func TestLabScrollsToEarliestEventsOfLongRun(t *testing.T) {
	p := openLab(t, sceneFile(t, oneMessageScene+strings.Repeat("say n2 \"B\"\nfinish\n", 8)))
	p.clicks(button("To the end"))
	written, final := labDiagram.with(button("A at n1")), labMessage("n1", "Final", "A")
	p.do("lacks", written)
	p.do("evaluate", `void document.querySelector(".scroller").scrollTo(0, 0)`)
	p.do("seesInView", written)
	p.clicks(button("Step back"))
	p.do("lacks", written)
	p.do("lacks", final)
	p.clicks(labCard("n1").with(button("+4")))
	p.sees(final)
}

func TestTheLabExplainsAHeldMessage(t *testing.T) {
	p := openLab(t, sceneFile(t, oneMessageScene))
	packet := labFlight("n1 → n3 A")
	p.clicks(named("checkbox", "ACKs"))
	p.stepsTo(packet)
	p.clicks(packet.with(button("Hold")))
	p.sees(labCaption("A from n1 to n3 is held"), saying("alert", "Undo brings them back"))
	p.clicks(labDiagram.with(button("A at n1")))
	p.sees(labWhy.with(saying("listitem", "missing from n2 and n3")))
	link := ask[string](p.webPage, "evaluate", `document.querySelector(".why a").href`)

	p.clicks(packet.with(button("Drop")))
	p.sees(labCaption("A from n1 to n3 is lost"))
	p.do("lacks", named("alert", ""))
	p.clicks(button("Undo"), packet.with(button("Deliver")))
	p.stepsTo(labMessage("n3", "Arrived", "A"))
	p.clicks(labMessage("n3", "Arrived", "A"), button("Step back"))
	p.sees(labWhy.with(wording("has not arrived here")))
	p.do("press", "End")
	p.sees(labWhy.with(wording("final here, at position 1")))
	p.do("evaluate", `document.querySelector('[aria-label="✓ A at n2"]').focus()`)
	p.do("press", "Enter")
	p.sees(labWhy.with(named("heading", "A at n2")))

	p.do("open", link)
	p.do("holds", `document.querySelector(":target").textContent == "What Tertulia does"`)
	p.do("holds", `["the-textbook-rules", "the-bully-election", "what-tertulia-does-1"].every(id => document.getElementById(id))`)
	p.isAccessible("the algorithms")
}

func TestLabControlsWriteMessagesAndPartitionNetwork(t *testing.T) {
	p := openLab(t, "lamport")
	p.clicks(button("New run"), named("radio", "4"), named("radio", "Leader order"), button("Run"))
	p.clicks(labCard("n4").with(button("Write")))
	p.sees(labCaption("n4 writes A"))
	p.do("fill", named("textbox", "Message to write at n1"), `<i>"é" #1</i>`)
	p.do("press", "Enter")
	p.sees(labCaption(`n1 writes <i>"é" #1</i>`))
	p.clicks(button("Wait a second"))
	p.sees(labMessage("n2", "Final", "<i>"))
	for _, action := range [][2]string{{"Freeze", "freezes"}, {"Thaw", "thaws"}, {"Crash", "crashes"}, {"Restart", "restarts"}} {
		p.clicks(labCard("n2").with(button(action[0])))
		p.sees(labCaption("n2 " + action[1]))
	}
	p.clicks(button("Partition"), named("checkbox", "n1"), button("Split the network"))
	p.sees(labCard("n1").with(wording("cut off from n2, n3, and n4")))
	p.do("reload")
	p.clicks(button("Heal"))
	p.do("lacks", labCard("n1").with(wording("cut off")))

	p.clicks(button("New run"), named("radio", "Both, side by side"), button("Run"), button("Leader order"))
	p.clicks(labCard("n1").with(button("Write")), button("To the end"))
	for _, order := range []string{"Lamport order", "Leader order"} {
		p.sees(named("region", order).with(button("✓ A at n2")), saying("heading", order+" · Packets:"))
	}
}

func TestLabSavesDiagramsAndSavesAndReopensScenes(t *testing.T) {
	p := openLab(t, "bully")
	p.clicks(button("To the end"))
	for _, layer := range []struct {
		name, packet string
		shown        bool // after the click
	}{{"Raft", "PREVOTE", true}, {"Background", "HEARTBEAT", true}, {"Bully", "COORDINATOR", false}} {
		p.clicks(button("Save and open"))
		_, before := p.download("Save the diagram")
		p.clicks(button("Close"), named("checkbox", layer.name), button("Save and open"))
		_, after := p.download("Save the diagram")
		p.do("press", "Escape")
		if strings.Contains(before, layer.packet) == layer.shown || strings.Contains(after, layer.packet) != layer.shown {
			t.Errorf("the box %s does not switch %s", layer.name, layer.packet)
		}
		must(t, xml.Unmarshal([]byte(after), new(struct {
			XMLName xml.Name `xml:"http://www.w3.org/2000/svg svg"`
		})))
	}
	p.clicks(button("Save and open"))
	saved, scene := p.download("Save the scene")
	if _, log := p.download("Save a ShiViz log"); !strings.Contains(log, `{"n1":`) {
		t.Errorf("the log has no vector clock:\n%s", log)
	}

	editor := openDialog.with(named("textbox", ""))
	p.clicks(button("Close"), button("Scene"))
	p.do("fill", editor, "nodes 2\ndance n1\n")
	p.clicks(button("Run"))
	p.sees(openDialog.with(saying("alert", "line 2")))
	p.do("fill", editor, "# My own task\nnodes 2\n")
	p.clicks(button("Run"))
	p.sees(wording("My own task"))
	p.clicks(button("Save and open"))
	p.do("lacks", labCard("n3"))
	p.do("choose", buttonFrom("Open a scene"), saved)
	p.sees(labCard("n3"))
	p.clicks(button("Scene"))
	if got := ask[string](p.webPage, "value", editor); got != scene {
		t.Errorf("the opened scene is %q, want %q", got, scene)
	}
}

func TestTheLabSaysWhenItsSecretOrServerIsMissing(t *testing.T) {
	p := openLab(t, "lamport")
	bare, _, _ := strings.Cut(p.address, "#")
	for _, address := range []string{bare, bare + "#outdated"} {
		p.openTab(p.browser, address, "en-US")
		p.sees(saying("alert", "lacks the lab's secret"))
	}
	p.do("open", p.address)
	p.sees(labDiagram)
	p.do("holds", `location.hash == ""`)
	must(t, p.server.Process.Kill())
	p.server.Wait()
	p.clicks(button("Wait a second"), button("To the end"))
	p.sees(saying("alert", "program has stopped"), labCaption("The scene ends"))
}

func TestTheLabFollowsTheWindowsLanguageAndJumpsByKeys(t *testing.T) {
	p := openLab(t, sceneFile(t, "# Who is first?\nnodes 3\nsplit n1 n2,n3\nsay n1 A\nsay n2 B\nrun 2s\nheal\nfinish\n"))
	p.sees(wording("Who is first?"))
	for key, panel := range map[string]string{"n": ".cards", "p": ".flights"} {
		p.do("press", key)
		p.do("holds", `!!document.activeElement.closest("`+panel+`")`)
	}
	p.do("press", "End")
	p.clicks(labMessage("n2", "Final", "late"))
	p.sees(labWhy.with(wording("It is late")))
	p.openTab(p.browser, strings.Replace(p.address, "#", "?lang=pt-BR#", 1), "en-US")
	p.sees(button("Salvar e abrir"))
}
