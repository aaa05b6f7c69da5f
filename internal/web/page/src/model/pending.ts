// How a message looks while the user's changes to it wait in the outbox.
import type { Draft, Row } from "../protocol";
import { t } from "../words";
import { waitingOn } from "./outbox";

/** Returns the body of a text that the node has not formatted yet. */
export const plainBody = (text?: string): Row["body"] =>
  text ? text.split("\n").map((text) => ({ spans: [{ text }] })) : undefined;

/** Returns the row with the user's waiting edits and pins applied, or the same row if there are none. */
export function withChanges(row: Row): Row {
  let shown = row;
  for (const { kind, text } of waitingOn(row.key)) {
    if (kind === "edited") shown = { ...shown, text, body: plainBody(text), more: undefined, stand: 0, tip: undefined }; // nobody has read this text
    if (kind === "pinned" || kind === "unpinned") shown = { ...shown, pinned: kind === "pinned" };
  }
  return shown;
}

/** Reports whether the user has reacted to a row with an emoji, once their waiting changes are applied. */
export function reacted(row: Row, emoji: string): boolean {
  let mine = !!row.reactions?.some((reaction) => reaction.emoji === emoji && reaction.mine);
  for (const { kind, text } of waitingOn(row.key)) {
    if (text === emoji && (kind === "reacted" || kind === "unreacted")) mine = kind === "reacted";
  }
  return mine;
}

/** Names the user's waiting changes to a row. A change replaces an earlier one that it undoes or repeats. */
export function changesOn(row: Row): string {
  const names = new Map<string, string>();
  for (const { kind, text = "" } of waitingOn(row.key)) {
    const changes: Partial<Record<Draft["kind"], [subject: string, name: string]>> = {
      reacted: [text, t("WaitingReaction", { Emoji: text })],
      unreacted: [text, t("WaitingUnreaction", { Emoji: text })],
      edited: [kind, t("WaitingEdit")],
      deleted: [kind, t("WaitingDeletion")],
      pinned: ["pin", t("WaitingPin")],
      unpinned: ["pin", t("WaitingUnpin")],
    };
    const change = changes[kind];
    if (change) names.set(...change);
  }
  return [...names.values()].join(", ");
}
