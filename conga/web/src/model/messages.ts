// Recognises the server's English sentences by templates such as "{0} has no fence method".

export const fixedParts = (template: string) => template.split(/\{\d\}/);

/** The values of {0}, {1}, ... in a message, if it has the template's form. */
function valuesIn(message: string, template: string) {
  const [first, ...parts] = fixedParts(template);
  if (!message.startsWith(first)) return undefined;
  // A quoted value is a user's text, even if it reads like a part of the template.
  const searched = message.replace(/(?<!=)"[^"]*"/g, (quoted) => `"${'_'.repeat(quoted.length - 2)}"`);
  const values = [];
  let from = first.length;
  for (const [index, part] of parts.entries()) {
    const to = index === parts.length - 1 ? message.length - part.length : searched.indexOf(part, from);
    if (to <= from || !message.startsWith(part, to)) return undefined;
    values.push(message.slice(from, to));
    from = to + part.length;
  }
  return from === message.length ? values : undefined;
}

/** The template that explains most of a message. A value with prose in it shows that the message is another one. */
export const recognise = (message: string, templates: string[]) =>
  templates
    .flatMap((template) => {
      const values = valuesIn(message, template);
      const prose = values?.some((value) => /\b[a-z]+ [a-z]+ [a-z]+\b/.test(value.replace(/"[^"]*"/g, '"')));
      return values && !prose ? [{ template, values }] : [];
    })
    .sort((a, b) => a.values.join('').length - b.values.join('').length)
    .at(0);
