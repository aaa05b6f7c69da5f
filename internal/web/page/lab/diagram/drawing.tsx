// Draws the part of a layout that lies in a viewport, up to the current step.
import { useMemo } from "preact/hooks";
import type { Position, Replay } from "../model/replay";
import { caption, words } from "../words/words";
import { type Arrow, type Column, fontFamily, gapWidth, type Layout, type Mark, namesWidth, nowAt, packetLook } from "./layout";

const maxLaneHeight = 160;
const axisHeight = 20;
const footHeight = 14;
/** The least room between the outer lines and the edges, for labels. */
const margin = 32;
export const heightFor = (replay: Replay, laneHeight: number) =>
  axisHeight + footHeight + 2 * margin + (replay.run.nodes.length - 1) * laneHeight;

type Selection = { id?: string; select: (node: string, id: string) => void };
/** Without a selection, the drawing is a still picture. */
type Props = { at: Position; layout: Layout; left: number; width: number; height: number; selection?: Selection };
type Frame = Position & { now: number; y: (node: string) => number; selection?: Selection };

export function Drawing({ at, layout, left, width, height, selection }: Props) {
  const { replay, step } = at;
  const { nodes } = replay.run;
  const laneHeight = Math.min(maxLaneHeight, (height - heightFor(replay, 0)) / (nodes.length - 1));
  const top = axisHeight + margin + (height - heightFor(replay, laneHeight)) / 2;
  const y = (node: string) => Math.round(top + nodes.indexOf(node) * laneHeight);
  const now = nowAt(layout, step);
  const frame = { ...at, now, y, selection };
  const inView = (from: number, to: number) => to >= left && from <= left + width;
  const columns = layout.columns.filter((c) => c.step <= step && inView(c.left - gapWidth, c.right + gapWidth));
  const arrows = layout.arrows.filter((arrow) => arrow.sent <= step && inView(arrow.source.x, arrow.endX));
  const current = selection && at.moved && columns.find((column) => column.step === step);
  // The "now" line stands a little after the current column, where the next column's spans must not show yet.
  const future = layout.columns.find((column) => column.step > step)?.left ?? Infinity;
  return (
    <svg
      class="drawing"
      width={width}
      height={height}
      viewBox={`${left} 0 ${width} ${height}`}
      font-family={fontFamily}
      role="group"
      aria-label={words().diagram}
    >
      <rect class="paper" x={left} width={width} height={height} />
      {current && <rect class="current" x={current.left} y={axisHeight} width={now - current.left} height={height} />}
      {columns.map((column) => (
        <Times
          key={column.step}
          column={column.left + 4 < left + namesWidth ? { ...column, time: undefined } : column}
          height={height}
        />
      ))}
      {selection && nodes.map((node) => <path key={node} class="grid" d={`M${now} ${y(node)}H${Math.max(now, left + width)}`} />)}
      {layout.spans
        .filter((span) => span.left < future && inView(span.left, span.right))
        .map((span) => {
          const right = Math.min(span.right < future ? span.right : now, left + width);
          return (
            <path
              key={span.node + span.kind + span.left}
              class={`span ${span.kind}`}
              d={`M${Math.max(span.left, left)} ${y(span.node)}H${right}`}
            />
          );
        })}
      {layout.waits
        .filter((wait) => wait.step <= step && inView(wait.left, wait.right))
        .map((wait) => (
          <path key={wait.node + wait.right} class="wait" d={`M${wait.left} ${y(wait.node) + 6}H${wait.right}`} />
        ))}
      <path class="now" d={`M${now} ${axisHeight}V${height}`} />
      <text class="time" x={now + 5} y={height - 5}>
        {words().now}
      </text>
      <Arrows arrows={arrows.filter(({ source }) => source.kind === "light")} frame={frame} />
      <Arrows arrows={arrows.filter(({ source }) => source.kind !== "light")} frame={frame} />
      <FlightLabels arrows={arrows} frame={frame} />
      {columns
        .flatMap((column) => column.marks)
        .map((mark) => (
          <EventMark key={`${mark.node} ${mark.x}`} mark={mark} frame={frame} />
        ))}
      <rect class="paper" x={left - 1} width={namesWidth} height={height} />
      {replay.statesAt(step).map(({ node, role }) => (
        <g key={node} class={replay.colour(node)} transform={`translate(${left + namesWidth / 2} ${y(node)})`}>
          <text class="name" y={6}>
            {node}
          </text>
          {selection && role === "leader" && replay.involvesLeader && (
            <text class="crown" y={-12}>
              ★ {words().roles.leader}
            </text>
          )}
        </g>
      ))}
    </svg>
  );
}

function Times({ column: { left, time, gap }, height }: { column: Column; height: number }) {
  return (
    <g transform={`translate(${left})`}>
      {gap && <rect class="gap" x={4 - gapWidth} y={axisHeight} width={gapWidth - 8} height={height} />}
      {gap && (
        <text x={-gapWidth / 2} y={height - 5}>
          {gap}
        </text>
      )}
      {time && <path class="grid" d={`M0 4V${height}`} />}
      {time && (
        <text class="time" x={4} y={14}>
          {time}
        </text>
      )}
    </g>
  );
}

/** Reports whether a mark shows the node's clock. Clocks decide nothing in an election, or under a leader. */
const showsClock = (mark: Mark, replay: Replay) => replay.run.ordering === "lamport" && ["write", "message"].includes(mark.kind);
const radiusOf = (mark: Mark, replay: Replay) => (showsClock(mark, replay) ? 10 : 3);

/** Returns where an arrow ends: at its receiver, just short of it if lost, or on the "now" line while in flight. */
function tipOf({ packet, source, target, endX, ended }: Arrow, { step, now, y }: Frame) {
  const [from, to] = [y(packet.from), y(packet.to)];
  if (ended <= step) return { x: endX, y: target ? to : to - Math.sign(to - from) * 14 };
  const progress = Math.min(0.8, Math.max(0.3, (now - source.x) / (endX - source.x)));
  return { x: now, y: from + (to - from) * progress };
}

/** Returns the shaft and the end of an arrow, each as a CSS class and path data. */
function shapesOf(arrow: Arrow, frame: Frame): [string, string][] {
  const { packet, source, target } = arrow;
  const tip = tipOf(arrow, frame);
  const [dx, dy] = [tip.x - source.x, tip.y - frame.y(packet.from)];
  const length = Math.hypot(dx, dy);
  const point = (back: number, aside = 0) =>
    `${(tip.x - (back * dx + aside * dy) / length).toFixed(1)} ${(tip.y - (back * dy - aside * dx) / length).toFixed(1)}`;
  const isFlying = arrow.ended > frame.step;
  const inset = isFlying || !target ? 0 : radiusOf(target, frame.replay) + 1;
  const size = source.kind === "light" ? 3 : 5;
  const head = `M${point(inset)}L${point(inset + 2 * size, size)} ${point(inset + 2 * size, -size)}z`;
  return [
    [isFlying ? "shaft flying" : "shaft", `M${point(length)}L${point(inset + 5)}`],
    isFlying || target ? ["head", head] : ["lost", `M${point(0)}m-4 -4l8 8m0 -8l-8 8`],
  ];
}

/** Draws all arrows of one style as a single path, because hundreds of elements make a step slow. */
function Arrows({ arrows, frame }: { arrows: Arrow[]; frame: Frame }) {
  const paths = new Map<string, string>();
  for (const arrow of arrows) {
    const { kind, entry } = arrow.source;
    for (const [shape, data] of shapesOf(arrow, frame)) {
      const style = `${shape} ${entry ? frame.replay.colour(entry.author) : kind}`;
      paths.set(style, (paths.get(style) ?? "") + data);
    }
  }
  return (
    <g>
      {[...paths].map(([style, data]) => (
        <path key={style} class={style} d={data} />
      ))}
    </g>
  );
}

/** Labels the tips of the packets in flight as far as there is room, the light ones last. */
function FlightLabels({ arrows, frame }: { arrows: Arrow[]; frame: Frame }) {
  const rank = (arrow: Arrow) => Number(arrow.source.kind === "light" && arrow.held > frame.step);
  const taken: number[] = [];
  const labels = arrows
    .filter((arrow) => arrow.ended > frame.step)
    .sort((a, b) => rank(a) - rank(b))
    .map((arrow) => {
      const tip = tipOf(arrow, frame);
      const y = [0, 17, -17, 34, -34]
        .map((shift) => tip.y + shift)
        .find((free) => taken.every((used) => Math.abs(used - free) > 16));
      if (y === undefined) return null;
      taken.push(y);
      const { kind, entry, label } = packetLook(arrow.packet);
      return (
        <text
          key={arrow.packet.id}
          class={`tip ${kind} ${entry ? frame.replay.colour(entry.author) : ""}`}
          x={tip.x + 5}
          y={y + 4}
        >
          {label} → {arrow.packet.to} {arrow.held <= frame.step && `(${words().held})`}
        </text>
      );
    });
  return <g>{labels}</g>;
}

function EventMark({ mark, frame: { replay, y, selection } }: { mark: Mark; frame: Frame }) {
  const { node, kind, label, entry, width, events } = mark;
  const radius = radiusOf(mark, replay);
  const [event] = events;
  const textbook = event && replay.textbook.ticks.get(event)?.after;
  const description = useMemo(() => caption(events), [events]);
  if (kind === "light" && !label) return <circle class="head light" cx={mark.x} cy={y(node)} r={radius} />;
  const control = entry &&
    selection && {
      role: "button" as const,
      tabindex: 0,
      "aria-label": words().messageAt(label, node),
      "aria-pressed": selection.id === entry.id,
      onClick: () => selection.select(node, entry.id),
      onKeyDown: ({ key }: KeyboardEvent) => (key === "Enter" || key === " ") && selection.select(node, entry.id),
    };
  const isPlain = kind === "light" || kind === "note";
  // The last node has its labels below its line, where no arrow passes.
  const side = replay.run.nodes.indexOf(node) === replay.run.nodes.length - 1 ? 1 : -1;
  const labelY = side * (isPlain ? 14 : 22);
  return (
    <g class={`mark ${kind} ${entry ? replay.colour(entry.author) : ""}`} transform={`translate(${mark.x} ${y(node)})`}>
      <g {...control}>
        <title>{description}</title>
        {!isPlain && label && <path class="shaft" d={`M0 0V${labelY}`} />}
        <circle class={radius > 3 ? "clock" : "head"} r={radius} />
        {label && (
          <rect
            class={isPlain ? "backdrop" : "pill"}
            x={-width / 2}
            y={labelY - (isPlain ? 6 : 9.5)}
            width={width}
            height={isPlain ? 12 : 19}
            rx={6}
          />
        )}
        {label && (
          <text class={isPlain ? "" : "label"} y={labelY + 4.5}>
            {label}
          </text>
        )}
      </g>{" "}
      {radius > 3 && (
        <text class="count" y={4}>
          {event?.clock}
        </text>
      )}
      {radius > 3 && textbook && textbook !== event?.clock && (
        <text class="textbook" x={20} y={side > 0 ? 1 : 12}>
          ({textbook})
        </text>
      )}
    </g>
  );
}
