// Package guest decides what a client on another machine may do with a node. A front end
// calls [Limit] and uses only the node that it returns; if it shows messages, it also calls
// [MarkOwn]. The package knows no transport, and not how a guest was recognized.
package guest

import (
	"reflect"
	"slices"

	"tertulia/chat"
)

// ErrRefused is the error of every method that is not open to a guest.
var ErrRefused error = chat.Errorf(chat.CodeForbidden, "This attach link is for reading and writing alone.").
	WithHint("Do it on the node's own computer, or use a link made with: tertulia attach-link --owner")

// limited embeds no node. So a new method of [chat.Node] does not compile until it is
// added to allowed or to refused.
type limited struct {
	allowed
	refused
}

// owner has the methods of allowed, and the others as the node has them.
type owner struct {
	allowed
	unlimited
}

// unlimited puts the node one level deeper than allowed, whose methods therefore win.
type unlimited struct{ chat.Node }

// Limit returns n as g may use it. A nil g is a client on this machine, and gets n. With an
// owner's link all methods are open; those that other guests lack act as g only if their
// context comes from [chat.WithGuest].
//
// Limit leaves Mine as the node has set it: true for all people who write there. The API promises
// that meaning, and an owner's link may write under several names. So a front end that shows
// messages to one guest must call [MarkOwn] for those of Page, Pins and Search, and for Last in
// the rooms of View and Room. Else the guest sees the host's messages as its own.
func Limit(n chat.Node, g *chat.Guest) chat.Node {
	switch {
	case g == nil:
		return n
	case g.Owner:
		return owner{allowed{n, g}, unlimited{n}}
	}
	return limited{allowed: allowed{n, g}}
}

// May reports whether [Limit] or [LimitCards] lets g call the method of that name.
func May(g *chat.Guest, method string) bool {
	if g == nil || g.Owner {
		return true
	}
	_, open := reflect.TypeFor[allowed]().MethodByName(method)
	_, ofCards := reflect.TypeFor[cards]().MethodByName(method)
	return open || ofCards
}

// MarkOwn corrects Mine in m and its reactions for the guest whose SenderID is person. A node
// sets Mine for all people who write there.
func MarkOwn(m *chat.Message, person string) {
	m.Mine = m.Mine && m.SenderID == person
	for i := range m.Reactions {
		r := &m.Reactions[i]
		r.Mine = r.Mine && slices.ContainsFunc(r.By, func(p chat.Person) bool { return p.ID == person })
	}
}
