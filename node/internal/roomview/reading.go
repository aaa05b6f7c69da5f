package roomview

import (
	"tertulia/chat"
	"tertulia/ordering"
)

// ReadersBut lists the readers without one.
func (v *View) ReadersBut(one ordering.PersonKey) []chat.Reader {
	var list []chat.Reader
	for _, x := range v.Readers {
		if x.Key != one {
			x.Person = v.PersonOf(x.Key, x.Name)
			list = append(list, x.Reader)
		}
	}
	return list
}

// ReadersOf lists who has read a message, its sender excepted.
func ReadersOf(v *View, m chat.Message) []chat.Person {
	var list []chat.Person
	for _, x := range v.Readers {
		if m.Index > 0 && x.UpTo >= m.Index && x.ID != m.SenderID {
			list = append(list, v.PersonOf(x.Key, x.Name))
		}
	}
	return list
}
