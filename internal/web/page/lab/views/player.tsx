// The diagrams with their caption, and the controls that move the cursor.
import { useLayoutEffect } from "preact/hooks";
import { Diagram } from "../diagram/diagram";
import { groups, type Position } from "../model/replay";
import { advancePlayback, back, findMoment, forward, lastMoment, now, seek, state, togglePlayback, update } from "../model/state";
import type { RunEvent } from "../model/types";
import { reason } from "../words/reasons";
import { caption, duration, promiseName, words } from "../words/words";
import { Button, Icon } from "./button";

const stepMs = 1200;
const speeds = [0.5, 1, 2, 4, 8];
const moves = { start: () => seek(0), back, forward, end: () => seek(lastMoment()) };
const keys: Record<string, () => void> = {
  ArrowLeft: back,
  ArrowRight: forward,
  Home: moves.start,
  End: moves.end,
  " ": togglePlayback,
  n: () => document.querySelector<HTMLElement>(".cards button:enabled")?.focus(),
  p: () => document.querySelector<HTMLElement>(".flights")?.focus(),
};

/** Handles the player's keys, unless the focused control needs the key itself. */
function onKey(event: KeyboardEvent) {
  const move = keys[event.key];
  const owners =
    event.key === " "
      ? "input:not([type=range]), button, [role=button]"
      : event.key.length === 1
        ? "input[type=text]"
        : "input[type=text]:not(:placeholder-shown)";
  if (!move || state.dialog || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  if (event.target instanceof Element && event.target.matches(owners)) return;
  event.preventDefault();
  move();
}

/** Takes the focus off a button after a mouse click, so that Space plays instead of repeating the click. */
function onClick({ detail: clicks }: MouseEvent) {
  if (clicks && !state.dialog) document.querySelector<HTMLElement>(":is(button, [role=button], [type=checkbox]):focus")?.blur();
}

export function Player({ at }: { at: Position }) {
  const w = words();
  const { shown } = state;
  const involvesLeader = now().some(({ replay }) => replay.involvesLeader);
  const offered = groups.filter((group) => group !== "chat" && (involvesLeader || (group !== "bully" && group !== "raft")));
  return (
    <div class="player panel">
      <div class="bar">
        {now().length === 1 && <h2>{w.orderings[at.replay.run.ordering]}</h2>}
        <div class="row grow" role="group" aria-label={w.show}>
          <span class="muted">{w.show}:</span>
          {offered.map((group) => (
            <label key={group}>
              <input
                type="checkbox"
                checked={shown[group]}
                onChange={() => update({ shown: { ...shown, [group]: !shown[group] } })}
              />
              {w.groups[group]}
            </label>
          ))}
        </div>
        <Verdict />
      </div>
      <div class="columns grow">
        {now().map((position, run) => (
          <Diagram key={run} at={position} run={run} />
        ))}
      </div>
      <div class="columns caption" role="status" aria-live="polite" tabIndex={0}>
        {now().map((position, run) => (
          <Caption key={run} at={position} />
        ))}
      </div>
      <Transport />
    </div>
  );
}

/** Says what happens in a step, and why. */
function Caption({ at: { replay, step, moved } }: { at: Position }) {
  if (!moved || !replay.isVisible(step, state.shown)) return <p>{words().quietStep}</p>;
  const withoutVoters = (e: RunEvent) => (e.event === "start" && !replay.involvesLeader ? { ...e, peers: undefined } : e);
  const events = replay.eventsAt(step, state.shown).map(withoutVoters);
  return (
    <p>
      {caption(events)} <span class="reason">{reason(events, replay)}</span>
    </p>
  );
}

function Verdict() {
  const run = now().findIndex(({ replay }) => replay.violations.length > 0);
  const violations = now()[run]?.replay.violations ?? [];
  const violation = violations.find(({ divergence }) => divergence) ?? violations[0];
  if (!violation) return <span class="sound">✓ {words().sound}</span>;
  const jump = () => update({ run, cursor: findMoment(state.moments, run, violation.step), playing: false, selected: undefined });
  return (
    <Button class="danger" onClick={jump}>
      {words().unsound(promiseName(violation.invariant))}
    </Button>
  );
}

const Move = ({ name }: { name: keyof typeof moves }) => (
  <Button aria-label={words().moves[name]} title={words().moves[name]} onClick={moves[name]}>
    <Icon name={name} />
  </Button>
);

function Transport() {
  const w = words();
  const { playing, speed, stops, cursor } = state;
  useLayoutEffect(() => {
    addEventListener("keydown", onKey);
    addEventListener("click", onClick, true);
    return () => {
      removeEventListener("keydown", onKey);
      removeEventListener("click", onClick, true);
    };
  }, []);
  useLayoutEffect(() => {
    const timer = playing ? setInterval(advancePlayback, stepMs / speed) : undefined;
    return () => clearInterval(timer);
  }, [playing, speed]);

  const stop = stops.filter((moment) => moment <= cursor).length - 1;
  const toggle = playing ? "pause" : "play";
  const nextSpeed = speeds[(speeds.indexOf(speed) + 1) % speeds.length];
  return (
    <div class="bar transport">
      <Move name="start" />
      <Move name="back" />
      <Button class="primary" onClick={togglePlayback}>
        <Icon name={toggle} /> {w.moves[toggle]}
      </Button>
      <Move name="forward" />
      <Move name="end" />
      <Button aria-label={`${w.speed} ${speed}×`} title={w.speed} onClick={() => update({ speed: nextSpeed })}>
        {speed}×
      </Button>
      <input
        class="grow"
        type="range"
        aria-label={w.step}
        max={stops.length - 1}
        value={stop}
        onInput={(event) => seek(stops[event.currentTarget.valueAsNumber] ?? 0)}
      />
      <div class="progress">
        <b>{w.stepOf(stop, stops.length - 1)}</b> · {duration(Math.max(...now().map(({ replay, step }) => replay.timeAt(step))))}
        <div class="muted">
          <kbd>←</kbd> <kbd>→</kbd> {w.keys.step} <kbd>{w.keys.space}</kbd> {w.keys.play} <kbd>Home</kbd> <kbd>End</kbd>
        </div>
      </div>
    </div>
  );
}
