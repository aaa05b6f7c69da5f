// Places a whole run along the x axis, in pixels. Each visible step is a column. Within a column, each event of
// a node gets a slot as wide as its label, so labels cannot overlap.
import { type Flight, groupOf, type Replay, type Shown } from "../model/replay";
import type { Entry, NodeState, Packet, RunEvent } from "../model/types";
import { duration, entryName, packetName, promiseName, words } from "../words/words";

type Look = {
  kind: "write" | "message" | "final" | "bully" | "light" | "note" | "leader" | "fault" | "timeout";
  label: string;
  entry?: Entry;
};
/** A point on a node's line. It stands for several events if they are one broadcast. */
export type Mark = Look & { node: string; x: number; width: number; events: RunEvent[] };
export type Column = { step: number; left: number; right: number; marks: Mark[]; time?: string; gap?: string };
/** For a packet that never ends, endX is Infinity. A lost packet has no target. */
export type Arrow = Flight & { source: Mark; target?: Mark; endX: number };
/** A part of a node's line during which a condition holds. */
export type Span = { node: string; kind: string; left: number; right: number };
/** A part of a node's line that ends with a timeout in a step. */
export type Wait = { node: string; step: number; left: number; right: number };
export type Layout = { columns: Column[]; arrows: Arrow[]; spans: Span[]; waits: Wait[] };

export const namesWidth = 62;
export const gapWidth = 64;
/** The room after the "now" line, for the labels of packets in flight. */
export const tailWidth = 150;
export const fontFamily = "Helvetica, Arial, sans-serif";
const longGapMs = 200;
/** Leaves room for the textbook's clock beside a circle. */
const clockMarkWidth = 42;
const minArrowWidth = 48;
/** A steeper arrow would have its head behind the label at the receiver. */
const minMessageArrowWidth = 96;

const ruler = document.createElement("canvas").getContext("2d");

function textWidth(text: string, font: string): number {
  if (!ruler || !text) return 0;
  ruler.font = `${font} ${fontFamily}`;
  return Math.ceil(ruler.measureText(text).width);
}

export function packetLook(packet: Packet): Look {
  const entry = packet.entries?.[0];
  return { kind: entry ? "message" : groupOf(packet) === "bully" ? "bully" : "light", label: packetName(packet), entry };
}

function lookOf(e: RunEvent): Look | undefined {
  const { marks, roles, term } = words();
  switch (e.event) {
    case "start":
    case "waited":
    case "end":
    case "hold":
    case "lose":
      return undefined;
    case "write":
      return { kind: "write", label: entryName(e.entry), entry: e.entry };
    case "final":
      return { kind: "final", label: `✓ ${entryName(e.entry)}`, entry: e.entry };
    case "send":
      return packetLook(e.packet);
    case "receive":
      return e.packet.entries ? packetLook(e.packet) : { ...packetLook(e.packet), label: "" };
    case "crash":
    case "freeze":
      return { kind: "fault", label: marks[e.event] };
    case "timeout":
      return { kind: "timeout", label: marks.timeout };
    case "restart":
    case "thaw":
      return { kind: "note", label: marks[e.event] };
    case "cut":
    case "mend":
    case "suspect":
    case "trust":
    case "view":
      return { kind: e.event === "cut" ? "fault" : "note", label: `${marks[e.event]} ${e.peers?.join(" ") ?? ""}` };
    case "role":
      if (e.role === "candidate") return { kind: "note", label: `${roles.candidate}, ${term} ${e.term}` };
      return e.role === "leader" ? { kind: "leader", label: `★ ${roles.leader}` } : { kind: "note", label: roles[e.role] };
    case "violation":
      return { kind: "fault", label: `⚠ ${promiseName(e.invariant)}` };
  }
}

/** Finds the mark that a send shares: the same packet to another node, or the write, unless a receive lies between. */
function broadcastOf(marks: Mark[], look: Look): Mark | undefined {
  for (const mark of [...marks].reverse()) {
    if (mark.events[0]?.event === "receive") return undefined;
    if (mark.label === look.label && mark.entry?.id === look.entry?.id) return mark;
  }
}

function addMark(column: Column, node: string, e: RunEvent, minX: number): Mark | undefined {
  const look = lookOf(e);
  if (!look) return undefined;
  const earlier = column.marks.filter((mark) => mark.node === node);
  let mark = e.event === "send" ? broadcastOf(earlier, look) : undefined;
  if (!mark) {
    const isPlain = look.kind === "light" || look.kind === "note";
    const leastWidth = look.kind === "message" || look.kind === "write" ? clockMarkWidth : 26;
    const width = isPlain ? textWidth(look.label, "12px") + 6 : Math.max(leastWidth, textWidth(look.label, "bold 13px") + 12);
    const last = earlier.pop();
    const x = Math.max(minX, (last ? last.x + last.width / 2 : column.left) + 3 + width / 2);
    mark = { ...look, node, x, width, events: [] };
    column.marks.push(mark);
    column.right = Math.max(column.right, x + width / 2 + 3);
  }
  mark.events.push(e);
  return mark;
}

function addEvent(column: Column, e: RunEvent, replay: Replay, arrows: Map<number, Arrow>) {
  if (!("packet" in e)) {
    const nodes = e.event === "violation" && e.divergence ? new Set(e.divergence.nodes) : e.node ? [e.node] : replay.run.nodes;
    for (const node of nodes) addMark(column, node, e, 0);
    return;
  }
  const flight = replay.flights.get(e.packet.id);
  const arrow = arrows.get(e.packet.id);
  const minX = arrow ? arrow.source.x + (arrow.source.entry ? minMessageArrowWidth : minArrowWidth) : 0;
  const mark = addMark(column, e.node ?? "", e, minX);
  if (e.event === "send" && flight && mark) arrows.set(e.packet.id, { ...flight, source: mark, endX: Infinity });
  if (!arrow || e.event === "hold") return;
  arrow.target = mark;
  arrow.endX = mark?.x ?? Math.max(arrow.source.x + 16, column.left + 8);
  column.right = Math.max(column.right, arrow.endX + 6);
}

/** The conditions that change the look of a node's line, from the bottom layer up, and the events that change them. */
const conditions: [kind: string, holds: (state: NodeState) => boolean, causes: RunEvent["event"][]][] = [
  ["cut", (state) => !!state.cut, ["cut", "mend"]],
  ["leads", (state) => state.role === "leader", ["role", "crash"]],
  ["running", (state) => state.status === "running", ["crash", "restart", "freeze", "thaw"]],
  ["frozen", (state) => state.status === "frozen", ["crash", "freeze", "thaw"]],
  ["crashed", (state) => state.status === "crashed", ["crash", "restart"]],
];

function spansOf(replay: Replay, columns: Column[], node: string): Span[] {
  const drawn = conditions.filter(([kind]) => kind !== "leads" || replay.involvesLeader);
  return drawn.flatMap(([kind, holds, causes]) => {
    const edges: number[] = [];
    for (const { step, marks, left } of columns) {
      const isOpen = edges.length % 2 === 1;
      if (replay.statesAt(step).some((state) => state.node === node && holds(state)) === isOpen) continue;
      edges.push(marks.find((mark) => mark.node === node && mark.events.some((e) => causes.includes(e.event)))?.x ?? left);
    }
    return edges.flatMap((left, i) => (i % 2 ? [] : { node, kind, left, right: edges[i + 1] ?? Infinity }));
  });
}

/** Returns the waits of a node that ended in a timeout. Each begins at the node's previous mark. */
function waitsOf(columns: Column[], node: string): Wait[] {
  const marks = columns.flatMap(({ step, marks }) => marks.filter((mark) => mark.node === node).map((mark) => ({ step, mark })));
  return marks.flatMap(({ step, mark }, i) =>
    mark.kind === "timeout" ? { node, step, left: marks[i - 1]?.mark.x ?? namesWidth, right: mark.x } : [],
  );
}

export function layOut(replay: Replay, shown: Shown): Layout {
  const columns: Column[] = [];
  const arrows = new Map<number, Arrow>();
  let previous = { time: 0, right: namesWidth };
  let labelled = { time: -1, right: 0 };
  replay.run.steps.forEach(({ time }, step) => {
    if (!replay.isVisible(step, shown)) return;
    const gap = time - previous.time >= longGapMs ? `+${duration(time - previous.time, 1)}` : undefined;
    const isLater = time !== labelled.time;
    const left = Math.max(previous.right + (gap ? gapWidth : 0), isLater ? labelled.right : 0);
    const column: Column = { step, left, right: left + 12, marks: [], gap };
    if (isLater) {
      column.time = duration(time);
      labelled = { time, right: left + textWidth(column.time, "12px") + 8 };
    }
    for (const event of replay.eventsAt(step, shown)) addEvent(column, event, replay, arrows);
    columns.push(column);
    previous = { time, right: column.right };
  });
  const spans = replay.run.nodes.flatMap((node) => spansOf(replay, columns, node));
  const waits = replay.run.nodes.flatMap((node) => waitsOf(columns, node));
  return { columns, arrows: [...arrows.values()], spans, waits };
}

/** Returns the x of the "now" line after a step. */
export const nowAt = (layout: Layout, step: number) => (layout.columns.filter((c) => c.step <= step).pop()?.right ?? 0) + 24;
