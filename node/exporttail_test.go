package node

import (
	"bytes"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/node/archive"
)

func TestExportMarksTentativeMessagesAndTheirEdits(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := ruled(t, "n1", "n2", "n3")
		a := nodes[0]
		a.say("agreed")
		sameFinals(1, nodes...)
		nodes[1].stop()
		nodes[2].stop()
		a.does(chat.KindEdited, a.say("at seven").ID, "at eight")
		var lines [][]byte
		var tail []string
		must(0, a.Export(t.Context(), lobby, true, func(object []byte) error {
			lines = append(lines, bytes.Clone(object))
			line, err := archive.Decode(object)
			if line.Tentative {
				tail = append(tail, line.Message)
			}
			return err
		}))(t)
		if !slices.Equal(tail, []string{"at seven", "at eight"}) {
			t.Errorf("marked as not final: %q", tail)
		}
		if found := checked(t, lines...); found.Err != nil {
			t.Errorf("it is not sound: %v", found.Err)
		}
		if _, added, err := a.Import(t.Context(), "copy", bytes.NewReader(bytes.Join(lines, []byte("\n")))); err != nil || added != uint64(len(lines)) {
			t.Errorf("%d of %d lines are imported: %v", added, len(lines), err)
		}
	})
}
