package audio

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math"

	"github.com/thesyncim/gopus"
)

const (
	bitrate      = 24000     // bits per second, or 180 kB a minute
	frameSamples = Rate / 50 // the encoder's default of 20 ms
)

// encoder compresses samples as they arrive.
type encoder struct {
	opus    *gopus.Encoder
	clip    Clip
	pending []float32  // samples that do not fill a frame yet
	packet  [1500]byte // reused buffer for one encoded frame
}

func newEncoder() (*encoder, error) {
	opus, err := gopus.NewEncoder(gopus.EncoderConfig{
		SampleRate:  Rate,
		Channels:    1,
		Application: gopus.ApplicationVoIP,
	})
	if err == nil {
		err = opus.SetBitrate(bitrate)
	}
	if err != nil {
		return nil, fmt.Errorf("audio: start the encoder: %w", err)
	}
	e := &encoder{opus: opus}
	return e, e.clip.setHead(monoHead(opus.Lookahead()))
}

// monoHead returns the identification header of a mono stream whose encoder delays the audio by preSkip samples.
func monoHead(preSkip int) []byte {
	le := binary.LittleEndian
	head := []byte(headMagic)
	head = append(head, 1) // version
	head = append(head, 1) // channels
	head = le.AppendUint16(head, uint16(preSkip))
	head = le.AppendUint32(head, Rate)
	head = le.AppendUint16(head, 0) // gain
	return append(head, 0)          // channel mapping
}

// write adds samples. It clips them to their range, and replaces NaN with silence.
func (e *encoder) write(samples []float32) error {
	e.clip.samples += len(samples)
	for _, v := range samples {
		e.pending = append(e.pending, clamp(v))
		if len(e.pending) < frameSamples {
			continue
		}
		n, err := e.opus.Encode(e.pending, e.packet[:])
		if err != nil {
			return fmt.Errorf("audio: encode: %w", err)
		}
		if err := e.clip.add(bytes.Clone(e.packet[:n])); err != nil {
			return err
		}
		e.pending = e.pending[:0]
	}
	return nil
}

// finish flushes the encoder's delay and the last frame with silence, which the clip's length excludes.
func (e *encoder) finish() (*Clip, error) {
	samples := e.clip.samples
	if err := e.write(make([]float32, e.clip.skip+frameSamples-1)); err != nil {
		return nil, err
	}
	e.clip.samples = samples
	return e.clip.checked()
}

// clamp limits a sample to the range from -1 to 1, and replaces NaN with 0.
func clamp(v float32) float32 {
	if math.IsNaN(float64(v)) {
		return 0
	}
	return min(max(v, -1), 1)
}
