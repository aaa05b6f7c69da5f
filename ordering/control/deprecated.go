package control

// Warrant is the former name of [VoterCertificate].
//
// Deprecated: Use [VoterCertificate].
type Warrant = VoterCertificate
