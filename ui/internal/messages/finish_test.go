package messages

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/monogram"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
)

func TestCodeWrapsAtSpacesAndIsColouredIfItNamesALanguage(t *testing.T) {
	code := "if x == 12 { say(\"a // b\") } //" + strings.Repeat(" wrapped", 30) + "\n" + strings.Repeat("y", 200)
	l, _ := newListWindow(t)
	l.SetRows(rowsOf(byAna("```go\n"+code+"\n```", "```\n"+code+"\n```")), false, false)
	for row, want := range map[int]string{1: `if|12|"a // b"|// wrapped`, 2: ""} {
		var coloured []string
		whole := ""
		for _, line := range l.Shape(row).Lines {
			for _, r := range line.Runs {
				if whole += r.Text; r.Token != markup.TokenPlain {
					coloured = append(coloured, r.Text)
				}
			}
			if !strings.HasSuffix(whole, " ") && !strings.HasSuffix(whole, "wrapped") && !strings.HasSuffix(whole, "y") {
				t.Errorf("a line ends within a word: %q", whole)
			}
		}
		if got := strings.Join(coloured, "|"); !strings.HasPrefix(got, want) || (got == "") != (want == "") || whole != strings.ReplaceAll(code, "\n", "") {
			t.Errorf("row %d colours %q of %q", row, got, whole)
		}
	}
}

func TestWholeFileCardIsClickable(t *testing.T) {
	l, _ := newListWindow(t)
	ms := byAna("one", "")
	ms[1].File = &chat.File{Name: "plan.pdf", Size: 300, State: chat.FileHere}
	l.SetRows(rowsOf(ms), false, false)
	s := l.Shape(2)
	corner := l.Views[s.row.Key].Root.Position().Add(s.Top)
	for _, at := range []fyne.Position{corner.AddXY(3, 3), corner.Add(s.Bubble).SubtractXY(3, 3)} {
		if what, id, _, _ := l.SpotAt(at); what != SpotFile || id != s.row.Key {
			t.Errorf("at %v is spot %d of %q", at, what, id)
		}
	}
}

func TestAvatarsUseRoomsColourAssignmentInLightAndDarkThemes(t *testing.T) {
	l, win := newListWindow(t)
	t.Cleanup(func() { kit.Seating = nil })
	ms := byAna("Hello", "ask @Bia about it", "```go\nfor i := range 12 { // each month\n\tfmt.Println(\"month\", i)\n}\n```", "Good", "See you", "")
	ms[3].Mine, ms[4].Mine, ms[5].Kind, ms[5].Change.Who = true, true, chat.KindJoined, "Bia"
	rows := rowsOf(ms)
	rows[2].Named = markup.Mentions{Me: "Bia", Names: "Bia\n"}
	for _, look := range []string{"light", "dark"} {
		fyne.CurrentApp().Settings().SetTheme(kit.NewTheme(look, "", locale.English))
		l.Refresh()
		for c := range 2 {
			kit.Seating = monogram.ColorMap{"ana": c}
			l.SetRows(rows, false, false)
			if got := l.Views[rows[3].Key].disc.FillColor; got != kit.AvatarColors[c] {
				t.Errorf("with colour %d the face is %v", c, got)
			}
		}
		drawtest.SavePicture(t, "rows-"+look, win.Canvas().Capture())
	}
}
