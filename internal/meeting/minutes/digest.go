package minutes

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
)

// digest returns a hash of the minutes' content. Messages are included only through the order hash, so
// deleting one later does not change the digest.
func (m *Minutes) digest() string {
	h, o, s := sha256.New(), m.Opening, m.Opening.Stretch
	fmt.Fprintf(h, "tertulia minutes v%d\n%x %x\n%x %x %x\n%d %d %s %s %d\n",
		s.Version, m.Room[:], m.Author.Key[:], s.Room, o.Title, o.Language, s.First, s.Last, s.Before, s.Order, s.Zone)
	for _, x := range m.evidence {
		if x.Role == Place {
			fmt.Fprintf(h, "%t %t %t %d\n", x.Admin, x.Gone, x.Unread, x.About)
		}
		if x.Role == Place && m.skips(&x) {
			fmt.Fprintln(h, "outdated")
		}
	}
	for _, c := range m.Cards {
		fmt.Fprintf(h, "%s %s %d %d %s\n", c.ID, c.Type, c.Index, c.Voted, c.Verdict)
		for _, item := range c.Items {
			fmt.Fprintf(h, "%s %d %t\n", item.ID, item.Count, item.Done)
		}
	}
	if s.Version >= 3 {
		m.digestTerms(h)
	}
	if s.Version >= 4 {
		m.digestAddedTerms(h)
	}
	return hex.EncodeToString(h.Sum(nil))
}

// digestTerms writes what version 3 adds to the digest. It names each field, so that a new field of card.Terms cannot
// change the digest of saved minutes.
func (m *Minutes) digestTerms(h io.Writer) {
	t := &m.Opening.Terms
	fmt.Fprintf(h, "terms %x %x %x %x %t %d\n", t.Place, t.Chair, t.Secretary, t.Quorum, t.Conversation, t.EndedMS)
	for _, e := range t.Roll {
		fmt.Fprintf(h, "entry %x %d %x %t %x\n", e.Name, int64(e.Weight), e.Key[:], e.Present, e.Proxy)
	}
	for _, item := range t.Agenda {
		fmt.Fprintf(h, "item %x %d %x\n", item.Topic, item.BeganMS, item.Note)
	}
	for _, v := range t.Writers {
		fmt.Fprintf(h, "writer %x %x\n", v.Key[:], v.Name)
	}
	for _, c := range m.Cards {
		if c.Tally == nil {
			continue
		}
		fmt.Fprintf(h, "tally %s %d %d %d %x\n", c.ID, int64(c.Tally.Cast), c.Tally.Elected, c.Tally.Tied, c.Tally.VoidReason)
		fmt.Fprintf(h, "%x %x %x %t %d\n", c.Tally.Mover, c.Tally.Seconder, c.Tally.Original, c.ByHands, c.Tally.ByChair)
		for _, item := range c.Items {
			fmt.Fprintf(h, "%d\n", int64(item.Weight))
		}
	}
}

// digestAddedTerms writes what version 4 adds to the digest.
func (m *Minutes) digestAddedTerms(h io.Writer) {
	for _, earlier := range m.Opening.Terms.Added.Replaces {
		fmt.Fprintf(h, "replaces %s %d\n", earlier.Digest, earlier.DrawnMS)
	}
	for _, c := range m.Cards {
		if t := c.Tally; t != nil {
			fmt.Fprintf(h, "revised %s %x %x %x %d\n", c.ID, t.Majority, c.Excluded, t.EnteredFor, int64(t.Blank))
		}
	}
}
