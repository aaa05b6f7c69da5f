package locale

import (
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

func TestNamesAreJoinedWithCommasAndLongListsAreAbbreviated(t *testing.T) {
	for want, names := range map[string][]string{
		"":                           nil,
		"Bob":                        {"Bob"},
		"Bob and Carol":              {"Bob", "Carol"},
		"Bob, Carol and Dan":         {"Bob", "Carol", "Dan"},
		"Bob, Carol, Dan and Eve":    {"Bob", "Carol", "Dan", "Eve"},
		"Bob, Carol, Dan and 2 more": {"Bob", "Carol", "Dan", "E", "F"},
	} {
		if got := English.Names(names); got != want {
			t.Errorf("textOfNames(%q) = %q, want %q", names, got, want)
		}
	}
}

func TestMergeTextShowsWhenTheMessagesArrived(t *testing.T) {
	from := time.Date(2026, 3, 2, 16, 30, 5, 0, time.Local)
	for apart, want := range map[time.Duration]string{10 * time.Second: "(16:30)", time.Minute: "(16:31)"} {
		if got := English.Merge(&chat.Merge{From: from, To: from.Add(apart), Count: 1}, DayOf(from), from); !strings.Contains(got, want) {
			t.Errorf("after %s: %q, want %s in it", apart, got, want)
		}
	}
}
