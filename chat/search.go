package chat

import "time"

// SearchQuery asks for messages that meet all of its conditions.
type SearchQuery struct {
	Text  string    // words or prefixes to find in the text, file name or link preview
	Room  string    // "" = all rooms
	From  string    // a person: an id, a name, or the beginning of a name
	Since time.Time // written then or later, by the author's clock
	Until time.Time // written before
	Has   Content
	// ReplyTo selects the replies to a message of Room. It may list up to MaxAlbum IDs, separated by spaces.
	ReplyTo string
	// Before is the paging cursor: the Arrival of the previous page's last hit. A message that matches only
	// because of an edit has the Arrival of that edit.
	Before uint64
	Limit  int // 1 to MaxPage; 0 = 50
}

// Empty reports whether q has no condition. Such a query finds nothing.
func (q *SearchQuery) Empty() bool {
	anyContent := q.Text == "" && q.Has == ""
	anyTime := q.Since.IsZero() && q.Until.IsZero()
	return anyContent && anyTime && q.From == "" && q.ReplyTo == ""
}

// Content is a kind of attachment or link that a search can filter by.
type Content string

// The contents that can be searched for.
const (
	HasFile     Content = "file" // a picture or a document
	HasPicture  Content = "picture"
	HasDocument Content = "document" // any file other than a picture
	HasLink     Content = "link"
)

// Check returns an error unless c is a known content, or none.
func (c Content) Check() error {
	switch c {
	case "", HasFile, HasPicture, HasDocument, HasLink:
		return nil
	}
	return Errorf(CodeInvalid, "%q is not a content type that you can search for.", string(c)).
		WithHint("The valid types are file, picture, document and link.")
}
