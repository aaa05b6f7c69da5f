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
	entries := r.entries
	quorum := r.summary.QuorumRule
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

// withEntries returns a copy of entries with the changes applied. Each element of changed replaces the entry with the
// same name, or is appended if there is none.
func withEntries(entries, changed []Entry) []Entry {
	at := indexByName(entries)
	entries = slices.Clone(entries)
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

// indexByName maps each name to the index of its entry. If a name appears twice, the last entry wins.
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
	checker := rollChecker{
		entries:     entries,
		indexOf:     indexByName(entries),
		seenKeys:    map[Key]bool{},
		proxiesHeld: map[string]int{},
	}
	wholeVotes := true // no weight is a fraction of a vote
	for i, e := range entries {
		if err := checker.check(i); err != nil {
			return sum, err
		}
		sum.Total += e.Weight
		if e.Weight != chat.OneVote {
			sum.Weighted = true
		}
		if e.Weight%chat.OneVote != 0 {
			wholeVotes = false
		}
		caster := e
		if e.Proxy != "" {
			caster = entries[checker.indexOf[e.Proxy]]
		}
		if caster.Present {
			sum.Attending += e.Weight
		}
	}
	sum.QuorumRule = quorum
	sum.Quorum, err = ParseQuorum(quorum, sum.Total, wholeVotes)
	return sum, err
}

// rollChecker validates the entries of a roll, one after the other.
type rollChecker struct {
	entries     []Entry
	indexOf     map[string]int // see indexByName
	seenKeys    map[Key]bool   // the keys of the entries checked so far
	proxiesHeld map[string]int // for each holder's name, the proxies given by the entries checked so far
}

// check validates entries[i]. It must be called once for each entry, in order.
func (c *rollChecker) check(i int) error {
	e := c.entries[i]
	switch {
	case checkText(e.Name, ordering.MaxName) != nil || strings.ContainsAny(e.Name, "\r\n"):
		return chat.Errorf(chat.CodeInvalid,
			"A name on the voter roll is empty, is too long, or contains a line break.")
	case c.indexOf[e.Name] != i:
		return chat.Errorf(chat.CodeInvalid, "%q is on the voter roll twice.", e.Name)
	case e.Weight <= 0 || e.Weight > chat.MaxWeight:
		return chat.Errorf(chat.CodeInvalid,
			"The voting weight of %q must be greater than 0 and at most %s.", e.Name, chat.MaxWeight)
	case c.seenKeys[e.Key] && e.Key != Key{}:
		return chat.Errorf(chat.CodeInvalid,
			"The person who votes as %q already has another entry on the voter roll.", e.Name).WithHint(
			"To give that person more votes, raise the weight of their existing entry, or record a proxy.")
	}
	c.seenKeys[e.Key] = true
	if e.Proxy == "" {
		return nil
	}

	c.proxiesHeld[e.Proxy]++
	holder, isOnRoll := c.indexOf[e.Proxy]
	switch {
	case !isOnRoll:
		return chat.Errorf(chat.CodeNotFound, "%q is not on the voter roll.", e.Proxy)
	case c.entries[holder].Proxy != "":
		return chat.Errorf(chat.CodeInvalid, "%q cannot both give and hold a proxy.", e.Proxy)
	case c.proxiesHeld[e.Proxy] > chat.MaxProxies:
		return chat.Errorf(chat.CodeInvalid, "Nobody can hold more than %d proxies.", chat.MaxProxies)
	}
	return nil
}

// Shown returns the entries of a roll as a reader sees them.
func (to *Reader) Shown(entries []Entry) (list []chat.RollEntry) {
	for _, e := range entries {
		shown := chat.RollEntry{Name: e.Name, Weight: e.Weight, Present: e.Present, Proxy: e.Proxy}
		if e.Key != (Key{}) {
			shown.Person = to.Person(Voter{Key: ordering.PersonKey(e.Key), Name: e.Name})
		}
		list = append(list, shown)
	}
	return list
}

// holder returns the name of the entry to which the reader has given a proxy, or "".
func (to *Reader) holder(entries []Entry) string {
	for _, e := range entries {
		if e.Proxy != "" && to.owns(e) {
			return e.Proxy
		}
	}
	return ""
}

// owns reports whether e is the reader's own entry. An entry without a device belongs to no reader.
func (to *Reader) owns(e Entry) bool { return e.Key != Key{} && e.Key == Key(to.Key) }

func (r *roll) show(c *chat.Card, to *Reader) {
	sum := r.summary
	sum.Holder = to.holder(r.entries)
	if to.Names || len(r.entries) <= chat.MaxNamed {
		sum.Entries = to.Shown(r.entries)
	}
	c.Roll = &sum
	c.Listed = len(r.entries)
	c.Barred = !slices.ContainsFunc(r.entries, to.owns)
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
	return []string{
		lang.Tr(phrase.TableName),
		lang.Tr(phrase.TableVotes),
		lang.Tr(phrase.TablePresent),
		lang.Tr(phrase.TableProxy),
	}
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
