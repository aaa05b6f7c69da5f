package main

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
)

// The client id of a message is its text, here.

func said(texts ...string) (lines string) {
	for _, text := range texts {
		lines += fmt.Sprintf(`{"text":%q,"client_id":%q}`+"\n", text, text)
	}
	return lines
}

func sent(text, id string) string {
	return fmt.Sprintf(`{"event":"sent","client_id":%q,"id":%q}`+"\n", text, id)
}

func attached(index int) string {
	return fmt.Sprintf(`{"event":"attached","final_index":%d}`+"\n", index)
}

func tentative(id, sender, text string) string {
	return fmt.Sprintf(`{"event":"message","id":%q,"origin":%q,"sender":%q,"text":%q,"client_id":%[4]q,"state":"tentative"}`+"\n",
		id, id[:2], sender, text)
}

func final(id, sender, text string, index int) string {
	return strings.Replace(tentative(id, sender, text), `"tentative"`, fmt.Sprintf(`"final","index":%d,"order_hash":%q`, index, hash(index)), 1)
}

func hash(index int) string { return fmt.Sprintf("%064d", index) }

var (
	made   = fmt.Sprintf(`{"event":"system","id":"n1/1","origin":"n1","state":"final","index":1,"order_hash":%q}`+"\n", hash(1))
	first  = final("n1/2", "ana", "a1", 2)
	answer = final("n2/1", "bob", "b1", 3)
	second = final("n1/3", "ana", "a2", 4)
	third  = final("n1/4", "ana", "a3", 5)
	list   = made + first + answer + second + third
)

// sound is a record of two members that keeps every rule. The first process of Ana's
// client was killed; the second handed in the newest message once more.
func sound() map[string]string {
	return map[string]string{
		"n1.ana.01.in":  said("a1", "a2"),
		"n1.ana.01.out": attached(1) + sent("a1", "n1/2") + tentative("n1/2", "ana", "a1") + first + answer + sent("a2", "n1/3") + `{"event":"mess`,
		"n1.ana.02.in":  said("a2", "a3"),
		"n1.ana.02.out": attached(3) + sent("a2", "n1/3") + second + sent("a3", "n1/4") + third,
		"n2.bob.01.in":  `{"text":"b1","client_id":"b1","file":"a path"}` + "\n",
		"n2.bob.01.out": attached(0) + made + sent("b1", "n2/1") + tentative("n1/2", "ana", "a1") + first + answer + second + third,
		"n2.01.history": made + first + answer,
		"n1.end":        list,
		"n2.end":        list,
		"files/sent/b1": "some bytes",
		"files/n1/b1":   "some bytes",
		"files/n2/b1":   "some bytes",
		"schedule":      "for people\n",
	}
}

func judged(t *testing.T, files map[string]string) (says, breach string) {
	t.Helper()
	dir := make(fstest.MapFS)
	for name, text := range files {
		dir[name] = &fstest.MapFile{Data: []byte(text)}
	}
	r, err := read(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, rule := range rules {
		if breach = rule.check(r); breach != "" {
			return rule.statement, breach
		}
	}
	return "", ""
}

func TestValidRecordViolatesNoRule(t *testing.T) {
	if says, breach := judged(t, sound()); says != "" {
		t.Errorf("%s\n%s", says, breach)
	}
}

func TestEveryRuleDetectsAndReportsItsViolation(t *testing.T) {
	caught := make(map[string]bool)
	for _, m := range []struct {
		files         string // whose names contain this
		before, after string
		rule          string // how it begins
		named         string // in the breach
	}{
		{"n2.01.history", `"text":"a1"`, `"text":"A1"`, "What is final at a member never", "n2.01.history:2"},
		{"n2.01.history", hash(3), hash(33), "What is final at a member never", "n2.01.history:3"},
		{"n2.", `"id":"n1/3"`, `"id":"n1/9"`, "All members have the same list", "n1/9"},
		{".", `"id":"n1/3"`, `"id":"n1/2"`, "A message has one place", `"a2"`},
		{".", hash(3), hash(2), "Each place in the list has an order hash", "n2/1"},
		{"n2.end", third, "", "In the end all members have", "n1 has 5 lines, n2 has 4"},
		{"end", third, "", "In the end all members have", "n1/4"},
		{"end", answer, "", "In the end all members have", "n1/3"},
		{"n2.bob.01.out", answer, "", "A client hears what is final", "n2.bob.01.out:6"},
		{"n2.bob.01.out", answer, answer + answer, "A client hears what is final", "n2.bob.01.out:7"},
		{"n1.ana.02.out", attached(3), attached(2), "A client hears what is final", "n1.ana.02.out:3"},
		{"n1.ana.01.out", answer, answer + tentative("n2/1", "bob", "b1"), "A client hears a message as tentative", "n2/1"},
		{"n2.bob.01.in", "b1", "b2", "Nothing appears", `"b1" of bob`},
		{".", `"sender":"bob"`, `"sender":"ana"`, "Nothing appears", `"b1" of ana`},
		{".", `"client_id":"a3"`, `"client_id":"a2"`, "A client id stands for one", `"a3"`},
		{"n1.ana.02.out", sent("a2", "n1/3"), sent("a2", "n1/4"), "A client id stands for one", "n1/3"},
		{"n1.ana.02.out", sent("a3", "n1/4"), "", "What a client was handed", `"a3"`},
		{"n1.ana.02.out", sent("a3", "n1/4"), `{"event":"error","client_id":"a3"}` + "\n", "What was refused", `"a3"`},
		{"n1.ana.02.out", sent("a3", "n1/4"), sent("a3", "n1/5"), "A message that was reported", "n1/5"},
		{"n1.ana.01.in", said("a1", "a2"), said("a2", "a1"), "The messages of one author", `"a1"`},
		{"files/n2/b1", "some", "Some", "The file of a message", "n2 has other bytes"},
	} {
		files := sound()
		for name, text := range files {
			if strings.Contains(name, m.files) {
				files[name] = strings.ReplaceAll(text, m.before, m.after)
			}
		}
		says, breach := judged(t, files)
		caught[says] = true
		if !strings.HasPrefix(says, m.rule) || !strings.Contains(breach, m.named) {
			t.Errorf("%s → %s in %s: named is %q\n%s", m.before, m.after, m.files, says, breach)
		}
	}
	for _, rule := range rules {
		if !caught[rule.statement] {
			t.Errorf("no mistake breaks this rule: %s", rule.statement)
		}
	}
}

func TestMissingFileIsReportedAsViolation(t *testing.T) {
	files := sound()
	delete(files, "files/n1/b1")
	if says, breach := judged(t, files); !strings.HasPrefix(breach, "n1 lacks the file of n2/1") {
		t.Errorf("%s\n%s", says, breach)
	}
}

func TestRefusedMessageMayAppearOutOfSendOrder(t *testing.T) {
	files := sound()
	files["n1.ana.01.in"] = strings.ReplaceAll(files["n1.ana.01.in"], said("a1", "a2"), said("a2", "a1"))
	files["n1.ana.01.out"] = `{"event":"error","client_id":"a2"}` + "\n" + files["n1.ana.01.out"]
	if says, breach := judged(t, files); says != "" {
		t.Errorf("%s\n%s", says, breach)
	}
}

func TestUnfinishedRecordIsRejected(t *testing.T) {
	if _, err := read(fstest.MapFS{"n1.01.history": {Data: []byte(made)}}); err == nil {
		t.Error("it was read")
	}
}
