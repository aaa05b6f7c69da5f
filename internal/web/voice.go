package web

import (
	"io"

	"tertulia/internal/audio"
	"tertulia/internal/web/sealed"
)

// sendVoice sends a voice message as Ogg Opus, or as WAV for a browser without Opus. The node writes the file anew, so
// the browser never receives another format that poses as a voice message.
func sendVoice(c *sealed.Conn, asWAV bool, read func(io.Writer) error) error {
	clip, err := audio.Load(read)
	if err != nil {
		return err
	}
	if asWAV {
		if err := c.Send(frame{File: &file{Type: "audio/wav", Size: clip.WAVSize()}}); err != nil {
			return err
		}
		return clip.WriteWAV(c)
	}
	return sendPicture(c, encodedPicture{mediaType: audio.MediaType, data: clip.Ogg()})
}
