package replica

import (
	"testing"
	"time"

	"tertulia/internal/async/wake"
	core "tertulia/ordering/room"
)

func TestQueuedHealthReportsCollapseToLastSuspicionAndNewestState(t *testing.T) {
	news := peerNews{added: wake.New()}
	for i, suspected := range []bool{false, true, false, true, false, false} {
		news.addReport(healthReport{health: core.PeerHealth{Suspected: suspected, RTT: time.Duration(i)}})
	}
	_, reports := news.take()
	if len(reports) != 2 || !reports[0].health.Suspected || reports[1].health.RTT != 5 {
		t.Errorf("the reports are %v", reports)
	}
}
