// Plays a voice message. All messages share one audio element, so only one plays at a time.
import { useEffect, useState } from "preact/hooks";
import { reason, toast } from "../model/state";
import { line, offline } from "../net/calls";
import { download } from "../net/transfer";
import type { Attachment } from "../protocol";
import { t } from "../words";
import { IconButton } from "./icons";

export const player = new Audio();
/** The message in the player. `loading` is set while its file is downloaded. */
let current: { id: string; redraw(): void; loading?: AbortController; retry?(): void } | undefined;
/** Whether to ask for Ogg. Some browsers claim to play it and then fail, so a failure switches to WAV for good. */
let playsOgg = player.canPlayType('audio/ogg; codecs="opus"') !== "";

player.ontimeupdate = player.onplay = player.onpause = player.onratechange = () => current?.redraw();
player.onended = stop;
player.onerror = () => {
  const retry = playsOgg && current?.retry;
  stop();
  if (!retry) return toast(t("VoiceFailed"));
  playsOgg = false;
  retry();
};

function stop() {
  const was = current;
  current = undefined;
  was?.loading?.abort();
  URL.revokeObjectURL(player.src);
  player.removeAttribute("src");
  player.load(); // within a tap, this also lets Safari play after the download
  was?.redraw();
}

export const clock = (seconds: number) => `${Math.floor(seconds / 60)}:${`${Math.floor(seconds % 60)}`.padStart(2, "0")}`;

const resume = () => player.play().catch(() => {}); // the player stays paused, or reports an error event

export function Voice({ room, id, file }: { room: string; id: string; file: Attachment }) {
  const [, setDrawn] = useState({});
  const { seconds = 0, waveform = "" } = file;
  const mine = current?.id === id ? current : undefined;
  const playing = mine && (mine.loading || !player.paused);
  const at = mine ? player.currentTime : 0;
  useEffect(() => () => void (current?.id === id && stop()), [id]);

  const start = async (from: number) => {
    if (!line) return toast(reason(offline()));
    stop();
    const loading = new AbortController();
    const redraw = () => setDrawn({});
    current = { id, redraw, loading };
    redraw();
    const as = playsOgg ? "ogg" : "wav";
    const got = await download({ as, room, id }, loading.signal);
    if (loading.signal.aborted) return;
    if (!(got instanceof File)) {
      stop();
      return toast(reason(got));
    }
    current = { id, redraw, retry: () => void start(from) };
    player.src = URL.createObjectURL(new Blob([got], { type: `audio/${as}` }));
    player.currentTime = from;
    void resume();
  };
  const toggle = () => (!mine ? start(0) : mine.loading ? stop() : player.paused ? resume() : player.pause());
  const seek = (to: number) => {
    if (!mine) void start(to);
    else player.currentTime = to;
  };
  const faster = () => {
    player.playbackRate = player.defaultPlaybackRate = player.playbackRate < 2 ? player.playbackRate + 0.5 : 1;
  };
  const bars = [...atob(waveform)].map(
    (level, i) => `M${i + 0.5} ${12 - level.charCodeAt(0) / 25 - 1}V${13 + level.charCodeAt(0) / 25}`,
  );
  const played = Math.ceil((bars.length * at) / seconds);
  return (
    <div class="file entry voice">
      <IconButton
        icon={playing ? "M9 5v14m6-14v14" : "M8 5v14l11-7z"}
        class="primary"
        label={playing ? t("VoicePause") : t("VoicePlay")}
        onClick={toggle}
      />
      <span class="lines">
        <span class="wave">
          <svg viewBox={`0 0 ${bars.length || 1} 24`} preserveAspectRatio="none" aria-hidden="true">
            <path d={bars.join("")} />
            <path d={bars.slice(0, played).join("")} />
          </svg>
          <input
            type="range"
            aria-label={file.name}
            aria-valuetext={clock(at)}
            max={seconds}
            step="any"
            value={at}
            onInput={(event) => seek(event.currentTarget.valueAsNumber)}
          />
        </span>
        <small>
          {mine?.loading && !file.here ? file.status : clock(mine ? at : Math.max(seconds, 1))}
          {mine && (
            <button type="button" title={t("VoiceSpeed")} onClick={faster}>
              {player.playbackRate}×
            </button>
          )}
        </small>
      </span>
    </div>
  );
}
