package web

import (
	"bufio"
	"context"
	"crypto/rand"
	"io"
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

// offerBackup returns the ID under which the page can download a backup. It replaces an earlier offer.
func (v *pageSession) offerBackup(passphrase string) string {
	b := &offeredBackup{rand.Text(), passphrase}
	v.backup.Store(b)
	return b.id
}

// sendBackup streams the offered backup. The node encrypts it, so the browser never holds the data or its key in the clear.
func (v *pageSession) sendBackup(ctx context.Context, c *sealed.Conn, id string) error {
	b := v.backup.Swap(nil)
	if b == nil || b.id != id {
		return &refusal{Code: chat.CodeForbidden, Text: v.screen.Lang.Tr(phrase.WebUnknown)}
	}
	name := "Tertulia " + v.screen.Now().Format(time.DateOnly) + ".age"
	if err := c.Send(frame{File: &file{Name: name, Type: "application/octet-stream", Size: maxBackup, Streamed: true}}); err != nil {
		return err
	}
	limited := &limitedWriter{c, maxBackup}
	out := bufio.NewWriterSize(limited, sealed.MaxPiece)
	err := backup.Lock{Passphrase: b.passphrase}.Encrypt(out, func(w io.Writer) error { return v.node.Backup(ctx, w) })
	if err == nil {
		err = out.Flush()
	}
	if limited.left < 0 {
		return &refusal{Code: chat.CodeInvalid, Text: v.screen.Lang.Tr(phrase.ActionBackupLarge, locale.Args{"Size": v.screen.Lang.FileSize(maxBackup)})}
	}
	return err
}

// limitedWriter fails once more than left bytes are written to it.
type limitedWriter struct {
	w    io.Writer
	left int64
}

func (l *limitedWriter) Write(b []byte) (int, error) {
	if l.left -= int64(len(b)); l.left < 0 {
		return 0, io.ErrShortWrite
	}
	return l.w.Write(b)
}
