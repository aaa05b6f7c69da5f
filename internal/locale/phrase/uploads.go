package phrase

// Variants of Upload and MailboxUpload for voice messages and direct conversations.
const (
	UploadDirect       = "{{.Name}} has not downloaded {{.File}} yet. Stay online with Tertulia open until the download is complete."
	UploadUnaccepted   = "{{.Name}} has not accepted the conversation yet. Your file is downloaded after that."
	UploadVoice        = "No other member has downloaded your voice message yet. Stay online with Tertulia open until somebody has it."
	UploadVoiceDirect  = "{{.Name}} has not downloaded your voice message yet. Stay online with Tertulia open until the download is complete."
	UploadVoiceMailbox = "Your voice message is still being sent. Stay online with Tertulia open until the mailbox has it."
)
