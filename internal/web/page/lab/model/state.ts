// The page's state and the movements of the cursor. Every update renders the page again.

import { matchLanguage } from "./languages";
import type { Moment, Shown } from "./replay";
import type { Start } from "./types";

/** What Undo and a reload restore. */
export type Snapshot = { scene: string; lesson: string; cursor: number };

export const state = {
  start: undefined as Start | undefined,
  scene: "",
  lesson: "",
  moments: [] as Moment[],
  /** An index in moments. */
  cursor: 0,
  /** The indexes of the moments at which something visible happens. */
  stops: [] as number[],
  /** The index of the run that the cards show. */
  run: 0,
  shown: { chat: true, ack: true, bully: true, raft: false, background: false } as Shown,
  /** The message whose finality is explained. */
  selected: undefined as { node: string; id: string } | undefined,
  history: [] as Snapshot[],
  playing: false,
  speed: 1,
  pendingRequests: 0,
  dialog: undefined as "newRun" | "rules" | "partition" | "files" | "scene" | "glossary" | undefined,
  error: "",
  discardNotice: "unseen" as "unseen" | "showing" | "seen",
  language: matchLanguage(navigator.language).tag,
  /** Undefined follows the system. */
  theme: undefined as "light" | "dark" | undefined,
};

let listener = () => {};

export function onUpdate(render: () => void) {
  listener = render;
}

export function update(change: Partial<typeof state>) {
  if (change.cursor !== undefined && state.discardNotice === "showing") state.discardNotice = "seen";
  Object.assign(state, change);
  if (change.moments || change.shown) {
    const isStop = (moment: Moment) => moment.some(({ replay, step, moved }) => moved && replay.isVisible(step, state.shown));
    state.stops = state.moments.flatMap((moment, i) => (isStop(moment) ? [i] : []));
  }
  const { scene, lesson, cursor, run, shown, language, theme } = state;
  sessionStorage.setItem("state", JSON.stringify({ scene, lesson, cursor, run, shown, language, theme }));
  listener();
}

export const restoreState = () => update(JSON.parse(sessionStorage.getItem("state") ?? "{}"));
export const now = (): Moment => state.moments[state.cursor] ?? [];
export const lastMoment = () => state.moments.length - 1;
const nextStop = () => state.stops.find((stop) => stop > state.cursor) ?? lastMoment();

export const seek = (cursor: number) => update({ cursor, playing: false });
export const forward = () => seek(nextStop());
export const back = () => seek(state.stops.filter((stop) => stop < state.cursor).pop() ?? 0);
export const advancePlayback = () => update({ cursor: nextStop(), playing: nextStop() < lastMoment() });

/** Starts or pauses playback. At the end of the run, it starts from the beginning. */
export function togglePlayback() {
  if (state.playing) update({ playing: false });
  else if (state.cursor === lastMoment()) update({ playing: true, cursor: 0 });
  else advancePlayback();
}

export const findMoment = (moments: Moment[], run: number, step: number) => moments.findIndex((m) => m[run]?.step === step);
export const openDialog = (dialog: typeof state.dialog) => update({ dialog, error: "", playing: false });
