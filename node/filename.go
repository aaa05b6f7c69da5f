package node

import "tertulia/internal/received"

// safeName returns a name under which a file can be saved everywhere, and which reads as what it is.
func safeName(name string) string { return received.Name(name) }
