// Renders user text as text nodes, never as HTML. Only spans that the node marked as links become links.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { state } from "../model/state";
import type { Passage, Span } from "../protocol";
import { t } from "../words";
import { withLater } from "./lazy";
import { closeSheet, openSheet, Sheet } from "./sheet";

/** Shows a link's URL for confirmation, for links whose text hides the destination. */
const AskLink = ({ link }: { link: string }) => (
  <Sheet title={t("PageOpenLink")}>
    <p class="address" dir="ltr">
      {link}
    </p>
    <div class="buttons">
      <button type="button" class="button" onClick={() => closeSheet()}>
        {t("Cancel")}
      </button>
      <a class="button primary" href={link} target="_blank" rel="noopener noreferrer" onClick={() => closeSheet()}>
        {t("Open")}
      </a>
    </div>
  </Sheet>
);

function SpanView({ span }: { span: Span }) {
  let view: ComponentChildren = span.text;
  if (span.hit) view = <mark>{view}</mark>;
  if (span.code) view = <code>{view}</code>;
  if (span.bold) view = <strong>{view}</strong>;
  if (span.italic) view = <em>{view}</em>;
  if (span.struck) view = <s>{view}</s>;
  if (span.mention) return <bdi class={span.mention === 2 ? "mention me" : "mention"}>{view}</bdi>;
  const { link, named } = span;
  if (link && /^(https?|mailto):/i.test(link)) {
    const ask = (event: Event) => {
      event.preventDefault();
      openSheet(<AskLink link={link} />);
    };
    return (
      <a
        href={link}
        title={named ? link : undefined}
        target="_blank"
        rel="noopener noreferrer"
        tabIndex={-1}
        onClick={named ? ask : undefined}
      >
        {view}
      </a>
    );
  }
  if (span.invite && state.door?.mine) {
    return (
      <button type="button" class="link" tabIndex={-1} onClick={() => withLater((views) => views.askToJoin(span.invite))}>
        {view}
      </button>
    );
  }
  return <>{view}</>;
}

/** Renders formatted text. If `reveal` is given, spoilers are hidden and tapping one calls `reveal`. */
export const Spans = ({ spans, reveal }: { spans?: Span[]; reveal?: () => void }) => (
  <>
    {spans?.map((span, i) =>
      span.spoiler && reveal ? (
        <button key={i} type="button" class="spoiler" tabIndex={-1} aria-label={t("PageSpoiler")} onClick={reveal}>
          <span>{span.text}</span>
        </button>
      ) : (
        <SpanView key={i} span={span} />
      ),
    )}
  </>
);

/** Renders a message body. `end` is appended to the last line, and wraps if it does not fit. */
export function Body({ body, end }: { body: Passage[]; end: ComponentChildren }) {
  const [revealed, setRevealed] = useState(false);
  return (
    <>
      {body.map(({ spans, quoted, item, block }, i) => (
        <p key={i} dir="auto" class={`line ${quoted ? "quoted" : ""} ${block ? "block" : ""} ${item ? "item" : ""}`}>
          {item && `${item} `}
          <Spans spans={spans} reveal={revealed ? undefined : () => setRevealed(true)} />
          {i === body.length - 1 && !block && end}
        </p>
      ))}
    </>
  );
}
