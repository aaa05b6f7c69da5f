package phrase

// Voice messages.
const (
	VoiceMessage    = "Voice message"
	VoiceRecord     = "Record a voice message"
	VoiceStop       = "Stop recording"
	VoiceDiscard    = "Discard the recording"
	VoicePlay       = "Play"
	VoicePause      = "Pause"
	VoiceClose      = "Stop playing"
	VoiceKey        = "Start or stop recording a voice message"
	VoiceEscape     = "Stop recording; press again to discard the recording"
	VoiceDiscardAsk = "Discard the recording?"
	VoiceSpeed      = "Playback speed"
	VoiceMicrophone = "No microphone was found, or this page may not use it."
	VoiceFailed     = "This browser cannot play or record the voice message."
)
