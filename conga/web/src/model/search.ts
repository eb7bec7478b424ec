// The search in descriptions.

/** Whether a text has all words, in any case and order. Chinese is typed without a blank after a Latin word. */
export function hasWords(text: string, wanted: string) {
  const joined = text.toLowerCase().replace(/\s/g, '');
  return (wanted.toLowerCase().match(/[!-~]+|[^\s!-~]+/g) ?? []).every((word) => joined.includes(word));
}
