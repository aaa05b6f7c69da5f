package audio

import "math"

const (
	sincZeros  = 12  // zero crossings on each side of the filter
	sincPhases = 256 // positions between two input samples that have their own weights
)

// resampler converts a stream to [Rate] with a windowed sinc filter.
type resampler struct {
	rate    int
	reach   int // input samples that the filter uses on each side
	weights [sincPhases][]float32
	in, out []float32
	at      int // position of the next output's first input in in, in units of 1/Rate samples
}

func newResampler(rate int) *resampler {
	cutoff := min(1, Rate/float64(rate))
	r := &resampler{rate: rate, reach: int(math.Ceil(sincZeros / cutoff))}
	r.in = make([]float32, r.reach-1)
	for phase := range r.weights {
		for i := range 2 * r.reach {
			x := float64(i-r.reach+1) - float64(phase)/sincPhases
			weight := cutoff
			if x != 0 {
				weight = math.Sin(math.Pi*x*cutoff) / (math.Pi * x) * (1 + math.Cos(math.Pi*x/float64(r.reach))) / 2
			}
			r.weights[phase] = append(r.weights[phase], float32(weight))
		}
	}
	return r
}

// convert adds input and returns the output that is ready, which is valid until the next call.
func (r *resampler) convert(samples []float32, last bool) []float32 {
	if r.rate == Rate {
		return samples
	}
	r.in, r.out = append(r.in, samples...), r.out[:0]
	if last {
		r.in = append(r.in, make([]float32, r.reach)...)
	}
	for ; r.at/Rate+2*r.reach <= len(r.in); r.at += r.rate {
		var sum float32
		in := r.in[r.at/Rate:]
		for i, weight := range r.weights[r.at%Rate*sincPhases/Rate] {
			sum += weight * in[i]
		}
		r.out = append(r.out, sum)
	}
	r.in, r.at = append(r.in[:0], r.in[r.at/Rate:]...), r.at%Rate
	return r.out
}
