package guest

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
)

// open are the methods that guests may call. Before you add one, make sure that the node keeps
// its private rooms from a guest in that method.
var open = strings.Fields(`
	AddFile CancelFile Changes Compare ConfirmRead Confirmations Events Export FetchFile Finals Info JoinUser
	LeaveUser Members Page Pins Portrait ReadFile Readers Room Rooms Search Send SendAll SetPortrait Since Status
	View`)

// reachesNode calls a method with zero arguments on a node that is not there.
func reachesNode(g *chat.Guest, method string) (reached bool, err error) {
	m := reflect.ValueOf(Limit(struct{ chat.Node }{}, g)).MethodByName(method)
	args := []reflect.Value{reflect.ValueOf(context.Background())}
	for i := 1; i < m.Type().NumIn(); i++ {
		args = append(args, reflect.Zero(m.Type().In(i)))
	}
	defer func() { reached = recover() != nil }()
	results := m.Call(args)
	err, _ = results[len(results)-1].Interface().(error)
	return false, err
}

func TestAGuestIsRefusedEveryMethodThatIsNotListed(t *testing.T) {
	for m := range reflect.TypeFor[chat.Node]().Methods() {
		g, want := &chat.Guest{}, slices.Contains(open, m.Name)
		reached, err := reachesNode(g, m.Name)
		if reached != want || May(g, m.Name) != want || !want && !errors.Is(err, ErrRefused) {
			t.Errorf("%s: listed %t, May %t, reached the node %t, error %v", m.Name, want, May(g, m.Name), reached, err)
		}
	}
	if May(&chat.Guest{}, "Unheard") {
		t.Error("an unknown method is open")
	}
}

func TestAnOwnerAndALocalClientMayCallEveryMethod(t *testing.T) {
	for _, g := range []*chat.Guest{nil, {Grant: chat.Grant{Owner: true}}} {
		for m := range reflect.TypeFor[chat.Node]().Methods() {
			if reached, err := reachesNode(g, m.Name); !reached || !May(g, m.Name) {
				t.Errorf("%s is closed to %v: %v", m.Name, g, err)
			}
		}
	}
}

// viewer notes who asks for its view.
type viewer struct {
	chat.Node
	caller *chat.Guest
}

func (v *viewer) View(ctx context.Context) (chat.View, error) {
	v.caller = chat.GuestOf(ctx)
	return chat.View{Username: "Ana"}, nil
}

func TestViewPassesGuestAsCallerAndReturnsGuestUsername(t *testing.T) {
	for _, isOwner := range []bool{false, true} {
		n, g := &viewer{}, &chat.Guest{Grant: chat.Grant{Username: "Gil", Owner: isOwner}}
		if view, err := Limit(n, g).View(t.Context()); err != nil || view.Username != "Gil" || n.caller != g {
			t.Errorf("owner %t: the view is of %q, the caller is %v: %v", isOwner, view.Username, n.caller, err)
		}
	}
}

func TestMarkOwnSetsMineOnlyOnGuestsMessagesAndReactions(t *testing.T) {
	for person, want := range map[string][2]bool{"gil": {true, false}, "ana": {false, true}} {
		m := chat.Message{Mine: true, SenderID: "gil", Reactions: []chat.Reaction{{Mine: true, By: []chat.Person{{ID: "ana"}}}}}
		MarkOwn(&m, person)
		if got := [2]bool{m.Mine, m.Reactions[0].Mine}; got != want {
			t.Errorf("for %s, the message and the reaction are own: %v, want %v", person, got, want)
		}
	}
}
