package direct

import (
	"crypto/ed25519"
	"testing"

	"tertulia/ordering"
)

func TestOnlyASignedJoinedLineOfTheRoomProvesAnAcceptance(t *testing.T) {
	devicePublic, deviceKey, _ := ed25519.GenerateKey(nil)
	personPublic, personKey, _ := ed25519.GenerateKey(nil)
	device, person, room := ordering.DeviceKey(devicePublic), ordering.PersonKey(personPublic), ordering.RoomID{1}
	line := func(kind ordering.Kind) ordering.Run {
		stamp := ordering.SignClient(personKey, room, 0, device, "id", nil)
		entry := ordering.Entry{Room: room, Origin: ordering.Origin{Device: device}, Seq: 1, TS: 2, Kind: kind, Client: stamp}
		return ordering.SignRun(deviceKey, ordering.Seal(entry)).Run()
	}
	joined := line(ordering.LineJoined)
	if !provesAcceptance(joined, room, person) {
		t.Error("the acceptance is not recognized")
	}
	forged := joined
	forged.Sig[0]++
	for name, proves := range map[string]bool{
		"no run":          provesAcceptance(ordering.Run{}, room, person),
		"a bad signature": provesAcceptance(forged, room, person),
		"another room":    provesAcceptance(joined, ordering.RoomID{2}, person),
		"another person":  provesAcceptance(joined, room, ordering.PersonKey(devicePublic)),
		"another line":    provesAcceptance(line(ordering.LineLeft), room, person),
	} {
		if proves {
			t.Errorf("%s counts as an acceptance", name)
		}
	}
}
