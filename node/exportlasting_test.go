package node

import (
	"bytes"
	"testing"
	"time"

	"tertulia/chat"
)

func TestExportWithoutDisappearingMessagesOmitsThemAndVerifies(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		noError(t, ana.SetTimer(t.Context(), lobby, time.Hour))
		secret := ana.says(chat.Draft{Text: "first secret"})
		noError(t, ana.SetTimer(t.Context(), lobby, 0))
		ana.says(chat.Draft{Kind: chat.KindEdited, ReplyTo: secret, Text: "second secret"})
		ana.says(chat.Draft{Kind: chat.KindReacted, ReplyTo: secret, Text: "👍"})
		ana.says(chat.Draft{ReplyTo: secret, Text: "lasting reply"})
		time.Sleep(time.Minute)

		var lines [][]byte
		noError(t, ana.ExportLasting(t.Context(), lobby, true, func(object []byte) error {
			lines = append(lines, bytes.Clone(object))
			return nil
		}))
		noError(t, checked(t, lines...).Err)
		lasting, complete := bytes.Join(lines, nil), bytes.Join(ana.exported(lobby), nil)
		for _, text := range []string{"first secret", "second secret", "👍", "lasting reply"} {
			inLasting, inComplete := bytes.Contains(lasting, []byte(text)), bytes.Contains(complete, []byte(text))
			if !inComplete || inLasting != (text == "lasting reply") {
				t.Errorf("%q is in the lasting export: %t, in the complete one: %t", text, inLasting, inComplete)
			}
		}
	})
}
