package emoji

import (
	"strings"
	"unicode/utf8"
)

// Variation selectors ask for the character before them to be drawn as text or as an emoji.
const asText, asEmoji = "\ufe0e", "\ufe0f"

// textByDefault has the characters with the Unicode property Emoji, but without Emoji_Presentation.
const textByDefault = "#*0123456789" +
	"©®‼⁉™ℹ↔↕↖↗↘↙↩↪⌨⏏⏭⏮⏯⏱⏲⏸⏹⏺Ⓜ▪▫▶◀◻◼☀☁☂☃☄☎☑☘☝☠☢☣☦☪☮☯☸☹☺♀♂♟♠♣♥♦♨♻♾" +
	"⚒⚔⚕⚖⚗⚙⚛⚜⚠⚧⚰⚱⛈⛏⛑⛓⛩⛰⛱⛴⛷⛸⛹✂✈✉✌✍✏✒✔✖✝✡✳✴❄❇❣❤➡⤴⤵⬅⬆⬇〰〽㊗㊙🅰🅱🅾🅿🈂🈷🌡🌤🌥🌦" +
	"🌧🌨🌩🌪🌫🌬🌶🍽🎖🎗🎙🎚🎛🎞🎟🏋🏌🏍🏎🏔🏕🏖🏗🏘🏙🏚🏛🏜🏝🏞🏟🏳🏵🏷🐿👁📽🕉🕊🕯🕰🕳🕴🕵🕶🕷🕸🕹🖇🖊🖋🖌🖍🖐🖥🖨🖱🖲🖼🗂" +
	"🗃🗄🗑🗒🗓🗜🗝🗞🗡🗣🗨🗯🗳🗺🛋🛍🛎🛏🛠🛡🛢🛣🛤🛥🛩🛰🛳"

// Qualified returns the fully-qualified form of an emoji, as Unicode Technical Standard #51 defines it. Keyboards
// differ in where they put variation selectors, and all these spellings of an emoji have the same qualified form.
func Qualified(emoji string) string {
	var b strings.Builder
	bare := strings.ReplaceAll(strings.ReplaceAll(emoji, asText, ""), asEmoji, "")
	for i, r := range bare {
		b.WriteRune(r)
		if !strings.ContainsRune(textByDefault, r) {
			continue
		}
		if next, _ := utf8.DecodeRuneInString(bare[i+utf8.RuneLen(r):]); !isSkin(next) {
			b.WriteString(asEmoji)
		}
	}
	return b.String()
}
