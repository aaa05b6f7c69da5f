package minutes

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"regexp"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/ordering"
)

// Limits of a page, in bytes.
const (
	MaxEvidence = 32 << 20  // total size of runs and payloads
	MaxPage     = 256 << 20 // fits MaxEvidence in base64 plus its fully escaped text
	SniffLen    = 4096      // length of the prefix that IsPage needs
)

// Fault is a verification error. It locates the place where a page is invalid or disagrees with its evidence.
type Fault struct {
	Line    int    // line number, starting at 1
	Message uint64 // the index of the message that the line is about, or 0
	Part    string // affected section of the page, or ""
	Reason  string
}

func (f *Fault) Error() string {
	place := fmt.Sprintf("Line %d", f.Line)
	if f.Message > 0 {
		place += fmt.Sprintf(", message %d", f.Message)
	} else if f.Part != "" {
		place += ", " + f.Part
	}
	return place + ": " + f.Reason
}

func (x *Exhibit) fault(reason string) error {
	return &Fault{Line: x.line, Message: x.Index, Part: "evidence of the " + string(x.Role), Reason: reason}
}

// IsPage reports whether a file looks like minutes, given its first [SniffLen] bytes. A page has two
// markers, so it is still recognized if one is altered.
func IsPage(beginning []byte) bool {
	beginning = bytes.ReplaceAll(beginning, []byte{0}, nil) // also recognize pages saved as UTF-16
	return bytes.Contains(beginning, []byte(markInRoot)) || bytes.Contains(beginning, []byte(markInHead))
}

// Verify is like [VerifyFrom] for a page in memory.
func Verify(page []byte) (*Minutes, error) { return VerifyFrom(bytes.NewReader(page)) }

// VerifyFrom checks the evidence in a page, renders the page again from it, and compares the two. Only line
// endings, trailing white space and a byte order mark may differ. Any error other than a read error is a
// *Fault.
func VerifyFrom(page io.Reader) (*Minutes, error) {
	lines, err := readLines(page)
	if err != nil {
		return nil, err
	}
	evidence, err := parse(lines)
	if err != nil {
		return nil, err
	}
	m, err := check(evidence)
	if err != nil {
		return nil, err
	}
	drawn := m.pageLines()
	for i, want := range drawn {
		if i == len(lines) {
			return nil, &Fault{Line: i, Reason: "The file is incomplete."}
		} else if lines[i] != want.text {
			return nil, &Fault{i + 1, want.message, want.part, difference(lines[i], want.text)}
		}
	}
	if len(lines) > len(drawn) {
		return nil, &Fault{Line: len(drawn) + 1, Reason: "Content was added after the end of the minutes."}
	}
	return m, nil
}

var markup = regexp.MustCompile(`<[^<>]*>`)

// readable returns the visible text of a line of HTML.
func readable(line string) string {
	return html.UnescapeString(strings.Join(strings.Fields(markup.ReplaceAllString(line, " ")), " "))
}

// difference quotes both lines around their first difference. It includes HTML tags only if the visible text
// does not show the difference.
func difference(got, want string) string {
	const around = 40 // bytes
	if g, w := readable(got), readable(want); g != w && g != "" && w != "" {
		got, want = g, w
	}
	at := 0
	for at < min(len(got), len(want)) && got[at] == want[at] {
		at++
	}
	cut := func(s string) string {
		return when(at > around, "…") + oneLine(strings.ToValidUTF8(s[max(0, at-around):min(len(s), at+around)], "")) + when(len(s) > at+around, "…")
	}
	return fmt.Sprintf(
		"The file says “%s”, but according to the signed evidence it should say “%s”.", cut(got), cut(want))
}

// parse extracts the exhibits from a page. It returns an error if there are none.
func parse(lines []string) (evidence []Exhibit, err error) {
	const begins = `{"role":`
	first := slices.Index(lines, evidenceBegins) + 1
	if first == 0 { // marker damaged; the comparison reports that line later
		first = slices.IndexFunc(lines, func(l string) bool { return strings.HasPrefix(l, begins) })
	}
	for i := first; i >= 0 && i < len(lines) && (strings.HasPrefix(lines[i], "{") || strings.Contains(lines[i], `"entry":`)); i++ {
		x := Exhibit{line: i + 1}
		if json.Unmarshal([]byte(lines[i]), &x) != nil || x.encode() != lines[i] {
			if n := len(evidence); x.Role == "" && n > 1 && evidence[n-1].Role == Place {
				return nil, &Fault{
					Line:   i + 1,
					Part:   fmt.Sprintf("evidence after message %d", evidence[n-1].Index),
					Reason: "The evidence cannot be read.",
				}
			}
			return nil, &Fault{i + 1, x.Index, "evidence", "The evidence cannot be read."}
		}
		evidence = append(evidence, x)
	}
	if len(evidence) == 0 {
		return nil, &Fault{
			Line:   min(max(first, 0)+1, len(lines)),
			Reason: "The signed evidence is missing. The file was truncated, or rewritten by another program.",
		}
	}
	return evidence, nil
}

func (x *Exhibit) encode() string {
	line, _ := json.Marshal(x) // all fields can be encoded
	return string(line)
}

// checker accumulates the facts established by the exhibits checked so far.
type checker struct {
	entries map[ordering.Hash]*ordering.Entry
	room    ordering.RoomID
	card    ordering.EntryID
	author  card.Voter
	opening *card.Opening
	places  []*Exhibit
	order   ordering.Hash
	admins  map[ordering.DeviceKey]bool // devices that were administrators at any time
	signed  map[ordering.PersonKey]bool
}

func check(evidence []Exhibit) (*Minutes, error) {
	c := checker{
		entries: map[ordering.Hash]*ordering.Entry{},
		admins:  map[ordering.DeviceKey]bool{},
		signed:  map[ordering.PersonKey]bool{},
	}
	for i := range evidence {
		if reason := c.take(&evidence[i]); reason != "" {
			return nil, evidence[i].fault(reason)
		}
	}
	s := c.opening.Stretch
	if c.next() <= s.Last {
		return nil, &Fault{
			Line:    evidence[len(evidence)-1].line + 1,
			Message: c.next(),
			Reason:  "The evidence for this message is missing.",
		}
	}
	m, err := Read(c.room, c.author, c.opening, evidence)
	if err == nil && m.Digest != s.Digest {
		return nil, evidence[0].fault("The evidence does not match the minutes that were drawn up and signed.")
	}
	return m, err
}

// next returns the index that the next [Place] exhibit must have.
func (c *checker) next() uint64 { return c.opening.Stretch.First + uint64(len(c.places)) }

// take checks the next exhibit, and returns what is wrong with it, or "".
func (c *checker) take(x *Exhibit) string {
	switch {
	case (c.opening == nil) != (x.Role == Opening):
		return "The evidence must begin with the entry that opens the minutes, and contain it only once."
	case x.Role != Opening && c.next() <= c.opening.Stretch.Last && (x.Role != Place || x.Index != c.next()):
		return fmt.Sprintf("Message %d was expected here. A line was removed or moved.", c.next())
	}
	if reason := c.findEntry(x); reason != "" {
		return reason
	}
	switch x.Role {
	case Opening:
		return c.open(x)
	case Place:
		return c.place(x)
	case Appointment:
		return c.appoint(x)
	case Deletion:
		return c.delete(x)
	case Signature:
		return c.sign(x)
	}
	return "The evidence cannot be read."
}

// findEntry sets x.Entry, and checks that the entry is signed and matches x.Payload. It returns the reason
// for a failure, or "".
func (c *checker) findEntry(x *Exhibit) string {
	if len(x.Run) > 0 {
		run, err := ordering.DecodeRun(x.Run)
		if err == nil {
			_, err = ordering.VerifyRun(run)
		}
		if err != nil {
			return "The signature is invalid."
		}
		for _, e := range run.Entries {
			c.entries[e.Hash()] = e
		}
	}
	if len(x.Hash) == ordering.HashSize {
		x.Entry = c.entries[ordering.Hash(x.Hash)]
	}
	switch e := x.Entry; {
	case e == nil:
		return "The entry is not signed."
	case x.Role != Opening && e.Room != c.room && e.Hash() != ordering.Hash(c.room):
		return "The entry is from another room."
	case len(x.Payload) == 0:
	case e.Kind.Encrypted() && (e.Client == nil || sha256.Sum256(x.Payload) != e.Client.Hash),
		!e.Kind.Encrypted() && !isBodyOf(e, x.Payload):
		return "The text differs from the text that was signed."
	}
	return ""
}

func isBodyOf(e *ordering.Entry, body []byte) bool {
	whole, err := ordering.DecodeEntry(slices.Concat(e.Head(), body))
	return err == nil && !whole.Erased
}

// moveIn decodes the payload and move of x. It returns false if x is not a move on a card.
func moveIn(x *Exhibit) (ordering.Payload, card.Move, bool) {
	p, err := ordering.DecodePayload(x.Payload)
	return p, card.Decode(p.Text), err == nil && x.IsMove() && p.ReplyTo != nil
}

func (c *checker) open(x *Exhibit) string {
	p, m, ok := moveIn(x)
	switch {
	case !ok || m.Opens() != chat.CardMinutes:
		return "The entry is not the opening entry of minutes."
	case m.Card.Stretch.Version > Version:
		return "These minutes were drawn up by a newer version of Tertulia. Update Tertulia."
	}
	c.room, c.card, c.opening, c.author = x.Entry.Room, *p.ReplyTo, m.Card, card.Voter{Key: x.Entry.Client.Key, Name: p.Name}
	_, _ = hex.Decode(c.order[:], []byte(m.Card.Stretch.Before)) // already validated by m.Opens
	return ""
}

func (c *checker) place(x *Exhibit) string {
	s := c.opening.Stretch
	c.places, c.order = append(c.places, x), ordering.NextOrderHash(c.order, x.Entry.Hash())
	switch {
	case c.next() > s.Last+1:
		return "The message is outside the range that the minutes cover."
	case x.Index == s.Last && c.order.String() != s.Order:
		return "The messages up to this point differ from those that were signed, or are in a different order."
	}
	return ""
}

// appoint verifies one link in the chain of admin appointments. The chain starts at the room's creator, whose
// first entry hashes to the room id.
func (c *checker) appoint(x *Exhibit) string {
	switch d, err := ordering.DecodeDecision(x.Payload); {
	case x.Entry.Hash() == ordering.Hash(c.room):
		c.admins[x.Entry.Origin.Device] = true
	case err == nil && x.Entry.Kind == ordering.LineDecision && d.Deed == ordering.Appoint && c.admins[x.Entry.Origin.Device]:
		c.admins[d.Device] = true
	default:
		return "This appointment was not made by an administrator."
	}
	return ""
}

func (c *checker) delete(x *Exhibit) string {
	at := x.Index - c.opening.Stretch.First
	if at >= uint64(len(c.places)) || !c.places[at].IsMessage() || !c.deletes(x, c.places[at].Entry) {
		return "The deletion was not signed by the message's author or by an administrator."
	}
	return ""
}

func (c *checker) deletes(x *Exhibit, message *ordering.Entry) bool {
	if len(x.Release) == len(ordering.Release{}) {
		released := message.Release(ordering.Release(x.Release))
		for device := range c.admins {
			if released.ReleasedBy(device) {
				return true
			}
		}
		return released.ReleasedBy(message.Client.Key)
	}
	if x.Entry.Kind == ordering.LineDecision {
		d, err := ordering.DecodeDecision(x.Payload)
		return err == nil && d.Deed == ordering.Delete && d.Message == message.ID() && c.admins[x.Entry.Origin.Device]
	}
	p, err := ordering.DecodePayload(x.Payload)
	return err == nil && x.Is(ordering.LineDeleted) && x.Entry.Client.Key == message.Client.Key && p.ReplyTo != nil && *p.ReplyTo == message.ID()
}

func (c *checker) sign(x *Exhibit) string {
	switch p, m, ok := moveIn(x); {
	case !ok || *p.ReplyTo != c.card || !c.opening.Stretch.SignedBy(&m):
		return "The entry is not a signature for these minutes."
	case c.signed[x.Entry.Client.Key]:
		return "This signature appears twice."
	}
	c.signed[x.Entry.Client.Key] = true
	return ""
}
