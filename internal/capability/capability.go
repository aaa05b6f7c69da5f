// Package capability resolves the optional interfaces of a node.
//
// [chat.Node] is a released interface and cannot gain methods, so each later group of calls has an interface of its
// own. Callers use [Of] to find out which of them a node implements.
package capability

import "tertulia/chat"

// Set holds a node as each of the optional interfaces. A field is nil if the node does not implement that interface.
type Set struct {
	Cards           chat.Cards
	CarefulReading  chat.CarefulReading
	Claims          chat.Claims
	Internet        chat.Internet
	LastingExporter chat.LastingExporter
	LastingPhones   chat.LastingPhones
	MailboxAdmin    chat.MailboxAdmin
	Mailboxes       chat.Mailboxes
	Phones          chat.Phones
	RoomProfiles    chat.RoomProfiles
	SignOuts        chat.SignOuts
	Timers          chat.Timers
}

// Wrapper is a node that overrides some calls of another node, and has the optional interfaces of that node.
type Wrapper interface {
	Unwrap() chat.Interactive
}

// Of returns the optional interfaces of node. It accepts any value, because most callers hold the node as a narrower
// interface than [chat.Node].
func Of(node any) Set {
	if wrapper, ok := node.(Wrapper); ok {
		return Of(wrapper.Unwrap())
	}
	var s Set
	s.Cards, _ = node.(chat.Cards)
	s.CarefulReading, _ = node.(chat.CarefulReading)
	s.Claims, _ = node.(chat.Claims)
	s.Internet, _ = node.(chat.Internet)
	s.LastingExporter, _ = node.(chat.LastingExporter)
	s.LastingPhones, _ = node.(chat.LastingPhones)
	s.MailboxAdmin, _ = node.(chat.MailboxAdmin)
	s.Mailboxes, _ = node.(chat.Mailboxes)
	s.Phones, _ = node.(chat.Phones)
	s.RoomProfiles, _ = node.(chat.RoomProfiles)
	s.SignOuts, _ = node.(chat.SignOuts)
	s.Timers, _ = node.(chat.Timers)
	return s
}
