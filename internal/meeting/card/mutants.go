package card

// A mutant is a deliberate bug in the rules, which the property tests must detect. When reading the other files, treat
// each comparison with mutant as false.
const (
	giverVotesToo        = "an entry that gave a proxy can vote itself"              // C10
	oneCounterForProxies = "the ballots of one person share a counter"               // C10
	keepsReplacedBallot  = "a replaced ballot still counts"                          // C10
	ignoresWeights       = "a majority counts heads"                                 // C11
	tooManyTicks         = "a ballot may have more ticks than there are seats"       // C12
	electsAllTied        = "all who tie for the last seat are elected"               // C12
	keepsAttestations    = "a teller's confirmation outlasts a change of the totals" // C13
	anybodyVoids         = "anybody can void a vote"                                 // C14
)

// mutant is the bug that is switched on, or "". Only tests set it.
var mutant string
