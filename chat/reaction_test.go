package chat

import "testing"

func TestAllSpellingsOfAnEmojiAreOneReaction(t *testing.T) {
	for shown, spellings := range map[string][2]string{
		"🎉":       {"🎉\ufe0f", "🎉"},
		"☀\ufe0f": {"☀", "☀\ufe0e"},
	} {
		var m Message
		take := func(kind Kind, by, emoji string) { m.Take(&Message{Kind: kind, SenderID: by, Text: emoji}) }
		take(KindReacted, "ana", spellings[0])
		take(KindReacted, "ana", spellings[1])
		take(KindReacted, "bob", spellings[1])
		if len(m.Reactions) != 1 || m.Reactions[0].Emoji != shown || len(m.Reactions[0].By) != 2 {
			t.Errorf("%+q gives %+v", spellings, m.Reactions)
		}
		take(KindUnreacted, "ana", spellings[1])
		take(KindUnreacted, "bob", spellings[0])
		if len(m.Reactions) != 0 {
			t.Errorf("%+q leaves %+v", spellings, m.Reactions)
		}
	}
}
