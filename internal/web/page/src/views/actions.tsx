// Message actions: react, reply, copy, forward, edit, pin and delete.
import { useState } from "preact/hooks";
import { setAbout } from "../model/compose";
import { type Item, post, unsend } from "../model/outbox";
import { reacted, withChanges } from "../model/pending";
import { state } from "../model/state";
import { act } from "../model/view";
import type { Draft, Row } from "../protocol";
import { t } from "../words";
import { useUpdates } from "./card";
import { copy } from "./copy";
import { composerField, summary } from "./draft";
import { IconButton } from "./icons";
import { openMenu } from "./lazy";
import { useAnswer } from "./search";
import { SearchField } from "./searchfield";
import { Choice, closeSheet, confirm, openSheet, type Point, Sheet } from "./sheet";

const usualEmoji = ["👍", "❤️", "😂", "🎉", "😮", "🙏"];
/** Further emoji that the picker shows while its search field is empty. */
const moreEmoji =
  "👎 😢 🔥 👀 👏 🙌 💪 🤝 👌 👋 😀 😊 😍 😎 🤔 😅 😭 😡 😴 🥳 🤯 🙈 ✅ ❌ ❓ ❗ 💯 💡 ⭐ ☕ 🎵 📷 🍕 🎂 🚀 💔".split(" ");

const change = (room: string, key: string, kind: Draft["kind"], text?: string) => post({ room, kind, replyTo: key, text });

export const react = (room: string, row: Row, emoji: string) =>
  change(
    room,
    row.reactions?.find((reaction) => reaction.emoji === emoji)?.on ?? row.key,
    reacted(row, emoji) ? "unreacted" : "reacted",
    emoji,
  );

export function reply(row: Row): void {
  setAbout(row);
  closeSheet(composerField());
  composerField()?.focus();
}

/** Returns the row with all of its text. */
const uncut = async (row: Row) => (row.more ? (await act({ call: "whole", key: row.key }))?.row : row);

export async function edit(row: Row): Promise<void> {
  closeSheet(composerField());
  const { room } = state.head;
  const whole = await uncut(withChanges(row));
  if (whole && room === state.head.room) setAbout(whole, true);
}

async function copyText(row: Row) {
  const text = row.more ? (await uncut(row))?.text : row.text;
  if (text) copy(text);
}

/** The menu of a message. It follows changes to the message, such as new readers or an edit, while it is open. */
export function MessageMenu({ room, row: opened, item: draft, at }: { room: string; row: Row; item?: Item; at: Point }) {
  useUpdates();
  const now = state.rows.find((row) => (draft ? row.clientId === opened.clientId : row.key === opened.key));
  const item = now ? undefined : draft;
  // A long text stays as it was, because the user may have loaded all of it.
  const row = withChanges(now?.more ? { ...now, text: opened.text, more: opened.more } : (now ?? opened));
  const about = row.card && row.card.type !== "minutes" ? `${t("DeleteAbout")} ${t("DeleteCard")}` : t("DeleteAbout");
  const keys = (row.album?.tiles ?? [row]).map(({ key }) => key);
  const remove = () => confirm(t("DeleteTitle"), about, t("DeleteForAll"), () => keys.map((key) => change(room, key, "deleted")));
  const pin = () => change(room, row.key, row.pinned ? "unpinned" : "pinned");
  return (
    <Sheet title={t("Message")} at={at}>
      <p class={`chosen lines marked c${row.face?.color ?? 0}`}>
        <bdi class="author">{row.mine ? t("You") : row.name}</bdi>
        <bdi>{row.note ?? summary(row)}</bdi>
      </p>
      {row.mayReply && (
        <div class="emoji usual">
          <Emoji room={room} row={row} list={usualEmoji} />
          <IconButton icon="plus" label={t("PageMoreEmoji")} onClick={() => openSheet(<EmojiPicker room={room} row={row} />)} />
        </div>
      )}
      {row.mayReply && <Choice icon="reply" label={t("Reply")} run={() => reply(row)} />}
      {row.text && <Choice icon="copy" label={t("Copy")} run={() => copyText(row)} />}
      {row.mayForward && <Choice icon="forward" label={t("Forward")} run={() => openMenu({ menu: "forward", room, keys })} />}
      {row.mayEdit && <Choice icon="edit" label={t("Edit")} run={() => edit(row)} />}
      {row.mayReply && state.head.mayPin && <Choice icon="pin" label={row.pinned ? t("Unpin") : t("Pin")} run={pin} />}
      {row.mayDelete && <Choice icon="trash" label={t("Delete")} danger run={remove} />}
      {item && !item.taken && <Choice icon="close" label={t("PageUnsend")} danger run={() => unsend(item)} />}
      <div class="facts">
        <p>{item ? t("PageWaits") : row.tip}</p>
        {row.tail && <p>{t("TentativeAbout")}</p>}
        {row.reactions?.map(({ emoji, names }) => (
          <p key={emoji}>{`${emoji} ${names}`}</p>
        ))}
      </div>
    </Sheet>
  );
}

function Emoji({ room, row, list }: { room: string; row: Row; list: string[] }) {
  const choose = (emoji: string) => {
    closeSheet();
    void react(room, row, emoji);
  };
  return (
    <>
      {list.map((emoji) => (
        <button key={emoji} type="button" class="round" aria-pressed={reacted(row, emoji)} onClick={() => choose(emoji)}>
          {emoji}
        </button>
      ))}
    </>
  );
}

function EmojiPicker({ room, row }: { room: string; row: Row }) {
  const [text, setText] = useState("");
  const answer = useAnswer(text.trim() ? { call: "emoji", text } : undefined);
  const list = answer ? (answer.words ?? []) : [...usualEmoji, ...moreEmoji];
  return (
    <Sheet title={t("React")} kind="tall">
      <SearchField label={t("EmojiHint")} text={text} setText={setText} answer={answer} found={list.length} />
      <div class="emoji scrolls">
        <Emoji room={room} row={row} list={list} />
      </div>
    </Sheet>
  );
}
