package entrytext

import (
	"encoding/base64"
	"encoding/hex"
	"time"

	"tertulia/internal/clientid"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file defines the invisible lines that accompany disappearing messages (docs/protocol/entries.md#disappearing).

// MaxReported limits the length of each list in a Report.
const MaxReported = 256

// Report is the content of a delivery report: a device's statement that it has received disappearing messages.
type Report struct {
	Since  time.Time          // the device had started their timers by then
	UpTo   ordering.Vector    // the last such message of each chain
	Missed []ordering.EntryID // the messages that arrived already erased, or whose files never arrived

	Unread []ordering.EntryID   // messages that disappeared from the device before Phones had read them
	Phones []ordering.PersonKey // phone users of the device

	Awaited []ordering.EntryID // all messages that the device has, but whose timers wait for their files
}

// Encode returns the text of the report's line.
func (r Report) Encode() string {
	var e ordering.Encoder
	e.U64(uint64(max(0, r.Since.UnixMilli())))
	e.Vector(r.UpTo)
	e.U16(uint16(min(len(r.Missed), MaxReported)))
	for _, id := range r.Missed {
		e.ID(id)
	}
	if len(r.Phones) > 0 || len(r.Awaited) > 0 {
		e.U16(uint16(min(len(r.Unread), MaxReported)))
		for _, id := range r.Unread {
			e.ID(id)
		}
		e.U16(uint16(min(len(r.Phones), MaxReported)))
		for _, phone := range r.Phones {
			e.Raw(phone[:])
		}
	}
	if len(r.Awaited) > 0 {
		e.U16(uint16(min(len(r.Awaited), MaxReported)))
		for _, id := range r.Awaited {
			e.ID(id)
		}
	}
	return base64.StdEncoding.EncodeToString(e.B)
}

// DecodeReport reads what Encode returns, and reports whether it is well-formed. It ignores fields that follow.
func DecodeReport(text string) (r Report, ok bool) {
	b, err := base64.StdEncoding.DecodeString(text)
	d := ordering.Decoder{B: b}
	r.Since = WrittenAt(int64(d.U64()))
	r.UpTo = d.Vector()
	for range d.Count(0, MaxReported) {
		r.Missed = append(r.Missed, d.ID())
	}
	if len(d.B) > 0 {
		for range d.Count(0, MaxReported) {
			r.Unread = append(r.Unread, d.ID())
		}
		r.Phones = make([]ordering.PersonKey, d.Count(0, MaxReported))
		for i := range r.Phones {
			d.Fill(r.Phones[i][:])
		}
	}
	if len(d.B) > 0 {
		for range d.Count(0, MaxReported) {
			r.Awaited = append(r.Awaited, d.ID())
		}
	}
	return r, err == nil && d.Err == nil && len(r.UpTo) <= MaxReported
}

// ReleaseID returns the client id of the line that has the advance release for the payload with the given hash.
func ReleaseID(payload ordering.Hash) string {
	return clientid.Release.ID(hex.EncodeToString(payload[:16]))
}

// ClaimsExpiry reports whether a line is a deletion whose client id says that the timer of its message has ended. The
// claim holds only if that message has a timer.
func ClaimsExpiry(row *storage.Row) bool {
	to := row.Line.ReplyTo
	return row.Kind == ordering.LineDeleted && to != nil && row.ClientID == clientid.Expired.ID(to.String())
}
