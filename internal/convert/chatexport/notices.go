package chatexport

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"tertulia/chat"
)

// WhatsApp's own words, in the usual languages.
var (
	editedWords = []string{
		"This message was edited", "Mensagem editada", "Esta mensagem foi editada", "Se editó este mensaje.", "Diese Nachricht wurde bearbeitet.",
		"Diese Nachricht wurde bearbeitet", "Ce message a été modifié", "Questo messaggio è stato modificato", "Dit bericht is bewerkt", "Сообщение изменено", //nolint:misspell // Italian
	}
	attachedWords = []string{
		"attached", "anexado", "anexo", "adjunto", "Anhang", "angehängt", "pièce jointe", "allegato", "bijgevoegd", "прикреплено",
		"file attached", "arquivo anexado", "ficheiro anexado", "archivo adjunto", "Datei angehängt", "fichier joint", "file allegato", "bestand bijgevoegd", "файл добавлен",
	}
)

// withoutEdited takes away the note at the end of a message that was edited.
func withoutEdited(text string) string {
	body, closed := strings.CutSuffix(strings.TrimRightFunc(text, unicode.IsSpace), ">")
	if i := strings.LastIndexByte(body, '<'); closed && i >= 0 && slices.Contains(editedWords, body[i+1:]) {
		return strings.TrimRight(body[:i], " "+directionMarks)
	}
	return text
}

var (
	// androidOmitted matches the placeholder for a file in any language: a sentence in angle brackets, such as
	// "<Media omitted>". People's own "<grin>" or "<3" begin otherwise, or are one word in ASCII.
	androidOmitted = regexp.MustCompile(`^<([\p{Lu}\p{Lo}][\pL\pM'’-]*( [\pL\pM'’-]+){1,6}|[\p{Lo}\p{Lm}\pM]{4,30})>$`)

	// iosOmitted matches the placeholders of iOS. Its English ones are also known without the mark of direction.
	iosOmitted = regexp.MustCompile(`^<?(image|video|audio|sticker|GIF|document|Contact card) omitted>?$|[\x{200e}\x{200f}].*(` +
		`omitted|ocultad[ao]|omitid[ao]|weggelassen|absente?$|omis|omess[ao]|weggelaten|utelämna|pominięt|dahil edilmedi|tidak disertakan|` +
		`отсутствует|опущен|הושמט|لم يتم إدراج|省略|忽略|略去|含まれていません|생략)`)

	// noticeWords matches words that the system lines of WhatsApp have in the usual languages.
	noticeWords = regexp.MustCompile(`(?i)end-to-end|Ende-zu-Ende|ponta a ponta|extremo a extremo|bout en bout|сквозным|uçtan uca|端到端|端對端|エンドツーエンド|종단간|מקצה לקצה|` +
		`security code|código de segur|Sicherheitsnummer|code de sécurité|codice di sicurezza|beveiligingscode|код безопасности|` +
		`disappearing messages|mensagens temporárias|mensajes temporales|selbstlöschende|messages éphémères|` +
		`\b(added|removed|left|joined|created|changed|(un)?blocked|pinned|now an admin|adicion(ou|ado)|removeu|saiu|entrou|criou|mudou|bloqueou|` +
		`hinzugefügt|entfernt|verlassen|beigetreten|erstellt|geändert)\b|añadió|eliminó a|salió|se unió|creó|cambió`)
)

// isOmitted reports whether a message without a file stands for one that was not exported.
func isOmitted(line, text string) bool {
	first, _, _ := strings.Cut(text, "\n")
	if strings.HasPrefix(line, "\u200e[") && strings.Contains(text, "\u200e") {
		return true
	}
	isIOS := strings.HasPrefix(strings.TrimLeft(line, directionMarks), "[")
	return strings.HasSuffix(withoutMarks(first), ">") && androidOmitted.MatchString(withoutMarks(first)) ||
		(isIOS || strings.Contains(first, "omitted")) && iosOmitted.MatchString(strings.TrimSpace(first))
}

// isAbout reports whether a text of WhatsApp's own is a notice about the chat or the sender, such as "Ana left",
// and not something that the sender did in it, such as a call, a poll or a deletion.
func isAbout(text, sender string) bool {
	text, _, _ = strings.Cut(plainName(text), "\n")
	// With "@" in front, a name at the beginning is also found in scripts without spaces.
	return !strings.Contains(text, "://") && (chat.Mentions("@"+text, sender) || noticeWords.MatchString(text))
}
