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
	errNoSpeaker = chat.Errorf(chat.CodeNotFound, "No speaker or headphones were found.").WithHint("Check the sound settings of this computer.")

	errNoMicrophone = chat.Errorf(chat.CodeNotFound, "No microphone was found, or Tertulia may not use it.").WithHint("Check the sound settings of this computer.")

	// macOS opens a microphone that the program may not use, and delivers zeros.
	errSilence error = chat.Errorf(chat.CodeNotFound, "The microphone has recorded only silence.").WithHint("Check that it is not muted, and that Tertulia may use it.")

	errMicrophoneLost error = chat.Errorf(chat.CodeNotFound, "The microphone has stopped working.").WithHint("Check the sound settings of this computer.")
)

// Play plays c from a position, at a speed from 1 to 2, until its end or until ctx is done. It reports the position
// periodically.
func (open Device) Play(ctx context.Context, c *Clip, from time.Duration, speed float64, progress func(time.Duration)) error {
	next := faster(c.from(int(from*Rate/time.Second)), speed)
	var (
		block   []float32
		failure error
		silence int
		played  atomic.Int64
	)
	ended := make(chan error, 1)
	release, err := open(false, func(out []float32) {
		for len(out) > 0 && silence == 0 {
			if len(block) == 0 {
				block, failure = next()
				if len(block) == 0 {
					break
				}
			}
			n := copy(out, block)
			out, block = out[n:], block[n:]
			played.Add(int64(n))
		}
		if silence < drainSamples {
			silence += len(out)
			if silence >= drainSamples {
				ended <- failure
			}
		}
	})
	if err != nil {
		return errNoSpeaker.WithCause(err)
	}
	defer release()
	tick := time.NewTicker(progressEvery)
	defer tick.Stop()
	for reported, idle := int64(0), time.Duration(0); idle < deviceTimeout; idle += progressEvery {
		select {
		case <-ctx.Done():
			return nil
		case err := <-ended:
			return err
		case <-tick.C:
		}
		if now := played.Load(); now != reported {
			reported, idle = now, 0
			progress(min(from+durationOf(int(float64(now)*speed)), c.Duration()))
		}
	}
	return errNoSpeaker
}

// Record records and encodes until ctx is done or [MaxDuration] is reached. It periodically reports the length so far,
// and the peak level since the last report. If the microphone fails midway, or delivers
// only zeros, Record returns both a clip and an error.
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
	failure := e.record(ctx, blocks, progress)
	release()
	clip, err := e.finish()
	if failure != nil {
		err = failure
	}
	return clip, err
}

func (e *encoder) record(ctx context.Context, blocks <-chan []float32, progress func(time.Duration, float32)) error {
	var peak float32
	var reported time.Duration
	isSilent := true
	for e.clip.samples < maxSamples && (ctx.Err() == nil || len(blocks) > 0) {
		select {
		case <-ctx.Done():
		case <-time.After(deviceTimeout):
			return errMicrophoneLost
		case block := <-blocks:
			if err := e.write(block[:min(len(block), maxSamples-e.clip.samples)]); err != nil {
				return err
			}
			for _, v := range block {
				peak = max(peak, clamp(v))
				isSilent = isSilent && v == 0
			}
			if length := e.clip.Duration(); length-reported >= progressEvery {
				progress(length, peak)
				reported, peak = length, 0
			}
		}
	}
	if isSilent && e.clip.samples >= Rate/2 { // a working microphone may begin with zeros
		return errSilence
	}
	return nil
}
