package schema

import (
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// Devices converts devices to protobuf form.
func Devices(list []chat.Device) []*pb.Device {
	return each(list, func(d chat.Device) *pb.Device {
		return &pb.Device{
			Name:         d.Name,
			PeerId:       d.PeerID,
			Self:         d.Self,
			Online:       d.Online,
			LinkedUnixMs: UnixMS(d.Linked),
			Groups:       &pb.Progress{Have: d.Groups.Have, Want: d.Groups.Want},
		}
	})
}

// ChatDevices is the inverse of Devices.
func ChatDevices(list []*pb.Device) []chat.Device {
	return each(list, func(d *pb.Device) chat.Device {
		return chat.Device{
			Name:   d.GetName(),
			PeerID: d.GetPeerId(),
			Self:   d.GetSelf(),
			Online: d.GetOnline(),
			Linked: ChatTime(d.GetLinkedUnixMs()),
			Groups: chat.Progress{Have: d.GetGroups().GetHave(), Want: d.GetGroups().GetWant()},
		}
	})
}
