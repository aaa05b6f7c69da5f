package replica

import (
	"crypto/ed25519"
	"testing"

	"tertulia/ordering"
)

func TestOnlyASignedJoinedLineOfTheRoomProvesJoining(t *testing.T) {
	devicePublic, deviceKey, _ := ed25519.GenerateKey(nil)
	personPublic, personKey, _ := ed25519.GenerateKey(nil)
	device, person, room := ordering.DeviceKey(devicePublic), ordering.PersonKey(personPublic), ordering.RoomID{1}
	line := func(kind ordering.Kind) ordering.Run {
		stamp := ordering.SignClient(personKey, room, 0, device, "id", nil)
		entry := ordering.Entry{Room: room, Origin: ordering.Origin{Device: device}, Seq: 1, TS: 2, Kind: kind, Client: stamp}
		return ordering.SignRun(deviceKey, ordering.Seal(entry)).Run()
	}
	joined := line(ordering.LineJoined)
	if !ProvesJoining(joined, room, person) {
		t.Error("the line is not recognized")
	}
	forged := joined
	forged.Sig[0]++
	for name, proves := range map[string]bool{
		"no run":          ProvesJoining(ordering.Run{}, room, person),
		"a bad signature": ProvesJoining(forged, room, person),
		"another room":    ProvesJoining(joined, ordering.RoomID{2}, person),
		"another person":  ProvesJoining(joined, room, ordering.PersonKey(devicePublic)),
		"another line":    ProvesJoining(line(ordering.LineLeft), room, person),
	} {
		if proves {
			t.Errorf("%s counts as a proof", name)
		}
	}
}
