package phrase

// Texts about link previews, replies, and a conversation's picture and description.
const (
	LinkPreviews       = "Link previews"
	LinkPreviewsAbout  = "Your computer fetches the page when you write a link. Readers fetch nothing."
	LinkPreviewsAsk    = "Add previews to the links that you send? The site will see your computer's address."
	LinkPreviewsYes    = "Add previews"
	LinkPreviewsNo     = "No, thanks"
	LinkPreviewLoading = "Loading the preview…"
	LinkPreviewRemove  = "Remove the preview"
	PluralReplies      = "replies"
	RepliesShow        = "Show replies"
	RepliesNewest      = "Only the newest {{.Count}} are listed."
	Description        = "About this conversation"
	DescriptionAdd     = "Add a description"
	DescriptionEdit    = "Edit the description"
	DescriptionField   = "What is this conversation for?"
	RoomPicture        = "Choose a picture"
	LinkPreviewsStop   = "Stop adding previews"
	RoomPictureLine    = "{{.Name}} changed the picture of the conversation"
	DescriptionLine    = "{{.Name}} changed the description"
	YouSetRoomPicture  = "You changed the picture of the conversation"
	YouSetDescription  = "You changed the description"
)
