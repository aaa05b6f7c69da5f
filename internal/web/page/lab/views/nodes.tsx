// A card for each node, and the controls of the network between the nodes.
import { useState } from "preact/hooks";
import { act, undo } from "../model/commands";
import type { Position } from "../model/replay";
import { now, openDialog, state, update } from "../model/state";
import type { NodeState } from "../model/types";
import { entryName, list, words } from "../words/words";
import { Button } from "./button";

export function Nodes({ at }: { at: Position }) {
  const w = words();
  const nodes = at.replay.statesAt(at.step);
  return (
    <section class="nodes" aria-label={w.nodes}>
      <div class="row">
        {now().length > 1 &&
          now().map(({ replay }, run) => (
            <Button key={run} aria-pressed={run === state.run} onClick={() => update({ run, selected: undefined })}>
              {w.orderings[replay.run.ordering]}
            </Button>
          ))}
        {now().length > 1 && <span class="grow" />}
        <Button onClick={() => openDialog("partition")}>{w.dialogs.partition}</Button>
        <Button disabled={!nodes.some((node) => node.cut)} onClick={() => act({ do: "heal" })}>
          {w.actions.heal}
        </Button>
        <Button onClick={() => act({ do: "wait" })}>{w.actions.wait}</Button>
        <Button class="last" disabled={state.history.length === 0} onClick={undo}>
          {w.undo}
        </Button>
      </div>
      <div class={nodes.length > 3 || now().length > 1 ? "cards dense" : "cards"}>
        {nodes.map((node) => (
          <Card key={node.node} at={at} node={node} />
        ))}
      </div>
    </section>
  );
}

/** How many messages a long list shows until it is expanded. */
const recentMessages = 5;

type Props = { at: Position; node: NodeState };

function Card({ at, node }: Props) {
  const w = words();
  const { involvesLeader, run, textbook } = at.replay;
  const diverged = at.replay
    .violationsBy(at.step)
    .flatMap(({ divergence: d }) => d?.entries.filter((_, i) => d.nodes[i] === node.node) ?? [])
    .map((entry) => entry.id);
  const textbookClock = `${w.textbook} ${textbook.at(at.step, node.node)}`;
  const [expanded, setExpanded] = useState(false);
  const canFold = (name: string, ids: string[]) => name !== "queue" && diverged.length === 0 && ids.length > recentMessages + 1;
  const messages = (name: "arrived" | "queue" | "final", ids: string[] = []) => (
    <div class={name} role="group" aria-label={w[name]}>
      <span class="muted">{w[name]}</span>
      {canFold(name, ids) && (
        <Button class="fold" title={w.earlier} aria-expanded={expanded} onClick={() => setExpanded(!expanded)}>
          {expanded ? "−" : "+"}
          {ids.length - recentMessages}
        </Button>
      )}
      {(canFold(name, ids) && !expanded ? ids.slice(-recentMessages) : ids).map((id) => (
        <Message key={id} at={at} node={node} id={id} diverges={name === "final" && diverged.includes(id)} />
      ))}
    </div>
  );
  return (
    <section
      class={`card panel ${node.status} ${diverged.length ? "diverged" : ""} ${at.replay.colour(node.node)}`}
      aria-label={node.node}
    >
      <div class="row">
        <h2>{node.node}</h2>
        <span class="status">{w.statuses[node.status]}</span>
        {involvesLeader && node.role && (
          <span class={`role ${node.role}`}>
            {node.role === "leader" && "★ "}
            {w.roles[node.role]}
          </span>
        )}
        {involvesLeader && (
          <span class="muted">
            {w.term} {node.term}
          </span>
        )}
        {run.ordering === "lamport" && (
          <span class="last">
            {w.clock} <b class="dial">{node.clock}</b>
            {!involvesLeader && <span class="muted">{` ${textbookClock}`}</span>}
          </span>
        )}
      </div>
      <div class="row facts">
        {node.acks && <span class="muted">{w.acks}</span>}
        {node.acks?.map((ack) => (
          <span key={ack.node}>
            {ack.node}:<b>{ack.clock || "–"}</b>
          </span>
        ))}
        {node.cut && (
          <span class="warning">
            {w.marks.cut} {list(node.cut)}
          </span>
        )}
        {node.suspects && (
          <span class="warning">
            {node.cut && "· "}
            {w.marks.suspect} {list(node.suspects)}
          </span>
        )}
        {run.ordering === "lamport" && involvesLeader && <span class="last muted">{textbookClock}</span>}
      </div>
      <div class="lists">
        {messages("arrived", node.arrived)}
        {messages(
          "queue",
          node.queue?.map(({ id }) => id),
        )}
        {messages("final", node.final)}
      </div>
      <Controls at={at} node={node} />
    </section>
  );
}

function Message({ at: { replay }, node: { node, final }, id, diverges }: Props & { id: string; diverges: boolean }) {
  const entry = replay.entries.get(id);
  if (!entry) return <span class="chip">{id}</span>;
  return (
    <Button
      class={`chip ${diverges ? "diverges" : replay.colour(entry.author)}`}
      title={`${entry.author}: ${entry.text ?? entryName(entry)}`}
      aria-pressed={state.selected?.id === id && state.selected.node === node}
      onClick={() => update({ selected: { node, id } })}
    >
      {diverges && "⚠ "}
      <bdi>{entryName(entry)}</bdi>
      <sub>
        {entry.timestamp}
        {replay.late.has(id) && final?.includes(id) && ` ${words().lateMark}`}
      </sub>
    </Button>
  );
}

function Controls({ at, node: { node, status } }: Props) {
  const w = words();
  const [text, setText] = useState("");
  const suggestion = at.replay.nextLetter(at.step);
  const power = status === "crashed" ? "restart" : "crash";
  const pause = status === "frozen" ? "thaw" : "freeze";
  const write = (event: Event) => {
    event.preventDefault();
    act({ do: "write", nodes: [node], text: text.trim() || suggestion });
    setText("");
  };
  return (
    <form class="row" onSubmit={write}>
      <input
        type="text"
        aria-label={w.textAt(node)}
        placeholder={suggestion}
        maxLength={state.start?.limits.text}
        disabled={status !== "running"}
        value={text}
        onInput={(event) => setText(event.currentTarget.value)}
      />
      <Button type="submit" disabled={status !== "running"}>
        {w.actions.write}
      </Button>
      <Button class="last" onClick={() => act({ do: power, nodes: [node] })}>
        {w.actions[power]}
      </Button>
      <Button disabled={status === "crashed"} onClick={() => act({ do: pause, nodes: [node] })}>
        {w.actions[pause]}
      </Button>
    </form>
  );
}
