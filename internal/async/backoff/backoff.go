// Package backoff computes retry delays that double after each failure, up to a limit. The caller does the
// waiting and adds any jitter.
package backoff

import "time"

// Double returns twice the previous delay, but at most limit.
func Double(previous, limit time.Duration) time.Duration { return min(2*previous, limit) }

// Delay returns first doubled n times, but at most limit. A negative n counts as zero.
func Delay(first, limit time.Duration, n int) time.Duration {
	delay := min(first, limit)
	for i := 0; i < n && delay < limit; i++ {
		delay = Double(delay, limit)
	}
	return delay
}
