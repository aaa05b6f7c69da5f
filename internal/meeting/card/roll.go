package card

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/fold"
	"tertulia/ordering"
)

func init() {
	Types[chat.CardRoll] = Type{
		emoji:   "👥",
		open:    newRoll,
		table:   rollTable,
		meeting: true,
		text:    func(o *Opening) string { return numberedLines(namesOf(o.Terms.Roll)) },
		// A node turns present, absent and proxy into enrol, which replaces whole entries.
		Moves: map[chat.Action]Fields{
			chat.DoEnrol:   {Needs: "voters", Takes: "replace"},
			chat.DoStrike:  {Needs: "item"},
			chat.DoQuorum:  {Takes: "text"},
			chat.DoPresent: {Takes: "item text"},
			chat.DoAbsent:  {Takes: "item"},
			chat.DoProxy:   {Needs: "item", Takes: "text"},
		},
	}
}

// roll is the state of a voter roll (C8). Its slice of entries is replaced, never modified.
type roll struct {
	journal *undoLog
	entries []Entry
	summary chat.Roll
}

func newRoll(o *Opening, j *undoLog) (rules, error) {
	summary, err := SummaryOf(o.Terms.Roll, o.Terms.Quorum)
	return &roll{journal: j, entries: o.Terms.Roll, summary: summary}, err
}

func (r *roll) play(m *Played) error {
	if !m.chair {
		return errNotChair
	}
	entries, quorum := r.entries, r.summary.QuorumRule
	//exhaustive:ignore
	switch m.Do {
	case chat.DoEnrol:
		if len(m.Details.Roll) == 0 {
			return chat.Errorf(chat.CodeInvalid, "There are no changes to the voter roll.")
		}
		entries = withEntries(entries, m.Details.Roll)
	case chat.DoStrike:
		entries = withoutEntry(entries, m.Item)
		if len(entries) == len(r.entries) {
			return errNoSuchItem
		}
	case chat.DoQuorum:
		quorum = m.Text
	default:
		return errNoSuchMove
	}
	summary, err := SummaryOf(entries, quorum)
	if err != nil {
		return err
	}
	set(r.journal, &r.entries, entries)
	set(r.journal, &r.summary, summary)
	return nil
}

// withEntries returns a copy of entries in which changed replaces those with the same names, and follows the others.
func withEntries(entries, changed []Entry) []Entry {
	entries, at := slices.Clone(entries), indexByName(entries)
	for _, e := range changed {
		if i, known := at[e.Name]; known {
			entries[i] = e
		} else {
			entries = append(entries, e)
		}
	}
	return entries
}

// withoutEntry returns a copy of entries without the named entry, and without the proxies that it held.
func withoutEntry(entries []Entry, name string) (rest []Entry) {
	for _, e := range entries {
		if e.Proxy == name {
			e.Proxy = ""
		}
		if e.Name != name {
			rest = append(rest, e)
		}
	}
	return rest
}

func indexByName(entries []Entry) map[string]int {
	at := make(map[string]int, len(entries))
	for i, e := range entries {
		at[e.Name] = i
	}
	return at
}

func namesOf(entries []Entry) (names []string) {
	for _, e := range entries {
		names = append(names, e.Name)
	}
	return names
}

// SummaryOf validates a roll and its quorum rule, and returns their totals. The result has no entries.
func SummaryOf(entries []Entry, quorum string) (sum chat.Roll, err error) {
	if len(entries) > chat.MaxRoll {
		return sum, chat.Errorf(chat.CodeInvalid, "A voter roll can have at most %d entries.", chat.MaxRoll)
	}
	at, keys, held, whole := indexByName(entries), map[Key]bool{}, map[string]int{}, true
	for i, e := range entries {
		holder, isOnRoll := at[e.Proxy]
		held[e.Proxy]++
		switch {
		case checkText(e.Name, ordering.MaxName) != nil || strings.ContainsAny(e.Name, "\r\n"):
			return sum, chat.Errorf(chat.CodeInvalid,
				"A name on the voter roll is empty, is too long, or contains a line break.")
		case at[e.Name] != i:
			return sum, chat.Errorf(chat.CodeInvalid, "%q is on the voter roll twice.", e.Name)
		case e.Weight <= 0 || e.Weight > chat.MaxWeight:
			return sum, chat.Errorf(chat.CodeInvalid,
				"The voting weight of %q must be greater than 0 and at most %s.", e.Name, chat.MaxWeight)
		case keys[e.Key] && e.Key != Key{}:
			return sum, chat.Errorf(chat.CodeInvalid,
				"The person who votes as %q already has another entry on the voter roll.", e.Name).WithHint("Give that entry a weight or a proxy instead.")
		case e.Proxy != "" && !isOnRoll:
			return sum, chat.Errorf(chat.CodeNotFound, "%q is not on the voter roll.", e.Proxy)
		case e.Proxy != "" && entries[holder].Proxy != "":
			return sum, chat.Errorf(chat.CodeInvalid, "%q cannot both give and hold a proxy.", e.Proxy)
		case e.Proxy != "" && held[e.Proxy] > chat.MaxProxies:
			return sum, chat.Errorf(chat.CodeInvalid, "Nobody can hold more than %d proxies.", chat.MaxProxies)
		}
		keys[e.Key], sum.Total = true, sum.Total+e.Weight
		sum.Weighted, whole = sum.Weighted || e.Weight != chat.OneVote, whole && e.Weight%chat.OneVote == 0
		if e.Proxy == "" && e.Present || e.Proxy != "" && entries[holder].Present {
			sum.Attending += e.Weight
		}
	}
	sum.QuorumRule = quorum
	sum.Quorum, err = ParseQuorum(quorum, sum.Total, whole)
	return sum, err
}

// Shown returns the entries of a roll as a reader sees them.
func (to *Reader) Shown(entries []Entry) (list []chat.RollEntry) {
	for _, e := range entries {
		shown := chat.RollEntry{Name: e.Name, Weight: e.Weight, Present: e.Present, Proxy: e.Proxy}
		if e.Key != (Key{}) {
			shown.Person = to.Person(Voter{ordering.PersonKey(e.Key), e.Name})
		}
		list = append(list, shown)
	}
	return list
}

// holder returns the name of the entry to which the reader has given a proxy, or "".
func (to *Reader) holder(entries []Entry) string {
	for i := range entries {
		if e := &entries[i]; e.Proxy != "" && e.Key != (Key{}) && e.Key == Key(to.Key) {
			return e.Proxy
		}
	}
	return ""
}

func (r *roll) show(c *chat.Card, to *Reader) {
	sum := r.summary
	sum.Holder = to.holder(r.entries)
	if to.Names || len(r.entries) <= chat.MaxNamed {
		sum.Entries = to.Shown(r.entries)
	}
	c.Roll, c.Listed = &sum, len(r.entries)
	c.Barred = !slices.ContainsFunc(r.entries, func(e Entry) bool { return e.Key != Key{} && e.Key == Key(to.Key) })
}

// Roll returns the entries and the quorum rule of a roll, or nothing if b is another card. The caller must not modify
// the entries.
func (b *Board) Roll() (entries []Entry, quorum string) {
	if r, ok := b.rules.(*roll); ok {
		return r.entries, r.summary.QuorumRule
	}
	return nil, ""
}

// RollHeader returns the first row that [CSV] writes for a roll.
func RollHeader(lang locale.Language) []string {
	return []string{lang.Tr(phrase.TableName), lang.Tr(phrase.TableVotes), lang.Tr(phrase.TablePresent), lang.Tr(phrase.TableProxy)}
}

func rollTable(c *chat.Card, lang locale.Language) [][]string {
	rows := [][]string{RollHeader(lang)}
	for _, e := range c.Roll.Entries {
		rows = append(rows, []string{e.Name, lang.Weight(e.Weight), pick(e.Present, "✓", ""), e.Proxy})
	}
	return rows
}

// plainApostrophes replaces the characters that keyboards and spreadsheets write for an apostrophe.
var plainApostrophes = strings.NewReplacer("’", "'", "‘", "'", "ʼ", "'", "´", "'", "`", "'")

// IsSameName reports whether two spellings name the same entry of a roll. Case and the shape of an apostrophe do not
// matter. Accents do, because some names differ in nothing else.
func IsSameName(a, b string) bool {
	return strings.EqualFold(plainApostrophes.Replace(a), plainApostrophes.Replace(b))
}

// NameKey returns a name without case and accents, and with plain apostrophes. Similar spellings have the same key.
func NameKey(name string) string { return fold.String(plainApostrophes.Replace(name)) }
