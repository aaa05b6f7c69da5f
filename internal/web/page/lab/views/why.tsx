// Explains why the selected message is not final, and which invariants have broken.
import type { Position } from "../model/replay";
import { state } from "../model/state";
import type { Entry, NodeState, Reason, Violation } from "../model/types";
import type { Dictionary } from "../words/dictionary";
import { tr } from "../words/translate";
import { list, promiseName, words } from "../words/words";

const lamportSection = "what-tertulia-does";
const leaderSection = "what-tertulia-does-1";

/** The name of the rule behind each reason, and the section of docs/algorithms.md that explains it. */
const sources: Record<Reason, [keyof Dictionary["rules"], string]> = {
  clock: ["stability", lamportSection],
  gap: ["stability", lamportSection],
  stored: ["storage", lamportSection],
  behind: ["order", "the-textbook-rules"],
  outside: ["view", lamportSection],
  "view-change": ["view", lamportSection],
  "no-leader": ["election", "the-bully-election"],
  votes: ["election", leaderSection],
  propose: ["majority", leaderSection],
  replicate: ["majority", leaderSection],
  commit: ["majority", leaderSection],
  "no-majority": ["majority", leaderSection],
  stopped: ["order", "the-textbook-rules"],
  saving: ["storage", lamportSection],
};

export function Why({ at: { replay, step } }: { at: Position }) {
  const w = words();
  const entry = replay.entries.get(state.selected?.id ?? "");
  const node = replay.statesAt(step).find(({ node }) => node === state.selected?.node);
  // A divergence is explained in preference to the latest other violation.
  const violations = replay.violationsBy(step).sort((a, b) => Number(!a.divergence) - Number(!b.divergence) || b.step - a.step);
  return (
    <section class={violations.length ? "why panel diverged" : "why panel"} aria-label={w.why} aria-live="polite" tabIndex={0}>
      {entry && node && (
        <h2>
          {w.messageAt(entry.text ?? w.linkEntry, node.node)}
          {!node.final?.includes(entry.id) && ` · ${w.why}`}
        </h2>
      )}
      {entry && node && (entry.step > step ? <p>{w.notWritten}</p> : <Reasons entry={entry} node={node} />)}
      {entry && node?.final?.includes(entry.id) && replay.late.has(entry.id) && <p>{w.late}</p>}
      {violations
        .filter((violation) => violation.step === violations[0]?.step)
        .map((violation) => (
          <Broken key={violation} violation={violation} />
        ))}
      {replay.run.stopped && violations.length === replay.violations.length && <p class="muted">{w.stopped}</p>}
      {!entry && violations.length === 0 && (
        <>
          <h2>{w.why}</h2>
          <p class="muted">{w.whyHint}</p>
        </>
      )}
    </section>
  );
}

function Reasons({ entry, node }: { entry: Entry; node: NodeState }) {
  const w = words();
  const position = (node.final ?? []).indexOf(entry.id) + 1;
  const waits = node.queue?.find(({ id }) => id === entry.id)?.waits;
  if (position) return <p>{w.finalAt(position)}</p>;
  if (node.status === "crashed") return <p>{w.nodeDown}</p>;
  if (!waits) return <p>{entry.text ? w.notArrived : w.notQueued}</p>;
  return (
    <ul>
      {node.status === "frozen" && <li>{w.nodeFrozen}</li>}
      {waits.map((wait) => {
        const [rule, section] = sources[wait.reason];
        const facts = { ...wait, nodes: list(wait.nodes), timestamp: entry.timestamp };
        return (
          <li key={wait.reason}>
            <a href={`algorithms.html#${section}`} target="_blank" rel="noopener">
              {w.rules[rule]}
            </a>
            : {w.waits[wait.reason](facts)}
          </li>
        );
      })}
    </ul>
  );
}

function Broken({ violation: { invariant, detail, divergence } }: { violation: Violation }) {
  const w = words();
  const promise = state.start?.catalog.invariants[invariant];
  const sides = divergence?.entries.map((entry, i) =>
    w.holds(divergence.position, divergence.nodes[i] ?? "", entry.text ?? "", entry.author),
  );
  return (
    <>
      <h2 class="warning">⚠ {w.says.violation(promiseName(invariant))}</h2>
      {promise && (
        <p>
          {w.promise} {tr(promise)}
        </p>
      )}
      {sides ? (
        <b>{sides.join(" ")}</b>
      ) : (
        <p>
          {w.finding} <span lang="en">{detail}.</span>
        </p>
      )}
    </>
  );
}
