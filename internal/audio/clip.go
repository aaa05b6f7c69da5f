// Package audio converts, records and plays voice messages, which are Ogg Opus files (RFC 7845).
//
// Samples are mono float32 values from -1 to 1, at [Rate]. Received audio is decoded by pion/opus, which has neither
// assembly nor unsafe code. The encoder, gopus, has both, and is given only samples.
package audio

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"io"
	"math"
	"time"

	"tertulia/chat"
)

// The format and the limits of voice messages.
const (
	Rate        = 48000 // samples per second
	MediaType   = "audio/ogg"
	MaxDuration = 30 * time.Minute
	MaxBytes    = 32_000_000 // of an Ogg file

	maxSamples       = int(MaxDuration/time.Second) * Rate
	maxPacketSamples = Rate * 120 / 1000 // set by RFC 6716
	maxPacketBytes   = 61440             // set by RFC 7845
)

// The layout of the identification header, which is the first packet of a file (RFC 7845, section 5.1). The names
// that begin with "at" are byte offsets.
const (
	headMagic  = "OpusHead"
	atVersion  = 8
	atChannels = 9
	atPreSkip  = 10
	atGain     = 16
	atMapping  = 18
	headBytes  = 19 // for one or two channels
)

// The errors for files that cannot be voice messages.
var (
	ErrDamaged error = chat.Errorf(chat.CodeInvalid, "The recording is damaged.")
	ErrEmpty   error = chat.Errorf(chat.CodeInvalid, "The recording is empty.")
	ErrFormat  error = chat.Errorf(chat.CodeInvalid,
		"A voice message must be an uncompressed WAV file or an Ogg Opus file.").WithHint("Send it as a file instead.")
	ErrTooLong error = chat.Errorf(chat.CodeInvalid,
		"A voice message can be at most 30 minutes long and 32 MB in size.").WithHint("Send it as a file instead.")
	ErrWAVRange error = chat.Errorf(chat.CodeInvalid,
		"A WAV file must have 1 to 8 channels at 8 to 192 kHz.").WithHint("Send it as a file instead.")
)

// Clip is compressed audio in memory. It is safe for concurrent use.
type Clip struct {
	head    []byte // the identification header
	packets []packet
	skip    int // samples of the encoder's delay, which precede the audio
	samples int // samples of audio, without that delay and without the padding of the last packet
}

// packet is one Opus packet.
type packet struct {
	data []byte
	end  int // samples in this packet and all earlier ones
}

// Duration returns the length of the audio.
func (c *Clip) Duration() time.Duration { return durationOf(c.samples) }

func durationOf(samples int) time.Duration { return time.Duration(samples) * time.Second / Rate }

// gain returns the factor by which the header asks players to amplify the audio. It is stored in 1/256 dB.
func (c *Clip) gain() float32 {
	if len(c.head) < atGain+2 { // the zero Clip has no header
		return 1
	}
	decibels := float64(int16(binary.LittleEndian.Uint16(c.head[atGain:]))) / 256
	return float32(math.Pow(10, decibels/20))
}

// startOf returns the number of samples in the packets before the ith.
func (c *Clip) startOf(i int) int {
	if i == 0 {
		return 0
	}
	return c.packets[i-1].end
}

// Convert reads a WAV or Ogg Opus file. Errors of r are returned unchanged.
func Convert(r io.Reader) (*Clip, error) {
	in := bufio.NewReader(r)
	magic, err := in.Peek(4)
	switch string(magic) {
	case "RIFF", "RF64":
		return encodeWAV(in)
	case pageMagic:
		return Load(func(w io.Writer) error {
			_, err := in.WriteTo(w)
			return err
		})
	}
	return nil, readFailureOr(err, ErrFormat)
}

// Load parses the Ogg Opus file that write produces. It verifies the checksums, but does not decode the audio.
func Load(write func(io.Writer) error) (*Clip, error) {
	var file limitedBuffer
	if err := write(&file); err != nil {
		return nil, err
	}
	c := &Clip{}
	seenComments := false
	granule, err := readOgg(file, func(data []byte) error {
		switch {
		case c.head == nil:
			return c.setHead(data)
		case !seenComments: // the comment header is dropped, because it can name people and places
			seenComments = true
			return nil
		case len(data) == 0: // some recorders end with an empty packet
			return nil
		}
		return c.add(data)
	})
	if err != nil {
		return nil, err
	}
	// The last granule position excludes the padding of the last packet. It may claim more than the packets contain.
	inPackets := int64(c.startOf(len(c.packets)))
	c.samples = int(min(granule, inPackets)) - c.skip
	return c.checked()
}

// checked returns c, or an error if it is shorter than a millisecond or longer than MaxDuration.
func (c *Clip) checked() (*Clip, error) {
	switch {
	case c.samples < Rate/1000:
		return nil, ErrEmpty
	case c.samples > maxSamples:
		return nil, ErrTooLong
	}
	return c, nil
}

// setHead validates and stores the identification header. Only mono and stereo are supported.
func (c *Clip) setHead(b []byte) error {
	if len(b) < headBytes || !bytes.HasPrefix(b, []byte(headMagic)) {
		return ErrFormat
	}
	compatible := b[atVersion] <= 15 // the upper four bits are the major version
	monoOrStereo := b[atChannels] == 1 || b[atChannels] == 2
	singleStream := b[atMapping] == 0
	if !compatible || !monoOrStereo || !singleStream {
		return ErrFormat
	}
	c.head = b[:headBytes]
	c.skip = int(binary.LittleEndian.Uint16(b[atPreSkip:]))
	return nil
}

// add appends an audio packet.
func (c *Clip) add(data []byte) error {
	n := samplesIn(data)
	validLength := n > 0 && n <= maxPacketSamples
	if !validLength || len(data) > maxPacketBytes {
		return ErrDamaged
	}
	end := c.startOf(len(c.packets)) + n
	if end > c.skip+maxSamples+maxPacketSamples {
		return ErrTooLong
	}
	c.packets = append(c.packets, packet{data: data, end: end})
	return nil
}

// samplesIn returns the length that a packet declares (RFC 6716, section 3.1), or 0 if it declares none.
func samplesIn(p []byte) int {
	if len(p) == 0 {
		return 0
	}
	return framesIn(p) * samplesPerFrame(p[0]>>3)
}

// framesIn returns the number of frames in a packet that is not empty, or 0 if the packet is truncated.
func framesIn(p []byte) int {
	switch p[0] & 3 {
	case 0:
		return 1
	case 1, 2:
		return 2
	}
	if len(p) < 2 {
		return 0
	}
	return int(p[1] & 63) // the second byte has the count
}

// samplesPerFrame returns the frame size for the configuration number of a packet.
func samplesPerFrame(config byte) int {
	switch {
	case config < 12: // SILK: 10, 20, 40 or 60 ms
		return [...]int{480, 960, 1920, 2880}[config&3]
	case config < 16: // hybrid: 10 or 20 ms
		return 480 << (config & 1)
	}
	return 120 << (config & 3) // CELT: 2.5, 5, 10 or 20 ms
}

// limitedBuffer collects at most MaxBytes.
type limitedBuffer []byte

func (b *limitedBuffer) Write(p []byte) (int, error) {
	if len(*b)+len(p) > MaxBytes {
		return 0, ErrTooLong
	}
	*b = append(*b, p...)
	return len(p), nil
}
