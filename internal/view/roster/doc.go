// Package roster describes the people of a room for display: the entries of the member list, the people on phones, and
// names with their tags. Its functions depend only on their arguments.
package roster
