// The commands that need the server.
import { words } from "../words/words";
import { languages } from "./languages";
import { momentsOf } from "./replay";
import { findMoment, now, restoreState, type Snapshot, state, update } from "./state";
import type { Action, Lesson, Result, Start } from "./types";

async function request(route: string, body?: object): Promise<Response> {
  const secret = sessionStorage.getItem("secret");
  if (!secret) throw new Error(words().noSecret);
  const response = await fetch(`/api/${route}`, {
    method: body ? "POST" : "GET",
    headers: { Authorization: `Bearer ${secret}` },
    body: body instanceof Blob ? body : JSON.stringify(body),
  }).catch(() => Promise.reject(new Error(words().serverGone)));
  if (response.ok) return response;
  if (response.status === 401 || response.status === 403) throw new Error(words().noSecret);
  const refusal = await response.json().catch(() => ({ error: response.statusText }));
  throw new Error(words().refused(refusal.error));
}

let queue = Promise.resolve();

/** Runs commands one at a time, so that each builds on the scene of the previous one, and shows their errors. */
function enqueue(command: () => Promise<void>) {
  update({ pendingRequests: state.pendingRequests + 1, playing: false, error: "" });
  queue = queue
    .then(command)
    .catch((error: Error) => update({ error: error.message }))
    .then(() => update({ pendingRequests: state.pendingRequests - 1 }));
}

/** Plays a scene on the server. It returns the change of state that shows the run from its start. */
async function play(body: object) {
  const { dialog } = state;
  const result: Result = await (await request(body instanceof Blob ? "open" : "play", body)).json();
  const { scene, lesson, cursor } = state;
  const change = {
    scene: result.scene,
    moments: momentsOf(result.runs),
    cursor: 0,
    run: Math.min(state.run, result.runs.length - 1),
    history: [...state.history, { scene, lesson, cursor }],
    dialog: state.dialog === dialog ? undefined : state.dialog, // A dialog that was opened meanwhile stays open.
    selected: undefined,
  };
  return { change, step: result.step };
}

async function restore({ scene, lesson, cursor }: Snapshot, history: Snapshot[]) {
  const { change } = await play({ scene });
  update({ ...change, lesson, history, cursor: Math.min(cursor, change.moments.length - 1) });
}

/** Moves the secret out of the address bar, and shows the scene from before a reload, or else the server's choice. */
export function begin() {
  const secret = location.hash.slice(1);
  if (secret && secret !== sessionStorage.getItem("secret")) {
    sessionStorage.clear();
    sessionStorage.setItem("secret", secret);
  }
  const language = new URLSearchParams(location.search).get("lang");
  history.replaceState(null, "", location.pathname);
  restoreState();
  if (language && languages.some(({ tag }) => tag === language)) update({ language });
  enqueue(async () => {
    const start: Start = await (await request("start")).json();
    update({ start });
    await restore(state.scene ? state : { ...start, cursor: 0 }, []);
  });
}

const load = (body: () => object, lesson?: string) =>
  enqueue(async () => update({ ...(await play(body())).change, lesson: lesson ?? state.lesson }));

export const openLesson = ({ scene, name }: Lesson) => load(() => ({ scene }), name);
export const openFile = (file: File) => load(() => file, "");
export const newRun = (nodes: number, ordering: string) => load(() => ({ nodes, ordering }), "");

/** Plays an edited scene. It stays a variation of the lesson only if at most one line has changed. */
export function editScene(scene: string) {
  const linesOf = (text: string) => text.trim().split("\n");
  const before = linesOf(state.scene);
  const after = linesOf(scene);
  const changed = after.filter((line, i) => line !== before[i]);
  const isVariation = after.length === before.length && changed.length <= 1;
  load(() => ({ scene }), isVariation ? undefined : "");
}

/** Switches one rule off. The empty name switches all rules on. */
export const switchOff = (rule: string) => load(() => ({ scene: state.scene, rule }));

/** Applies an action after the current step, which discards the later steps. */
export const act = (action: Action) =>
  enqueue(async () => {
    const { scene, run, selected } = state;
    const isFirstDiscard = state.discardNotice === "unseen" && state.stops.filter((stop) => stop > state.cursor).length > 1;
    const { change, step } = await play({ scene, action: { ...action, run, step: now()[run]?.step } });
    update({ ...change, selected, cursor: findMoment(change.moments, run, step) });
    if (isFirstDiscard) update({ discardNotice: "showing" });
  });

export const undo = () =>
  enqueue(async () => {
    const previous = state.history[state.history.length - 1];
    if (previous) await restore(previous, state.history.slice(0, -1));
  });

/** Downloads text as a file that is named after the lesson. */
export function save(suffix: string, text: string) {
  const href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: (state.lesson || "lab") + suffix }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

export const saveShiViz = () => enqueue(async () => save(".log", await (await request("shiviz", { scene: state.scene })).text()));
