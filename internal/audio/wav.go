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

// Format codes of WAV files.
const (
	wavInteger    = 1
	wavFloat      = 3
	wavExtensible = 0xFFFE // the real code is in an extension of the format chunk
)

const (
	// Programs that write to a pipe cannot know the length of the samples. They declare 0, or at least this much.
	wavUnknownLength = 0x7FFF0000

	wavFormatBytes = 40 // of a format chunk with its extension
	wavHeaderBytes = 44 // before the samples of a file that WriteWAV writes
)

// wavFormat describes the samples of a WAV file.
type wavFormat struct {
	code     int // wavInteger or wavFloat, if it is supported
	channels int
	rate     int // samples per second in each channel
	width    int // bytes per sample
}

// isReadFailure reports whether err is an error other than the end of the input.
func isReadFailure(err error) bool {
	return err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF)
}

// readFailureOr returns err if reading has failed. If err is nil or only the end of the input, the content is at
// fault, and readFailureOr returns contentErr.
func readFailureOr(err, contentErr error) error {
	if isReadFailure(err) {
		return err
	}
	return contentErr
}

// readWAVHeader reads up to the first sample, and returns the declared number of bytes of samples.
func readWAVHeader(r io.Reader) (f wavFormat, size int64, err error) {
	r = io.LimitReader(r, maxWAVExtra)
	var riff [12]byte // the magic, the size of the file, and its type
	if _, err := io.ReadFull(r, riff[:]); err != nil || string(riff[8:]) != "WAVE" {
		return f, 0, readFailureOr(err, ErrFormat)
	}
	var header [8]byte // the name and the size of a chunk
	var body [wavFormatBytes]byte
	for {
		if _, err := io.ReadFull(r, header[:]); err != nil {
			return f, 0, readFailureOr(err, ErrDamaged)
		}
		name := string(header[:4])
		size = int64(binary.LittleEndian.Uint32(header[4:]))
		if name == "data" {
			return f, size, f.check()
		}
		if err := readChunkStart(r, size, body[:]); err != nil {
			return f, 0, readFailureOr(err, ErrDamaged)
		}
		if name == "fmt " {
			f = parseWAVFormat(body[:])
		}
	}
}

// readChunkStart consumes a chunk of size bytes, and copies its beginning to start. The rest of start is zeroed.
func readChunkStart(r io.Reader, size int64, start []byte) error {
	clear(start)
	n, err := io.ReadFull(r, start[:min(size, int64(len(start)))])
	if err != nil {
		return err
	}
	padded := size + size%2 // chunks begin at even offsets
	_, err = io.CopyN(io.Discard, r, padded-int64(n))
	return err
}

// parseWAVFormat parses the first wavFormatBytes of a format chunk.
func parseWAVFormat(b []byte) wavFormat {
	le := binary.LittleEndian
	bitsPerSample := int(le.Uint16(b[14:]))
	f := wavFormat{
		code:     int(le.Uint16(b[0:])),
		channels: int(le.Uint16(b[2:])),
		rate:     int(le.Uint32(b[4:])),
		width:    (bitsPerSample + 7) / 8,
	}
	if f.code == wavExtensible {
		f.code = int(le.Uint16(b[24:]))
	}
	return f
}

// check returns an error if the format is not supported.
func (f wavFormat) check() error {
	isInteger := f.code == wavInteger && f.width >= 1 && f.width <= 4
	isFloat := f.code == wavFloat && (f.width == 4 || f.width == 8)
	if !isInteger && !isFloat {
		return ErrFormat
	}
	validChannels := f.channels >= 1 && f.channels <= maxWAVChannels
	validRate := f.rate >= minWAVRate && f.rate <= maxWAVRate
	if !validChannels || !validRate {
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
	case f.width == 1: // only 8-bit samples are unsigned
		return (float32(b[0]) - 128) / 128
	}
	// Put the little-endian bytes at the top of v, which keeps the sign and gives every width the same scale.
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
	sizeKnown := size > 0 && size < wavUnknownLength
	if !sizeKnown {
		size = math.MaxInt64
	}
	data := &io.LimitedReader{R: r, N: size}
	if err := e.writeWAVSamples(data, f); err != nil {
		return nil, err
	}
	if sizeKnown && data.N > 0 { // the file is truncated
		return nil, ErrDamaged
	}
	// Read the chunks after the samples too, so that the sender can finish its upload.
	if _, err := io.CopyN(io.Discard, r, maxWAVExtra); isReadFailure(err) {
		return nil, err
	}
	return e.finish()
}

// writeWAVSamples reads samples of the format f until data ends, and encodes them as mono at Rate.
func (e *encoder) writeWAVSamples(data io.Reader, f wavFormat) error {
	const batchFrames = 4096
	frameBytes := f.channels * f.width // a frame has one sample of each channel
	raw := make([]byte, batchFrames*frameBytes)
	mono := make([]float32, batchFrames)
	resampler := newResampler(f.rate)
	for {
		n, err := io.ReadFull(data, raw)
		if isReadFailure(err) {
			return err
		}
		frames := n / frameBytes
		clear(mono)
		for i := range frames * f.channels {
			mono[i/f.channels] += f.sample(raw[i*f.width:]) / float32(f.channels)
		}
		last := n < len(raw)
		if err := e.write(resampler.convert(mono[:frames], last)); err != nil {
			return err
		}
		if last {
			return nil
		}
	}
}

// WAVSize returns the number of bytes that [Clip.WriteWAV] writes.
func (c *Clip) WAVSize() int64 {
	const sampleBytes = 2
	samples := c.samples / 2 // at half of Rate
	return wavHeaderBytes + int64(samples*sampleBytes)
}

// WriteWAV decodes the clip to a 16-bit WAV file at half of [Rate], which is enough for speech.
func (c *Clip) WriteWAV(w io.Writer) error {
	const batchBytes = 32 << 10 // per write
	out := wavHeader(uint32(c.WAVSize()))
	next := c.from(0)
	var pair []float32 // two samples are averaged into one; a pair can span two blocks
	for {
		block, err := next()
		if err != nil {
			return err
		}
		if len(block) == 0 {
			_, err = w.Write(out)
			return err
		}
		for _, v := range block {
			pair = append(pair, v)
			if len(pair) == 2 {
				mean := (pair[0] + pair[1]) / 2
				out = binary.LittleEndian.AppendUint16(out, uint16(int16(mean*math.MaxInt16)))
				pair = pair[:0]
			}
		}
		if len(out) >= batchBytes {
			if _, err := w.Write(out); err != nil {
				return err
			}
			out = out[:0]
		}
	}
}

// wavHeader returns the first wavHeaderBytes of a mono 16-bit file at half of Rate that has fileBytes in total.
func wavHeader(fileBytes uint32) []byte {
	const (
		channels    = 1
		rate        = Rate / 2
		sampleBytes = 2
	)
	le := binary.LittleEndian
	b := []byte("RIFF")
	b = le.AppendUint32(b, fileBytes-8) // the bytes after this field
	b = append(b, "WAVE"...)

	b = append(b, "fmt "...)
	b = le.AppendUint32(b, 16) // size of the chunk
	b = le.AppendUint16(b, wavInteger)
	b = le.AppendUint16(b, channels)
	b = le.AppendUint32(b, rate)
	b = le.AppendUint32(b, rate*channels*sampleBytes) // bytes per second
	b = le.AppendUint16(b, channels*sampleBytes)      // bytes per frame
	b = le.AppendUint16(b, 8*sampleBytes)             // bits per sample

	b = append(b, "data"...)
	return le.AppendUint32(b, fileBytes-wavHeaderBytes)
}
