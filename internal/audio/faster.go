package audio

import "math"

const (
	hopSamples    = Rate * 20 / 1000 // length of each block of output
	searchSamples = Rate * 14 / 1000 // one period of the lowest voices
	searchStride  = 4                // only every fourth sample is compared
)

// faster speeds up a source by a factor from 1 to 2, and keeps its pitch. It uses WSOLA: each block of output fades
// from the continuation of the previous block to the most similar input near the position that the speed requires.
func faster(next source, speed float64) source {
	if speed == 1 {
		return next
	}
	var in []float32           // input from the position that the speed requires
	var continuation []float32 // the input that follows the previous match
	out := make([]float32, hopSamples)
	return func() ([]float32, error) {
		for len(in) < searchSamples+2*hopSamples {
			block, err := next()
			if len(block) == 0 { // the source has ended: return the continuation once, and then nothing
				rest := continuation
				continuation = nil
				return rest, err
			}
			in = append(in, block...)
		}
		if continuation == nil { // the first block
			continuation = append(continuation, in[:hopSamples]...)
		}
		match := in[mostSimilar(in, continuation):]
		for i, v := range continuation {
			out[i] = v + (match[i]-v)*float32(i)/hopSamples // a linear cross-fade
		}
		copy(continuation, match[hopSamples:])
		consumed := int(speed * hopSamples)
		in = append(in[:0], in[consumed:]...)
		return out, nil
	}
}

// mostSimilar returns the offset in the samples in, below searchSamples, that correlates best with pattern.
func mostSimilar(in, pattern []float32) (offset int) {
	best := math.Inf(-1)
	for at := 0; at < searchSamples; at += searchStride {
		var product, energy float32
		for i := 0; i < len(pattern); i += searchStride {
			product += in[at+i] * pattern[i]
			energy += in[at+i] * in[at+i]
		}
		// Dividing by the energy keeps loud passages from winning. The constant avoids a division by zero.
		score := float64(product) / math.Sqrt(float64(energy)+1e-9)
		if score > best {
			best = score
			offset = at
		}
	}
	return offset
}
