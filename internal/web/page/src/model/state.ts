// The page's global UI state. Call update after every change.
import type { VNode } from "preact";
import type { Aim, Card, Door, Head, Refusal, Room, Row, Wall } from "../protocol";
import { t } from "../words";
import type { Handover } from "./hall";

const toastMs = 6000;
/** Display time per character of a long toast. */
const readingMs = 80;

export interface State {
  /** The current screen. The page never leaves "ended". */
  stage: "opening" | "name" | "waiting" | "in" | "wall" | "ended";
  /** Why the user is not connected or not admitted. */
  notice?: string;
  /** An administrator has refused or removed the person. */
  declined?: boolean;
  /** The member that serves the page reaches none of the room's mailboxes. */
  mailboxAway?: boolean;
  /** The phone user who holds the name that was just refused. */
  holder?: string;
  /** The name of `holder` only resembles the one that was entered. */
  isSimilar?: boolean;
  signedOut?: boolean;
  /** The sign-out has discarded messages that no node had accepted. */
  discardedUnsent?: boolean;
  handover?: Handover;
  /** The number with which the person can confirm this browser, while it claims to be them. */
  claimNumber?: string;
  /** An administrator has confirmed this browser, and the person's key has not arrived yet. */
  awaitsKey?: boolean;
  /** The user has just entered a name, so the composer should get the focus. */
  arrived?: boolean;
  /** Why sending is disabled: the original node is unreachable, and the fallback server in use reports an expired access code. */
  expired?: string;
  door?: Door;
  online: boolean;
  /** The person's name, and whose computer serves the page now. */
  name: string;
  host: string;
  /** Size limits in bytes. They are infinite until a node reports them, so only the node enforces them until then. */
  maxFile: number;
  maxText: number;

  head: Head;
  rows: Row[];
  rooms: Room[];
  docked: Card[];
  /** Why the person's last vote was refused, by card. */
  refused: Record<string, string | undefined>;
  wall?: Wall;
  /** Incremented when the member list must be reloaded. */
  membersVersion: number;
  /** By how many ms the node's clock is ahead. */
  skew: number;
  /** The latest scroll target on this connection (`aim`), and the latest read marker (`read`). */
  aim?: Aim;
  read?: string;
  /** The key of the topmost visible message; unset while the list is pinned to the bottom. */
  at?: string;
  /** The list is jumping to the newest message, which is not loaded yet. */
  seeksEnd?: boolean;
  /** The recent messages that the page has shown, and that the server to which it has switched lacks. */
  lacked: Row[];
  /** The server has missed a removal that an earlier server knew. */
  lacksRemoval?: boolean;
  /** With `Door.mine` on a narrow screen: show the conversation list instead of the open conversation. */
  listing: boolean;
  /** The conversation list is filtered. The filter outlasts the list, which a narrow screen removes while a conversation is open. */
  unreadOnly?: boolean;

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
  lacked: [],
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

/** Calls `listener` after each render. Returns a function that unsubscribes it. */
export function onEachUpdate(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Applies a state change and schedules a render. Changes made during one event share a single render. */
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

export const openVotes = () =>
  state.docked.filter(({ closed, type }) => !closed && ["poll", "motion", "election"].includes(type));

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
export const standalone =
  matchMedia("(display-mode: standalone)").matches || ("standalone" in navigator && !!navigator.standalone);
/** Must match the breakpoint in the style sheet. */
export const wide = matchMedia("(min-width: 720px)");

/** Reports whether the open conversation is on screen. */
export const chatShown = () => !state.door?.mine || !state.listing || wide.matches;

/** Reports whether a toast gets its own place above the messages. Elsewhere it floats over the screen. */
export const toastIsInChat = () => state.stage === "in" && !!state.head.room && chatShown() && !state.sheet;
