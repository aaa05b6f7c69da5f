import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { standaloneSvg } from "../diagram/export";
import { act, editScene, newRun, openFile, save, saveShiViz, switchOff } from "../model/commands";
import type { Position } from "../model/replay";
import { now, openDialog, state } from "../model/state";
import type { Start } from "../model/types";
import { tr } from "../words/translate";
import { words } from "../words/words";
import { Button, Choice } from "./button";

type Props = { at: Position; start: Start };
const contents = { newRun: NewRun, rules: Rules, partition: Partition, files: Files, scene: Scene, glossary: Glossary };

/** Shows the open dialog. The element stays mounted, so that the browser returns the focus when it closes. */
export function Dialog(props: Props) {
  const name = state.dialog;
  const element = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => (name ? element.current?.showModal() : element.current?.close()), [name]);
  const Content = name && contents[name];
  const close = () => openDialog(undefined);
  return (
    <dialog ref={element} class={name} aria-label={name && words().dialogs[name]} onCancel={close}>
      <div class="row">
        <h2 class="grow">{name && words().dialogs[name]}</h2>
        <Button onClick={close}>{words().close}</Button>
      </div>
      {name && state.error && (
        <p class="warning" role="alert">
          {state.error}
        </p>
      )}
      {Content && <Content {...props} />}
    </dialog>
  );
}

function NewRun({ start: { limits } }: Props) {
  const w = words();
  const [nodes, setNodes] = useState(3);
  const [ordering, setOrdering] = useState("lamport");
  const sizes = Array.from({ length: limits.maxNodes - limits.minNodes + 1 }, (_, i) => limits.minNodes + i);
  return (
    <>
      <fieldset>
        <legend>{w.nodes}</legend>
        {sizes.map((size) => (
          <label key={size}>
            <input type="radio" name="nodes" checked={size === nodes} onChange={() => setNodes(size)} />
            {size}
          </label>
        ))}
      </fieldset>
      <fieldset>
        <legend>{w.ordering}</legend>
        {Object.entries(w.orderings).map(([name, title]) => (
          <label key={name}>
            <input type="radio" name="ordering" checked={name === ordering} onChange={() => setOrdering(name)} />
            {title}
          </label>
        ))}
      </fieldset>
      <Button class="primary" onClick={() => newRun(nodes, ordering)}>
        {w.run}
      </Button>
    </>
  );
}

function Rules({ at, start }: Props) {
  const w = words();
  const off = at.replay.run.rule;
  return (
    <div class="choices">
      <Choice name={w.allRules} about={w.allRulesAbout} aria-pressed={!off} onClick={() => switchOff("")} />
      {start.catalog.rules.map(({ name, title, about, ordering }) => {
        const sentence = tr(about) + (ordering ? ` (${w.orderings[ordering]})` : "");
        return (
          <Choice key={name} name={tr(title)} about={sentence} aria-pressed={name === off} onClick={() => switchOff(name)} />
        );
      })}
    </div>
  );
}

function Partition({ at }: Props) {
  const { nodes } = at.replay.run;
  const [side, setSide] = useState<string[]>([]);
  const toggle = (toggled: string) => setSide(nodes.filter((node) => side.includes(node) !== (node === toggled)));
  const splits = side.length > 0 && side.length < nodes.length;
  return (
    <>
      <fieldset>
        <legend>{words().side}</legend>
        {nodes.map((node) => (
          <label key={node}>
            <input type="checkbox" checked={side.includes(node)} onChange={() => toggle(node)} />
            {node}
          </label>
        ))}
      </fieldset>
      <Button class="primary" disabled={!splits} onClick={() => act({ do: "partition", nodes: side })}>
        {words().split}
      </Button>
    </>
  );
}

function Files() {
  const w = words();
  const picker = useRef<HTMLInputElement>(null);
  const open = (input: HTMLInputElement) => {
    if (input.files?.[0]) openFile(input.files[0]);
    input.value = ""; // Choosing the same file again must cause another change event.
  };
  return (
    <div class="choices">
      <Choice name={w.saveScene} about={w.saveSceneAbout} onClick={() => save(".scene", state.scene)} />
      <Choice name={w.openScene} about={w.openSceneAbout} onClick={() => picker.current?.click()} />
      {now().map((at) => {
        const { ordering } = at.replay.run;
        const [title, suffix] = now().length > 1 ? [` (${w.orderings[ordering]})`, `-${ordering}.svg`] : ["", ".svg"];
        return (
          <Choice
            key={ordering}
            name={w.saveDiagram + title}
            about={w.saveDiagramAbout}
            onClick={() => save(suffix, standaloneSvg(at, state.shown))}
          />
        );
      })}
      <Choice name={w.saveLog} about={w.saveLogAbout} onClick={saveShiViz} />
      <input ref={picker} type="file" hidden onChange={(event) => open(event.currentTarget)} />
    </div>
  );
}

const exampleCommands = [
  'say n1 "A"',
  "at 30ms",
  "run 1s",
  "kill n3",
  "restart n3",
  "freeze n3",
  "thaw n3",
  "split n1,n2 n3",
  "slow n1>n3 40ms",
  "heal",
  "drop n1>n3 ACK",
  "finish",
];

function Scene() {
  const [text, setText] = useState(state.scene);
  const numbers = text.split("\n").map((_, i) => i + 1);
  return (
    <>
      <label for="scene">{words().sceneText}</label>
      <div class="editor">
        <pre aria-hidden="true">{numbers.join("\n")}</pre>
        <textarea
          id="scene"
          rows={numbers.length + 2}
          spellcheck={false}
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
        />
      </div>
      <p class="muted">
        {words().examples} <code>{exampleCommands.join(" · ")}</code>
      </p>
      <Button class="primary" onClick={() => editScene(text)}>
        {words().run}
      </Button>
    </>
  );
}

function Glossary() {
  const { legend, glossary, readMore } = words();
  return (
    <>
      <a href="algorithms.html" target="_blank" rel="noopener">
        {readMore}
      </a>
      <dl class="legend c0">
        <dt class="dial">5</dt>
        <dd>{legend.event}</dd>
        <dt class="chip">
          A<sub>5</sub>
        </dt>
        <dd>{legend.message}</dd>
        <dt class="final">
          <span class="chip">✓ A</span>
        </dt>
        <dd>{legend.final}</dd>
        <dt>⟶</dt>
        <dd>{legend.arrow}</dd>
        <dt>┄◇</dt>
        <dd>{legend.timeout}</dd>
        <dt>━ ┅</dt>
        <dd>{legend.lane}</dd>
      </dl>
      <dl class="terms">
        {Object.entries(glossary).map(([term, meaning]) => (
          <div key={term}>
            <dt>{term}</dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
