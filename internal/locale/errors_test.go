package locale

import (
	"errors"
	"strings"
	"testing"

	"tertulia/chat"
)

func TestExplainTranslatesEscapesAndHidesInternalErrors(t *testing.T) {
	backup := chat.Errorf(chat.CodeNotFound, "The backup %s cannot be read.", "a\u202e\nb").WithHint("`tertulia rooms` lists them all.")
	if message, hint := English.Explain(backup); message != `The backup a\u202e b cannot be read.` || hint != "" {
		t.Errorf("in English it is %q, %q", message, hint)
	}
	if message, _ := Portuguese.Explain(backup); !strings.Contains(message, `a\u202e b`) || strings.Contains(message, "cannot") {
		t.Errorf("in Portuguese it is %q", message)
	}
	if message, hint := Language("").Explain(errors.New("ui: internal")); message != "Something went wrong." || hint == "" {
		t.Errorf("an error without a sentence is %q, %q", message, hint)
	}
}
