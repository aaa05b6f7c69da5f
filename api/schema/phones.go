package schema

import (
	"strings"

	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// ErrNoPhones is returned if the node does not implement [chat.Phones].
var ErrNoPhones error = chat.Errorf(chat.CodeLater, "The running node does not support access from phones.").
	WithHint("Update Tertulia on the node's computer, and restart the node.")

// PhoneAddress converts a to its protobuf form.
func PhoneAddress(a chat.PhoneAddress) *pb.PhoneAddress {
	return &pb.PhoneAddress{
		Id:            a.ID,
		Url:           a.URL,
		Others:        a.Others,
		Room:          a.Room,
		RoomId:        a.RoomID,
		Mine:          a.Mine,
		Local:         a.Local,
		Projector:     a.Projector,
		ExpiresUnixMs: UnixMS(a.Expires),
		Installers:    fileName(a.Installers),
		Full:          a.Full,
		Anywhere:      a.Anywhere,
		AnywhereDown:  a.AnywhereDown,
		People: each(a.People, func(v chat.Visitor) *pb.Visitor {
			return &pb.Visitor{
				Person:     person(v.Person),
				CameUnixMs: UnixMS(v.Came),
				Online:     v.Online,
				Waiting:    v.Waiting,
			}
		}),
	}
}

// ChatPhoneAddress is the inverse of PhoneAddress.
func ChatPhoneAddress(a *pb.PhoneAddress) chat.PhoneAddress {
	return chat.PhoneAddress{
		ID:           a.GetId(),
		URL:          a.GetUrl(),
		Others:       a.GetOthers(),
		Room:         a.GetRoom(),
		RoomID:       a.GetRoomId(),
		Mine:         a.GetMine(),
		Local:        a.GetLocal(),
		Projector:    a.GetProjector(),
		Expires:      ChatTime(a.GetExpiresUnixMs()),
		Installers:   a.GetInstallers(),
		Full:         a.GetFull(),
		Anywhere:     a.GetAnywhere(),
		AnywhereDown: a.GetAnywhereDown(),
		People: each(a.GetPeople(), func(v *pb.Visitor) chat.Visitor {
			return chat.Visitor{
				Person:  chatPerson(v.GetPerson()),
				Came:    ChatTime(v.GetCameUnixMs()),
				Online:  v.GetOnline(),
				Waiting: v.GetWaiting(),
			}
		}),
	}
}

// PhoneAddresses converts addresses to protobuf form.
func PhoneAddresses(as []chat.PhoneAddress) []*pb.PhoneAddress { return each(as, PhoneAddress) }

// ChatPhoneAddresses is the inverse of PhoneAddresses.
func ChatPhoneAddresses(as []*pb.PhoneAddress) []chat.PhoneAddress { return each(as, ChatPhoneAddress) }

// FileNames makes file names valid UTF-8, for use in protobuf.
func FileNames(names []string) []string { return each(names, fileName) }

// fileName replaces invalid UTF-8 in name, which file systems allow but protobuf does not.
func fileName(name string) string { return strings.ToValidUTF8(name, "\uFFFD") }
