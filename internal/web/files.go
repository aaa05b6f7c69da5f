package web

import (
	"bytes"
	"context"
	"image/png"
	"io"
	"strings"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/rowview"
	"tertulia/internal/web/sealed"
)

// transfers serves a page's uploads and downloads. Each has a channel of its own, and several may run at once.
type transfers struct {
	*pageUser
	node     Node
	cards    cardview.Node
	pictures *pictureCache
	drafts   *draftSender
	backup   *backupOffer
}

// transfer serves a channel that uploads or downloads one file. It is cancelled when the page's session ends.
func (t *transfers) transfer(channel context.Context, c *sealed.Conn, h *hello) error {
	if !t.quota.transfers.tryAcquire() {
		return &refusal{Code: chat.CodeBusy, Text: t.lang.Tr(phrase.WebManyFiles)}
	}
	defer t.quota.transfers.release()
	ctx, cancel := context.WithCancel(t.ctx)
	defer cancel()
	defer context.AfterFunc(channel, cancel)()
	err := t.quota.calls.Wait(ctx)
	switch {
	case err != nil:
	case h.Upload != nil:
		err = t.upload(ctx, c, h.Upload)
	case h.Download != nil:
		err = t.download(ctx, c, h.Download)
	default:
		err = &refusal{Code: chat.CodeInvalid, Text: t.lang.Tr(phrase.WebUnknown)}
	}
	switch {
	case err == nil:
		return c.Send(frame{Done: true})
	case ctx.Err() != nil: // the page retries after reconnecting
		return &refusal{Code: chat.CodeUnreachable, Text: t.lang.Tr(phrase.TryAgain)}
	}
	return err
}

func (t *transfers) upload(ctx context.Context, c *sealed.Conn, u *upload) error {
	if u.Size < 0 || u.Size > t.uploadLimit() {
		return t.tooLarge(t.uploadLimit())
	}
	cost := u.Draft.size()
	if !t.Local { // the hourly quota protects the owner's disk from others
		cost += int(u.Size)
	}
	if err := t.spend(cost); err != nil {
		return err
	}
	file, err := t.node.AddFile(ctx, u.Name, io.LimitReader(c, u.Size), chat.FileOptions{Voice: u.Draft.Voice})
	if err != nil {
		return err
	}
	return t.drafts.sendDraft(&u.Draft, file)
}

func (t *transfers) download(ctx context.Context, c *sealed.Conn, d *download) error {
	switch d.As {
	case "portrait": // already validated by the node, so not re-encoded
		person, _, _ := strings.Cut(d.ID, ".")
		jpeg, err := t.node.Portrait(ctx, person)
		if err != nil {
			return err
		}
		return sendPicture(c, encodedPicture{mediaType: "image/jpeg", data: jpeg})
	case "link":
		return t.sendLinkPicture(ctx, c, d)
	case "backup":
		return t.sendBackup(ctx, c, d.ID)
	case "blur":
		return t.sendBlur(ctx, c, d)
	case "csv", "blocks", string(chat.MinutesPage), string(chat.MinutesText):
		return t.sendOfCard(ctx, c, d)
	}
	f, err := t.fetch(ctx, d)
	if err != nil {
		return err
	}
	read := func(w io.Writer) error { return t.node.ReadFile(ctx, d.Room, d.ID, w) }
	if d.As == "file" {
		if err := c.Send(frame{File: &file{Name: f.Name, Type: "application/octet-stream", Size: f.Size}}); err != nil {
			return err
		}
		return read(c)
	}
	if d.As == "ogg" || d.As == "wav" {
		return sendVoice(c, d.As == "wav", read)
	}
	p, err := t.pictures.get(f, d.As == "picture", read)
	if err != nil {
		return err
	}
	if p.data == nil {
		return &refusal{Code: chat.CodeInvalid, Text: rowview.BadPictureText(t.lang, f, p.failure)}
	}
	return sendPicture(c, p)
}

// sendBlur sends a picture's blurred preview, which is available before the node has downloaded the picture.
func (t *transfers) sendBlur(ctx context.Context, c *sealed.Conn, d *download) error {
	f, err := t.fileOf(ctx, d)
	if err != nil {
		return err
	}
	blur := picture.Unblur(f.Blur, f.Width, f.Height)
	if blur == nil {
		return &refusal{Code: chat.CodeInvalid, Text: t.lang.Tr(phrase.BadPicture)}
	}
	var out bytes.Buffer
	if err := png.Encode(&out, blur); err != nil {
		return err
	}
	return sendPicture(c, encodedPicture{mediaType: "image/png", data: out.Bytes()})
}

// sendLinkPicture sends the picture of a message's link preview, which the node has validated like a profile picture.
func (t *transfers) sendLinkPicture(ctx context.Context, c *sealed.Conn, d *download) error {
	page, err := t.node.Page(ctx, chat.PageQuery{Room: d.Room, Around: d.ID, Limit: 1})
	if err != nil {
		return err
	}
	if len(page.Messages) == 0 || page.Messages[0].LinkPreview == nil {
		return chat.ErrDeleted
	}
	return sendPicture(c, encodedPicture{mediaType: "image/jpeg", data: page.Messages[0].LinkPreview.Picture})
}

func (t *transfers) fileOf(ctx context.Context, d *download) (*chat.File, error) {
	page, err := t.node.Page(ctx, chat.PageQuery{Room: d.Room, Around: d.ID, Limit: 1})
	if err != nil {
		return nil, err
	}
	if len(page.Messages) == 0 || page.Messages[0].File == nil {
		return nil, chat.ErrDeleted
	}
	return page.Messages[0].File, nil
}

// fetch waits until the node has downloaded a message's attachment, starting the download if needed.
func (t *transfers) fetch(ctx context.Context, d *download) (*chat.File, error) {
	changes := t.node.Changes(ctx)
	for asked := false; ; asked = true {
		switch f, err := t.fileOf(ctx, d); {
		case err != nil:
			return nil, err
		case f.Size > maxDownload:
			return nil, t.tooLarge(maxDownload)
		case f.State == chat.FileHere:
			return f, nil
		case asked && f.State == chat.FileFailed:
			return nil, &refusal{Code: chat.CodeDisk, Text: rowview.FileStatus(t.lang, f)}
		case !asked:
			if err := t.node.FetchFile(ctx, d.Room, d.ID); err != nil {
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
