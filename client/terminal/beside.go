package terminal

import (
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/remote/sendretry"
)

// goBeside finishes a line while later lines go on. work must not touch the state of s; the function that it
// returns shows the outcome, and is for run.
func (s *session) goBeside(in input, work func() (show func(), err error)) {
	s.beside = append(s.beside, &in)
	s.spawn(func() {
		show, err := work()
		s.post(s.ctx, func() {
			s.beside = slices.DeleteFunc(s.beside, func(other *input) bool { return other == &in })
			s.done(in, show, err)
		})
	})
}

// get has a file saved, beside all else.
func (s *session) get(in input) {
	room := s.listener.room
	s.goBeside(in, func() (show func(), err error) { return s.transfers.get(in, room) })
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

// commandSent takes the node's answer for a message that a command made. With UntilFinal, the command is not done
// before that message is final. The message may be in another room, so the stream of this room cannot tell.
func (s *session) commandSent(in input, d chat.Draft, sent chat.Sent) {
	s.noteWritten(d.Room)
	if !s.cfg.UntilFinal {
		return
	}
	in.transfer, d.ClientID = nil, sent.ClientID
	s.goBeside(in, func() (show func(), err error) {
		sendretry.Retry(s.ctx, minPause, roomPoll, func() bool {
			id, _ := s.finalID(d, sent.ID) // after an error it asks again
			return id == ""
		})
		return func() {}, nil
	})
}
