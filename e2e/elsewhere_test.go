//go:build e2e

package e2e

import (
	"strings"
	"testing"
)

// A fresh window shows the conversations of two nodes elsewhere. Both die one after the
// other, then the window does, and nothing that was written is lost or said twice.
func TestWindowFailsOverBetweenRemoteNodesAndResendsAfterCrash(t *testing.T) {
	members := peers(t, "n1", "n2", "n3")
	witness := members[2]
	w := newWindow(newDesktop(t), newMember(t, "laptop"), "")
	text := func(name, node string) string { // up to where it may be wrapped
		words, _, _ := strings.Cut(strings.Replace(label(t, name), "{{.Node}}", node, 1), "{{")
		words, _, _ = strings.Cut(words, ". ")
		return strings.TrimSpace(words)
	}
	say := func(words string) {
		w.write(words)
		w.keys("Return")
	}

	w.open()
	w.clickOn(label(t, "textDeviceHave"))
	w.clickOn(label(t, "textElsewhere"))
	w.read(label(t, "textLinks"))
	w.do("type", "--delay", "2", members[0].attachLink("--owner")+","+members[1].attachLink("--owner"))
	w.clickOn(label(t, "textElsewhereUse"))
	w.read(text("textNodeUsed", "n1"))
	say("from the laptop")
	witness.settles("lobby", "from the laptop")

	members[0].kill()
	w.read(text("textNodeNext", "n2"))
	say("after a death")
	witness.settles("lobby", "after a death")

	members[1].kill()
	w.read(text("textNodeSilent", "n2"))
	say("to nobody")
	w.read("to nobody")
	w.read(label(t, "textWrite")) // nothing is being written any more
	w.read("to nobody")
	w.cmd.Process.Kill()
	<-w.done
	w.open()
	w.read(label(t, "textNodeMissing"))
	w.picture("missing")
	members[1].up(quick...)
	w.read("to nobody")
	witness.settles("lobby", "to nobody")
	witness.say("Bob", "heard", 1)
	w.read("heard 0")
	w.picture("elsewhere")

	w.clickOn(label(t, "textSettings"))
	w.clickOnSetting(label(t, "textOwnNode"))
	w.read(label(t, "textWelcome"))
	w.close()
}
