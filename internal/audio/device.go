package audio

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"tertulia/chat"
)

// Device opens the system's default microphone if capture is set, and otherwise its speaker. It then calls exchange,
// on another goroutine, with recorded samples or with silence to overwrite. The goroutine that opened the device must
// call release, after which exchange is not called.
type Device func(capture bool, exchange func(samples []float32)) (release func(), err error)

const (
	progressEvery = 100 * time.Millisecond
	deviceTimeout = 10 * time.Second // a device that exchanges nothing for so long counts as unplugged
	drainSamples  = Rate / 4         // silence after a clip, which pushes its end through the device's buffers
	maxQueued     = 2000             // recorded blocks that wait for the encoder; more are dropped
)

var (
	errNoSpeaker = chat.Errorf(chat.CodeNotFound, "No speaker or headphones were found.").
			WithHint("Check the sound settings of this computer.")

	errNoMicrophone = chat.Errorf(chat.CodeNotFound,
		"No microphone was found, or Tertulia does not have permission to use it.").
		WithHint("Check the sound settings of this computer.")

	// macOS opens a microphone that the program may not use, and delivers zeros.
	errSilence error = chat.Errorf(chat.CodeNotFound, "The microphone has recorded only silence.").
			WithHint("Check that the microphone is not muted, and that Tertulia has permission to use it.")

	errMicrophoneLost error = chat.Errorf(chat.CodeNotFound, "The microphone has stopped working.").
				WithHint("Check the sound settings of this computer.")
)

// Play plays c from a position, at a speed from 1 to 2, until its end or until ctx is done. It reports the position
// periodically.
func (open Device) Play(
	ctx context.Context, c *Clip, from time.Duration, speed float64, progress func(time.Duration),
) error {
	firstSample := int(from * Rate / time.Second)
	p := &playback{
		next:  faster(c.from(firstSample), speed),
		ended: make(chan error, 1),
	}
	release, err := open(false, p.fill)
	if err != nil {
		return errNoSpeaker.WithCause(err)
	}
	defer release()
	tick := time.NewTicker(progressEvery)
	defer tick.Stop()
	var reported int64     // the value of p.played at the last report
	var idle time.Duration // since the device last took samples
	for idle < deviceTimeout {
		select {
		case <-ctx.Done():
			return nil
		case err := <-p.ended:
			return err
		case <-tick.C:
		}
		if played := p.played.Load(); played != reported {
			reported = played
			idle = 0
			position := from + durationOf(int(float64(played)*speed))
			progress(min(position, c.Duration()))
		}
		idle += progressEvery
	}
	return errNoSpeaker
}

// playback feeds a source to a speaker.
type playback struct {
	played atomic.Int64 // samples of the source that the speaker has taken
	ended  chan error   // buffered; receives err once, after drainSamples of silence

	// Only the device's goroutine uses these fields.
	next    source
	block   []float32 // samples from next that the speaker has not taken yet
	err     error     // the error with which the source ended, if any
	silence int       // samples of silence played since the source ended
}

// fill overwrites the silence in out with the next samples.
func (p *playback) fill(out []float32) {
	if p.silence == 0 {
		out = p.copySamples(out)
	}
	if p.silence >= drainSamples {
		return // the end has been reported
	}
	p.silence += len(out)
	if p.silence >= drainSamples {
		p.ended <- p.err
	}
}

// copySamples copies samples to out until it is full or the source ends. It returns the unfilled rest of out.
func (p *playback) copySamples(out []float32) (rest []float32) {
	for len(out) > 0 {
		if len(p.block) == 0 {
			p.block, p.err = p.next()
			if len(p.block) == 0 {
				break
			}
		}
		n := copy(out, p.block)
		out = out[n:]
		p.block = p.block[n:]
		p.played.Add(int64(n))
	}
	return out
}

// Record records and encodes until ctx is done or [MaxDuration] is reached. It periodically reports the length so far,
// and the peak level since the last report. If the microphone fails midway, or delivers only zeros, Record returns
// both a clip and an error.
func (open Device) Record(ctx context.Context, progress func(length time.Duration, peak float32)) (*Clip, error) {
	e, err := newEncoder()
	if err != nil {
		return nil, err
	}
	blocks := make(chan []float32, maxQueued)
	release, err := open(true, func(in []float32) {
		if ctx.Err() == nil && len(blocks) < maxQueued {
			blocks <- slices.Clone(in)
		}
	})
	if err != nil {
		return nil, errNoMicrophone.WithCause(err)
	}
	recordErr := e.record(ctx, blocks, progress)
	release()
	clip, err := e.finish()
	if recordErr != nil {
		err = recordErr
	}
	return clip, err
}

// record encodes blocks until the clip has its maximum length, or until ctx is done and no block is left.
func (e *encoder) record(ctx context.Context, blocks <-chan []float32, progress func(time.Duration, float32)) error {
	var peak float32           // since the last report
	var reported time.Duration // the length at the last report
	isSilent := true
	for e.clip.samples < maxSamples {
		if ctx.Err() != nil && len(blocks) == 0 {
			break
		}
		var block []float32
		select {
		case <-ctx.Done():
			continue // encode the blocks that are still queued
		case <-time.After(deviceTimeout):
			return errMicrophoneLost
		case block = <-blocks:
		}
		allowed := min(len(block), maxSamples-e.clip.samples)
		if err := e.write(block[:allowed]); err != nil {
			return err
		}
		for _, v := range block {
			peak = max(peak, clamp(v))
			isSilent = isSilent && v == 0
		}
		if length := e.clip.Duration(); length-reported >= progressEvery {
			progress(length, peak)
			reported = length
			peak = 0
		}
	}
	if isSilent && e.clip.samples >= Rate/2 { // a working microphone may begin with zeros
		return errSilence
	}
	return nil
}
