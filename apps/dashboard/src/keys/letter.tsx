/** Names for the values of a conflict: A, B, … in the order in which they are shown. */

export function letterOf(number: number): string {
  const rest = Math.floor(number / 26) - 1;
  const letter = String.fromCodePoint("A".charCodeAt(0) + (number % 26));
  return rest < 0 ? letter : `${letterOf(rest)}${letter}`;
}

export function Letter({ number }: { number: number }) {
  return <span class="letter">{letterOf(number)}</span>;
}
