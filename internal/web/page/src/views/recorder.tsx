// Records a voice message in the composer. Each room keeps its unsent recording until the page is closed.
import { useEffect, useState } from "preact/hooks";
import { setAbout } from "../model/compose";
import { post } from "../model/outbox";
import { state, toast, update } from "../model/state";
import type { Recording } from "../record";
import { t } from "../words";
import { answering } from "./draft";
import { IconButton } from "./icons";
import { toEnd } from "./list";
import { clock, player } from "./voice";

/** `url` is set once the recording is finished. */
type Take = Recording & { begun: number; url?: string };
export const takes = new Map<string, Take>();

/** Browsers offer the microphone only over HTTPS and on localhost. */
export const mayRecord = !!navigator.mediaDevices;
let asking = false;

function discard(room: string, take: Take) {
  take.stop();
  URL.revokeObjectURL(take.url ?? "");
  if (takes.get(room) === take) takes.delete(room);
  update();
}

export async function startRecording(room: string) {
  if (asking) return;
  asking = true;
  player.pause();
  const script = "./record.js"; // not a literal, so that the bundler leaves it out
  const take: Take | undefined = await (import(script) as Promise<typeof import("../record")>)
    .then(async ({ record }) => ({ ...(await record(state.maxFile)), begun: Date.now() }))
    .catch(() => void toast(t("VoiceMicrophone")));
  asking = false;
  if (!take) return;
  takes.set(room, take);
  if (state.head.room !== room) take.stop();
  update();
  const file = await take.file.catch(() => undefined);
  if (takes.get(room) !== take) return;
  if (file) take.url = URL.createObjectURL(file);
  else {
    discard(room, take);
    toast(t("VoiceFailed"));
  }
  update();
}

export function Recorder({ room, take }: { room: string; take: Take }) {
  const [now, setNow] = useState(take.begun);
  const [sending, setSending] = useState(false);
  useEffect(() => {
    if (take.url) return;
    const timer = setInterval(() => setNow(Date.now()), 500);
    return () => {
      clearInterval(timer);
      take.stop(); // the microphone is never open without its controls
    };
  }, [take, take.url]);
  const send = async () => {
    setSending(true);
    take.stop();
    const quote = answering();
    const file = await take.file.catch(() => undefined);
    const draft = { room, kind: "text", voice: true, replyTo: quote?.key } as const;
    if (!file || !(await post(draft, quote, new File([file], `${t("VoiceMessage")}.wav`)))) return setSending(false);
    discard(room, take);
    setAbout();
    toEnd();
  };
  return (
    <div class="write recorder">
      <IconButton icon="trash" label={t("VoiceDiscard")} disabled={sending} onClick={() => discard(room, take)} />
      {take.url ? (
        // biome-ignore lint/a11y/useMediaCaption: the user has just spoken it
        <audio class="grows" controls src={take.url} aria-label={t("VoiceMessage")} onPlay={() => player.pause()} />
      ) : (
        <>
          <span class="grows" role="timer">
            {clock((now - take.begun) / 1000)}
          </span>
          <IconButton icon="M7 7h10v10H7z" label={t("VoiceStop")} onClick={take.stop} />
        </>
      )}
      <IconButton icon="send" class="primary" label={t("Send")} disabled={sending} onClick={send} />
    </div>
  );
}
