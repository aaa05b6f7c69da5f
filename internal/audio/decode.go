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
	// next is the index of the next packet to decode. Decoding begins preRoll before start.
	next := sort.Search(len(c.packets), func(i int) bool { return c.packets[i].end > start-preRoll })
	decoder, err := opus.NewDecoderWithOutput(Rate, 1)
	if err != nil {
		return func() ([]float32, error) { return nil, err }
	}
	gain := c.gain()
	block := make([]float32, maxPacketSamples)
	return func() (samples []float32, err error) {
		defer func() {
			if recover() != nil { // a bug of the decoder must not let a received file end the program
				samples, err = nil, ErrDamaged
			}
		}()
		for len(samples) == 0 && next < len(c.packets) {
			p := c.packets[next]
			if _, err := decoder.DecodeToFloat32(p.data, block); err != nil {
				return nil, ErrDamaged
			}
			// Keep the part of the packet between start and end, which may be empty.
			packetStart := c.startOf(next)
			to := max(min(p.end, end)-packetStart, 0)
			from := min(max(start-packetStart, 0), to)
			samples = block[from:to]
			next++
		}
		for i, v := range samples {
			samples[i] = clamp(v * gain)
		}
		return samples, nil
	}
}

// Waveform returns the loudness of equal parts of the clip, from 0 to 255 for the loudest.
func (c *Clip) Waveform() (string, error) {
	var levels [waveformBars]float64
	loudest := 0.01 // keeps the noise of a silent room flat
	for i := range levels {
		level, err := c.loudnessAt(c.samples / waveformBars * i)
		if err != nil {
			return "", err
		}
		levels[i] = level
		loudest = max(loudest, level)
	}
	bars := make([]byte, waveformBars)
	for i, level := range levels {
		bars[i] = byte(math.Round(255 * level / loudest))
	}
	return string(bars), nil
}

// loudnessAt returns the root mean square of the sound from the given sample on. It measures about barSamples samples,
// however much of the clip one bar of the waveform stands for.
func (c *Clip) loudnessAt(sample int) (float64, error) {
	next := c.from(sample)
	sumOfSquares := 0.0
	count := 0
	for count < barSamples {
		block, err := next()
		if err != nil {
			return 0, err
		}
		if len(block) == 0 {
			break
		}
		for _, v := range block {
			sumOfSquares += float64(v * v)
		}
		count += len(block)
	}
	return math.Sqrt(sumOfSquares / float64(max(count, 1))), nil
}
