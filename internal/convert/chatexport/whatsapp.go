package chatexport

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"hash/fnv"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/internal/convert/importstream"
	"tertulia/internal/convert/slack"
	"tertulia/internal/text/charset"
)

// A message of WhatsApp is a line with a stamp, and the lines without one that follow it.
//
//	14/11/2023, 22:13 - Ana: Good morning     (Android)
//	[14/11/2023, 22:13:20] Ana: Good morning  (iOS)
//
// Android's system lines have no sender. On iOS, a mark of direction stands before all words
// that are WhatsApp's own, and before the stamp of a message with a file.
const (
	directionMarks = "\u200e\u200f"
	maxTitleLines  = 3    // that somebody has put above the first message
	maxSenders     = 4096 // that are remembered
)

// whatsApp is the text export of one chat.
type whatsApp struct {
	source *source
	file   string

	dates survey
	order Order
	doubt *Doubt

	group   string    // the sender of iOS's system lines, if that is no person
	openers []opening // of the first two people
	someone string    // the first sender

	style   style          // of the first stamp
	styles  map[style]int  // the number of lines with a stamp, by its style
	written map[string]int // the number of lines with a stamp of any style, by sender
}

// opening is the first plain text of a person. Openings tell most chats apart, since the export has no id.
type opening struct {
	stamp        stamp
	sender, text string
}

func beginsLikeWhatsApp(sample string) bool {
	titles := 0
	for line := range strings.Lines(sample) {
		if _, _, found := cutStamp(line); found {
			return true
		}
		if strings.TrimSpace(line) != "" {
			titles++
		}
		if titles > maxTitleLines || strings.HasPrefix(strings.TrimLeft(line, "[ \t"), "{") {
			break
		}
	}
	return false
}

// anyMessage matches the first line of a message whose stamp has a time and another number, in any spelling.
var anyMessage = regexp.MustCompile(`^\P{Nd}{0,20}(\p{Nd}.{0,40}\P{Nd}\p{Nd}{1,2}[:.]\p{Nd}\p{Nd}.{0,20}?|\p{Nd}{1,2}[:.]\p{Nd}\p{Nd}[^\p{Nd}:].{0,30}?\p{Nd}.{0,20}?)(\]| -) ([^:]{1,64}): `)

// undatedMessage returns the number of the line, among the first of sample, that looks like a message of WhatsApp, or 0.
func undatedMessage(sample string) int {
	lines := strings.SplitN(sample, "\n", maxTitleLines+2)
	return 1 + slices.IndexFunc(lines[:min(len(lines), maxTitleLines+1)], func(line string) bool {
		m := anyMessage.FindStringSubmatch(line)
		return m != nil && !logLevel.MatchString(m[3])
	})
}

func openWhatsApp(s *source, file string) (*whatsApp, error) {
	w := &whatsApp{source: s, file: file, styles: map[style]int{}, written: map[string]int{}}
	undated, isLog := 0, w.nameOfFile() == ""
	err := w.lines(func(number int, line string, at *stamp, rest string) error {
		if at == nil {
			return nil
		}
		sender, text := cutSender(rest)
		if sender != "" && (len(w.written) < maxSenders || w.written[sender] > 0) {
			w.written[strings.Clone(sender)]++
		}
		w.styles[at.style]++
		if w.style = cmp.Or(w.style, at.style); at.style != w.style {
			return nil
		}
		if dated := w.dates.add(at, number); sender == "" {
			return nil
		} else if dated {
			w.note(line, at, sender, text)
		} else {
			undated = cmp.Or(undated, number)
		}
		isLog = isLog && (at.logged || logLevel.MatchString(sender))
		return nil
	})
	switch {
	case err != nil:
		return nil, err
	case isLog || w.someone == "" && undated == 0:
		return nil, errUnknown
	case w.someone == "":
		return nil, unknownDate(undated)
	}
	w.order, w.doubt = w.dates.result(time.Now())
	return w, nil
}

// logLevel matches what a program's log has in the place of a sender.
var logLevel = regexp.MustCompile(`(^|\.)(TRACE|DEBUG|INFO|NOTICE|WARN|WARNING|ERROR|FATAL|CRITICAL)$`)

func unknownDate(line int) error {
	return chat.Errorf(chat.CodeInvalid, "The date in line %d cannot be read.", line).
		WithHint("Set the phone to English, the Gregorian calendar and 24 hours, and export the chat again.")
}

// lines calls each for every line. at is nil unless the line begins with a stamp.
func (w *whatsApp) lines(each func(number int, line string, at *stamp, rest string) error) error {
	f, err := w.source.Open(w.file)
	if err != nil {
		return err
	}
	defer f.Close()
	lines := bufio.NewScanner(charset.NewReaderWithoutNUL(f))
	lines.Buffer(nil, maxRowBytes)
	number := 1
	for ; lines.Scan(); number++ {
		line := lines.Text()
		s, rest, found := cutStamp(line)
		var at *stamp
		if found {
			at = &s
		}
		if err := each(number, line, at, rest); err != nil {
			return err
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return rowTooLarge(w.file, number)
	}
	return lines.Err()
}

// note learns from the first line of a message who is in the chat.
func (w *whatsApp) note(line string, at *stamp, sender, text string) {
	if w.someone == "" {
		w.someone, w.group = sender, sender
	}
	if sender == w.group && !w.isNotice(line, text) {
		w.group = ""
	}
	if len(w.openers) == 2 || len(w.openers) == 1 && w.openers[0].sender == sender {
		return
	}
	text = withoutEdited(text)
	if file, _ := w.cutFile(text); file == "" && !isMarked(text) && !isOmitted(line, text) {
		w.openers = append(w.openers, opening{*at, sender, strings.TrimSpace(text)})
	}
}

// isNotice reports whether a text has the form that iOS gives to system lines.
func (w *whatsApp) isNotice(line, text string) bool {
	if !isMarked(text) || isMarked(line) {
		return false
	}
	if at, _, _ := cutStamp(line); at.style.end == "-" || isOmitted(line, text) {
		return false
	}
	file, _ := w.cutFile(text)
	return file == ""
}

func (w *whatsApp) conversations(order Order, take func(importstream.Conversation, messages) error) error {
	if order == "" || w.dates.first.date[0] > 99 { // a whole year comes first
		order = w.order
	}
	if err := w.dates.refute(order); err != nil {
		return err
	}
	key := w.key(order)
	if w.doubt != nil && order != w.order && key == w.key(w.order) {
		key += string(order) // the chat begins on a day such as 3/3
	}
	c := importstream.Conversation{Source: importstream.WhatsApp, Key: key, Name: w.name()}
	return take(c, func(emit func(importstream.Message) error) error { return w.messages(order, emit) })
}

// key is the same for later exports of the chat, with media or without.
func (w *whatsApp) key(order Order) (key string) {
	for _, o := range w.openers {
		key += join("\n", o.stamp.wall(order).Format(time.DateTime), o.sender, o.text) + "\n"
	}
	if len(w.openers) < 2 { // one person may have sent the same to many
		key += w.dates.first.wall(order).Format(time.DateTime) + w.nameOfFile()
	}
	return key
}

// chatFile matches the name that WhatsApp gives to an export, in the usual languages.
var chatFile = regexp.MustCompile(`(?i)^(?:(?:\pL+ ){0,2}WhatsApp(?:[ -]\pL+)?(?: -| (?:with|mit|con|com|avec|met|med|dengan|с|з|z|s|مع|עם)) (.+?)|(.+?) ile WhatsApp Sohbeti|[与與](.+?)的 ?WhatsApp.*?|(.+?)との ?WhatsApp.*?)(?: ?\(\d+\))?$`)

// chatIn returns the chat that the name of a file or a folder tells, or "".
func chatIn(name string) string {
	m := chatFile.FindStringSubmatch(strings.ReplaceAll(plainName(name), "_", " "))
	if m == nil {
		return ""
	}
	return cmp.Or(m[1:]...)
}

func (w *whatsApp) nameOfFile() string {
	return cmp.Or(chatIn(stem(w.file)), chatIn(w.source.folderName(path.Dir(w.file))))
}

// anyChat matches the names of files that say nothing of the chat.
var anyChat = regexp.MustCompile(`(?i)^_?chat[ (\d)-]*$`)

func (w *whatsApp) name() string {
	var file, people string
	if !anyChat.MatchString(stem(w.file)) {
		file = stem(w.file)
	}
	for _, o := range w.openers {
		people = join(", ", people, o.sender)
	}
	return cmp.Or(w.nameOfFile(), w.group, file, people, w.someone)
}

func (w *whatsApp) messages(order Order, emit func(importstream.Message) error) error {
	var (
		first  string // line of the message
		begins = 1    // its number
		wall   time.Time
		text   strings.Builder
		ids    = mediaIDs{}
	)
	flush := func() error {
		defer text.Reset()
		m := importstream.Message{System: true, Text: strings.TrimSpace(text.String())} // a title
		if first != "" {
			var media bool
			if m, media = w.message(first, text.String()); media {
				m.ID = ids.next(m.Sender, wall)
			}
		} else if m.Text == "" {
			return nil
		}
		m.Time = local(wall)
		return emit(m)
	}
	err := w.datedLines(order, func(l datedLine) error {
		if !l.wall.IsZero() {
			wall = cmp.Or(wall, l.wall)
			err := flush()
			first, begins, wall = l.text, l.number, l.wall
			text.WriteString(l.rest)
			return err
		}
		if text.Len()+len(l.text) > maxRowBytes {
			return rowTooLarge(w.file, begins)
		}
		text.WriteString("\n" + l.text)
		return nil
	})
	if err != nil {
		return err
	}
	return flush()
}

// mediaIDs names the messages with media by their sender and time, so that an export with media
// brings the files to an archive that was made without. It has the last of each sender.
type mediaIDs map[uint64]struct {
	wall  time.Time
	count int
}

func (ids mediaIDs) next(sender string, wall time.Time) string {
	hash := fnv.New64a()
	hash.Write([]byte(sender))
	last := ids[hash.Sum64()]
	if !last.wall.Equal(wall) {
		last.wall, last.count = wall, 0
	}
	if len(ids) == maxSenders {
		clear(ids)
	}
	last.count++
	ids[hash.Sum64()] = last
	return fmt.Sprintf("%d-%x-%d", wall.Unix(), hash.Sum64(), last.count)
}

// message reads all that follows a stamp. line is the whole first line. media reports whether
// the message came with a file, which the export may have omitted.
func (w *whatsApp) message(line, all string) (m importstream.Message, media bool) {
	sender, text := cutSender(all)
	text = mention.ReplaceAllStringFunc(withoutEdited(text), plainName)
	if sender == "" || w.isNotice(line, text) && (sender == w.group || isAbout(text, sender)) {
		return importstream.Message{System: true, Text: withoutMarks(text)}, false
	}
	m = importstream.Message{Sender: sender, Text: strings.TrimRightFunc(text, unicode.IsSpace)}
	if file, caption := w.cutFile(text); file != "" {
		m.Text, m.File = withoutMarks(caption), w.source.attach(counter.ReplaceAllString(file, "$1"), within(path.Dir(w.file), file))
	} else if isOmitted(line, m.Text) {
		w.source.report.Missing++
		m.Text, media = withoutMarks(text), true
	} else if isMarked(text) {
		m.Text = withoutMarks(text)
	}
	m.Text = slack.Emphasis(m.Text) // WhatsApp has the same marks
	return m, media || m.File != nil
}

// mention matches a name that WhatsApp has put between marks of direction.
var mention = regexp.MustCompile(`@\x{2068}[^\x{2068}\x{2069}\n]*\x{2069}`)

var afterSender = regexp.MustCompile(`:(\p{Zs}|$)`)

// cutSender returns the sender and the text, or "" and a system line. A colon between quotation
// marks is part of a system line, such as the new name of a group.
func cutSender(all string) (sender, text string) {
	line, _, _ := strings.Cut(all, "\n")
	colon := afterSender.FindStringIndex(line)
	if colon == nil {
		return "", all
	}
	name, text := line[:colon[0]], all[colon[1]:]
	quotes := 0
	for _, r := range name {
		if strings.ContainsRune(`"“”„«»`, r) {
			quotes++
		}
	}
	sender = strings.TrimPrefix(plainName(name), "~ ") // a person who is not among the contacts
	if quotes%2 == 1 || sender == "" || utf8.RuneCountInString(sender) > 2*chat.MaxNameRunes {
		return "", all
	}
	return sender, text
}

// plainName returns a name without the marks of direction around it, and with ordinary spaces and hyphens.
func plainName(name string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		switch {
		case r < utf8.RuneSelf:
		case unicode.Is(unicode.Bidi_Control, r):
			return -1
		case unicode.Is(unicode.Zs, r):
			return ' '
		case r == '\u2011':
			return '-'
		}
		return r
	}, name))
}

func isMarked(text string) bool { return strings.TrimLeft(text, directionMarks) != text }

var marks = strings.NewReplacer("\u200e", "", "\u200f", "")

func withoutMarks(text string) string { return strings.TrimSpace(marks.Replace(text)) }

// sentFiles calls each with the path of every file that the chat names.
func (w *whatsApp) sentFiles(each func(file string)) error {
	return w.lines(func(_ int, _ string, at *stamp, rest string) error {
		_, text := cutSender(rest)
		if file, _ := w.cutFile(text); at != nil && file != "" {
			each(within(path.Dir(w.file), file))
		}
		return nil
	})
}

var (
	iosFile     = regexp.MustCompile(`([\x{200e}\x{200f}]?)< ?([^<>:：\n]{1,30}?)\p{Zs}?[:：] ?([^<>\n]+\.\w{1,8}) ?>`)
	androidFile = regexp.MustCompile(`^[\x{200e}\x{200f}]*([^\n]+\.\w{0,8}) \(([^()\n]{1,30})\)(?:\n|$)`)
	mediaName   = regexp.MustCompile(`^[A-Z]{3}-\d{8}-WA\d{4}`)
	counter     = regexp.MustCompile(`^\d{8}-(.+)`) // iOS numbers the files
)

// cutFile returns the file that a text names, and the caption. In a language that is not known,
// a file is told by the mark before it, by its name, or by lying beside the export.
func (w *whatsApp) cutFile(text string) (file, caption string) {
	named := func(file, words string) bool {
		return slices.Contains(attachedWords, plainName(words)) || mediaName.MatchString(file) || w.source.has(within(path.Dir(w.file), file))
	}
	if strings.Contains(text, ">") {
		if m := iosFile.FindStringSubmatch(text); m != nil && (m[1] != "" || named(withoutMarks(m[3]), m[2])) {
			before, after, _ := strings.Cut(text, m[0])
			file = withoutMarks(m[3])
			if title, _, _ := strings.Cut(withoutMarks(before), " • "); title == counter.ReplaceAllString(file, "$1") {
				before = "" // the name again, and the number of pages
			}
			return file, before + after
		}
	}
	if strings.Contains(text, " (") {
		if m := androidFile.FindStringSubmatch(text); m != nil && named(m[1], m[2]) {
			caption = strings.TrimSpace(text[len(m[0]):])
			if title, rest, _ := strings.Cut(caption, "\n"); title == m[1] {
				caption = rest
			}
			return m[1], caption
		}
	}
	return "", text
}
