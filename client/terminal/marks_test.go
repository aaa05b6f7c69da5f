package terminal

import (
	"strings"
	"testing"

	"tertulia/chat"
)

func TestMarkupIsRenderedInTerminalAndKeptLiteralInPipe(t *testing.T) {
	m := chat.Message{Kind: chat.KindText, Sender: "Ana", Forwarded: "__Bo__", Text: "**a\x1b** ||b|| [plan](https://a.de)", State: chat.Final}
	for colour, want := range map[bool]string{
		true:  "(forwarded from __Bo__) \x1b[1ma\\x1b\x1b[22m \x1b[90;100mb\x1b[39;49m plan (https://a.de)",
		false: `**a\x1b** ||b|| [plan](https://a.de)`,
	} {
		var out strings.Builder
		if (&Printer{Out: &out, Colour: colour}).Message(m); !strings.Contains(out.String(), want) {
			t.Errorf("got %q, want %q", out.String(), want)
		}
	}
}
