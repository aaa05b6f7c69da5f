package filecache

import (
	"context"
	"encoding/base64"
	"errors"
	"io"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/file/userfile"
	"tertulia/node/internal/naming"
	"tertulia/node/photo"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// AddFile stores a file and returns the handle to put in chat.Draft.File.
func (c *Cache) AddFile(ctx context.Context, name string, r io.Reader, o chat.FileOptions) (string, error) {
	f, err := c.keep(ctx, name, r, o)
	if err != nil {
		return "", err
	}
	c.describe(f, true)
	return base64.RawURLEncoding.EncodeToString(f.Encode()), nil
}

// Restore stores the content of r as the attachment f. It returns files.ErrWrong if the content does not
// match f.
func (c *Cache) Restore(ctx context.Context, f *ordering.File, r io.Reader) error {
	c.Retain(files.ID(f.ID))
	err := c.Store.Restore(wholeReader{ctx, r}, files.ID(f.ID), f.Key)
	if errors.Is(err, files.ErrWrong) || errors.Is(err, files.ErrTooLarge) {
		return files.ErrWrong
	}
	return storage.FileError(c.host.Dir, err)
}

// Keep stores the attachment of an imported message and returns its descriptor. Pictures get no blurred
// placeholder, which is slow to compute and only useful while waiting for a download.
func (c *Cache) Keep(ctx context.Context, name string, r io.Reader, o chat.FileOptions) (*ordering.File, error) {
	f, err := c.keep(ctx, name, r, o)
	if err == nil {
		c.describe(f, false)
	}
	return f, err
}

func (c *Cache) keep(ctx context.Context, name string, r io.Reader, o chat.FileOptions) (*ordering.File, error) {
	if err := userfile.MaySendFrom(naming.OfFile(name), r); err != nil {
		return nil, err
	}
	if o.Voice {
		return c.keepVoice(ctx, name, r)
	}
	f := addedFile{store: c.Store}
	err := f.add(ctx, r)
	if err == nil {
		err = f.inspect(ctx, o)
	}
	switch {
	case errors.Is(err, files.ErrTooLarge):
		return nil, userfile.TooLarge(naming.OfFile(name))
	case err != nil:
		return nil, storage.FileError(c.host.Dir, err)
	}
	f.Name = naming.OfFile(name)
	return &f.File, nil
}

// addedFile is a file being added to the store. A photo is first stored unchanged and then again without its
// metadata, because stripping takes two passes and the store keeps the original encrypted meanwhile.
type addedFile struct {
	ordering.File
	store *files.Store
}

func (f *addedFile) add(ctx context.Context, r io.Reader) error {
	id, key, size, err := f.store.Add(wholeReader{ctx, r})
	f.ID = ordering.Hash(id)
	f.Key = key
	f.Size = uint64(size)
	return err
}

// inspect detects the stored file's media type and, unless o says otherwise, replaces a photo with a copy
// without metadata. On error, neither version remains.
func (f *addedFile) inspect(ctx context.Context, o chat.FileOptions) (err error) {
	original := f.ID
	defer func() {
		if err != nil || f.ID != original {
			_ = f.store.Remove(files.ID(original)) // unreferenced files are also removed at startup
		}
	}()
	stored, err := f.store.Read(files.ID(original))
	if err != nil {
		return err
	}
	defer stored.Close()
	plain, err := stored.Plain(f.Key)
	if err != nil {
		return err
	}
	head := make([]byte, min(stored.Size(), picture.HeadBytes))
	if _, err := plain.ReadAt(head, 0); err != nil {
		return err
	}
	f.Type = picture.MediaType(head)
	if o.KeepMetadata {
		return nil
	}
	plan, err := photo.Examine(plain, stored.Size())
	if err != nil {
		return err
	}
	if o.Uncleaned != nil {
		*o.Uncleaned = plan.Uncleaned
	}
	if !plan.Changes() {
		return nil
	}
	return f.add(ctx, plan.Reader())
}

// wholeReader is a reader that fails once ctx is done. It also replaces io.ErrUnexpectedEOF, so that the
// store does not mistake a truncated file for a complete one.
type wholeReader struct {
	ctx  context.Context
	from io.Reader
}

// Read implements io.Reader.
func (r wholeReader) Read(b []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		return 0, err
	}
	n, err := r.from.Read(b)
	if errors.Is(err, io.ErrUnexpectedEOF) {
		err = chat.Errorf(chat.CodeInvalid, "The file was only partly received.").WithHint("Send the file again.")
	}
	return n, err
}
