package use

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"tertulia/api/apitest"
	"tertulia/cli/internal/command"
	"tertulia/internal/convert/chatexport"
)

func TestImportReportsAuthorsAmbiguousDatesAndMissingFiles(t *testing.T) {
	const doubtful = "03/04/2023, 10:00 - Ana: hi\n03/04/2023, 10:01 - Bob: <Media omitted>\n"
	for _, c := range []struct {
		content, flag string
		status        int
		out           string
		told          []string
	}{
		{"[14/11/2023, 22:13:20] Ana: Good morning\r\n[14/11/2023, 22:14:20] Bob: Hello\r\n", "--json", 0, "Ana, Bob", nil},
		{doubtful, "--json", 0, "Ana", []string{"03/04/2023 was read as 3 April 2023", "If the correct date is 4 March 2023, import again with --date-order mdy", "is missing 1 file"}},
		{"03/04/2023, 10:00 - Ana: hi\n", "--date-order=MDY", 0, "Ana", nil},
		{doubtful, "--date-order=us", 2, "", []string{"`dmy`, `mdy` or `ymd`"}},
		{`{"name":"not a chat"}`, "--json", 1, "", []string{"WhatsApp", "Telegram", "Slack", "jsonl"}},
	} {
		file := filepath.Join(t.TempDir(), "_chat.txt")
		if err := os.WriteFile(file, []byte(c.content), 0o600); err != nil {
			t.Fatal(err)
		}
		status, out, told := commands.Ask(t, apitest.New(), "import", file, c.flag)
		if status != c.status || !strings.Contains(out, c.out) || c.told == nil && strings.Contains(told, "date") {
			t.Errorf("%q %s: status %d, %q, %q", c.content, c.flag, status, out, told)
		}
		for _, want := range c.told {
			if !strings.Contains(told, want) {
				t.Errorf("%q %s: %q lacks %q", c.content, c.flag, told, want)
			}
		}
	}
	if status, _, told := commands.Ask(t, apitest.New(), "import", filepath.Join(t.TempDir(), "none")); status != 1 || !strings.Contains(told, "does not exist") {
		t.Error(status, told)
	}
}

func TestDateOrderPromptRepeatsUntilAnswered(t *testing.T) {
	doubt := &chatexport.DateAmbiguity{Written: "3/4/23", Readings: [2]chatexport.Reading{
		{Order: chatexport.DayFirst, Day: time.Date(2023, 4, 3, 0, 0, 0, 0, time.UTC)}, {Order: chatexport.MonthFirst, Day: time.Date(2023, 3, 4, 0, 0, 0, 0, time.UTC)},
	}}
	var asked bytes.Buffer
	order, err := askOrder(t.Context(), command.Env{In: strings.NewReader("\n2\n"), Err: &asked}, doubt)
	if order != chatexport.MonthFirst || err != nil || asked.String() != strings.Repeat("Does the date 3/4/23 mean (1) 3 April 2023 or (2) 4 March 2023? ", 2) {
		t.Error(order, err, asked.String())
	}
	if _, err := askOrder(t.Context(), command.Env{In: strings.NewReader(""), Err: &asked}, doubt); err == nil {
		t.Error("no answer was taken for one")
	}
}
