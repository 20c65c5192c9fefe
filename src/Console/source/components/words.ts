// Names and numbers in sentences.

/** Compares names as people count: web2 comes before web10. */
export const naturally = new Intl.Collator("en", { numeric: true }).compare;

export const count = (number: number, noun: string) => `${number} ${noun}${number === 1 ? "" : "s"}`;

/** Names a few, and counts many. */
export const some = (names: readonly string[], noun: string) => (names.length > 3 ? count(names.length, noun) : names.join(", "));

export const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** Returns a name, or the first of "name-2", "name-3" and so on that is not taken. */
export function freeName(name: string, isTaken: (name: string) => boolean): string {
  let free = name;
  for (let number = 2; isTaken(free); number++) free = `${name}-${number}`;
  return free;
}
