package web

import (
	"context"
	"log/slog"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/web/sealed"
	"tertulia/storage/files"
)

// pageUser is the person behind one admitted page, with their channel, limits and language. It never changes, and all
// parts of the page's session share it.
type pageUser struct {
	chat.Visit
	ctx   context.Context // carries the person's identity; cancelled by end
	end   context.CancelCauseFunc
	conn  *sealed.Conn
	quota *quota
	lang  locale.Language
	zone  *time.Location
	log   *slog.Logger
}

func (u *pageUser) now() time.Time { return time.Now().In(u.zone) }

// explain converts err to an error in the person's language.
func (u *pageUser) explain(err error) *refusal { return explain(u.log, u.lang, err) }

// expiryWarning is how long before its code expires a phone user is warned.
const expiryWarning = 48 * time.Hour

// expiryNotice warns a phone user whose code ends soon, and otherwise returns "".
func (u *pageUser) expiryNotice() string {
	if u.Mine || u.Expires.IsZero() || time.Until(u.Expires) > expiryWarning {
		return ""
	}
	return u.lang.Tr(phrase.PageCodeEnds, locale.Args{
		"When": u.lang.Time(u.Expires.In(u.zone), u.now()),
		"Name": markup.VisibleLine(u.Host),
	})
}

// send sends a frame to the page, and ends the session if that fails.
func (u *pageUser) send(f frame) {
	if err := u.conn.Send(f); err != nil {
		u.end(err)
	}
}

// spend charges one message of the given size to the person's rate limits.
func (u *pageUser) spend(bytes int) error {
	switch {
	case !u.quota.messages.Allow():
		return &refusal{Code: chat.CodeBusy, Text: u.lang.Tr(phrase.WebTooFast), Hint: u.lang.Tr(phrase.TryAgain)}
	case !u.quota.bytes.AllowN(time.Now(), bytes):
		return &refusal{Code: chat.CodeForbidden, Text: u.lang.Tr(phrase.WebTooMuch)}
	}
	return nil
}

func (u *pageUser) tooLarge(limit int64) error {
	return &refusal{
		Code: chat.CodeInvalid,
		Text: u.lang.Tr(phrase.WebTooLarge, locale.Args{"Size": u.lang.FileSize(limit)}),
	}
}

// uploadLimit returns the size in bytes of the largest file that the page may send.
func (u *pageUser) uploadLimit() int64 {
	if u.Local {
		return files.MaxSize
	}
	return maxUpload
}

func (u *pageUser) codeEnded() error {
	return &refusal{Code: chat.CodeExpired, Text: u.lang.Tr(phrase.PhonesEnded)}
}
