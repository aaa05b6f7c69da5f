package terminal

import (
	"fmt"
	"strings"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/internal/locale"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/rowview"
)

// Message writes one line of a room's history.
func (p *Printer) Message(m chat.Message) {
	if p.JSON {
		p.json(jsonline.MessageOf(m))
		return
	}
	if silent(&m) {
		return
	}
	if p.pane != nil {
		p.pane.add(m)
		return
	}
	if p.last != nil && rowview.RepeatsDecision(p.last, &m) {
		return
	}
	p.last = &m
	if day := zone.Local(m.Time).Format(dayLayout); p.Days && day != p.day && !m.Time.IsZero() {
		p.day = day
		p.status(day)
	}
	p.line(m, frame{tail: tailOf(&m), query: p.Query})
}

// silent reports whether m is omitted from text output. It still appears in JSON.
func silent(m *chat.Message) bool {
	if m.Implied || m.Hidden || m.Kind == chat.KindMove {
		return true
	}
	if m.Blocked && m.Kind.Changes() && m.Kind != chat.KindDeleted {
		return true
	}
	return m.Kind == chat.KindPortrait && m.Change.New == ""
}

func tailOf(m *chat.Message) string {
	if m.State == chat.Final {
		return ""
	}
	return " …"
}

// live prints a newly arrived message when messages are not numbered on screen. about is the message that m
// replies to or changes, or nil.
func (p *Printer) live(m chat.Message, about *chat.Message) {
	var f frame
	if m.Mine {
		f.tail = tailOf(&m)
	}
	if about != nil {
		f.about = escapeName(about.Author()) + "’s message of " + zone.Local(about.Time).Format("15:04")
		if about.Text != "" && m.Kind != chat.KindEdited {
			text := excerpt(cardview.TextOf(about, locale.English))
			text = strings.ReplaceAll(text, "”", `"`) // keep the text from closing the quotation
			f.about += " “" + Escape(text) + "”"
		}
		f.to = ", to " + f.about
	}
	p.line(m, f)
}

// excerpt returns the beginning of a message as one line.
func excerpt(text string) string { return quote(markup.Preview(text)) }

func (p *Printer) line(m chat.Message, f frame) {
	p.show(func(width int) []string { return p.rows(m, f, width) })
	p.warnOfName(m)
}

// Found prints search results, with a heading whenever the room or day changes.
func (p *Printer) Found(messages []chat.Message) {
	place := ""
	for _, m := range messages {
		if at := m.Room + ", " + zone.Local(m.Time).Format(dayLayout); !p.JSON && at != place {
			place = at
			p.status(at)
		}
		p.Message(m)
	}
}

// warnOfName prints a warning if m's author has the same name as the user or a known person.
func (p *Printer) warnOfName(m chat.Message) {
	known, before := "whom you know", ""
	switch m.Namesake {
	case chat.NamesakeVerified:
		known, before = "whom you verified", "WARNING: "
	case chat.NamesakeKnown:
	case chat.NamesakeOwn:
		p.status(fmt.Sprintf(
			"somebody sent a message under your name, %s. If it was not you on another computer, check who it was: "+
				"tertulia members %.12s", m.Sender, m.RoomID))
		return
	default:
		return
	}
	p.status(fmt.Sprintf(
		"%sthis %s is not the %s %s, or has a new computer. Compare the code: tertulia members verify %.12s %s",
		before, m.Sender, m.Sender, known, m.RoomID, m.SenderID))
}

// botMark is appended to a bot's name.
const botMark = " [bot]"

// frame holds the decorations around a message's text.
type frame struct {
	lead        string // between the time and the name
	to          string // after the name
	about       string // describes the message being changed or replied to
	tail        string // at the end
	query       string // search query whose matches are underlined
	own         bool
	highlighted bool
}

// maxReactors is how many people are named beside an emoji. More are counted.
const maxReactors = 4

// textOf returns a message's display text, with its file, its reactions, and markers such as "(edited)" or
// "(deleted)".
func textOf(m *chat.Message) string {
	switch {
	case m.Unreadable:
		return "(not readable yet: the room's key has not arrived)"
	case m.Deleted() && m.DeletedBy.ID == m.SenderID:
		return "(deleted)"
	case m.Deleted():
		return "(deleted by " + m.DeletedBy.Called() + ")"
	case m.Disappeared:
		return "(disappeared)"
	case m.Hidden:
		return "(deleted on this node)"
	case m.Blocked:
		return "(blocked)"
	case m.Forgotten():
		return "(no longer kept on this node)"
	}
	text := cardview.TextOf(m, locale.English)
	if m.File != nil {
		text = strings.TrimSpace(fileWords(m.File) + " " + text)
	}
	if m.Forwarded != "" {
		text = "(forwarded from " + m.Forwarded + ") " + text
	}
	if m.LeftBehind {
		text = "(from a computer that was removed or left behind) " + text
	}
	if m.Pinned {
		text += " (pinned)"
	}
	if m.Edited {
		text += " (edited)"
	}
	for _, r := range m.Reactions {
		if names := chat.NamesOf(r.By); len(names) <= maxReactors {
			text += "  " + r.Emoji + " " + strings.Join(names, ", ")
		} else {
			text += fmt.Sprintf("  %s %d", r.Emoji, len(names))
		}
	}
	return text
}

// rows returns a message as rows, none wider than width. Only the first begins at the
// left margin.
func (p *Printer) rows(m chat.Message, f frame, width int) []string {
	lead := "--:--"
	if !m.Time.IsZero() {
		lead = zone.Local(m.Time).Format("15:04")
	}
	lead += f.lead
	indent := strings.Repeat(" ", len(lead)+1)
	if width > 0 {
		width -= len(indent) + columns(f.tail)
	}
	isCard := m.Card != "" || m.Result != nil
	var rows []string
	switch {
	case m.Kind.Changes() && f.about != "":
		rows = wrap("* "+jsonline.ChangeWordsOf(&m, f.about), width)
	case !m.Kind.Said():
		rows = wrap("* "+jsonline.ChangeWords(&m), width)
	default:
		var styled []markup.Styled
		m.Text, m.Result = cardview.TextOf(&m, locale.English), nil
		if p.Colour && f.query == "" {
			m.Text, styled = markup.ForTerminal(strings.TrimSpace(m.Text))
		} else if p.Colour && strings.Contains(m.Text, "||") {
			m.Text = markup.Preview(m.Text)
		}
		text := textOf(&m)
		if m.Timer > 0 && !m.Hidden && !m.Deleted() {
			text += " (timer: " + jsonline.TimerWords(m.Timer) + ")"
		}
		if m.OriginalDisappeared {
			f.to = ", to a message that disappeared"
		}
		name := escapeName(m.Author())
		if m.Bot {
			f.to = botMark + f.to
		}
		rows = wrap(name+f.to+": "+text, width)
		if at := strings.Index(text, m.Text); styled != nil && at >= 0 && !m.Blocked {
			style(rows, name+f.to+": "+text[:at], m.Text, styled)
		} else if p.Colour {
			style(rows, name+f.to+": ", text, hitsIn(text, f.query))
		}
		if after, ok := strings.CutPrefix(rows[0], name); ok && !f.highlighted {
			rows[0] = p.personName(name, m.SenderID, f.own) + after
		}
	}
	for i := range rows {
		if f.highlighted {
			rows[i] = p.reversed(rows[i])
		}
		rows[i] = indent + rows[i]
	}
	rows[0] = p.dim(lead) + rows[0][len(lead):]
	tailRow := len(rows) - 1
	if isCard { // after the last option, a tick would look like a vote for that option
		tailRow = 0
	}
	rows[tailRow] += p.dim(f.tail)
	return rows
}
