// Package weeks plays weeks in the life of a few people on real nodes in virtual time, and checks what the manual
// promises. It consists of tests; CONTRIBUTING.md explains how to run and extend them.
//
// A seed determines a story, which is a list of steps such as "ana say g1 m4". The planner writes the story, and the
// world plays it by the table of actions. After each step, the world reads what every running device shows, records
// that in the model, and checks the promises. The model shares no code with the node. It knows only what people did
// and what their devices showed.
//
// A step that is impossible in the current state is skipped. Any part of a story is therefore a story too, which
// allows shortening a story that fails.
package weeks
