// People's text. It becomes text nodes only, and a link only where the node names one.
import type { ComponentChildren } from "preact";
import { state } from "../model/state";
import type { Passage, Span } from "../protocol";
import { askToJoin } from "./invite";

function SpanView({ span }: { span: Span }) {
  let view: ComponentChildren = span.text;
  if (span.hit) view = <mark>{view}</mark>;
  if (span.code) view = <code>{view}</code>;
  if (span.bold) view = <strong>{view}</strong>;
  if (span.italic) view = <em>{view}</em>;
  if (span.struck) view = <s>{view}</s>;
  if (span.mention) return <bdi class={span.mention === 2 ? "mention me" : "mention"}>{view}</bdi>;
  if (span.link && /^(https?|mailto):/i.test(span.link)) {
    return (
      <a href={span.link} target="_blank" rel="noopener noreferrer" tabIndex={-1}>
        {view}
      </a>
    );
  }
  if (span.invite && state.door?.mine) {
    return (
      <button type="button" class="link" tabIndex={-1} onClick={() => askToJoin(span.invite)}>
        {view}
      </button>
    );
  }
  return <>{view}</>;
}

export const Spans = ({ spans }: { spans?: Span[] }) => (
  <>
    {spans?.map((span, i) => (
      <SpanView key={i} span={span} />
    ))}
  </>
);

/** `end` follows the last line, on it if there is room. */
export const Body = ({ body, end }: { body: Passage[]; end: ComponentChildren }) => (
  <>
    {body.map(({ spans, quoted, item, block }, i) => (
      <p key={i} dir="auto" class={`line ${quoted ? "quoted" : ""} ${block ? "block" : ""} ${item ? "item" : ""}`}>
        {item && `${item} `}
        <Spans spans={spans} />
        {i === body.length - 1 && !block && end}
      </p>
    ))}
  </>
);
