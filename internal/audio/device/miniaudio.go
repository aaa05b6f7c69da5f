//go:build cgo && !ci

package device

import (
	"runtime"
	"sync"
	"time"
	"unsafe"

	"github.com/gen2brain/malgo"

	"tertulia/internal/audio"
)

const (
	periodMS       = 40              // of each exchange of samples
	releaseTimeout = 2 * time.Second // after which a device that does not close is abandoned
)

// backends are tried in order, and loaded at run time. The default list would end with the null backend, which
// records silence on a computer that has no microphone.
var backends = []malgo.Backend{
	malgo.BackendWasapi,
	malgo.BackendDsound,
	malgo.BackendCoreaudio,
	malgo.BackendPulseaudio,
	malgo.BackendAlsa,
	malgo.BackendSndio,
	malgo.BackendOss,
}

// System returns the system's default devices. Nothing is connected to the sound server while no device is open.
func System() audio.Device { return WithMicrophone("") }

// WithMicrophone is like System, but records from the microphone with the given name while that is plugged in.
func WithMicrophone(name string) audio.Device {
	return func(capture bool, exchange func([]float32)) (func(), error) { return open(name, capture, exchange) }
}

// Microphones returns the names of the system's microphones. It may block.
func Microphones() (names []string) {
	runtime.LockOSThread() // Windows initializes COM for each thread
	defer runtime.UnlockOSThread()
	system, err := malgo.InitContext(backends, malgo.ContextConfig{}, nil)
	if err != nil {
		return nil
	}
	defer system.Free()
	found, _ := system.Devices(malgo.Capture) // none after an error
	for i := range found {
		names = append(names, found[i].Name())
	}
	_ = system.Uninit() // fails only for an invalid context
	return names
}

// idOf returns the id of the microphone with the given name, or nil for the default one.
func idOf(system *malgo.AllocatedContext, name string) *malgo.DeviceID {
	if name == "" {
		return nil
	}
	found, _ := system.Devices(malgo.Capture) // none after an error
	for i := range found {
		if found[i].Name() == name {
			return new(found[i].ID)
		}
	}
	return nil
}

// open runs the device on a goroutine of its own. Closing a device waits for the sound server, which may hang. So
// release gives up after releaseTimeout, and the caller can still keep its recording.
func open(microphone string, capture bool, exchange func([]float32)) (release func(), err error) {
	var mu sync.Mutex               // guards exchange, which is nil after the release
	opened := make(chan error)      // receives the result of start
	released := make(chan struct{}) // closed when the caller no longer needs the device
	closed := make(chan struct{})   // closed when the goroutine ends
	go func() {
		defer close(closed)
		runtime.LockOSThread() // Windows initializes COM for each thread
		defer runtime.UnlockOSThread()
		stop, err := start(microphone, capture, func(samples []float32) {
			mu.Lock()
			defer mu.Unlock()
			if exchange != nil {
				exchange(samples)
			}
		})
		opened <- err
		if err == nil {
			<-released
			stop()
		}
	}()
	if err := <-opened; err != nil {
		return nil, err
	}
	return func() {
		mu.Lock()
		exchange = nil
		mu.Unlock()
		close(released)
		select {
		case <-closed:
		case <-time.After(releaseTimeout):
		}
	}, nil
}

// start opens and starts a device as [audio.Device] describes. release must be called on the same thread.
func start(microphone string, capture bool, exchange func([]float32)) (release func(), err error) {
	system, err := malgo.InitContext(backends, malgo.ContextConfig{}, nil)
	if err != nil {
		return nil, err
	}
	var device *malgo.Device
	release = func() {
		if device != nil {
			if runtime.GOOS == "linux" {
				// Wake the PulseAudio loop, for which Uninit would wait forever if the server has ended.
				_ = device.Stop()
			}
			device.Uninit()
		}
		_ = system.Uninit() // fails only for an invalid context
		system.Free()
	}
	config := malgo.DefaultDeviceConfig(malgo.Playback)
	if capture {
		config.DeviceType = malgo.Capture
		if id := idOf(system, microphone); id != nil {
			var pinner runtime.Pinner // the library copies the id while it opens the device
			pinner.Pin(id)
			defer pinner.Unpin()
			config.Capture.DeviceID = unsafe.Pointer(id)
		}
	}
	config.SampleRate = audio.Rate
	config.PeriodSizeInMilliseconds = periodMS
	config.Playback.Format = malgo.FormatF32
	config.Playback.Channels = 1
	config.Capture.Format = malgo.FormatF32
	config.Capture.Channels = 1
	onData := func(out, in []byte, _ uint32) {
		if capture {
			exchange(asSamples(in))
		} else {
			exchange(asSamples(out))
		}
	}
	device, err = malgo.InitDevice(system.Context, config, malgo.DeviceCallbacks{Data: onData})
	if err == nil {
		err = device.Start()
	}
	if err != nil {
		release()
		return nil, err
	}
	return release, nil
}

// asSamples returns the memory of a device's buffer as samples, without copying it.
func asSamples(buffer []byte) []float32 {
	const sampleBytes = 4
	first := (*float32)(unsafe.Pointer(unsafe.SliceData(buffer)))
	return unsafe.Slice(first, len(buffer)/sampleBytes)
}
