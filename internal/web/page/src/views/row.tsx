// One row of the list.
import { Component } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { Item } from "../model/outbox";
import { state } from "../model/state";
import { act, go } from "../model/view";
import type { Row } from "../protocol";
import { t } from "../words";
import { MessageMenu, react, reply } from "./actions";
import { CardView } from "./cardacts";
import { Avatar, useLocalPicture, usePicture } from "./face";
import { Album, boxOf, FileView, Upload } from "./file";
import { gestures } from "./gestures";
import { Icon, IconButton } from "./icons";
import { Hits, useAnswer } from "./search";
import { below, openSheet, type Point, Sheet } from "./sheet";
import { Body } from "./text";

interface Props {
  /** The user's changes to the message that are not sent yet. */
  waiting: string;
  room: string;
  row: Row;
  /** The outbox item, if this row is a placeholder for a message that the node has not returned yet. */
  item?: Item;
  /** Called just before the message expands, so that the list can keep its scroll position. */
  onGrow: (key: string) => void;
}

/** Matches one to three emoji: flags, keycaps, or pictographs with skin tones and joiners. */
const fewEmoji =
  /^(?:(?:\p{RI}{2}|[\d#*]\ufe0f?\u20e3|(?:\p{EPres}|\p{ExtPict}\ufe0f|\p{EBase})(?:\ufe0f|\p{EMod}|[\u{e0020}-\u{e007f}]|\u200d\p{ExtPict})*) ?){1,3}$/u;
const maxEmojiChars = 48;

/** Returns the author's name, with the tag that distinguishes people of the same name. */
export const signature = (row: Row) => `${row.mine ? t("You") : row.name} ${row.tag ?? ""}`.trim();

/** Renders a row. Unchanged rows keep their object identity and are not re-rendered. */
export class RowView extends Component<Props> {
  shouldComponentUpdate(next: Props) {
    return next.row !== this.props.row || next.waiting !== this.props.waiting;
  }

  render(props: Props) {
    if (props.row.kind === "message") return <Message {...props} />;
    return (
      <li class={`aside ${props.row.kind}`}>
        <span>{props.row.text}</span>
      </li>
    );
  }
}

function Message({ room, row: given, item, waiting, onGrow }: Props) {
  const [whole, setWhole] = useState<{ of?: string; row?: Row }>();
  const [revealed, setRevealed] = useState(false);
  const local = useLocalPicture(item?.blob);
  const full = whole?.of === given.text ? whole?.row : undefined;
  const row = full ? { ...given, text: full.text, body: full.body, more: undefined } : given;
  const showAll = async () => {
    const answer = await act({ call: "whole", key: row.key });
    onGrow(row.key);
    setWhole({ of: given.text, row: answer?.row });
  };
  const reveal = () => {
    onGrow(row.key);
    setRevealed(true);
  };
  const menu = (at: Point) => openSheet(<MessageMenu room={room} row={row} item={item} at={at} />);
  const handlers = useMemo(() => gestures(menu, row.mayReply ? () => reply(row) : undefined), [given, full]);
  const note = revealed && row.blocked ? undefined : row.note;
  const body = note ? [{ spans: [{ text: note, italic: true }] }] : (row.body ?? []);
  const { quote, reactions = [] } = row;
  const chips = reactions.length > 0 || !!row.replies || !!waiting;
  const inline = body.length > 0 && !body[body.length - 1]?.block && !row.more && !row.blocked && !chips && !row.link;
  const flags = (["mine", "first", "last", "tail"] as const).filter((flag) => row[flag]).join(" ");
  const { text = "" } = row;
  const large = !note && !row.file && !row.album && !row.card && text.length <= maxEmojiChars && fewEmoji.test(text);
  const bare = !text && !quote && !row.forwarded && !chips;
  const picture = !note && (row.album ?? (row.file?.picture && row.file));
  const shape = picture ? `pictured ${bare ? "bare" : ""}` : large ? "emojis" : "";
  return (
    <li class={`message ${flags}`} data-key={row.key} tabIndex={-1} {...handlers}>
      {!row.mine && row.last && row.face && <Avatar face={row.face} room={room} />}
      <div class={`bubble ${shape}`} style={picture ? boxOf(picture) : undefined}>
        <p class={row.first && (!row.mine || row.tag) ? `author c${row.face?.color ?? 0}` : "unseen"}>
          <bdi>{row.mine ? t("You") : row.name}</bdi> {row.tag && <small>{row.tag}</small>}
        </p>
        {row.forwarded && <p class="forwarded">{row.forwarded}</p>}
        {quote && !note && (
          <button
            type="button"
            class={`quote lines marked c${quote.color ?? 0}`}
            tabIndex={-1}
            onClick={() => go(room, quote.key)}
          >
            {quote.name && <bdi class="author">{quote.name}</bdi>}
            <bdi>{quote.text}</bdi>
          </button>
        )}
        {row.file &&
          !note &&
          (item ? (
            <Upload item={item} file={row.file} local={local} />
          ) : (
            <FileView room={room} id={row.key} file={row.file} local={local} />
          ))}
        {row.album && <Album room={room} album={row.album} />}
        {row.card && !note && <CardView room={room} card={row.card} inRow />}
        <Body body={body} end={inline && <Meta row={row} />} />
        {(note ? row.blocked : row.more) && (
          <button type="button" class="link" tabIndex={-1} onClick={note ? reveal : showAll}>
            {note ? t("Reveal") : row.more}
          </button>
        )}
        {row.link && <LinkCard room={room} id={row.key} link={row.link} />}
        {!inline && (
          <div class="foot">
            {reactions.map(({ emoji, count, names, mine }) => (
              <button
                key={emoji}
                type="button"
                class="reaction"
                tabIndex={-1}
                title={names}
                aria-pressed={!!mine}
                onClick={() => row.mayReply && react(room, row, emoji)}
              >
                {emoji} {count}
              </button>
            ))}
            {waiting && (
              <span class="reaction waits" role="img" aria-label={`${waiting} ${t("PageWaits")}`}>
                {waiting} <Icon name="clock" />
              </span>
            )}
            {row.replies && (
              <button type="button" class="reaction" onClick={() => openSheet(<Replies room={room} row={row} />)}>
                {row.replies}
              </button>
            )}
            <Meta row={row} />
          </div>
        )}
      </div>
      <IconButton
        icon="more"
        class="actions"
        label={`${t("More")}: ${signature(row)}, ${row.clock}`}
        tabIndex={-1}
        onClick={(event) => menu(below(event))}
      />
    </li>
  );
}

function LinkCard({ room, id, link }: { room: string; id: string; link: NonNullable<Row["link"]> }) {
  const { box, url } = usePicture<HTMLAnchorElement>(link.picture ? { as: "link", room, id } : undefined);
  return (
    <a ref={box} class="quote site marked" href={link.url} target="_blank" rel="noopener noreferrer" tabIndex={-1}>
      <span>
        <bdi class="accent">{link.site}</bdi>
        <b dir="auto">{link.title}</b>
        <bdi>{link.description}</bdi>
      </span>
      {link.picture && <img src={url || undefined} alt="" />}
    </a>
  );
}

/** Lists the replies to a row, newest first. */
function Replies({ room, row }: { room: string; row: Row }) {
  const call = { call: "search", room, text: "", key: row.key } as const;
  return (
    <Sheet title={row.replies ?? ""}>
      <ul class="scrolls">
        <Hits call={call} answer={useAnswer(call)} />
      </ul>
    </Sheet>
  );
}

function Meta({ row }: { row: Row }) {
  const stand = Math.min(row.stand ?? 0, 3);
  const label = [t("PageWaits"), t("InfoSent"), t("PageDelivered"), t("PageRead")][stand];
  // For the node's owner, a message that only the node has is still waiting, as it is in the window.
  const waits = stand === 0 || (stand === 1 && state.door?.mine);
  return (
    // An explicit dir keeps the timestamp from determining the text direction of its line.
    <span class="meta" dir="ltr" title={row.tip}>
      {row.clock}
      {row.mine && (stand > 0 || !row.key) && (
        <span role="img" aria-label={label} class={stand === 3 ? "accent" : ""}>
          <Icon name={waits ? "clock" : stand === 3 ? "ticks" : "tick"} />
        </span>
      )}
    </span>
  );
}
