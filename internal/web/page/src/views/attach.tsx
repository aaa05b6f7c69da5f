// The file picker, and the dialog for sending the chosen files.
import { useState } from "preact/hooks";
import { setAbout, setText } from "../model/compose";
import { post } from "../model/outbox";
import { state, toast, touch } from "../model/state";
import { pictureTypes } from "../net/transfer";
import { sizeInWords, t } from "../words";
import { answering, fits } from "./draft";
import { useLocalPicture } from "./face";
import { Icon, IconButton } from "./icons";
import { toEnd } from "./list";
import { Choice, closeSheet, openSheet, type Point, Sheet } from "./sheet";

const maxFiles = 20;
const maxAlbum = 10;

/** The input stays in the document, because Safari discards a detached input while the camera is open. */
const input = document.body.appendChild(Object.assign(document.createElement("input"), { type: "file", hidden: true }));
input.multiple = true;
input.onchange = () => {
  attach([...(input.files ?? [])]);
  input.value = "";
};

function choose(accept: string, camera = false) {
  input.accept = accept;
  if (camera) input.setAttribute("capture", "environment");
  else input.removeAttribute("capture");
  input.click();
}

export const AttachMenu = ({ at }: { at: Point }) => (
  <Sheet title={t("SendFile")} at={at}>
    {touch && <Choice icon="camera" label={t("PageCamera")} run={() => choose("image/*", true)} />}
    <Choice icon="photo" label={t("SharedPictures")} run={() => choose("image/*")} />
    <Choice icon="file" label={t("SharedFiles")} run={() => choose("")} />
    <p class="facts">{state.maxFile < Infinity && t("PageFileLimit", { Size: sizeInWords(state.maxFile) })}</p>
  </Sheet>
);

/** Previews files before they are sent. Files over the size or count limit are left out, with a toast. */
export function attach(files: File[]): void {
  const large = files.find((file) => file.size > state.maxFile);
  const fitting = files.filter((file) => file.size <= state.maxFile);
  if (large) toast(`${t("PageFileLarge", { Name: large.name })} ${t("PageFileLimit", { Size: sizeInWords(state.maxFile) })}`);
  else if (files.length > maxFiles) toast(t("FilesTooMany", { Max: maxFiles }));
  if (fitting.length > 0 && state.head.room) openSheet(<Attach room={state.head.room} chosen={fitting.slice(0, maxFiles)} />);
}

function Attach({ room, chosen }: { room: string; chosen: File[] }) {
  const [files, setFiles] = useState(chosen);
  const [caption, setCaption] = useState(state.about?.edit || state.text.includes("\n") ? "" : state.text);
  const [fromComposer] = useState(caption !== "");
  const send = async (event: Event) => {
    event.preventDefault();
    if (!fits(caption)) return;
    const quote = answering();
    if (fromComposer) setText("");
    if (quote) setAbout();
    closeSheet();
    toEnd();
    const pictures = files.filter((file) => pictureTypes.test(file.type));
    const stem = Date.now().toString(36);
    for (const [i, file] of files.entries()) {
      const at = pictures.length > 1 ? pictures.indexOf(file) : -1;
      const album = at < 0 ? undefined : stem + Math.floor(at / maxAlbum);
      const first = i === 0 ? { text: caption.trim(), replyTo: quote?.key } : {};
      await post({ room, kind: "text", album, ...first }, i === 0 ? quote : undefined, file);
    }
  };
  const without = (file: File) => (files.length > 1 ? setFiles(files.filter((other) => other !== file)) : closeSheet());
  return (
    <Sheet title={files.length > 1 ? t("SendFiles", { Count: files.length }) : t("SendFile")}>
      <ul class="scrolls">
        {files.map((file) => (
          <li key={chosen.indexOf(file)} class="entry">
            <Preview file={file} />
            <span class="lines">
              <bdi>{file.name}</bdi>
              <small>{sizeInWords(file.size)}</small>
            </span>
            <IconButton icon="trash" label={`${t("Remove")}: ${file.name}`} onClick={() => without(file)} />
          </li>
        ))}
      </ul>
      <form class="buttons" onSubmit={send}>
        <input
          class="grows"
          dir="auto"
          aria-label={t("Caption")}
          placeholder={t("Caption")}
          data-focus={!touch || undefined}
          value={caption}
          onInput={(event) => setCaption(event.currentTarget.value)}
        />
        <IconButton icon="send" class="primary" type="submit" label={t("Send")} />
      </form>
    </Sheet>
  );
}

function Preview({ file }: { file: File }) {
  const url = useLocalPicture(file);
  return <span class="preview">{url ? <img src={url} alt="" /> : <Icon name="file" />}</span>;
}
