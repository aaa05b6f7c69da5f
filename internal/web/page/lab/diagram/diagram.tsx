import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { type Flight, groupOf, groups, type Position } from "../model/replay";
import { now, state, update } from "../model/state";
import { words } from "../words/words";
import { Drawing, heightFor } from "./drawing";
import { layOut, nowAt, tailWidth } from "./layout";

const minLaneHeight = 43;

/** A run's diagram, which scrolls with the cursor. The drawing is only as wide as the viewport, and sticks to it. */
export function Diagram({ at, run }: { at: Position; run: number }) {
  const layout = useMemo(() => layOut(at.replay, state.shown), [at.replay, state.shown, state.language]);
  const scroller = useRef<HTMLElement>(null);
  const [{ width, height }, setSize] = useState({ width: 0, height: 0 });
  const fullWidth = Math.max(width, nowAt(layout, at.step) + tailWidth);
  // The viewport shows the "now" line, unless it has been scrolled since the last step.
  const [scrolled, setScrolled] = useState<{ at: Position; left: number }>();
  const end = fullWidth - width;
  const left = scrolled?.at === at ? Math.min(scrolled.left, end) : end;
  const onScroll = (to: number) => setScrolled(Math.abs(to - end) < 1.5 ? undefined : { at, left: to });

  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => entry && setSize(entry.contentRect));
    if (scroller.current) observer.observe(scroller.current);
    return () => observer.disconnect();
  }, []);
  useLayoutEffect(() => {
    scroller.current?.scrollTo(fullWidth, 0);
    setScrolled(undefined);
  }, [end, at]);

  const name = words().orderings[at.replay.run.ordering];
  const select = (node: string, id: string) => update({ run, selected: { node, id } });
  const selection = { id: run === state.run ? state.selected?.id : undefined, select };
  return (
    <div class="diagram">
      {now().length > 1 && <PacketCounts at={at} name={name} />}
      <section
        class="scroller"
        ref={scroller}
        tabIndex={0}
        aria-label={name}
        style={{ minHeight: `${heightFor(at.replay, minLaneHeight)}px` }}
        onScroll={(event) => onScroll(event.currentTarget.scrollLeft)}
      >
        <div style={{ width: `${fullWidth}px` }}>
          {width > 0 && <Drawing at={at} layout={layout} left={left} width={width} height={height} selection={selection} />}
        </div>
      </section>
    </div>
  );
}

const withoutBackground = (flights: Flight[]) => flights.filter(({ packet }) => packet.layer !== "background").length;

/** Counts the packets sent so far, including the hidden ones. */
function PacketCounts({ at: { replay, step }, name }: { at: Position; name: string }) {
  const sent = replay.sentBy(step);
  return (
    <div class="counts">
      <h2>
        {name} · {words().packets(withoutBackground(sent), withoutBackground([...replay.flights.values()]))}
      </h2>
      {groups.map((group) => (
        <span key={group}>
          {words().groups[group]} <b>{sent.filter(({ packet }) => groupOf(packet) === group).length}</b>
        </span>
      ))}
    </div>
  );
}
