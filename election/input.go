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

// Voter is the locally known state of one voter of the control log.
type Voter struct {
	Origin ordering.Origin
	Rank   Rank
	// Heard is set if the voter is connected, is not suspected (B1) and is running the room. It is ignored
	// for the local replica.
	Heard bool
	// Eligible is set if, as far as known, the voter can lead: its disk is writable, it is not shutting down,
	// and it can reach a majority (B2).
	Eligible bool
	// Former is set if the voter has left the room or was removed, but is still in the Raft configuration
	// (B13).
	Former bool
	// LastTerm and LastIndex are the voter's last reported log position, or zero if unknown. They are ignored
	// for the local replica.
	LastTerm, LastIndex uint64
	CaughtUp            bool          // the voter has the whole log; known only on the leader
	RTT                 time.Duration // zero if unknown
}

// Input is the complete input to a Bully's decisions.
type Input struct {
	Now time.Time
	// Voters includes both halves of a joint configuration, and the local replica if it votes.
	Voters []Voter

	// State of the local control log.
	Role                      Role
	Term, LastTerm, LastIndex uint64
	Voted                     bool            // voted for another replica in this term
	Leader                    ordering.Origin // zero if unknown
	LeaderHeard               time.Time       // time of the leader's last Raft message, direct or relayed
	Leading                   bool            // this replica leads, and a record of its term is applied (P6)

	Busy     bool // an Epoch, seat change, seal or transfer is in progress
	Draining bool // shutting down, no longer a member, or disk not writable (B9)
}

func (s *Input) voter(o ordering.Origin) *Voter {
	for i := range s.Voters {
		if s.Voters[i].Origin == o {
			return &s.Voters[i]
		}
	}
	return nil
}

func (s *Input) majority() int { return len(s.Voters)/2 + 1 }

// Action is a request to the caller: a Send, Forget, Campaign, Depose or Transfer. All except Send map to
// control log calls. If the control log refuses one, Bully retries.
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

// Depose starts a campaign in which voters vote even if they have a live leader (B13).
type Depose struct{}

// Transfer hands the leadership over.
type Transfer struct{ To ordering.Origin }

func (Send) action()     {}
func (Forget) action()   {}
func (Campaign) action() {}
func (Depose) action()   {}
func (Transfer) action() {}
