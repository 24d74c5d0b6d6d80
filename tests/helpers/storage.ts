/** A stand-in for `localStorage`. Its items are its own properties, as in a browser. */
export function createStorage(items: Readonly<Record<string, string>> = {}): Storage {
  const methods = {
    getItem: (key: string): string | null => (Object.hasOwn(storage, key) ? storage[key]! : null),
    setItem: (key: string, text: string): void => void (storage[key] = text),
    removeItem: (key: string): void => void delete storage[key],
  };
  const storage: Record<string, string> = Object.assign(Object.create(methods), items);
  return storage as unknown as Storage;
}
