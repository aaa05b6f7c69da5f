package roomview

import (
	"testing"

	"tertulia/ordering"
	"tertulia/storage"
)

func TestPhonesAreLimitedPerDeviceAndPerRoom(t *testing.T) {
	var said []storage.Author
	for device := range byte(3) {
		for i := range MaxPhonesDevice + 1 {
			said = append(said, storage.Author{Device: ordering.DeviceKey{device}, Person: ordering.PersonKey{device, byte(i), byte(i >> 8)}, Name: "Kim", Marks: storage.AuthorPhone})
		}
	}
	first, _, _ := Phones{}.With(said[:MaxPhonesDevice+1], nil, nil)
	all, _, rest := first.With(append(said, storage.Author{Person: ordering.PersonKey{9}, Name: "Ana"}), nil, nil)
	if len(first.List) != MaxPhonesDevice || first.HasCapacity(ordering.DeviceKey{0}) || !first.HasCapacity(ordering.DeviceKey{1}) || first.Find(ordering.PersonKey{1}) != nil {
		t.Errorf("one device has %d", len(first.List))
	}
	if len(all.List) != MaxPhones || len(rest) != 1 || rest[0].Name != "Ana" {
		t.Errorf("the room has %d, and %d others", len(all.List), len(rest))
	}
}

func TestClaimedFormerNameOfAnotherPhoneUserIsIgnored(t *testing.T) {
	kim, lea := ordering.PersonKey{1}, ordering.PersonKey{2}
	ps, _, _ := Phones{}.With([]storage.Author{{Person: kim, Name: "Kim", Marks: storage.AuthorPhone}, {Person: lea, Name: "Lea", Marks: storage.AuthorPhone}}, nil, nil)
	if got := ps.FormerName(nil, ordering.DeviceKey{}, lea, "KIM"); got != "Lea" {
		t.Errorf("Lea was %q", got)
	}
}
