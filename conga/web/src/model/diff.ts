// The rows of a unified diff, in one column or two.

/** The sign is +, -, a blank, or @ for the gap before a hunk. The numbers are those in the old and the new file. */
export interface DiffLine {
  sign: string;
  text: string;
  numbers: (number | undefined)[];
}

export function parseDiff(lines: string[]): DiffLine[] {
  let [older, newer] = [0, 0];
  return lines.map((line) => {
    const [sign] = line;
    if (sign !== '@')
      return {
        sign,
        text: line.slice(1),
        numbers: [sign === '+' ? undefined : older++, sign === '-' ? undefined : newer++],
      };
    [older, newer] = /-(\d+).* \+(\d+)/.exec(line)!.slice(1).map(Number);
    return { sign, text: '', numbers: [] };
  });
}

/** Pairs of an old and a new line. Added lines stand beside the removed ones before them. */
export function sideBySide(lines: DiffLine[]) {
  const rows: (DiffLine | undefined)[][] = [];
  let unpaired = 0;
  for (const line of lines) {
    if (line.sign === '-') rows.push([line, undefined]);
    else if (line.sign === '+') (rows[unpaired++] ??= [undefined])[1] = line;
    else unpaired = rows.push([line, line]);
  }
  return rows;
}
