// Package mutant lists deliberate bugs for mutation testing, one for each protocol rule that safety or
// liveness depends on. The simulator must detect every one of them, which shows that its checks cover the
// rules. Only tests enable a mutant; the program always runs with None.
//
// Each package keeps its bugs in mutants.go, behind hooks named mutantX and mutateX. When you read the rest
// of the package, take every mutantX call as false and skip every mutateX call.
//
// Codes such as L6, U8 and P-7 refer to the rules and invariants in docs/protocol.md.
package mutant

// Mutant identifies one deliberate bug.
type Mutant string

// None selects the correct behavior.
const None Mutant = ""
