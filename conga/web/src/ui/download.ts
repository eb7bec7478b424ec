// Saves text, or a diagram on the page, as a file.

const MARGIN = 16;

export function download(name: string, content: Blob | string) {
  const href = URL.createObjectURL(new Blob([content]));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

function shape(name: string, attributes: Record<string, string | number>, ...children: (Node | string)[]) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
  element.append(...children);
  return element;
}

/** One text for each line into which the browser has broken it. */
function textLines(node: Text) {
  const style = getComputedStyle(node.parentElement!);
  const lines = new Map<number, { x: number; text: string }>();
  const range = new Range();
  for (const { 0: letter, index } of node.data.matchAll(/./gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + letter.length);
    const box = range.getBoundingClientRect();
    const baseline = Math.round(box.top + box.height * 0.8);
    if (!lines.has(baseline)) lines.set(baseline, { x: box.x, text: '' });
    lines.get(baseline)!.text += letter;
  }
  return [...lines].map(([y, { x, text }]) =>
    shape('text', { x, y, fill: style.color, 'font-size': style.fontSize, 'font-weight': style.fontWeight }, text),
  );
}

/** The lines that the style sheet draws before and after an element. */
function wires(element: Element, { x, y }: DOMRect) {
  return ['::before', '::after']
    .map((part) => getComputedStyle(element, part))
    .filter((style) => style.position === 'absolute')
    .map((style) => {
      const [left, top, width, height] = [style.left, style.top, style.width, style.height].map(parseFloat);
      const across = width > height;
      return shape('path', {
        d: `M${x + left} ${y + top}${across ? 'h' + width : 'v' + height}`,
        stroke: across ? style.borderTopColor : style.borderLeftColor,
        'stroke-width': 2,
        'stroke-dasharray': style.borderLeftStyle === 'dashed' ? 5 : 0,
      });
    });
}

function shapesOf(node: Node): Element[] {
  if (node instanceof Text) return node.data.trim() ? textLines(node) : [];
  const element = node as Element;
  const style = getComputedStyle(element);
  const box = element.getBoundingClientRect();
  const place = { x: box.x, y: box.y, width: box.width, height: box.height };
  if (element.matches('svg.i')) {
    const symbol = document.querySelector(element.firstElementChild!.getAttribute('href')!)!.cloneNode(true);
    return [shape('svg', { ...place, fill: 'none', stroke: style.color, 'stroke-width': 1.6 }, ...symbol.childNodes)];
  }
  const frame = { ...place, rx: style.borderTopLeftRadius, fill: style.backgroundColor, stroke: style.borderTopColor };
  return [
    ...wires(element, box),
    ...(style.borderTopStyle === 'none' ? [] : [shape('rect', frame)]),
    ...[...element.childNodes].flatMap(shapesOf),
  ];
}

/** Plain shapes instead of embedded HTML, which only browsers can show. */
export function toSvg(diagram: Element) {
  const box = diagram.getBoundingClientRect();
  const [x, y, width, height] = [box.x - MARGIN, box.y - MARGIN, box.width + 2 * MARGIN, box.height + 2 * MARGIN];
  const { backgroundColor, fontFamily } = getComputedStyle(document.body);
  return new XMLSerializer().serializeToString(
    shape(
      'svg',
      { width, height, viewBox: [x, y, width, height].join(' '), 'font-family': fontFamily },
      shape('rect', { x, y, width, height, fill: backgroundColor }),
      ...shapesOf(diagram),
    ),
  );
}

export async function toPng(svg: string) {
  const image = Object.assign(new Image(), { src: 'data:image/svg+xml,' + encodeURIComponent(svg) });
  await image.decode();
  const canvas = new OffscreenCanvas(image.width * 2, image.height * 2);
  canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob();
}
