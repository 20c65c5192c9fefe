/** The browser needs the file until it has saved it. */
const keptMs = 600_000;

/** Hands a file to the browser, as a download. */
export function save(file: Blob, name: string): void {
  const href = URL.createObjectURL(file);
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), keptMs);
}
