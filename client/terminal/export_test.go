package terminal

import "time"

// WithSilence returns cfg with the time for which a file that has begun to move may pause.
func WithSilence(cfg Config, d time.Duration) Config {
	cfg.silence = d
	return cfg
}
