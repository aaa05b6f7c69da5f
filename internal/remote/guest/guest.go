// Package guest restricts what a client on another machine may do with a node. A front end calls [Limit] and
// uses only the returned node. If it displays messages, it also calls [MarkOwn]. Transport and authentication
// are handled elsewhere.
package guest

import (
	"reflect"
	"slices"

	"tertulia/chat"
)

// ErrRefused is returned by every method that a guest may not call.
var ErrRefused error = chat.Errorf(chat.CodeForbidden, "This attach link is for reading and writing alone.").
	WithHint("Do this on the node's own computer, or use a link created with: tertulia attach-link --owner")

// limited is the node of an ordinary guest. It deliberately does not embed [chat.Node], so a new method fails
// to compile until it is added to allowed or refused.
type limited struct {
	allowed
	refused
}

// owner is the node of a guest with an owner link. Methods that allowed does not implement go directly to the
// node.
type owner struct {
	allowed
	unlimited
}

// unlimited adds a level of embedding, so that the methods of allowed take precedence in owner.
type unlimited struct{ chat.Node }

// Limit returns n restricted to the methods that g may call. A nil g means a local client, and n is returned
// unchanged. A guest with an owner link may call all methods, but the owner-only methods act as g only if
// their context comes from [chat.WithGuest].
//
// Limit does not change Message.Mine, which is true for everyone who posts through the node. The API
// guarantees that meaning, and an owner link may post under several names. A front end that shows messages to
// one guest must therefore call [MarkOwn] on the results of Page, Pins and Search, and on Room.Last from View
// and Room. Otherwise the guest sees the host's messages as their own.
func Limit(n chat.Node, g *chat.Guest) chat.Node {
	if g == nil {
		return n
	}
	asGuest := allowed{node: n, guest: g}
	if g.Owner {
		return owner{allowed: asGuest, unlimited: unlimited{n}}
	}
	return limited{allowed: asGuest}
}

// May reports whether [Limit] or [LimitCards] lets g call the method of that name.
func May(g *chat.Guest, method string) bool {
	if g == nil || g.Owner {
		return true
	}
	_, isAllowed := reflect.TypeFor[allowed]().MethodByName(method)
	_, isCardMethod := reflect.TypeFor[cards]().MethodByName(method)
	return isAllowed || isCardMethod
}

// MarkOwn narrows Mine in m and its reactions to the guest whose SenderID is person. The node sets Mine for
// everyone who posts through it.
func MarkOwn(m *chat.Message, person string) {
	m.Mine = m.Mine && m.SenderID == person
	for i := range m.Reactions {
		r := &m.Reactions[i]
		r.Mine = r.Mine && slices.ContainsFunc(r.By, func(p chat.Person) bool { return p.ID == person })
	}
}
