package audio

import (
	"encoding/binary"
	"errors"
	"io"
	"math"
)

// Limits of WAV input.
const (
	minWAVRate     = 8000
	maxWAVRate     = 192000
	maxWAVChannels = 8
	maxWAVExtra    = 16 << 20 // bytes of other chunks, before the samples and again after them
)

const (
	wavInteger    = 1
	wavFloat      = 3
	wavExtensible = 0xFFFE
	// Programs that write to a pipe cannot know the length of the samples. They declare 0, or at least this much.
	wavUnknownLength = 0x7FFF0000
)

type wavFormat struct {
	code, channels, rate int
	width                int // bytes per sample
}

// ifEnded returns instead if err is nil or the end of the input, and otherwise err.
func ifEnded(err, instead error) error {
	if err == nil || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return instead
	}
	return err
}

// readWAVHeader reads up to the first sample, and returns the declared number of bytes of samples.
func readWAVHeader(r io.Reader) (f wavFormat, size int64, err error) {
	r = io.LimitReader(r, maxWAVExtra)
	var b [40]byte
	if _, err := io.ReadFull(r, b[:12]); err != nil || string(b[8:12]) != "WAVE" {
		return f, 0, ifEnded(err, ErrFormat)
	}
	for le := binary.LittleEndian; ; {
		if _, err := io.ReadFull(r, b[:8]); err != nil {
			return f, 0, ifEnded(err, ErrDamaged)
		}
		name, size := string(b[:4]), int64(le.Uint32(b[4:]))
		if name == "data" {
			return f, size, f.check()
		}
		clear(b[:])
		n, err := io.ReadFull(r, b[:min(size, int64(len(b)))])
		if err == nil {
			_, err = io.CopyN(io.Discard, r, size+size%2-int64(n))
		}
		if err != nil {
			return f, 0, ifEnded(err, ErrDamaged)
		}
		if name == "fmt " {
			f = wavFormat{int(le.Uint16(b[:])), int(le.Uint16(b[2:])), int(le.Uint32(b[4:])), (int(le.Uint16(b[14:])) + 7) / 8}
			if f.code == wavExtensible {
				f.code = int(le.Uint16(b[24:]))
			}
		}
	}
}

func (f wavFormat) check() error {
	known := f.code == wavInteger && f.width >= 1 && f.width <= 4 || f.code == wavFloat && (f.width == 4 || f.width == 8)
	switch {
	case !known:
		return ErrFormat
	case f.channels < 1 || f.channels > maxWAVChannels || f.rate < minWAVRate || f.rate > maxWAVRate:
		return ErrWAVRange
	}
	return nil
}

// sample decodes the first sample in b.
func (f wavFormat) sample(b []byte) float32 {
	switch {
	case f.code == wavFloat && f.width == 4:
		return clamp(math.Float32frombits(binary.LittleEndian.Uint32(b)))
	case f.code == wavFloat:
		return clamp(float32(math.Float64frombits(binary.LittleEndian.Uint64(b))))
	case f.width == 1:
		return (float32(b[0]) - 128) / 128
	}
	var v int32
	for i := range f.width {
		v |= int32(b[i]) << (8 * (4 - f.width + i))
	}
	return float32(v) / (1 << 31)
}

// encodeWAV compresses a WAV file while reading it, and mixes its channels.
func encodeWAV(r io.Reader) (*Clip, error) {
	f, size, err := readWAVHeader(r)
	if err != nil {
		return nil, err
	}
	e, err := newEncoder()
	if err != nil {
		return nil, err
	}
	known := size > 0 && size < wavUnknownLength
	if !known {
		size = math.MaxInt64
	}
	data, frame, resampler := &io.LimitedReader{R: r, N: size}, f.channels*f.width, newResampler(f.rate)
	raw, mono := make([]byte, 4096*frame), make([]float32, 4096)
	for n := len(raw); n == len(raw); {
		n, err = io.ReadFull(data, raw)
		if ifEnded(err, nil) != nil {
			return nil, err
		}
		clear(mono)
		for i := range n / frame * f.channels {
			mono[i/f.channels] += f.sample(raw[i*f.width:]) / float32(f.channels)
		}
		if err := e.write(resampler.convert(mono[:n/frame], n < len(raw))); err != nil {
			return nil, err
		}
	}
	if known && data.N > 0 {
		return nil, ErrDamaged
	}
	if _, err := io.CopyN(io.Discard, r, maxWAVExtra); ifEnded(err, nil) != nil { // lets the sender finish its upload
		return nil, err
	}
	return e.finish()
}

// WAVSize returns the number of bytes that [Clip.WriteWAV] writes.
func (c *Clip) WAVSize() int64 { return 44 + int64(c.samples/2*2) }

// WriteWAV decodes the clip to a 16-bit WAV file at half of [Rate], which is enough for speech.
func (c *Clip) WriteWAV(w io.Writer) error {
	const batch = 32 << 10 // bytes per write
	le, size := binary.LittleEndian, uint32(c.WAVSize())
	out := append(le.AppendUint32([]byte("RIFF"), size-8), "WAVEfmt \x10\x00\x00\x00\x01\x00\x01\x00"...)
	out = le.AppendUint32(le.AppendUint32(out, Rate/2), Rate)
	out = le.AppendUint32(append(out, "\x02\x00\x10\x00data"...), size-44)
	var pair []float32
	for next := c.from(0); ; {
		block, err := next()
		if err != nil {
			return err
		}
		for _, v := range block {
			pair = append(pair, v)
			if len(pair) == 2 {
				out = le.AppendUint16(out, uint16(int16((pair[0]+pair[1])/2*math.MaxInt16)))
				pair = pair[:0]
			}
		}
		if len(out) >= batch || len(block) == 0 {
			if _, err := w.Write(out); err != nil || len(block) == 0 {
				return err
			}
			out = out[:0]
		}
	}
}
