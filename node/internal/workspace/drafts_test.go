package workspace

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
)

func TestDraftsConvergeAndKeepEveryAddedLine(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		devices := []Drafts{{}, {}, {}}
		const edits = 6
		for line := range edits {
			i := r.IntN(len(devices))
			base := string(devices[i]["room"].Text)
			devices[i].Edit("room", base, fmt.Sprintf("%s<%d>", base, line), fmt.Sprint(i), r.Int64N(5))
			devices[r.IntN(len(devices))].Merge(devices[r.IntN(len(devices))])
		}
		for changed, rounds := true, 0; changed; rounds++ {
			if rounds > 10 {
				t.Fatalf("the devices go on changing each other's draft: %v", devices)
			}
			changed = false
			for i := range 9 {
				changed = devices[i/3].Merge(devices[i%3]) || changed
			}
		}
		text := string(devices[0]["room"].Text)
		if text != string(devices[1]["room"].Text) || text != string(devices[2]["room"].Text) {
			t.Fatalf("the devices differ: %v", devices)
		}
		for line := range edits {
			if !strings.Contains(text, fmt.Sprintf("<%d>", line)) {
				t.Fatalf("%q lacks edit %d", text, line)
			}
		}
	}
}

func TestSendingADraftKeepsWhatAnotherDeviceHasAdded(t *testing.T) {
	drafts := Drafts{}
	drafts.Edit("room", "", "hello", "home", 1)
	drafts.Edit("room", "hello", "hello again", "laptop", 2)
	drafts.Edit("room", "hello", "", "home", 3)
	if got := string(drafts["room"].Text); got != "hello again" {
		t.Errorf("the draft is %q", got)
	}
}
