// Package minutes builds meeting minutes from signed room entries, called the evidence. It renders them as
// plain text or as an HTML page that embeds the evidence, and verifies such pages (docs/protocol/cards.md#minutes).
// It uses no node, disk or clock.
//
// A page is verified by rendering it again from its evidence and comparing the two. The rules, wording and
// markup of a released [Version] must therefore never change.
package minutes

import (
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/ordering"
)

// Version is the newest format version. All earlier versions can still be read and verified.
//
// Version 2 lists decisions that no administrator opened separately, warns about open votes, renders the
// formatting of messages, and omits posted results.
//
// Version 3 adds motions, elections, the attendance and the agenda, and can leave out the conversation.
//
// Version 4 adds revised votes, the ballots that no total accounts for, and the minutes that are replaced. It names all who
// attended a vote, and words each rule as it was applied.
//
// Version 5 names a late ballot after its owner, counts the missing ballots, and says when a percentage is rounded.
//
// Version 6 skips an edit that has lost to a later one, although it follows that one in the final order.
const Version = 6

// Minutes is the record of a range of a room's final order.
type Minutes struct {
	Room    ordering.RoomID
	Opening *card.Opening
	Author  card.Voter
	Digest  string

	From, To time.Time // of the first and the last entry; see also [Minutes.Held]
	// Present lists everyone who joined, wrote or made a move, sorted by name. A person's name is empty if
	// all their entries were deleted.
	Present []card.Voter
	// Roll is the attendance that the author recorded. It is nil if there is none, and before version 3.
	Roll *chat.Roll
	// Cards holds the state of each card at the end of the range. Person IDs in it are full keys.
	Cards   []chat.Card
	Signers []Signer
	Later   int // number of messages deleted after the range
	Unshown int // number of messages, edits and moves omitted for other reasons
	// Uncounted is the number of revised votes in minutes of version 3, which takes them for messages.
	Uncounted int

	strays   int // number of votes on polls opened before the range
	evidence []Exhibit
	messages []*recordedMessage
	names    nameBook
}

func (m *Minutes) version() int { return m.Opening.Stretch.Version }

// Signer is a person who has signed.
type Signer struct {
	card.Voter
	Time    time.Time
	Present bool
}

// recordedMessage is a message in the covered range, with the state of its card if it is one.
type recordedMessage struct {
	*Exhibit
	payload         ordering.Payload
	edited, deleted bool
	board           *card.Board        // nil unless it is a card
	official        bool               // an administrator opened the card; only since version 2
	card            int                // index in Minutes.Cards
	closer          ordering.DeviceKey // device that closed the card
	closed          time.Time          // closing time, by that device's clock
	late            []lateVote
}

// timeOf returns the author's wall-clock time of x in the minutes' time zone, clamped to a four-digit year.
func (m *Minutes) timeOf(x *Exhibit) time.Time { return m.local(x.Entry.WallMS) }

// local converts Unix milliseconds to a time in the minutes' time zone.
func (m *Minutes) local(ms int64) time.Time {
	const latest = 253370764800000 // the year 9999
	return time.UnixMilli(min(max(ms, 0), latest)).In(time.FixedZone("", m.Opening.Stretch.Zone/60*60))
}

// Held returns when the meeting opened and ended. It opens with its first item, or with an earlier vote on an item, and ends
// when the chair closes the agenda. Where the terms have no such time within the range, that of the range applies.
func (m *Minutes) Held() (from, to time.Time) {
	t := &m.Opening.Terms
	from, to = m.From, m.To
	if m.version() < 3 {
		return from, to
	}
	var steps []int64
	for _, item := range t.Agenda {
		if item.BeganMS > 0 {
			steps = append(steps, item.BeganMS)
		}
	}
	for _, c := range m.Cards {
		if c.Tally != nil && c.Topic != "" && !c.Unofficial {
			steps = append(steps, c.Time.UnixMilli())
		}
	}
	if len(steps) > 0 {
		from = m.local(max(slices.Min(steps), from.UnixMilli()))
	}
	if t.EndedMS > 0 {
		to = m.local(t.EndedMS)
	}
	return from, to
}

// Unlisted returns the entries that attended an official vote, but are not on the roll that the author recorded. Version 4
// names them in the attendance. Version 3 leaves them out.
func (m *Minutes) Unlisted() []chat.RollEntry {
	if m.Roll == nil {
		return nil
	}
	onRoll := map[string]bool{}
	for _, e := range m.Roll.Entries {
		onRoll[e.Name] = true
	}
	return slices.DeleteFunc(m.attendeesOfVotes(), func(e chat.RollEntry) bool { return onRoll[e.Name] })
}

// attendeesOfVotes returns the entries that were present or represented at the opening of an official vote, in the order of
// their first such vote.
func (m *Minutes) attendeesOfVotes() (list []chat.RollEntry) {
	listed := map[string]bool{}
	for _, c := range m.Cards {
		if c.Roll == nil || c.Unofficial {
			continue
		}
		present := map[string]bool{}
		for _, e := range c.Roll.Entries {
			present[e.Name] = e.Present
		}
		for _, e := range c.Roll.Entries {
			attends := present[e.Proxy] || e.Proxy == "" && e.Present
			if attends && !listed[e.Name] {
				listed[e.Name] = true
				list = append(list, e)
			}
		}
	}
	return list
}
