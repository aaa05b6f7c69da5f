// Avatars, and pictures that load lazily as they approach the viewport.
import { useEffect, useRef, useState } from "preact/hooks";
import { type Picture, picture } from "../model/pictures";
import { inert, pictureTypes } from "../net/transfer";
import type { Face } from "../protocol";

/** Loads a picture when `box` nears the viewport. On failure, `url` is "" and `failure` has the node's reason, if any. */
export function usePicture<T extends HTMLElement>(what?: Picture) {
  const box = useRef<T>(null);
  const [url, setUrl] = useState<string>();
  const [failure, setFailure] = useState<string>();
  useEffect(() => {
    setUrl(undefined);
    if (!what || !box.current) return;
    let stop: AbortController | undefined;
    const watcher = new IntersectionObserver(
      async (entries) => {
        stop?.abort();
        if (!entries.pop()?.isIntersecting) return;
        const mine = new AbortController();
        stop = mine;
        const got = await picture(what, mine.signal);
        if (mine.signal.aborted) return;
        setUrl(typeof got === "string" ? got : "");
        setFailure(typeof got === "object" ? got.text : undefined);
        if (typeof got === "string") watcher.disconnect();
      },
      { root: box.current.closest(".scrolls"), rootMargin: "400px" },
    );
    watcher.observe(box.current);
    return () => {
      watcher.disconnect();
      stop?.abort();
    };
  }, [what?.id, what?.as]);
  return { box, url, failure };
}

/**
 * Returns an object URL for a local photo, valid until the component unmounts. The blob gets a non-image MIME type, so that
 * an img element renders raster images but never an SVG.
 */
export function useLocalPicture(file?: Blob): string {
  const url = useRef("");
  if (file && pictureTypes.test(file.type)) url.current ||= URL.createObjectURL(file.slice(0, file.size, inert));
  useEffect(() => () => URL.revokeObjectURL(url.current), []);
  return url.current;
}

export function Avatar({ face, room }: { face: Face; room?: string }) {
  const { box, url } = usePicture<HTMLSpanElement>(face.portrait ? { as: "portrait", room, id: face.portrait } : undefined);
  return (
    <span ref={box} class={`face c${face.color ?? 0}`} aria-hidden="true" data-letter={url ? undefined : face.letter}>
      {url && <img src={url} alt="" />}
    </span>
  );
}
