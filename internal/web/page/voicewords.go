package page

import "tertulia/internal/locale/phrase"

// voiceWords are the labels of voice messages.
var voiceWords = map[string]string{
	"VoiceDiscard":    phrase.VoiceDiscard,
	"VoiceFailed":     phrase.VoiceFailed,
	"VoiceMessage":    phrase.VoiceMessage,
	"VoiceMicrophone": phrase.VoiceMicrophone,
	"VoicePause":      phrase.VoicePause,
	"VoicePlay":       phrase.VoicePlay,
	"VoiceRecord":     phrase.VoiceRecord,
	"VoiceSpeed":      phrase.VoiceSpeed,
	"VoiceStop":       phrase.VoiceStop,
}
