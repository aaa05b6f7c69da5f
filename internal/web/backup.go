package web

import (
	"bufio"
	"context"
	"crypto/rand"
	"io"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/web/sealed"
	"tertulia/storage/backup"
)

// maxBackup is the size in bytes of the largest backup that a page can download. The browser holds the whole file
// before it saves it.
const maxBackup = 2_000_000_000

// offeredBackup is a backup that the owner has asked for, and that the page can download once.
type offeredBackup struct{ id, passphrase string }

// backupOffer passes a backup from the action that asks for it to the transfer that downloads it.
type backupOffer struct{ current atomic.Pointer[offeredBackup] }

// offer returns the ID under which the page can download a backup. It replaces an earlier offer.
func (o *backupOffer) offer(passphrase string) string {
	b := &offeredBackup{rand.Text(), passphrase}
	o.current.Store(b)
	return b.id
}

// sendBackup streams the offered backup. The node encrypts it, so the browser never holds the data or its key in the clear.
func (t *transfers) sendBackup(ctx context.Context, c *sealed.Conn, id string) error {
	b := t.backup.current.Swap(nil)
	if b == nil || b.id != id {
		return &refusal{Code: chat.CodeForbidden, Text: t.lang.Tr(phrase.WebUnknown)}
	}
	name := "Tertulia " + t.now().Format(time.DateOnly) + ".age"
	header := &file{Name: name, Type: "application/octet-stream", Size: maxBackup, Streamed: true}
	if err := c.Send(frame{File: header}); err != nil {
		return err
	}
	limited := &limitedWriter{c, maxBackup}
	out := bufio.NewWriterSize(limited, sealed.MaxPiece)
	err := backup.Lock{Passphrase: b.passphrase}.Encrypt(out, func(w io.Writer) error { return t.node.Backup(ctx, w) })
	if err == nil {
		err = out.Flush()
	}
	if limited.left < 0 {
		return &refusal{
			Code: chat.CodeInvalid,
			Text: t.lang.Tr(phrase.ActionBackupLarge, locale.Args{"Size": t.lang.FileSize(maxBackup)}),
		}
	}
	return err
}

// limitedWriter fails once more than left bytes are written to it.
type limitedWriter struct {
	w    io.Writer
	left int64
}

func (l *limitedWriter) Write(b []byte) (int, error) {
	l.left -= int64(len(b))
	if l.left < 0 {
		return 0, io.ErrShortWrite
	}
	return l.w.Write(b)
}
