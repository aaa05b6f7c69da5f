// The input area for writing messages.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { giveBack, setAbout, setText } from "../model/compose";
import { post, unsent } from "../model/outbox";
import { state, touch, update } from "../model/state";
import { tell } from "../net/calls";
import type { LinkPreview } from "../protocol";
import { t } from "../words";
import { edit } from "./actions";
import { AttachMenu } from "./attach";
import { answering, fits, summary } from "./draft";
import { IconButton } from "./icons";
import { withLater } from "./lazy";
import { toEnd } from "./list";
import { usePreview } from "./preview";
import { mayRecord, Recorder, startRecording, takes } from "./recorder";
import { useAnswer } from "./search";
import { below, openSheet } from "./sheet";

const typingMs = 2000;
const maxNames = 5;
/** How long Up waits for a message that is on its way. A later edit would surprise the user. */
const editWaitMs = 5000;

async function send(room: string, preview?: LinkPreview) {
  const { about } = state;
  const text = state.text.replace(/^\s*\n/, "").trimEnd();
  if ((!text && !(about?.edit && about.row.file)) || !fits(text)) return;
  const quote = answering();
  setText("");
  setAbout();
  if (about?.edit && text === about.row.text) return;
  if (!about?.edit) toEnd();
  if (!(await post({ room, kind: about?.edit ? "edited" : "text", text, replyTo: about?.row.key, preview }, quote)))
    giveBack(room, text);
}

/** A mousedown handler that stops a button from taking the focus, so that the phone's keyboard stays open. */
const keepFocus = (event: Event) => event.preventDefault();

export function Composer({ room }: { room: string }) {
  const { text, about } = state;
  const field = useRef<HTMLTextAreaElement>(null);
  const typed = useRef(0);
  const editWantedUntil = useRef(0);
  /** The caret position after the last input. Setting it to 0 closes the suggestions. */
  const [caret, setCaret] = useState(0);
  const [chosen, setChosen] = useState(0);
  const begun = /(?:^|\s)@([^\s@]{0,64})$/.exec(text.slice(0, caret))?.[1];
  // A phone's keyboard has its own emoji. Lower case only, so that Enter after ":DD" sends the message.
  const emoji = touch ? undefined : /(?:^|\s):(\p{Ll}{3,32})$/u.exec(text.slice(0, caret))?.[1];
  const sought = emoji ?? begun;
  const names =
    useAnswer(sought === undefined ? undefined : { call: emoji ? "emoji" : "mention", text: sought })?.words?.slice(
      0,
      maxNames,
    ) ?? [];
  const active = chosen % names.length;
  const { preview, bar } = usePreview();
  const take = about?.edit ? undefined : takes.get(room);

  useLayoutEffect(() => {
    if (!touch || state.arrived) field.current?.focus();
    update({ arrived: false });
  }, []);

  // Up means the last own message. While that is on its way, the last row is an older one, so the key waits.
  const editLastIfWanted = () => {
    if (Date.now() > editWantedUntil.current || unsent().length > 0) return;
    editWantedUntil.current = 0;
    const last = state.rows.filter((row) => row.mine && row.mayEdit).pop();
    if (last) void edit(last);
  };
  const editLast = () => {
    editWantedUntil.current = Date.now() + editWaitMs;
    editLastIfWanted();
  };
  useLayoutEffect(() => {
    editWantedUntil.current = 0;
  }, [room, text]);
  useLayoutEffect(editLastIfWanted);

  const complete = (name = "") => {
    const input = field.current;
    input?.setRangeText(`${name.replace(/^@/, "")} `, caret - (sought?.length ?? 0) - (emoji ? 1 : 0), caret, "end");
    setText(input?.value ?? "");
    setCaret(0);
  };
  const onInput = ({ currentTarget: input }: { currentTarget: HTMLTextAreaElement }) => {
    setText(input.value);
    setCaret(input.selectionStart);
    setChosen(0);
    if (!input.value || about?.edit || Date.now() - typed.current < typingMs) return;
    typed.current = Date.now();
    tell({ call: "typing", room });
  };
  const submit = (event: Event) => {
    event.preventDefault();
    typed.current = 0;
    void send(room, preview);
  };
  const onKey = (event: KeyboardEvent) => {
    const { key } = event;
    // Safari ends an IME composition before the keydown that confirms it, so only keyCode 229 identifies that key.
    if (event.isComposing || event.keyCode === 229 || event.shiftKey) return;
    if (names.length > 0 && (key === "Enter" || key === "Tab")) complete(names[active]);
    else if (names.length > 0 && key === "ArrowDown") setChosen(active + 1);
    else if (names.length > 0 && key === "ArrowUp") setChosen(active + names.length - 1);
    else if (key === "Escape") names.length > 0 ? setCaret(0) : setAbout();
    else if (key === "Enter" && (!touch || event.ctrlKey || event.metaKey)) submit(event);
    else if (key === "ArrowUp" && !text) editLast();
    else return;
    event.preventDefault();
  };
  return (
    <form class="composer" onSubmit={submit}>
      {names.length > 0 && (
        <div id="names" class="names" role="listbox" aria-label={emoji ? t("Emoji") : t("KeyMention")}>
          {names.map((name, i) => (
            <button
              key={name}
              id={`name${i}`}
              type="button"
              class="choice"
              role="option"
              tabIndex={-1}
              aria-selected={i === active}
              onMouseDown={keepFocus}
              onClick={() => complete(name)}
            >
              <bdi>{name}</bdi>
            </button>
          ))}
        </div>
      )}
      {about && (
        <div class="entry about">
          <span id="about" class="lines marked">
            <b>{about.edit ? t("Edit") : t("ReplyTo", { Name: about.row.name })}</b>
            <bdi>{summary(about.row)}</bdi>
          </span>
          <IconButton
            icon="close"
            label={about.edit ? t("Cancel") : t("CancelReply")}
            onMouseDown={keepFocus}
            onClick={() => setAbout()}
          />
        </div>
      )}
      {bar}
      {take ? (
        <Recorder key={room} room={room} take={take} />
      ) : (
        <div class="write">
          <IconButton icon="clip" label={t("SendFile")} onClick={(event) => openSheet(<AttachMenu at={below(event)} />)} />
          {!text && (
            <IconButton
              icon="poll"
              label={t("MeetMenu")}
              onClick={(event) => {
                const at = below(event);
                void withLater(({ MeetingMenu }) => openSheet(<MeetingMenu room={room} at={at} />));
              }}
            />
          )}
          <div class="field grows" data-text={text}>
            <textarea
              ref={field}
              rows={1}
              dir="auto"
              aria-label={t("Write")}
              aria-describedby={about && "about"}
              aria-autocomplete="list"
              aria-controls={names.length > 0 ? "names" : undefined}
              aria-activedescendant={names.length > 0 ? `name${active}` : undefined}
              placeholder={t("Message")}
              value={text}
              onInput={onInput}
              onKeyDown={onKey}
              onClick={() => setCaret(0)}
            />
          </div>
          {mayRecord && !text && !about?.edit ? (
            <IconButton
              key="record"
              icon="M9 6a3 3 0 0 1 6 0v5a3 3 0 0 1-6 0zm-4 5a7 7 0 0 0 14 0m-7 7v3"
              class="primary"
              label={t("VoiceRecord")}
              onClick={() => startRecording(room)}
            />
          ) : (
            <IconButton
              icon={about?.edit ? "tick" : "send"}
              class="primary"
              type="submit"
              label={t("Send")}
              onMouseDown={keepFocus}
            />
          )}
        </div>
      )}
    </form>
  );
}
