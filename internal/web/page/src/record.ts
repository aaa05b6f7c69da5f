// Records the microphone as a WAV file, which the node converts to Opus. This script is loaded on demand.
const rate = 24000;
const headerBytes = 44;
/** The recording is decoded in memory, which limits it more than the node does. */
const maxSeconds = 600;

export interface Recording {
  stop(): void;
  /** Settles after `stop`, when the microphone fails, or at the limit of length. */
  file: Promise<Blob>;
}

/** Starts to record a file of at most `maxBytes`. Rejects if there is no microphone or the user refuses it. */
export async function record(maxBytes: number): Promise<Recording> {
  const seconds = Math.min(maxSeconds, (maxBytes - headerBytes) / 2 / rate);
  const stream = await navigator.mediaDevices.getUserMedia({ audio: true });
  const release = () => {
    for (const track of stream.getTracks()) track.stop();
  };
  try {
    const recorder = new MediaRecorder(stream);
    const stop = () => recorder.state === "inactive" || recorder.stop();
    const recorded = new Promise<Blob>((resolve) => {
      recorder.ondataavailable = ({ data }) => resolve(data);
    });
    recorder.start();
    const limit = setTimeout(stop, 1000 * seconds);
    const file = recorded.then(async (data) => {
      clearTimeout(limit);
      release();
      const sound = await new OfflineAudioContext(1, 1, rate).decodeAudioData(await data.arrayBuffer());
      return wav(sound.getChannelData(0).subarray(0, seconds * rate));
    });
    return { stop, file };
  } catch (error) {
    release();
    throw error;
  }
}

function wav(samples: Float32Array): Blob {
  const pcm = new Int16Array(samples.length);
  for (let i = 0; i < pcm.length; i++) pcm[i] = 32767 * Math.max(-1, Math.min(1, samples[i] ?? 0));
  const words = (...values: number[]) => new Uint32Array(values);
  const format = words(16, 1 | (1 << 16), rate, 2 * rate, 2 | (16 << 16)); // integers, one channel, 16 bits
  return new Blob(["RIFF", words(headerBytes - 8 + pcm.byteLength), "WAVEfmt ", format, "data", words(pcm.byteLength), pcm], {
    type: "audio/wav",
  });
}
