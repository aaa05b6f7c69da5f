package weeks

import (
	"fmt"
)

// promise is a sentence of the manual, with a function that checks it for what one device shows of one room.
type promise struct {
	text  string
	check func(*screen) error
}

// These promises are checked after each step, and at least once a second.
var promisesAtAllTimes = []promise{
	{"a message appears once, as it was written", (*screen).showsWhatWasWritten},
	{"only members get a message", eachMessage((*screen).isEntitled)},
	{"a room that was left stays out of the list", (*screen).isNotLeft},
	{"a message stays for its whole period", eachMessage((*screen).keepsMessage)},
	{"an edit, a vote or a deletion is never undone", eachMessage((*screen).keepsChanges)},
	{"a message disappears when its period ends", eachMessage((*screen).expiresInTime)},
	{"an expired message reaches no newcomer", eachMessage((*screen).hidesExpiredFromNewcomer)},
	{"a timer waits for the file", eachMessage((*screen).waitsForFile)},
	{"a final position never changes", (*screen).keepsPositions},
	{"a final result never changes", (*screen).keepsResults},
	{"a tick is true", eachMessage((*screen).hasTrueTicks)},
	{"a blocked person is not heard", eachMessage((*screen).appliesBlocks)},
}

// These promises must come true soon after the step "settle".
var promisesAtRest = []promise{
	{"a message reaches every connected member", eachMessage((*screen).hasWhatPeersHave)},
	{"a mailbox passes on what it has confirmed", eachMessage((*screen).hasWhatMailboxHas)},
	{"a file arrives intact", eachMessage((*screen).getsFile)},
	{"a person counts as one member", (*screen).countsPeopleOnce},
	{"the unread count is true", (*screen).countsUnread},
	{"the reason for waiting is true", (*screen).waitsForTrueReason},
	{"a search finds what is shown", (*screen).findsShownTexts},
	{"deleted or expired text is in no result", (*screen).leaksNothing},
	{"a disappearing message shows its timer", eachMessage((*screen).showsTimer)},
	{"an export can leave out disappearing messages", (*screen).exportsLasting},
	{"a quote says that its original disappeared", eachMessage((*screen).marksExpiredOriginal)},
	{"a phone shows its room and no other", (*screen).servesPhone},
}

// These promises must come true soon after the step "compare".
var promisesOfCompany = []promise{
	{"members who are on together connect", (*screen).connects},
	{"connected members show the same", (*screen).agreesWithPeers},
	{"connected members see what the other has read", eachMessage((*screen).sharesReading)},
	{"a person's connected devices have the same unread count", (*screen).sharesUnreadCount},
}

const promiseOfChains = "what a person did reaches everybody to whom a chain of shifts leads"

// These promises must come true after those above.
var promisesOfDeeds = []promise{
	{promiseOfChains, (*screen).showsDeeds},
}

// These promises must come true at the end of a story, when all devices are connected.
var promisesAtReunion = []promise{
	{"all devices of the members are in the room, and no others", (*screen).hasRightMembers},
	{"all messages become final", (*screen).isFinal},
	{"all devices show the same", (*screen).agreesWithPeers},
	{"a delivered message gets its tick", eachMessage((*screen).hasAllTicks)},
}

// awaitAll lets time pass until each promise has come true.
func (w *world) awaitAll(promises []promise) {
	for _, p := range promises {
		w.await(p.text, func() error { return w.checkScreens(p) })
	}
}

func (w *world) checkScreens(p promise) error {
	for _, s := range w.screens() {
		if err := p.check(s); err != nil {
			return fmt.Errorf("on %s in %s: %w", s.device.name, s.model.name, err)
		}
	}
	return nil
}

func eachMessage(check func(*screen, *message) error) func(*screen) error {
	return func(s *screen) error {
		for _, m := range s.model.messages {
			if err := check(s, m); err != nil {
				return fmt.Errorf("%s (%s): %w", m.name, m.id, err)
			}
		}
		return nil
	}
}
