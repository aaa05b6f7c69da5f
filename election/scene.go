package election

import (
	"time"

	"tertulia/ordering"
)

// Role is the state of this replica in Raft.
type Role uint8

// The roles.
const (
	Follower Role = iota
	PreCandidate
	Candidate
	Leader
)

// Voter is what this replica knows of one voter of the control log.
type Voter struct {
	Origin ordering.Origin
	Rank   Rank
	// Heard: it is connected and not suspected (B1), and its room is running. Not
	// used for this replica itself.
	Heard bool
	// Eligible is B2, as far as known.
	Eligible bool
	// Former: it has left the room or was removed, and still has its seat (B13).
	Former bool
	// LastTerm and LastIndex are the end of its log as last reported; zero if
	// unknown. Not used for this replica itself.
	LastTerm, LastIndex uint64
	CaughtUp            bool          // it has the whole log; only the leader knows
	RTT                 time.Duration // zero if unknown
}

// Scene is everything that Bully decides by.
type Scene struct {
	Now    time.Time
	Voters []Voter // of both halves of a joint configuration; this replica too, if it votes

	// State of the control log here.
	Role                      Role
	Term, LastTerm, LastIndex uint64
	Voted                     bool            // for another replica, in this term
	Leader                    ordering.Origin // zero if unknown
	LeaderHeard               time.Time       // its last consensus message, direct or relayed
	Leading                   bool            // this replica leads, and a record of its term is applied (P6)

	Busy     bool // an Epoch, a change of seats, a seal or a transfer is on its way
	Draining bool // this replica is about to stop, is a former member, or its disk takes no writes (B9)
}

func (s *Scene) voter(o ordering.Origin) *Voter {
	for i := range s.Voters {
		if s.Voters[i].Origin == o {
			return &s.Voters[i]
		}
	}
	return nil
}

func (s *Scene) majority() int { return len(s.Voters)/2 + 1 }

// Action is something that the caller has to do: a Send, Forget, Campaign, Depose or
// Transfer. All but Send are calls of the control log. It may refuse them, and Bully
// then tries again.
type Action interface{ action() }

// Send sends a message, through relays if needed (B12).
type Send struct {
	To  ordering.Origin
	Msg *ordering.Bully
}

// Forget makes a follower forget its leader, so that it can vote.
type Forget struct{}

// Campaign asks the voters for their votes.
type Campaign struct{}

// Depose asks the voters for their votes although they follow a leader (B13).
type Depose struct{}

// Transfer hands the leadership over.
type Transfer struct{ To ordering.Origin }

func (Send) action()     {}
func (Forget) action()   {}
func (Campaign) action() {}
func (Depose) action()   {}
func (Transfer) action() {}
