package replica

import (
	"testing"

	"tertulia/ordering"
	"tertulia/ordering/dag"
)

func TestGroupSecretGenerationChangesOnRemovalButNotOnAdmission(t *testing.T) {
	var latest ordering.Key
	members := []dag.Member{{Device: ordering.DeviceKey{1}, Former: true}, {Device: ordering.DeviceKey{2}}}
	before := generation(latest, members[:1], nil)
	if generation(latest, members, nil) != before {
		t.Error("a member that missed an admission has another generation")
	}
	members[1].Former = true
	if generation(latest, members, nil) == before {
		t.Error("a mailbox would keep the secret that the second removed member knows")
	}
}
