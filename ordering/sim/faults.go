package sim

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// Fault is a class of failures that the simulator can inject.
type Fault uint8

// The fault classes.
const (
	Kill     Fault = iota // a process, or all of them, dies at any moment and restarts
	Boundary              // a process dies at a chosen step of handling a Ready
	Freeze                // a process is stopped and continued
	Sleep                 // machines sleep for hours and wake
	Drain                 // a process shuts down gracefully and restarts
	Cut                   // a link loses everything in one direction
	Shape                 // the network is split, or becomes a bridge, a chain, a ring or a star
	Jam                   // a link holds everything back, then delivers it at once
	Loss                  // messages are lost
	Double                // messages arrive twice
	Unruly                // messages are reordered
	Slow                  // a link becomes slow
	Nervous               // the failure detector suspects a live peer
	Stall                 // a commit takes seconds
	Full                  // a disk rejects writes
	OldImage              // a disk is rolled back to an older state
	Wipe                  // a disk is lost
	Walls                 // wall clocks are wrong and jump
	Drift                 // monotonic clocks run at different rates
	Join                  // members join late
	Leave                 // a member leaves permanently
	Remove                // a member is removed
	Repeat                // a client submits the same message to two nodes
	Flap                  // the highest-ranking node's links go up and down
	Fork                  // a member signs two runs with the same seq
	Return                // removed members are readmitted
	Liar                  // members without a vote break the protocol
	Lose                  // at the end, most voters are lost and the creator recovers the room
	Admins                // administrators make decisions, some of them conflicting
	Class                 // the class rule is turned on and off
	numFaults
)

var faultNames = [numFaults]string{
	"kill", "boundary", "freeze", "sleep", "drain",
	"cut", "shape", "jam", "loss", "double", "unruly", "slow", "nervous",
	"stall", "full", "oldimage", "wipe",
	"walls", "drift",
	"join", "leave", "remove", "repeat", "flap", "fork", "return", "liar", "lose", "admins", "class",
}

// Faults is a set of fault classes.
type Faults uint32

// Has reports whether x is in the set.
func (f Faults) Has(x Fault) bool { return f&(1<<x) != 0 }

// With returns the set with x in it.
func (f Faults) With(x ...Fault) Faults {
	for _, x := range x {
		f |= 1 << x
	}
	return f
}

// Without returns the set without x.
func (f Faults) Without(x Fault) Faults { return f &^ (1 << x) }

// Each returns the classes in the set.
func (f Faults) Each() (all []Fault) {
	for x := range numFaults {
		if f.Has(x) {
			all = append(all, x)
		}
	}
	return all
}

// String returns the names, separated by commas, or "none".
func (f Faults) String() string {
	var s []string
	for _, x := range f.Each() {
		s = append(s, faultNames[x])
	}
	if s == nil {
		return "none"
	}
	return strings.Join(s, ",")
}

// ParseFaults is the inverse of Faults.String. It also accepts "all".
func ParseFaults(s string) (Faults, error) {
	var f Faults
	if s == "none" {
		return 0, nil
	}
	if s == "all" {
		return 1<<numFaults - 1, nil
	}
	for name := range strings.SplitSeq(s, ",") {
		i := slices.Index(faultNames[:], name)
		if i < 0 {
			return 0, fmt.Errorf("sim: unknown fault %q", name)
		}
		f = f.With(Fault(i))
	}
	return f, nil
}

// chooseFaults chooses 2 to 4 classes for most worlds, and none or many for some.
func chooseFaults(seed uint64, r *rand.Rand) Faults {
	n := 2 + r.IntN(3)
	switch r.IntN(20) {
	case 0:
		n = 0
	case 1, 2:
		n = 5 + r.IntN(6)
	}
	var f Faults
	for range n {
		f = f.With(Fault(r.IntN(int(Fork)))) // Fork and the classes after it are chosen separately
	}
	if f.Has(OldImage) {
		// A rollback is detected only by reaching a peer that saw the lost state (docs/protocol/entries.md#set-back),
		// so exclude the faults that disconnect peers.
		f &= Faults(0).With(OldImage, Double, Stall, Walls, Drift, Join, Repeat, Unruly)
	}
	// maybeAdd adds x in one of oneIn worlds, unless f has a class that conflicts with x.
	maybeAdd := func(x Fault, oneIn int, conflicts ...Fault) {
		chosen := newRand(seed, int(x)).IntN(oneIn) == 0
		if chosen && f&Faults(0).With(conflicts...) == 0 {
			f = f.With(x)
		}
	}
	// A forked node restarts with an empty disk, so no other disk may be lost in the same world.
	maybeAdd(Fork, 12, OldImage, Wipe, Leave, Remove)
	// A liar must remain a member and keep its disk.
	maybeAdd(Liar, 8, OldImage, Wipe, Leave, Remove, Fork)
	maybeAdd(Lose, 8, OldImage, Fork, Liar)
	maybeAdd(Admins, 4, OldImage, Wipe, Fork, Liar, Lose)
	maybeAdd(Class, 6, OldImage, Fork, Lose)
	return f
}
