package terminal

import (
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/remote/sendretry"
)

// runInBackground runs work in the background, so that later input lines are not held up. work must not touch the
// session's state. It returns a function that prints the outcome, which is called on the run goroutine.
func (s *session) runInBackground(in input, work func() (show func(), err error)) {
	s.background = append(s.background, &in)
	s.spawn(func() {
		show, err := work()
		s.post(s.ctx, func() {
			s.background = slices.DeleteFunc(s.background, func(other *input) bool { return other == &in })
			s.done(in, show, err)
		})
	})
}

// get saves a message's file in the background.
func (s *session) get(in input) {
	room := s.listener.room
	s.runInBackground(in, func() (show func(), err error) { return s.transfers.get(in, room) })
}

// done shows the outcome of a command.
func (s *session) done(in input, show func(), err error) {
	if err != nil {
		s.refuse(in, err)
	} else {
		show()
	}
	if in.transfer != nil {
		s.waitFrom = time.Now()
	}
}

// commandSent handles the node's acknowledgement of a message sent by a command. With UntilFinal, the command
// stays pending until the message is final. That requires polling, because the message may be in another room
// than the one being streamed.
func (s *session) commandSent(in input, d chat.Draft, sent chat.Sent) {
	s.noteWritten(d.Room)
	if !s.cfg.UntilFinal {
		return
	}
	in.transfer, d.ClientID = nil, sent.ClientID
	s.runInBackground(in, func() (show func(), err error) {
		sendretry.Retry(s.ctx, minPause, roomPoll, func() bool {
			id, _ := s.finalID(d, sent.ID) // errors are retried
			return id == ""
		})
		return func() {}, nil
	})
}
