// All that the page shows. Whoever changes it calls update.
import type { VNode } from "preact";
import type { Aim, Card, Door, Head, Refusal, Room, Row, Wall } from "../protocol";
import { t } from "../words";

const toastMs = 6000;
/** A long toast stays for this long per character. */
const readingMs = 80;

export interface State {
  /** "ended" is final. */
  stage: "opening" | "name" | "waiting" | "in" | "wall" | "ended";
  /** Why the person is not in. */
  notice?: string;
  /** An administrator has refused or removed the person. */
  declined?: boolean;
  /** The person has just given a name, and the composer is to take the focus. */
  arrived?: boolean;
  /** Why nothing can be written: the code has ended at the other servers, and its own node does not answer. */
  expired?: string;
  door?: Door;
  online: boolean;
  /** The person's name, and whose computer serves the page now. */
  name: string;
  host: string;
  /** In bytes. Until a node names its limits, it alone checks them. */
  maxFile: number;
  maxText: number;

  head: Head;
  rows: Row[];
  rooms: Room[];
  docked: Card[];
  /** Why the person's last vote was refused, by card. */
  refused: Record<string, string | undefined>;
  wall?: Wall;
  /** Grows when a list of members must be read again. */
  membersVersion: number;
  /** By how many ms the node's clock is ahead. */
  skew: number;
  /** The last aim on this line, and the last read mark. */
  aim?: Aim;
  read?: string;
  /** The message at the top of the screen, unless the list follows the end. */
  at?: string;
  /** The list is on its way to the newest message, which is not among the rows yet. */
  seeksEnd?: boolean;
  /** With `mine`: a narrow screen shows the conversations instead of the open one. */
  listing: boolean;

  /** The composer's text, and the message that it answers or edits. */
  text: string;
  about?: { row: Row; edit?: boolean };
  sheet?: VNode;
  toast?: string;
  /** New messages, for a screen reader. */
  news: Row[];
}

export const state: State = {
  stage: "opening",
  online: false,
  name: "",
  host: "",
  maxFile: Infinity,
  maxText: Infinity,
  head: {},
  rows: [],
  rooms: [],
  docked: [],
  refused: {},
  membersVersion: 0,
  skew: 0,
  listing: true,
  text: "",
  news: [],
};

let draw = () => {};
let due = false;

export function onUpdate(redraw: () => void): void {
  draw = redraw;
}

const listeners = new Set<() => void>();

/** Calls a function after each drawing, until the one that it returns is called. */
export function onEachUpdate(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Draws once for all changes of one event. */
export function update(change?: Partial<State>): void {
  Object.assign(state, change);
  if (due) return;
  due = true;
  queueMicrotask(() => {
    due = false;
    draw();
    for (const listener of listeners) listener();
  });
}

let toastTimer = 0;

export function toast(text: string): void {
  clearTimeout(toastTimer);
  const ms = text === t("Copied") ? toastMs / 4 : Math.max(toastMs, text.length * readingMs);
  toastTimer = setTimeout(() => update({ toast: undefined }), ms);
  update({ toast: text });
}

export const reason = (refusal: Refusal) => `${refusal.text} ${refusal.hint ?? ""}`.trim();

export const touch = matchMedia("(pointer: coarse)").matches;
/** The page was opened from an icon on the home screen. */
export const standalone = matchMedia("(display-mode: standalone)").matches;
/** The style sheet has the same width. */
export const wide = matchMedia("(min-width: 720px)");

/** Reports whether the screen has the open conversation. */
export const chatShown = () => !state.door?.mine || !state.listing || wide.matches;
