package filecache

import (
	"bytes"
	"context"
	"io"
	"path"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/audio"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/storage"
)

// keepVoice stores a WAV or Ogg Opus file as a voice message.
func (c *Cache) keepVoice(ctx context.Context, name string, r io.Reader) (*ordering.File, error) {
	clip, err := audio.Convert(wholeReader{ctx, r})
	if err != nil {
		return nil, err
	}
	waveform, err := clip.Waveform()
	if err != nil {
		return nil, err
	}
	f := addedFile{store: c.Store}
	if err := f.add(ctx, bytes.NewReader(clip.Ogg())); err != nil {
		return nil, storage.FileError(c.host.Dir, err)
	}
	f.Name, f.Type = naming.OfFile(strings.TrimSuffix(name, path.Ext(name))+".ogg"), audio.MediaType
	f.Voice = ordering.Voice{DurationMS: uint32(clip.Duration().Milliseconds()), Waveform: waveform}
	return &f.File, nil
}

// showVoice copies the sender's duration and waveform from f to shown, if f is within the limits of voice messages.
func showVoice(shown *chat.File, f *ordering.File) {
	duration := time.Duration(f.Voice.DurationMS) * time.Millisecond
	if f.Type == audio.MediaType && f.Size <= audio.MaxBytes && duration <= audio.MaxDuration {
		shown.Duration, shown.Waveform = duration, f.Voice.Waveform
	}
}

// MayLackDetails reports whether f could be a picture or a voice message that an older version stored without its
// metadata.
func MayLackDetails(f *ordering.File) bool {
	barePicture := IsPicture(f) && f.Picture == ordering.Picture{}
	bareVoice := f.Type == audio.MediaType && f.Voice == ordering.Voice{}
	return barePicture || bareVoice
}
