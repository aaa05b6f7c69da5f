package audio

import (
	"math"
	"sort"

	"github.com/pion/opus"
)

const (
	preRoll = Rate * 80 / 1000 // samples that a decoder needs to converge after a seek

	waveformBars = 64
	barSamples   = Rate / 20 // how much of each bar is measured, so that a long clip takes no longer than a short one
)

// source returns consecutive blocks of samples, and then an empty one. A block is valid until the next call.
type source func() ([]float32, error)

// from returns a source that begins at the given sample.
func (c *Clip) from(sample int) source {
	start, end := c.skip+sample, c.skip+c.samples
	i := sort.Search(len(c.packets), func(i int) bool { return c.packets[i].end > start-preRoll })
	decoder, failure := opus.NewDecoderWithOutput(Rate, 1)
	gain := c.gain()
	block := make([]float32, maxPacketSamples)
	return func() (samples []float32, err error) {
		defer func() {
			if recover() != nil { // a bug of the decoder must not let a received file end the program
				samples, err = nil, ErrDamaged
			}
		}()
		for failure == nil && len(samples) == 0 && i < len(c.packets) {
			at, p := c.startOf(i), c.packets[i]
			if _, err := decoder.DecodeToFloat32(p.data, block); err != nil {
				return nil, ErrDamaged
			}
			to := max(min(p.end, end)-at, 0)
			samples, i = block[min(max(start-at, 0), to):to], i+1
		}
		for j, v := range samples {
			samples[j] = clamp(v * gain)
		}
		return samples, failure
	}
}

// Waveform returns the loudness of equal parts of the clip, from 0 to 255 for the loudest.
func (c *Clip) Waveform() (string, error) {
	var levels [waveformBars]float64
	loudest := 0.01 // keeps the noise of a silent room flat
	for i := range levels {
		next, sum, n := c.from(c.samples/waveformBars*i), 0.0, 0
		for n < barSamples {
			block, err := next()
			if err != nil {
				return "", err
			}
			if len(block) == 0 {
				break
			}
			for _, v := range block {
				sum += float64(v * v)
			}
			n += len(block)
		}
		levels[i] = math.Sqrt(sum / float64(max(n, 1)))
		loudest = max(loudest, levels[i])
	}
	bars := make([]byte, waveformBars)
	for i, level := range levels {
		bars[i] = byte(math.Round(255 * level / loudest))
	}
	return string(bars), nil
}
