package audio

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"tertulia/internal/testing/testenv"
)

func tool(t testing.TB, in []byte, line string) []byte {
	t.Helper()
	args := strings.Fields(line)
	if _, err := exec.LookPath(args[0]); err != nil {
		testenv.Lacks(t, "%s is not installed", args[0])
	}
	var log bytes.Buffer
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Stdin, cmd.Stderr = bytes.NewReader(in), &log
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v: %s%s", line, err, &log, out)
	}
	return out
}

// tone returns a WAV file with a second of 440 Hz, which sox writes with the given options.
func tone(t testing.TB, options string) []byte {
	t.Helper()
	path := filepath.Join(t.TempDir(), "tone.wav")
	tool(t, nil, "sox -n "+options+" "+path+" synth 1 sine 440 vol 0.5")
	file, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func convert(t testing.TB, file []byte) *Clip {
	t.Helper()
	c, err := Convert(bytes.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func drain(t testing.TB, next source) (all []float32) {
	t.Helper()
	for {
		block, err := next()
		if err != nil {
			t.Fatal(err)
		}
		if len(block) == 0 {
			return all
		}
		all = append(all, block...)
	}
}

// opusdec returns the first channel of c, as libopus decodes it.
func opusdec(t testing.TB, c *Clip) []float32 {
	t.Helper()
	raw := tool(t, c.Ogg(), "opusdec --quiet --float --rate 48000 - -")
	samples := make([]float32, len(raw)/4)
	if _, err := binary.Decode(raw, binary.LittleEndian, samples); err != nil {
		t.Fatal(err)
	}
	channels := int(c.head[9])
	for i := range len(samples) / channels {
		samples[i] = samples[i*channels]
	}
	return samples[:len(samples)/channels]
}

// isTone checks the pitch and the loudness of what tone made.
func isTone(t *testing.T, samples []float32) {
	t.Helper()
	samples = samples[len(samples)/4 : len(samples)*3/4]
	rises, energy := 0, 0.0
	for i, v := range samples[1:] {
		if energy += float64(v * v); samples[i] < 0 && v >= 0 {
			rises++
		}
	}
	hertz, level := float64(rises)*Rate/float64(len(samples)), math.Sqrt(energy/float64(len(samples)))
	if math.Abs(hertz-440) > 10 || math.Abs(level-0.35) > 0.06 {
		t.Errorf("the tone has %.0f Hz at level %.2f", hertz, level)
	}
}

func TestEveryCommonKindOfWAVKeepsItsLengthPitchAndLoudness(t *testing.T) {
	plain := tone(t, "-r 22050 -b 16")
	withLength := func(n uint32) []byte {
		return slices.Concat(plain[:40], binary.LittleEndian.AppendUint32(nil, n), plain[44:])
	}
	files := map[string][]byte{
		"length 0": withLength(0), "length -1": withLength(math.MaxUint32), "length of a pipe": withLength(0x7FFFF000),
		"odd chunk first": slices.Concat(plain[:12], []byte("LIST\x03\x00\x00\x00abc\x00"), plain[12:]),
		"chunk last":      slices.Concat(plain, []byte("LIST\x04\x00\x00\x00abcd")),
	}
	for _, options := range []string{"-r 8000 -b 8", "-r 11025 -b 16", "-r 44100 -b 16 -c 2", "-r 96000 -b 24 -c 2", "-r 48000 -b 24 -t wavpcm",
		"-r 16000 -b 32 -c 6", "-r 48000 -b 32 -e float", "-r 192000 -b 64 -e float"} { // sox writes WAVE_FORMAT_EXTENSIBLE above 16 bits
		files[options] = tone(t, options)
	}
	for name, file := range files {
		t.Run(name, func(t *testing.T) {
			c := convert(t, file)
			samples := opusdec(t, c)
			if c.Duration() != time.Second || len(samples) != Rate {
				t.Errorf("the clip lasts %v, and opusdec finds %d samples", c.Duration(), len(samples))
			}
			isTone(t, samples)
		})
	}
}

func speech(t testing.TB) []byte {
	t.Helper()
	return tool(t, []byte("The meeting moves to Thursday at seven. Please bring the keys of the garden shed."), "espeak-ng --stdout")
}

func TestEncodedSpeechIsCompactAndDecodesLikeLibopus(t *testing.T) {
	c := convert(t, speech(t))
	if perMinute := float64(len(c.Ogg())) / c.Duration().Minutes(); perMinute > 300_000 {
		t.Errorf("a minute takes %.0f bytes", perMinute)
	}
	path := filepath.Join(t.TempDir(), "speech.ogg")
	if err := os.WriteFile(path, c.Ogg(), 0o600); err != nil {
		t.Fatal(err)
	}
	if info := tool(t, nil, "opusinfo "+path); bytes.Contains(info, []byte("WARNING")) {
		t.Errorf("opusinfo says %s", info)
	}
	ours, theirs := drain(t, convert(t, c.Ogg()).from(0)), opusdec(t, c)
	if len(ours) != len(theirs) {
		t.Fatalf("%d samples instead of %d", len(ours), len(theirs))
	}
	var signal, noise float32
	for i, v := range theirs {
		signal, noise = signal+v*v, noise+(v-ours[i])*(v-ours[i])
	}
	if noise > signal/100 {
		t.Errorf("the decoders differ by %.3f of the signal", noise/signal)
	}
	if bars, err := c.Waveform(); err != nil || slices.Max([]byte(bars)) != 255 || bars[len(bars)-1] > 20 {
		t.Errorf("the waveform is %v: %v", []byte(bars), err)
	}
}

func TestOpusencFilesDecodeAndHaveTagsStripped(t *testing.T) {
	const artist = "TheArtistInTheTag" // a short name can occur in the encoded audio by chance
	for _, options := range []string{"--bitrate 12", "--bitrate 256 --framesize 60", "--framesize 2.5", "--bitrate 32 --framesize 40"} {
		c := convert(t, tool(t, tone(t, "-r 44100 -b 16 -c 2"), "opusenc --quiet --artist "+artist+" "+options+" - -"))
		if bytes.Contains(c.Ogg(), []byte(artist)) || c.Duration() != time.Second {
			t.Errorf("%s: the tag remains, or the length is %v", options, c.Duration())
		}
		isTone(t, drain(t, c.from(0)))
		isTone(t, opusdec(t, c))
	}
}

func TestFasterPlayingKeepsThePitch(t *testing.T) {
	c := convert(t, tone(t, "-r 48000 -b 16"))
	for _, speed := range []float64{1, 1.5, 2} {
		samples := drain(t, faster(c.from(Rate/10), speed))
		if want := 0.9 * Rate / speed; math.Abs(float64(len(samples))-want) > Rate/25 {
			t.Errorf("speed %v gives %d samples instead of %.0f", speed, len(samples), want)
		}
		isTone(t, samples)
	}
}

func TestAClipBecomesAWAVFileOfTheAnnouncedSize(t *testing.T) {
	c := convert(t, tone(t, "-r 48000 -b 16"))
	var file bytes.Buffer
	if err := c.WriteWAV(&file); err != nil || int64(file.Len()) != c.WAVSize() {
		t.Fatalf("%d bytes instead of %d: %v", file.Len(), c.WAVSize(), err)
	}
	isTone(t, opusdec(t, convert(t, tool(t, file.Bytes(), "opusenc --quiet - -"))))
}

func TestConvertReturnsSpecificErrorForEachKindOfBadFile(t *testing.T) {
	wav := tone(t, "-r 8000 -b 16")
	c := convert(t, wav)
	ogg := c.Ogg()
	flipped := slices.Clone(ogg)
	flipped[len(ogg)/2] ^= 1
	long := Clip{head: c.head, samples: maxSamples + Rate}
	for end := maxPacketSamples; end <= long.samples; end += maxPacketSamples {
		long.packets = append(long.packets, packet{[]byte{3<<3 | 1}, end})
	}
	for name, c := range map[string]struct {
		file []byte
		want error
	}{
		"nothing": {nil, ErrFormat}, "MP3": {[]byte("ID3\x04 and so on"), ErrFormat}, "A-law": {tone(t, "-e a-law"), ErrFormat},
		"4 kHz": {tone(t, "-r 4000"), ErrWAVRange}, "half a header": {wav[:30], ErrDamaged}, "half a WAV": {wav[:5000], ErrDamaged},
		"no samples": {append(wav[:40:40], 0, 0, 0, 0), ErrEmpty}, "half an Ogg": {ogg[:len(ogg)/2], ErrDamaged},
		"a flipped bit": {flipped, ErrDamaged}, "two streams": {slices.Concat(ogg, ogg), ErrFormat}, "too long": {long.Ogg(), ErrTooLong},
		"too large": {append([]byte(pageMagic), make([]byte, MaxBytes)...), ErrTooLong},
	} {
		if _, err := Convert(bytes.NewReader(c.file)); err != c.want { //nolint:errorlint // errors.Is compares only the codes
			t.Errorf("%s: %v instead of %v", name, err, c.want)
		}
	}
	if _, err := Convert(io.MultiReader(bytes.NewReader(wav[:5000]), iotest.ErrReader(os.ErrClosed))); !errors.Is(err, os.ErrClosed) {
		t.Errorf("a failed read gives %v", err)
	}
}

func FuzzConvert(f *testing.F) {
	wav := tone(f, "-r 8000 -b 16")
	ogg := convert(f, wav).Ogg()
	for _, file := range [][]byte{wav[:44], append(wav[:40:40], make([]byte, 900)...), ogg, ogg[:60], ogg[:200]} {
		f.Add(file)
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		if c, err := Convert(bytes.NewReader(file)); err == nil && convert(t, c.Ogg()).samples != c.samples {
			t.Error("the length changes when the clip is written and read")
		}
	})
}

// FuzzPackets reaches the decoder, which the checksums hide from FuzzConvert.
func FuzzPackets(f *testing.F) {
	for config := range byte(32) {
		f.Add([]byte{config << 3}, []byte{config<<3 | 7, 0xC2, 255, 3, 9, 200, 17}, append([]byte{config<<3 | 4}, bytes.Repeat([]byte{0xFF, 1, config}, 30)...))
	}
	f.Fuzz(func(t *testing.T, a, b, c []byte) {
		var clip Clip
		for _, p := range [][]byte{a, c, b} {
			_ = clip.add(p)
		}
		clip.samples = clip.startOf(len(clip.packets))
		var file bytes.Buffer
		if err := clip.WriteWAV(&file); err == nil && int64(file.Len()) != clip.WAVSize() {
			t.Errorf("%d bytes instead of %d", file.Len(), clip.WAVSize())
		}
	})
}

func TestMissingDeviceErrorNamesMicrophoneOrSpeaker(t *testing.T) {
	none := Device(func(bool, func([]float32)) (func(), error) { return nil, os.ErrNotExist })
	_, recording := none.Record(t.Context(), nil)
	playing := none.Play(t.Context(), &Clip{}, 0, 1, nil)
	if !strings.Contains(recording.Error(), "No microphone") || !strings.Contains(playing.Error(), "No speaker") {
		t.Errorf("the errors are %q and %q", recording, playing)
	}
}

// BenchmarkAMinuteOfSpeech reports the time from the end of a recording until its file and waveform are ready.
func BenchmarkAMinuteOfSpeech(b *testing.B) {
	const block = Rate / 10
	said := drain(b, convert(b, speech(b)).from(0))
	minute := slices.Repeat(said, 60*Rate/len(said)+1)[:60*Rate]
	var waited time.Duration
	var size int
	for b.Loop() {
		ctx, stop := context.WithCancel(b.Context())
		var stopped time.Time
		var speak func([]float32)
		microphone := Device(func(_ bool, exchange func([]float32)) (func(), error) {
			speak = exchange
			speak(minute[:block])
			return func() {}, nil
		})
		c, err := microphone.Record(ctx, func(length time.Duration, _ float32) {
			if rest := minute[length*Rate/time.Second:]; len(rest) > 0 {
				speak(rest[:block])
			}
			if length == time.Minute-progressEvery { // the last block is still queued
				stopped = time.Now()
				stop()
			}
		})
		if stop(); err == nil {
			_, err = c.Waveform()
		}
		if err != nil || c.Duration() != time.Minute {
			b.Fatal(err)
		}
		size = len(c.Ogg())
		waited += time.Since(stopped)
	}
	b.ReportMetric(waited.Seconds()*1000/float64(b.N), "ms-after-stop")
	b.ReportMetric(float64(size)/1000, "kB")
}

// toneWith returns a second of a tone as an Ogg file, whose last page end writes.
func toneWith(t *testing.T, gain int16, end func(w *oggWriter, granule int)) *Clip {
	t.Helper()
	e, err := newEncoder()
	if err != nil {
		t.Fatal(err)
	}
	for i := range Rate {
		e.write([]float32{float32(math.Sin(float64(i)/20)) / 2})
	}
	c, _ := e.finish()
	var w oggWriter
	binary.LittleEndian.PutUint16(c.head[atGain:], uint16(gain))
	w.add(c.head)
	w.flush(firstPage, 0)
	w.add([]byte("OpusTags"))
	for _, p := range c.packets {
		w.add(p.data)
	}
	end(&w, c.skip+c.samples)
	if c, err = Convert(bytes.NewReader(w.file)); err != nil {
		t.Fatal(err)
	}
	return c
}

func TestOggFilesOfOtherRecordersAreAccepted(t *testing.T) {
	for name, end := range map[string]func(*oggWriter, int){
		"no end flag": func(w *oggWriter, granule int) { w.flush(0, granule) },
		"an empty last packet": func(w *oggWriter, granule int) {
			w.add(nil)
			w.flush(lastPage, granule)
		},
		"an empty last page": func(w *oggWriter, granule int) {
			w.flush(0, granule)
			w.flush(lastPage, -1)
		},
		"padding": func(w *oggWriter, granule int) {
			w.flush(lastPage, granule)
			w.file = append(w.file, make([]byte, 128)...)
		},
	} {
		t.Run(name, func(t *testing.T) {
			if got := toneWith(t, 0, end).Duration(); got != time.Second {
				t.Errorf("the clip lasts %s", got)
			}
		})
	}
}

func TestTheOutputGainIsApplied(t *testing.T) {
	peak := func(decibels int16) float32 {
		block, err := toneWith(t, decibels*256, func(w *oggWriter, granule int) { w.flush(lastPage, granule) }).from(Rate / 2)()
		if err != nil {
			t.Fatal(err)
		}
		return slices.Max(block)
	}
	if ratio := peak(-12) / peak(0); ratio < 0.24 || ratio > 0.26 {
		t.Errorf("-12 dB gives %.2f of the level", ratio)
	}
}

func TestAMicrophoneThatDeliversOnlyZerosIsReported(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	refused := Device(func(_ bool, exchange func([]float32)) (func(), error) {
		exchange(make([]float32, Rate))
		stop()
		return func() {}, nil
	})
	clip, err := refused.Record(ctx, func(time.Duration, float32) {})
	if clip == nil || err == nil || !strings.Contains(err.Error(), "only silence") {
		t.Errorf("the recording gives %v", err)
	}
}
