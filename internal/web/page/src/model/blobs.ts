// Stores large values in IndexedDB: unsent files, and the copies of conversations. If IndexedDB is unavailable, the values are
// lost on reload.
const maxWaitMs = 5000; // IndexedDB requests hang in some versions of Safari

/** A database with one object store. */
class Store {
  private database?: Promise<IDBDatabase>;
  /** The last transaction failed because the storage is full. */
  full = false;

  constructor(
    private readonly name: string,
    private readonly store: string,
  ) {}

  private open(): Promise<IDBDatabase> {
    return new Promise((resolve, reject) => {
      const request = indexedDB.open(this.name);
      request.onupgradeneeded = () => request.result.createObjectStore(this.store);
      request.onsuccess = () => resolve(request.result);
      request.onerror = reject;
    });
  }

  /** Runs one request and returns its result, or undefined if it fails. Requests take effect in the order of the calls. */
  transact<T>(mode: IDBTransactionMode, work: (store: IDBObjectStore) => IDBRequest<T>): Promise<T | undefined> {
    this.database ??= this.open();
    this.full = false;
    return new Promise((resolve) => {
      const fail = () => resolve(undefined);
      setTimeout(fail, maxWaitMs);
      this.database
        ?.then((db) => {
          const transaction = db.transaction(this.store, mode);
          const request = work(transaction.objectStore(this.store));
          transaction.oncomplete = () => resolve(request.result);
          transaction.onabort = () => {
            this.full = transaction.error?.name === "QuotaExceededError";
            fail();
          };
        })
        .catch(fail);
    });
  }
}

const files = new Store("tertulia", "files");
/** A separate database, because a tab with an older page would block an upgrade of the first. */
export const copies = new Store("tertulia-copies", "copies");

/** Stores an unsent file. If the storage is full, the copies make room, because the node can send them again. */
export async function putBlob(id: string, blob: Blob): Promise<void> {
  const put = () => files.transact("readwrite", (store) => store.put(blob, id));
  if ((await put()) || !files.full) return;
  await copies.transact("readwrite", (store) => store.clear());
  await put();
}

export const getBlob = (id: string) => files.transact<Blob>("readonly", (store) => store.get(id));
export const deleteBlob = (id: string) => files.transact("readwrite", (store) => store.delete(id));
