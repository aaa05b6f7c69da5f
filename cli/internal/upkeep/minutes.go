package upkeep

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/client/terminal"
	"tertulia/internal/meeting/minutes"
)

// isMinutes reports whether path is an HTML page of minutes, judging by its first bytes. It fails for PDFs
// and oversized pages. For a file that cannot be opened, it returns false and leaves the error to the export
// check.
func isMinutes(path string) (bool, error) {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() {
		return false, nil
	}
	f, err := os.Open(path)
	if err != nil {
		return false, nil
	}
	defer f.Close()
	in := bufio.NewReaderSize(f, minutes.SniffLen)
	switch beginning, _ := in.Peek(minutes.SniffLen); {
	case bytes.HasPrefix(beginning, []byte("%PDF-")):
		return false, command.InFile(chat.Errorf(chat.CodeInvalid, "%s is a PDF, and a PDF cannot be checked.", path).
			WithHint(
				"Ask for the .html file of the minutes. Only that file contains the evidence needed for the check."))
	case !minutes.IsPage(beginning):
		return false, nil
	}
	if info.Size() > minutes.MaxPage {
		return false, command.InFile(chat.Errorf(chat.CodeInvalid, "The file %s is larger than %d bytes.",
			path, minutes.MaxPage).
			WithHint("Minutes are never that large. Ask for the original file."))
	}
	return true, nil
}

// verifyMinutes verifies a page of minutes, and prints either a summary or where the page was altered.
func verifyMinutes(env command.Env, path string, asJSON bool) error {
	page, err := os.Open(path)
	if err != nil {
		return err
	}
	defer page.Close()
	m, err := minutes.VerifyFrom(page)
	fault, refused := errors.AsType[*minutes.Fault](err)
	switch {
	case refused && asJSON:
		verdict := faultLine{
			Sound:   false,
			Line:    fault.Line,
			Message: fault.Message,
			Part:    fault.Part,
			Reason:  fault.Reason,
		}
		if err := jsonline.Write(env.Out, verdict); err != nil {
			return err
		}
		return terminal.ErrRefused // the failure was already printed
	case refused:
		fmt.Fprintln(env.Out, terminal.Escape(fmt.Sprintf("%s: verification failed. %v", path, fault)))
		return terminal.ErrRefused
	case err != nil:
		return err
	case asJSON:
		return jsonline.Write(env.Out, lineOfMinutes(m))
	}
	signed := "Nobody has signed the minutes."
	if len(m.Signers) > 0 {
		signed = "Signed with " + command.Count(len(m.Signers), "key") + "."
	}
	verdict := "the minutes are valid, and the votes were recounted."
	if len(warningsAbout(m)) > 0 {
		verdict = "the minutes are unaltered, and the votes were recounted, but see the warning below."
	}
	fmt.Fprintf(env.Out, "%s: %s %s\n\n", terminal.Escape(path), verdict, signed)
	for line := range strings.SplitSeq(m.Summary(), "\n") {
		fmt.Fprintln(env.Out, terminal.Escape(line))
	}
	for _, warning := range warningsAbout(m) {
		fmt.Fprintln(env.Out, terminal.Escape("Warning: "+warning))
	}
	if m.Later > 0 {
		fmt.Fprintf(env.Out, "Deleted later, by the author or an administrator: %s.\n",
			command.Count(m.Later, "message"))
	}
	if m.Unshown > 0 {
		fmt.Fprintf(env.Out, "Entries whose text the minutes leave out: %d.\n", m.Unshown)
	}
	fmt.Fprintln(env.Out,
		"A signature does not prove who signed: anybody can create minutes with new keys under these names.\n"+
			"Ask the signers for the digits of their keys, and compare them with those in the minutes.")
	return nil
}

// warningsAbout returns what the evidence of unaltered minutes has and their page, in an earlier format, does not say.
func warningsAbout(m *minutes.Minutes) (warnings []string) {
	var names []string
	for _, e := range m.Unlisted() {
		names = append(names, e.Name)
	}
	if len(names) > 0 && m.Opening.Stretch.Version < 4 {
		warnings = append(warnings,
			"The attendance list is incomplete. "+
				"It omits these people, who were present for a vote: "+strings.Join(names, ", ")+".")
	}
	if m.Uncounted > 0 {
		warnings = append(warnings,
			"These minutes were created by an earlier version of Tertulia, "+
				"which left out "+command.Count(m.Uncounted, "vote")+".")
	}
	return warnings
}

// faultLine is a minutes.Fault as JSON.
type faultLine struct {
	Sound   bool   `json:"sound"`
	Line    int    `json:"line"`
	Message uint64 `json:"message,omitempty"`
	Part    string `json:"part,omitempty"`
	Reason  string `json:"reason"`
}

// minutesLine is the JSON output for minutes that passed verification.
type minutesLine struct {
	Sound     bool         `json:"sound"`
	Version   int          `json:"version"`
	Title     string       `json:"title"`
	Room      string       `json:"room"`
	RoomID    string       `json:"room_id"`
	First     uint64       `json:"first"`
	Last      uint64       `json:"last"`
	OrderHash string       `json:"order_hash"`
	Digest    string       `json:"digest"`
	Author    keyLine      `json:"author"`
	Present   []keyLine    `json:"present"`
	Results   []resultLine `json:"results"`
	Signers   []keyLine    `json:"signers"`
	Later     int          `json:"deleted_later"`
	Unshown   int          `json:"left_out"`

	Conversation bool      `json:"conversation"`
	Place        string    `json:"place,omitempty"`
	Chair        string    `json:"chair,omitempty"`
	Secretary    string    `json:"secretary,omitempty"`
	Agenda       []string  `json:"agenda,omitempty"`
	Notes        []string  `json:"notes,omitempty"` // one for each item of Agenda
	Attendance   *rollLine `json:"attendance,omitempty"`
	Opened       time.Time `json:"opened"`
	Ended        time.Time `json:"ended"`
	Replaces     []string  `json:"replaces,omitempty"` // the digests of earlier minutes
	Warnings     []string  `json:"warnings,omitempty"`
}

type rollLine struct {
	Entries   []entryLine `json:"entries"`
	Total     chat.Weight `json:"total"`
	Attending chat.Weight `json:"attending"`
	Quorum    chat.Weight `json:"quorum"`
}

type entryLine struct {
	Name    string      `json:"name"`
	Weight  chat.Weight `json:"weight"`
	Present bool        `json:"present"`
	Proxy   string      `json:"proxy,omitempty"`
}

func lineOfRoll(r *chat.Roll) *rollLine {
	if r == nil || len(r.Entries) == 0 {
		return nil
	}
	l := &rollLine{Total: r.Total, Attending: r.Attending, Quorum: r.Quorum}
	for _, e := range r.Entries {
		l.Entries = append(l.Entries, entryLine{e.Name, e.Weight, e.Present, e.Proxy})
	}
	return l
}

type keyLine struct {
	Name string    `json:"name"`
	Key  string    `json:"key"`
	Time time.Time `json:"time,omitzero"`
}

type resultLine struct {
	ID       string        `json:"id"`
	Type     chat.CardType `json:"type"`
	Title    string        `json:"title"`
	Closed   bool          `json:"closed"`
	Items    []string      `json:"items"`
	Counts   []int         `json:"counts,omitempty"`
	Voted    int           `json:"voted"`
	Listed   int           `json:"listed,omitempty"`
	Quorum   int           `json:"quorum,omitempty"`
	Majority chat.Majority `json:"majority,omitempty"`
	Verdict  chat.Verdict  `json:"verdict,omitempty"`

	Author     keyLine `json:"author"`
	Unofficial bool    `json:"unofficial,omitempty"` // not created by an administrator, so there is no verdict

	Topic string `json:"topic,omitempty"`

	// The following fields are those of a motion or an election. Its Counts are ballots, and its Weights are votes.
	Text       string        `json:"text,omitempty"`
	Amends     string        `json:"amends,omitempty"`
	Weights    []chat.Weight `json:"weights,omitempty"`
	Cast       chat.Weight   `json:"cast,omitempty"`
	Seats      int           `json:"seats,omitempty"`
	Elected    []int         `json:"elected,omitempty"`
	Tied       []int         `json:"tied,omitempty"`
	Tellers    []keyLine     `json:"tellers,omitempty"`
	VoidReason string        `json:"void_reason,omitempty"`
	Roll       *rollLine     `json:"roll,omitempty"`
	Mover      string        `json:"mover,omitempty"`
	Seconder   string        `json:"seconder,omitempty"`
	ByHands    bool          `json:"by_hands,omitempty"`
	ByChair    int           `json:"by_chair,omitempty"` // ballots that the chair entered
	EnteredFor []string      `json:"entered_for,omitempty"`
	Excluded   []string      `json:"excluded,omitempty"`
	Blank      chat.Weight   `json:"blank,omitempty"`
}

// addTally adds what a motion or an election has beyond a poll.
func (r *resultLine) addTally(c *chat.Card) {
	t := c.Tally
	r.Text = c.Text
	r.Amends = t.Amends
	r.Cast = t.Cast
	r.Seats = c.Seats
	r.VoidReason = t.VoidReason
	r.Roll = lineOfRoll(c.Roll)
	r.Mover = t.Mover
	r.Seconder = t.Seconder
	r.ByHands = c.ByHands
	r.ByChair = t.ByChair
	r.EnteredFor = t.EnteredFor
	r.Excluded = c.Excluded
	r.Blank = t.Blank
	r.Majority = cmp.Or(r.Majority, t.Majority)
	if !c.Unofficial {
		r.Elected, r.Tied = t.Elected, t.Tied
	}
	for i := range r.Counts {
		r.Weights = append(r.Weights, c.Items[i].Weight)
	}
	for _, teller := range t.Tellers {
		r.Tellers = append(r.Tellers, keyLine{Name: teller.Person.Name, Key: teller.Person.ID})
	}
	if c.IsEntered() {
		r.Counts = nil // the chair enters only totals
	}
}

func lineOfMinutes(m *minutes.Minutes) minutesLine {
	s := m.Opening.Stretch
	l := minutesLine{
		Sound:        true,
		Version:      s.Version,
		Title:        m.Opening.Title,
		Room:         s.Room,
		RoomID:       m.Room.String(),
		First:        s.First,
		Last:         s.Last,
		OrderHash:    s.Order,
		Digest:       m.Digest,
		Author:       keyLine{Name: m.Author.Name, Key: hex.EncodeToString(m.Author.Key[:])},
		Present:      []keyLine{},
		Results:      []resultLine{},
		Signers:      []keyLine{},
		Later:        m.Later,
		Unshown:      m.Unshown,
		Conversation: minutes.HasConversation(m.Opening),
		Attendance:   lineOfRoll(m.Roll),
	}
	l.Opened, l.Ended = m.Held()
	if t := &m.Opening.Terms; s.Version >= 3 { // the digest of earlier versions does not cover terms
		l.Place = t.Place
		l.Chair = t.Chair
		l.Secretary = t.Secretary
		for _, item := range t.Agenda {
			l.Agenda = append(l.Agenda, item.Topic)
			l.Notes = append(l.Notes, item.Note)
		}
	}
	if s.Version >= 4 {
		for _, earlier := range m.Opening.Terms.Added.Replaces {
			l.Replaces = append(l.Replaces, earlier.Digest)
		}
	}
	l.Warnings = warningsAbout(m)
	for _, v := range m.Present {
		l.Present = append(l.Present, keyLine{Name: v.Name, Key: hex.EncodeToString(v.Key[:])})
	}
	for _, v := range m.Signers {
		l.Signers = append(l.Signers, keyLine{v.Name, hex.EncodeToString(v.Key[:]), v.Time.UTC()})
	}
	for _, c := range m.Cards {
		r := resultLine{
			ID:         c.ID,
			Type:       c.Type,
			Title:      c.Title,
			Closed:     c.Closed,
			Items:      []string{},
			Voted:      c.Voted,
			Listed:     c.Listed,
			Quorum:     c.Quorum,
			Majority:   c.Majority,
			Verdict:    c.Verdict,
			Author:     keyLine{Name: c.Author.Name, Key: c.Author.ID},
			Unofficial: c.Unofficial,
			Topic:      c.Topic,
		}
		if c.Unofficial {
			r.Verdict = ""
		}
		for _, item := range c.Items {
			if item.Text == "" {
				item.Text = item.By.Name
			} else if c.Closed || !c.HideCounts {
				r.Counts = append(r.Counts, item.Count)
			}
			r.Items = append(r.Items, item.Text)
		}
		if c.Tally != nil {
			r.addTally(&c)
		}
		l.Results = append(l.Results, r)
	}
	return l
}
