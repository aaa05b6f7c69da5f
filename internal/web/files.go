package web

import (
	"bytes"
	"context"
	"image/png"
	"io"
	"strings"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/internal/web/sealed"
	"tertulia/storage/files"
)

// transfer serves a channel that uploads or downloads one file. It is cancelled when the page's session ends.
func (v *pageSession) transfer(channel context.Context, c *sealed.Conn, h *hello) error {
	if !v.quota.transfers.tryAcquire() {
		return &refusal{Code: chat.CodeBusy, Text: v.screen.Lang.Tr(phrase.WebManyFiles)}
	}
	defer v.quota.transfers.release()
	ctx, cancel := context.WithCancel(v.ctx)
	defer cancel()
	defer context.AfterFunc(channel, cancel)()
	err := v.quota.calls.Wait(ctx)
	switch {
	case err != nil:
	case h.Upload != nil:
		err = v.upload(ctx, c, h.Upload)
	case h.Download != nil:
		err = v.download(ctx, c, h.Download)
	default:
		err = &refusal{Code: chat.CodeInvalid, Text: v.screen.Lang.Tr(phrase.WebUnknown)}
	}
	switch {
	case err == nil:
		return c.Send(frame{Done: true})
	case ctx.Err() != nil: // the page retries after reconnecting
		return &refusal{Code: chat.CodeUnreachable, Text: v.screen.Lang.Tr(phrase.TryAgain)}
	}
	return err
}

func (v *pageSession) tooLarge(limit int64) error {
	return &refusal{Code: chat.CodeInvalid, Text: v.screen.Lang.Tr(phrase.WebTooLarge, locale.Args{"Size": v.screen.Lang.FileSize(limit)})}
}

// uploadLimit returns the size in bytes of the largest file that the page may send.
func (v *pageSession) uploadLimit() int64 {
	if v.Local {
		return files.MaxSize
	}
	return maxUpload
}

func (v *pageSession) upload(ctx context.Context, c *sealed.Conn, u *upload) error {
	if u.Size < 0 || u.Size > v.uploadLimit() {
		return v.tooLarge(v.uploadLimit())
	}
	cost := u.Draft.size()
	if !v.Local { // the hourly quota protects the owner's disk from others
		cost += int(u.Size)
	}
	if err := v.spend(cost); err != nil {
		return err
	}
	file, err := v.node.AddFile(ctx, u.Name, io.LimitReader(c, u.Size), chat.FileOptions{})
	if err != nil {
		return err
	}
	return v.sendDraft(&u.Draft, file)
}

func (v *pageSession) download(ctx context.Context, c *sealed.Conn, d *download) error {
	if d.As == "portrait" { // already validated by the node, so not re-encoded
		person, _, _ := strings.Cut(d.ID, ".")
		jpeg, err := v.node.Portrait(ctx, person)
		if err != nil {
			return err
		}
		return sendPicture(c, encodedPicture{mediaType: "image/jpeg", data: jpeg})
	}
	if d.As == "backup" {
		return v.sendBackup(ctx, c, d.ID)
	}
	if d.As == "blur" {
		return v.sendBlur(ctx, c, d)
	}
	if d.As == "csv" || d.As == string(chat.MinutesPage) || d.As == string(chat.MinutesText) {
		return v.sendOfCard(ctx, c, d)
	}
	f, err := v.fetch(ctx, d)
	if err != nil {
		return err
	}
	read := func(w io.Writer) error { return v.node.ReadFile(ctx, d.Room, d.ID, w) }
	if d.As == "file" {
		if err := c.Send(frame{File: &file{Name: f.Name, Type: "application/octet-stream", Size: f.Size}}); err != nil {
			return err
		}
		return read(c)
	}
	p, err := v.pictures.get(f, d.As == "picture", read)
	if err != nil {
		return err
	}
	if p.data == nil {
		return &refusal{Code: chat.CodeInvalid, Text: present.BadPictureText(v.screen.Lang, f, p.failure)}
	}
	return sendPicture(c, p)
}

// sendBlur sends a picture's blurred preview, which is available before the node has downloaded the picture.
func (v *pageSession) sendBlur(ctx context.Context, c *sealed.Conn, d *download) error {
	f, err := v.fileOf(ctx, d)
	if err != nil {
		return err
	}
	blur := picture.Unblur(f.Blur, f.Width, f.Height)
	if blur == nil {
		return &refusal{Code: chat.CodeInvalid, Text: v.screen.Lang.Tr(phrase.BadPicture)}
	}
	var out bytes.Buffer
	if err := png.Encode(&out, blur); err != nil {
		return err
	}
	return sendPicture(c, encodedPicture{mediaType: "image/png", data: out.Bytes()})
}

func (v *pageSession) fileOf(ctx context.Context, d *download) (*chat.File, error) {
	page, err := v.node.Page(ctx, chat.PageQuery{Room: d.Room, Around: d.ID, Limit: 1})
	if err != nil {
		return nil, err
	}
	if len(page.Messages) == 0 || page.Messages[0].File == nil {
		return nil, chat.ErrDeleted
	}
	return page.Messages[0].File, nil
}

// fetch waits until the node has downloaded a message's attachment, starting the download if needed.
func (v *pageSession) fetch(ctx context.Context, d *download) (*chat.File, error) {
	changes := v.node.Changes(ctx)
	for asked := false; ; asked = true {
		switch f, err := v.fileOf(ctx, d); {
		case err != nil:
			return nil, err
		case f.Size > maxDownload:
			return nil, v.tooLarge(maxDownload)
		case f.State == chat.FileHere:
			return f, nil
		case asked && f.State == chat.FileFailed:
			return nil, &refusal{Code: chat.CodeDisk, Text: present.FileStatus(v.screen.Lang, f)}
		case !asked:
			if err := v.node.FetchFile(ctx, d.Room, d.ID); err != nil {
				return nil, err
			}
		}
		if _, open := <-changes; !open {
			return nil, context.Canceled
		}
	}
}

func sendPicture(c *sealed.Conn, p encodedPicture) error {
	if err := c.Send(frame{File: &file{Type: p.mediaType, Size: int64(len(p.data))}}); err != nil {
		return err
	}
	_, err := c.Write(p.data)
	return err
}
