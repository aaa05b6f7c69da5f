// The dialog in which people read minutes before they sign them.
import type { ComponentChild } from "preact";
import { useEffect, useState } from "preact/hooks";
import { reason } from "../model/state";
import { download } from "../net/transfer";
import type { Card } from "../protocol";
import { t } from "../words";
import { closeSheet, Sheet } from "./sheet";

/** A heading, a paragraph or a table row. See chat.MinutesBlock. */
interface Block {
  shape?: string;
  label?: string;
  text?: string;
  note?: string;
}

/** Fetches the blocks of minutes. If the node is of an earlier release, their plain text is one block. */
async function fetchMinutes(room: string, id: string, signal: AbortSignal) {
  const blocks = await download({ as: "blocks", room, id }, signal);
  if (blocks instanceof File) return { blocks: JSON.parse(await blocks.text()) as Block[] };
  const text = await download({ as: "text", room, id }, signal);
  return text instanceof File ? { blocks: [{ text: await text.text() }] } : { error: reason(text) };
}

function drawBlock({ shape, label, text, note }: Block) {
  const Tag = shape === "title" || shape === "section" ? "h3" : shape === "subject" ? "h4" : "p";
  return (
    <Tag data-shape={shape}>
      {label && <small>{label}</small>}
      <span dir="auto">{text}</span>
      {note && <small>{note}</small>}
    </Tag>
  );
}

interface ReadingProps {
  room: string;
  card: Card;
  submit?: string;
  sign: () => void;
  ownKey: ComponentChild;
}

/** Shows meeting minutes. Signing is enabled once the text has loaded. */
export function Reading({ room, card, submit, sign, ownKey }: ReadingProps) {
  const [read, setRead] = useState<{ blocks?: Block[]; error?: string }>({});
  useEffect(() => {
    const running = new AbortController();
    void fetchMinutes(room, card.id, running.signal).then(setRead);
    return () => running.abort();
  }, []);
  const agree = () => {
    closeSheet();
    sign();
  };
  return (
    <Sheet title={card.kind} kind="tall">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keys scroll it */}
      <div class="scrolls reading" role="region" aria-label={card.kind} tabIndex={0}>
        {read.blocks?.map(drawBlock) ?? read.error ?? <div class="spinner" />}
      </div>
      <div class="facts">
        {submit && <p>{t("MeetSignFinal")}</p>}
        {ownKey}
      </div>
      {submit && (
        <div class="buttons">
          <button type="button" class="button primary" disabled={!read.blocks} onClick={agree}>
            {submit}
          </button>
        </div>
      )}
    </Sheet>
  );
}
