package chat

// Comparison is a safety code that two people compare, by phone or in person, to verify each other's
// identity.
type Comparison struct {
	Person Person // the other person
	// Code has 6 groups of 5 digits. It is the same for both people and specific to the pair.
	Code string
}
