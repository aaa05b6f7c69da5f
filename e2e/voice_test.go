//go:build e2e

package e2e

import (
	"encoding/binary"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"tertulia/internal/locale/phrase"
	"tertulia/ui"
)

// soundServer is a private PulseAudio with two null sinks. What is played into "mouth" comes out of the default microphone.
type soundServer struct {
	t   *testing.T
	env []string
}

func newSoundServer(t *testing.T) *soundServer {
	t.Helper()
	dir, err := os.MkdirTemp("", "pulse") // a socket's path must be short
	must(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	return &soundServer{t, []string{"PULSE_SERVER=unix:" + dir + "/socket", "PULSE_RUNTIME_PATH=" + dir, "PULSE_STATE_PATH=" + dir, "PULSE_COOKIE=" + dir + "/cookie"}}
}

func (s *soundServer) command(name string, args ...string) *exec.Cmd {
	cmd := exec.Command(findTool(s.t, name), args...)
	cmd.Env = append(slices.Clone(s.env), "HOME="+s.t.TempDir(), "LC_ALL=C", "DBUS_SESSION_BUS_ADDRESS=unix:path=/nonexistent", "DBUS_SYSTEM_BUS_ADDRESS=unix:path=/nonexistent")
	return cmd
}

func (s *soundServer) run(name string, args ...string) string {
	s.t.Helper()
	out, err := s.command(name, args...).Output()
	must(s.t, err)
	return string(out)
}

func (s *soundServer) background(name string, args ...string) (stop func()) {
	s.t.Helper()
	cmd := s.command(name, args...)
	must(s.t, cmd.Start())
	stop = func() {
		cmd.Process.Signal(os.Interrupt)
		cmd.Wait()
	}
	s.t.Cleanup(stop)
	return stop
}

func (s *soundServer) start() (stop func()) {
	s.t.Helper()
	stop = s.background("pulseaudio", "-n", "--exit-idle-time=-1", "--disable-shm", "--realtime=no", "--high-priority=no",
		"-L", "module-null-sink sink_name=mouth norewinds=1", "-L", "module-null-sink sink_name=ear norewinds=1",
		"-L", "module-native-protocol-unix auth-anonymous=1 socket="+strings.TrimPrefix(s.env[0], "PULSE_SERVER=unix:"))
	eventually(s.t, "PulseAudio answers", func() bool { return s.command("pactl", "set-default-sink", "ear").Run() == nil })
	s.run("pactl", "set-default-source", "mouth.monitor")
	return stop
}

// idle waits until no program but pactl is connected.
func (s *soundServer) idle() {
	s.t.Helper()
	eventually(s.t, "no audio device is held", func() bool { return strings.Count(s.run("pactl", "list", "short", "clients"), "\n") == 1 })
}

// speech returns a WAV file with the sentence, spoken so many times.
func (s *soundServer) speech(times int) string {
	path := filepath.Join(s.t.TempDir(), "speech.wav")
	s.run("espeak-ng", "-w", path, strings.Repeat("The meeting moves to Thursday at seven. ", times))
	return path
}

// loudness returns the energy of 16-bit samples.
func loudness(raw string) (sum float64) {
	for b := []byte(raw); len(b) >= 2; b = b[2:] {
		sum += math.Pow(float64(int16(binary.LittleEndian.Uint16(b)))/(1<<15), 2)
	}
	return sum
}

// heard has a terminal save the file of a message, and returns its loudness according to opusdec.
func (s *soundServer) heard(by *process, text string) float64 {
	s.t.Helper()
	id := by.expect("the voice message", 1, says(text)).ID
	path := by.getFile(id)
	by.untilFile(id, "here")
	return loudness(s.run("opusdec", "--quiet", "--rate", "48000", path, "-"))
}

// toneWAV returns a WAV file with two seconds of a tone.
func toneWAV(t *testing.T) string {
	path := filepath.Join(t.TempDir(), "tone.wav")
	run(t, "", findTool(t, "sox"), "-n", "-b", "16", path, "synth", "2", "sine", "440")
	return path
}

// savedOgg saves the file of the lobby's message with a text, checks that it is Ogg, and returns its path.
func (m *member) savedOgg(text string) string {
	m.t.Helper()
	id, c := m.settles("lobby", text).ID, m.attach(m.name)
	defer c.kill()
	path := c.getFile(id)
	c.untilFile(id, "here")
	if data := string(contents(m.t, path)); !strings.HasPrefix(data, "OggS") {
		m.t.Errorf("the file begins with %.8q", data)
	}
	return path
}

// hasVoice checks that m has a voice message of [toneWAV] in its place, with its duration and the bytes of ogg.
func (m *member) hasVoice(sent line, ogg string) {
	m.t.Helper()
	got := m.settles("lobby", sent.Text)
	if file, _ := got.File.(map[string]any); file["duration"] != 2.0 || got.Hash != sent.Hash {
		m.t.Errorf("%s reads the voice message as %+v", m.name, got)
	}
	sameBytes(m.t, ogg, m.savedOgg(sent.Text))
}

func TestAPersonRecordsHearsAndSendsAVoiceMessage(t *testing.T) {
	sound, other := newSoundServer(t), newMember(t, "n1")
	w := newWindow(newDesktop(t), newMember(t, "ana"), "")
	// ALSA gets an empty configuration, so that the window cannot fall back to this computer's real devices.
	w.env = append(slices.Clone(sound.env), "ALSA_CONFIG_PATH=/dev/null")
	w.open("--join", other.up("--bootstrap").Invite)
	w.write("Ana")
	w.keys("Return")
	w.shows("lobby")
	bruno := other.attach("Bruno")

	w.clickOn(phrase.VoiceRecord)
	w.read("No microphone was found")
	w.keys("Escape")
	sound.start()

	w.clickOn(phrase.VoiceRecord)
	w.read("0:01")
	w.clickOn(phrase.VoiceDiscard)
	sound.idle()

	speech := sound.speech(1)
	spoken := loudness(sound.run("sox", speech, "-r", "48000", "-t", "s16", "-"))
	w.clickOn(phrase.VoiceRecord)
	w.read("0:01")
	sound.run("paplay", "-d", "mouth", speech)
	w.picture("recording")
	w.clickOn(phrase.VoiceStop)
	sound.idle()

	played := filepath.Join(t.TempDir(), "played.wav")
	stop := sound.background("parecord", "-d", "ear.monitor", "--latency-msec=50", played)
	w.clickOn(phrase.VoicePlay)
	w.read(phrase.VoicePause)
	w.read(phrase.VoicePlay)
	stop()
	w.write("Listen")
	w.clickOn(phrase.Send)
	for what, got := range map[string]float64{"played": loudness(sound.run("sox", played, "-r", "48000", "-c", "1", "-t", "s16", "-")), "sent": sound.heard(bruno, "Listen")} {
		if got < spoken/2 || got > spoken*2 {
			t.Errorf("the loudness is %.0f when spoken, and %.0f when %s", spoken, got, what)
		}
	}
	w.read(phrase.VoiceRecord)

	long := filepath.Join(t.TempDir(), "long.wav")
	sound.run("sox", sound.speech(50), long, "trim", "0", "100")
	bruno.order(map[string]string{"voice": long})
	w.read("Bruno: " + phrase.VoiceMessage)
	clock := w.read("1:40")
	click := func(right, down int) {
		w.do("mousemove", "--window", w.id, fmt.Sprint(clock.X+right), fmt.Sprint(clock.Y+down), "click", leftButton)
	}
	click(-45, -12) // the round button
	w.read("1×")
	click(105, -22) // the middle of the waveform
	eventually(t, "the position is past the middle", func() bool {
		return slices.ContainsFunc(w.words(), func(o ui.Word) bool { return regexp.MustCompile(`^(0:5\d|1:[01]\d)$`).MatchString(o.Text) })
	})
	w.clickOn("1×")
	w.clickOn("1.5×")
	w.read("2×")
	w.picture("playing")
	click(-45, -12)
	sound.idle()
	w.rests()
	w.close()
}

func TestARecordingSurvivesTheEndOfTheSoundServer(t *testing.T) {
	sound, other := newSoundServer(t), newMember(t, "n1")
	stop := sound.start()
	w := newWindow(newDesktop(t), newMember(t, "ana"), "")
	w.env = append(slices.Clone(sound.env), "ALSA_CONFIG_PATH=/dev/null")
	w.open("--join", other.up("--bootstrap").Invite)
	w.write("Ana")
	w.keys("Return")
	w.shows("lobby")
	bruno, speech := other.attach("Bruno"), sound.speech(1)
	w.clickOn(phrase.VoiceRecord)
	w.read("0:01")
	sound.run("paplay", "-d", "mouth", speech)
	stop()
	w.read("The microphone has stopped working")
	w.write("Cut short")
	w.clickOn(phrase.Send)
	spoken := loudness(sound.run("sox", speech, "-r", "48000", "-t", "s16", "-"))
	if sent := sound.heard(bruno, "Cut short"); sent < spoken/2 {
		t.Errorf("the loudness is %.0f when spoken, and %.0f when sent", spoken, sent)
	}
	w.close()
}

func TestThePageRecordsAndPlaysVoiceMessages(t *testing.T) {
	t.Parallel()
	sound, v := newSoundServer(t), newVillage(t)
	host := v.laptop(0)
	cert, key, trust := certificate(t, "192.168.78.1")
	chromium := v.laptop(1).browser("chromium", trust, "--use-fake-ui-for-media-stream", "--use-fake-device-for-media-stream", "--disable-audio-output")
	host.up("--bootstrap", "--web", "192.168.78.1:8443", "--web-cert", cert, "--web-key", key)
	ana := host.attach("Ana")
	bia := chromium.joins(host.phoneAddress("lobby").URL, "Bia")

	ana.order(map[string]string{"voice": sound.speech(20), "text": "Agenda"})
	bia.taps(button("Play"))
	bia.do("holds", `document.querySelector(".wave input").value > 0.5`)
	bia.taps(button("1×"), button("1.5×"), named("slider", "Voice message"))
	bia.sees(button("2×"))
	bia.taps(button("Pause"))
	bia.do("holds", `document.querySelector(".wave input").value > 20`)
	bia.isAccessible("voice")

	bia.do("reload")
	bia.do("evaluate", `void (HTMLMediaElement.prototype.canPlayType = () => "")`) // a browser without Opus gets WAV
	bia.taps(button("Play"))
	bia.do("holds", `document.querySelector(".wave input").value > 0.5`)

	bia.taps(button("Record a voice message"), button("Discard the recording"), button("Record a voice message"))
	bia.do("holds", `document.querySelector("[role=timer]")?.textContent >= "0:02"`)
	bia.taps(button("Stop recording"))
	bia.do("holds", `document.querySelector(".recorder audio")?.duration > 1`)
	bia.taps(button("Send"))
	id := ana.expect("Bia's message", 1, func(l line) bool { return l.Sender == "Bia" && l.File != nil }).ID
	path := ana.getFile(id)
	ana.untilFile(id, "here")
	if got := loudness(sound.run("opusdec", "--quiet", path, "-")); got < 1 {
		t.Errorf("the beeps of the browser's microphone have the loudness %f", got)
	}
	bia.do("holds", `document.querySelectorAll(".wave").length === 2`)
}
