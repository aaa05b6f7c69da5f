package minutes

import (
	"fmt"
	"strings"

	"tertulia/chat"
)

// This file renders minutes without HTML: as plain text, and as blocks for a screen.

// Text returns the minutes as plain text, for review before signing.
func (m *Minutes) Text() string {
	l := layoutOf(m)
	var text strings.Builder
	text.WriteString(l.caution())
	for _, p := range l.parts() {
		text.WriteString(p.text())
	}
	return text.String()
}

// Summary returns the heading, the attendance, the results and the signatures of Text.
func (m *Minutes) Summary() string {
	l := layoutOf(m)
	var text strings.Builder
	text.WriteString(l.caution())
	for _, p := range l.parts() {
		switch p.name {
		case "heading":
			p.blocks = append(p.blocks, l.authorsKey())
			text.WriteString(p.text())
		case "attendance", "agenda", "decisions", "others", "results", "closing", "signatures", "verification":
			text.WriteString(p.text())
		}
	}
	return text.String()
}

// Blocks returns the minutes as they are printed, for a screen that lays them out itself. It omits the lines for
// handwritten signatures.
func (m *Minutes) Blocks() (list []chat.MinutesBlock) {
	l := layoutOf(m)
	if caution := l.caution(); caution != "" {
		list = append(list, chat.MinutesBlock{Shape: string(warning), Text: caution})
	}
	for _, p := range l.parts() {
		if m.version() >= 3 && (p.name == "proof" || p.name == "keys") { // meetingStyle hides them in print
			continue
		}
		for _, b := range p.blocks {
			text := b.shown()
			if b.formatted {
				text = formattedText(text)
			}
			if b.shape != autograph {
				list = append(list, chat.MinutesBlock{
					Shape: string(b.shape),
					Label: notes(b.lead, oneLine(b.label)),
					Text:  text,
					Note:  oneLine(b.note),
				})
			}
		}
	}
	return list
}

// caution returns a warning that names the author of each decision in version 1 minutes, or "". Version 1
// presents every decision as official. Its HTML is frozen, so only the plain text can carry the warning.
func (l layout) caution() string {
	list := ""
	for _, c := range l.Cards {
		if l.version() == 1 && c.Majority != "" {
			list += "  " + oneLine(c.Title+": "+fmt.Sprintf(l.addedWords.openedBy, l.names.list(c.Author))) + "\n"
		}
	}
	return when(list != "", l.revisedWords.earlierVersion+"\n"+list+"\n")
}

func (p *part) text() string {
	var text strings.Builder
	for _, b := range p.blocks {
		label, body, note := oneLine(b.label), b.shown(), when(b.note != "", " ("+oneLine(b.note)+")")
		if b.formatted {
			body = formattedText(body)
		}
		switch b.shape {
		case autograph:
			continue
		case account: // marked like a wording
			text.WriteString("  | " + strings.ReplaceAll(body, "\n", "\n  | "))
		case warning:
			text.WriteString("! " + body)
		case section:
			text.WriteString("\n" + strings.ToUpper(body) + note)
		case subject:
			text.WriteString("\n" + when(label != "", label+": ") + body)
		case title, fact:
			text.WriteString(label + ": " + body + note)
		case paragraph, verdict, remark:
			text.WriteString(body)
		case roll:
			text.WriteString("  " + body)
		case wording: // marked, so that it cannot fake a count or a verdict
			text.WriteString("  > " + strings.ReplaceAll(body, "\n", "\n  > "))
		case person, count, group:
			text.WriteString("  " + label + when(body != "", ": "+body) + note)
		case message: // indent continuation lines, so that they cannot fake a message
			text.WriteString(b.lead + " " + label + ":" + when(body != "", " "+strings.ReplaceAll(body, "\n", "\n    ")) + note)
		}
		text.WriteByte('\n')
	}
	return text.String()
}

// shown returns the block's sanitized text. Only messages, notes and the wording of motions keep their line breaks.
func (b *block) shown() string {
	if b.shape == message || b.shape == wording || b.shape == account {
		return printable(b.text)
	}
	return oneLine(b.text)
}

// printable replaces terminal control characters, bidirectional controls and invalid UTF-8 with U+FFFD.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\r', r == 0x2028, r == 0x2029:
			return '\n'
		case r < ' ' && r != '\n' && r != '\t', r >= 0x7F && r <= 0x9F, r >= 0x202A && r <= 0x202E, r >= 0x2066 && r <= 0x2069:
			return '\uFFFD'
		}
		return r
	}, strings.ReplaceAll(text, "\r\n", "\n"))
}

func oneLine(text string) string { return strings.ReplaceAll(printable(text), "\n", " ") }
