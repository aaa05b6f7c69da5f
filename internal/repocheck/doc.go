// Package repocheck has only tests. They check the repository itself: its top level, the allowed imports, the
// purity of the ordering core, and the links into the manual.
package repocheck
