package phones

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// In a room with the rule Ask, a new phone user waits at the member that serves the page until an
// administrator's notice contains an answer. Members store the notices with requests or answers, so the page,
// its member and the administrator need not be online together.

// Limits of requests.
const (
	requestLingers = chat.InviteLife       // how long an open request outlives its last page
	refusalLingers = replica.RefusalListed // the same for a refused request
	answerTTL      = replica.RequestGrace  // lifetime of an answer; longer than that of a request
	maxNewcomers   = 2048                  // requests shown to an administrator, across all members
)

// request is a phone user's pending join request at this node.
type request struct {
	name    string
	outline string // lookalike key of name
	since   time.Time
	pages   int       // open pages waiting for the answer
	left    time.Time // when a page last stopped waiting

	in      bool
	waiting chat.Waiting  // zero until decide has processed the request
	changed chan struct{} // closed when in or waiting changes
}

// answer is this device's decision on a join request.
type answer struct {
	ordering.Answer
	at time.Time
}

// newcomer is a phone user who awaits admission at any member.
type newcomer struct {
	chat.Newcomer
	person ordering.PersonKey
}

// verdict is the combined answer of all administrators. One acceptance overrides any refusals.
type verdict struct {
	accepted bool
	by       ordering.DeviceKey
}

func mustAsk(v *roomview.View, person ordering.PersonKey) bool {
	return slices.Contains(v.Rules, chat.RuleAsk) && v.Phones.Find(person) == nil
}

// joinRequests makes new phone users wait for admission, and records the answers of a local administrator.
type joinRequests struct {
	host      *host.Host
	people    *people.People
	table     *roomTable
	wake      wake.Signal
	reconcile func() time.Time // applies an answer before the call returns
}

// await blocks until person is admitted or the context is done. It reports status changes to the callback
// waiting, which may be nil.
func (rs *joinRequests) await(
	ended context.Context,
	r *replica.Room,
	person ordering.PersonKey,
	name string,
	waiting func(chat.Waiting),
) error {
	if !mustAsk(r.View(), person) {
		return nil
	}
	rm, q, err := rs.ask(r.ID, person, name)
	if err != nil {
		return err
	}
	defer func() {
		rs.table.mu.Lock()
		defer rs.table.mu.Unlock()
		q.pages--
		q.left = rs.host.Now()
		if q.pages == 0 && errors.Is(context.Cause(ended), errExpired) && rm.requests[person] == q {
			delete(rm.requests, person)
		}
		rs.wake.Wake()
	}()
	for {
		rs.table.mu.Lock()
		isAdmitted := q.in
		state := q.waiting
		changed := q.changed
		rs.table.mu.Unlock()
		if isAdmitted {
			return nil
		}
		if state.Reason != "" && waiting != nil {
			waiting(state)
		}
		select {
		case <-changed:
		case <-ended.Done():
			return ended.Err()
		}
	}
}

// ask creates or updates a person's join request and counts one more waiting page.
func (rs *joinRequests) ask(id ordering.RoomID, person ordering.PersonKey, name string) (*room, *request, error) {
	rs.table.mu.Lock()
	defer rs.table.mu.Unlock()
	rm := rs.table.roomOf(id)
	if rm.requests[person] == nil {
		if len(rm.requests) >= ordering.MaxAskers {
			rm.dropClosedRequests()
		}
		if len(rm.requests) >= ordering.MaxAskers {
			return nil, nil, chat.Errorf(chat.CodeBusy,
				"%d people are already waiting to be let in, which is the limit.", ordering.MaxAskers).
				WithHint("Try again after they have been let in.")
		}
		rm.requests[person] = &request{since: rs.host.Now(), changed: make(chan struct{})}
	}
	q := rm.requests[person]
	q.name = name
	q.outline = naming.Outline(name)
	q.pages++
	rs.wake.Wake()
	return rm, q, nil
}

// restoreRequests restores the requests and the answers in the notice that this device signed before its restart.
func (rm *room) restoreRequests(own *notice) {
	signed := time.UnixMilli(int64(min(own.Version, 1<<48)))
	for i, a := range own.Askers {
		rm.requests[a.Person] = &request{
			name:    a.Name,
			outline: naming.Outline(a.Name),
			since:   signed.Add(time.Duration(i)), // keeps the order
			left:    signed,
			changed: make(chan struct{}),
		}
	}
	for _, a := range own.Answers {
		rm.answers = append(rm.answers, answer{Answer: a, at: signed})
	}
}

// dropClosedRequests forgets the requests that have no open page.
func (rm *room) dropClosedRequests() {
	maps.DeleteFunc(rm.requests, func(_ ordering.PersonKey, q *request) bool { return q.pages == 0 })
}

// waitsAs reports whether somebody other than person is waiting at this node under a name whose lookalike key
// is outline.
func (rm *room) waitsAs(outline string, person ordering.PersonKey) bool {
	for p, q := range rm.requests {
		isWaiting := q.pages > 0 && q.waiting.Reason != chat.WaitDeclined
		if isWaiting && q.outline == outline && p != person {
			return true
		}
	}
	return false
}

// askers returns the people who await admission at this node, oldest request first.
func (rm *room) askers() (list []ordering.Asker) {
	for p, q := range rm.requests {
		list = append(list, ordering.Asker{Person: p, Name: q.name})
	}
	slices.SortFunc(list, func(a, b ordering.Asker) int {
		byAge := rm.requests[a.Person].since.Compare(rm.requests[b.Person].since)
		return cmp.Or(byAge, slices.Compare(a.Person[:], b.Person[:]))
	})
	return list
}

// verdicts combines the answers of the current administrators, per person.
func (rm *room) verdicts(v *roomview.View) map[ordering.PersonKey]verdict {
	all := make(map[ordering.PersonKey]verdict)
	take := func(by ordering.DeviceKey, a ordering.Answer) {
		if old, known := all[a.Person]; !known || a.Accepted && !old.accepted {
			all[a.Person] = verdict{a.Accepted, by}
		}
	}
	for _, m := range v.Members {
		switch n := rm.notices[m.Device]; {
		case m.Admin == 0:
		case m.Device == v.Origin.Device:
			for _, a := range rm.answers {
				take(m.Device, a.Answer)
			}
		case n != nil:
			for _, a := range n.Answers {
				take(m.Device, a)
			}
		}
	}
	return all
}

// decide applies verdicts to the local requests, wakes their pages, and drops finished or expired requests
// and answers. It returns the next expiry time and whether any request changed.
func (rm *room) decide(
	v *roomview.View,
	verdicts map[ordering.PersonKey]verdict,
	now time.Time,
) (next time.Time, changed bool) {
	rm.answers = slices.DeleteFunc(rm.answers, func(a answer) bool {
		return !mustAsk(v, a.Person) || !now.Before(a.at.Add(answerTTL))
	})
	if len(rm.answers) > 0 {
		next = rm.answers[0].at.Add(answerTTL)
	}
	approval := chat.Waiting{Reason: chat.WaitApproval}
	if len(rm.requests) > 0 {
		approval.Members, approval.Away = v.Approvers()
	}
	for p, q := range rm.requests {
		said, answered := verdicts[p]
		isAdmitted := said.accepted || !mustAsk(v, p)
		state := approval
		lifetime := requestLingers
		if answered && !isAdmitted {
			state = chat.Waiting{Reason: chat.WaitDeclined}
			lifetime = refusalLingers
		}
		sameState := state.Reason == q.waiting.Reason &&
			state.Away == q.waiting.Away &&
			slices.Equal(state.Members, q.waiting.Members)
		if isAdmitted != q.in || !sameState {
			close(q.changed)
			q.changed = make(chan struct{})
			q.in = isAdmitted
			q.waiting = state
			changed = true
		}
		end := q.left.Add(lifetime)
		isAbandoned := q.pages == 0 && !now.Before(end)
		switch {
		case isAdmitted || isAbandoned:
			delete(rm.requests, p)
		case q.pages == 0:
			next = earlier(next, end)
		}
	}
	return next, changed
}

// newcomersOf returns the phone users' join requests to show to a local administrator, and queues an event
// for each new one. Requests listed before keep their order.
func (rs *joinRequests) newcomersOf(
	rm *room,
	v *roomview.View,
	verdicts map[ordering.PersonKey]verdict,
	now time.Time,
) (list []newcomer) {
	if !v.Room.Admin || !slices.Contains(v.Rules, chat.RuleAsk) {
		return nil
	}
	listed := make(map[ordering.PersonKey]bool)
	for _, m := range v.Members {
		var askers []ordering.Asker
		if m.Device == rs.host.Device {
			askers = rm.askers()
		} else if n := rm.notices[m.Device]; n != nil && n.serves(v, now) {
			askers = n.Askers
		}
		for _, a := range askers {
			if listed[a.Person] || len(list) == maxNewcomers {
				continue
			}
			said, answered := verdicts[a.Person]
			if said.accepted || !mustAsk(v, a.Person) {
				continue
			}
			who := people.PersonOf(a.Person, a.Name)
			c := chat.Newcomer{
				Name:      who.Name,
				NodeID:    who.ID,
				PeerID:    who.ID,
				InvitedBy: v.TitleOf(m.Device),
				Namesake:  rs.people.Namesake(who.Name),
				Phone:     true,
			}
			if answered {
				c.RefusedBy = v.TitleOf(said.by)
			}
			list = append(list, newcomer{c, a.Person})
			listed[a.Person] = true
		}
	}
	// A request that was listed before has a negative place, so new requests (0) sort last.
	place := make(map[ordering.PersonKey]int, len(rm.newcomers))
	for i, c := range rm.newcomers {
		place[c.person] = i - len(rm.newcomers)
	}
	slices.SortStableFunc(list, func(a, b newcomer) int { return place[a.person] - place[b.person] })
	for _, c := range list {
		if place[c.person] == 0 && c.RefusedBy == "" {
			rm.pendingEvents = append(rm.pendingEvents, chat.Event{
				Type:     chat.EventNewcomer,
				Room:     v.Meta.Name,
				RoomID:   v.Room.ID,
				NodeID:   c.NodeID,
				Title:    c.Name,
				PersonID: c.PeerID,
			})
		}
	}
	return list
}

// Answer accepts or refuses a phone user's join request. It reports whether who, an id or a name, matches
// such a request. A name shared with another newcomer is an error.
func (rs *joinRequests) Answer(r *replica.Room, who string, accept bool) (meant bool, err error) {
	defer rs.reconcile()
	rs.table.mu.Lock()
	defer rs.table.mu.Unlock()
	v := r.View()
	rm := rs.table.served[r.ID]
	if rm == nil || !v.Room.Admin {
		return false, nil
	}
	devices := slices.Concat(v.Room.Newcomers, v.Room.Refused)
	called := func(match func(chat.Newcomer) bool) []newcomer {
		return slices.DeleteFunc(slices.Clone(rm.newcomers), func(c newcomer) bool { return !match(c.Newcomer) })
	}
	byID := func(c chat.Newcomer) bool { return c.PeerID == who }
	byName := func(c chat.Newcomer) bool { return c.Name == who || c.NodeID == who }
	found := called(byID)
	others := 0 // the number of matching newcomers that are devices
	if len(found) == 0 && !slices.ContainsFunc(devices, byID) {
		found = called(byName)
		others = len(slices.DeleteFunc(devices, func(c chat.Newcomer) bool { return !byName(c) }))
	}
	switch {
	case len(found) == 0:
		return false, nil
	case len(found)+others > 1:
		return true, chat.Errorf(chat.CodeAmbiguous, "%d newcomers are called %q.", len(found)+others, who).
			WithHint("Specify the newcomer by peer id; see `tertulia members requests ROOM --json`.")
	}
	rm.answers = slices.DeleteFunc(rm.answers, func(a answer) bool { return a.Person == found[0].person })
	given := answer{Answer: ordering.Answer{Person: found[0].person, Accepted: accept}, at: rs.host.Now()}
	excess := max(0, len(rm.answers)+1-ordering.MaxAnswers)
	rm.answers = append(rm.answers[excess:], given)
	rs.wake.Wake()
	return true, nil
}
