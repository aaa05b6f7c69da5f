package node

import (
	"slices"
	"testing"

	"tertulia/internal/convert/importstream"
)

func TestWhatsAppChatsWithSameBeginningImportAsSeparateArchives(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		n := start(t, loopback(t, "n1"))
		bring := func(name, into string, want uint64, messages ...importstream.Message) {
			t.Helper()
			room, added, err := importstream.Import(t.Context(), n, importstream.Conversation{Source: importstream.WhatsApp, Key: "Hi", Name: name}, func(yield func(importstream.Message, error) bool) {
				_ = slices.ContainsFunc(messages, func(m importstream.Message) bool { return !yield(m, nil) })
			})
			if err != nil || room.Name != into || added != want {
				t.Fatalf("%s added %d messages to %s, want %d to %s: %v", name, added, room.Name, want, into, err)
			}
		}
		hi, omitted, sing, kick := told(0, "Ana", "Hi"), told(1, "Bob", "<Media omitted>"), told(2, "Bob", "choir at 8"), told(3, "Bob", "football at 9")
		plan := carrying(told(1, "Bob", "plan"), "plan.txt", []byte("plan"))
		bring("Choir", "Choir", 3, hi, omitted, sing)
		bring("With media", "Choir", 0, hi, plan, sing)
		bring("Football", "Football", 3, hi, plan, kick)
		bring("Later", "Football", 1, hi, plan, kick, told(4, "Ana", "yes"))
		bring("Earlier", "Choir", 0, hi, omitted, sing)
		bring("Chess", "Chess", 2, hi, carrying(plan, "board.txt", []byte("board")))
		n.archiveReads("Choir", "Ana: Hi|Bob: plan|Bob: choir at 8")
		must(0, n.LeaveRoom(t.Context(), "Choir"))(t)
		n.keepsOnly(2, 2)
		n.archiveReads("Football", "Ana: Hi|Bob: plan|Bob: football at 9|Ana: yes")
		n.hasFile(n.archived("Football")[1], []byte("plan"))
	})
}
