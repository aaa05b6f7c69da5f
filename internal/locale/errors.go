package locale

import (
	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

// Explain is what to tell a person of err, and what to do. Its code says what it is:
// its sentence is English, and may speak of commands.
func (l Language) Explain(err error) (message, hint string) {
	switch chat.CodeOf(err) {
	case chat.CodeDisk:
		return l.Tr(phrase.DiskTrouble), ""
	case chat.CodeForbidden:
		return l.Tr(phrase.Forbidden), ""
	case chat.CodeExpired:
		return l.Tr(phrase.WaitExpired), ""
	case chat.CodeNotFound:
		return l.Tr(phrase.Gone), ""
	case chat.CodeLater:
		return l.Tr(phrase.Later), ""
	case chat.CodeBusy, chat.CodeUnreachable:
		return l.Tr(phrase.Busy), l.Tr(phrase.TryAgain)
	case chat.CodeInvalid, chat.CodeAmbiguous, chat.CodeConflict, chat.CodeInternal:
	}
	return l.Tr(phrase.Failed), l.Tr(phrase.TryAgain)
}
