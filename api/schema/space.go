package schema

import (
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// Space converts s to its protobuf form.
func Space(s chat.Space) *pb.SpaceResponse {
	return &pb.SpaceResponse{
		Used:        s.Used,
		Free:        s.Free,
		Limits:      FileLimits(s.Limits),
		Unconverted: int64(s.Unconverted),
		Carried:     s.Carried,
		CarryQuota:  s.CarryQuota,
		Rooms: each(s.Rooms, func(r chat.RoomSpace) *pb.RoomSpace {
			return &pb.RoomSpace{Id: r.ID, Name: r.Name, Left: r.Left, Earlier: r.Earlier, Messages: r.Messages, Files: r.Files}
		}),
		Largest: each(s.Largest, func(f chat.KeptFile) *pb.KeptFile {
			return &pb.KeptFile{Room: f.Room, RoomId: f.RoomID, Id: f.Message, Name: f.Name, Size: f.Size}
		}),
	}
}

// ChatSpace is the inverse of Space.
func ChatSpace(s *pb.SpaceResponse) chat.Space {
	return chat.Space{
		Used:        s.GetUsed(),
		Free:        s.GetFree(),
		Limits:      ChatFileLimits(s.GetLimits()),
		Unconverted: int(s.GetUnconverted()),
		Carried:     s.GetCarried(),
		CarryQuota:  s.GetCarryQuota(),
		Rooms: each(s.GetRooms(), func(r *pb.RoomSpace) chat.RoomSpace {
			return chat.RoomSpace{
				ID:       r.GetId(),
				Name:     r.GetName(),
				Left:     r.GetLeft(),
				Earlier:  r.GetEarlier(),
				Messages: r.GetMessages(),
				Files:    r.GetFiles(),
			}
		}),
		Largest: each(s.GetLargest(), func(f *pb.KeptFile) chat.KeptFile {
			return chat.KeptFile{
				Room:    f.GetRoom(),
				RoomID:  f.GetRoomId(),
				Message: f.GetId(),
				Name:    f.GetName(),
				Size:    f.GetSize(),
			}
		}),
	}
}

// FileLimits converts l to its protobuf form.
func FileLimits(l chat.FileLimits) *pb.FileLimits {
	return &pb.FileLimits{Days: int64(l.Days), Bytes: l.Bytes, Carry: l.Carry}
}

// ChatFileLimits is the inverse of FileLimits.
func ChatFileLimits(l *pb.FileLimits) chat.FileLimits {
	return chat.FileLimits{Days: int(l.GetDays()), Bytes: l.GetBytes(), Carry: l.GetCarry()}
}

// Cleared converts c to its protobuf form.
func Cleared(c chat.Cleared) *pb.Cleared {
	return &pb.Cleared{Files: int64(c.Files), Bytes: c.Bytes, Kept: int64(c.Kept)}
}

// ChatCleared is the inverse of Cleared.
func ChatCleared(c *pb.Cleared) chat.Cleared {
	return chat.Cleared{Files: int(c.GetFiles()), Bytes: c.GetBytes(), Kept: int(c.GetKept())}
}
