//go:build e2e

package e2e

import (
	"bytes"
	"flag"
	"fmt"
	"image"
	"image/jpeg"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

var scrolled = flag.Int("scrolled", 0, "how many messages a measurement scrolls through")

// TestMeasureTheWindow prints the memory of the window and of the toolkit's empty one. The window pages from the
// newest message to the oldest, and shows every page with its photos.
func TestMeasureTheWindow(t *testing.T) {
	const rest = 10 * time.Second
	if *scrolled == 0 {
		t.Skip("-scrolled 2000 runs it")
	}
	w := newWindow(newDesktop(t), newMember(t, "ana"), "")
	empty := exec.Command(built(t, "E2E_EMPTY"))
	empty.Env = append(cleanEnv(), "DISPLAY="+w.display, "HOME="+w.home)
	beside(t, empty)
	w.do("search", "--sync", "--onlyvisible", "--name", "^empty$")
	w.open("--bootstrap")
	w.introduce("Ana")
	w.shows("lobby")
	w.fill(*scrolled)
	w.calm()
	w.close() // writing is not what is measured
	w.open()
	w.shows("lobby")
	w.keys("ctrl+End")
	w.read(fmt.Sprintf("(%d)", *scrolled))
	w.calm()

	pid := w.cmd.Process.Pid
	report := func(when string) {
		ours, theirs := memory(t, pid), memory(t, empty.Process.Pid)
		t.Logf("%s: %d MB above the empty window; %d resident (%d anonymous, peak %d) against %d (%d anonymous)", when, ours-theirs,
			ours, memoryOf(t, pid, "RssAnon:"), memoryOf(t, pid, "VmHWM:"), theirs, memoryOf(t, empty.Process.Pid, "RssAnon:"))
	}
	report("opened")
	drawing := func() (d time.Duration) { // the processor time of the main thread
		stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/schedstat", pid))
		must(t, err)
		fmt.Sscan(string(stat), &d)
		return d
	}
	before, drawn, pages, sum := spent(t, pid), drawing(), 0, 0
	for top := w.topNumber(); top != 1; pages++ {
		w.keys("Prior")
		was := top
		eventually(t, "an older page", func() bool {
			top = w.topNumber()
			return top != was
		})
		w.calm()
		sum += memory(t, pid)
	}
	report("scrolled")
	t.Logf("%d pages took %.1f s of the processor, %.1f s in the main thread, with %d MB resident on average", pages,
		(spent(t, pid) - before).Seconds(), (drawing() - drawn).Seconds(), sum/max(pages, 1))
	time.Sleep(rest)
	report("rested")
	w.picture("oldest")
	w.close()
}

// fill writes messages into the lobby that begin with their number. Every twentieth has a photo.
func (w *window) fill(count int) {
	t, dice := w.screen.t, rand.New(rand.NewPCG(1, 2))
	photos := [][]byte{grainyJPEG(t, 4000, 3000), grainyJPEG(t, 1600, 1200), grainyJPEG(t, 1200, 1600), grainyJPEG(t, 1920, 1080)}
	words := strings.Fields(`the a we you and of to on is not will bring meet harbour tomorrow workshop Saturday kitchen
		because perhaps train tickets garden photos everybody remember amanhã reunião coração obrigado already late`)
	extras := []string{"**important**", "_really_", "`make run`", "👍", "🎉", "https://example.org/plan", "привет", "שלום"}
	drafts := make([]chat.Draft, count)
	for i := range drafts {
		d := chat.Draft{Room: "lobby", Username: []string{"Ana", "Bruno", "Mei"}[dice.IntN(3)], Text: fmt.Sprintf("(%d)", i+1)}
		for range 2 + dice.IntN(1+dice.IntN(40)) {
			d.Text += " " + words[dice.IntN(len(words))]
		}
		if dice.IntN(5) == 0 {
			d.Text += " " + extras[dice.IntN(len(extras))]
		}
		if i%20 == 2 {
			var err error
			d.File, err = w.node.AddFile(t.Context(), fmt.Sprint(i, ".jpg"), bytes.NewReader(photos[i/20%len(photos)]), chat.FileOptions{})
			must(t, err)
		}
		drafts[i] = d
	}
	for some := range slices.Chunk(drafts, 100) {
		for _, outcome := range w.node.SendAll(t.Context(), some) {
			must(t, outcome.Err)
		}
	}
	w.settles("lobby", drafts[count-1].Text)
}

// grainyJPEG returns a picture that takes about as many bytes as a photo of its size.
func grainyJPEG(t *testing.T, width, height int) []byte {
	p, dice := image.NewYCbCr(image.Rect(0, 0, width, height), image.YCbCrSubsampleRatio420), rand.New(rand.NewPCG(3, 4))
	for i := range p.Y {
		p.Y[i] = byte(60 + (i%width+i/width)/8%120 + dice.IntN(20))
	}
	for i := range p.Cb {
		p.Cb[i], p.Cr[i] = byte(64+i*128/len(p.Cb)), byte(64+i%p.CStride*128/p.CStride)
	}
	var file bytes.Buffer
	must(t, jpeg.Encode(&file, p, &jpeg.Options{Quality: 85}))
	return file.Bytes()
}

// topNumber returns the lowest number of a message in view.
func (w *window) topNumber() (top int) {
	for _, word := range w.words() {
		var n int
		if _, err := fmt.Sscanf(word.Text, "(%d)", &n); err == nil && (top == 0 || n < top) {
			top = n
		}
	}
	return top
}

// calm waits until no thread of the window wants the processor, at three looks in a row that span a frame.
func (w *window) calm() {
	runs := func(thread string) bool {
		stat, _ := os.ReadFile(thread) // nothing if the thread has ended
		return bytes.Contains(stat, []byte(") R "))
	}
	eventually(w.screen.t, "a window with nothing to do", func() bool {
		threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/stat", w.cmd.Process.Pid))
		for range 3 {
			if time.Sleep(10 * time.Millisecond); slices.ContainsFunc(threads, runs) {
				return false
			}
		}
		return true
	})
}
