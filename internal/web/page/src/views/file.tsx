// The file or picture of a message, and the viewer.
import { useEffect, useRef, useState } from "preact/hooks";
import { type Item, unsend } from "../model/outbox";
import { reason, toast } from "../model/state";
import { line, offline } from "../net/calls";
import { download } from "../net/transfer";
import type { Attachment, Row } from "../protocol";
import { t } from "../words";
import { usePicture } from "./face";
import { Icon, IconButton } from "./icons";
import { saveFile } from "./save";
import { openSheet, Sheet } from "./sheet";
import { Voice } from "./voice";

interface Props {
  room: string;
  id: string;
  file: Attachment;
  /** The object URL of a photo that was sent from this page. */
  local?: string;
}

/**
 * Downloads and saves a file. `toggle` starts or cancels the download, and `share` is its progress from 0 to 1. The download
 * continues if its row is removed from the list.
 */
function useSave({ room, id, file }: Props) {
  const [share, setShare] = useState<number>();
  const running = useRef<AbortController | undefined>(undefined);
  const end = () => {
    running.current?.abort();
    running.current = undefined;
    setShare(undefined);
  };
  const toggle = async () => {
    if (running.current) return end();
    if (!line) return toast(reason(offline()));
    running.current = new AbortController();
    const { signal } = running.current;
    setShare(0);
    const got = await download({ as: "file", room, id }, signal, setShare);
    if (signal.aborted) return;
    end();
    if (!(got instanceof File)) return toast(reason(got));
    saveFile(got, got.name || file.name);
  };
  return { share, toggle };
}

const Lines = ({ file, share }: { file: Props["file"]; share?: number }) => (
  <span class="lines">
    <bdi>{file.name}</bdi>
    <small class="wraps">
      {file.status} {share !== undefined && <progress value={share} aria-label={file.name} />}
    </small>
  </span>
);

export const FileView = (props: Props) =>
  props.file.picture ? <Thumbnail {...props} /> : props.file.seconds ? <Voice {...props} /> : <Document {...props} />;

function Document(props: Props) {
  const { share, toggle } = useSave(props);
  const label = share === undefined ? t("FileFetch") : t("FileCancel");
  return (
    <button type="button" class="file entry" tabIndex={-1} title={label} onClick={toggle}>
      <span class="round primary" role="img" aria-label={label}>
        <Icon name={share === undefined ? "save" : "close"} />
      </span>
      <Lines file={props.file} share={share} />
    </button>
  );
}

export function Upload({ item, file, local }: { item: Item } & Pick<Props, "file" | "local">) {
  const share = item.progress ?? 0;
  const cancel = (
    <IconButton
      icon="close"
      class="primary"
      label={t("PageUnsend")}
      tabIndex={-1}
      disabled={!!item.taken}
      onClick={() => unsend(item)}
    />
  );
  return file.picture ? (
    <div class="thumbnail">
      {local && <img src={local} alt={file.name} draggable={false} />}
      {cancel}
      <progress value={share} aria-label={file.name} />
    </div>
  ) : (
    <div class="file entry">
      {cancel}
      <Lines file={file} share={share} />
    </div>
  );
}

/** Returns the style that reserves space for a picture before it loads. */
export const boxOf = ({ width = 280, height = 190 }: Pick<Attachment, "width" | "height">) => ({
  "--width": `${width}px`,
  "--ratio": width / height,
});

export function Album({ room, album }: { room: string; album: NonNullable<Row["album"]> }) {
  const share = (px: number, of: number) => `${(100 * px) / of}%`;
  const { width, height } = album;
  return (
    <div class="thumbnail album">
      {album.tiles.map(({ key, file, box: [x, y, w, h] }) => (
        <div key={key} style={{ left: share(x, width), top: share(y, height), width: share(w, width), height: share(h, height) }}>
          <Thumbnail room={room} id={key} file={file} />
        </div>
      ))}
    </div>
  );
}

function Thumbnail(props: Props) {
  const { room, id, file } = props;
  const as = file.here ? "thumbnail" : "blur";
  const {
    box,
    failure,
    url = props.local || undefined,
  } = usePicture<HTMLButtonElement>((file.here || file.blur) && !props.local ? { as, room, id } : undefined);
  const show = () => openSheet(<Viewer {...props} small={url} />);
  return (
    <button
      ref={box}
      type="button"
      class={file.width ? "thumbnail filled" : "thumbnail"}
      tabIndex={-1}
      aria-label={`${t("PictureShow")}: ${file.name}`}
      onClick={show}
    >
      {url ? <img src={url} alt={file.name} draggable={false} /> : <Icon name="photo" />}
      {!(url && (file.here || props.local)) && (
        <small>{url === "" && file.here ? failure || t("BadPicture") : file.status}</small>
      )}
    </button>
  );
}

function Viewer({ small, ...props }: Props & { small?: string }) {
  const { room, id, file } = props;
  const [url, setUrl] = useState(small);
  const [status, setStatus] = useState(t("PictureLoading"));
  const { share, toggle } = useSave(props);
  useEffect(() => {
    const stop = new AbortController();
    let large = "";
    void download({ as: "picture", room, id }, stop.signal).then((got) => {
      if (stop.signal.aborted) return;
      if (!(got instanceof File)) return setStatus(reason(got));
      large = URL.createObjectURL(got);
      setUrl(large);
      setStatus("");
    });
    return () => {
      stop.abort();
      URL.revokeObjectURL(large);
    };
  }, []);
  return (
    <Sheet title={file.name} kind="viewer">
      <div class="grows">{url && <img src={url} alt={file.name} />}</div>
      <div class="buttons">
        <span class="grows" role="status">
          {share === undefined ? status : <progress value={share} aria-label={file.name} />}
        </span>
        <button type="button" class="button primary" onClick={toggle}>
          {share === undefined ? t("Save") : t("Cancel")}
        </button>
      </div>
    </Sheet>
  );
}
