package audio

import "math"

const (
	sincZeros  = 12  // zero crossings on each side of the filter
	sincPhases = 256 // positions between two input samples that have their own weights
)

// resampler converts a stream to [Rate] with a windowed sinc filter.
type resampler struct {
	rate    int                   // of the input, in samples per second
	reach   int                   // input samples that the filter uses on each side
	weights [sincPhases][]float32 // 2*reach weights for each phase

	in  []float32 // input that is still needed
	out []float32 // reused buffer for the result of convert

	// at is where the filter window of the next output sample begins in the field in. Its unit is 1/Rate of an input
	// sample, so at/Rate is an index, and at%Rate selects the phase.
	at int
}

func newResampler(rate int) *resampler {
	cutoff := min(1, Rate/float64(rate)) // as a fraction of the input's highest frequency
	reach := int(math.Ceil(sincZeros / cutoff))
	r := &resampler{
		rate:  rate,
		reach: reach,
		in:    make([]float32, reach-1), // silence that centres the first window on the first sample
	}
	for phase := range r.weights {
		for i := range 2 * reach {
			distance := float64(i-reach+1) - float64(phase)/sincPhases
			r.weights[phase] = append(r.weights[phase], float32(windowedSinc(distance, cutoff, reach)))
		}
	}
	return r
}

// windowedSinc returns the weight of an input sample at the distance x from the output sample. It is a low-pass
// filter under a Hann window that ends at the distance reach.
func windowedSinc(x, cutoff float64, reach int) float64 {
	if x == 0 {
		return cutoff
	}
	sinc := math.Sin(math.Pi*x*cutoff) / (math.Pi * x)
	window := (1 + math.Cos(math.Pi*x/float64(reach))) / 2
	return sinc * window
}

// convert adds input and returns the output that is ready, which is valid until the next call. last says that no more
// input follows.
func (r *resampler) convert(samples []float32, last bool) []float32 {
	if r.rate == Rate {
		return samples
	}
	r.in = append(r.in, samples...)
	if last {
		r.in = append(r.in, make([]float32, r.reach)...) // silence that completes the last windows
	}
	r.out = r.out[:0]
	for r.at/Rate+2*r.reach <= len(r.in) {
		window := r.in[r.at/Rate:]
		phase := (r.at % Rate) * sincPhases / Rate
		var sum float32
		for i, weight := range r.weights[phase] {
			sum += weight * window[i]
		}
		r.out = append(r.out, sum)
		r.at += r.rate
	}
	// Drop the input before the next window.
	r.in = append(r.in[:0], r.in[r.at/Rate:]...)
	r.at %= Rate
	return r.out
}
