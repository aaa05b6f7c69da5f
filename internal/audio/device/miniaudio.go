//go:build cgo && !ci

package device

import (
	"runtime"
	"unsafe"

	"github.com/gen2brain/malgo"

	"tertulia/internal/audio"
)

const periodMS = 40 // of each exchange of samples

// backends are tried in order, and loaded at run time. The default list would end with the null backend, which
// records silence on a computer that has no microphone.
var backends = []malgo.Backend{malgo.BackendWasapi, malgo.BackendDsound, malgo.BackendCoreaudio, malgo.BackendPulseaudio, malgo.BackendAlsa, malgo.BackendSndio, malgo.BackendOss}

// System returns the system's default devices. Nothing is connected to the sound server while no device is open.
func System() audio.Device { return open }

func open(capture bool, exchange func([]float32)) (release func(), err error) {
	runtime.LockOSThread() // Windows initializes COM for each thread
	system, err := malgo.InitContext(backends, malgo.ContextConfig{}, nil)
	if err != nil {
		runtime.UnlockOSThread()
		return nil, err
	}
	var device *malgo.Device
	release = func() {
		if device != nil {
			device.Uninit()
		}
		_ = system.Uninit() // fails only for an invalid context
		system.Free()
		runtime.UnlockOSThread()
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
