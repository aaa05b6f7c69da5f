package messages

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/markup"
	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// ShowInfo tells what is known of a message of a room.
func (d *Dialogs) ShowInfo(room string, m *chat.Message) {
	read := func(ctx context.Context) (chat.Info, error) { return d.Node.Info(ctx, room, m.ID) }
	present.Fetch(d.Calls, read, func(info chat.Info, err error) {
		if err != nil {
			d.Notice.Fail(err)
			return
		}
		s := d.showFacts(kit.Tr(phrase.Info), infoWords(&info), InfoFacts(&info, d.Calls.Now()))
		s.OnHide = func() { d.reread = nil }
		d.reread = func() {
			present.Fetch(d.Calls, read, func(now chat.Info, err error) {
				if err == nil && s.Popup.Visible() && (len(now.Earlier) != len(info.Earlier) || !slices.Equal(now.Parents, info.Parents)) {
					s.Hide() // it may show a text that is deleted
					d.ShowInfo(room, m)
				}
			})
		}
	})
}

// infoWords says where the message stands, and who lacks it.
func infoWords(info *chat.Info) string {
	place := phrase.InfoMoves
	switch {
	case info.Message.Late:
		place = phrase.InfoLate
	case info.Message.State == chat.Final:
		place = phrase.InfoStays
	}
	words := kit.Tr(place)
	if n := len(info.Missing); n > 0 {
		words = kit.Lang().Plural(phrase.PluralInfoMissing, n, locale.Args{"Names": kit.Lang().Names(info.Missing)}) + " " + words
	}
	return words
}

// InfoFacts has what people ask for first, and what the order follows from last.
func InfoFacts(info *chat.Info, now time.Time) []kit.Fact {
	m := &info.Message
	var facts []kit.Fact
	add := func(label, value string) {
		if value != "" {
			facts = append(facts, kit.Fact{Label: kit.Tr(label), Value: markup.VisibleLine(value)})
		}
	}
	gap := func() { facts = append(facts, kit.Fact{}) }

	add(phrase.InfoRead, strings.Join(chat.NamesOf(info.Readers), ", "))
	held := strings.Join(info.Holders, ", ")
	if n := len(info.Holders); n > 0 {
		held = kit.Tr(phrase.SomeOfAll, locale.Args{"Some": kit.Lang().Number(uint64(n)), "All": kit.Lang().Number(uint64(n + len(info.Missing)))}) + ": " + held
	}
	add(phrase.InfoHolders, held)
	add(phrase.InfoMissing, strings.Join(info.Missing, ", "))
	gap()

	add(phrase.InfoAuthor, m.Author())
	add(phrase.InfoSent, kit.Lang().Time(m.Time, now))
	if !info.Arrived.IsZero() {
		add(phrase.InfoArrived, kit.Lang().Time(info.Arrived, now))
	}
	for _, v := range info.Earlier {
		add(phrase.Earlier, kit.Lang().Time(v.Time, now)+": "+v.Text)
	}
	for i, f := range parentFacts(info.Parents) {
		if i == 0 {
			f.Label = kit.Tr(phrase.InfoParents)
		}
		facts = append(facts, f)
	}
	gap()

	number := func(label string, n uint64) {
		if n > 0 {
			add(label, kit.Lang().Number(n))
		}
	}
	number(phrase.InfoPosition, m.Index)
	number(phrase.InfoEpoch, m.Epoch)
	add(phrase.Leader, m.Leader)
	number(phrase.InfoTerm, info.Term)
	number(phrase.InfoClock, m.Lamport)
	number(phrase.InfoSeq, info.Seq)
	add(phrase.InfoPerson, m.SenderID)
	add(phrase.InfoDevice, cmp.Or(info.Author.Name, m.Origin))
	add(phrase.Fingerprint, info.Author.Fingerprint)
	signature := phrase.No
	if info.Signed {
		signature = phrase.Yes
	}
	add(phrase.InfoSigned, kit.Tr(signature))
	add(phrase.InfoHash, m.Hash)
	add(phrase.Message, m.ID)
	return facts
}

// parentFacts are what a message's author had seen last: a click goes to those
// that are messages.
func parentFacts(parents []chat.Parent) []kit.Fact {
	facts := make([]kit.Fact, len(parents))
	for i, p := range parents {
		facts[i].Value = strings.TrimPrefix(markup.VisibleLine(p.Name+", "+p.ID), ", ")
		if p.Text != "" {
			facts[i] = kit.Fact{Value: markup.VisibleLine(p.Name) + ": " + present.OneLine(kit.Lang(), p.Text), Jump: p.ID}
		}
	}
	return facts
}

// showFacts shows words and facts, which can be copied as text.
func (d *Dialogs) showFacts(title, words string, facts []kit.Fact) *kit.Sheet {
	var s *kit.Sheet
	body := kit.NewBoard(func(k *kit.Sketch) {
		kit.DrawFacts(k, words, facts, func(id string) {
			s.Hide()
			d.OnMessage(id)
		})
	})
	s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Close), kit.Tr(phrase.Copy), kit.Padded(0, 0, 9, 0, body), func() {
		d.App.Clipboard().SetContent(kit.FactsText(words, facts))
		s.Action.SetText(kit.Tr(phrase.Copied))
	})
	s.Show()
	return s
}

// Dialogs are the sheets that describe, forward and delete messages.
type Dialogs struct {
	*sheets.Host
	Node Node

	// Say queues a message, and reports whether there was room for it.
	Say func(chat.Draft) bool
	// OnMessage is called with the ID of a message of the open room to go to.
	OnMessage func(id string)

	reread func() // brings the info of a message up to date; nil unless one is open
}

// Revised brings an open sheet up to date after messages have changed.
func (d *Dialogs) Revised() {
	if d.reread != nil {
		d.reread()
	}
}

// Node is what the sheets about messages need of a node.
type Node interface {
	Info(ctx context.Context, room, id string) (chat.Info, error)
	Hide(ctx context.Context, room string, ids []string) error
	FetchFile(ctx context.Context, room, id string) error
	OpenDirect(ctx context.Context, room, username, person string) (chat.Room, error)
}
