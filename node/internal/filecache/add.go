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

// AddFile keeps a file, and returns what a chat.Draft names it by.
func (c *Cache) AddFile(ctx context.Context, name string, r io.Reader, o chat.FileOptions) (string, error) {
	f, err := c.keep(ctx, name, r, o)
	if err != nil {
		return "", err
	}
	c.describe(f, true)
	return base64.RawURLEncoding.EncodeToString(f.Encode()), nil
}

// Restore keeps the file of a message. The error is files.ErrWrong if r has another one.
func (c *Cache) Restore(ctx context.Context, f *ordering.File, r io.Reader) error {
	err := c.Store.Restore(wholeReader{ctx, r}, files.ID(f.ID), f.Key)
	if errors.Is(err, files.ErrWrong) || errors.Is(err, files.ErrTooLarge) {
		return files.ErrWrong
	}
	return storage.FileError(c.host.Dir, err)
}

// Keep keeps the file of an imported line, and returns what the line says of it. A picture gets no blur: that
// takes long, and nobody waits for this file.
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

// addedFile is a file on its way into the store. A photo is stored as it comes, and then once more without its
// metadata: cleaning reads it twice, and the store keeps it encrypted meanwhile.
type addedFile struct {
	ordering.File
	store *files.Store
}

func (f *addedFile) add(ctx context.Context, r io.Reader) error {
	id, key, size, err := f.store.Add(wholeReader{ctx, r})
	f.ID, f.Key, f.Size = ordering.Hash(id), key, uint64(size) //nolint:gosec // not negative
	return err
}

// inspect finds the type of the stored file, and puts a clean one in its place. After an error neither is left.
func (f *addedFile) inspect(ctx context.Context, o chat.FileOptions) (err error) {
	original := f.ID
	defer func() {
		if err != nil || f.ID != original {
			_ = f.store.Remove(files.ID(original)) // the next start removes what no message names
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
	if f.Type = picture.MediaType(head); o.KeepMetadata {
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

// wholeReader reads until ctx ends. It keeps the store from taking a file that breaks off for one that has ended.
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
		err = chat.Errorf(chat.CodeInvalid, "The file broke off before its end.").WithHint("Send it again.")
	}
	return n, err
}
