// Stores unsent files in IndexedDB. If IndexedDB is unavailable, the files are lost on reload.
const maxWaitMs = 5000; // IndexedDB requests hang in some versions of Safari
let database: Promise<IDBDatabase> | undefined;

function open(): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open("tertulia");
    request.onupgradeneeded = () => request.result.createObjectStore("files");
    request.onsuccess = () => resolve(request.result);
    request.onerror = reject;
  });
}

function transact<T>(mode: IDBTransactionMode, work: (files: IDBObjectStore) => IDBRequest<T>): Promise<T | undefined> {
  database ??= open();
  return new Promise((resolve) => {
    const fail = () => resolve(undefined);
    setTimeout(fail, maxWaitMs);
    database
      ?.then((db) => {
        const transaction = db.transaction("files", mode);
        const request = work(transaction.objectStore("files"));
        transaction.oncomplete = () => resolve(request.result);
        transaction.onabort = fail;
      })
      .catch(fail);
  });
}

export const putBlob = (id: string, blob: Blob) => transact("readwrite", (files) => files.put(blob, id));
export const getBlob = (id: string) => transact<Blob>("readonly", (files) => files.get(id));
export const deleteBlob = (id: string) => transact("readwrite", (files) => files.delete(id));
