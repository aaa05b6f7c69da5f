package clientid

import (
	"slices"
	"strings"

	"tertulia/ordering"
)

// misread maps a kind of line to the id prefix that makes released versions misinterpret such a line. For example,
// they take any message whose id begins like Result for the result of a card.
var misread = map[ordering.Kind]Purpose{
	ordering.LineMessage: Result,
	ordering.LineDeleted: Expired,
	ordering.LineMove:    Portrait,
}

// neededLater lists the purposes whose ids are predictable, and for which the node cannot fall back to another id.
// A person can use an id only once, so a caller that took such an id would keep the node from writing its line.
var neededLater = []Purpose{Named, Left, Open, Close, Result, Outcome, Void, Expired}

// IsReserved reports whether a caller must not choose id for a line of the given kind. Harmless ids that begin with
// "tertulia/" are not reserved, because released clients may use them.
func IsReserved(kind ordering.Kind, id string) bool {
	if !strings.HasPrefix(id, namespace) {
		return false
	}
	if purpose, ok := misread[kind]; ok && purpose.IsPrefixOf(id) {
		return true
	}
	return slices.ContainsFunc(rules, func(r rule) bool {
		_, ok := r.match(id)
		return ok && slices.Contains(neededLater, r.purpose)
	})
}
