package ui

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
)

// fact is a line of a sheet that tells what is known of something; the zero
// fact parts groups of them.
type fact struct {
	label, value string
	jump         string // ID of the message that a click on the value goes to, "" = none
}

// showInfo tells what is known of a message of a room.
func (d *messageDialogs) showInfo(room string, m *chat.Message) {
	read := func(ctx context.Context) (chat.Info, error) { return d.node.Info(ctx, room, m.ID) }
	fetch(d.calls, read, func(info chat.Info, err error) {
		if err != nil {
			d.notice.fail(err)
			return
		}
		s := d.showFacts(tr(textInfo), infoWords(&info), infoFacts(&info, d.calls.now()))
		s.OnHide = func() { d.reread = nil }
		d.reread = func() {
			fetch(d.calls, read, func(now chat.Info, err error) {
				if err == nil && s.popup.Visible() && (len(now.Earlier) != len(info.Earlier) || !slices.Equal(now.Parents, info.Parents)) {
					s.hide() // it may show a text that is deleted
					d.showInfo(room, m)
				}
			})
		}
	})
}

// infoWords says where the message stands, and who lacks it.
func infoWords(info *chat.Info) string {
	place := textInfoMoves
	switch {
	case info.Message.Late:
		place = textInfoLate
	case info.Message.State == chat.Final:
		place = textInfoStays
	}
	words := tr(place)
	if n := len(info.Missing); n > 0 {
		words = plural(pluralInfoMissing, n, args{"Names": textOfNames(info.Missing)}) + " " + words
	}
	return words
}

// infoFacts has what people ask for first, and what the order follows from last.
func infoFacts(info *chat.Info, now time.Time) []fact {
	m := &info.Message
	var facts []fact
	add := func(label, value string) {
		if value != "" {
			facts = append(facts, fact{label: tr(label), value: visibleLine(value)})
		}
	}
	gap := func() { facts = append(facts, fact{}) }

	add(textInfoRead, strings.Join(chat.NamesOf(info.Readers), ", "))
	held := strings.Join(info.Holders, ", ")
	if n := len(info.Holders); n > 0 {
		held = tr(textSomeOfAll, args{"Some": count(uint64(n)), "All": count(uint64(n + len(info.Missing)))}) + ": " + held
	}
	add(textInfoHolders, held)
	add(textInfoMissing, strings.Join(info.Missing, ", "))
	gap()

	add(textInfoAuthor, m.Author())
	add(textInfoSent, textOfTime(m.Time, now))
	if !info.Arrived.IsZero() {
		add(textInfoArrived, textOfTime(info.Arrived, now))
	}
	for _, v := range info.Earlier {
		add(textEarlier, textOfTime(v.Time, now)+": "+v.Text)
	}
	for i, f := range parentFacts(info.Parents) {
		if i == 0 {
			f.label = tr(textInfoParents)
		}
		facts = append(facts, f)
	}
	gap()

	number := func(label string, n uint64) {
		if n > 0 {
			add(label, count(n))
		}
	}
	number(textInfoPosition, m.Index)
	number(textInfoEpoch, m.Epoch)
	add(textLeader, m.Leader)
	number(textInfoTerm, info.Term)
	number(textInfoClock, m.Lamport)
	number(textInfoSeq, info.Seq)
	add(textInfoPerson, m.SenderID)
	add(textInfoDevice, cmp.Or(info.Author.Name, m.Origin))
	add(textFingerprint, info.Author.Fingerprint)
	signature := textNo
	if info.Signed {
		signature = textYes
	}
	add(textInfoSigned, tr(signature))
	add(textInfoHash, m.Hash)
	add(textMessage, m.ID)
	return facts
}

// parentFacts are what a message's author had seen last: a click goes to those
// that are messages.
func parentFacts(parents []chat.Parent) []fact {
	facts := make([]fact, len(parents))
	for i, p := range parents {
		facts[i].value = strings.TrimPrefix(visibleLine(p.Name+", "+p.ID), ", ")
		if p.Text != "" {
			facts[i] = fact{value: visibleLine(p.Name) + ": " + oneLine(p.Text), jump: p.ID}
		}
	}
	return facts
}

// factsText is words and facts as text, to be sent to somebody.
func factsText(words string, facts []fact) string {
	var b strings.Builder
	b.WriteString(words)
	b.WriteString("\n\n")
	for _, f := range facts {
		switch {
		case f == fact{}:
		case f.label == "":
			b.WriteString("  " + f.value)
		default:
			b.WriteString(f.label + ": " + f.value)
		}
		b.WriteString("\n")
	}
	return b.String()
}

// showFacts shows words and facts, which can be copied as text.
func (d *messageDialogs) showFacts(title, words string, facts []fact) *sheet {
	var s *sheet
	body := newBoard(func(k *sketch) {
		drawFacts(k, words, facts, func(id string) {
			s.hide()
			d.OnMessage(id)
		})
	})
	s = newSheet(d.win, title, tr(textClose), tr(textCopy), padded(0, 0, 9, 0, body), func() {
		d.app.Clipboard().SetContent(factsText(words, facts))
		s.act.SetText(tr(textCopied))
	})
	s.show()
	return s
}

// drawFacts draws words and, below, the facts; jump is called with the message
// that is clicked.
func drawFacts(s *sketch, words string, facts []fact, jump func(id string)) {
	const gap, right = 6, 14
	width := s.width - right
	s.prose(words, ink{size: textSizeBody, color: theme.ColorNameForeground}, 0, width)
	s.y += 14
	below := s.y // of the last label
	for _, f := range facts {
		if f.label != "" || f == (fact{}) {
			s.y = max(s.y, below)
		}
		if f == (fact{}) {
			s.y += gap
			continue
		}
		label := s.proseAt(f.label, ink{size: textSizeSmall, color: colorMuted}, 0, s.y, sizeLabel-10)
		value := ink{size: textSizeSmall, color: theme.ColorNameForeground}
		if f.jump != "" {
			value.color = theme.ColorNameHyperlink
		}
		var inner sketch
		high := inner.proseAt(cmp.Or(f.value, "–"), value, 0, 0, width-sizeLabel)
		if f.jump == "" {
			for _, o := range inner.objects {
				o.Move(o.Position().AddXY(sizeLabel, s.y))
				s.objects = append(s.objects, o)
			}
		} else {
			link := &tappable{OnTap: func() { jump(f.jump) }}
			link.place = func(fyne.Size) []fyne.CanvasObject { return inner.objects }
			link.ExtendBaseWidget(link)
			s.add(link, sizeLabel, s.y, width-sizeLabel, high)
		}
		if f.label != "" {
			below = s.y + label + gap
		}
		s.y += high + gap
	}
	s.y = max(s.y, below)
}

// messageDialogs are the sheets that describe, forward and delete messages.
type messageDialogs struct {
	*host
	node messageNode

	// say queues a message, and reports whether there was room for it.
	say func(chat.Draft) bool
	// OnMessage is called with the ID of a message of the open room to go to.
	OnMessage func(id string)

	reread func() // brings the info of a message up to date; nil unless one is open
}

// revised brings an open sheet up to date after messages have changed.
func (d *messageDialogs) revised() {
	if d.reread != nil {
		d.reread()
	}
}

// messageNode is what the sheets about messages need of a node.
type messageNode interface {
	Info(ctx context.Context, room, id string) (chat.Info, error)
	Hide(ctx context.Context, room string, ids []string) error
	FetchFile(ctx context.Context, room, id string) error
	OpenDirect(ctx context.Context, room, username, person string) (chat.Room, error)
}
