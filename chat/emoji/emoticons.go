package emoji

// emoticons maps emoticons to emoji. It omits those that occur in ordinary text, such as "8)" and "B)" in a
// list.
var emoticons = map[string]string{
	":)": "🙂", ":-)": "🙂", ":(": "🙁", ":-(": "🙁", ":D": "😃", ":-D": "😃", ";)": "😉", ";-)": "😉",
	":P": "😛", ":-P": "😛", ":p": "😛", ":O": "😮", ":-O": "😮", ":'(": "😢", ":|": "😐", ":-/": "😕", ":-*": "😘",
	"<3": "❤️", "</3": "💔",
}

// ForEmoticon returns the emoji that a word such as ":)" stands for, or "".
func ForEmoticon(word string) string { return emoticons[word] }
