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
var backends = []malgo.Backend{malgo.BackendWasapi, malgo.BackendDsound, malgo.BackendCoreaudio, malgo.BackendPulseaudio, malgo.BackendAlsa, malgo.BackendSndio, malgo.BackendOss}

// System returns the system's default devices. Nothing is connected to the sound server while no device is open.
func System() audio.Device { return open }

// open runs the device on a goroutine of its own. Closing waits for the sound server, which may hang, and the caller must
// still be able to keep its recording.
func open(capture bool, exchange func([]float32)) (release func(), err error) {
	var mu sync.Mutex // guards exchange, which is nil after the release
	opened, released, closed := make(chan error), make(chan struct{}), make(chan struct{})
	go func() {
		defer close(closed)
		runtime.LockOSThread() // Windows initializes COM for each thread
		defer runtime.UnlockOSThread()
		stop, err := start(capture, func(samples []float32) {
			mu.Lock()
			defer mu.Unlock()
			if exchange != nil {
				exchange(samples)
			}
		})
		if opened <- err; err == nil {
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

func start(capture bool, exchange func([]float32)) (release func(), err error) {
	system, err := malgo.InitContext(backends, malgo.ContextConfig{}, nil)
	if err != nil {
		return nil, err
	}
	var device *malgo.Device
	release = func() {
		if device != nil {
			if runtime.GOOS == "linux" {
				_ = device.Stop() // wakes the PulseAudio loop, for which Uninit would wait forever if the server has ended
			}
			device.Uninit()
		}
		_ = system.Uninit() // fails only for an invalid context
		system.Free()
	}
	config := malgo.DefaultDeviceConfig(malgo.Playback)
	if capture {
		config.DeviceType = malgo.Capture
	}
	config.SampleRate, config.PeriodSizeInMilliseconds = audio.Rate, periodMS
	config.Playback.Format, config.Playback.Channels = malgo.FormatF32, 1
	config.Capture.Format, config.Capture.Channels = malgo.FormatF32, 1
	device, err = malgo.InitDevice(system.Context, config, malgo.DeviceCallbacks{Data: func(out, in []byte, _ uint32) {
		if capture {
			out = in
		}
		exchange(unsafe.Slice((*float32)(unsafe.Pointer(unsafe.SliceData(out))), len(out)/4))
	}})
	if err == nil {
		err = device.Start()
	}
	if err != nil {
		release()
		return nil, err
	}
	return release, nil
}
